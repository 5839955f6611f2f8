//! Drives the page's session as a user would. After each gesture, it goes back and stops at every event that has passed.

use flotilla_app::host::Clock;
use flotilla_app::session::Session;
use flotilla_app::session::act::Act;
use flotilla_app::session::recorded::RecordedRun;
use flotilla_explain::Run;
use flotilla_raft::Time;
use flotilla_simulator::scenario::{Scenario, Verb};

use super::claims::Verdicts;
use super::reader::PageReader;

/// The history keeps a world for each event.
const EVENTS_MAX: u64 = 2_500;

pub struct Visit<'v> {
    session: Session,
    reader: PageReader<'v>,
}

impl<'v> Visit<'v> {
    pub fn of_scenario(scenario: Scenario, verdicts: &'v mut Verdicts) -> Self {
        Self::new(Act::Open(scenario.into()), verdicts)
    }

    pub fn of_recorded(run: RecordedRun, verdicts: &'v mut Verdicts) -> Self {
        Self::new(Act::OpenTrace(run), verdicts)
    }

    fn new(open: Act, verdicts: &'v mut Verdicts) -> Self {
        // On this clock, no jump in time has to wait for another frame.
        let session = Session::new(Clock {
            millis: || 0.0,
            wake: || (),
        });
        session.act(open).unwrap();
        session.act(Act::SeekEvent(0)).unwrap();

        let reader = PageReader::new(&session, verdicts);
        Self { session, reader }
    }

    pub fn run(&self) -> Run {
        run_of(&self.session)
    }

    pub fn is_too_long(&self) -> bool {
        self.run().world().events() >= EVENTS_MAX
    }

    pub fn play_until(&mut self, time: Time) {
        self.watch(|session| session.run_until(time));
    }

    /// Does nothing if the verb is impossible now, because the page does not offer it then.
    pub fn act(&mut self, verb: Verb) {
        if self.session.obstacle(&verb).is_none() {
            self.watch(|session| session.act(Act::Do(verb)).unwrap());
        }
    }

    fn watch(&mut self, gesture: impl FnOnce(&Session)) {
        let before = self.run().world().events();
        gesture(&self.session);
        let end = self.run();

        self.session.act(Act::SeekEvent(before)).unwrap();
        for _ in before..end.world().events().min(EVENTS_MAX) {
            self.session.act(Act::NextEvent).unwrap();
            self.reader.check(&self.session);
        }
        self.session.run_until(end.world().now());
    }
}

/// The run at the playhead.
pub fn run_of(session: &Session) -> Run {
    session.timeline(|timeline| timeline.run().clone())
}
