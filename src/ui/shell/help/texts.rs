//! The texts of the help: the keys and the legend.

use flotilla_text::i18n::catalogue;

catalogue! {
    pub(crate) HelpTexts {
        show_key: "Explain the marks in the picture, beside the logs";
        answers: "Choose an answer in a lesson";
        title: "Help";
        keys: "Keys" as "keyboard";
        legend: "Legend";
        glossary: "Glossary";
        space_key: "Space";
        ends_keys: "Home End";
        stops_keys: "PageUp PageDown";
        space: "Play or pause";
        hop: "Step back or forward to the next stop";
        write: "Write the key and the value of the form";
        crash: "Crash the leader";
        restart: "Restart all servers that are down";
        step: "Go one event back or forward";
        jump: "Go to the previous or next important event";
        ends: "Go to the start or the end of the run";
        until: "Repeat the last “Run until…” (default: until a leader is elected)";
        diagram: "Switch between the cluster and the space-time diagram";
        stops: "In a presentation: go to the previous or next stop";
        undo: "Undo: remove your last action";
        redo: "Redo: bring it back";
        menu: "Open the menu of the server that has the focus";
        help: "Open this help";
        escape: "Close a menu or dialog, or stop a search";
        tab: "Go to the next control; the arrow keys move within tabs, menus and sliders";
        shortcuts: "Single-key shortcuts (Space b s w c r , . p n u d / ? 1–5)";
        nodes: "Servers";
        nodes_hint: "The colour shows the term. Each server's log is a row of the table.";
        messages: "Messages";
        marks: "The table of logs";
        stored: "stored on this server";
        volatile: "not yet on disk";
        committed: "the server knows that it is committed";
        applied: "applied to the state machine";
        committed_fact: "above the columns: these entries are committed, even if a server does not know it yet";
        compared: "A server has just compared the framed entries. The line under the logs says the result, and leads to its explanation.";
        just_deleted: "The server has just deleted this entry. The next step shows what has taken its place.";
        no_op: "a no-op entry: it has no command, and begins the term of a leader";
        members: "a new configuration: + gives a server a vote, − removes it, and a learner gets the log but has no vote";
        retry: "a retry: the request takes effect only once";
        conflicts: "conflicts with the committed entry or with the leader's entry";
        snapshot: "discarded: a snapshot covers the log up to here";
        leads: "the server is a leader";
        is_down: "the server is down";
        fold: "several entries, folded: press to open them";
        commit: "commitIndex: the server knows that the entries up to here are committed";
        differs: "the logs have different terms at this index";
        next: "nextIndex: the selected leader sends this entry to the server next";
        matches: "matchIndex: the selected leader knows that the logs match up to here";
        ribbon: "The ribbon";
        ribbon_hint:
            "Each server has a lane in the colour of its term. The lane is solid for a leader, thin for a candidate, and empty while the server is down. A blue wedge marks your action. A grey wedge marks a change in a server or the network. A red line marks a violation.";
    }
}
