//! The first screen of *Learn*: one path through the course, and the ways that lead further.

use flotilla_app::learn::{Cover, Learn, LearnMsg, PathPart, library};
use flotilla_app::route::{CardRoute, Route};
use flotilla_course::{FigureMoment, LessonSeries, Part, TOUR};
use flotilla_text::i18n::{catalogue, labelled, paragraph};
use yew::prelude::*;

use super::lesson_list::{lesson_result, lesson_title};
use super::progress_file::progress_buttons;
use super::texts::LessonTexts;
use super::{ChallengeTexts, RoundTexts, SearchTexts, open_lesson, press, search};
use crate::ui::browser::AppHandle;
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
        lessons(count: usize): "One lesson that goes beyond the chapter." | "{count} lessons that go beyond the chapter." for count;
        whole_length(minutes: u32): "About {minutes} minutes in all.";
        further: "Go further";
        all_lessons_are: "By the sections of the two chapters.";
        questions_are: "Short answers, each with an example.";
    }
}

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

    html! {
        <main key="contents" class="place course" id={CLUSTER} tabindex="-1">
            <header class="row-lines apart"><h2>{ texts.learn() }</h2><p>{ page.path_texts.whole_length(minutes) }</p></header>
            <ol class="path stack">{ for (1..).zip(PathPart::all()).map(|(number, part)| page.part(number, part)) }</ol>
            <div class="further">
                { search::form(app) }
                { page.open_work() }
                { page.further() }
                { progress_buttons(app, learn, texts) }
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
                let about = match learn.progress.bookmark(chapter) {
                    Some(section) if !learn.progress.has_finished(part) => {
                        path_texts.bookmark(section.heading.get(lang))
                    }
                    _ => chapter.summary.get(lang).to_owned(),
                };
                (chapter.title.get(lang).to_owned(), about)
            }
            PathPart::Lessons => (
                path_texts.predict().to_owned(),
                path_texts.lessons(part.lessons().len()),
            ),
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

    /// A press on the summary of the lessons lists them.
    fn summary(&self, part: PathPart, summary: &str) -> Html {
        let Self {
            app, learn, texts, ..
        } = *self;
        let items = learn.progress.items_done(part);
        let done = items.iter().filter(|&&is_done| is_done).count();
        let words = html! {
            <>{ summary }{ " " }if done > 0 && items.len() > 1 { <span class="good">{ texts.lessons_done(done, items.len()) }</span> }</>
        };
        if !matches!(part, PathPart::Lessons) {
            return html! { <p>{ words }</p> };
        }

        let lessons = part.lessons().into_iter().map(|lesson| {
            let name = html! { <>{ lesson_title(lesson.id, learn, texts) }{ " " }{ lesson_result(lesson, learn, texts) }</> };
            html! { <li>{ button_with("quiet", name, open_lesson(app, lesson.id)) }</li> }
        });
        html! { <details><summary>{ words }</summary><ol>{ for lessons }</ol></details> }
    }

    fn opener(&self, part: PathPart, title: &str) -> Html {
        let progress = &self.learn.progress;
        let name = if progress.has_finished(part) {
            self.path_texts.again()
        } else if progress.has_begun(part) {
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
                match progress.bookmark(chapter) {
                    Some(section) if !progress.has_finished(part) => {
                        format!("{page}#{}", section.anchor)
                    }
                    _ => page,
                }
            }
            PathPart::BeTheServer => format!("#{}", Route::BeTheServer(String::new())),
            PathPart::Tour | PathPart::Lessons => {
                let lessons = part.lessons();
                let left = self
                    .unfinished_card()
                    .filter(|card| PathPart::of_lesson(&card.lesson) == Some(part));
                let open = lessons
                    .iter()
                    .find(|lesson| !progress.is_done(lesson))
                    .unwrap_or(&lessons[0]);
                format!(
                    "#{}",
                    Route::Card(left.unwrap_or_else(|| CardRoute::of_course(open.id, "")))
                )
            }
        }
    }

    fn unfinished_card(&self) -> Option<CardRoute> {
        let card = self.learn.reading.as_ref()?;
        let is_done = library::find(&card.lesson.id)
            .is_some_and(|lesson| self.learn.progress.is_done(lesson));
        (!is_done).then(|| card.route())
    }

    /// An unfinished lesson beside the path, the questions that are due, and the recap of a finished path.
    fn open_work(&self) -> Html {
        let Self {
            app, learn, texts, ..
        } = *self;
        let left = self
            .unfinished_card()
            .filter(|card| PathPart::of_lesson(&card.lesson).is_none());
        let due = learn.due().count();
        let review = html! { <>{ texts.repeat() }{ " " }<span class="due">{ due }</span></> };

        html! {
            <>
                if let Some((route, card)) = left.zip(learn.reading.as_ref()) {
                    { link("button", &texts.go_on(card.lesson.title.get(texts.lang())), &Route::Card(route)) }
                }
                if due > 0 { { button_with("", review, press(app, || LearnMsg::Review)) } }
                if self.next.is_none() { { link("button primary", texts.recap(), &Route::Recap(LessonSeries::PATH)) } }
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
        let proof = match learn.progress.in_part(Part::PROOF) {
            (_, Some(open)) => Route::Card(CardRoute::of_course(open, "")),
            (_, None) => Route::Recap(LessonSeries::PROOF),
        };
        let ways = [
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
}
