//! The texts of the table of logs.

use flotilla_raft::Term;
use flotilla_text::i18n::catalogue;

/// An entry's progress on one server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct EntryState {
    pub(crate) durable: bool,
    pub(crate) committed: bool,
    pub(crate) applied: bool,
}

impl EntryState {
    pub(crate) const STORED: Self = Self {
        durable: true,
        committed: false,
        applied: false,
    };
}

catalogue! {
    pub(crate) LogsTexts {
        /// The next two stand under the time at which a follower's confirmation reached the leader. Keep them short.
        makes_majority: "majority" as "reached";
        is_needless: "not needed";
        time_is: "The time from the leader's append until it had this server's confirmation.";
        /// The heading above words such as "voter".
        label: "Part in this card";
        title: "Logs";
        twin_title: "Logs of the second run";
        /// The heading of the row of indices.
        index: "Index";
        /// After the title, on the first screen. At most 30 letters.
        log_is: "every write, in order";
        /// In the place of a log or a store. At most 8 letters.
        is_empty: "empty";
        /// The line under the table, after a filled entry.
        key_filled: "committed" as "key";
        /// After an outlined entry. It means "not yet committed".
        key_outlined: "not yet, as far as this server knows";
        /// After the digit of an entry.
        key_term: "term" as "key";
        /// After a hatched entry, and beside a log that has some. Keep it short.
        only_in_memory: "only in memory";
        /// Beside the log of a server that is down, and above the variables that survive a crash. Keep it short.
        on_disk: "on disk";
        /// The same where the list has no room. At most 9 letters in each of two lines.
        log_on_disk: "log on disk";
        /// Parts of a list after "on disk".
        kept_snapshot: "the snapshot";
        kept_log: "this log";
        kept_term(term: Term): "term {term}";
        kept_vote(candidate: &str): "vote for {candidate}";
        /// A part of a list after "only in memory". `indices` is "2" or "2–3".
        unwritten_entries(indices: &str, count: usize): "entry {indices}" | "entries {indices}" for count;
        /// The next two replace "only in memory" in a narrow table, if the log itself is on disk. Keep them short.
        term_in_memory: "term only in memory";
        vote_in_memory: "vote only in memory";
        /// Beside a server that is down. Keep it short.
        empty_disk: "empty disk";
        /// Above commitIndex. At most 10 letters.
        in_memory: "in memory";
        /// Above matchIndex and nextIndex, here and below. At most 12 letters.
        view_of(leader: &str): "{leader}'s view";
        no_leader: "no leader";
        /// Under a value that is only in memory. At most 9 letters.
        disk_has(value: &str): "disk: {value}";
        /// At the top of the line that follows the entries that are only declared committed.
        declared_columns: "only declared";
        declared_means: "A server has declared these entries committed, but the run does not show that they are.";
        /// In the place of an entry that a message is bringing. Keep it short.
        on_its_way: "on its way";
        /// The servers whose copies of an entry a leader counts.
        copies(stored: usize, servers: usize): "{stored} of {servers}";
        needs(majority: usize): "needs {majority}";
        /// Under that count, once it is a majority. At most 12 letters.
        is_committed: "committed" as "after a count";
        /// Beside the log of a follower whose confirmation the leader has, here and below. Keep both short.
        is_counted: "counted";
        reply_on_its_way: "reply on its way";
        /// The servers whose slow disks are still writing the entry. At most 15 letters.
        await_disks(count: usize): "{count} awaits disk" | "{count} await disks" for count;
        /// Under the table on the first screen, here and below. At most 110 letters.
        row_is: "A log lists the writes. A committed write is final. The store is the data after the committed writes.";
        no_op_is(term: Term): "A new leader begins with a no-op, an entry without a write. The {term} is its term: the number of its election.";
        /// The last line of a table that has left these servers out. At most 40 letters besides their names.
        folded_rows(servers: &str): "{servers}: the same as a log above";
        copies_are: "The copies that the leader counts: its own, and those that followers have confirmed.";
        doomed: "will be overwritten";
        other_committed(index: u64): "Another entry {index} is committed";
        /// Beside the first attempt of a write whose retry is saved. Keep it short.
        old_copy: "old copy";
        retry_saved: "The retry is saved";
        beside: "Beside the logs";
        stores: "Stores" as "noun";
        store_is: "The keys and values that the server has made of its applied entries";
        /// Above empty stores. At most 17 letters.
        committed_data: "committed data";
        /// This and the next text stand in two rows of a table. Keep them short.
        stores_are_emptied: "A crash emptied the stores.";
        stores_refill: "The next commit refills them from the logs.";
        /// In the place of the store of a server that is down. At most 18 letters in each of two lines.
        store_is_lost: "store lost: it was only in memory";
        /// The same for a narrow column. Each word has a line, with at most 8 letters.
        store_is_lost_short: "store lost";
        store_is_volatile: "The store is volatile. The server rebuilds it after a restart.";
        open_stores: "Show all keys and values";
        store_differs: "Differs from the store that has applied the most entries";
        was_read: "Your read got its value here";
        sent_ahead: "+n: so many entries are sent ahead (pipelining), but not confirmed";
        /// `indices` is a range such as "1–3".
        snapshot_of(indices: &str): "snapshot {indices}";
        river: "Partition: no server hears the other side";
        river_preview: "Preview: this cut is not made yet";
        about(name: &str): "Show the card of {name}";
        jump: "Jump to the last entry";
        empty: "no entries yet";
        leads: "leader";
        down: "down";
        /// On the entry that adds them. Keep it short.
        learners(servers: &str, count: usize): "{servers} learner" | "{servers} learners" for count;
        configuration: "config";
        snapshot: "snapshot";
        entry_of(index: u64, term: u64, command: &str): "index {index}, term {term}, {command}";
        committed: "known to be committed";
        applied: "applied";
        suspect: "involved in the reported problem";
        retry: "a retry, which takes effect only once";
        stranded: "leader that cannot commit";
        differs: "differs";
        follows_conflict: "follows a conflicting entry";
        go_to: "Go to index";
        /// `indices` is a range such as "4–52", here and below.
        unfold(indices: &str): "Unfold the entries {indices}";
        stretch(indices: &str, term: Term): "entries {indices}, term {term}";
        stretches(indices: &str, lowest: Term, highest: Term): "entries {indices}, terms {lowest} to {highest}";
    }
}
