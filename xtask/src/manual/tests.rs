//! Writes the plain pages into a temporary folder, and reads them.

use std::collections::BTreeSet;

use flotilla_chapter::{Chapter, QuizBlock, RIGHT_VERDICT};
use flotilla_locales::Locale;

use super::*;

fn site_at(url: &str) -> Result<tempfile::TempDir> {
    let site = tempfile::tempdir()?;
    let address = SiteAddress::parse(url)?;
    write_plain_pages(site.path(), &address, "")?;
    stamp_plain_pages(site.path(), "v7", 1)?;
    address.write_sitemap(site.path())?;
    Ok(site)
}

#[test]
fn figures_translate_their_own_labels() -> Result<()> {
    let site = site_at("")?;
    let page = fs::read_to_string(site.path().join("answers/zh/raft-in-real-systems.html"))?;

    for label in figure::LABELS {
        assert!(!page.contains(label), "“{label}” stays English");
    }
    Ok(())
}

#[test]
fn chapter_shows_diagrams_in_its_language() -> Result<()> {
    let site = site_at("")?;
    let read = |file| fs::read_to_string(site.path().join("answers").join(file));

    assert!(read("es/how-raft-works.html")?.contains("../figures/es/roles.diagram.svg"));
    assert!(read("figures/es/roles.diagram.svg")?.contains(">seguidor<"));
    assert!(read("figures/en/roles.diagram.svg")?.contains(">follower<"));
    Ok(())
}

#[test]
fn missing_and_fuzzy_words_of_diagram_stay_english() -> Result<()> {
    let file = r#"msgid ""
msgstr "Plural-Forms: nplurals=2; plural=n != 1;\n"

msgctxt "diagram/roles"
msgid "candidate"
msgstr "Kandidat"

#, fuzzy
msgctxt "diagram/roles"
msgid "leader"
msgstr "Leiter"

msgctxt "diagram/roles"
msgid "follower"
msgstr ""
"#;
    let locale = Locale::parse("de.po".as_ref(), file).map_err(anyhow::Error::msg)?;
    let edition = Edition {
        locale: Some(&locale),
        locales: &[],
        address: &SiteAddress::default(),
    };

    let site = tempfile::tempdir()?;
    figure::write_files(site.path(), &[edition])?;

    let read = |file| fs::read_to_string(site.path().join("answers/figures").join(file));
    assert_eq!(
        read("de/roles.diagram.svg")?,
        read("roles.diagram.svg")?.replace(">candidate<", ">Kandidat<")
    );
    Ok(())
}

#[test]
fn plain_pages_are_whole_and_keep_their_language() -> Result<()> {
    let site = site_at("")?;
    assert!(!site.path().join("sitemap.xml").exists());
    let mut files = Vec::new();
    list(site.path(), "", &mut files)?;

    for file in files.iter().filter(|file| file.ends_with(".html")) {
        let path = site.path().join(file);
        let page = fs::read_to_string(&path)?;
        assert!(
            page.contains("og:description") && !page.contains("canonical"),
            "{file}"
        );
        assert!(!page.contains(['*', '`']), "{file} shows Markdown");

        let language = file.split('/').nth(1).unwrap_or_default();
        for rest in page
            .split(" href=\"")
            .skip(1)
            .chain(page.split(" src=\"").skip(1))
        {
            let link = rest.split('"').next().unwrap_or_default();
            if link.starts_with("https://") {
                continue;
            }
            let (target, anchor) = link.split_once('#').unwrap_or((link, ""));
            let content = match target.strip_prefix("../../index.html") {
                Some(query) => {
                    assert_eq!(query, format!("?lang={language}"), "{file}");
                    continue;
                }
                None if target.is_empty() => page.clone(),
                None => {
                    let target = target.trim_end_matches("?v7");
                    fs::read_to_string(path.with_file_name(target)).context(link.to_owned())?
                }
            };
            assert!(
                anchor.is_empty() || content.contains(&format!("id=\"{anchor}\"")),
                "{file}: {link}"
            );
        }
    }
    Ok(())
}

#[test]
fn only_the_chapter_gets_the_policy_of_the_program() -> Result<()> {
    let policy = |page: &str| {
        let rest = page.split("content=\"default-src").nth(1)?;
        rest.split('"').next().map(str::to_owned)
    };
    let site = site_at("")?;
    let read = |name| fs::read_to_string(site.path().join(format!("answers/en/{name}.html")));
    let program = policy(&fs::read_to_string(root().join("index.html"))?);

    assert!(program.is_some());
    assert_eq!(policy(&read("how-raft-works")?), program);
    assert!(!read("logs")?.contains("unsafe"));
    Ok(())
}

