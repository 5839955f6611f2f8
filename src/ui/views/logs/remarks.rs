//! The words at the end of a log: the copies that a leader counts, the fate of conflicting entries, or what is on
//! the disk. A remark reserves no width. If its row has no room, it goes under the logs.

use flotilla_app::session::names::ServerNames;
use flotilla_app::session::view::{
    Copies, GUTTER, KnowledgeTexts, Label, LogView, NARROW_GUTTER, Quorums, SMALL_LETTER,
};
use flotilla_explain::facts::{Confirmation, ShareInCommit};
use flotilla_explain::wording::Rounded;
use flotilla_raft::{LogIndex, NodeId, NodeSet, Term};
use flotilla_text::i18n::{Lang, labelled, list, width_in_letters};
use yew::prelude::*;

use super::texts::LogsTexts;
use crate::ui::widgets::theme::term_style;

/// A remark in at least this width says all that it has.
pub(super) const WIDE_REMARK: f64 = 2.0 * GUTTER;
/// A remark under the logs names so many servers.
const NAMES_MAX: usize = 3;

/// The sign in the table that a remark explains. The most important comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum RemarkMark {
    Conflict,
    /// The tinted column of an entry of this term.
    Counted(Term),
    Hatched(Term),
    /// The outlined entries of a server that is down.
    Kept(Term),
}

pub(super) struct LogRemark {
    pub words: Html,
    /// The width that it needs at the end of its row.
    pub least: f64,
    /// Its mark and its words under the logs. `None` if it is too slight for that line.
    short: Option<(RemarkMark, String)>,
}

pub(crate) struct RowRemark {
    pub(super) remark: LogRemark,
    pub(super) server: String,
    /// It takes the empty places after this index.
    pub(super) after: u64,
}

impl LogRemark {
    fn new(mark: RemarkMark, short: &str, words: Html) -> Self {
        Self {
            words,
            least: NARROW_GUTTER,
            short: Some((mark, short.to_owned())),
        }
    }
}

impl RemarkMark {
    fn sample(self) -> Html {
        let (class, term) = match self {
            Self::Conflict => (Some("conflict"), Term::ZERO),
            Self::Counted(term) => (Some("tinted"), term),
            Self::Hatched(term) => (Some("hatched"), term),
            Self::Kept(term) => (None, term),
        };
        html! { <i {class} style={term_style(term)} /> }
    }
}

/// The line for the remarks whose rows have no room. Servers with the same remark share it.
pub(super) fn displaced<'a>(
    remarks: impl Iterator<Item = &'a RowRemark>,
    count_max: usize,
    lang: Lang,
) -> Option<Html> {
    let mut remarks =
        Vec::from_iter(remarks.filter_map(|row| Some((row.remark.short.as_ref()?, &*row.server))));
    if remarks.is_empty() {
        return None;
    }
    remarks.sort_by_key(|&(short, _)| short);

    let groups = remarks.chunk_by(|(one, _), (next, _)| one.1 == next.1);
    let parts = groups.take(count_max).map(|group| {
        let ((mark, words), _) = group[0];
        let names = group.iter().map(|&(_, name)| name).take(NAMES_MAX);
        let mut names = list(names, lang);
        if group.len() > NAMES_MAX {
            names += &format!(" +{}", group.len() - NAMES_MAX);
        }
        let words = labelled(&names, words, lang);
        let class = (*mark == RemarkMark::Conflict).then_some("bad");
        html! { <span {class}>{ mark.sample() }{ words }</span> }
    });
    Some(html! { <p class="displaced-remarks">{ for parts }</p> })
}

