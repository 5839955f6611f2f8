//! Collects the English texts from the source files and the course, without compiling anything.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, anyhow, ensure};
use flotilla_chapter::Chapter;
use polib::catalog::Catalog;
use polib::message::{Message, MessageMutView, MessageView};
use polib::metadata::CatalogMetadata;
use proc_macro2::{TokenStream, TokenTree};
use toml::de::{DeTable, DeValue};

use super::diagram;
use crate::manual::FIGURE_LABELS;
use crate::manual::chapter::{ChapterFile, LABEL_CONTEXT};
use crate::site::list;

/// The script that starts the program. Its texts stand in `say("…")`.
pub const START_SCRIPT: &str = "src/js/start.js";

/// The keys in the files of the course that hold texts for readers.
const TEXT_KEYS: [&str; 13] = [
    "chapter",
    "title",
    "caption",
    "claim",
    "text",
    "ask",
    "hint",
    "why",
    "words",
    "here",
    "experiment",
    "example",
    "reason",
];

const HEADER: &str = "Project-Id-Version: Flotilla
MIME-Version: 1.0
Content-Type: text/plain; charset=UTF-8
Content-Transfer-Encoding: 8bit
Plural-Forms: nplurals=2; plural=(n != 1);";

#[derive(Default)]
struct EnglishText {
    context: String,
    singular: String,
    plural: Option<String>,
    /// The name of the text in its file, and notes for translators.
    comments: Vec<String>,
}

/// All texts without translations. Equal texts with the same context are one message.
pub fn template(root: &Path) -> Result<Catalog> {
    let mut files = Vec::new();
    // A text's first source decides its table, so the code comes before the course.
    for folder in ["src/", "crates/", "extras/", "course/"] {
        let start = files.len();
        list(&root.join(folder), folder, &mut files)?;
        files[start..].sort();
    }

    let mut template = empty_template()?;
    for file in files {
        let read = || fs::read_to_string(root.join(&file)).with_context(|| file.clone());
        let texts = match file.rsplit('.').next() {
            Some("rs") if file.split('/').any(|folder| folder == "src") => in_rust(&read()?),
            Some("toml") if file.starts_with("course/") => in_course(&read()?),
            _ if diagram::is_diagram(&file) => in_diagram(&read()?, &file),
            _ if file == START_SCRIPT => in_script(&read()?),
            _ => continue,
        };
        for text in texts.with_context(|| format!("cannot read the texts in {file}"))? {
            add(&mut template, text, &file)?;
        }
    }

    for file in ChapterFile::all()? {
        // The source decides the table, and the page needs these before it fetches the course.
        for listed in file.parse()?.listed_texts() {
            let text = EnglishText {
                singular: listed.to_owned(),
                ..EnglishText::default()
            };
            add(&mut template, text, "crates/course/src/sections.rs")?;
        }
        for text in in_chapter(&file.parse()?) {
            add(&mut template, text, &file.path())?;
        }
    }
    Ok(template)
}

fn empty_template() -> Result<Catalog> {
    let mut template = Catalog::new(CatalogMetadata::parse(HEADER)?);
    let name = EnglishText {
        context: "language name".to_owned(),
        singular: "English".to_owned(),
        comments: vec!["The name of your language in your language, for the menu.".to_owned()],
        plural: None,
    };
    add(&mut template, name, "crates/locales/src/locale.rs")?;
    Ok(template)
}

fn add(template: &mut Catalog, text: EnglishText, file: &str) -> Result<()> {
    ensure!(!text.singular.is_empty(), "{file} has an empty text");

    let context = Some(text.context.as_str()).filter(|context| !context.is_empty());
    if let Some(mut same) =
        template.find_message_mut(context, &text.singular, text.plural.as_deref())
    {
        if !same.source().contains(file) {
            *same.source_mut() += &format!("\n{file}");
        }
        for comment in text.comments {
            let mut lines = same.extracted_comments().lines();
            if !lines.any(|line| line == comment) {
                let comments = format!("{}\n{comment}", same.extracted_comments());
                *same.extracted_comments_mut() = comments.trim().to_owned();
            }
        }
        return Ok(());
    }

    template.append_or_update(new_message(text, file));
    Ok(())
}

