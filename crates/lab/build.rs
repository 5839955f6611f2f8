//! Turns `course/order.toml` into the statics `COURSE` and `PATH`, so that the page can list the course and the
//! reader's progress before it has fetched a lesson. Also turns the files in `locales` into the enum `Lang`.

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write;
use std::path::Path;
use std::{env, fs};

use flotilla_locales::{Locale, Section, key};
use serde::Deserialize;

const FOLDER: &str = "../../course";
const LOCALES: &str = "../../locales";
/// trunk updates this list before each build of the page, by `cargo xtask prepare`.
const LANGUAGE_LIST: &str = "../../target/languages.txt";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Order {
    tour: String,
    path: Vec<PathLesson>,
    chapter: Vec<Chapter>,
    replaced: BTreeMap<String, String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PathLesson {
    id: String,
    minutes: u32,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Chapter {
    lessons: Vec<Lesson>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Lesson {
    id: String,
    #[serde(default)]
    about: String,
}

/// The parts of a lesson's file that the list needs.
#[derive(Deserialize)]
struct LessonFile {
    lesson: LessonTable,
}

#[derive(Deserialize)]
struct LessonTable {
    card: Vec<Card>,
}

#[derive(Deserialize)]
struct Card {
    id: String,
    ask: Option<toml::Value>,
}

fn main() -> Result<(), Box<dyn Error>> {
    let out = env::var("OUT_DIR")?;
    fs::write(Path::new(&out).join("order.rs"), order()?)?;
    fs::write(Path::new(&out).join("languages.rs"), languages()?)?;
    Ok(())
}

fn order() -> Result<String, Box<dyn Error>> {
    let order: Order = toml::from_str(&read("order.toml")?)?;
    let mut code = "/// *Raft in five minutes*. It belongs to no chapter.\n".to_owned();
    writeln!(
        code,
        "pub static TOUR: CourseLesson = {};",
        lesson(&order.tour, &order.tour, "")?
    )?;
    code += "/// The lessons by chapter, in the order of the course.\n";
    code += &chapters("COURSE", &order.chapter, &BTreeMap::new())?;
    code += "/// [`COURSE`], in which each lesson also appears under the ids of those that it has replaced.\n";
    code += &chapters("COURSE_WITH_REPLACED", &order.chapter, &order.replaced)?;

    let path: Vec<_> = order.path.iter().map(|it| (&it.id, it.minutes)).collect();
    let count = path.len();
    code += "/// *Exam on Monday*: the ids of its lessons, each with an estimate of its minutes.\n";
    writeln!(code, "pub static PATH: [(&str, u32); {count}] = {path:?};")?;
    let replaced = Vec::from_iter(&order.replaced);
    writeln!(code, "static REPLACED: &[(&str, &str)] = &{replaced:?};")?;
    Ok(code)
}

fn chapters(
    name: &str,
    chapters: &[Chapter],
    replaced: &BTreeMap<String, String>,
) -> Result<String, Box<dyn Error>> {
    let mut code = format!("pub static {name}: &[&[CourseLesson]] = &[\n");
    for chapter in chapters {
        code += "&[\n";
        for Lesson { id, about } in &chapter.lessons {
            writeln!(code, "{},", lesson(id, id, about)?)?;
            for (old, _) in replaced.iter().filter(|&(_, new)| new == id) {
                writeln!(code, "{},", lesson(old, id, "")?)?;
            }
        }
        code += "],\n";
    }
    Ok(code + "];\n")
}

fn lesson(id: &str, file_name: &str, about: &str) -> Result<String, Box<dyn Error>> {
    let text = read(&format!("lessons/{file_name}.toml"))?;
    let file: LessonFile =
        toml::from_str(&text).map_err(|error| format!("lesson {file_name}: {error}"))?;
    let cards = file.lesson.card.len();
    let asked = file.lesson.card.iter().filter(|card| card.ask.is_some());
    let asked = Vec::from_iter(asked.map(|card| &card.id));
    let hash = key(&text);
    Ok(format!(
        "CourseLesson {{ id: {id:?}, about: {about:?}, cards: {cards}, asked: &{asked:?}, hash: {hash} }}"
    ))
}

fn read(name: &str) -> Result<String, String> {
    let path = format!("{FOLDER}/{name}");
    println!("cargo::rerun-if-changed={path}");
    fs::read_to_string(&path).map_err(|error| format!("cannot read course/{name}: {error}"))
}

fn languages() -> Result<String, Box<dyn Error>> {
    // The page fetches its translations, so only a change in the list of languages concerns it.
    let is_page = env::var("CARGO_CFG_TARGET_ARCH")? == "wasm32";
    if is_page && Path::new(LANGUAGE_LIST).exists() {
        println!("cargo::rerun-if-changed={LANGUAGE_LIST}");
    } else {
        println!("cargo::rerun-if-changed={LOCALES}");
    }
    let english_plurals: Vec<_> = (0..200).map(|count| u8::from(count != 1)).collect();
    let mut variants = vec!["English".to_owned()];
    let mut rows = language("en", "English", &english_plurals, Default::default());
    for locale in Locale::all(Path::new(LOCALES))? {
        let compiled = Section::ALL.map(|section| locale.compile(section));
        rows += &language(&locale.code, locale.name(), &locale.plurals, compiled);
        variants.push(variant(&locale.code));
    }
    let count = variants.len();
    Ok(format!(
        "#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
        pub enum Lang {{ #[default] {} }}
        impl Lang {{
            /// In the order of the language menu.
            pub const ALL: [Self; {count}] = [Self::{}];
        }}
        static LANGUAGES: [Language; {count}] = [{rows}];",
        variants.join(", "),
        variants.join(", Self::"),
    ))
}

fn language(code: &str, name: &str, plurals: &[u8], compiled: [String; 2]) -> String {
    format!(
        "Language {{
            code: {code:?}, name: {name:?}, plurals: {plurals:?},
            #[cfg(not(target_arch = \"wasm32\"))] compiled: {compiled:?},
        }},"
    )
}

/// Two languages have released names. The others are named by their code, such as `Zh` and `PtBr`.
fn variant(code: &str) -> String {
    let capitalize = |part: &str| part[..1].to_uppercase() + &part[1..].to_lowercase();
    match code {
        "es" => "Spanish".to_owned(),
        "pt" => "Portuguese".to_owned(),
        _ => code.split('-').map(capitalize).collect(),
    }
}
