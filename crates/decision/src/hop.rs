//! The verdicts that the logs show together, one in each row, and the sentences that sum them up.

use std::rc::Rc;

use flotilla_raft::{LogIndex, NodeId, NodeSet, Term};
use flotilla_simulator::sim::World;
use flotilla_text::i18n::{Lang, Translated, catalogue, list};

use crate::decision::Decision;
use crate::mark::DecisionMark;
use crate::verdict::{RowVerdict, VerdictKind};

#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct HopVerdicts {
    /// At most one for each server, in the order of the servers.
    pub rows: Vec<RowVerdict>,
    /// For each server, the last rejection of the hop that another verdict has pushed out of its row.
    pub earlier: Vec<RowVerdict>,
    /// `true` if one of them [belongs to a repair](Decision::is_in_repair).
    pub is_repair: bool,
    /// The event of the verdict that the user has chosen.
    pub chosen: Option<u64>,
}

catalogue! {
    /// `number` is a word such as "six". `outcomes` is a list such as "two accept, four reject".
    enum HopSummary {
        SameEntry(number: Translated, index: LogIndex, leader: NodeId, outcomes: Translated):
            "{number} followers check entry {index} against {leader}'s: {outcomes}.";
        OwnEntries(number: Translated, leader: NodeId, outcomes: Translated):
            "{number} followers check their logs against {leader}'s: {outcomes}.";
        Messages(number: Translated, outcomes: Translated): "{number} servers get an AppendEntries: {outcomes}.";
        NextTries(number: Translated, leader: NodeId):
            "{number} followers have rejected, so {leader} goes back in its log for each, and tries again.";
    }
}

catalogue! {
    /// `number` is a word such as "two". It counts followers that have got an AppendEntries.
    enum HopOutcome {
        Accept(number: Translated, count: usize): "{number} accepts" | "{number} accept" for count;
        Overwrite(number: Translated, count: usize): "{number} accepts and overwrites" | "{number} accept and overwrite" for count;
        Reject(number: Translated, count: usize): "{number} rejects" | "{number} reject" for count;
    }
}

catalogue! {
    /// A number of servers.
    enum ServerCount {
        One: "one" as "servers";
        Two: "two" as "servers";
        Three: "three" as "servers";
        Four: "four" as "servers";
        Five: "five" as "servers";
        Six: "six" as "servers";
        Seven: "seven" as "servers";
        Eight: "eight" as "servers";
    }
}

catalogue! {
    HopTexts {
        /// At the end of the leader's log. It speaks to its followers.
        asks(term: Term, index: LogIndex): "asks: do you have term {term} at index {index}?";
        /// The same, if each follower has got another prevLogIndex.
        asks_each: "asks each: do you have my entry in your frame?";
        /// Above a server's row, which has a later verdict. `verdict` is "rejects".
        earlier(server: NodeId, verdict: &str): "{server}, just before: {verdict}";
        /// Under the logs.
        message(leader: NodeId, index: LogIndex, term: Term): "AppendEntries from {leader}: prevLogIndex {index}, prevLogTerm {term}";
        /// Under the logs.
        frames: "A frame marks the prevLogIndex of that follower's AppendEntries.";
    }
}

impl Decision {
    /// `true` for a verdict in a hop that has a rejection or an overwrite, and for the one on a leader's next try.
    /// `recent` has the decisions of that hop and of the one before it.
    pub fn is_in_repair(&self, recent: &[Rc<Self>]) -> bool {
        let Some(own) = &self.verdict else {
            return false;
        };
        let message = |verdict: &RowVerdict| verdict.repair.as_ref()?.message;

        recent.iter().any(|other| {
            other.verdict.as_ref().is_some_and(|verdict| {
                let is_same_message = message(own).is_some() && message(own) == message(verdict);
                verdict.is_setback() && (other.hop == self.hop || is_same_message)
            })
        })
    }
}