fn new_message(text: EnglishText, file: &str) -> Message {
    let mut message = Message::build_singular();
    if let Some(plural) = text.plural {
        message = Message::build_plural();
        message
            .with_msgid_plural(plural)
            .with_msgstr_plural(vec![String::new(); 2]);
    }

    message.with_msgctxt(text.context).with_msgid(text.singular);
    message
        .with_extracted_comments(text.comments.join("\n"))
        .with_source(file.to_owned());
    message.done()
}

fn in_rust(code: &str) -> Result<Vec<EnglishText>> {
    let tokens = code.parse().map_err(|error| anyhow!("{error}"))?;
    let mut texts = Vec::new();
    find_macros(tokens, &mut texts);
    Ok(texts)
}

fn find_macros(tokens: TokenStream, texts: &mut Vec<EnglishText>) {
    let tokens = Vec::from_iter(tokens);
    for (place, token) in tokens.iter().enumerate() {
        let TokenTree::Group(group) = token else {
            continue;
        };
        let inside = Vec::from_iter(group.stream());
        let follows =
            |one, other| matches!(&tokens[..place], [.., a, b] if is(a, one) && is(b, other));
        if follows("mod", "tests") {
            continue;
        } else if follows("text", "!") {
            texts.extend(text(&inside));
        } else if follows("say", "!") {
            texts.extend(inside.split(|token| is(token, ",")).nth(1).and_then(text));
        } else if follows("catalogue", "!")
            && let Some(TokenTree::Group(entries)) = inside.last()
        {
            let entries = Vec::from_iter(entries.stream());
            texts.extend(entries.split(|token| is(token, ";")).filter_map(text));
        }
        find_macros(group.stream(), texts);
    }
}

/// Reads `/// note` `name(arguments):` `"singular"` `| "plural" for count` `as "context"`. Only the singular is required.
fn text(tokens: &[TokenTree]) -> Option<EnglishText> {
    let start = tokens.iter().position(|token| string(token).is_some())?;
    let (head, strings) = tokens.split_at(start);
    let name = head
        .iter()
        .find(|token| matches!(token, TokenTree::Ident(_)));
    let notes = head.iter().filter_map(doc_comment);

    Some(EnglishText {
        context: string_after("as", strings).unwrap_or_default(),
        singular: string(&strings[0])?,
        plural: string_after("|", strings),
        comments: name
            .map(ToString::to_string)
            .into_iter()
            .chain(notes)
            .filter(|line| !line.is_empty())
            .collect(),
    })
}

/// Among tokens, `/// note` has become `#[doc = " note"]`.
fn doc_comment(token: &TokenTree) -> Option<String> {
    let TokenTree::Group(group) = token else {
        return None;
    };
    match &Vec::from_iter(group.stream())[..] {
        [doc, _, note] if is(doc, "doc") => Some(string(note)?.trim().to_owned()),
        _ => None,
    }
}

fn string_after(word: &str, tokens: &[TokenTree]) -> Option<String> {
    let pair = tokens.windows(2).find(|pair| is(&pair[0], word))?;
    string(&pair[1])
}

fn is(token: &TokenTree, word: &str) -> bool {
    match token {
        TokenTree::Ident(name) => name == word,
        TokenTree::Punct(sign) => word.chars().eq([sign.as_char()]),
        _ => false,
    }
}

fn string(token: &TokenTree) -> Option<String> {
    let TokenTree::Literal(literal) = token else {
        return None;
    };
    Some(
        litrs::StringLit::parse(literal.to_string())
            .ok()?
            .into_value(),
    )
}

fn in_script(code: &str) -> Result<Vec<EnglishText>> {
    let calls = code.split("say(\"").skip(1);
    let texts = calls.filter_map(|call| call.split('"').next());
    Ok(texts
        .map(|text| EnglishText {
            singular: text.to_owned(),
            ..EnglishText::default()
        })
        .collect())
}

fn in_chapter(chapter: &Chapter) -> Vec<EnglishText> {
    let labels = FIGURE_LABELS.map(|label| (LABEL_CONTEXT, label));
    let own = chapter.texts().into_iter().map(|text| (chapter.name, text));
    let texts = own.chain(labels).map(|(context, text)| EnglishText {
        context: context.to_owned(),
        singular: text.to_owned(),
        ..EnglishText::default()
    });
    texts.collect()
}

fn in_diagram(svg: &str, file: &str) -> Result<Vec<EnglishText>> {
    let texts = diagram::labels(svg)?.into_iter().map(|label| EnglishText {
        context: diagram::context(file),
        singular: label.english,
        ..EnglishText::default()
    });
    Ok(texts.collect())
}

