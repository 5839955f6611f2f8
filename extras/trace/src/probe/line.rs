//! Parses one line of a recording: `MICROS KIND key=value … | text`.

use flotilla_raft::{NodeId, Span, Term, Time};
use flotilla_simulator::scenario::MAX_DURATION;
use itertools::join;

use super::CodePlace;
use super::statements::{Approach, CodeStep};
use super::values::RecordedValues;
use crate::{SourceLine, goroutines};

/// The limit for an index, and for the entries of one line.
pub(super) const MAX_ENTRIES: i64 = 100_000;

pub(super) struct RecordingLine<'t> {
    pub(super) at: SourceLine,
    pub(super) time: Time,
    pub(super) event: Event<'t>,
}

pub(super) enum Event<'t> {
    /// The command's exit status, the numbers of passed and failed runs that did not fit, and each `file=checksum`.
    Exit(i64, [i64; 2], &'t str),
    Note(&'t str),
    /// The compiler's reason why no statements are recorded.
    Unmarked(&'t str),
    /// The compiler's reason why no values are recorded.
    Valueless(&'t str),
    /// The name of a struct, and its fields as `meaning=name`.
    Fields(&'t str, &'t str),
    Test(&'t str),
    /// The test makes a cluster.
    Network,
    /// Another test runs inside this one, or beside it.
    Nested,
    /// The run has reached the limit for its size.
    Full,
    Time,
    Fatal(&'t str),
    /// `true` if the test has passed.
    Result(bool),
    Output(&'t str),
    /// An end of the network, and `true` if it is connected.
    Link(&'t str, bool),
    Server(NodeId, ServerEvent<'t>),
}

pub(super) enum ServerEvent<'t> {
    /// The server's ends of the network, one for each peer.
    Start(Vec<&'t str>),
    /// The address of the Raft struct.
    Made(&'t str),
    Crash,
    State(Box<Update<'t>>),
    Save(Saved, Option<CallSite<'t>>),
    Call(i64, Box<RecordedRequest<'t>>),
    Begin {
        id: i64,
        goroutine: i64,
    },
    /// The text has the other numbers and flags of the reply, such as `XIndex 5`.
    End(i64, Reply, &'t str),
    Reply {
        id: i64,
        goroutine: i64,
    },
    Apply(i64, &'t str),
    /// `Start` returns this index for the command, and this term.
    Submit(i64, &'t str, Option<i64>),
    /// `GetState` returns this term, and `true` for a leader.
    Report(i64, bool),
    /// This goroutine panics, in a statement that has read these values.
    Panic(i64, RecordedValues<'t>),
    /// The service receives a snapshot up to this index, of this many bytes.
    Restore(i64, Option<i64>),
    /// The service calls `Snapshot` with this index, and with this many bytes.
    Snapshot(i64, i64),
    /// The place at which a goroutine has taken the lock, its wait, and its calls.
    Held(Option<CallSite<'t>>, Option<Wait<'t>>, Vec<CallSite<'t>>),
    /// The server releases a lock that it has held for long. An older recording lacks the place and the time.
    Released(Option<CallSite<'t>>, Span),
    Blocked(i64, Option<Wait<'t>>),
    /// A goroutine of the server, at the moment at which the tester gives up, with its calls.
    Waits(i64, Option<Wait<'t>>, Vec<CallSite<'t>>),
    Approach(Box<Approach<'t>>),
}

/// `function@file:line`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct CallSite<'t>(&'t str);

impl CallSite<'_> {
    pub(super) fn is_testers(self) -> bool {
        goroutines::is_testers(self.0.split_once('@').unwrap_or_default().1)
    }

    pub(super) fn to_code(self) -> CodePlace {
        let (function, source) = self.0.split_once('@').unwrap_or_default();
        CodePlace::new(function, source)
    }
}

/// The place at which a goroutine waits, and Go's word for the reason.
#[derive(Clone, Copy)]
pub(super) struct Wait<'t>(pub(super) CallSite<'t>, pub(super) &'t str);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum WaitReason {
    Lock,
    Reply,
    Group,
    Signal,
    Send,
    Receive,
    NilChannel,
    HiddenPanic,
    Returned,
    Left,
    Running,
    Other,
}

impl WaitReason {
    pub(super) fn read(word: &str) -> Self {
        match word {
            "Lock" => Self::Lock,
            "Call" => Self::Reply,
            "WaitGroup" => Self::Group,
            "sync.Cond.Wait" => Self::Signal,
            "chan send" => Self::Send,
            "chan receive" => Self::Receive,
            "panic" => Self::HiddenPanic,
            "return" => Self::Returned,
            "left" => Self::Left,
            "running" | "runnable" => Self::Running,
            _ if word.contains("nil chan") => Self::NilChannel,
            _ => Self::Other,
        }
    }
}

/// Each term with its number of entries.
#[derive(Clone, Default)]
pub(super) struct Spans(Vec<(i64, usize)>);

impl Spans {
    pub(super) fn len(&self) -> usize {
        self.0.iter().map(|(_, count)| count).sum()
    }

    pub(super) fn values(&self) -> impl Iterator<Item = i64> {
        let spans = self.0.iter();
        spans.flat_map(|&(value, count)| std::iter::repeat_n(value, count))
    }

    pub(super) fn last_term(&self) -> Option<Term> {
        self.0.last().map(|&(last, _)| term(last))
    }
}

/// Some programs write -1 for "no term".
pub(super) const fn term(number: i64) -> Term {
    Term(if number < 0 { 0 } else { number as u64 })
}

/// The fields of the Raft struct that have changed, with the program's own numbers.
pub(super) struct Update<'t> {
    /// `true` if the change was made without the lock, and recorded before the server's next message.
    pub(super) is_unlocked: bool,
    /// These two are `None` for a change that was made without the lock, unless a handler has made it.
    pub(super) goroutine: Option<i64>,
    pub(super) place: Option<CallSite<'t>>,
    pub(super) term: Option<i64>,
    pub(super) vote: Option<i64>,
    pub(super) role: Option<&'t str>,
    pub(super) commit: Option<i64>,
    pub(super) snapshot: Option<i64>,
    /// The index that the last entry has as a field.
    pub(super) last_index: Option<i64>,
    /// The program's own note of its last index, beside the slice.
    pub(super) log_end: Option<i64>,
    /// Number of elements of the slice that stay, and the terms of those that follow.
    pub(super) log: Option<(usize, Spans)>,
    pub(super) matched: Option<Spans>,
    pub(super) next: Option<Spans>,
    pub(super) applied: Option<i64>,
    /// The line's pairs, which few findings need.
    text: &'t str,
}

impl<'t> Update<'t> {
    fn pairs(&self) -> impl Iterator<Item = (&'t str, &'t str)> {
        self.text
            .split_whitespace()
            .filter_map(|pair| pair.split_once('='))
    }

    pub(super) fn changes(&self, field: CodeStep) -> bool {
        let key = if field == CodeStep::LOG {
            "keep"
        } else {
            field.key
        };
        self.pairs().any(|pair| pair.0 == key)
    }

    pub(super) fn next_of(&self, follower: NodeId) -> Option<i64> {
        self.next.as_ref()?.values().nth(follower.index())
    }

    /// The statement that has set the field, if that is known.
    pub(super) fn assignment(&self, field: CodeStep) -> Option<CallSite<'t>> {
        let statement = self
            .pairs()
            .find(|(key, _)| key.strip_suffix("By") == Some(field.key));
        statement.map(|(_, place)| CallSite(place))
    }

    /// The statement that has removed entries, or `Some(None)` if the recorder could not tell. Earlier recorders name
    /// only the last assignment to the log.
    pub(super) fn removal(&self) -> Option<Option<CallSite<'t>>> {
        let (_, place) = self.pairs().find(|(key, _)| *key == "removalBy")?;
        Some(place.contains('@').then_some(CallSite(place)))
    }
}

#[derive(Clone, Copy)]
pub(super) struct Saved {
    pub(super) term: Term,
    pub(super) vote: i64,
    pub(super) shape: LogShape,
    pub(super) last_term: Term,
    /// The size of the snapshot on the disk.
    pub(super) bytes: Option<i64>,
}

/// The numbers from which the indices of a slice of entries follow.
#[derive(Clone, Copy, Default)]
pub(super) struct LogShape {
    pub(super) length: i64,
    pub(super) snapshot: i64,
    pub(super) last_index: i64,
}

pub(super) struct RecordedRequest<'t> {
    pub(super) to: NodeId,
    pub(super) method: &'t str,
    pub(super) place: Option<CallSite<'t>>,
    pub(super) term: Term,
    pub(super) body: LineContent,
    /// The command of the first entry. Empty if it is not recorded.
    pub(super) command: &'t str,
    /// `true` if the tester has replaced the sender.
    pub(super) is_of_killed: bool,
    /// `true` if the sender has not yet reached the term of its request.
    pub(super) is_ahead: bool,
    /// Its term, and that of the entry which it names, as they were sent. A [`Term`] is 0 for a negative or missing one.
    sent_term: Option<i64>,
    pub(super) sent_entry_term: Option<i64>,
    /// `false` if no field of the request is known to be `lastIncludedTerm`.
    pub(super) has_snapshot_term: bool,
    /// The last index of its snapshot, also if the request lacks a term.
    pub(super) snapshot: Option<i64>,
    /// The size of its snapshot.
    pub(super) bytes: Option<i64>,
}

impl RecordedRequest<'_> {
    /// With the names of the paper.
    pub(super) fn fields(&self) -> String {
        let mut fields = vec![("term", self.sent_term)];
        match &self.body {
            LineContent::Vote(Some((_, index))) | LineContent::PreVote(Some((_, index))) => {
                fields.push(("lastLogIndex", Some(*index)));
                fields.push(("lastLogTerm", self.sent_entry_term));
            }
            LineContent::Append {
                previous: (index, _),
                entries,
                commit,
            } => {
                fields.push(("prevLogIndex", Some(*index)));
                fields.push(("prevLogTerm", self.sent_entry_term));
                fields.push(("entries", Some(entries.len() as i64)));
                fields.push(("leaderCommit", *commit));
            }
            LineContent::Snapshot(last, _) => {
                fields.push(("lastIncludedIndex", Some(*last)));
                fields.push(("lastIncludedTerm", self.sent_entry_term));
            }
            LineContent::Vote(None) | LineContent::PreVote(None) | LineContent::Heartbeat => {}
            LineContent::Other => return "…".to_owned(),
        }

        let sent = fields
            .into_iter()
            .filter_map(|(name, value)| Some(format!("{name} {}", value?)));
        join(sent, ", ")
    }
}

/// Indices are the program's own.
pub(super) enum LineContent {
    /// The candidate's last term and index.
    Vote(Option<(Term, i64)>),
    PreVote(Option<(Term, i64)>),
    Append {
        previous: (i64, Term),
        entries: Spans,
        commit: Option<i64>,
    },
    Snapshot(i64, Term),
    /// A leader's request that has no entries, or none that Flotilla can place.
    Heartbeat,
    Other,
}

impl LineContent {
    pub(super) const fn is_vote(&self) -> bool {
        matches!(self, Self::Vote(_) | Self::PreVote(_))
    }

    pub(super) const fn is_of_leader(&self) -> bool {
        matches!(
            self,
            Self::Append { .. } | Self::Snapshot(..) | Self::Heartbeat
        )
    }

    /// `true` if the receiver must adopt the term.
    pub(super) const fn spreads_term(&self) -> bool {
        self.is_of_leader() || matches!(self, Self::Vote(_))
    }
}

#[derive(Clone, Copy)]
pub(super) struct Reply {
    pub(super) term: Term,
    /// As it was sent, which may be negative.
    pub(super) sent_term: Option<i64>,
    /// `success` or `voteGranted`.
    pub(super) agrees: Option<bool>,
    /// `voteGranted` alone. It decides the reply to a `RequestVote` that also has a `success`.
    pub(super) granted: Option<bool>,
    pub(super) matched: Option<i64>,
}

struct Pairs<'t> {
    text: &'t str,
    pairs: Vec<(&'t str, &'t str)>,
    /// Added to each term.
    term_shift: i64,
}

impl<'t> Pairs<'t> {
    fn word(&self, key: &str) -> Option<&'t str> {
        let pair = self.pairs.iter().find(|pair| pair.0 == key);
        pair.map(|pair| pair.1)
    }

    fn needed_word(&self, key: &str) -> Result<&'t str, String> {
        self.word(key).ok_or_else(|| format!("it lacks `{key}`"))
    }

    fn number(&self, key: &str) -> Result<Option<i64>, String> {
        let number = self.word(key).map(str::parse).transpose();
        number.map_err(|_| format!("`{key}` is not a whole number"))
    }

    fn needed(&self, key: &str) -> Result<i64, String> {
        self.number(key)?.ok_or_else(|| format!("it lacks `{key}`"))
    }

    /// A number that is safe to calculate with. A larger one is not the index of any entry.
    fn index(&self, key: &str) -> Result<Option<i64>, String> {
        let limit = 4 * MAX_ENTRIES;
        Ok(self.number(key)?.map(|index| index.clamp(-limit, limit)))
    }

    fn shifted(&self, term: i64) -> i64 {
        term.min(1 << 53) + self.term_shift
    }

    fn term(&self, key: &str) -> Result<Term, String> {
        Ok(term(self.sent_term(key)?.unwrap_or(0)))
    }

    fn sent_term(&self, key: &str) -> Result<Option<i64>, String> {
        Ok(self.number(key)?.map(|term| self.shifted(term)))
    }

    fn terms(&self, key: &str) -> Result<Option<Spans>, String> {
        let mut spans = self.spans(key)?;
        for (term, _) in spans.iter_mut().flat_map(|spans| &mut spans.0) {
            *term = self.shifted(*term);
        }
        Ok(spans)
    }

    fn server(&self, key: &str) -> Result<NodeId, String> {
        let number = u8::try_from(self.needed(key)?).ok();
        let id = number.and_then(|number| NodeId::new(number.checked_add(1)?));
        id.ok_or_else(|| format!("`{key}` is not a server from 0 to 63"))
    }

    fn place(&self, key: &str) -> Option<CallSite<'t>> {
        self.word(key)
            .filter(|word| word.contains('@'))
            .map(CallSite)
    }

    fn spans(&self, key: &str) -> Result<Option<Spans>, String> {
        let Some(text) = self.word(key) else {
            return Ok(None);
        };

        let mut spans = Spans::default();
        let mut length = 0;
        for text in text.split_terminator(',') {
            let span =
                Self::parse_span(text).ok_or_else(|| format!("`{key}` is not like `1x3,2x1`"))?;
            length += span.1;
            if length > MAX_ENTRIES as usize {
                return Err(format!("`{key}` has more than {MAX_ENTRIES} entries"));
            }
            spans.0.push(span);
        }
        Ok(Some(spans))
    }

    /// Reads `2x3` as the value 2 and the count 3, and caps both.
    fn parse_span(span: &str) -> Option<(i64, usize)> {
        let (value, count) = span.split_once('x')?;
        let value = value.parse::<i64>().ok()?.min(1 << 53);
        Some((value, count.parse::<u32>().ok()?.min(1 << 20) as usize))
    }

    fn update(&self) -> Result<Update<'t>, String> {
        let keep = self.index("keep")?.map(|keep| keep.max(0) as usize);
        Ok(Update {
            is_unlocked: self.word("unlocked").is_some(),
            goroutine: self.number("g")?,
            place: self.place("at"),
            term: self.number("term")?.map(|term| self.shifted(term)),
            vote: self.number("vote")?,
            role: self.word("role"),
            commit: self.index("commit")?,
            snapshot: self.index("snapshot")?,
            last_index: self.index("lastIndex")?,
            log_end: self.index("logEnd")?,
            log: keep.zip(self.terms("add")?),
            matched: self.spans("match")?,
            next: self.spans("next")?,
            applied: self.index("applied")?,
            text: self.text,
        })
    }

    fn saved(&self) -> Result<Saved, String> {
        Ok(Saved {
            term: self.term("term")?,
            vote: self.needed("vote")?,
            shape: LogShape {
                length: self.index("length")?.unwrap_or(0),
                snapshot: self.index("snapshot")?.unwrap_or(0),
                last_index: self.index("lastIndex")?.unwrap_or(0),
            },
            last_term: self.term("lastTerm")?,
            bytes: self.number("bytes")?,
        })
    }

    fn request(&self, command: &'t str) -> Result<RecordedRequest<'t>, String> {
        let method = self.needed_word("method")?;
        let last_term = self.sent_term("lastTerm")?.map(term);
        let last = last_term.zip(self.index("last")?);
        let snapshot = self.index("snapshot")?.filter(|index| *index >= 0);
        let body = self.request_body(method, last, snapshot)?;

        Ok(RecordedRequest {
            to: self.server("to")?,
            method,
            place: self.place("at"),
            // A request without a term still belongs to that of its sender.
            term: self.term(if self.word("term").is_some() {
                "term"
            } else {
                "ownTerm"
            })?,
            snapshot: match body {
                LineContent::Snapshot(index, _) => Some(index),
                LineContent::Other => snapshot,
                _ => None,
            },
            sent_term: self.sent_term("term")?,
            sent_entry_term: self.sent_term(match body {
                LineContent::Append { .. } => "prevTerm",
                LineContent::Snapshot(..) if snapshot.is_some() => "snapshotTerm",
                _ => "lastTerm",
            })?,
            body,
            command,
            has_snapshot_term: self.word("snapshotTerm").is_some(),
            bytes: self.number("bytes")?,
            is_of_killed: self.word("killed").is_some(),
            is_ahead: self.word("ownTerm").is_some()
                && self.term("ownTerm")? < self.term("term")?,
        })
    }

    /// The fields say what a request is. Where they leave it open, the method's name does.
    fn request_body(
        &self,
        method: &str,
        last: Option<(Term, i64)>,
        snapshot: Option<i64>,
    ) -> Result<LineContent, String> {
        let name = method.to_ascii_lowercase();

        // The indices of an `AppendEntries` that names a snapshot may count from that snapshot.
        let is_mixed = snapshot > Some(0) && self.word("prev").and(self.word("entries")).is_some();
        let body = if self.word("term").is_none() {
            LineContent::Other
        } else if is_mixed {
            LineContent::Heartbeat
        } else if let Some((previous, entries)) = self.index("prev")?.zip(self.terms("entries")?) {
            LineContent::Append {
                previous: (previous, self.term("prevTerm")?),
                entries,
                commit: self.index("commit")?,
            }
        } else if let Some(index) = snapshot {
            LineContent::Snapshot(index, self.term("snapshotTerm")?)
        } else if name.contains("snap")
            && let Some((term, index)) = last
        {
            LineContent::Snapshot(index, term)
        } else if self.word("preVote") == Some("1") || name.contains("prevote") {
            LineContent::PreVote(last)
        } else if name.contains("vote") {
            LineContent::Vote(last)
        } else if ["append", "heartbeat"]
            .iter()
            .any(|word| name.contains(word))
            || self.word("prev").or(self.word("entries")).is_some()
            || self.word("commit").is_some() && last.is_none()
        {
            LineContent::Heartbeat
        } else if last.is_some() {
            LineContent::Vote(last)
        } else {
            LineContent::Other
        };
        Ok(body)
    }

    fn reply(&self) -> Result<Reply, String> {
        let agrees = self.word("ok").or(self.word("granted"));
        Ok(Reply {
            sent_term: self.sent_term("term")?,
            term: self.term("term")?,
            agrees: agrees.map(|flag| flag != "0" && self.word("conflict") != Some("1")),
            granted: self.word("granted").map(|flag| flag != "0"),
            matched: self.index("matched")?,
        })
    }

    fn values(&self, text: &'t str) -> RecordedValues<'t> {
        let fields = self.word("reads").unwrap_or_default();
        RecordedValues { fields, text }
    }

    fn stack(&self) -> Vec<CallSite<'t>> {
        let calls = self.word("stack").unwrap_or_default().split_terminator(',');
        calls.map(CallSite).collect()
    }

    fn approach(&self, text: &'t str) -> Result<Approach<'t>, String> {
        let ran = self.number("ran")?.map(|micros| Time(micros.max(0) as u64));
        Ok(Approach {
            step: self.needed_word("step")?,
            goal: self.place("goal").ok_or("it lacks `goal`")?,
            reached: self.place("at").zip(ran),
            spawns: self.word("spawns").is_some(),
            rpc: self.number("id")?,
            follower: self.word("to").map(|_| self.server("to")).transpose()?,
            values: self.values(text),
        })
    }

    fn of_server(&self, kind: &str, text: &'t str) -> Result<ServerEvent<'t>, String> {
        let wait = self.place("waits").map(|place| Wait(place, text));
        let index = || self.index("index")?.ok_or("it lacks `index`".to_owned());

        Ok(match kind {
            "start" => ServerEvent::Start(self.needed_word("ends")?.split(',').collect()),
            "crash" => ServerEvent::Crash,
            "state" => ServerEvent::State(Box::new(self.update()?)),
            "save" => ServerEvent::Save(self.saved()?, self.place("at")),
            "made" => ServerEvent::Made(self.needed_word("raft")?),
            "submit" => {
                let term = self.number("term")?.map(|term| self.shifted(term));
                ServerEvent::Submit(index()?, text, term)
            }
            "report" => ServerEvent::Report(
                self.shifted(self.needed("term")?),
                self.needed_word("leads")? == "true",
            ),
            "panic" => ServerEvent::Panic(self.needed("g")?, self.values(text)),
            "call" => ServerEvent::Call(self.needed("id")?, Box::new(self.request(text)?)),
            "begin" => ServerEvent::Begin {
                id: self.needed("id")?,
                goroutine: self.needed("g")?,
            },
            "end" => ServerEvent::End(self.needed("id")?, self.reply()?, text),
            "reply" => ServerEvent::Reply {
                id: self.needed("id")?,
                goroutine: self.needed("g")?,
            },
            "apply" => ServerEvent::Apply(index()?, text),
            "restore" => ServerEvent::Restore(index()?, self.number("bytes")?),
            "snapshot" => ServerEvent::Snapshot(index()?, self.needed("bytes")?),
            "held" => ServerEvent::Held(self.place("at"), wait, self.stack()),
            "released" => {
                let hold = self
                    .number("after")?
                    .unwrap_or(0)
                    .clamp(0, MAX_DURATION.as_micros() as i64);
                ServerEvent::Released(self.place("at"), Span(hold as u64))
            }
            "blocked" => ServerEvent::Blocked(self.needed("id")?, wait),
            "waits" => ServerEvent::Waits(self.needed("g")?, wait, self.stack()),
            "approach" => ServerEvent::Approach(Box::new(self.approach(text)?)),
            _ => return Err("its kind of event is unknown".to_owned()),
        })
    }
}

/// Returns 1 if the program's first election has the term 0, because a new server has the term -1.
/// The first state or `RequestVote` shows that.
pub(super) fn term_shift<'t>(mut lines: impl Iterator<Item = &'t str>) -> i64 {
    let is_early = lines.find_map(|line| {
        let Event::Server(from, event) = parse(SourceLine::default(), line, 0).ok()?.event else {
            return None;
        };
        match event {
            ServerEvent::State(update) => Some(update.term? == -1),
            ServerEvent::Call(_, request)
                if request.to != from && matches!(request.body, LineContent::Vote(_)) =>
            {
                Some(request.term == Term(0))
            }
            _ => None,
        }
    });
    i64::from(is_early == Some(true))
}

/// Returns what is wrong with the line.
pub(super) fn parse(
    at: SourceLine,
    line: &str,
    term_shift: i64,
) -> Result<RecordingLine<'_>, String> {
    let (head, text) = line.split_once(" |").unwrap_or((line, ""));
    let text = text.trim();
    let mut words = head.split_whitespace();

    let micros = words.next().and_then(|word| word.parse().ok());
    let micros = micros.filter(|&micros| micros <= MAX_DURATION.as_micros());
    let time = Time(micros.ok_or("it does not begin with a time")?);

    let kind = words.next().unwrap_or_default();
    let pairs = words.map(|word| word.split_once('=').ok_or("a field lacks its `=`"));
    let pairs = Pairs {
        text: head,
        pairs: pairs.collect::<Result<_, _>>()?,
        term_shift,
    };

    let event = match kind {
        "exit" => {
            let omitted = [
                pairs.needed("omittedPassed")?,
                pairs.needed("omittedFailed")?,
            ];
            Event::Exit(pairs.needed("status")?, omitted, text)
        }
        "note" => Event::Note(text),
        "unmarked" => Event::Unmarked(text),
        "valueless" => Event::Valueless(text),
        "fields" => Event::Fields(pairs.needed_word("of")?, text),
        "test" => Event::Test(text),
        "network" => Event::Network,
        "nested" => Event::Nested,
        "full" => Event::Full,
        "time" => Event::Time,
        "fatal" => Event::Fatal(text),
        "passed" | "failed" => Event::Result(kind == "passed"),
        "output" => Event::Output(text),
        "link" | "cut" => Event::Link(pairs.needed_word("end")?, kind == "link"),
        _ => {
            let event = pairs.of_server(kind, text)?;
            Event::Server(pairs.server("s")?, event)
        }
    };
    Ok(RecordingLine { at, time, event })
}