impl HopVerdicts {
    /// The latest verdict of each server among the `recent` decisions that are shown. Within a hop, it gives way to an
    /// earlier one that tells more.
    pub fn of(
        recent: &[Rc<Decision>],
        is_shown: impl Fn(&Decision) -> bool,
        world: &World,
    ) -> Self {
        let shown = recent
            .iter()
            .filter(|decision| decision.event <= world.events() && is_shown(decision));
        let made = shown.filter_map(|decision| Some((decision, decision.verdict.as_ref()?)));
        let mut made = Vec::from_iter(made);
        made.sort_by_key(|(decision, verdict)| {
            let is_own = verdict.kind != VerdictKind::NextTry;
            let weight = (decision.hop, verdict.deletes(), is_own, verdict.event);
            (verdict.server, std::cmp::Reverse(weight))
        });

        let mut verdicts = Self::default();
        for of_server in made.chunk_by(|(_, one), (_, next)| one.server == next.server) {
            let (decision, verdict) = of_server[0];
            let Some(row) = verdict.fitted(world) else {
                continue;
            };

            let earlier = of_server.iter().find(|(other, verdict)| {
                other.hop == decision.hop
                    && other.event < decision.event
                    && verdict.kind == VerdictKind::Rejects
            });
            verdicts
                .earlier
                .extend(earlier.map(|&(_, verdict)| verdict.clone()));
            verdicts.is_repair |= decision.is_in_repair(recent);
            verdicts.rows.push(row);
        }
        verdicts
    }

    pub fn of_server(&self, server: NodeId) -> Option<&RowVerdict> {
        self.rows.iter().find(|verdict| verdict.server == server)
    }

    /// `true` if one of them tells the decision that has this mark.
    pub fn include(&self, mark: &DecisionMark) -> bool {
        self.rows.iter().any(|verdict| verdict.event == mark.event)
    }

    /// The followers' replies to AppendEntries, or else the leader's next tries.
    fn of_replication(&self) -> Vec<&RowVerdict> {
        let of_kinds = |kinds: &[VerdictKind]| {
            Vec::from_iter(self.rows.iter().filter(|row| kinds.contains(&row.kind)))
        };
        let replies = of_kinds(&[VerdictKind::Accepts, VerdictKind::Rejects]);
        if replies.is_empty() {
            of_kinds(&[VerdictKind::NextTry])
        } else {
            replies
        }
    }

    /// The servers that [`Self::summary`] speaks of.
    pub fn summed_up(&self) -> NodeSet {
        let verdicts = self.of_replication();
        verdicts.iter().map(|verdict| verdict.server).collect()
    }

    /// One sentence for the repair of several logs, and the event of its weightiest verdict.
    pub fn summary(&self) -> Option<(Translated, u64)> {
        let verdicts = self.of_replication();
        if !verdicts.iter().any(|verdict| verdict.is_setback())
            || verdicts.len() < 2
            || !verdicts.iter().all(|verdict| verdict.follows_raft())
        {
            return None;
        }

        let weightiest = verdicts
            .iter()
            .max_by_key(|verdict| (verdict.deletes(), verdict.is_setback(), verdict.event))?;
        let number = in_words(verdicts.len());
        let outcomes = outcomes(&verdicts);
        let summary = match (weightiest.kind, self.common_check()) {
            (VerdictKind::NextTry, _) => HopSummary::NextTries(number, only_sender(&verdicts)?),
            (_, Some((leader, Some((index, _))))) => {
                HopSummary::SameEntry(number, index, leader, outcomes)
            }
            (_, Some((leader, None))) => HopSummary::OwnEntries(number, leader, outcomes),
            (_, None) => HopSummary::Messages(number, outcomes),
        };

        let words = Translated::new(move |lang| with_capital(&summary.say(lang)));
        Some((words, weightiest.event))
    }

