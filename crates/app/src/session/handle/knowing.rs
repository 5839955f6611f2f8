//! What one server knows, as the page asks for it.

use flotilla_explain::answer::WhyQuestion;
use flotilla_explain::facts::Holdup;
use flotilla_raft::NodeId;
use flotilla_text::i18n::Lang;

use super::Session;
use crate::session::act::WhyAct;
use crate::session::selection::Selection;
use crate::session::stage::known_scene::known_scene;
use crate::session::view::{Knowledge, Scene};
use crate::session::viewpoint::Viewpoint;

impl Session {
    /// `None` shows everything again.
    pub(crate) fn see_as(&self, server: Option<NodeId>) {
        self.touch().shown.viewpoint = server.map(Viewpoint::new);
    }

    /// The server whose knowledge the page shows.
    pub fn viewer(&self) -> Option<NodeId> {
        let shown = self.shown();
        let server = shown.viewpoint.as_ref()?.server();
        shown.playback.run().world().server(server).map(|_| server)
    }

    pub fn knowledge(&self) -> Option<Knowledge> {
        let shown = self.shown();
        let viewpoint = shown.viewpoint.as_ref()?;
        viewpoint.knowledge(shown.playback.run().world())
    }

    /// The headline as the viewed server believes it. `None` unless the page shows what one server knows.
    pub fn known_headline(&self, lang: Lang) -> Option<String> {
        let shown = self.shown();
        let viewpoint = shown.viewpoint.as_ref()?;
        viewpoint.headline(shown.playback.run().world(), lang)
    }

    /// The meaning of *Why?* while the headline is a server's belief: the same as a click on that server's name.
    pub fn why_of_belief(&self) -> Option<WhyAct> {
        Some(WhyAct::Select(Selection::Node(self.viewer()?)))
    }

    /// The server whose ignorance is a part of the answer to this question.
    pub fn unknowing_server(&self, question: &WhyQuestion) -> Option<NodeId> {
        use WhyQuestion::*;
        let holdup = match question {
            Election(server)
            | LateElection(server)
            | CannotWin(server)
            | Learn(server)
            | BackUp(server, _)
            | NoCommit(server)
            | CannotCommit(server)
            | ChangeWaits(server)
            | Unreached(server, _)
            | Unserved(server, _) => return Some(*server),
            WaitingRead(_, holdup) | WaitingWrite(_, _, holdup) => *holdup,
            Fate(fate) => Holdup::of(fate.write.request, self.shown().playback.run().world())?,
            _ => return None,
        };
        match holdup {
            Holdup::LacksMajority(leader) => Some(leader),
            Holdup::LacksOwnEntry(_) | Holdup::Paused(_) | Holdup::NoLeader => None,
        }
    }

    /// The scene as the viewed server knows it. `None` unless the page shows what one server knows.
    pub fn known_scene(&self) -> Option<Scene> {
        Some(known_scene(&self.knowledge()?, &self.shown().playback))
    }
}
