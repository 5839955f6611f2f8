//! The texts of the metrics.

use flotilla_raft::{MessageKind, Term};
use flotilla_simulator::metrics::Total;
use flotilla_text::i18n::catalogue;

catalogue! {
    pub(crate) MetricsTexts {
        title: "Metrics";
        hint:
            "Point at an interval, or choose one with the arrow keys, to read its values. The leader, the lag, the pending operations and the logs are those at its end. Click or press Enter to go there. Zoom with + and −, and drag to move.";
        empty: "Nothing has happened yet. Press Play to see the plots grow.";
        reading: "Selected time";
        stretch(start: &str, end: &str): "{start} to {end}";
        /// A screen reader says this, and then the values of each plot.
        spoken_stretch(start: &str, end: &str): "From {start} to {end}.";
        spoken_values(plot: &str, values: &str): "{plot}: {values}.";
        leader: "Leader";
        leads(server: &str, term: Term): "{server}, term {term}";
        nobody: "no leader";
        stood_still: "The cluster had an outage.";
        never_stood_still: "The cluster had no outage after its first election.";
        never_led(duration: &str): "In {duration}, no leader has been elected, so nothing could be committed.";
        still_stuck: "This has not ended yet.";
        skipped_in_all(count: usize):
            "The load skipped {count} operation, because too many were waiting."
            | "The load skipped {count} operations, because too many were waiting." for count;
        /// Operations of a load.
        skipped(count: usize): "{count} skipped" | "{count} skipped" for count;
        /// Operations of clients.
        failed(count: usize): "{count} failed" | "{count} failed" for count;
        stood_still_once(duration: &str): "The cluster had one outage, of {duration}.";
        /// The count is at least 2.
        stood_still_often(duration: &str, count: usize): "The cluster had {count} outages, {duration} in all.";
        per_second(number: &str): "{number} a second";
        /// A number of writes: "1 in 20 ms".
        within(number: &str, duration: &str): "{number} in {duration}";
        shaded: "Red bands are outages: writes could not be committed, or reads could not be confirmed. Click or tap a moment to go there.";
        no_load: "A steady load shows what a fault costs.";
        saved: "Writes confirmed";
        wait: "Slowest reply to a client";
        without_result(count: usize): "{count} has no result" | "{count} have no result" for count;
        lag: "The slowest follower lacks";
        entries(count: usize): "{count} entry" | "{count} entries" for count;
        waiting: "Pending operations";
        commit: "Commit latency, ms";
        operation: "Client latency, ms";
        median: "p50";
        p99: "p99";
        longest: "longest";
        shortest: "shortest";
        committed: "Entries committed per second";
        messages(kind: MessageKind): "{kind} per second";
        lost: "Messages lost per second";
        logs: "Length of the logs";
        coming: "Counting…";
        totals(time: &str): "Totals up to {time}";
        copy: "Copy as CSV";
        copied: "Copied";
        not_copied: "The browser did not allow copying.";
        of_kind: "Messages";
        sent: "sent";
        delivered: "delivered";
        gone: "lost" as "several messages";
        all: "all";
        without: "Time in outages";
    }
}

catalogue! {
    pub(crate) fn MetricsTexts::total(Total) {
        Elections: "Elections started";
        Leaders: "Elections won";
        Committed: "Entries committed";
        EntriesSent: "Entries sent, including retries";
        SnapshotsTaken: "Snapshots taken";
        SnapshotsInstalled: "Snapshots installed";
        SnapshotBytes: "Bytes of snapshots sent";
        Doubled: "Messages duplicated by the network";
        Ok: "Operations that succeeded";
        Failed: "Operations that failed";
        Unknown: "Operations with an unknown outcome";
        Waiting: "Pending operations";
        Skipped: "Operations that the load skipped";
    }
}
