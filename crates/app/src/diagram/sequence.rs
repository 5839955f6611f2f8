//! The content of *Messages*: the points and lines of a replayed stretch, and the notes that make them readable.
//!
//! A message is *news*, and gets an arrow, if it comes from a [`Deed`] or leads to one.

use std::collections::{BTreeMap, BTreeSet};

use flotilla_decision::{Deed, DeedVerb, PriorState};
use flotilla_explain::Run;
use flotilla_explain::wording::Say;
use flotilla_raft::{NodeId, NodeSet, Span, Time};
use flotilla_simulator::sim::{Flight, Happening, Host, LossCause, MessageHead, World};
use flotilla_text::i18n::{Lang, paragraph};
use flotilla_timeline::Branch;
use flotilla_timeline::spacetime::{DiagramContent, DiagramLine, DiagramPoint, LineEnd, SpaceTime};

use super::axis::AxisKey;
use super::banners::Banner;
use super::broadcast::Broadcast;
use super::labels;
use super::lettering::Lettering;
use super::link::{LinkMemory, is_heartbeat, is_reply};
use super::rounds::RoundFolder;
use super::waters::{Waters, network_change};
use crate::session::names::ServerNames;

/// Requests of several events can be one broadcast, as in a recording. They lie within this time.
const BROADCAST: Span = Span::from_millis(10);
/// So many heartbeats must be lost by chance in a row to be drawn, because one causes no timeout.
const MISSED_HEARTBEATS: u32 = 2;

pub struct Sequence {
    pub events: SpaceTime,
    pub notes: SequenceNotes,
}

impl Sequence {
    /// `events` must be empty.
    pub fn new(events: SpaceTime, names: &ServerNames, lang: Lang) -> Self {
        Self {
            events: events.in_language(lang),
            notes: SequenceNotes {
                lang,
                names: names.clone(),
                ..SequenceNotes::default()
            },
        }
    }

    /// Replays at most `max_ticks` towards `until`. Returns `true` once it is there.
    pub fn work(&mut self, branch: &Branch, until: Time, max_ticks: usize) -> bool {
        self.events
            .work(branch, until, max_ticks, &mut |run, points, lines| {
                self.notes.observe(run, points, lines);
            })
    }

    /// The arrival or the loss of a line; `None` while it is under way.
    pub fn end_of(&self, line: usize) -> Option<AxisKey> {
        let note = &self.notes.lines[line];
        match self.events.lines()[line].end {
            LineEnd::UnderWay => None,
            LineEnd::Received(point) => Some(self.notes.keys[point]),
            LineEnd::Lost(at, _) => Some(AxisKey::new(at, note.lost_tick).max(note.sent)),
        }
    }

    /// The part of its way, from 0 to 1, that a line has come by the end of the stretch.
    pub fn progress(&self, line: usize) -> f64 {
        let line = &self.events.lines()[line];
        let flown = self
            .events
            .until()
            .unwrap_or_default()
            .0
            .saturating_sub(line.sent.0);
        (flown as f64 / line.due.since(line.sent).0.max(1) as f64).min(1.0)
    }

    /// The points that have a label, or at which news leaves or arrives.
    pub fn notable_points(&self) -> BTreeSet<usize> {
        let mut points = BTreeSet::from_iter(self.notes.deeds.iter().map(|deed| deed.point));
        for &index in &self.notes.news {
            let line = &self.events.lines()[index];
            points.extend(line.departure);
            if let LineEnd::Received(point) = line.end {
                points.insert(point);
            }
        }
        points
    }

    pub fn line_text(&self, line: usize) -> String {
        match (
            &*self.events.lines()[line].text,
            &self.notes.lines[line].head,
        ) {
            ("", Some(head)) => head.say(self.notes.lang),
            (text, _) => text.to_owned(),
        }
    }