#[test]
fn pictures_have_the_version_of_their_text() -> Result<()> {
    let site = site_at("")?;
    let page = fs::read_to_string(site.path().join("answers/zh/how-raft-works.html"))?;
    assert_eq!(
        page.matches(".svg?v7\"").count(),
        page.matches("<img ").count()
    );
    Ok(())
}

#[test]
fn site_address_adds_absolute_links() -> Result<()> {
    let site = site_at("https://example.org/a&b")?;
    let answers = "https://example.org/a&amp;b/answers";

    let page = fs::read_to_string(site.path().join("answers/es/how-raft-works.html"))?;
    for (link, language) in [
        ("rel=\"canonical\"", "es"),
        ("hreflang=\"es\"", "es"),
        ("hreflang=\"x-default\"", "en"),
    ] {
        assert!(
            page.contains(&format!(
                "{link} href=\"{answers}/{language}/how-raft-works.html\""
            )),
            "{link}"
        );
    }
    let sitemap = fs::read_to_string(site.path().join("sitemap.xml"))?;
    assert!(sitemap.contains(&format!("<loc>{answers}/zh/logs.html</loc>")));

    for wrong in ["example.org", "https://", "https://example.org/#learn"] {
        assert!(SiteAddress::parse(wrong).is_err(), "{wrong}");
    }
    Ok(())
}

#[test]
fn every_absolute_address_is_in_the_site() -> Result<()> {
    let url = "https://example.org/site/";
    let site = site_at(url)?;
    let address = SiteAddress::parse(url)?;
    write(site.path(), &address)?;
    address.write_sitemap(site.path())?;

    let mut files = Vec::new();
    list(site.path(), "", &mut files)?;
    for file in &files {
        let content = fs::read(site.path().join(file))?;
        for rest in String::from_utf8_lossy(&content).split(url).skip(1) {
            let target = rest.split(['"', '<', '#']).next().unwrap_or_default();
            assert!(site.path().join(target).exists(), "{file}: {target}");
        }
    }
    Ok(())
}

/// Each line of the file has a chapter and one of its anchors.
#[test]
fn published_anchors_of_chapters_last() -> Result<()> {
    let site = site_at("")?;
    for address in include_str!("../../../tests/data/published-chapters.txt").lines() {
        let (file, anchor) = address.split_once('#').context(address)?;
        for language in ["en", "zh"] {
            let page = fs::read_to_string(site.path().join("answers").join(language).join(file))?;
            assert_eq!(
                page.matches(&format!(" id=\"{anchor}\"")).count(),
                1,
                "{address} is lost. End a reworded heading with {{#{anchor}}}"
            );
        }
    }
    Ok(())
}

/// The texts to translate and the English HTML of one block of a chapter.
fn converted(block: &str) -> Result<(String, String)> {
    let source = format!("# Title\n\nFirst.\n\n{block}");
    let chapter = Chapter::parse("name", &source).map_err(anyhow::Error::msg)?;
    let edition = Edition {
        locale: None,
        locales: &[],
        address: &SiteAddress::default(),
    };
    Ok((
        chapter.texts()[2..].join("|"),
        chapter::page(&chapter, &edition, "")?.html,
    ))
}

#[test]
fn reworded_heading_keeps_its_anchor() -> Result<()> {
    let (texts, html) = converted("## New words {#old-words}")?;
    assert_eq!(texts, "New words");
    assert!(html.contains("<h2 id=\"old-words\" class=\"closing\">New words</h2>"));
    Ok(())
}

#[test]
fn each_cell_is_a_text_and_names_its_column() -> Result<()> {
    let (texts, html) = converted("| | etcd |\n| --- | --- |\n| Reads | `ReadIndex` |")?;
    assert_eq!(texts, "etcd|Reads|`ReadIndex`");
    assert!(html.contains("etcd</span><span><code>ReadIndex</code>"));
    Ok(())
}

#[test]
fn only_links_to_chapters_are_redirected() -> Result<()> {
    let (_, html) = converted("[One](other.md#part), [two](https://example.org/a.md)")?;
    assert!(html.contains("\"other.html#part\""));
    assert!(html.contains("\"https://example.org/a.md\""));
    Ok(())
}

