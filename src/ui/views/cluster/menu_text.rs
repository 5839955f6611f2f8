//! The texts of the stage's menus and forms.

use flotilla_simulator::scenario::VerbKey;
use flotilla_text::i18n::catalogue;

use crate::ui::texts::cluster::StageText;
use crate::ui::views::network::texts::NetworkTexts;
use crate::ui::views::operations::texts::OperationsTexts;
use crate::ui::widgets::text::Lang;

catalogue! {
    pub enum MenuText {
        Crash: "Crash";
        Restart: "Restart";
        Pause: "Pause";
        Resume: "Resume";
        Isolate: "Isolate";
        MoveBack: "Move it back to the others";
        TimeOutNow: "Time out now";
        ManualTimeouts: "Timeouts by hand";
        RestartAll: "Restart all";
        AskWhy: "Ask why";
        Deselect: "Deselect";
        /// Under "More for S3", on a phone. At most two lines of 50 letters.
        FoldedSubjects: "disk, clock, read, client, pause, distance, snapshot, leadership, membership";
        IsIsolated: "This server is already isolated.";
        IsOnly: "This is the only server.";
        Link: "Link";
        CutBoth: "Cut both directions";
        CutLink: "Cut a link";
        IsCut: "The link is already cut.";
        IsWhole: "The link is not cut.";
        Intermittent: "Make a link intermittent";
        ResetLink: "Reset its latency and loss";
        LinkConditions: "Latency and loss…";
        OneWay: "The latency is one way: half of a ping time.";
        Duplication: "Duplication";
        Reorder: "Messages can overtake each other";
        Drop: "Drop";
        Hold: "Hold";
        Release: "Release";
        Message: "Message";
        LeadNow: "Transfer leadership to it";
        /// Before the names of the other servers, in the menu of the leader.
        HandOver: "Hand over to";
        WipeDisk: "Wipe its disk";
        Disk: "Disk";
        DiskUsual: "Normal disk";
        DiskUsualShort: "normal";
        DiskSlow: "Slow disk: 50 ms per write";
        DiskSlowShort: "slow" as "disk";
        DiskHangs: "The disk hangs: it writes nothing";
        DiskHangsShort: "hangs";
        Clock: "Clock";
        ClockSlow: "Clock at half speed";
        ClockTrue: "Clock at normal speed";
        ClockFast: "Clock at double speed";
        TakeSnapshot: "Take a snapshot";
        Remove: "Remove from the cluster";
        AddVoter: "Make it a voter";
        AddLearner: "Make it a learner";
        Members: "Change the membership";
        Stop: "Stop the load or the random faults";
        CompareAndSet: "Compare and set";
    }
}

/// The label of the verb's menu item or button. A verb without one keeps its name.
pub fn item(verb: &'static str, lang: Lang) -> &'static str {
    let Some(key) = VerbKey::named(verb) else {
        return verb;
    };
    let menu = match key {
        VerbKey::Retry => return OperationsTexts::new(lang).retry(),
        VerbKey::AutoRetry => return OperationsTexts::new(lang).auto_retry(),
        VerbKey::ManualTimeouts => MenuText::ManualTimeouts,
        VerbKey::Put | VerbKey::Request => return OperationsTexts::new(lang).write(),
        VerbKey::Get => return OperationsTexts::new(lang).read(),
        VerbKey::Delete => return OperationsTexts::new(lang).delete(),
        VerbKey::Partition => return StageText::Partition.get(lang),
        VerbKey::Heal => return StageText::Heal.get(lang),
        VerbKey::Add => return StageText::AddServer.get(lang),
        VerbKey::Load => return StageText::Load.get(lang),
        VerbKey::Chaos => return StageText::Chaos.get(lang),
        VerbKey::Network => return StageText::Conditions.get(lang),
        VerbKey::Proxy => return StageText::Proxy.get(lang),
        VerbKey::Deliver => return NetworkTexts::new(lang).deliver(),
        VerbKey::Duplicate => return NetworkTexts::new(lang).duplicate(),
        VerbKey::Delay => return NetworkTexts::new(lang).delay(),
        VerbKey::Cas => MenuText::CompareAndSet,
        VerbKey::Members => MenuText::Members,
        VerbKey::Link => MenuText::Link,
        VerbKey::Stop => MenuText::Stop,
        VerbKey::Crash | VerbKey::Unplug => MenuText::Crash,
        VerbKey::Restart => MenuText::Restart,
        VerbKey::Pause => MenuText::Pause,
        VerbKey::Resume => MenuText::Resume,
        VerbKey::Wipe => MenuText::WipeDisk,
        VerbKey::Timeout => MenuText::TimeOutNow,
        VerbKey::Cut => MenuText::CutLink,
        VerbKey::Intermittent => MenuText::Intermittent,
        VerbKey::Isolate => MenuText::Isolate,
        VerbKey::Hold => MenuText::Hold,
        VerbKey::Drop => MenuText::Drop,
        VerbKey::Clock => MenuText::Clock,
        VerbKey::Node => MenuText::Disk,
        VerbKey::Transfer => MenuText::LeadNow,
        VerbKey::AddLearner => MenuText::AddLearner,
        VerbKey::Remove => MenuText::Remove,
        VerbKey::Snapshot => MenuText::TakeSnapshot,
        VerbKey::Expect | VerbKey::LoseReply | VerbKey::PlaceClient | VerbKey::Timer => {
            return verb;
        }
    };
    menu.get(lang)
}
