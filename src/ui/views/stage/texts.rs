//! The words on the stage, and those that a screen reader says of it.

use flotilla_app::session::view::{
    Counted, NewestOperation, RoleView, Scene, SceneClient, SceneServer,
};
use flotilla_raft::{NodeId, Term, Time};
use flotilla_simulator::sim::Outcome;
use flotilla_simulator::sim::kv::{Operation, Response};
use flotilla_text::i18n::{Lang, catalogue, labelled, list, paragraph};

use super::links::LinkTexts;
use crate::ui::texts::cluster::StageText;
use crate::ui::views::operations::texts::OperationsTexts;
use crate::ui::widgets::hooks::is_touch_screen;
use crate::ui::widgets::text::Decimal;

catalogue! {
    pub(crate) SceneTexts {
        /// The voters before and after a joint change. Keep these short.
        old_group: "old group";
        new_group: "new group";
        both_groups: "in both groups";
        servers: "Servers";
        /// In a disc, under its name, before the first election. At most 8 letters.
        server: "server";
        /// A note on the first screen, here and below. Keep both short.
        ring_is_timer: "Each ring is a timer.";
        ring_runs_down: "It runs down, and at zero its server starts an election.";
        follower: "follower";
        pre_vote: "pre-vote";
        candidate: "candidate";
        leader: "leader";
        down: "down";
        paused: "paused";
        learner: "learner";
        outside: "outside";
        term(term: Term): "term {term}";
        short_term(term: Term): "t {term}";
        press_to_restart: "click to restart";
        tap_to_restart: "tap to restart";
        /// Beside a leader that cannot reach a majority. Keep it short.
        no_majority: "no majority";
        /// The same under rules that need another number of servers. Keep it short.
        cannot_commit: "cannot commit";
        /// Beside a server, while the user chooses the groups of a partition.
        side(number: usize): "side {number}";
        /// A small label beside a server.
        vote(candidate: &str): "vote: {candidate}";
        /// The servers that a candidate or a leader has counted.
        share(counted: usize, voters: usize): "{counted} of {voters}";
        /// `share` is a count such as "2 of 5", here and below. Keep these short.
        votes_are(share: &str): "{share} votes";
        pre_votes_are(share: &str): "{share} pre-votes";
        copies_are(share: &str): "{share} counted";
        replies_are(share: &str): "{share} replies";
        menu(name: &str): "Actions for {name}";
        disk: "disk hangs";
        clock(rate: Decimal): "clock ×{rate}";
        /// Beside a leader that has one, and in its bar. Keep it short.
        lease: "lease";
        /// Beside a leader. Keep it short.
        no_lease: "no lease";

        /// Beside a message, here and below.
        heartbeat: "heartbeat";
        heartbeat_leads: "heartbeat: “I still lead”";
        heartbeat_commits: "heartbeat: “committed”";
        accepted: "accepted" as "reply";
        rejected: "rejected" as "reply";
        granted: "vote granted";
        refused: "vote refused";

        client: "client";
        /// Under "client", before the first request. At most 11 letters.
        is_you: "that is you";
        named_client(name: &str): "client {name}";
        clients(count: usize): "{count} client" | "{count} clients" for count;
        /// The clients that send operations all the time. At most 11 letters.
        load: "load" as "noun";
        /// Under "load". At most 17 letters.
        sends: "keeps asking";
        /// Under "client" or "load", while a river parts the servers. Keep it short.
        reaches_all: "reaches every server";
        /// A button on a server. Keep it short.
        time_out: "Time out";
        ready: "ready";
        waiting(count: u64): "one request open" | "{count} requests open" for count;
        writes(what: &str): "writes {what} …";
        reads(key: &str): "reads {key} …";
        deletes(key: &str): "deletes {key} …";
        /// `client` is the label "client", perhaps with a name.
        client_writes(client: &str, what: &str): "{client} writes {what} …";
        /// `client` is the label "client", perhaps with a name.
        client_reads(client: &str, key: &str): "{client} reads {key} …";
        /// `client` is the label "client", perhaps with a name.
        client_deletes(client: &str, key: &str): "{client} deletes {key} …";
        saved(what: &str): "✓ {what} saved";
        deleted(key: &str): "✓ {key} deleted";
        read(key: &str, value: &str): "✓ read {key}={value}";
        absent(key: &str): "✓ {key} has no value";
        failed(what: &str): "{what} failed";
        unknown(what: &str): "no reply to {what}";

        crash(name: &str): "Click to crash {name}";
        restart(name: &str): "Click to restart {name}";
        resume(name: &str): "Click to resume {name}";
        regroup(name: &str): "Click or drag to move {name} to the other side";
        enter_crashes: "Enter: crash, restart or resume. Shift+F10: menu.";
        enter_regroups: "Enter: move to another side.";
        enter_answers: "Enter: answer with this server.";
        enter_selects: "Enter: explain this server.";
        arrows: "Arrows: other servers.";
        on_side(name: &str, side: usize): "{name}, side {side}";
        link(one: NodeId, other: NodeId): "The link between {one} and {other}";
        unsent(name: &str): "This message has not left {name} yet. If {name} crashes now, it is lost.";
        copy(what: &str, to: &str): "{what}, on its way to {to}";

        log(entries: u64, committed: u64): "Entries: {entries}, known to be committed: {committed}.";
        log_kept(entries: u64): "Its log is kept. Entries: {entries}.";
        timer(millis: u64): "Its election timer expires in {millis} ms.";
        lease_expires(millis: u64): "By its own clock, its lease expires in {millis} ms.";
        lacks_lease: "It has no lease.";
        suspect: "It is involved in the reported problem.";
        joint(old: &str, new: &str): "A decision needs a majority of {old} and a majority of {new}.";
        votes(counted: usize, needed: usize): "It has {counted} of the {needed} votes that it needs.";
        copies(counted: usize, needed: usize):
            "It counts {counted} of the {needed} copies that a commit needs.";
        replies(counted: usize, needed: usize): "It counts {counted} of the {needed} replies that a read needs.";
        stranded: "It believes that it is the leader, but reaches too few servers to commit.";
        alone: "It is isolated from all other servers.";
        group(members: &str): "Its group is {members}.";
    }
}

