//! The card of an experiment. Its run is as free as the lab's, and the student takes notes beside it.

use flotilla_course::{KeptMoment, LabNotes};
use flotilla_explain::narration::Situation;
use flotilla_raft::Time;
use flotilla_simulator::scenario::Scenario;
use flotilla_text::i18n::Lang;
use flotilla_timeline::share::SharedRun;

use super::homework::shown_branch;
use super::{Learn, LessonState};
use crate::context::Context;
use crate::note::Note;
use crate::session::Session;

pub enum NotesMsg {
    /// Has the answer as far as it is typed.
    Write(String),
    /// Shows the step at this position.
    PinStep(usize),
    KeepMoment,
    RemoveMoment(KeptMoment),
    /// Shows the run of this moment, from which the student can go on.
    ReturnTo(KeptMoment),
    /// Another tab has changed the notes.
    Refresh,
}

impl Learn {
    pub(crate) fn shows_experiment(&self) -> bool {
        self.shows_run()
            && self
                .shown_card()
                .is_some_and(|card| card.card().task.is_experiment())
    }

    pub fn shows_report(&self) -> bool {
        self.homework.shows_report && self.shown_card().is_some()
    }

    pub(crate) fn shows_run(&self) -> bool {
        !self.shows_exercise() && !self.shows_report() && !self.leads_out_of_frame()
    }

    /// Simulates the run up to a moment that the student has kept.
    pub fn replay(&self, moment: &KeptMoment) -> Option<Session> {
        let session = Session::new(self.host.clock());
        session.start_at(moment.run()).ok()?;
        Some(session)
    }

    /// Shows the run as the student left it, unless the lecturer has changed the cluster since.
    pub(super) fn open_experiment(&mut self, card: LessonState) {
        let attempt = self
            .homework
            .attempt(&card, &self.storage)
            .filter(|attempt| {
                let run = &attempt.branches[0];
                run.seed == card.dealt.seed && run.config == card.dealt.config
            });
        self.show_experiment_run(&card, &attempt.unwrap_or_else(|| beginning(&card)));

        self.homework.has_refused_text = false;
        // A tab that only looks must not overwrite the run of another.
        self.homework.kept = Some(shown_branch(self.session.shared()));
        self.homework.notes = self.homework.stored_notes(&card.key(), &self.storage);
        self.homework.pinned_step = self.homework.stored_step(&card.key(), &self.storage);
        self.reading = Some(card);
    }

    fn show_experiment_run(&self, card: &LessonState, run: &SharedRun) {
        // A run with one branch always opens.
        let _ = self.session.start_at(run);
        self.session.protect_steps(card.opening().steps_taken());
    }

    /// Each change begins with what is stored, because all tabs share the notes.
    pub(super) fn on_notes(&mut self, msg: NotesMsg, card: &LessonState, cx: &mut Context) {
        if !card.card().task.is_experiment() {
            return;
        }
        let mut notes = self.homework.stored_notes(&card.key(), &self.storage);
        self.homework.has_refused_text = false;
        match msg {
            NotesMsg::Write(text)
                if text.chars().count() > LabNotes::MAX_CHARS.max(notes.text.chars().count()) =>
            {
                self.homework.has_refused_text = true;
            }
            NotesMsg::ReturnTo(moment) => self.show_experiment_run(card, moment.run()),
            NotesMsg::Write(text) => notes.text = text,
            NotesMsg::KeepMoment if notes.moments.len() == LabNotes::MAX_MOMENTS => {}
            NotesMsg::KeepMoment => {
                self.session.stand_still();
                match KeptMoment::new(&shown_branch(self.session.shared())) {
                    Ok(moment) if notes.moments.contains(&moment) => {}
                    Ok(moment) => notes.moments.push(moment),
                    Err(_) => cx.note = Some(Note::RunTooLong),
                }
            }
            NotesMsg::RemoveMoment(moment) => notes.moments.retain(|other| *other != moment),
            NotesMsg::PinStep(step) => {
                return self.homework.pin_step(card.key(), step, &self.storage);
            }
            NotesMsg::Refresh => return self.homework.notes = notes,
        }
        self.homework.keep_notes(card.key(), notes, &self.storage);
    }
}

/// The headline of a kept moment. If nothing can be committed, and the headline is about an earlier event, it says why not.
pub fn moment_caption(session: &Session, lang: Lang) -> String {
    let headline = &session.view().narration;
    let outage = session.timeline(|timeline| {
        let world = timeline.run().world();
        Situation::of_world(world)
            .filter(|situation| situation.is_hopeless() && headline.event < world.events())
    });

    match outage {
        Some(outage) if !headline.sentence.is_violation() => outage.say(lang),
        _ => headline.sentence.say(lang),
    }
}

/// The card's run at its opening: without an end, and without the author's later steps.
fn beginning(card: &LessonState) -> SharedRun {
    let opening = card.opening();
    let mut script = Scenario::clone(opening.script());
    script.steps.truncate(opening.steps_taken());
    script.lesson = None;
    script.until = Time(u64::MAX);
    SharedRun {
        tick: opening.ticks(),
        at: opening.world().now(),
        ..SharedRun::of(script)
    }
}
