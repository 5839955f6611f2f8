//! The captions and the stops that *Rules* adds to the screen of two runs.

use flotilla_app::Msg;
use flotilla_app::rules::TwinPlayback;
use flotilla_app::session::act::Act;
use flotilla_explain::narration::Sentence;
use flotilla_raft::Time;
use flotilla_rules::{Demonstration, DemonstrationStop, StorySentence, sentences};
use flotilla_text::i18n::{between_sentences, paragraph};
use yew::prelude::*;

use super::texts::RulesTexts;
use super::verdict::{on_present, tone};
use crate::ui::places::learn::LessonTexts;
use crate::ui::widgets::button::{button, link};
use crate::ui::widgets::hooks::focus;
use crate::ui::workbench::playback::STEP;
use crate::ui::workbench::twins::{TwinScreen, TwinSide};
use crate::ui::workbench::{Workbench, playback};

type Lines = [(Time, Sentence)];

pub(in crate::ui::places) fn demonstration(bench: &Workbench) -> Option<Html> {
    let state = bench.app.state();
    let playback = state.rules().playback.as_ref()?;
    let texts = RulesTexts::new(bench.lang);
    let stop = &playback.judged.stops[playback.stop()];
    let captions = StopCaptions {
        bench,
        playback,
        demonstration: playback.judged.judgement.demonstration.as_ref()?,
        stop,
        texts,
    };

    let [changed_note, twin_note] = captions.notes();
    let changed = TwinSide {
        session: playback.changed.clone(),
        name: texts.with_change().to_owned(),
        title: texts.with_change().into(),
        beside_name: html! { <small>{ state.rules().title(bench.lang) }</small> },
        foot: captions.transcript(texts.with_change(), &stop.changed, &stop.twin, changed_note),
    };
    let twin = TwinSide {
        session: playback.twin.clone(),
        name: texts.with_raft().to_owned(),
        title: texts.with_raft().into(),
        beside_name: Html::default(),
        foot: captions.transcript(texts.with_raft(), &stop.twin, &stop.changed, twin_note),
    };

    let footer = html! {
        <footer class="row-lines apart foot-bar">
            { link("button quiet", texts.to_verdict(), &state.way_back()?) }
            { captions.controls() }
            { button("quiet", texts.present(), on_present(&bench.app)) }
        </footer>
    };
    Some(bench.twins.screen(TwinScreen {
        class: "demonstration",
        header: captions.header(),
        first: changed,
        second: Some(twin),
        rest: footer,
    }))
}

struct StopCaptions<'a> {
    bench: &'a Workbench,
    playback: &'a TwinPlayback,
    demonstration: &'a Demonstration,
    stop: &'a DemonstrationStop,
    texts: RulesTexts,
}

impl StopCaptions<'_> {
    fn header(&self) -> Html {
        let texts = self.texts;
        let is_fork = self.demonstration.forks_at(self.stop) && self.playback.stands_at_stop();
        html! {
            <header class="row-lines apart" aria-live="polite">
                <h2>
                    <small>{ texts.step(self.playback.stop() + 1) }</small>{ " " }
                    <span>{ self.stop.label(texts.lang()).unwrap_or_else(|| texts.goes_on().to_owned()) }</span>
                </h2>
                if is_fork { <mark>{ texts.fork() }</mark> }
            </header>
        }
    }

    /// For each run, the wording of its rules at the first stop, and its ending at the last.
    fn notes(&self) -> [Html; 2] {
        let lang = self.texts.lang();
        if self.playback.stop() == 0 {
            let rules = self.bench.app.state().rules().changed(lang);
            let new = paragraph(rules.iter().map(|rule| &rule.new), lang);
            let old = paragraph(rules.iter().map(|rule| rule.old), lang);
            return [new, old].map(|wording| html! { <span class="sub">{ wording }</span> });
        }
        if !self.playback.has_ended() {
            return Default::default();
        }

        let class = tone(self.playback.judged.judgement.verdict);
        [
            html! { if let Some(ending) = &self.demonstration.changed.ending { <b {class}>{ ending.say(lang) }</b> } },
            html! { <b class="good">{ self.demonstration.twin_ending(lang) }</b> },
        ]
    }

    /// Tells a run's `lines` up to the playhead, and marks those that the `other` run lacks. The `note` follows them.
    fn transcript(&self, name: &'static str, lines: &Lines, other: &Lines, note: Html) -> Html {
        let lang = self.texts.lang();
        let so_far = lines.iter().filter(|(at, _)| *at <= self.playback.now());
        let told = sentences(
            so_far,
            |line: &Sentence| other.iter().all(|(_, other)| other != line),
            lang,
        );
        let is_silent = lines.is_empty() && !other.is_empty();

        html! {
            <div class="transcript" role="log" aria-label={name} tabindex="0">
                <p key={self.playback.stop()}>
                    for StorySentence { text, is_marked, .. } in told {
                        if is_marked { <mark>{ text }</mark> } else { { text } }
                        { between_sentences(lang) }
                    }
                    if is_silent { <mark>{ self.texts.nothing_happens() }</mark>{ between_sentences(lang) } }
                    { note }
                </p>
            </div>
        }
    }

    fn controls(&self) -> Html {
        let again = self.bench.app.on(|_| {
            // The pressed button is about to disappear.
            focus(&[STEP]);
            Msg::Act(Act::GoToStop(0))
        });

        html! {
            <div class="buttons">
                <div class="numbers row-dense" role="group" aria-label={self.texts.steps()}>
                    { for self.playback.judged.stops.iter().enumerate().map(|(index, stop)| self.stop_button(index, stop)) }
                </div>
                if self.playback.has_ended() { { button("quiet", LessonTexts::new(self.texts.lang()).again(), again) } }
                { playback::step_buttons(self.bench, true) }
            </div>
        }
    }

    fn stop_button(&self, index: usize, stop: &DemonstrationStop) -> Html {
        let class = classes!(
            "quiet",
            self.demonstration.forks_at(stop).then_some("is-fork")
        );
        let onclick = self.bench.app.on(move |_| Msg::Act(Act::GoToStop(index)));
        html! {
            <button type="button" {class} aria-label={self.texts.step(index + 1)} {onclick}
                aria-current={(index == self.playback.stop()).then_some("step")}>{ index + 1 }</button>
        }
    }
}