impl SceneTexts {
    pub(super) fn how_to_restart(self) -> &'static str {
        if is_touch_screen() {
            self.tap_to_restart()
        } else {
            self.press_to_restart()
        }
    }

    /// Returns a word that is short enough for a label.
    pub(crate) fn role(self, role: RoleView) -> &'static str {
        match role {
            RoleView::Follower => self.follower(),
            RoleView::PreCandidate { .. } => self.pre_vote(),
            RoleView::Candidate { .. } => self.candidate(),
            RoleView::Leader => self.leader(),
            RoleView::Down => self.down(),
            RoleView::Paused => self.paused(),
            RoleView::Learner => self.learner(),
            RoleView::Outside => self.outside(),
            RoleView::Unseen => StageText::Unseen.get(self.lang()),
        }
    }

    /// Returns the sentences that describe a server beyond its role and term.
    pub(super) fn spoken(self, server: &SceneServer, scene: &Scene) -> String {
        if let Some(acquaintance) = server.acquaintance {
            return list(acquaintance.notes(self.lang()), self.lang());
        }

        let node = &server.node;
        let log = match node.role {
            RoleView::Down => self.log_kept(server.last_index),
            _ => self.log(server.last_index, server.commit_index),
        };

        let counts = server.counter.into_iter().flat_map(|counter| {
            let each = counter.quorums.each();
            each.map(move |(counted, needed)| match counter.of {
                Counted::Votes => self.votes(counted, needed),
                Counted::Copies(_) => self.copies(counted, needed),
                Counted::Replies => self.replies(counted, needed),
            })
        });

        let stranded = server.is_stranded.then(|| self.stranded().to_owned());
        let group = scene.groups.iter().find(|group| group.contains(node.id));
        let group = match group {
            _ if scene.groups.len() <= 1 => None,
            Some(group) if group.len() == 1 => Some(self.alone().to_owned()),
            Some(group) => Some(self.group(&list(group.iter(), self.lang()))),
            None => None,
        };

        let blocked = scene.blocked_from(node.id);
        let blocked = (!blocked.is_empty())
            .then(|| LinkTexts::new(self.lang()).cannot_send(&list(blocked.iter(), self.lang())));

        let suspect = server.is_suspect.then(|| self.suspect().to_owned());
        let rest = |fires: Time| ((fires.0 as f64 - scene.now) / 1e3).ceil() as u64;
        let timer = server.timer.map(|(_, fires)| self.timer(rest(fires)));
        let lease = server
            .lease
            .map(|lease| match lease.left.0.div_ceil(1_000) {
                0 => self.lacks_lease().to_owned(),
                millis => self.lease_expires(millis),
            });
        let joint = scene.members.is_joint().then(|| {
            let sets = [scene.members.outgoing(), scene.members.voters()];
            let [old, new] = sets.map(|set| list(set.iter(), self.lang()));
            self.joint(&old, &new)
        });

        let state = [suspect, timer, lease, Some(log), joint]
            .into_iter()
            .flatten();
        paragraph(
            state
                .chain(counts)
                .chain(stranded)
                .chain(group)
                .chain(blocked),
            self.lang(),
        )
    }

    /// The client and its pending operation in one line.
    fn pending(self, client: &str, operation: &Operation) -> String {
        match operation {
            Operation::Get { key } => self.client_reads(client, key),
            Operation::Delete { key } => self.client_deletes(client, key),
            Operation::Put { key, value } | Operation::Cas { key, value, .. } => {
                self.client_writes(client, &format!("{key}={value}"))
            }
        }
    }

    fn operation(self, newest: &NewestOperation) -> String {
        let operation = &newest.record.operation;
        let key = &**newest.record.operation.key();
        let what = match operation {
            Operation::Put { value, .. } | Operation::Cas { value, .. } => format!("{key}={value}"),
            Operation::Get { .. } | Operation::Delete { .. } => operation.text(self.lang()),
        };
        let outcome = match (&newest.record.outcome, operation) {
            (Outcome::Pending, Operation::Get { .. }) => self.reads(key),
            (Outcome::Pending, Operation::Delete { .. }) => self.deletes(key),
            (Outcome::Pending, _) => self.writes(&what),
            (Outcome::Ok(Response::Value(Some(value))), _) => self.read(key, value),
            (Outcome::Ok(Response::Value(None)), _) => self.absent(key),
            (Outcome::Ok(_), Operation::Delete { .. }) => self.deleted(key),
            (Outcome::Ok(_), _) => self.saved(&what),
            (Outcome::Failed(_), _) => self.failed(&what),
            (Outcome::Unknown, _) => self.unknown(&what),
        };
        OperationsTexts::new(self.lang()).with_flaw(outcome, newest.flaw)
    }
}