    pub fn point_text(&self, point: usize) -> String {
        let unreported = self.notes.unreported.iter().filter(|(at, _)| *at == point);
        let sentences = unreported.map(|(_, deed)| deed.say(self.notes.lang));
        paragraph(
            [self.logged_text(point)].into_iter().chain(sentences),
            self.notes.lang,
        )
    }

    /// A routine event has no text of its own, so it borrows that of its message.
    fn logged_text(&self, point: usize) -> String {
        let text = &self.events.points()[point].text;
        if !text.is_empty() {
            return text.to_string();
        }

        let line = self.notes.news.iter().find(|&&index| {
            let line = &self.events.lines()[index];
            line.departure == Some(point) || line.end == LineEnd::Received(point)
        });
        line.map(|&line| self.line_text(line)).unwrap_or_default()
    }
}

pub struct LineNote {
    pub sent: AxisKey,
    pub is_reply: bool,
    pub is_news: bool,
    lost_tick: u64,
    /// `None` for the hop of an operation.
    head: Option<MessageHead>,
    /// The index of the first line of its broadcast.
    broadcast: usize,
}

/// A label on a lane.
pub struct LaneDeed {
    pub key: AxisKey,
    pub point: usize,
    pub host: Host,
    pub label: Lettering,
}

impl LaneDeed {
    /// Includes the frame.
    pub fn width(&self) -> f64 {
        self.label.width + 12.0
    }
}

#[derive(Default)]
pub struct SequenceNotes {
    /// One for each point.
    pub keys: Vec<AxisKey>,
    /// One for each line.
    pub lines: Vec<LineNote>,
    /// The indices of the lines that carry news.
    pub news: BTreeSet<usize>,
    pub deeds: Vec<LaneDeed>,
    /// By the index of their first line.
    pub broadcasts: BTreeMap<usize, Broadcast>,
    /// Each lasts until the next.
    pub waters: Vec<(AxisKey, Waters)>,
    pub network_changes: Vec<Banner>,
    pub(super) lang: Lang,
    names: ServerNames,
    links: BTreeMap<(NodeId, NodeId), LinkMemory>,
    rounds: RoundFolder,
    legs_in_flight: BTreeMap<u64, usize>,
    last_event: Option<u64>,
    /// Each server after its last event.
    states: BTreeMap<NodeId, Option<PriorState>>,
    /// The deeds that the event log lacks, each with its point. It does tell every deletion.
    unreported: Vec<(usize, Deed)>,
    /// The line of each message in flight, by its id.
    in_flight: BTreeMap<u64, usize>,
    /// The first line and the receivers of each server's latest broadcast.
    sending: BTreeMap<NodeId, (usize, NodeSet)>,
    last_received: BTreeMap<NodeId, usize>,
}

impl SequenceNotes {
    fn observe(&mut self, run: &Run, points: &[DiagramPoint], lines: &[DiagramLine]) {
        let world = run.world();
        let previous = self.last_event.replace(world.events());
        if previous == Some(world.events()) {
            return;
        }

        // The replay has begun, or has skipped a stretch.
        if previous.is_none_or(|previous| previous + 1 != world.events()) {
            let servers = world.servers().iter();
            self.states = servers
                .map(|server| (server.id(), PriorState::of(server)))
                .collect();
            self.waters
                .push((AxisKey::new(world.now(), 0), Waters::of(world)));
            for line in &lines[self.lines.len()..] {
                self.add_line(line, AxisKey::new(line.sent, 0), &[], world);
            }
            return;
        }

        let key = AxisKey::new(world.now(), run.ticks());
        let mut deeds = Vec::new();
        for (point, &DiagramPoint { host, .. }) in points.iter().enumerate().skip(self.keys.len()) {
            self.keys.push(key);
            let label = match host {
                Host::Node(_) if self.rounds.hides_refusal(world) => None,
                Host::Node(id) => {
                    deeds = self.note_deeds(id, point, world);
                    labels::of_server(&deeds, world, self.lang)
                }
                Host::Client(_) => labels::of_client(host, run, &mut self.rounds, self.lang),
                Host::Proxy => None,
            };
            if let Some(label) = label {
                self.deeds.push(LaneDeed {
                    key,
                    point,
                    host,
                    label,
                });
            }
        }

        // An arrival decides whether its reply is news, and a message can be lost as it leaves.
        self.note_arrivals(&deeds, world);
        for line in &lines[self.lines.len()..] {
            self.add_line(line, key, &deeds, world);
        }
        self.note_faults(key, world);
        self.note_legs(key, world);
    }