#[test]
fn chapter_refuses_what_it_cannot_show() {
    for block in [
        "A wrapped\nparagraph.",
        "- A wrapped\nitem.",
        "### Deeper",
        "<!-- slide: unclosed\nA title\nA line.",
        "<!-- slide: early\nA title\nlogs: refused/asks\nA line.\n-->",
        "<!-- slide: mute\nA title\n![](figures/a.diagram.svg)\n-->",
        "## Unclosed {#anchor",
        "| no | dashes |\n| a | b |",
        "| short | row |\n| --- | --- |\n| a |",
        "> ![No caption](figures/a.logs.svg)",
    ] {
        assert!(
            Chapter::parse("name", &format!("# Title\n\nFirst.\n\n{block}")).is_err(),
            "{block}"
        );
    }
}

const RIGHT: &str = "<details><summary>Yes</summary>Correct. It is.</details>";
const WRONG: &str = "<details><summary>2</summary>Not quite. It is not.</details>";
const LOGS: &str = "| Term at index | 1 | 2 |\n| --- | --- | --- |\n| S1 | 1 | 10 |\n| S2 | 2 | |";

fn quiz_block(lines: &[&str]) -> String {
    format!("**Question:** Is it?\n{}", lines.join("\n"))
}

#[test]
fn question_has_its_logs_and_no_verdict_to_translate() -> Result<()> {
    let (texts, html) = converted(&quiz_block(&[LOGS, WRONG, RIGHT]))?;

    assert_eq!(
        texts,
        "Question:|Is it?|Term at index|It is not.|Yes|It is."
    );
    assert!(html.contains("Yes</summary><p><strong>Correct.</strong> It is.</p>"));
    assert_eq!(html.matches("<td ").count(), 3);
    assert_eq!(html.matches("var(--term-0)").count(), 2);
    Ok(())
}

#[test]
fn faulty_question_is_refused() {
    let faulty: &[&[&str]] = &[
        &[],
        &[LOGS],
        &[RIGHT],
        &[WRONG, WRONG],
        &[RIGHT, RIGHT, WRONG],
        &[RIGHT, WRONG, WRONG, WRONG, WRONG],
        &[RIGHT, WRONG, "A remark."],
        &[RIGHT, WRONG, LOGS],
        &[RIGHT, &WRONG.replace("Not quite.", "No.")],
        &[RIGHT, &WRONG.replace(" It is not.", "")],
        &[RIGHT, &WRONG.replace('2', "")],
        &[RIGHT, &WRONG.replace('2', "`two`")],
        &[RIGHT, &WRONG.replace("is not", "is *not*")],
        &[&LOGS.replace("Term at index", "Log"), RIGHT, WRONG],
        &[&LOGS.replace("| 1 | 2 |", "| 2 | 3 |"), RIGHT, WRONG],
        &[&LOGS.replace("| 2 | |", "| | 2 |"), RIGHT, WRONG],
        &[&LOGS.replace("10", "0"), RIGHT, WRONG],
    ];
    for lines in faulty {
        assert!(converted(&quiz_block(lines)).is_err(), "{lines:?}");
    }
}

/// They include the numbers of servers.
fn numbers_in(text: &str) -> Vec<&str> {
    let parts = text.split(|sign: char| !sign.is_ascii_digit());
    parts.filter(|part| !part.is_empty()).collect()
}

/// The words of the choices must still tell them apart, and name the same servers, terms and indices.
fn assert_same_question(quiz: &QuizBlock<'_>, chapter: &str, edition: &Edition) {
    let translated = |english| edition.translated(Some(chapter), english);

    let question = translated(quiz.question);
    assert_eq!(
        BTreeSet::from_iter(numbers_in(question)),
        BTreeSet::from_iter(numbers_in(quiz.question)),
        "{question}"
    );

    let html = quiz::html(quiz, chapter, edition);
    let mut answers = BTreeSet::new();
    for choice in &quiz.choices {
        let answer = translated(choice.answer);
        assert_eq!(numbers_in(answer), numbers_in(choice.answer), "{answer}");
        assert!(answers.insert(answer), "two choices say “{answer}”");

        let confirmed = format!(
            "<summary>{}</summary><p><strong>{}</strong>",
            escaped(answer),
            edition.label(RIGHT_VERDICT)
        );
        assert_eq!(html.contains(&confirmed), choice.is_right, "{answer}");
    }
}

#[test]
fn translated_question_keeps_its_right_answer() -> Result<()> {
    let locales = locales()?;
    for file in ChapterFile::all()? {
        let chapter = file.parse()?;
        for locale in &locales {
            let edition = Edition {
                locale: Some(locale),
                locales: &[],
                address: &SiteAddress::default(),
            };
            for quiz in chapter.quizzes() {
                assert_same_question(quiz, chapter.name, &edition);
            }
        }
    }
    Ok(())
}
