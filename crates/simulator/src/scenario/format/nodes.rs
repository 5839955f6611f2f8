//! Reads nodes: by name, such as `"S1"`, by their region, or by their role when the step is taken, such as `"leader"`.

use flotilla_raft::{NodeId, NodeSet};
use itertools::join;
use toml::de::DeValue;

use super::reader::{FileReader, TomlValue, entries};
use super::words::{clip, guess, list};
use crate::scenario::script::{ByNode, NodeSelector, NodeWord, Selector};
use crate::sim::RegionName;

/// The words for one node, and then those for several.
pub(super) const NODE_WORDS: [&str; 4] = ["leader", "follower", "followers", "all"];

/// `None` for a word that does not mean one node.
pub(super) fn selector(text: &str) -> Option<NodeSelector> {
    match text {
        "leader" => Some(NodeSelector::Leader),
        "follower" => Some(NodeSelector::Follower),
        _ => text.parse().ok().map(NodeSelector::Node),
    }
}

pub(super) fn node_word(text: &str) -> Option<NodeWord> {
    match text {
        "followers" => Some(NodeWord::Followers),
        "all" => Some(NodeWord::All),
        one => selector(one).map(NodeWord::One),
    }
}

impl FileReader<'_> {
    pub(super) fn node(&mut self, value: TomlValue<'_>) -> Option<NodeId> {
        self.named(value, &[])?.parse().ok()
    }

    /// Reads the name of a node in the cluster, or one of `words`.
    pub(super) fn named<'v>(&mut self, value: TomlValue<'v>, words: &[&str]) -> Option<&'v str> {
        let text = self.string(value, "a server such as \"S1\"")?;
        self.name(value.span().start, text, words)
    }

    fn name<'v>(&mut self, byte: usize, text: &'v str, words: &[&str]) -> Option<&'v str> {
        let message = match text.parse::<NodeId>() {
            _ if words.contains(&text) => return Some(text),
            Ok(id) if self.nodes.contains(id) => return Some(text),
            Ok(id) => format!(
                "there is no server {id}; the cluster has {}",
                ranges(self.nodes)
            ),
            Err(_) if is_numbered(text) => format!(
                "there is no server {}; the servers are S1 to S{}",
                clip(text),
                NodeId::MAX
            ),
            Err(_) => {
                let hint = match guess(text, words) {
                    Some(meant) => format!("did you mean \"{meant}\"?"),
                    None => format!("write {}", list(&[&["S1"], words].concat(), '"', "or")),
                };
                format!("\"{}\" is not a server; {hint}", clip(text))
            }
        };
        self.error(byte, message);
        None
    }

    pub(super) fn one(&mut self, value: TomlValue<'_>) -> Option<NodeSelector> {
        selector(self.named(value, &NODE_WORDS[..2])?)
    }

    pub(super) fn several(&mut self, value: TomlValue<'_>) -> Option<Selector> {
        match value.get_ref() {
            DeValue::String(text) => self.who(value.span().start, text).map(Selector::from),
            DeValue::Array(items) => self.distinct(value, items).map(Selector),
            _ => self.expected(value, "a server such as \"S1\", or an array of servers"),
        }
    }

    fn who(&mut self, byte: usize, text: &str) -> Option<NodeWord> {
        let regions = self.regions.clone();
        let names = regions.iter().map(RegionName::as_str);
        let words = Vec::from_iter(NODE_WORDS.into_iter().chain(names));

        let text = self.name(byte, text, &words)?;
        node_word(text).or_else(|| RegionName::new(text).map(NodeWord::Region))
    }

    /// Reads an array of nodes. It has at least one, and none twice.
    fn distinct(
        &mut self,
        array: TomlValue<'_>,
        items: &[toml::Spanned<DeValue<'_>>],
    ) -> Option<Vec<NodeWord>> {
        if items.is_empty() {
            return self.refuse(array, "this array is empty; name at least one server");
        }
        let mut words = Vec::new();
        let mut are_right = true;
        for item in items {
            let text = self.string(item, "a server such as \"S1\"");
            match text.and_then(|text| self.who(item.span().start, text)) {
                Some(who) if words.contains(&who) => {
                    self.error_at(item, format!("{who} is named twice; name it once"));
                    are_right = false;
                }
                Some(who) => words.push(who),
                None => are_right = false,
            }
        }
        are_right.then_some(words)
    }

    /// Reads a table with nodes as keys; `read` reads their values. It has at least one node.
    pub(super) fn per_node<T>(
        &mut self,
        value: TomlValue<'_>,
        example: &str,
        read: fn(&mut Self, TomlValue<'_>) -> Option<T>,
    ) -> Option<ByNode<T>> {
        let mut nodes = ByNode::new();
        self.each_node(value, example, &mut |reader, who, value| {
            nodes.extend(who.zip(read(reader, value)));
        })?;
        Some(nodes)
    }

    /// The part of [`Self::per_node`] that all types share.
    fn each_node(
        &mut self,
        value: TomlValue<'_>,
        example: &str,
        add: &mut dyn FnMut(&mut Self, Option<Selector>, TomlValue<'_>),
    ) -> Option<()> {
        let DeValue::Table(map) = value.get_ref() else {
            return self.expected(value, example);
        };
        if map.is_empty() {
            return self.refuse(value, format!("no server is named here; write {example}"));
        }
        for (key, byte, value) in entries(map) {
            let who = self.who(byte, key).map(Selector::from);
            add(self, who, value);
        }
        Some(())
    }
}

/// `true` for `S` and a number, also for a number that no node can have.
pub(super) fn is_numbered(text: &str) -> bool {
    let digits = text.strip_prefix('S').unwrap_or_default();
    !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())
}

/// The nodes in a short form: `S1 to S5, S9`.
fn ranges(nodes: NodeSet) -> String {
    let mut runs: Vec<(NodeId, NodeId)> = Vec::new();
    for id in nodes.iter() {
        match runs.last_mut() {
            Some((_, last)) if last.number() + 1 == id.number() => *last = id,
            _ => runs.push((id, id)),
        }
    }

    let texts = runs.into_iter().map(|(first, last)| {
        if first == last {
            format!("{first}")
        } else {
            format!("{first} to {last}")
        }
    });
    join(texts, ", ")
}
