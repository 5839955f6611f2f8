//! Corrects the kind of a request where the rest of the run says more than its own line.

use std::collections::{HashMap, HashSet};

use super::line::{Event, LineContent, RecordedRequest, RecordingLine, ServerEvent, term};

/// An RPC of the program's own design may have the fields of one of the paper. So a method without a telling name keeps
/// its kind only if its first call fits: an election opens the run, and a leader has asked for votes and has no rival.
pub(super) fn mark_doubtful(lines: &mut [RecordingLine<'_>]) {
    let mut is_certain = HashMap::new();
    let mut senders = HashSet::new();
    let mut leaders = HashMap::new();
    for line in lines {
        let Event::Server(from, ServerEvent::Call(_, request)) = &mut line.event else {
            continue;
        };
        let has_sent = !senders.insert(*from);
        let fits = match request.body {
            LineContent::Vote(_) if !request.is_ahead => is_certain.is_empty(),
            LineContent::Vote(_) | LineContent::PreVote(_) | LineContent::Other => continue,
            LineContent::Append { .. } | LineContent::Snapshot(..) | LineContent::Heartbeat => {
                has_sent
                    && leaders
                        .get(&request.term)
                        .is_none_or(|leader| *leader == *from)
            }
        };

        let method = is_certain.entry(request.method);
        if !*method.or_insert_with(|| fits || has_telling_name(request)) {
            request.body = LineContent::Other;
            request.snapshot = None;
        } else if request.body.is_of_leader() {
            leaders.insert(request.term, *from);
        }
    }
}

fn has_telling_name(request: &RecordedRequest<'_>) -> bool {
    let name = request.method.to_ascii_lowercase();
    let has_any = |words: &[&str]| words.iter().any(|word| name.contains(word));
    let names_kind = if request.body.is_vote() {
        name.contains("vote")
    } else {
        has_any(&["append", "heartbeat", "snap"])
    };
    names_kind && !has_any(&["ack", "reply", "resp", "result", "done"])
}

/// A PreVote has a term that its sender has not reached. If it is sent late, it shows only in the voter,
/// which answers it and stays in an earlier term.
pub(super) fn mark_pre_votes(lines: &mut [RecordingLine<'_>]) {
    let mut terms = HashMap::new();
    let mut voters_terms = HashMap::new();
    let mut votes = Vec::new();
    let mut leaders_term = None;
    for line in lines {
        let Event::Server(server, event) = &mut line.event else {
            continue;
        };
        match event {
            ServerEvent::State(update) => terms.extend(update.term.map(|new| (*server, term(new)))),
            ServerEvent::End(id, reply, _) if reply.granted.or(reply.agrees) == Some(true) => {
                voters_terms.extend(terms.get(server).map(|term| (*id, *term)));
            }
            ServerEvent::Call(id, request) => match request.body {
                LineContent::Vote(last) => votes.push((*id, last, request)),
                LineContent::Append { .. } | LineContent::Heartbeat => {
                    leaders_term = leaders_term.or(Some(request.term))
                }
                _ => {}
            },
            _ => {}
        }
    }

    let has_pre_votes = votes.iter().any(|(.., request)| request.is_ahead);
    // Without a real election before the first leader, the field for the term is wrong.
    let has_election = votes.iter().any(|(.., request)| {
        !request.is_ahead && leaders_term.is_none_or(|term| term == request.term)
    });
    if !(has_pre_votes && has_election) {
        return;
    }

    for (id, last, request) in votes {
        if request.is_ahead || voters_terms.get(&id).is_some_and(|own| *own < request.term) {
            request.body = LineContent::PreVote(last);
        }
    }
}
