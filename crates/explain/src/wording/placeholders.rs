//! Values that keep their type inside a sentence, and get their words in the reader's language.

use std::fmt::Display;

use flotilla_raft::{MembershipChange, NodeId, NodeSet, Policy, Rule, Span, Time};
use flotilla_simulator::check::{Contradiction, Count, Detail};
use flotilla_simulator::sim::{ClientLetter, Probability, Sender, Unwritten, World};
use flotilla_text::i18n::{
    Lang, Placeholder, PluralCount, list, list_with_and, say, with_decimal_sign,
};

use super::rules::say_rule;
use super::{Lapse, Line, Reason, Rounded, Say, ServerGroup, names, percent, quorum, share};

/// A longer list of servers is written with ranges.
const NAMED_MAX: usize = 5;

/// `S1, S2 and S5`. Their number chooses the plural form.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Several(pub NodeSet);

impl From<NodeId> for Several {
    fn from(server: NodeId) -> Self {
        Self(server.into())
    }
}

impl Placeholder for Several {
    fn in_lang(&self, lang: Lang) -> impl Display {
        if self.0.len() > NAMED_MAX {
            ServerGroup(self.0).to_string()
        } else {
            names(self.0, lang)
        }
    }
}

impl PluralCount for Several {
    fn plural_count(&self) -> u64 {
        self.0.len() as u64
    }
}

/// The server that has got a message, or a stand-in if its name is not known. It must begin its sentence.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Addressee(pub Option<NodeId>);

impl Placeholder for Addressee {
    fn in_lang(&self, lang: Lang) -> impl Display {
        match self.0 {
            Some(server) => server.to_string(),
            None => say!(
                lang,
                /// Stands for a name such as "S1" at the beginning of a sentence.
                "The server"
            ),
        }
    }
}

/// The sender of an operation within a sentence: `client A` for one of the lab's clients, or else `the client`.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct TheClient(pub Option<ClientLetter>);

impl TheClient {
    pub(crate) fn of(operation: u64, world: &World) -> Self {
        Self(match world.sender(operation) {
            Some(Sender::Beside(_, letter)) => Some(letter),
            Some(Sender::Proxy(_) | Sender::Direct(..) | Sender::Lesson { .. }) | None => None,
        })
    }
}

impl Placeholder for TheClient {
    fn in_lang(&self, lang: Lang) -> impl Display {
        match self.0 {
            Some(letter) => say!(lang, "client {letter}", letter),
            None => say!(
                lang,
                /// Stands for "client A" within a sentence.
                "the client"
            ),
        }
    }
}

/// The same at the beginning of a sentence.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Capital<Name = TheClient>(pub Name);

impl Placeholder for Capital {
    fn in_lang(&self, lang: Lang) -> impl Display {
        match self.0.0 {
            Some(letter) => say!(lang, "Client {letter}", letter),
            None => say!(
                lang,
                /// Stands for "Client A" at the beginning of a sentence.
                "The client"
            ),
        }
    }
}

/// Like [`Several`], with a stand-in for a voter whose name is not known.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Voters(pub NodeSet);

impl Placeholder for Voters {
    fn in_lang(&self, lang: Lang) -> impl Display {
        if self.0.is_empty() {
            say!(
                lang,
                /// Stands for `voters` in the sentences that explain a refused vote.
                "The voter"
            )
        } else {
            Several(self.0).in_lang(lang).to_string()
        }
    }
}

impl PluralCount for Voters {
    fn plural_count(&self) -> u64 {
        self.0.len().max(1) as u64
    }
}

/// `3 of 5 servers`, or `2 of 3 old and 1 of 3 new voters`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Share(pub Count);

impl Placeholder for Share {
    fn in_lang(&self, lang: Lang) -> impl Display {
        share(self.0, self.0.of().learners().is_empty(), lang)
    }
}

/// The [`Share`] of the voters that run, and the servers that run without a vote.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RunningShare(pub Count, pub NodeSet);

impl Placeholder for RunningShare {
    fn in_lang(&self, lang: Lang) -> impl Display {
        let Self(voters, others) = *self;
        share(
            voters,
            others.union(voters.of().learners()).is_empty(),
            lang,
        )
    }
}

/// The quorum after a [`Share`]: `3`, or `2 of the old and 2 of the new`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Needed(pub Count);

impl Placeholder for Needed {
    fn in_lang(&self, lang: Lang) -> impl Display {
        quorum(self.0, lang)
    }
}

/// The messages that a fault of a link strikes, as one of its servers sees them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkDirection {
    Outgoing,
    Incoming,
    Both,
}

/// `on the link from S1 to S2`, or `on the links of S1 with S2 and S3`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OnLinks {
    pub server: NodeId,
    pub others: Several,
    pub direction: LinkDirection,
}