/// Gives each text the context under which the lab looks for it.
fn in_course(file: &str) -> Result<Vec<EnglishText>> {
    let file = DeValue::Table(DeTable::parse(file)?.into_inner());
    let mut texts = Vec::new();
    match file.get("lesson").map(|lesson| lesson.get_ref()) {
        Some(lesson @ DeValue::Table(_)) => find_keys(lesson, "", "", &mut texts),
        Some(_) => find_keys(&file, "keywords", "", &mut texts),
        None if file.get("topic").is_some() => find_keys(&file, "answers", "", &mut texts),
        None => find_keys(&file, "recap", "", &mut texts),
    }
    Ok(texts)
}

/// `path` names the value within its card or entry, as in `answer 2 why`.
fn find_keys(value: &DeValue<'_>, context: &str, path: &str, texts: &mut Vec<EnglishText>) {
    match value {
        DeValue::String(text) => {
            let key = path.split(' ').rfind(|word| word.parse::<usize>().is_err());
            if let Some(key) = key
                && TEXT_KEYS.contains(&key)
            {
                let context = if key == "chapter" { "chapter" } else { context };
                texts.push(EnglishText {
                    context: context.to_owned(),
                    singular: text.trim().to_owned(),
                    plural: None,
                    comments: vec![path.trim().to_owned()],
                });
            }
        }
        DeValue::Array(items) => {
            for (item, number) in items.iter().zip(1..) {
                find_keys(item.get_ref(), context, &format!("{path} {number}"), texts);
            }
        }
        DeValue::Table(table) => {
            let id = ["id", "card"]
                .into_iter()
                .find_map(|key| value.get(key)?.get_ref().as_str());
            let context = match (context, id) {
                ("answers" | "keywords" | "recap", _) | (_, None) => context.to_owned(),
                ("", Some(lesson)) => lesson.to_owned(),
                (lesson, Some(card)) => format!("{lesson}/{card}"),
            };

            let mut entries = Vec::from_iter(table);
            entries.sort_by_key(|(key, _)| key.span().start);
            for (key, value) in entries {
                let path = format!("{} {}", id.unwrap_or(path), key.get_ref());
                find_keys(value.get_ref(), &context, &path, texts);
            }
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn summary(texts: Result<Vec<EnglishText>>) -> Vec<String> {
        let line = |text: EnglishText| {
            let plural = text.plural.unwrap_or_default();
            [text.context, text.singular, plural, text.comments.join("+")].join("|")
        };
        texts
            .expect("it can be read")
            .into_iter()
            .map(line)
            .collect()
    }

    #[test]
    fn finds_texts_in_macros() {
        let code = r#"
            catalogue! { Texts {
                /// A note.
                votes(count: usize): "a vote" | "{count} \"votes\"" for count as "ballot";
            } }
            fn f() { html! { { say!(lang(a, b), "{a} wins", a = text!("Nobody").get("no text")) } } }
            mod tests { const TEXT: Text = text!("only in a test"); }
        "#;
        let expected = [
            "ballot|a vote|{count} \"votes\"|votes+A note.",
            "|{a} wins||",
            "|Nobody||",
        ];
        assert_eq!(summary(in_rust(code)), expected);
    }

    #[test]
    fn files_texts_under_their_chapter_or_diagram() -> Result<()> {
        let template = template(&crate::process::root())?;
        for (context, text) in [
            ("how-raft-works", "How Raft works"),
            ("raft-in-real-systems", "Raft in real systems"),
            (LABEL_CONTEXT, "Continue in the lab"),
            ("diagram/roles", "follower"),
        ] {
            assert!(
                template.find_message(Some(context), text, None).is_some(),
                "{text}"
            );
        }
        Ok(())
    }

    #[test]
    fn files_cards_under_their_lesson() {
        let lesson = r#"
            title = "no text"
            [lesson]
            id = "l"
            chapter = "C"
            title = "T"
            card = [{ id = "c", at = "1s", hint = ["H"], answer = [{ why = "W" }] }]
        "#;
        let expected = [
            "chapter|C||l chapter",
            "l|T||l title",
            "l/c|H||c hint 1",
            "l/c|W||c answer 1 why",
        ];
        assert_eq!(summary(in_course(lesson)), expected);
    }
}
