//! The texts of *What if…*.

use flotilla_app::session::Session;
use flotilla_app::what_if::{ComparedSide, Differing, MetRole, RunChange, RunComparison, Surprise};
use flotilla_explain::wording::{Rounded, text_with_values};
use flotilla_raft::{NodeId, Span};
use flotilla_rules::ChangedRule;
use flotilla_simulator::scenario::Step;
use flotilla_simulator::scenario::settings::of_table;
use flotilla_simulator::sim::{ReadMode, SpanRange};
use flotilla_text::i18n::catalogue;
use flotilla_timeline::Branch;

use crate::ui::views::branches::name_of;
use crate::ui::views::branches::texts::BranchesTexts;

catalogue! {
    pub(crate) WhatIfTexts {
        title: "What if…";
        choose: "Repeat the same actions with one change";
        choose_other: "Choose another change";
        settings: "Another setting";
        actions: "Without an action";
        no_actions: "This run has no actions yet. Crash a server or cut the network in the lab, and ask again.";
        branches: "Another branch";
        rules: "Which rules does this run need?";
        trying(tried: usize, all: usize): "Repeating the actions with each changed rule: {tried} of {all}";
        stopped_trying(tried: usize, all: usize): "Stopped after {tried} of {all} changes.";
        try_rest: "Try the rest";
        press_rule(time: &str): "Press a rule to see the run without it, up to {time}.";
        needs_none(time: &str): "Up to {time}, no rule stands out. Try a run with more faults and writes.";
        loses_no_write: "Flotilla found no rule whose absence loses a saved write in this run.";
        /// A link to the place "Rules".
        to_rules: "See in Rules why Raft needs each rule";
        only_this_run: "This is one run, and it proves nothing about others: a change that is harmless here may break another run.";
        floods(change: &str): "With the change “{change}”, the servers send too many messages to finish the run.";
        further_rules(count: usize): "{count} more rule" | "{count} more rules" for count;
        basic_rules(count: usize): "{count} rule that any run needs" | "{count} rules that any run needs" for count;
        all_changes: "All changes to the rules";
        /// `extension` is "PreVote" or "CheckQuorum".
        with(extension: &str): "With {extension}";
        without(extension: &str): "Without {extension}";
        with_no_ops: "With no-ops";
        without_no_ops: "Without no-ops";
        log_reads: "With reads through the log";
        local_reads: "With local reads";
        lease_reads: "With reads under a lease";
        timeouts(range: SpanRange): "With election timeouts of {range}";
        /// `setting` is a label in the panel "Settings".
        usual(setting: &str): "With “{setting}” at its default";
        rafts_rules: "With Raft's rules";
        /// `action` is a label such as "crash S1", here and below.
        without_action(action: &str, time: &str): "Without “{action}” at {time}";
        branch(name: &str): "The branch “{name}”";
        your_run: "Your run";
        shared_run: "The original run";
        changed_run: "With the change" as "title of a run";
        other_branch: "The other branch";
        go_on: "Continue with this run";
        /// Opens a menu with the next four items.
        go_on_with: "Continue…" as "comparison";
        go_on_with_original: "Continue with the original run";
        go_on_with_changed: "Continue with the changed run";
        present_original: "Present the original run";
        present_changed: "Present the changed run";
        comparing: "Comparing the runs";
        checking_timing: "Checking whether the result depends on timing";
        stopped: "The comparison stopped before the end of the runs.";
        resume: "Compare the rest";
        leaders_differ(time: &str): "From {time} on, the runs differ in who leads.";
        term_differs(time: &str, server: NodeId): "From {time} on, the term of {server} differs.";
        log_differs(time: &str, server: NodeId): "From {time} on, the log of {server} differs.";
        no_difference(time: &str, span: Span): "From the first action to {time}, no term, leader or log differs for {span} or more.";
        one_seed: "One seed is only an example: another may end differently.";
        leaders_by_chance: "The leaders and terms differ only by timing, not because of this change.";
        surprises: "Actions that fare differently";
        action(action: &str, time: &str): "“{action}” at {time}";
        impossible(reason: &str): "It is impossible here. {reason}";
        possible: "It is possible only here.";
        leads_here(server: NodeId): "At that time, {server} was a leader only in this run.";
        follows_here(server: NodeId): "In this run, {server} was up at that time, and was not a leader.";
        paused_here(server: NodeId): "At that time, {server} was paused only in this run.";
        down_here(server: NodeId): "At that time, {server} was down only in this run.";
        other_request(request: &str): "Here, it retries “{request}”.";
        needless_retry(request: &str): "Here, “{request}” already has its reply, so there is nothing to retry.";
        nothing_to_retry: "Here, there is no such write to retry.";
        /// The title of a table, whose rows are the next texts.
        figures(time: &str): "Up to {time}";
        highest_term: "Highest term";
        standstill: "Time in outages";
        standstill_is: "The time in which writes could not be committed, or reads could not be confirmed, up to the playhead";
        saved: "Writes saved";
    }
}