    fn note_deeds(&mut self, id: NodeId, point: usize, world: &World) -> Vec<Deed> {
        let Some(server) = world.server(id) else {
            return Vec::new();
        };
        let prior = self.states.insert(id, PriorState::of(server)).flatten();
        let deeds = Deed::all(server, prior, world);

        let unreported = deeds
            .iter()
            .filter(|deed| deed.report.is_none() && deed.verb != Some(DeedVerb::Deletes));
        self.unreported
            .extend(unreported.map(|deed| (point, deed.clone())));
        deeds
    }

    fn add_line(&mut self, line: &DiagramLine, sent: AxisKey, deeds: &[Deed], world: &World) {
        let index = self.lines.len();
        let (head, is_reply) = match line.cargo {
            DiagramContent::Message { kind, .. } => (head_of(line.id, world), is_reply(kind)),
            DiagramContent::Operation { answer, .. } => (None, answer),
        };
        self.lines.push(LineNote {
            sent,
            is_reply,
            is_news: false,
            lost_tick: 0,
            head,
            broadcast: index,
        });
        if let DiagramContent::Operation { number, .. } = line.cargo {
            if line.end == LineEnd::UnderWay {
                self.legs_in_flight.insert(line.id, index);
            }
            if self.rounds.holds_back(number, index, line, world) {
                return;
            }
        }
        let Some(head) = head else {
            return self.mark_as_news(index, world);
        };

        self.in_flight.insert(head.id, index);
        if !is_reply {
            self.join_broadcast(index, &head, world);
        }

        let link = self.links.entry((head.from, head.to)).or_default();
        let follows_loss = link.losses_like(&head) > 0;
        let is_news = if is_reply {
            let tells = link.owed_replies > 0 || tells_sender(deeds);
            link.owed_replies = link.owed_replies.saturating_sub(1);
            tells && !follows_loss
        } else if is_heartbeat(&head) {
            line.departure.is_some() && is_prompted(world)
        } else {
            link.note_request(&head) && !follows_loss || !deeds.is_empty()
        };
        if is_news {
            self.mark_as_news(index, world);
        }
    }

    fn join_broadcast(&mut self, index: usize, head: &MessageHead, world: &World) {
        let (first, receivers) = self
            .sending
            .entry(head.from)
            .or_insert((index, NodeSet::EMPTY));
        let began = &self.lines[*first];
        let sent = self.lines[index].sent;

        let is_alike = began
            .head
            .is_some_and(|first| (first.kind(), first.term) == (head.kind(), head.term));
        let is_same = began.is_news && began.head.is_some_and(|first| first.says == head.says);
        let continues = (is_same || world.is_trace())
            && sent.at <= began.sent.at + BROADCAST
            && !receivers.contains(head.to);
        // Two names would have no room above one event.
        let is_together =
            sent == began.sent && began.head.is_some_and(|first| first.term == head.term);
        let belongs = is_together || is_alike && continues;
        if !belongs {
            *first = index;
            *receivers = NodeSet::EMPTY;
        }

        receivers.insert(head.to);
        self.lines[index].broadcast = *first;
    }

