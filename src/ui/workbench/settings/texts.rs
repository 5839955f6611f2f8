//! The texts of *Settings*.

use flotilla_app::settings::StartingPoint;
use flotilla_raft::Span;
use flotilla_simulator::scenario::settings::SettingsSubject;
use flotilla_simulator::sim::ReadMode;
use flotilla_text::i18n::catalogue;

use crate::ui::widgets::text::Decimal;

catalogue! {
    pub(crate) SettingsTexts {
        title: "Settings";
        close: "Close the settings";
        start_again: "Start again";
        start_with: "Start a new run with:";
        these_start: "A change of these starts a new run:";
        nodes: "Servers";
        seed: "Seed";
        /// Beside the seed. Keep it short.
        random: "Random" as "seed";
        random_seed: "Random seed";
        seed_hint: "The same seed gives the same run.";
        kept_rules(rules: &str): "This run has changed rules: {rules}. “Defaults” restores Raft's.";
        by_hand_hint: "No server times out until you press “Time out” on it.";
        late_heartbeats(timeout: Span): "Followers can time out between two heartbeats. Choose much less than {timeout}.";
        /// Stands before the choice "the presumed leader" or "followers".
        read_from: "Send reads to";
        to_leader: "the presumed leader" as "target of reads";
        to_followers: "followers" as "target of reads";
        follower_reads: "A follower checks with the leader first, so its reply is not stale. For a stale read, choose “local, may be stale” below.";
        one_link: "Change a single link…";
        only_inside_regions: "This latency holds inside each region. To change the latency between two regions, click their line.";
        /// Beside the title of a section, here and below. Keep it short.
        by_hand: "by hand" as "timeouts";
        heartbeat(interval: Span): "heartbeat {interval}";
        retry_by_hand: "retry by hand";
        retry_by_themselves: "retry by themselves";
        read_at_leader: "read at the presumed leader";
        read_at_followers: "read at followers";
        no_loss: "no loss";
        loss(percent: Decimal): "loss {percent} %";
        sync(duration: &str): "sync {duration}";
        no_snapshots: "no snapshots";
        snapshots: "automatic snapshots";
        batch(entries: usize): "entries per message: {entries}";
        off: "off" as "load and random faults";
    }
}

catalogue! {
    pub(crate) fn SettingsTexts::subject(SettingsSubject) {
        Elections: "Elections";
        Clients: "Clients";
        Network: "Network";
        Storage: "Disk and log";
        Replication: "Replication";
        Activities: "Load and random faults";
    }
}

catalogue! {
    /// The four share one row, and each has two lines. Keep them short.
    pub(crate) fn SettingsTexts::point(StartingPoint) {
        Defaults: "Defaults";
        Three: "3 servers and a proxy";
        FigureTwo: "Figure 2 only";
        Regions: "Three regions";
    }
}

catalogue! {
    pub(crate) fn SettingsTexts::about(StartingPoint) {
        Defaults: "Starts five servers with the usual settings and Raft's own rules.";
        Three: "The proxy finds the leader, retries by itself, and reads from followers.";
        FigureTwo: "Starts the basic Raft of the paper: without no-op entries, without skipping a term after a rejection, and with reads through the log.";
        Regions: "The latencies are examples. The timers are etcd's defaults.";
    }
}

catalogue! {
    /// The way in which a server serves a read.
    pub(crate) fn SettingsTexts::read_mode(ReadMode) {
        Log: "through the log";
        ReadIndex: "with ReadIndex";
        Lease: "with a lease";
        Local: "local, may be stale";
    }
}
