//! The search: the closest answer with its picture, other answers, and the terms, lessons and rules that fit.

use flotilla_app::Msg;
use flotilla_app::learn::library::Library;
use flotilla_app::learn::{Cover, LearnMsg};
use flotilla_app::route::{CardRoute, ExamRoute, Route, RulesStage};
use flotilla_app::screen::Place;
use flotilla_course::{AnswerTopic, CHAPTERS, Query, SearchHit, SearchIndex, ShortAnswer};
use flotilla_raft::RuleChange;
use flotilla_rules::definition;
use flotilla_text::i18n::{Text, catalogue, list, paragraph};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::homework::worksheet_link;
use super::press;
use super::texts::LessonTexts;
use crate::ui::browser::AppHandle;
use crate::ui::texts::PageTexts;
use crate::ui::views::stage::CoverImage;
use crate::ui::widgets::button::{button, link};
use crate::ui::widgets::hooks::CLUSTER;
use crate::ui::widgets::manual::{
    ChapterTexts, chapter_title, figure_link, plain_page, section_link,
};

/// The id of the field.
pub(crate) const SEARCH_FIELD: &str = "search-words";

const OTHER_ANSWERS_MAX: usize = 5;
const TERMS_MAX: usize = 1;
const SECTIONS_MAX: usize = 2;
/// For lessons, and for changes to the rules.
const LINKS_MAX: usize = 4;

/// The browser cuts a longer paste. It counts some characters twice, and what is left must still be too long.
const FIELD_UNITS_MAX: usize = 2 * (SearchIndex::QUERY_CHARS_MAX + 1);

catalogue! {
    /// The plain pages of the answers use some of these texts too: see `xtask/src/manual/edition.rs`.
    pub(crate) SearchTexts {
        title: "Questions about Raft";
        ask: "Ask about Raft";
        example: "Ask about Raft: can there be two leaders?";
        search: "Search" as "questions";
        loading: "Loading the answers…";
        not_all: "A part of the course could not be loaded, so results may be missing.";
        nothing_fits: "Nothing fits these words. Try others, or choose a question below.";
        no_answer: "No answer fits these words, but there are other results.";
        closest_of_poor: "Nothing fits all of these words. The closest answer:";
        closest: "The closest answer:";
        definition: "The definition:";
        definitions: "The definitions:";
        too_long(limit: usize): "A search can have at most {limit} characters. Ask in a sentence or two.";
        worked_example: "Example:";
        called(word: &str): "The lessons call this “{word}”.";
        other_answers: "Other answers";
        sections: "In the chapters";
        glossary: "Glossary";
        changes: "Changes to the rules";
        paper(sections: &str): "Raft paper {sections}";
        dissertation(sections: &str): "Ongaro's dissertation {sections}";
        picture(lesson: &str): "From the lesson “{lesson}”";
        watch: "Watch the run";
        to_lesson: "Try it in a lesson";
        to_change: "See what another rule would do";
        plain_page: "Read or print these answers on one page";
    }
}

struct SearchScreen<'a> {
    app: &'a AppHandle,
    library: &'a Library,
    texts: SearchTexts,
}

/// The field and its button. On other screens than the search, sending the form leads there.
pub(super) fn form(app: &AppHandle) -> Html {
    let state = app.state();
    let texts = SearchTexts::new(state.lang());
    let oninput = app.on(|event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        Msg::Learn(LearnMsg::Search(field.value()))
    });
    let onsubmit = app.on(|event: SubmitEvent| {
        event.prevent_default();
        Msg::Learn(LearnMsg::ShowSearch)
    });
    html! {
        <form class="search-form row" role="search" {onsubmit}>
            <input id={SEARCH_FIELD} type="search" autocomplete="off" placeholder={texts.example()} aria-label={texts.ask()}
                maxlength={FIELD_UNITS_MAX.to_string()}
                value={state.learn().search.clone()} {oninput} />
            <button type="submit">{ texts.search() }</button>
        </form>
    }
}

