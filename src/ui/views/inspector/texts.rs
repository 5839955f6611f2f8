//! The texts of the inspector and the card.

use flotilla_raft::{LogIndex, Term};
use flotilla_text::i18n::catalogue;
use flotilla_timeline::inspect::{GroupName, MissingMessage};

catalogue! {
    pub(crate) InspectorTexts {
        title: "Server";
        who_leads: "The leader";
        unsent: "This message has not been sent yet.";
        /// "It" is a message.
        arrived(at: &str): "It arrived at {at}.";
        gone: "It does not exist at this moment.";
        /// The label of the server to which a client has sent its operation itself.
        sent_to: "sent straight to";
        inspect: "Inspect";
        caption: "Why";
        copy: "Copy as JSON";
        copied: "Copied";
        copy_yourself: "The browser did not allow copying. Copy the text from here:";
        node(name: &str): "Server {name}";
        entry(server: &str, index: LogIndex): "Entry {index} of {server}";
        message(id: u64): "Message {id}";
        some_message: "Message";
        operation: "Operation";
        votes: "Votes";
        changed: "What the last event changed";
        nothing_changed: "Nothing on this server.";
        all_fields: "All fields of this implementation";
        choose_server: "Server to inspect";
        rpc(name: &str): "{name} RPC";
        arguments: "Arguments";
        reply: "Reply";
        in_flight: "in flight";
        has_arrived: "arrived";
        is_lost: "lost" as "one message";
        no_entries: "empty";
        more_entries(count: usize): "and {count} more";
        bytes(count: usize): "{count} byte" | "{count} bytes" for count;
        before: "before";
        after: "after";
        field: "Field";
        stored: "stored";
        durable: "on disk";
        learned: "knows it is committed";
        applied: "applied";
        proposed_by(server: &str, at: &str): "Proposed by {server} at {at}.";
        committed_by(server: &str, at: &str): "Committed at {at}. {server} was the first to learn of the commit.";
        looking: "Searching the run…";
        other_term(term: Term): "a different entry, from term {term}";
        yes: "yes";
        no: "no";
        none: "none";
        go: "Go there";
        at_start: "the start of the run";
    }
}

catalogue! {
    pub(crate) fn InspectorTexts::heading(GroupName) {
        Persistent: "Persistent state";
        Volatile: "Volatile state";
        Leader: "Leader state";
        Role: "Role";
        Disk: "On disk";
        Timers: "Clock and timers";
        Snapshot: "Snapshot";
        Configuration: "Configuration";
        Lease: "Lease";
        Requests: "Pending requests";
        Machine: "State machine";
        Message: "Message";
        Body: "Contents";
        Transit: "Delivery";
        Entry: "Entry";
        Copies: "Replication";
        Operation: "Request";
        Outcome: "Outcome";
    }
}

catalogue! {
    /// Follows the word "Arguments" or "Reply".
    pub(crate) fn InspectorTexts::missing(MissingMessage) {
        Searching: "Searching the run…";
        Unrecorded: "Unknown: the trace does not say which messages belong together.";
        Ambiguous: "Unknown: several requests were waiting for a reply at once.";
        OneWay: "This request has no reply.";
        RequestInFlight: "None yet: the request has not arrived.";
        RequestLost: "None: the request was lost.";
        Pending: "None yet: the receiver has not sent one.";
        Crashed: "None: the receiver crashed first.";
    }
}
