//! Everything that can happen to the app.

use flotilla_course::draft::{Forecast, ReadyWorksheet};
use flotilla_raft::{NodeId, Time};
use flotilla_simulator::scenario::Verb;
use flotilla_simulator::scenario::settings::SettingsSubject;
use flotilla_text::i18n::Lang;

use super::reach::ReachMsg;
use super::story::StoryMsg;
use crate::be_the_server::RoundMsg;
use crate::composer::{ComposerMsg, HomeworkUse};
use crate::editor::EditorMsg;
use crate::effect::{EventsFormat, LinkPurpose, PageEffect, SiteFile, Timer, WhyButton};
use crate::exam::ExamMsg;
use crate::files::{Content, RunFile};
use crate::grading::GradingMsg;
use crate::host::{LocalFuture, UserFile};
use crate::job::JobKind;
use crate::learn::LearnMsg;
use crate::note::Note;
use crate::route::Route;
use crate::rules::{RulesMsg, RulesUse};
use crate::screen::{LectureExport, Sheet};
use crate::session::WhyAct;
use crate::session::act::Act;
use crate::session::selection::Selection;
use crate::slides::SlideMsg;
use crate::storage::{Preference, ShelvedText};
use crate::talk::EarlierTalk;
use crate::unsaved::UnsavedAnswer;
use crate::what_if::WhatIfMsg;
use crate::your_raft::LogResult;

pub enum Msg {
    /// The browser shows another address. `is_return`: the user has been at this entry of the history before.
    Visit {
        address: String,
        is_return: bool,
    },
    /// The user follows a link within the page.
    Go(Route),
    /// Closes what lies on top.
    Escape,
    /// Goes to the next or previous card, slide, stop or event, as the screen [turns](crate::screen::Turning).
    Turn {
        back: bool,
    },

    /// The time since the last frame, in seconds.
    Tick(f64),
    Timer(Timer),
    /// The user has moved the pointer or pressed a key.
    Attend,
    /// The page is about to be hidden or closed.
    Leave,

    /// Acts on the shown run.
    Act(Act),
    /// Does the verb of a keyboard shortcut. A key cannot look disabled, so an impossible verb gets a remark and no error.
    Try(Verb),
    /// Starts a new run with the settings and the seed of the shown one.
    StartAgain,
    Select(Option<Selection>),
    /// Shows only what this server knows. `None` shows everything again.
    SeeAs(Option<NodeId>),
    /// Pauses a playing run until nothing is selected.
    PauseForSelection,
    /// Asks, and shows the answer where the place has room for it. [`Self::Escape`] returns to the button.
    AskWhy(WhyButton, WhyAct),
    Story(StoryMsg),
    Script(ScriptCall),
    /// Copies the shown run into the lab.
    CopyToLab,
    /// Opens in the lab what the reader did before the shown challenge got another start.
    OpenEarlierAttempt,
    /// Copies the shown run, or else the lab's, into *Teach* and prepares its presentation.
    Prepare,
    /// Like `Prepare`, but shows the run to an audience at once.
    Present,
    Slide(SlideMsg),
    Round(RoundMsg),
    /// Adds the shown side of the presented figure to the user's lecture.
    CopyFigureToLecture,
    DeleteStop(usize),
    PutStopBack,
    OpenEarlierTalk(Box<EarlierTalk>),
    /// Opens [`Sheet::DeleteEarlier`] for the work that its list shows under this name.
    AskToDeleteEarlier(String, ShelvedText),
    DeleteEarlier,
    /// Takes the lab's run as the attempt at its homework.
    ContinueHomework,

    OpenFiles(Vec<UserFile>),
    Read(Content),
    Fetched(SiteFile, Result<String, String>),
    CheckedLog(LogResult),
    /// Reads the shown log again, with servers that all start anew as a restart.
    CheckAsOneCluster,

    CopyLink,
    /// Copies a link that opens the presentation at this stop.
    CopyLinkToStop(usize),
    /// The result of [`PageEffect::CopyLink`]. `link` is the whole URL.
    Copied {
        link: String,
        purpose: LinkPurpose,
        is_on_clipboard: bool,
    },
    Save,
    HandOutLecture(LectureExport),
    Export(EventsFormat),
    /// The job is done, or the user stops it.
    EndJob(JobKind),

    /// Opens the editor with the shown run or lesson.
    Edit,
    Editor(EditorMsg),
    Learn(LearnMsg),
    Rules(RulesMsg),
    UseRules(RulesUse),
    WhatIf(WhatIfMsg),
    Reach(ReachMsg),
    Exam(ExamMsg),
    Composer(ComposerMsg),
    /// Makes a worksheet the homework that is being put together.
    OpenWorksheet(ReadyWorksheet),
    /// Copies the link to a question about the shown moment.
    CopyForecast(Box<Forecast>),
    UseHomework(HomeworkUse),
    Grading(GradingMsg),

    Sheet(Option<Sheet>),
    Unsaved(UnsavedAnswer),
    ShowDetails(bool),
    /// Switches the tab *Why* between its answer and the rules of Figure 2.
    ShowRules(bool),
    UnfoldDecision(bool),
    /// Explains the decision that the logs mark.
    AskAboutDecision,
    /// Explains the decision in this event, which a row of the logs tells.
    AskAboutVerdict(u64),
    ChooseTab(&'static str),
    /// Opens Details at this tab, and moves the focus there.
    OpenTab(&'static str),
    /// Opens *Settings*, and unfolds this section alone.
    OpenSettings(Option<SettingsSubject>),
    Note(Option<Note>),
    DismissArrival,
    DismissFailure,
    Prefer(Preference, String),
    /// The page now shows this language.
    Language(Lang),
}

/// A call of `window.flotilla`.
pub enum ScriptCall {
    Load(String, RunFile),
    RunUntil(Time),
    Seek(Time),
    Play,
    Pause,
}

/// The outcome of a message.
#[derive(Default)]
pub struct MsgOutcome {
    pub effects: Vec<PageEffect>,
    /// The page awaits each of these, and sends its message.
    pub work: Vec<LocalFuture<Msg>>,
}
