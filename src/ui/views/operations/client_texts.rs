//! The texts about the lab's clients.

use flotilla_app::session::view::{ClientReply, ClientView};
use flotilla_simulator::sim::ClientFinding;
use flotilla_text::i18n::{catalogue, paragraph, say};

use super::texts::OperationsTexts;

catalogue! {
    pub(crate) ClientTexts {
        /// On a client in the picture, here and below. At most 17 letters.
        label(letter: &str): "client {letter}";
        /// Under a client, here and below. At most 17 letters.
        believes(server: &str): "thinks {server} leads";
        knows_no_leader: "knows no leader";
        /// In the same place, while the client knows no leader: the server that has its request. Keep it short.
        asks(server: &str): "waits for {server}";
        /// In the same place, while the proxy has the client's request. At most 11 letters.
        waits: "waits";
        /// Between the buttons "Write" and "Read", and the letters of the clients. Keep it short.
        as_client: "as client";
        choice: "The client that writes and reads";
        use_client: "Use a client here";
        lose_reply: "Lose the next reply";
        will_lose_reply: "The next reply will be lost";
        /// After the letter of a client, in the line of the requests. Keep it short.
        no_request: "no request yet";
        no_requests: "It has sent no request yet.";
        settings: "Settings of the clients…";
        library: "In a real system, a client's library or a proxy finds the leader and retries.";
    }
}

impl ClientTexts {
    pub(crate) fn name(self, client: &ClientView) -> String {
        say!(
            self.lang(),
            "Client {letter}, beside {server}",
            letter = client.letter.to_string(),
            server = client.beside
        )
    }

    pub(crate) fn send_as(self, client: &ClientView) -> String {
        say!(
            self.lang(),
            "Send as client {letter}",
            letter = client.letter.to_string()
        )
    }

    /// What the client believes, and why.
    pub(crate) fn belief(self, client: &ClientView) -> String {
        let lang = self.lang();
        let belief = match client.leader() {
            Some(server) => say!(lang, "It takes {server} for the leader.", server),
            None => say!(lang, "It does not know the leader."),
        };
        let reason = match client.belief {
            _ if let Some((server, leader)) = client.blocked_hint => say!(
                lang,
                "{server} names {leader}, but this client cannot connect to {leader}.",
                server,
                leader
            ),
            None if let Some(server) = client.asks => {
                say!(lang, "It has sent its request to {server}.", server)
            }
            Some(finding) => self.finding(finding),
            None => say!(
                lang,
                "It will send its first write to {server}.",
                server = client.beside
            ),
        };
        let proxy = client.has_proxy.then(|| {
            say!(
                lang,
                /// The sentences that follow begin with "It", which is the proxy.
                "The proxy finds the servers for this client."
            )
        });
        paragraph(proxy.into_iter().chain([belief, reason]), lang)
    }

    fn finding(self, finding: ClientFinding) -> String {
        let lang = self.lang();
        let server = finding.server();
        match finding {
            ClientFinding::Served(_) => {
                say!(lang, "{server} has executed one of its writes.", server)
            }
            ClientFinding::Hint { leader, .. } => {
                say!(lang, "{server} has pointed it to {leader}.", server, leader)
            }
            ClientFinding::UselessHint { leader, .. } => {
                say!(
                    lang,
                    "{server} named {leader}, which the client had just tried in vain.",
                    server,
                    leader
                )
            }
            ClientFinding::NoHint(_) => say!(lang, "{server} knew no leader either.", server),
            ClientFinding::Down(_) => say!(lang, "{server} refused the connection.", server),
            ClientFinding::Unreachable(_) => {
                say!(lang, "It could not connect to {server}.", server)
            }
            ClientFinding::Crashed(_) => say!(lang, "Its connection to {server} broke.", server),
            ClientFinding::SteppedDown(_) => {
                say!(lang, "{server} replied that it had stepped down.", server)
            }
            ClientFinding::Silent(_) => say!(lang, "It got no reply from {server}.", server),
        }
    }

    /// The label of a reply on the stage.
    pub(crate) fn reply(self, reply: ClientReply) -> String {
        let lang = self.lang();
        match reply {
            ClientReply::Saved => OperationsTexts::new(lang).saved().to_owned(),
            ClientReply::AlreadySaved => OperationsTexts::new(lang).already_saved().to_owned(),
            ClientReply::Value(label) => label.text(),
            ClientReply::NoValue => say!(lang, "no value"),
            ClientReply::Mismatch => say!(lang, "another value"),
            ClientReply::Hint(server) => say!(lang, "ask {server}", server),
            ClientReply::NoHint => say!(lang, "no leader known"),
            ClientReply::SteppedDown(server) => say!(lang, "{server} stepped down", server),
            ClientReply::Down => say!(lang, "no connection"),
            ClientReply::SessionExpired => say!(lang, "session expired"),
        }
    }
}
