//! The meaning of each mark on the stage: for the legend and the sentence at
//! the pointer. The samples are drawn by the stage's own brushes.

use flotilla_app::session::view::{
    Chip, DiskView, FlightContent, Label, NodeView, RoleView, SceneLease, SceneServer,
};
use flotilla_raft::{AppendResult, LogIndex, NodeId, Span, Term, Time};
use flotilla_simulator::scenario::lesson::PictureParts;
use flotilla_simulator::sim::ClockRate;
use flotilla_text::i18n::{Lang, catalogue};
use yew::prelude::*;

use super::marks::Brush;
use super::motion::Motions;
use super::server::ServerBrush;
use super::sizes::Sizes;
use super::still::{StillPicture, StillSubject};
use super::unsent::{TAG, tag_frame};
use crate::ui::widgets::pen::{Font, Pen};
use crate::ui::widgets::point::Point;

/// The size of a sample in pixels.
pub(super) const SAMPLE: (f64, f64) = (56.0, 28.0);

catalogue! {
    pub(crate) enum LegendSign {
        Leader: "the leader";
        Stranded: "a leader that reaches too few servers to commit";
        Timer: "election timer: at 0, an election starts";
        Lease: "a lease: until it runs out, the leader serves reads without asking the others";
        Down: "down: its log is kept";
        Counter: "the servers that a candidate or a leader has counted, and a place for each one that it still needs";
        Joint: "a decision needs majorities of both the old and the new configuration";
        Suspect: "involved in the reported problem";
        River: "a partition: no server hears the other side";
        Link: "a link that works: once one link differs from the others, all are drawn";
        OneWay: "a link that works in one direction only";
        Cut: "one end of a cut link";
        Lost: "a lost message";
        Unsent: "a message that has not left its server yet: a crash of that server loses it";
        PreVote: "would you vote for me? (PreVote)";
        Promise: "I would vote for you";
        RequestVote: "vote for me (RequestVote)";
        Granted: "vote granted";
        Refused: "vote refused";
        Heartbeat: "I am still the leader (a heartbeat: AppendEntries without entries)";
        Commit: "a heartbeat with a new commit index: these entries are committed";
        Echo: "the reply to a heartbeat";
        Entries: "store these entries (AppendEntries)";
        InTable: "an AppendEntries: the table of logs shows what it carries";
        Stored: "I have stored them";
        Mismatch: "rejected: the log does not match, or the term is out of date";
        ReadIndex: "which index must I apply before a read? (ReadIndex)";
        ReadAt: "serve the read once this index is applied";
        TimeoutNow: "start an election now (TimeoutNow)";
        SnapshotPart: "a chunk of a snapshot (InstallSnapshot)";
        Request: "a client's request";
        Done: "the reply to the client: done";
        Declined: "rejected here; the client may try another server";
    }
}

impl LegendSign {
    const SERVERS: [Self; 8] = [
        Self::Leader,
        Self::Stranded,
        Self::Timer,
        Self::Lease,
        Self::Down,
        Self::Counter,
        Self::Joint,
        Self::Suspect,
    ];
    const NETWORK: [Self; 6] = [
        Self::Unsent,
        Self::Lost,
        Self::Link,
        Self::OneWay,
        Self::Cut,
        Self::River,
    ];

    pub(crate) const fn of_content(content: &FlightContent) -> Self {
        use flotilla_raft::InstallResult;
        match content {
            FlightContent::RequestVote { pre: true } => Self::PreVote,
            FlightContent::RequestVote { pre: false } => Self::RequestVote,
            FlightContent::Vote { granted: false, .. } => Self::Refused,
            FlightContent::Vote { pre: true, .. } => Self::Promise,
            FlightContent::Vote { pre: false, .. } => Self::Granted,
            FlightContent::Heartbeat { commits: false } => Self::Heartbeat,
            FlightContent::Heartbeat { commits: true } => Self::Commit,
            FlightContent::InTable => Self::InTable,
            FlightContent::Entries { .. } => Self::Entries,
            FlightContent::Appended { is_news: false, .. } => Self::Echo,
            FlightContent::Appended {
                result: AppendResult::Matched { .. },
                ..
            } => Self::Stored,
            FlightContent::Appended { .. }
            | FlightContent::SnapshotReply(InstallResult::Refused) => Self::Mismatch,
            FlightContent::SnapshotReply(_) => Self::Stored,
            FlightContent::ReadIndex { reply: false } => Self::ReadIndex,
            FlightContent::ReadIndex { reply: true } => Self::ReadAt,
            FlightContent::TimeoutNow => Self::TimeoutNow,
            FlightContent::Snapshot { .. } => Self::SnapshotPart,
            FlightContent::Operation { answer: None, .. } => Self::Request,
            FlightContent::Operation {
                answer: Some(true), ..
            } => Self::Done,
            FlightContent::Operation {
                answer: Some(false),
                ..
            } => Self::Declined,
        }
    }

