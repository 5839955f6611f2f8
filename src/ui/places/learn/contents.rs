//! The first screen of *Learn*: one path through the course, and the ways that lead further.

use flotilla_app::learn::{Cover, Learn, LearnMsg, PathPart};
use flotilla_app::route::{CardRoute, ExamRoute, Route};
use flotilla_app::screen::Place;
use flotilla_course::draft::ReadyWorksheet;
use flotilla_course::{CourseChapter, FigureMoment, LessonSeries, TOUR};
use flotilla_text::i18n::{catalogue, labelled, paragraph};
use yew::prelude::*;

use super::homework::worksheet_link;
use super::lesson_list::{lesson_title, retry_button};
use super::progress_file::progress_buttons;
use super::texts::LessonTexts;
use super::{ChallengeTexts, RoundTexts, SearchTexts, press, search};
use crate::ui::browser::AppHandle;
use crate::ui::texts::PageTexts;
use crate::ui::views::stage::CoverImage;
use crate::ui::widgets::button::{button_with, link};
use crate::ui::widgets::hooks::CLUSTER;
use crate::ui::widgets::manual::plain_page;

catalogue! {
    pub(super) PathTexts {
        start: "Start" as "tour";
        go_on: "Continue" as "path";
        again: "Again" as "path";
        length(minutes: u32): "About {minutes} minutes.";
        bookmark(section: &str): "You were at “{section}”.";
        predict: "Predict what happens";
        lesson(title: &str): "The lesson “{title}” goes beyond the chapter.";
        basics: "Steps 1 and 2 teach basic Raft.";
        answered(count: usize, all: usize): "{count} of {all} questions answered.";
        missed(count: usize): "One missed question" | "{count} missed questions" for count;
        whole_length(minutes: u32): "About {minutes} minutes in all.";
        further: "Go further";
        all_lessons_are: "By the sections of the two chapters.";
        practice_is: "New exercises about logs, checked at once.";
        worksheets_are: "This is practice. If your lecturer sets a worksheet, you begin it anew with their link.";
        questions_are: "Short answers, each with an example.";
    }
}

/// Further unfinished lessons are folded.
const UNFINISHED_SHOWN: usize = 2;

struct Contents<'a> {
    app: &'a AppHandle,
    learn: &'a Learn,
    texts: LessonTexts,
    path_texts: PathTexts,
    next: Option<PathPart>,
}

pub(in crate::ui::places) fn contents(app: &AppHandle) -> Html {
    let state = app.state();
    let learn = state.learn();
    let texts = LessonTexts::new(state.lang());
    let page = Contents {
        app,
        learn,
        texts,
        path_texts: PathTexts::new(state.lang()),
        next: learn.progress.next_part(),
    };
    let minutes = PathPart::all().into_iter().map(PathPart::minutes).sum();
    let whole_length = page.path_texts.whole_length(minutes);
    let lengths = paragraph([&whole_length, page.path_texts.basics()], state.lang());

    html! {
        <main key="contents" class="place course" id={CLUSTER} tabindex="-1">
            <header class="row-lines apart"><h2>{ texts.learn() }</h2><p>{ lengths }</p></header>
            <ol class="path stack">{ for (1..).zip(PathPart::all()).map(|(number, part)| page.part(number, part)) }</ol>
            { page.worksheets() }
            <div class="further">
                { search::form(app) }
                { page.open_work() }
                { page.further() }
                { progress_buttons(app, learn, state.lang()) }
            </div>
        </main>
    }
}