/// The leader's count of an entry's copies.
pub(super) fn copies(copies: Copies, texts: LogsTexts) -> LogRemark {
    let mark = RemarkMark::Counted(copies.term);
    let confirmed = copies.confirmed;
    let shares = confirmed.shares();
    let shares = Vec::from_iter(shares.map(|(counted, voters)| texts.copies(counted, voters)));
    let count = match <[String; 2]>::try_from(shares) {
        Ok(both) => {
            let (words, counts) = joint_copies(both);
            return LogRemark::new(mark, &list(&counts, texts.lang()), words);
        }
        Err(single) => single.concat(),
    };

    let awaiting_disk = copies.awaiting_disk.intersection(confirmed.voters).len();
    let status = if copies.is_committed {
        texts.is_committed().to_owned()
    } else if awaiting_disk > 0 {
        texts.await_disks(awaiting_disk)
    } else {
        texts.needs(confirmed.needed)
    };

    let short = list([&count, &status], texts.lang());
    let words = html! {
        <p class="remark copies" title={texts.copies_are()}>
            <b>{ count }</b><small class="needs">{ " " }{ status }</small>
        </p>
    };
    LogRemark::new(mark, &short, words)
}

/// A follower's part in its leader's count. `None` if it has sent no confirmation.
pub(super) fn confirmation(copies: Copies, id: NodeId, texts: LogsTexts) -> Option<LogRemark> {
    let words = if copies.confirmed.counted.contains(id) {
        html! {
            <p class="remark confirmation" style={term_style(copies.term)}>
                <b aria-hidden="true">{ "✓" }</b><small>{ texts.is_counted() }</small>
            </p>
        }
    } else if copies.replying.contains(id) {
        html! { <p class="remark replying"><small>{ texts.reply_on_its_way() }</small></p> }
    } else {
        return None;
    };
    Some(LogRemark {
        words,
        least: 3.0 * SMALL_LETTER,
        short: None,
    })
}

/// The time at which a follower's confirmation reached its leader.
pub(super) fn timed_confirmation(confirmation: Confirmation, texts: LogsTexts) -> LogRemark {
    let time = confirmation.after.rounded_in(texts.lang());
    let (class, share) = match confirmation.share {
        ShareInCommit::Counted => (None, texts.is_counted()),
        ShareInCommit::Deciding => (Some("is-deciding"), texts.makes_majority()),
        ShareInCommit::Needless => (Some("is-needless"), texts.is_needless()),
    };

    let least = SMALL_LETTER * (width_in_letters(&time) + 2) as f64;
    let short = (confirmation.share == ShareInCommit::Deciding).then(|| {
        (
            RemarkMark::Counted(confirmation.term),
            list([&*time, share], texts.lang()),
        )
    });
    let words = html! {
        <p class={classes!("remark", "timed", class)} title={texts.time_is()}>
            <b>{ time }</b><small>{ " " }{ share }</small>
        </p>
    };
    LogRemark {
        words,
        least,
        short,
    }
}

/// Counts only the copies that the leader knows of.
pub(super) fn confirmed(copies: Quorums, lang: Lang) -> LogRemark {
    let texts = LogsTexts::new(lang);
    let count =
        |voters: NodeSet| texts.copies(copies.counted.intersection(voters).len(), voters.len());
    let words = if copies.outgoing.is_empty() {
        let texts = KnowledgeTexts::new(lang);
        let held = texts.confirmed_copies(&count(copies.voters));
        let takes = texts.commit_takes(copies.needed);
        html! { <p class="remark copies"><b>{ held }</b><small>{ " " }{ takes }</small></p> }
    } else {
        joint_copies([count(copies.outgoing), count(copies.voters)]).0
    };
    LogRemark {
        words,
        least: NARROW_GUTTER,
        short: None,
    }
}

/// Takes the counts of the old and of the new members. Also returns them with their names.
fn joint_copies([old, new]: [String; 2]) -> (Html, [String; 2]) {
    let old = format!("{} {old}", Label::OLD);
    let new = format!("{} {new}", Label::NEW);
    let words =
        html! { <p class="remark copies is-joint"><b>{ &*old }</b>{ " " }<b>{ &*new }</b></p> };
    (words, [old, new])
}

/// Follows the part of a log that one server knows of. A narrow table has only the question mark.
pub(super) fn unseen(words: &str) -> LogRemark {
    LogRemark {
        words: html! { <p class="remark unseen" title={words.to_owned()}><b>{ "?" }</b><small>{ " " }{ words }</small></p> },
        least: 2.0 * SMALL_LETTER,
        short: None,
    }
}

