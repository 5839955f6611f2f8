//! *Reach these logs*: hands the logs of the lab, or of an exam question, to somebody else as a challenge.

use flotilla_course::challenge::LogChallenge;
use flotilla_exam::{Claim, proof};
use flotilla_explain::Run;
use flotilla_text::i18n::say;
use flotilla_timeline::share::{SharedRun, encode};

use super::pauses::PauseReason;
use super::{App, Msg};
use crate::composer::ComposerMsg;
use crate::route::Route;
use crate::screen::{Screen, Sheet};

#[derive(Clone, Copy)]
pub enum ReachMsg {
    /// Makes the challenge from the shown logs, and opens its dialog.
    Make,
    CopyLink,
    Try,
    SetAsHomework,
}

impl App {
    /// The challenge that was made last, or the reason why there is none.
    pub const fn log_challenge(&self) -> Option<&Result<LogChallenge, String>> {
        self.log_challenge.as_ref()
    }

    pub(super) fn on_reach(&mut self, msg: ReachMsg) {
        self.cx.sheet = None;
        match (msg, self.log_challenge.take()) {
            (ReachMsg::Make, _) => {
                self.log_challenge = Some(self.make_log_challenge());
                self.cx.sheet = Some(Sheet::Reach);
            }
            (ReachMsg::CopyLink, Some(Ok(made))) => {
                self.copy(encode(&SharedRun::of(made.lesson)), false)
            }
            (ReachMsg::Try, Some(Ok(made))) => self.open_lesson(SharedRun::of(made.lesson), false),
            (ReachMsg::SetAsHomework, Some(Ok(made))) => {
                self.go(Route::Composer, false);
                self.handle(Msg::Composer(ComposerMsg::Add(Box::new(made.item))));
            }
            (_, None | Some(Err(_))) => {}
        }
    }

    fn make_log_challenge(&mut self) -> Result<LogChallenge, String> {
        let lang = self.cx.lang;
        if self.screen() != Screen::Question {
            self.pause_for(PauseReason::Sheet);
            return self
                .session()
                .timeline(|timeline| LogChallenge::of(timeline.run(), lang));
        }
        let proof = self
            .exam
            .question
            .answered()
            .and_then(|answered| proof::scenario(&answered.logs, Claim::Occurs, lang));
        let proof = proof
            .ok_or_else(|| say!(lang, "Flotilla has found no run that reaches these logs."))?;
        let seed = proof.seed;
        let mut run = Run::new(proof.into(), seed);
        run.run_to_end();
        LogChallenge::of(&run, lang)
    }
}