impl Contents<'_> {
    fn part(&self, number: u32, part: PathPart) -> Html {
        let (title, about) = self.words(part);
        let summary = paragraph(
            [about, self.path_texts.length(part.minutes())],
            self.texts.lang(),
        );
        html! {
            <li class="tile" aria-current={(self.next == Some(part)).then_some("step")}>
                if self.learn.progress.has_finished(part) {
                    <b class="good" role="img" aria-label={self.texts.is_done()}>{ "✓" }</b>
                } else {
                    <b aria-hidden="true">{ number }</b>
                }
                <div class="cover" aria-hidden="true">
                    if let Some(of) = self.cover(part) { <CoverImage {of} turn={number} is_thumbnail=true /> }
                </div>
                <div>
                    <h3>{ &title }</h3>
                    { self.summary(part, &summary) }
                </div>
                { self.opener(part, &title) }
            </li>
        }
    }

    /// The title and the summary.
    fn words(&self, part: PathPart) -> (String, String) {
        let Self {
            learn,
            texts,
            path_texts,
            ..
        } = *self;
        let lang = texts.lang();
        match part {
            PathPart::Tour => (
                lesson_title(TOUR.id, learn, texts),
                texts.tour_is().to_owned(),
            ),
            PathPart::Chapter(chapter) => {
                let about = match learn.progress.section_to_continue(chapter) {
                    Some(section) => path_texts.bookmark(section.heading.get(lang)),
                    None => chapter.summary.get(lang).to_owned(),
                };
                (chapter.title.get(lang).to_owned(), about)
            }
            PathPart::Lessons => {
                let lessons = part.lessons().into_iter();
                let titles = lessons.map(|lesson| lesson_title(lesson.id, learn, texts));
                let about = paragraph(titles.map(|title| path_texts.lesson(&title)), lang);
                (path_texts.predict().to_owned(), about)
            }
            PathPart::BeTheServer => {
                let texts = RoundTexts::new(lang);
                (texts.title().to_owned(), texts.summary().to_owned())
            }
        }
    }

    fn cover(&self, part: PathPart) -> Option<Cover> {
        let figure = match part {
            PathPart::Tour => "candidate",
            PathPart::Chapter(chapter) => chapter.cover,
            PathPart::BeTheServer => "refused",
            PathPart::Lessons => return self.learn.library.cover(part.lessons().last()?.id),
        };
        FigureMoment::find(figure).map(Cover::Figure)
    }

    fn summary(&self, part: PathPart, summary: &str) -> Html {
        if let PathPart::Chapter(chapter) = part {
            return self.chapter_summary(chapter, summary);
        }

        let items = self.learn.progress.items_done(part);
        let done = items.iter().filter(|&&is_done| is_done).count();
        html! {
            <p>{ summary }{ " " }if done > 0 && items.len() > 1 { <span class="good">{ self.texts.lessons_done(done, items.len()) }</span> }</p>
        }
    }

    fn chapter_summary(&self, chapter: &CourseChapter, summary: &str) -> Html {
        let lang = self.texts.lang();
        let answered = self.learn.progress.answered(chapter);
        let count = self
            .path_texts
            .answered(answered.len(), chapter.questions.len());

        let page = plain_page(chapter.name, lang);
        let missed = answered.iter().filter(|(_, is_right)| !is_right);
        let missed = Vec::from_iter(missed.map(|(question, _)| {
            html! { <li><a href={format!("{page}#question-{}", question.id)}>{ question.heading.get(lang) }</a></li> }
        }));
        html! {
            <div class="chapter-summary">
                <p>{ summary }{ " " }if !answered.is_empty() { <span class="good">{ count }</span> }</p>
                if !missed.is_empty() {
                    <details><summary>{ self.path_texts.missed(missed.len()) }</summary><ul>{ for missed }</ul></details>
                }
            </div>
        }
    }

    fn opener(&self, part: PathPart, title: &str) -> Html {
        let progress = &self.learn.progress;
        let has_place = match part {
            PathPart::Chapter(chapter) => progress.anchor_to_continue(chapter).is_some(),
            PathPart::Tour | PathPart::BeTheServer | PathPart::Lessons => {
                self.continuation(part).is_some()
            }
        };
        let name = if progress.has_finished(part) && !has_place {
            self.path_texts.again()
        } else if progress.has_begun(part) || has_place {
            self.path_texts.go_on()
        } else {
            self.path_texts.start()
        };
        let class = classes!("button", (self.next == Some(part)).then_some("primary"));
        html! { <a {class} href={self.address(part)} aria-label={labelled(name, title, self.texts.lang())}>{ name }</a> }
    }

    /// Leads to where the reader has left the part, or to the start of a finished one.
    fn address(&self, part: PathPart) -> String {
        let progress = &self.learn.progress;
        match part {
            PathPart::Chapter(chapter) => {
                let page = plain_page(chapter.name, self.texts.lang());
                match progress.anchor_to_continue(chapter) {
                    Some(anchor) => format!("{page}#{anchor}"),
                    None => page,
                }
            }
            PathPart::BeTheServer => format!("#{}", Route::BeTheServer(String::new())),
            PathPart::Tour | PathPart::Lessons => {
                let lessons = part.lessons();
                let open = lessons
                    .iter()
                    .find(|lesson| !progress.is_done(lesson))
                    .unwrap_or(&lessons[0]);
                let left = self.continuation(part);
                let card = left.unwrap_or_else(|| CardRoute::of_course(open.id, ""));
                format!("#{}", Route::Card(card))
            }
        }
    }

    fn continuation(&self, part: PathPart) -> Option<CardRoute> {
        let mut lessons = part.lessons().into_iter();
        lessons.find_map(|lesson| self.learn.continuation(lesson))
    }

    /// The unfinished lessons beside the path, the questions that are due, and the recap of a finished path.
    fn open_work(&self) -> Html {
        let Self {
            app, learn, texts, ..
        } = *self;
        let unfinished = learn.unfinished(texts.lang());
        let (latest, older) = unfinished.split_at(unfinished.len().min(UNFINISHED_SHOWN));
        let go_on = |(title, card): &(String, CardRoute)| {
            link("button", &texts.go_on(title), &Route::Card(card.clone()))
        };
        let due = learn.due().count();
        let review = html! { <>{ texts.repeat() }{ " " }<span class="due">{ due }</span></> };

        html! {
            <>
                if learn.library.has_failures() {
                    <p role="alert">{ texts.not_all() }{ " " }{ retry_button(app, texts) }</p>
                }
                { for latest.iter().map(go_on) }
                if !older.is_empty() {
                    <details><summary>{ texts.more(older.len()) }</summary><div class="stack">{ for older.iter().map(go_on) }</div></details>
                }
                if due > 0 { { button_with("", review, press(app, || LearnMsg::Review)) } }
                if self.next.is_none() { { link("button primary", texts.recap(), &Route::Recap(LessonSeries::Path)) } }
            </>
        }
    }

    fn further(&self) -> Html {
        let Self {
            learn,
            texts,
            path_texts,
            ..
        } = *self;
        let lang = texts.lang();
        let challenges = ChallengeTexts::new(lang);
        let proof = match learn.progress.in_series(LessonSeries::PROOF) {
            (_, Some(open)) => Route::Card(CardRoute::of_course(open, "")),
            (_, None) => Route::Recap(LessonSeries::PROOF),
        };
        let ways = [
            (
                PageTexts::new(lang).place(Place::Exam),
                path_texts.practice_is(),
                format!("#{}", Route::Exam(ExamRoute::Exercise(None))),
            ),
            (
                challenges.title(),
                challenges.about(),
                format!("#{}", Route::Challenges),
            ),
            (texts.proof(), texts.proof_is(), format!("#{proof}")),
            (
                texts.finish(),
                path_texts.all_lessons_are(),
                format!("#{}", Route::AllLessons),
            ),
            (
                SearchTexts::new(lang).title(),
                path_texts.questions_are(),
                plain_page("index", lang),
            ),
        ];

        html! {
            <>
                <h3>{ path_texts.further() }</h3>
                <ul class="stack">
                    for (title, about, href) in ways { <li class="tile"><a {href}>{ title }</a><p>{ about }</p></li> }
                </ul>
            </>
        }
    }

    fn worksheets(&self) -> Html {
        let lang = self.texts.lang();
        html! {
            <section class="worksheets tile row-lines" aria-label={self.texts.worksheets()}>
                <h3>{ self.texts.worksheets() }</h3>
                for worksheet in ReadyWorksheet::ALL { { worksheet_link(worksheet, lang) } }
                <p>{ self.path_texts.worksheets_are() }</p>
            </section>
        }
    }
}