/// The name and the state of the stand that has all clients without a place in the network.
pub(super) fn script_lines(client: &SceneClient, scene: &Scene, lang: Lang) -> [String; 2] {
    let texts = SceneTexts::new(lang);
    let newest = client
        .newest
        .as_ref()
        .filter(|newest| newest.sender.place().is_none());
    let name = match newest.and_then(|newest| newest.sender.name()) {
        _ if scene.is_under_load => texts.load().to_owned(),
        Some(name) => texts.named_client(&name),
        None => texts.client().to_owned(),
    };

    let state = match newest {
        // The list beside the stage already shows the user's requests.
        Some(newest) if !newest.sender.is_by_hand() => texts.operation(newest),
        _ if scene.groups.len() > 1 => texts.reaches_all().to_owned(),
        _ if scene.is_under_load => texts.sends().to_owned(),
        _ => texts.ready().to_owned(),
    };
    [name, state]
}

/// Returns the ways to fill the two lines of the shared seat, the fullest first. There is at least one.
pub(super) fn client_lines(client: &SceneClient, lang: Lang) -> Vec<[String; 2]> {
    let texts = SceneTexts::new(lang);
    // The lab's clients have stands of their own, and the seat must say how it differs from them.
    if client.placed.is_some() && client.ends_with_request() {
        return vec![[texts.client().to_owned(), texts.reaches_all().to_owned()]];
    }

    let Some(newest) = &client.newest else {
        return vec![match (client.clients, client.pending) {
            (0 | 1, 0) => [texts.client().to_owned(), texts.ready().to_owned()],
            (0 | 1, pending) => [texts.client().to_owned(), texts.waiting(pending)],
            (clients, pending) => [texts.clients(clients), texts.waiting(pending)],
        }];
    };

    let name = match newest.sender.name() {
        _ if client.clients == 1 => texts.client().to_owned(),
        Some(name) => texts.named_client(&name),
        None => newest.sender.label(lang),
    };
    let mut wordings = Vec::new();
    if let Some(wait) = &newest.wait {
        let title = texts.pending(&name, &newest.record.operation);
        let reasons = [wait.reason(lang)].into_iter().chain(wait.proxy_next(lang));
        wordings.push([title.clone(), list(reasons, lang)]);
        wordings.push([title, wait.reason(lang)]);
    }

    let mut title = name;
    let mut state = texts.operation(newest);
    if client.pending > u64::from(newest.record.outcome == Outcome::Pending) {
        // The count covers all clients, so it must not stand beside the name of one.
        if client.clients > 1 {
            state = labelled(&title, &state, lang);
            title = texts.clients(client.clients);
        }
        title = format!("{title} · {}", texts.waiting(client.pending));
    }
    wordings.push([title, state]);
    wordings
}