impl Placeholder for OnLinks {
    fn in_lang(&self, lang: Lang) -> impl Display {
        let Self {
            server,
            others,
            direction,
        } = *self;
        match direction {
            LinkDirection::Outgoing => say!(
                lang,
                "on the link from {server} to {others}" | "on the links from {server} to {others}" for others,
                server,
                others
            ),
            LinkDirection::Incoming => say!(
                lang,
                "on the link from {others} to {server}" | "on the links from {others} to {server}" for others,
                server,
                others
            ),
            LinkDirection::Both => say!(
                lang,
                "on the link of {server} with {others}" | "on the links of {server} with {others}" for others,
                server,
                others
            ),
        }
    }
}

/// A value that has words of its own.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct InWords<T>(pub T);

impl Placeholder for InWords<Time> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        self.0.rounded_in(lang)
    }
}

impl Placeholder for InWords<Span> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        self.0.rounded_in(lang)
    }
}

impl Placeholder for InWords<Probability> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        with_decimal_sign(format_args!("{} %", percent(self.0)), lang)
    }
}

/// The groups of a partition.
impl Placeholder for InWords<Vec<NodeSet>> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        Vec::from_iter(self.0.iter().map(|group| list(group.iter(), lang))).join(" | ")
    }
}

impl Placeholder for InWords<Box<Detail>> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        self.0.say(lang)
    }
}

impl Placeholder for InWords<Box<Contradiction>> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        super::why_impossible(&self.0, lang)
    }
}

impl Placeholder for InWords<Box<Reason>> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        self.0.say(lang)
    }
}

impl Placeholder for InWords<Vec<Reason>> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        Reason::say_all(&self.0, lang)
    }
}

impl Placeholder for InWords<Box<Line>> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        self.0.say(lang)
    }
}

impl Placeholder for InWords<Vec<MembershipChange>> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        let quoted = self
            .0
            .iter()
            .map(|change| say!(lang, "“{change}”", change = change.say(lang)));
        list_with_and(quoted, lang)
    }
}

impl Placeholder for InWords<Unwritten> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        let Unwritten {
            entries,
            term,
            vote,
        } = self.0;
        let entries = entries.map(|(first, last)| {
            if first == last {
                say!(lang, "entry {index}", index = first)
            } else {
                say!(lang, "entries {first} to {last}", first, last)
            }
        });
        let term = term.map(|term| say!(lang, "term {term}", term));
        let vote = vote.map(|candidate| say!(lang, "its vote for {candidate}", candidate));
        list_with_and([entries, term, vote].into_iter().flatten(), lang)
    }
}

impl Placeholder for InWords<Lapse> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        self.0.say(lang)
    }
}

/// The names of its changes, as files have them.
impl Placeholder for InWords<Policy> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        list(self.0.to_string().split(", "), lang)
    }
}

impl Placeholder for InWords<(Addressee, Rule)> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        let (Addressee(server), rule) = &self.0;
        say_rule(*server, rule, lang)
    }
}

impl<T: Say> Placeholder for InWords<T> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        self.0.say(lang)
    }
}

/// `The request of S1 to S2`, or `The replies from S2 and S3`. It must begin its sentence.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Awaited {
    pub asker: NodeId,
    pub others: Several,
    pub is_reply: bool,
}

impl Placeholder for Awaited {
    fn in_lang(&self, lang: Lang) -> impl Display {
        let others = self.others;
        if self.is_reply {
            say!(lang, "The reply from {others}" | "The replies from {others}" for others, others)
        } else {
            let asker = self.asker;
            say!(
                lang,
                "The request of {asker} to {others}" | "The requests of {asker} to {others}" for others,
                asker,
                others
            )
        }
    }
}

impl PluralCount for Awaited {
    fn plural_count(&self) -> u64 {
        self.others.plural_count()
    }
}

/// The one that looks for a server on behalf of one of the lab's clients: `the proxy`, or else `client A` itself.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Searcher {
    pub client: ClientLetter,
    pub is_proxy: bool,
}

impl Searcher {
    /// `None` unless one of the lab's clients has sent the operation.
    pub(crate) fn of(operation: u64, world: &World) -> Option<Self> {
        let client = world.lab_client_of(operation)?;
        Some(Self {
            client: client.letter,
            is_proxy: world.has_proxy(client.beside),
        })
    }
}

impl Placeholder for Searcher {
    fn in_lang(&self, lang: Lang) -> impl Display {
        if self.is_proxy {
            say!(
                lang,
                /// Stands for "client A" within a sentence.
                "the proxy"
            )
        } else {
            TheClient(Some(self.client)).in_lang(lang).to_string()
        }
    }
}

impl Placeholder for Capital<Searcher> {
    fn in_lang(&self, lang: Lang) -> impl Display {
        if self.0.is_proxy {
            say!(
                lang,
                /// Stands for "Client A" at the beginning of a sentence.
                "The proxy"
            )
        } else {
            Capital(TheClient(Some(self.0.client)))
                .in_lang(lang)
                .to_string()
        }
    }
}
