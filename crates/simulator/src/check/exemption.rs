//! The faults and settings with which Raft does not promise that a cluster works, in all languages.

use flotilla_raft::{NodeId, Span};
use flotilla_text::i18n::catalogue;

catalogue! {
    /// The reason why liveness cannot be judged at the end of a run. `to_string()` returns the English text.
    ///
    /// The command line prints it after "liveness not judged:", so it has no capital and no full stop.
    pub enum LivenessExemption {
        Chaos: "random faults are still on";
        Load: "the load is still running";
        Down(server: NodeId): "{server} is down, and no connected group of the others can elect a leader";
        Paused(server: NodeId): "{server} is paused, and no connected group of the others can elect a leader";
        Unsafe: "safety is violated, and some servers are down, paused or cannot reach each other";
        DiskHangs(server: NodeId): "the disk of {server} hangs";
        Cut(from: NodeId, to: NodeId): "the link from {from} to {to} is cut";
        Intermittent(from: NodeId, to: NodeId): "the link from {from} to {to} is intermittent";
        Lossy: "the network loses messages";
        SlowElections(round: Span, timeout: Span):
            "the slowest link and the slowest disk, each counted twice, add up to {round}, and an election timeout can be as short as {timeout}";
        SlowHeartbeats(heartbeat: Span, way: Span, timeout: Span):
            "a heartbeat comes every {heartbeat} and takes up to {way}, and an election timeout can be as short as {timeout}";
        EqualTimeouts(spread: Span, round: Span):
            "a server's election timeout varies by only {spread}, while the slowest link and the slowest disk, each counted twice, add up to {round}";
        ImpatientProxy(patience: Span, timeout: Span):
            "the proxy waits {patience} for a reply, less than an election timeout of {timeout}";
        FarClients(patience: Span, answer: Span): "the proxy waits {patience} for a reply, but a reply can take {answer}";
        ShortSessions(timeout: Span, answer: Span): "a session expires after {timeout}, and a reply can take {answer}";
        ManualTimeouts: "servers time out only by hand";
        Disrupted(server: NodeId): "{server} does not know that it was removed, and its elections disrupt the others (dissertation §4.2.3)";
    }
}
