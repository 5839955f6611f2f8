//! The texts of the network's view.

use flotilla_raft::{Span, Time};
use flotilla_text::i18n::catalogue;

use crate::ui::widgets::text::Decimal;

catalogue! {
    pub(crate) NetworkTexts {
        title: "Links" as "network";
        matrix: "Who can send to whom";
        ends: "from, to";
        link(sender: &str, receiver: &str): "{sender} to {receiver}";
        carries: "connected";
        carries_some(count: usize):
            "connected, {count} message in flight" | "connected, {count} messages in flight" for count;
        cut: "cut";
        /// The link goes down and up once in this time. Keep it short.
        intermittent(period: Span): "intermittent, {period}";
        /// Before a row of periods, such as "200 ms" and "800 ms".
        down_and_up: "Down and up every";
        make_intermittent(period: Span): "Down and up every {period}";
        hint: "A row sends to a column. Click or tap a cell to cut or change that link. A number counts the messages in flight.";
        latency: "Latency";
        loss: "Loss";
        loss_of_clients: "Clients resend lost messages, so only a loss of 100 % cuts them off.";
        takes(range: &str): "latency {range} ms";
        loses(percent: Decimal): "loss {percent} %";
        both: "Both directions";
        set: "Set";
        /// `link` is "S1 ↔ S2" or "S1 → S2", here and below.
        cut_it(link: &str): "Cut {link}";
        heal_it(link: &str): "Heal {link}";
        reset: "Use the usual settings";
        is_own: "This link has its own settings.";
        is_usual: "This link uses the usual settings.";
        delay: "Delay";
        delay_by: "Delay by";
        duplicate: "Duplicate";
        under_way(count: usize): "In flight ({count})";
        nothing: "No message is in flight.";
        arrives(time: Time): "arrives at {time}";
        deliver: "Deliver now";
        drop: "Drop";
        more(count: usize): "and {count} more";
    }
}
