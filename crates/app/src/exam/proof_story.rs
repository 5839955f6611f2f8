//! Tells the run that proves an answer.

use flotilla_exam::Claim;
use flotilla_explain::wording::Rounded;
use flotilla_explain::{Explained, Run};
use flotilla_raft::Term;
use flotilla_simulator::scenario::{Advance, Scenario};
use flotilla_text::i18n::{Lang, list_with_and, say};

/// Tells the run of a proof: each leader with the votes that it had counted when it won, and when the claim is proved.
pub(super) fn story(proof: &Scenario, claim: Option<Claim>, lang: Lang) -> Vec<String> {
    let mut run = Run::of(proof.clone());
    let mut story = Vec::new();
    let mut last_won_term = Term::ZERO;
    while run.advance(proof.until) != Advance::Idle {
        if let Some(leader) = run.world().leader()
            && let Some(won) = run.witness().election(leader)
            && won.term > last_won_term
        {
            let votes = won.votes;
            last_won_term = won.term;
            story.push(say!(
                lang,
                "At {time}, {leader} wins term {term}, elected by {voters}.",
                time = won.at.rounded_in(lang),
                leader,
                term = won.term,
                voters = list_with_and(votes.nodes().iter(), lang)
            ));
        }
    }

    if let Some(claim) = claim {
        story.extend(conclusion(proof, claim, lang));
    }
    story
}

/// `None` if the last election already shows the claim.
fn conclusion(proof: &Scenario, claim: Claim, lang: Lang) -> Option<String> {
    let time = proof.until.rounded_in(lang);
    match claim {
        Claim::Occurs => Some(say!(
            lang,
            "At {time}, the servers have the logs of the question.",
            time
        )),
        Claim::Lost(_) => Some(say!(
            lang,
            "At {time}, no server has the entry any more.",
            time
        )),
        Claim::Committed(_) => Some(say!(lang, "At {time}, the entry is committed.", time)),
        Claim::Loses(server) => Some(say!(
            lang,
            "At {time}, all replies have arrived, and {server} has no majority.",
            time,
            server
        )),
        Claim::Wins(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use flotilla_exam::proof::scenario;
    use flotilla_raft::NodeId;
    use flotilla_typed_logs::TypedLogs;

    use super::*;

    fn story_of_win(logs: &str, winner: usize) -> Vec<String> {
        let logs = TypedLogs::read(logs).expect("these are logs").0;
        let claim = Claim::Wins(NodeId::from_index(winner));
        let proof = scenario(&logs, claim, Lang::English).expect("the server can win");
        story(&proof, Some(claim), Lang::English)
    }

    #[test]
    fn story_names_as_many_voters_as_the_headline_counts() {
        assert_eq!(
            story_of_win("1 2 / 1 / 1 / 1 / 1", 0),
            ["At 0.025 s, S1 wins term 3, elected by S1, S2 and S3."]
        );
    }

    #[test]
    fn server_that_is_down_does_not_vote() {
        assert_eq!(
            story_of_win("1 2 (down) / 1 / 1", 1),
            ["At 0.025 s, S2 wins term 3, elected by S2 and S3."]
        );
    }
}