impl WhatIfTexts {
    pub(super) fn title_of(self, what_if: &RunComparison, side: ComparedSide) -> &'static str {
        let change = what_if.changed.as_ref().map(|changed| changed.change);
        match side {
            ComparedSide::Original if what_if.is_shared() => self.shared_run(),
            ComparedSide::Original => self.your_run(),
            ComparedSide::Changed if matches!(change, Some(RunChange::Branch(_))) => {
                self.other_branch()
            }
            ComparedSide::Changed => self.changed_run(),
        }
    }

    /// The name of the run that has this change.
    pub(super) fn change(self, change: RunChange, original: &Session) -> String {
        let lang = self.lang();
        match change {
            RunChange::PreVote(true) => self.with("PreVote"),
            RunChange::PreVote(false) => self.without("PreVote"),
            RunChange::CheckQuorum(true) => self.with("CheckQuorum"),
            RunChange::CheckQuorum(false) => self.without("CheckQuorum"),
            RunChange::NoOps(true) => self.with_no_ops().to_owned(),
            RunChange::NoOps(false) => self.without_no_ops().to_owned(),
            RunChange::Reads(ReadMode::ReadIndex) => self.with("ReadIndex"),
            RunChange::Reads(ReadMode::Log) => self.log_reads().to_owned(),
            RunChange::Reads(ReadMode::Local) => self.local_reads().to_owned(),
            RunChange::Reads(ReadMode::Lease) => self.lease_reads().to_owned(),
            RunChange::ElectionTimeout(range) => self.timeouts(in_whole_millis(range)),
            RunChange::Usual { table, key } => {
                let setting = of_table(table).find(|setting| setting.key == key);
                self.usual(setting.map_or(key, |setting| setting.name(lang)))
            }
            RunChange::Rule(rule) => ChangedRule::of(rule, lang).title,
            RunChange::RaftsRules => self.rafts_rules().to_owned(),
            RunChange::Without(position) => original.timeline(|timeline| {
                let step = &timeline.branch().script().steps[position];
                self.without_action(
                    &self.action_name(step, timeline.branch()),
                    &step.at.rounded_in(lang),
                )
            }),
            RunChange::Branch(position) => self.branch(&self.branch_name(position, original)),
        }
    }

    fn branch_name(self, position: usize, original: &Session) -> String {
        let branch = &original.time().branches[position];
        name_of(&branch.name, BranchesTexts::new(self.lang()))
    }

    pub(super) fn difference(self, differing: Differing, time: &str) -> String {
        match differing {
            Differing::Leader => self.leaders_differ(time),
            Differing::Term(server) => self.term_differs(time, server),
            Differing::Log(server) => self.log_differs(time, server),
        }
    }

    pub(super) fn step(self, step: &Step, original: &Session) -> String {
        let name = original.timeline(|timeline| self.action_name(step, timeline.branch()));
        self.action(&name, &step.at.rounded_in(self.lang()))
    }

    /// An action at a client has the name that the `original` run gives it.
    fn action_name(self, step: &Step, original: &Branch) -> String {
        let mut steps = original.script().steps.iter();
        let position = steps.position(|own| own.at == step.at && own.verb == step.verb);
        match position.and_then(|position| original.deed_of(position)) {
            Some(deed) => deed.text(self.lang()),
            None => text_with_values(&step.verb, self.lang()),
        }
    }

    pub(super) fn surprise(self, surprise: &Surprise) -> String {
        match *surprise {
            Surprise::Impossible(ref obstacle) => self.impossible(&obstacle.say(self.lang())),
            Surprise::Possible => self.possible().to_owned(),
            Surprise::OtherRole(server, MetRole::Leader) => self.leads_here(server),
            Surprise::OtherRole(server, MetRole::NotLeader) => self.follows_here(server),
            Surprise::OtherRole(server, MetRole::Paused) => self.paused_here(server),
            Surprise::OtherRole(server, MetRole::Down) => self.down_here(server),
            Surprise::NeedlessRetry(ref write) => self.needless_retry(&write.text(self.lang())),
            Surprise::NothingToRetry => self.nothing_to_retry().to_owned(),
            Surprise::OtherRequest(ref operation) => {
                self.other_request(&operation.text(self.lang()))
            }
        }
    }
}

/// A third of a timeout would otherwise read "166.666 ms".
fn in_whole_millis(range: SpanRange) -> SpanRange {
    let rounded = |span: Span| Span::from_millis((span.as_micros() + 500) / 1_000);
    SpanRange::new(rounded(range.low()), rounded(range.high())).unwrap_or(range)
}