/// `index` is the first at which another entry is committed, as the user counts it. `None` if the indices are hidden.
pub(super) fn doomed(index: Option<u64>, texts: LogsTexts) -> LogRemark {
    let words = html! {
        <p class="remark doomed">
            <b>{ texts.doomed() }</b>
            if let Some(index) = index { <small>{ " " }{ texts.other_committed(index) }</small> }
        </p>
    };
    let longest = texts.doomed().split(' ').map(width_in_letters).max();
    LogRemark {
        least: NARROW_GUTTER.max(SMALL_LETTER * (longest.unwrap_or(0) + 1) as f64),
        ..LogRemark::new(RemarkMark::Conflict, texts.doomed(), words)
    }
}

/// For conflicting entries whose writes a retry has saved elsewhere.
pub(super) fn old_copy(texts: LogsTexts) -> LogRemark {
    let words = html! { <p class="remark old-copy"><b>{ texts.old_copy() }</b><small>{ " " }{ texts.retry_saved() }</small></p> };
    LogRemark::new(RemarkMark::Conflict, texts.old_copy(), words)
}

/// Lists what the disk of a server that is down has kept. It omits what a changed rule will make the server forget.
pub(super) fn kept(log: &LogView, names: &ServerNames, texts: LogsTexts) -> LogRemark {
    let term = log.hard_state.current_term;
    let vote = log.hard_state.voted_for.filter(|_| log.keeps_vote);
    let parts = [
        (log.log.base().0 > LogIndex::ZERO).then(|| texts.kept_snapshot().to_owned()),
        (log.log.last_index() > log.log.base().0).then(|| texts.kept_log().to_owned()),
        (term > Term::ZERO && log.keeps_term).then(|| texts.kept_term(term)),
        vote.map(|candidate| texts.kept_vote(&names.of(candidate))),
    ];
    let parts = Vec::from_iter(parts.into_iter().flatten());

    let short = if parts.is_empty() {
        texts.empty_disk()
    } else {
        texts.on_disk()
    };
    // Without the list, "on disk" would seem to be about the store beside it.
    let narrow = if log.log.last_index() > LogIndex::ZERO {
        texts.log_on_disk()
    } else {
        short
    };
    let words = html! {
        <p class="remark kept">
            <b>{ short }</b><b class="short">{ narrow }</b>
            if !parts.is_empty() { <small>{ " " }{ list(&parts, texts.lang()) }</small> }
        </p>
    };
    LogRemark::new(RemarkMark::Kept(log.log.last_term()), narrow, words)
}

/// Lists what a crash would take. `None` if that is nothing.
pub(super) fn unwritten(log: &LogView, names: &ServerNames, texts: LogsTexts) -> Option<LogRemark> {
    let entries = log.has_unwritten_entries().then(|| {
        let first = names.index(log.durable.next());
        let last = names.index(log.log.last_index());
        match log.log.last_index().0 - log.durable.0 {
            1 => texts.unwritten_entries(&last.to_string(), 1),
            count => texts.unwritten_entries(&format!("{first}–{last}"), count as usize),
        }
    });
    let term = log
        .older_term()
        .map(|_| texts.kept_term(log.hard_state.current_term));
    let vote = log.older_vote().and(log.hard_state.voted_for);
    let vote = vote.map(|candidate| texts.kept_vote(&names.of(candidate)));

    let short = if entries.is_some() {
        texts.only_in_memory()
    } else if term.is_some() {
        texts.term_in_memory()
    } else {
        texts.vote_in_memory()
    };
    let parts = Vec::from_iter([entries, term, vote].into_iter().flatten());
    if parts.is_empty() {
        return None;
    }

    let words = html! {
        <p class="remark unwritten">
            <b>{ texts.only_in_memory() }</b><b class="short">{ short }</b><small>{ " " }{ list(&parts, texts.lang()) }</small>
        </p>
    };
    let mark = RemarkMark::Hatched(log.hard_state.current_term);
    Some(LogRemark::new(mark, short, words))
}
