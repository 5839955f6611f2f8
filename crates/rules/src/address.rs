//! Names a set of rules in an address or an argument: `forget-vote+no-heartbeats`, or `elect-3-commit-2-of-4`.

use flotilla_raft::{Policy, RuleChange};
use flotilla_simulator::scenario::change_named;
use itertools::join;

use crate::quorums::QuorumSizes;

/// The rules of a cluster with so many servers.
pub fn rules_address(policy: Policy, nodes: usize) -> String {
    let changes = policy.changes().map(|change| change.name().to_owned());
    let quorums = QuorumSizes::of(policy, nodes)
        .map(|sizes| format!("elect-{}-commit-{}-of-{nodes}", sizes.votes, sizes.copies));
    join(changes.chain(quorums), "+")
}

/// The parts of an address. They need not go together.
#[derive(Default)]
pub struct NamedRules {
    pub changes: Vec<RuleChange>,
    pub quorums: Option<QuorumSizes>,
}

impl NamedRules {
    /// Ignores the case of the letters.
    ///
    /// # Errors
    /// If a name is unknown, or the quorums are named twice.
    pub fn parse(address: &str) -> Result<Self, String> {
        let mut named = Self::default();
        for name in address
            .to_ascii_lowercase()
            .split('+')
            .filter(|name| !name.is_empty())
        {
            if !name.starts_with("elect-") {
                named.changes.push(change_named(name)?);
                continue;
            }
            let sizes = quorums(name).ok_or("write the quorums as in \"elect-3-commit-2-of-4\"")?;
            if named.quorums.replace(sizes).is_some() {
                return Err("the quorums are named twice; choose one pair".to_owned());
            }
        }
        Ok(named)
    }
}

fn quorums(name: &str) -> Option<QuorumSizes> {
    let ["elect", votes, "commit", copies, "of", nodes] = Vec::from_iter(name.split('-'))[..]
    else {
        return None;
    };
    Some(QuorumSizes {
        nodes: nodes.parse().ok()?,
        votes: votes.parse().ok()?,
        copies: copies.parse().ok()?,
    })
}