    fn note_arrivals(&mut self, deeds: &[Deed], world: &World) {
        for happening in world.happenings() {
            if let Happening::Delivered(head) = happening
                && let Some(line) = self.in_flight.remove(&head.id)
            {
                let is_request = !self.lines[line].is_reply;
                let missed = self
                    .links
                    .entry((head.from, head.to))
                    .or_default()
                    .note_arrival();
                let is_news = self.lines[line].is_news || is_request && missed >= MISSED_HEARTBEATS;
                if is_request && (is_news || tells_sender(deeds)) {
                    self.links
                        .entry((head.to, head.from))
                        .or_default()
                        .owed_replies += 1;
                }

                self.last_received.insert(head.to, line);
                if is_news || !deeds.is_empty() {
                    self.mark_as_news(line, world);
                }
            }
        }

        // A recording may show the effect of a message in a later event.
        for deed in deeds {
            if matches!(
                deed.verb,
                Some(DeedVerb::AdoptsTerm | DeedVerb::Stores | DeedVerb::Learns)
            ) && let Some(line) = self.last_received.remove(&deed.server)
            {
                self.mark_as_news(line, world);
            }
        }
    }

    fn note_legs(&mut self, key: AxisKey, world: &World) {
        // A leg that ends at a server that is down is lost, too.
        let lost = world.lost_legs().map(|(leg, _)| leg);
        for leg in lost.chain(world.ended_legs()) {
            if let Some(line) = self.legs_in_flight.remove(&leg.id) {
                self.lines[line].lost_tick = key.rank;
            }
        }

        for line in self.rounds.release(world) {
            self.mark_as_news(line, world);
        }
    }

    fn note_faults(&mut self, key: AxisKey, world: &World) {
        for happening in world.happenings() {
            match happening {
                Happening::Lost(head, cause)
                    if let Some(line) = self.in_flight.remove(&head.id) =>
                {
                    self.lines[line].lost_tick = key.rank;
                    let link = self.links.entry((head.from, head.to)).or_default();
                    link.note_loss(head);
                    // One cross stands for a series of lost requests.
                    let drawn = if *cause == LossCause::Loss && is_heartbeat(head) {
                        MISSED_HEARTBEATS
                    } else {
                        1
                    };
                    if *cause == LossCause::Dropped
                        || !self.lines[line].is_reply && link.losses_like(head) == drawn
                    {
                        self.mark_as_news(line, world);
                    }
                }
                Happening::Delayed(head, _) | Happening::Copied(head, _) => {
                    if let Some(&line) = self.in_flight.get(&head.id) {
                        self.mark_as_news(line, world);
                    }
                }
                Happening::Added(_) => self.waters.push((key, Waters::of(world))),
                _ => {}
            }
        }

        if let Some(change) = network_change(world, self.lang) {
            let label = Lettering::plain(self.names.in_sentence(&change, self.lang));
            self.network_changes.push(Banner { key, label });
            self.waters.push((key, Waters::of(world)));
        }
    }

    fn mark_as_news(&mut self, index: usize, world: &World) {
        let line = &mut self.lines[index];
        if std::mem::replace(&mut line.is_news, true) {
            return;
        }

        self.news.insert(index);
        if let Some(head) = &line.head
            && !line.is_reply
        {
            self.broadcasts
                .entry(line.broadcast)
                .or_insert_with(|| Broadcast::new(line.sent, head, world, self.lang))
                .include(head, world, self.lang);
        }
    }
}

fn head_of(id: u64, world: &World) -> Option<MessageHead> {
    let just_sent = world
        .happenings()
        .iter()
        .find_map(|happening| match happening {
            Happening::Sent(head) | Happening::Duplicated(head) if head.id == id => Some(*head),
            _ => None,
        });
    just_sent.or_else(|| world.message(id).map(Flight::head))
}

/// `false` if the server has only learned of a commit, because its reply says nothing of that.
fn tells_sender(deeds: &[Deed]) -> bool {
    deeds
        .iter()
        .any(|deed| !matches!(deed.verb, Some(DeedVerb::Learns | DeedVerb::Applies)))
}

/// `true` if heartbeats have another cause than their timer, such as a read. The core reports no rule for that.
fn is_prompted(world: &World) -> bool {
    let mut happenings = world.happenings().iter();
    !world.is_trace()
        && !happenings.any(|happening| matches!(happening, Happening::HeartbeatTimeout(_)))
}