    /// The leader against whose log all replying followers have checked theirs, and the entry, if that is the same for all.
    fn common_check(&self) -> Option<(NodeId, Option<(LogIndex, Term)>)> {
        let verdicts = self.of_replication();
        let checks = verdicts.iter().map(|verdict| verdict.checked());
        let checks = checks.collect::<Option<Vec<_>>>()?;

        let entry = only_value(checks).filter(|&(index, _)| index > LogIndex::ZERO);
        Some((only_sender(&verdicts)?, entry))
    }

    /// The words of one of the [`Self::earlier`] verdicts. They name servers by their ids.
    pub fn earlier_word(verdict: &RowVerdict, lang: Lang) -> String {
        HopTexts::new(lang).earlier(verdict.server, &verdict.word(lang))
    }

    /// In a repair, the leader's row stands for its messages. Returns the leader, and what they ask.
    pub fn question(&self, lang: Lang) -> Option<(NodeId, String)> {
        let texts = HopTexts::new(lang);
        match self.common_check().filter(|_| self.is_repair)? {
            (leader, Some((index, term))) => Some((leader, texts.asks(term, index))),
            (leader, None) => self
                .has_frames()
                .then(|| (leader, texts.asks_each().to_owned())),
        }
    }

    /// The line under the logs while they show the repair of several logs. It names servers by their ids.
    pub fn caption(&self, lang: Lang) -> Option<String> {
        if !self.is_repair || self.rows.len() < 2 || self.chosen.is_some() {
            return None;
        }

        let texts = HopTexts::new(lang);
        let has_only_replies = self.rows.iter().all(|row| row.checked().is_some());
        match self.common_check() {
            Some((leader, Some((index, term)))) if has_only_replies => {
                Some(texts.message(leader, index, term))
            }
            _ => self.has_frames().then(|| texts.frames().to_owned()),
        }
    }

    /// `true` if there are frames, and each marks a prevLogIndex.
    fn has_frames(&self) -> bool {
        let mut framed = self
            .rows
            .iter()
            .filter(|row| !row.spots.is_empty())
            .peekable();
        framed.peek().is_some() && framed.all(|row| row.repair.is_some())
    }
}

fn only_sender(verdicts: &[&RowVerdict]) -> Option<NodeId> {
    only_value(verdicts.iter().map(|verdict| verdict.sender))
}

/// `None` if there are no values, or different ones.
fn only_value<T: PartialEq>(values: impl IntoIterator<Item = T>) -> Option<T> {
    let mut values = values.into_iter();
    let first = values.next()?;
    values.all(|value| value == first).then_some(first)
}

fn outcomes(verdicts: &[&RowVerdict]) -> Translated {
    let count = |is_counted: fn(&RowVerdict) -> bool| {
        verdicts
            .iter()
            .filter(|verdict| is_counted(verdict))
            .count()
    };
    let reject = count(|verdict| verdict.kind == VerdictKind::Rejects);
    let overwrite = count(|verdict| verdict.kind == VerdictKind::Accepts && verdict.deletes());
    let accept = verdicts.len() - reject - overwrite;

    let outcomes = [
        (accept > 0).then(|| HopOutcome::Accept(in_words(accept), accept)),
        (overwrite > 0).then(|| HopOutcome::Overwrite(in_words(overwrite), overwrite)),
        (reject > 0).then(|| HopOutcome::Reject(in_words(reject), reject)),
    ];
    Translated::new(move |lang| {
        list(
            outcomes.iter().flatten().map(|outcome| outcome.say(lang)),
            lang,
        )
    })
}

fn in_words(count: usize) -> Translated {
    use ServerCount::*;

    let mut words = (1..).zip([One, Two, Three, Four, Five, Six, Seven, Eight]);
    let word = words.find(|&(number, _)| number == count);
    Translated::new(move |lang| match word {
        Some((_, word)) => word.get(lang).to_owned(),
        None => count.to_string(),
    })
}

fn with_capital(sentence: &str) -> String {
    let mut letters = sentence.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).collect()
}