    pub(super) fn draw(self, pen: &Pen, term: Term) {
        let at = Point::new(SAMPLE.0 / 2.0, SAMPLE.1 / 2.0);
        let theme = pen.theme;
        let brush = Brush {
            pen,
            sizes: Sizes::with_text(0.8),
        };

        match self {
            Self::Leader | Self::Stranded => brush.star(at, 1.0, self == Self::Stranded),
            Self::Timer => sample_disc(pen, at, RoleView::Follower, term),
            Self::Lease => sample_disc(pen, at, RoleView::Leader, term),
            Self::Down => sample_disc(pen, at, RoleView::Down, term),
            Self::Counter => {
                brush.taken_place(at.moved(-13.0, 0.0), "S1", term, false);
                brush.empty_place(at.moved(13.0, 0.0));
            }
            Self::Joint => brush.badge(at, Label::OLD, &theme.ink),
            Self::Suspect => brush.badge(at, "!", &theme.bad),
            Self::River => {
                let river = pen.curve([
                    at.moved(-17.0, 4.0),
                    at.moved(0.0, -10.0),
                    at.moved(17.0, 4.0),
                ]);
                river.stroke(&theme.bank, 14.0).stroke(&theme.water, 11.0);
            }
            Self::Link | Self::OneWay => {
                let end = at.moved(22.0, 0.0);
                pen.line(&[at.moved(-22.0, 0.0), end.moved(-3.0, 0.0)])
                    .stroke(&theme.ink, brush.link_width());
                if self == Self::OneWay {
                    brush.arrow_head(end.moved(3.0, 0.0), Point::new(1.0, 0.0), &theme.ink);
                }
            }
            Self::Cut => brush.stub(at.moved(-10.0, 0.0), at.moved(10.0, 0.0)),
            Self::Unsent => {
                tag_frame(pen, at, (TAG.0, SAMPLE.1 - 4.0), &theme.ink);
                pen.write("→S2", at, Font::Bold(brush.sizes.text), &theme.ink);
            }
            Self::Lost => brush.broken(
                at,
                &FlightContent::Entries {
                    chips: [Some(sample_chip(term)), None, None],
                    count: 1,
                },
                term,
                0.3,
            ),
            _ => {
                if let Some(content) =
                    sample_contents(term).find(|content| Self::of_content(content) == self)
                {
                    let is_operation = matches!(content, FlightContent::Operation { .. });
                    brush.content(at, &content, if is_operation { Term::ZERO } else { term });
                }
            }
        }
    }
}

fn sample_disc(pen: &Pen, at: Point, role: RoleView, term: Term) {
    let node = NodeView {
        id: NodeId::from_index(0),
        role,
        is_voter: true,
        term,
        clock: ClockRate::TRUE,
        disk: DiskView::FAST,
    };
    let server = &SceneServer {
        timer: Some((Time::ZERO, Time(10))),
        ring_time: Span(10),
        lease: (role == RoleView::Leader).then_some(SceneLease {
            left: Span(7),
            share: 0.7,
        }),
        ..SceneServer::bare(node)
    };

    let brush = Brush {
        pen,
        sizes: Sizes::without_text(0.33),
    };
    let motions = &Motions::default();
    ServerBrush {
        brush,
        server,
        centre: at,
        now: 3.0,
        motions,
        hidden: PictureParts::default(),
        crown: 0.0,
    }
    .disc();
}

fn sample_chip(term: Term) -> Chip {
    Chip {
        index: 7,
        term,
        label: Label::new(&["x=3"]),
        ..Chip::default()
    }
}

fn sample_contents(term: Term) -> impl Iterator<Item = FlightContent> {
    let chip = sample_chip(term);
    let index = LogIndex(7);
    let vote = |pre, granted| FlightContent::Vote { pre, granted };
    let stored = |is_news| FlightContent::Appended {
        result: AppendResult::Matched { match_index: index },
        is_news,
    };
    let operation = |answer| FlightContent::Operation {
        number: 1,
        label: chip.label,
        answer,
        reply: None,
    };

    [
        FlightContent::RequestVote { pre: false },
        vote(false, true),
        vote(false, false),
        FlightContent::RequestVote { pre: true },
        vote(true, true),
        FlightContent::Heartbeat { commits: false },
        FlightContent::Heartbeat { commits: true },
        stored(false),
        FlightContent::Entries {
            chips: [Some(chip), None, None],
            count: 1,
        },
        stored(true),
        FlightContent::SnapshotReply(flotilla_raft::InstallResult::Refused),
        FlightContent::ReadIndex { reply: false },
        FlightContent::ReadIndex { reply: true },
        FlightContent::TimeoutNow,
        FlightContent::Snapshot { last_index: index },
        operation(None),
        operation(Some(true)),
        operation(Some(false)),
    ]
    .into_iter()
}

/// Returns two lists for the legend: the signs of servers, and of messages.
pub(crate) fn legend(lang: Lang) -> [Html; 2] {
    let messages = sample_contents(Term(2)).map(|content| LegendSign::of_content(&content));
    let messages = Vec::from_iter(messages.chain(LegendSign::NETWORK));
    [&LegendSign::SERVERS[..], &messages].map(|signs| list(signs, Term(2), lang))
}

fn list(signs: &[LegendSign], term: Term, lang: Lang) -> Html {
    let row = |&sign: &LegendSign| html! { <><dt><StillPicture of={StillSubject::Sign(sign, term)} /></dt><dd>{ sign.get(lang) }</dd></> };
    html! { <dl class="signs">{ for signs.iter().map(row) }</dl> }
}