pub(in crate::ui::places) fn search(app: &AppHandle) -> Html {
    let state = app.state();
    let library = &state.learn().library;
    let words = &state.learn().search;
    let texts = SearchTexts::new(state.lang());
    let screen = SearchScreen {
        app,
        library,
        texts,
    };
    let hits = library.search(words, state.lang());
    html! {
        <main key="search" class="place stack-top search" id={CLUSTER} tabindex="-1">
            <header class="row-lines">
                <h2>{ texts.title() }</h2>
                { form(app) }
                for chapter in CHAPTERS {
                    <a href={plain_page(chapter.name, state.lang())}>{ chapter.title.get(state.lang()) }</a>
                }
            </header>
            <p role="status">{ screen.status(words, &hits) }</p>
            if !hits.is_empty() {
                <div class="search-results">{ screen.best_results(&hits) }{ screen.other_results(&hits) }</div>
            } else if !library.is_loading() {
                <div class="answer-topics">{ for library.topics.iter().map(|topic| screen.topic(topic)) }</div>
            }
        </main>
    }
}

impl SearchScreen<'_> {
    fn status(&self, words: &str, hits: &[SearchHit]) -> Html {
        let Self { library, texts, .. } = *self;
        let lang = texts.lang();
        if library.is_loading() {
            return texts.loading().into();
        }
        if SearchIndex::is_too_long(words) {
            return texts.too_long(SearchIndex::QUERY_CHARS_MAX).into();
        }

        let defined = Vec::from_iter(definitions_in(hits).map(|(name, _)| name.get(lang)));
        let best = if defined.is_empty() {
            let answer = hits.iter().find_map(SearchHit::answer);
            answer.map(|answer| answer.question.get(lang).to_owned())
        } else {
            Some(list(&defined, lang))
        };
        let outcome = match best {
            Some(_) if defined.len() > 1 => texts.definitions(),
            Some(_) if defined.len() == 1 => texts.definition(),
            Some(_) if library.fits_poorly(words) => texts.closest_of_poor(),
            Some(_) => texts.closest(),
            None if words.trim().is_empty() => "",
            None if hits.is_empty() => texts.nothing_fits(),
            None => texts.no_answer(),
        };
        let ours = Query::new(words).and_then(|query| library.keywords.word_for(&query, lang));
        let called = ours.map(|word| texts.called(word)).unwrap_or_default();
        let lack = if library.has_failures() {
            texts.not_all()
        } else {
            ""
        };
        html! {
            <>
                <span>{ paragraph([lack, &called, outcome], lang) }</span>
                if let Some(best) = best { <span class="visually-hidden">{ " " }{ best }</span> }
            </>
        }
    }

    fn best_results(&self, hits: &[SearchHit]) -> Html {
        let lang = self.texts.lang();
        html! {
            <div class="stack-top">
                for (name, meaning) in definitions_in(hits) {
                    <section class="best-answer tile stack" aria-label={name.get(lang)}>
                        <h3>{ name.get(lang) }</h3>
                        <p class="answer-text">{ meaning.get(lang) }</p>
                    </section>
                }
                if let Some(best) = hits.iter().find_map(SearchHit::answer) {
                    <article key={best.id.as_str()} class="best-answer tile stack">
                        <h3>{ best.question.get(lang) }</h3>
                        { self.answer(best) }
                        { for self.picture(best) }
                    </article>
                }
            </div>
        }
    }

    fn answer(&self, answer: &ShortAnswer) -> Html {
        let texts = self.texts;
        let paper = answer.paper.iter().map(|sections| texts.paper(sections));
        let dissertation = answer
            .dissertation
            .iter()
            .map(|sections| texts.dissertation(sections));
        let to_run = answer.run.clone().map(|run| {
            let card = Route::Card(CardRoute::of_course(&run.lesson, &run.card));
            let watch = press(self.app, move || LearnMsg::Watch(run.clone()));
            html! { <>{ button("", texts.watch(), watch) }{ link("", texts.to_lesson(), &card) }</> }
        });
        html! {
            <>
                <p class="answer-text">{ answer.text.get(texts.lang()) }</p>
                if let Some(example) = &answer.example {
                    <p class="answer-example"><b>{ texts.worked_example() }</b>{ " " }{ example.get(texts.lang()) }</p>
                }
                <div class="row-lines">
                    { for to_run }
                    { for answer.change.map(|change| link("", texts.to_change(), &verdict_of(change))) }
                    <small>{ Vec::from_iter(paper.chain(dissertation)).join(" · ") }</small>
                </div>
            </>
        }
    }

    fn picture(&self, answer: &ShortAnswer) -> Option<Html> {
        if let Some(moment) = answer.figure {
            let texts = ChapterTexts::new(self.texts.lang());
            return Some(html! {
                <figure>
                    <div class="cover"><CoverImage of={Cover::Figure(moment)} /></div>
                    <figcaption class="row-lines">
                        { figure_link(moment.figure, &texts.read_more(chapter_title(moment.figure, texts.lang())), texts.lang()) }
                        { link("", texts.to_lab(), &Route::Link(moment.address())) }
                    </figcaption>
                </figure>
            });
        }

        let run = answer.run.as_ref()?;
        let lesson = self.library.lesson(&run.lesson)?;
        let of = self.library.cover_of_answer(run)?;
        Some(html! {
            <figure>
                <div class="cover"><CoverImage {of} /></div>
                <figcaption><small>{ self.texts.picture(lesson.title.get(self.texts.lang())) }</small></figcaption>
            </figure>
        })
    }

    fn folded(&self, answer: &ShortAnswer) -> Html {
        html! {
            <details key={answer.id.as_str()}>
                <summary>{ answer.question.get(self.texts.lang()) }</summary>
                <div class="stack">{ self.answer(answer) }</div>
            </details>
        }
    }

    fn other_results(&self, hits: &[SearchHit]) -> Html {
        let lang = self.texts.lang();
        let lesson_texts = LessonTexts::new(lang);
        let answers = hits.iter().filter_map(SearchHit::answer).skip(1);
        let answers = Vec::from_iter(
            answers
                .take(OTHER_ANSWERS_MAX)
                .map(|answer| self.folded(answer)),
        );

        let mut terms = Vec::new();
        let mut sections = Vec::new();
        let mut lessons = Vec::new();
        let mut changes = Vec::new();
        let mut exam = Vec::new();
        let mut worksheets = Vec::new();
        for hit in hits {
            match hit {
                SearchHit::Answer(_) | SearchHit::Definition(..) => {}
                SearchHit::Term(name, meaning) => terms.push(html! {
                    <dl class="found-term"><dt>{ name.get(lang) }</dt><dd>{ meaning.get(lang) }</dd></dl>
                }),
                SearchHit::Section(chapter, section) => sections.push(section_link(chapter, section, lang)),
                SearchHit::Lesson(lesson) => {
                    let route = Route::Card(CardRoute::of_course(&lesson.id, ""));
                    lessons.push(link("", lesson.title.get(lang), &route));
                }
                SearchHit::Change(change) => {
                    let title = definition(*change).title.get(lang);
                    changes.push(link("", title, &verdict_of(*change)));
                }
                SearchHit::Exam => {
                    let practice = Route::Exam(ExamRoute::Exercise(None));
                    let question = Route::Exam(ExamRoute::Question(None));
                    exam.push(link("", lesson_texts.practise(), &practice));
                    exam.push(link("", lesson_texts.exam_questions(), &question));
                }
                SearchHit::Worksheet(worksheet) => worksheets.push(worksheet_link(*worksheet, lang)),
            }
        }
        html! {
            <div class="stack-top">
                { group(self.texts.other_answers(), answers, OTHER_ANSWERS_MAX) }
                { group(self.texts.sections(), sections, SECTIONS_MAX) }
                { group(self.texts.glossary(), terms, TERMS_MAX) }
                { group(lesson_texts.lessons(), lessons, LINKS_MAX) }
                { group(self.texts.changes(), changes, LINKS_MAX) }
                { group(PageTexts::new(lang).place(Place::Exam), exam, LINKS_MAX) }
                { group(lesson_texts.worksheets(), worksheets, LINKS_MAX) }
            </div>
        }
    }

    fn topic(&self, topic: &AnswerTopic) -> Html {
        let lang = self.texts.lang();
        html! {
            <section class="tile">
                <h3>{ topic.title.get(lang) }</h3>
                { for topic.answers.iter().map(|answer| self.folded(answer)) }
                <a href={plain_page(&topic.id, lang)} target="_blank">{ self.texts.plain_page() }</a>
            </section>
        }
    }
}

/// The name and the meaning of each term that the reader has asked for.
fn definitions_in(hits: &[SearchHit]) -> impl Iterator<Item = (Text, Text)> {
    hits.iter().map_while(|hit| {
        let &SearchHit::Definition(name, meaning) = hit else {
            return None;
        };
        Some((name, meaning))
    })
}

fn group(title: &'static str, results: Vec<Html>, count_max: usize) -> Html {
    html! {
        if !results.is_empty() {
            <section aria-label={title}>
                <h3>{ title }</h3>
                <ul>{ for results.into_iter().take(count_max).map(|result| html! { <li>{ result }</li> }) }</ul>
            </section>
        }
    }
}

fn verdict_of(change: RuleChange) -> Route {
    Route::Rules(change.name().to_owned(), RulesStage::Verdict)
}
