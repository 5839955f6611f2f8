//! The six places, their screens, and the dialogs that open over them.

use flotilla_course::LessonSeries;
use flotilla_raft::NodeId;
use flotilla_simulator::sim::RegionName;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Place {
    Lab,
    Learn,
    Rules,
    Exam,
    YourRaft,
    Teach,
}

impl Place {
    pub const ALL: [Self; 6] = [
        Self::Lab,
        Self::Learn,
        Self::Rules,
        Self::Exam,
        Self::YourRaft,
        Self::Teach,
    ];

    pub(crate) const fn first_screen(self) -> Screen {
        match self {
            Self::Lab => Screen::Lab,
            Self::Learn => Screen::Contents,
            Self::Rules => Screen::Rules,
            Self::Exam => Screen::Question,
            Self::YourRaft => Screen::YourRaft,
            Self::Teach => Screen::Teach,
        }
    }
}

/// [`App::offer`](crate::App::offer) describes each one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Screen {
    Lab,
    /// A run beside the same actions with one change.
    WhatIf,
    /// The path through the course.
    Contents,
    AllLessons,
    /// Answers, lessons, rules and terms that fit a question.
    Search,
    /// The map of the challenges.
    Challenges,
    /// A question about a server's decision, or the end of its set.
    BeTheServer,
    Recap(LessonSeries),
    /// A card of a lesson.
    Card,
    /// Figure 2 with its changes, and their verdict.
    Rules,
    /// The run that shows that verdict, beside its twin.
    Demonstration,
    /// Typed logs and their answers.
    Question,
    Exercise,
    /// The run that proves an answer.
    Proof,
    /// Asks for the log of the user's own Raft.
    YourRaft,
    /// The findings in that log.
    Report,
    Teach,
    /// A run with the tools for its presentation and its lecture.
    Prepare,
    /// The prepared run, shown to an audience.
    Present,
    /// A chapter, shown to an audience.
    Slides,
    /// The slides of a chapter, as pages to print.
    Handout,
    /// The slides of all chapters, with boxes to tick.
    SlideChooser,
    /// Puts homework together.
    Composer,
    Grading,
    /// A student's run and its result.
    Submission,
}

impl Screen {
    pub const fn place(self) -> Place {
        match self {
            Self::Lab | Self::WhatIf => Place::Lab,
            Self::Contents
            | Self::AllLessons
            | Self::Search
            | Self::Challenges
            | Self::BeTheServer
            | Self::Recap(_)
            | Self::Card => Place::Learn,
            Self::Rules | Self::Demonstration => Place::Rules,
            Self::Question | Self::Exercise | Self::Proof => Place::Exam,
            Self::YourRaft | Self::Report => Place::YourRaft,
            Self::Teach
            | Self::Prepare
            | Self::Present
            | Self::Slides
            | Self::Handout
            | Self::SlideChooser
            | Self::Composer
            | Self::Grading
            | Self::Submission => Place::Teach,
        }
    }
}

/// The tools around the run of a screen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RunTools {
    /// There is no run, or the user can only watch it.
    None,
    /// Those that the card of a lesson allows.
    Card,
    /// The cluster fills the screen.
    Stage,
    /// Two runs share one playhead.
    Twins,
    /// All views and actions, and the side panel.
    Workbench,
    /// The workbench. The user can also start a new run, or edit its scenario.
    OwnRun,
    /// All that, with *What if…* and the ways to make a question of the run.
    Lab,
}

impl RunTools {
    pub const fn has_workbench(self) -> bool {
        match self {
            Self::None | Self::Card | Self::Stage | Self::Twins => false,
            Self::Workbench | Self::OwnRun | Self::Lab => true,
        }
    }

    pub const fn has_own_run(self) -> bool {
        matches!(self, Self::OwnRun | Self::Lab)
    }
}

/// The things through which the arrow keys lead on a screen. This also decides who receives an [`Act`](crate::session::act::Act).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Turning {
    None,
    Events,
    Cards,
    Slides,
    /// The stops of a presentation, and the runs of its lecture.
    Stops,
    /// The stops of the two runs in *Rules*.
    Demonstration,
    /// The captions after an answer in *Be the server*, and then the next question.
    Questions,
}

impl Turning {
    /// `true` if each turn shows something to read. A remote then turns too, and a held key turns only once.
    pub(crate) const fn has_pages(self) -> bool {
        match self {
            Self::None | Self::Events => false,
            Self::Cards | Self::Slides | Self::Stops | Self::Demonstration | Self::Questions => {
                true
            }
        }
    }
}

/// A modal dialog. Only one is open at a time, and it closes with its screen.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Sheet {
    Help,
    /// The results of the safety checks. A phone has no badge for them while they hold.
    Guarantees,
    /// The settings that a task allows, where there is no side panel for them.
    Settings,
    /// Latency and loss of the link between two servers.
    Link(NodeId, NodeId),
    /// The same for all links between two regions.
    RegionLine(RegionName, RegionName),
    Pictures,
    /// Hands out the shown logs as a challenge.
    Reach,
    /// Offers to add the shown run before the lecture is handed out.
    AddToLecture(LectureExport),
    /// Shows a student their work, and copies its link.
    HandIn,
    /// *What happens next?* makes a question of the shown moment.
    Forecast,
    /// Names what *Delete progress* deletes, and asks.
    DeleteProgress,
    /// Asks before it deletes an earlier lecture, run or homework.
    DeleteEarlier,
}

/// The form in which a lecture leaves the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LectureExport {
    File,
    Link,
}
