//! Keeps the files in `locales` in step with the English texts, and puts the translations into the site.

mod check;
pub mod diagram;
mod extract;
mod merge;

use std::fs;
use std::io::BufWriter;
use std::path::Path;

use anyhow::{Error, Result, ensure};
use flotilla_locales::{Locale, Section, forms};
use polib::catalog::Catalog;
use polib::message::{CatalogMessageMutView, MessageView};
use polib::po_file;

use crate::manual::chapter::ChapterFile;
use crate::process::{root, write_if_changed};

pub fn locales() -> Result<Vec<Locale>> {
    Locale::all(&root().join("locales")).map_err(Error::msg)
}

/// Cargo rebuilds nearly every native crate if a file in `locales` has a newer date. So a file keeps its date, unless it
/// `changes_program`. A new text without a translation does not.
fn write_catalog(catalog: &Catalog, path: &Path, changes_program: bool) -> Result<()> {
    let mut text = BufWriter::new(Vec::new());
    po_file::write(catalog, &mut text)?;

    let date = fs::metadata(path).and_then(|file| file.modified());
    write_if_changed(path, &String::from_utf8(text.into_inner()?)?)?;
    if !changes_program && let Ok(date) = date {
        fs::File::options()
            .write(true)
            .open(path)?
            .set_modified(date)?;
    }
    Ok(())
}

fn tables(locale: &Locale) -> [String; 2] {
    Section::ALL.map(|section| locale.compile(section))
}

/// Updates the template and each language's file, and prints a report.
pub fn update() -> Result<()> {
    let template = extract::template(&root())?;
    let mut faults = check::collisions(&template);
    write_catalog(&template, &root().join("locales/flotilla.pot"), false)?;
    println!("{} texts", template.count());

    for mut locale in locales()? {
        let before = tables(&locale);
        merge::retire(&template, &mut locale);
        let (merged, dropped) = merge::merge(&template, &locale.catalog);
        locale.catalog = merged;

        let changes_program = tables(&locale) != before;
        write_catalog(&locale.retired, &locale.retired_path(), changes_program)?;
        write_catalog(&locale.catalog, &locale.path, changes_program)?;

        let done = locale.translations().count();
        let fuzzy = locale
            .catalog
            .messages()
            .filter(|message| message.is_fuzzy())
            .count();
        let missing = template.count() - done - fuzzy;
        println!(
            "{}: {done} translated, {fuzzy} out of date, {missing} missing",
            locale.code
        );
        if dropped > 0 {
            println!("  removed {dropped} translations whose English text is gone");
        }
        faults.extend(check::placeholders(&locale));
    }

    ensure!(faults.is_empty(), "{}", faults.join("\n"));
    Ok(())
}

/// Lists all that the page's program knows of each language. The lab's build script watches this list, so a changed
/// translation does not rebuild the program.
pub fn list_languages() -> Result<()> {
    let mut list = String::new();
    for locale in locales()? {
        list += &format!("{} {} {:?}\n", locale.code, locale.name(), locale.plurals);
    }
    write_if_changed("target/languages.txt", &list)
}

/// Writes the compiled translations. Returns the page with the texts of `start.js` in all languages, which it needs
/// even where it cannot fetch a file.
pub fn add_to_site(site: &Path, page: &str) -> Result<String> {
    fs::create_dir_all(site.join("locales"))?;
    let chapters = ChapterFile::all()?;
    let mut on_slides = Vec::new();
    for chapter in &chapters {
        on_slides.extend(chapter.parse()?.texts_of_slides());
    }

    let mut languages = vec!["\"en\":{}".to_owned()];
    for mut locale in locales()? {
        // Only its plain page shows the rest of a chapter, and the build puts the words into a diagram.
        for mut message in locale.catalog.messages_mut() {
            let is_prose =
                message.source().ends_with(".md") && !on_slides.contains(&message.msgid());
            if is_prose || diagram::is_diagram(message.source()) {
                message.delete();
            }
        }

        for section in Section::ALL {
            fs::write(
                site.join(section.file(&locale.code)),
                locale.compile(section),
            )?;
        }

        let texts = locale
            .translations()
            .filter(|message| message.source().contains(extract::START_SCRIPT));
        let texts: Vec<_> = texts
            .map(|message| format!("{}:{}", json(message.msgid()), json(forms(message)[0])))
            .collect();
        languages.push(format!("{}:{{{}}}", json(&locale.code), texts.join(",")));
    }

    let data = format!(
        "<script type=\"application/json\" id=\"translations\">{{{}}}</script>",
        languages.join(",")
    );
    Ok(page.replacen("</head>", &format!("{data}</head>"), 1))
}

/// A JSON string that cannot end its `script` element. It is also a TOML string.
pub fn json(text: &str) -> String {
    let escaped = text.chars().map(|letter| match letter {
        '\0'..' ' | '"' | '\\' | '<' => format!("\\u{:04x}", u32::from(letter)),
        _ => letter.to_string(),
    });
    format!("\"{}\"", escaped.collect::<String>())
}

#[cfg(test)]
mod tests {
    use flotilla_locales::{AFTER_CONTEXT, key};

    use super::*;

    #[test]
    fn page_does_not_fetch_words_of_diagrams() -> Result<()> {
        let site = tempfile::tempdir()?;
        add_to_site(site.path(), "")?;

        let table = fs::read_to_string(site.path().join(Section::Course.file("es")))?;
        let label = key(&format!("diagram/roles{AFTER_CONTEXT}follower"));
        assert!(!table.contains(&format!("{label:08x}")));
        Ok(())
    }
}

#[test]
fn only_a_catalog_that_changes_the_program_gets_a_new_date() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let path = folder.path().join("es.po");
    let catalog = Catalog::new(Default::default());
    let long_ago = std::time::UNIX_EPOCH + std::time::Duration::from_secs(1_000_000_000);

    for changes_program in [false, true] {
        fs::File::create(&path)?.set_modified(long_ago)?;
        write_catalog(&catalog, &path, changes_program)?;

        let file = fs::metadata(&path)?;
        assert!(file.len() > 0);
        assert_eq!(file.modified()? > long_ago, changes_program);
    }
    Ok(())
}
