//! The texts of the tab *Timers*.

use flotilla_raft::NodeId;
use flotilla_simulator::sim::SpanRange;
use flotilla_text::i18n::catalogue;

catalogue! {
    pub(super) TimersTexts {
        heading: "Election timer";
        /// Above the line that marks the present time.
        now: "now";
        /// The heading above the names of candidates. It has two lines of 9 letters.
        would_vote: "would vote for";
        /// Under "would vote for". At most 8 letters.
        itself: "itself";
        hint: "Drag the end of a bar, and see who would win.";
        /// A link to the settings. `range` is "150–300 ms".
        timeouts(range: SpanRange): "Timeouts: {range}";

        /// In the place of a timer, here and below. Keep these short.
        leads: "the leader has no timer";
        down: "down";
        paused: "paused";
        no_voter: "not a voter";
        by_hand: "timeouts by hand";
        time_out: "Time out";

        handle(server: NodeId): "Election timeout of {server}";
        keys: "The arrow keys change it, faster with Shift. Enter confirms, and Escape cancels.";
        field(server: NodeId): "Election timeout of {server}, in milliseconds";
        /// After a new length. `length` is the old one.
        was(length: &str): "was {length}";
        out_of_range(min: u64, max: u64): "Type a whole number of milliseconds from {min} to {max}.";
        /// Beside a timer. Keep it short.
        soon_reset: "a message will reset it";
        /// The same for a narrow table.
        soon_reset_short: "resets soon";
        step: "Step";
        /// After the sample of a mark. Keep it short.
        request: "RequestVote arrives";
        /// Above the mark of a RequestVote. Keep it short.
        request_from(candidate: NodeId): "from {candidate}";
        gets_request(candidate: NodeId): "The RequestVote of {candidate} would arrive here";

        strip(server: NodeId): "The outcome for each timeout of {server}";
        /// On a part of the strip, here and below. Keep these short.
        wins(server: NodeId): "{server} wins";
        stays(server: NodeId): "{server} stays";
        split_vote: "split vote";
        no_winner: "no winner";
        unknown: "unknown";
        /// `outcome` is one of the words above.
        at_most(length: u64, outcome: &str): "≤ {length} ms: {outcome}";
        at_least(length: u64, outcome: &str): "≥ {length} ms: {outcome}";
        between(lengths: &str, outcome: &str): "{lengths} ms: {outcome}";
        always(outcome: &str): "at any length: {outcome}";
    }
}
