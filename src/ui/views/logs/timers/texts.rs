//! The texts of the tab *Timers*.

use flotilla_raft::{NodeId, Term};
use flotilla_simulator::sim::SpanRange;
use flotilla_text::i18n::catalogue;

catalogue! {
    pub(super) TimersTexts {
        /// Above the bars.
        heading: "time left until each server starts an election →";
        short_heading: "time left →";
        /// The headings above the names of candidates. Each has two lines of 11 letters.
        would_vote_in(term: Term): "would vote in term {term}";
        votes_in(term: Term): "votes in term {term}";
        votes: "Votes";
        /// Above the name of a candidate, here and below. At most 13 letters.
        voted: "voted for";
        would_vote: "would vote for";
        /// In the place of a candidate's name. At most 8 letters.
        itself: "itself";

        hint: "Drag the end of a bar, and see who would win.";
        /// After the forecast.
        drag_to_change: "Drag a bar to change that.";
        last_messages(leader: NodeId): "The last messages of {leader} are still on their way.";
        /// "They" are the messages.
        will_reset: "They will reset the pale timers.";
        let_arrive: "Let them arrive";
        /// A link to the settings. `range` is "150–300 ms".
        timeouts(range: SpanRange): "Timeouts: {range}";

        /// In the place of a timer, here and below. Keep these short.
        leads: "the leader has no timer";
        down: "down";
        paused: "paused";
        no_voter: "not a voter";
        by_hand: "timeouts by hand";
        time_out: "Time out";

        handle(server: NodeId): "Time left until {server} times out";
        keys: "The arrow keys change it, faster with Shift. Enter confirms, and Escape cancels.";
        field(server: NodeId): "Milliseconds left until {server} times out";
        out_of_range(min: u64, max: u64): "Type a whole number of milliseconds from {min} to {max}.";
        /// Beside a timer. Keep it short.
        soon_reset: "a message will reset it";
        /// The same for a narrow table.
        soon_reset_short: "resets soon";
        /// Above the mark of a RequestVote. Keep it short.
        asks_first(candidate: NodeId): "{candidate} asks first";
        gets_request(candidate: NodeId): "The RequestVote of {candidate} would arrive here";

        strip(server: NodeId): "The outcome, by the time that {server} has left";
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
        always(outcome: &str): "always: {outcome}";
    }
}
