//! The texts of the space-time diagram.

use flotilla_raft::{Term, Time};
use flotilla_text::i18n::catalogue;

catalogue! {
    pub(crate) SpaceTimeTexts {
        diagram: "Space-time diagram";
        clients: "clients";
        client(letter: &str): "client {letter}";
        proxy: "proxy";
        term(term: Term): "term {term}";
        /// The state of a server, under its name.
        down: "down";
        hint: "Click or tap an event. Drag to move.";
        no_append_entries: "So far, the recording has no AppendEntries that Flotilla can read, so none is drawn.";
        nothing: "Nothing has happened yet. Press Play, and messages appear as lines between the lanes.";
        preparing: "The diagram is being prepared…";
        dense:
            "There are too many messages to draw each one. Darker areas have more messages, and red marks losses. Zoom in to see them.";
        /// `event` holds whole sentences.
        at(time: Time, event: &str): "{time}: {event}";
        /// This text and the next two follow a sentence that describes the message.
        received(sent: Time, received: Time): "Sent at {sent}, received at {received}.";
        lost(sent: Time, lost: Time): "Sent at {sent}, lost at {lost}.";
        under_way(sent: Time): "Sent at {sent}, still in flight.";
        lanes:
            "Each lane has the colour of its server's term, and is thick for a leader. A solid arrow is a request, a dashed one is a reply, and × marks a loss. A grey band stands for a time without news.";
        proxy_is: "A client with a letter has its lane under its server. Other clients may have a proxy that finds the leader for them.";
    }
}
