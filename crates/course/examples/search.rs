//! Prints the definitions and the first three answers that the page finds for each line of the input. Run it in the project's folder:
//!
//! `cargo run --example search -p flotilla-course -- es < questions.txt`

use std::error::Error;
use std::{env, fs, io};

use flotilla_course::{AnswerTopic, Keywords, SearchHit, SearchIndex, all_lessons};
use flotilla_simulator::scenario::parse;
use flotilla_text::i18n::Lang;

fn main() -> Result<(), Box<dyn Error>> {
    let code = env::args().nth(1).unwrap_or_else(|| "en".to_owned());
    let lang = Lang::from_code(&code).ok_or("name a language by its code, such as es")?;
    let read = |name: &str| {
        let path = format!("course/{name}.toml");
        fs::read_to_string(&path).map_err(|error| format!("{path}: {error}"))
    };
    let mut lessons = Vec::new();
    for listed in all_lessons() {
        let scenario = parse(&read(&format!("lessons/{}", listed.id))?);
        lessons.extend(scenario.map_err(|errors| errors[0].to_string())?.lesson);
    }
    let topics = AnswerTopic::parse_all(&read("answers")?)?;
    let keywords = Keywords::parse(&read("keywords")?)?;
    let index = SearchIndex::new(&topics, lessons.into_iter(), &keywords, lang);
    for line in io::stdin().lines() {
        let line = line?;
        println!("{line}");
        let hits = index.find(&line);
        for hit in &hits {
            if let SearchHit::Definition(name, _) = hit {
                println!("    definition: {}", name.get(lang));
            }
        }
        for answer in hits.iter().filter_map(SearchHit::answer).take(3) {
            println!("    {}: {}", answer.id, answer.question.get(lang));
        }
    }
    Ok(())
}
