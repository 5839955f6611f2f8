//! Reads and writes the verbs of steps.

use std::num::NonZeroU32;
use std::sync::Arc;

use flotilla_raft::{MessageKind, Span, Time};

use super::reader::{FileReader, TomlTable, TomlValue};
use super::values::{
    self, TomlKeys, array, at, duration, group, one, probability, range, rate, several,
    text as quoted,
};
use super::write::expect::expectation as expected;
use super::{MAX_DURATION, MAX_LOAD_CLIENTS, MAX_LOAD_KEYS, config, expect, node_settings};
use crate::scenario::script::{InFlight, Links, NodeSelector, NodeWord, Selector, Verb};
use crate::sim::kv::{ClientId, Operation};
use crate::sim::{Activity, ENDLESS, LoadConfig, NetworkChange, PERIOD_MIN};

/// A function that reads the value of a verb. It gets the time of the step, because a load must end later.
pub(super) type Read = fn(&mut FileReader<'_>, TomlValue<'_>, Time) -> Option<Verb>;

/// Defines [`VerbKey`], [`NAMES`], [`READERS`] and [`written`] from one entry for each verb:
///
/// ```text
/// Variant "key" includes [other verbs]: reader, pattern => TOML value;
/// ```
macro_rules! verbs {
    ($clients:ident; $($name:ident $key:literal includes [$($other:ident),*]: $read:expr, $verb:pat => $value:expr;)+) => {
        /// A verb without its arguments.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum VerbKey { $($name),+ }

        impl VerbKey {
            pub const ALL: [Self; NAMES.len()] = [$(Self::$name),+];

            /// The key in a file.
            pub const fn name(self) -> &'static str {
                NAMES[self as usize]
            }

            pub fn named(name: &str) -> Option<Self> {
                Self::ALL.into_iter().find(|key| key.name() == name)
            }

            /// The other verbs whose effects this verb can have. A task that forbids one of them forbids this verb,
            /// too.
            pub const fn includes(self) -> &'static [Self] {
                match self { $(Self::$name => &[$(Self::$other),*]),+ }
            }
        }

        pub(super) const NAMES: [&str; [$($key),+].len()] = [$($key),+];
        const READERS: [Read; NAMES.len()] = [$($read),+];

        /// The key of a verb and its value as TOML.
        pub(super) fn written(verb: &Verb, $clients: &[String]) -> (&'static str, String) {
            match verb {
                $($verb => ($key, $value),)+
                Verb::RequestBeside { beside, operation } => {
                    (VerbKey::Request.name(), request_text(operation, BESIDE, Some(*beside)))
                }
                // It has the key of the change that it asks for.
                Verb::Ask { leader, change } => {
                    let (key, nodes) = written(change, $clients);
                    (key, inline([("node", nodes), ("ask", one(*leader))]))
                }
            }
        }
    };
}

verbs! {
    clients;
    Put "put" includes []:
        |r, v, _| operation(r, v, "in `put`", &["key", "value"], |key, _, value| Operation::Put { key, value }),
        Verb::Operation { client, node, operation: it @ Operation::Put { .. } } => operation_text(it, *client, *node, clients);
    Get "get" includes []:
        |r, v, _| operation(r, v, "in `get`", &["key"], |key, _, _| Operation::Get { key }),
        Verb::Operation { client, node, operation: it @ Operation::Get { .. } } => operation_text(it, *client, *node, clients);
    Delete "delete" includes []:
        |r, v, _| operation(r, v, "in `delete`", &["key"], |key, _, _| Operation::Delete { key }),
        Verb::Operation { client, node, operation: it @ Operation::Delete { .. } } => operation_text(it, *client, *node, clients);
    Cas "cas" includes []:
        |r, v, _| operation(r, v, "in `cas`", &["key", "expect", "value"], |key, expect, value| Operation::Cas { key, expect, value }),
        Verb::Operation { client, node, operation: it @ Operation::Cas { .. } } => operation_text(it, *client, *node, clients);
    Crash "crash" includes []: |r, v, _| r.several(v).map(Verb::Crash), Verb::Crash(nodes) => several(nodes);
    Restart "restart" includes []: |r, v, _| r.several(v).map(Verb::Restart), Verb::Restart(nodes) => several(nodes);
    Pause "pause" includes []: |r, v, _| r.several(v).map(Verb::Pause), Verb::Pause(nodes) => several(nodes);
    Resume "resume" includes []: |r, v, _| r.several(v).map(Verb::Resume), Verb::Resume(nodes) => several(nodes);
    Wipe "wipe" includes []: |r, v, _| r.several(v).map(Verb::Wipe), Verb::Wipe(nodes) => several(nodes);
    Timeout "timeout" includes []: |r, v, _| r.several(v).map(Verb::Timeout), Verb::Timeout(nodes) => several(nodes);
    Partition "partition" includes []: |r, v, _| partition(r, v).map(Verb::Partition),
        Verb::Partition(groups) => array(groups.iter().map(group));
    Cut "cut" includes []: |r, v, _| links(r, v, "in `cut`").map(Verb::Cut), Verb::Cut(cut) => link_keys(cut).inline();
    Isolate "isolate" includes []: |r, v, _| r.several(v).map(Verb::Isolate), Verb::Isolate(nodes) => several(nodes);
    Heal "heal" includes []: |r, v, _| heal(r, v).map(Verb::Heal),
        Verb::Heal(healed) => healed.as_ref().map_or("true".into(), |healed| link_keys(healed).inline());
    Drop "drop" includes []: |r, v, _| in_flight(r, v, "in `drop`").map(Verb::Drop),
        Verb::Drop(filter) => in_flight_keys(filter).inline();
    Deliver "deliver" includes []: |r, v, _| in_flight(r, v, "in `deliver`").map(Verb::Deliver),
        Verb::Deliver(filter) => in_flight_keys(filter).inline();
    Duplicate "duplicate" includes []: |r, v, _| in_flight(r, v, "in `duplicate`").map(Verb::Duplicate),
        Verb::Duplicate(filter) => in_flight_keys(filter).inline();
    Delay "delay" includes []: |r, v, _| delay(r, v), Verb::Delay(filter, by) => delay_text(filter, *by);
    Network "network" includes []: |r, v, _| network(r, v),
        Verb::Network(change) => conditions_text(TomlKeys::default(), Some(*change));
    Link "link" includes []: |r, v, _| link(r, v), Verb::Link { links, change } => conditions_text(link_keys(links), *change);
    Proxy "proxy" includes []: |r, v, _| proxy(r, v), Verb::Reads(from) => inline([("reads", quoted(from.name()))]);
    Clock "clock" includes []: |r, v, _| clock(r, v),
        Verb::Clock { nodes, rate } => inline([("node", several(nodes)), ("rate", rate.to_string())]);
    Node "node" includes []: |r, v, _| node_settings::verb(r, v),
        Verb::Node { nodes, change } => node_settings::verb_keys(nodes, *change).inline();
    Transfer "transfer" includes []: |r, v, _| r.one(v).map(Verb::Transfer), Verb::Transfer(node) => one(*node);
    Add "add" includes []: |r, v, _| change(r, v, "in `add`", |r, v| r.one(v).map(Verb::Add)), Verb::Add(node) => one(*node);
    AddLearner "add_learner" includes []: |r, v, _| change(r, v, "in `add_learner`", |r, v| r.one(v).map(Verb::AddLearner)),
        Verb::AddLearner(node) => one(*node);
    Remove "remove" includes []: |r, v, _| change(r, v, "in `remove`", |r, v| r.one(v).map(Verb::Remove)),
        Verb::Remove(node) => one(*node);
    Members "members" includes []: |r, v, _| change(r, v, "in `members`", |r, v| r.several(v).map(Verb::Members)),
        Verb::Members(voters) => group(voters);
    Snapshot "snapshot" includes []: |r, v, _| r.several(v).map(Verb::Snapshot), Verb::Snapshot(nodes) => several(nodes);
    Load "load" includes []: |r, v, at| load(r, v, at).map(Verb::Load), Verb::Load(load) => load_text(load);
    Chaos "chaos" includes [Crash, Restart, Pause, Resume, Partition, Isolate, Heal, Network]: chaos,
        Verb::Chaos { until, seed } => chaos_text(*until, *seed);
    Stop "stop" includes []: |r, v, _| stop(r, v), Verb::Stop(activity) => quoted(activity.name());
    Expect "expect" includes []: |r, v, _| expect::expectation(r, v).map(Verb::Expect),
        Verb::Expect(expectation) => expected(expectation, clients);
    Request "request" includes []: |r, v, _| request(r, v), Verb::Request { operation, node } => request_text(operation, "node", *node);
    Retry "retry" includes []: |r, v, _| r.integer(v, 1..=u32::MAX.into()).map(Verb::Retry), Verb::Retry(number) => number.to_string();
    AutoRetry "auto_retry" includes []: |r, v, _| r.boolean(v).map(Verb::AutoRetry), Verb::AutoRetry(is_on) => is_on.to_string();
    Unplug "unplug" includes []: |r, v, _| r.several(v).map(Verb::Unplug), Verb::Unplug(nodes) => several(nodes);
    ManualTimeouts "manual_timeouts" includes []:
        |r, v, _| r.boolean(v).map(Verb::ManualTimeouts), Verb::ManualTimeouts(is_on) => is_on.to_string();
    Hold "hold" includes [Delay]:
        |r, v, _| in_flight(r, v, "in `hold`").map(Verb::Hold), Verb::Hold(filter) => in_flight_keys(filter).inline();
    LoseReply "lose_reply" includes []: |r, v, _| r.one(v).map(Verb::LoseReply), Verb::LoseReply(beside) => one(*beside);
    PlaceClient "client_beside" includes []: |r, v, _| r.one(v).map(Verb::PlaceClient), Verb::PlaceClient(beside) => one(*beside);
    Timer "timer" includes []: |r, v, _| timer(r, v),
        Verb::Timer { node, lasts } => inline([("node", one(*node)), ("lasts", duration(*lasts))]);
    Intermittent "intermittent" includes [Cut, Heal]: |r, v, _| intermittent(r, v),
        Verb::Intermittent { links, period } => intermittent_text(links, *period);
}

/// The key of a `request` that names the place of its client.
const BESIDE: &str = "beside";

impl VerbKey {
    /// The verbs for which the screen of a challenge has controls.
    pub const OF_CHALLENGE: [Self; 12] = [
        Self::Timeout,
        Self::Request,
        Self::Crash,
        Self::Restart,
        Self::Deliver,
        Self::Drop,
        Self::Duplicate,
        Self::Hold,
        Self::Cut,
        Self::Isolate,
        Self::Partition,
        Self::Heal,
    ];

    /// `false` for the verbs that only the lab offers. A task cannot name them, and never allows them.
    pub(crate) const fn is_for_tasks(self) -> bool {
        !matches!(self, Self::LoseReply | Self::PlaceClient | Self::Timer)
    }

    /// `true` if a task allows the verb only by naming it. These verbs change how timers and clients work, or go on
    /// acting by themselves, which would make many tasks trivial.
    pub(crate) const fn must_be_named(self) -> bool {
        matches!(
            self,
            Self::Request
                | Self::Retry
                | Self::AutoRetry
                | Self::Unplug
                | Self::ManualTimeouts
                | Self::Hold
                | Self::Intermittent
        )
    }
}

/// The key of a verb in a file, or `beside` for a request with that key. `clients` are the names in its scenario.
pub fn verb_name(verb: &Verb, clients: &[String]) -> &'static str {
    match verb {
        Verb::RequestBeside { .. } => BESIDE,
        _ => written(verb, clients).0,
    }
}

/// The function that reads the verb with this key.
pub(super) fn reader_of(key: &str) -> Option<Read> {
    Some(READERS[VerbKey::named(key)? as usize])
}

fn inline<const KEYS: usize>(pairs: [(&'static str, String); KEYS]) -> String {
    TomlKeys(pairs.into()).inline()
}

/// Reads an operation of a client, which has `keys`. `make` gets its key, expected value and value.
fn operation(
    reader: &mut FileReader<'_>,
    value: TomlValue<'_>,
    place: &'static str,
    keys: &[&'static str],
    make: fn(Arc<str>, Arc<str>, Arc<str>) -> Operation,
) -> Option<Verb> {
    let all_keys = [keys, &["client", "node"]].concat();
    let table = reader.table(value, place, &all_keys)?;

    let mut text = |key, example| {
        if keys.contains(&key) {
            reader
                .required(&table, key, example)
                .and_then(|text| reader.text(text))
        } else {
            Some(Arc::default())
        }
    };
    let key = text("key", "\"x\"");
    let expect = text("expect", "\"1\"");
    let value = text("value", "\"1\"");

    let mut client = ClientId(0);
    reader.set(&mut client, table.get("client"), FileReader::client);
    let node = table.get("node").and_then(|value| reader.one(value));
    Some(Verb::Operation {
        client,
        operation: make(key?, expect?, value?),
        node,
    })
}

fn operation_text(
    operation: &Operation,
    client: ClientId,
    node: Option<NodeSelector>,
    clients: &[String],
) -> String {
    let mut keys = operation_keys("key", operation);
    if client != ClientId(0) {
        keys.put("client", values::client(client, clients));
    }
    keys.put_some("node", node.map(one));
    keys.inline()
}

/// Reads a request. The name of its operation holds the key, as in `{ put = "x", value = "1" }`.
fn request(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Verb> {
    const KEYS: [&str; 6] = ["put", "get", "delete", "cas", "expect", "value"];
    let keys = [KEYS.as_slice(), &["node", BESIDE]].concat();
    let table = reader.table(value, "in `request`", &keys)?;
    let node = table.get("node").and_then(|node| reader.one(node));
    let beside = table.get(BESIDE);
    if let (Some(beside), Some(_)) = (beside, node) {
        let message = "a client `beside` a server chooses by itself which server to ask; remove either `beside` or `node`";
        return reader.refuse(beside, message);
    }
    let beside = beside.and_then(|beside| reader.one(beside));

    let given = KEYS.into_iter().filter(|&key| table.get(key).is_some());
    let mut text = |key| reader.text(table.get(key)?);
    let operation = match Vec::from_iter(given)[..] {
        ["put", "value"] => Operation::Put {
            key: text("put")?,
            value: text("value")?,
        },
        ["get"] => Operation::Get { key: text("get")? },
        ["delete"] => Operation::Delete {
            key: text("delete")?,
        },
        ["cas", "expect", "value"] => Operation::Cas {
            key: text("cas")?,
            expect: text("expect")?,
            value: text("value")?,
        },
        _ => {
            let message = "a request has one operation; write `put` and `value`, `get`, `delete`, or `cas` with `expect` and `value`";
            return reader.refuse(value, message);
        }
    };
    Some(match beside {
        Some(beside) => Verb::RequestBeside { beside, operation },
        None => Verb::Request { operation, node },
    })
}

fn request_text(
    operation: &Operation,
    server_key: &'static str,
    server: Option<NodeSelector>,
) -> String {
    let name = match operation {
        Operation::Put { .. } => "put",
        Operation::Get { .. } => "get",
        Operation::Delete { .. } => "delete",
        Operation::Cas { .. } => "cas",
    };
    let mut keys = operation_keys(name, operation);
    keys.put_some(server_key, server.map(one));
    keys.inline()
}

/// The operation's key under `name`, and its values.
fn operation_keys(name: &'static str, operation: &Operation) -> TomlKeys {
    let mut keys = TomlKeys::default();
    keys.put(name, quoted(operation.key()));
    if let Operation::Cas { expect, .. } = operation {
        keys.put("expect", quoted(expect));
    }
    if let Operation::Put { value, .. } | Operation::Cas { value, .. } = operation {
        keys.put("value", quoted(value));
    }
    keys
}

/// Reads a change of the members: the nodes, or a table that also names the leader to ask.
fn change(
    reader: &mut FileReader<'_>,
    value: TomlValue<'_>,
    place: &'static str,
    read: fn(&mut FileReader<'_>, TomlValue<'_>) -> Option<Verb>,
) -> Option<Verb> {
    if !value.get_ref().is_table() {
        return read(reader, value);
    }
    let table = reader.table(value, place, &["node", "ask"])?;
    let nodes = reader.required(&table, "node", "\"S6\"");
    let change = nodes.and_then(|nodes| read(reader, nodes)).map(Box::new);
    let leader = reader.required(&table, "ask", "\"S1\"")?;
    let leader = reader.one(leader)?;
    change.map(|change| Verb::Ask { leader, change })
}

/// Reads the groups of a partition. A node that is in two groups in any run is an error.
fn partition(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Vec<Selector>> {
    let what = "groups of servers such as [[\"S1\", \"S2\"], [\"S3\"]]";
    let items = reader.array(value, what)?;
    let mut groups: Vec<Selector> = Vec::new();
    let mut are_right = true;
    for item in items {
        let Some(group) = reader.several(item) else {
            are_right = false;
            continue;
        };
        if let Some(who) = groups.iter().find_map(|other| in_both(other, &group)) {
            let message = format!("{who} is in two groups; put it in one");
            reader.error_at(item, message);
            are_right = false;
        }
        groups.push(group);
    }
    are_right.then_some(groups)
}

/// A node or role that is in both groups in any run.
fn in_both(a: &Selector, b: &Selector) -> Option<NodeWord> {
    a.0.iter()
        .find_map(|&a| b.0.iter().find_map(|&b| overlap(a, b)))
}

/// A node or role that both words select in any run.
fn overlap(a: NodeWord, b: NodeWord) -> Option<NodeWord> {
    match (a, b) {
        (NodeWord::All, other) | (other, NodeWord::All) => Some(other),
        (NodeWord::Followers, one @ NodeWord::One(NodeSelector::Follower))
        | (one @ NodeWord::One(NodeSelector::Follower), NodeWord::Followers) => Some(one),
        _ => (a == b).then_some(a),
    }
}

const LINK_KEYS: [&str; 3] = ["from", "to", "between"];

/// Reads links, from some nodes to others or between two.
fn links(reader: &mut FileReader<'_>, value: TomlValue<'_>, place: &'static str) -> Option<Links> {
    let table = reader.table(value, place, &LINK_KEYS)?;
    links_of(reader, &table)
}

fn links_of(reader: &mut FileReader<'_>, table: &TomlTable<'_>) -> Option<Links> {
    match (table.get("from"), table.get("to"), table.get("between")) {
        (Some(from), Some(to), None) => {
            let (from, to) = link_ends(reader, from, to)?;
            Some(Links::Direction { from, to })
        }
        (None, None, Some(between)) => {
            let pair = reader.array(between, "two servers such as [\"S1\", \"S2\"]")?;
            let [a, b] = pair else {
                let message = format!("`between` has {} servers; name two", pair.len());
                return reader.refuse(between, message);
            };
            let (one, other) = link_ends(reader, a, b)?;
            Some(Links::Between(one, other))
        }
        _ => {
            if table.is_understood {
                let message = "choose the links either with `from` and `to`, or with `between`";
                reader.error(table.byte(), message);
            }
            None
        }
    }
}

fn link_ends(
    reader: &mut FileReader<'_>,
    first: TomlValue<'_>,
    second: TomlValue<'_>,
) -> Option<(Selector, Selector)> {
    // Read both ends before giving up, so that each reports its errors.
    let one = reader.several(first);
    let other = reader.several(second);
    let (one, other) = one.zip(other)?;

    check_ends(reader, second, &one, &other)?;
    Some((one, other))
}

fn link_keys(links: &Links) -> TomlKeys {
    let mut keys = TomlKeys::default();
    match links {
        Links::Direction { from, to } => {
            keys.put("from", several(from));
            keys.put("to", several(to));
        }
        Links::Between(a, b) => keys.put("between", array([a, b].map(several))),
    }
    keys
}

/// Reports links from a node to itself.
fn check_ends(
    reader: &mut FileReader<'_>,
    at: TomlValue<'_>,
    a: &Selector,
    b: &Selector,
) -> Option<()> {
    let is_single = matches!(a.0.as_slice(), [NodeWord::One(_)]);
    if a == b && is_single {
        let message = format!("a server has no link to itself; name a server other than {b}");
        return reader.refuse(at, message);
    }
    Some(())
}

fn intermittent(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Verb> {
    let keys = [LINK_KEYS.as_slice(), &["period"]].concat();
    let table = reader.table(value, "in `intermittent`", &keys)?;
    let links = links_of(reader, &table);
    let written = reader.required(&table, "period", "\"800ms\"")?;
    let period = reader.span(written)?;
    if period < PERIOD_MIN {
        let message = format!("`period` is {period}; make it {PERIOD_MIN} or longer");
        return reader.refuse(written, message);
    }
    Some(Verb::Intermittent {
        links: links?,
        period,
    })
}

fn intermittent_text(links: &Links, period: Span) -> String {
    let mut keys = link_keys(links);
    keys.put("period", duration(period));
    keys.inline()
}

fn heal(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Option<Links>> {
    if value.get_ref().is_table() {
        return links(reader, value, "in `heal`").map(Some);
    }
    reader.only_true(value, "heal")?;
    Some(None)
}

/// The keys that select messages in flight.
const IN_FLIGHT_KEYS: [&str; 5] = ["kind", "from", "to", "nth", "optional"];

fn in_flight(
    reader: &mut FileReader<'_>,
    value: TomlValue<'_>,
    place: &'static str,
) -> Option<InFlight> {
    let table = reader.table(value, place, &IN_FLIGHT_KEYS)?;
    Some(filter(reader, &table))
}

fn delay(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Verb> {
    let keys = [IN_FLIGHT_KEYS.as_slice(), &["by"]].concat();
    let table = reader.table(value, "in `delay`", &keys)?;
    let filter = filter(reader, &table);
    let by = reader.required(&table, "by", "\"20ms\"")?;
    let by = reader.positive_span(by)?;
    Some(Verb::Delay(filter, by))
}

fn delay_text(filter: &InFlight, by: Span) -> String {
    let mut keys = in_flight_keys(filter);
    keys.put("by", duration(by));
    keys.inline()
}

fn filter(reader: &mut FileReader<'_>, table: &TomlTable<'_>) -> InFlight {
    let kind = table
        .get("kind")
        .and_then(|kind| reader.choice(kind, "message kind", &MessageKind::ALL, MessageKind::name));
    let nth = table
        .get("nth")
        .and_then(|nth| reader.integer(nth, 1..=u32::MAX.into()));
    InFlight {
        kind,
        from: table.get("from").and_then(|value| reader.several(value)),
        to: table.get("to").and_then(|value| reader.several(value)),
        nth: nth.and_then(|nth| NonZeroU32::new(nth as u32)),
        optional: reader.flag(table, "optional"),
    }
}

fn in_flight_keys(filter: &InFlight) -> TomlKeys {
    let mut keys = TomlKeys::default();
    keys.put_some("kind", filter.kind.map(|kind| quoted(kind.name())));
    keys.put_some("from", filter.from.as_ref().map(several));
    keys.put_some("to", filter.to.as_ref().map(several));
    keys.put_some("nth", filter.nth);
    keys.put_some("optional", filter.optional.then_some(true));
    keys
}

/// The conditions that the network and single links have.
const CONDITION_KEYS: [&str; 4] = ["latency", "loss", "duplicate", "reorder"];

fn conditions(reader: &mut FileReader<'_>, table: &TomlTable<'_>) -> NetworkChange {
    NetworkChange {
        latency: table.get("latency").and_then(|v| reader.span_range(v)),
        loss: table.get("loss").and_then(|v| reader.probability(v)),
        duplicate: table.get("duplicate").and_then(|v| reader.probability(v)),
        reorder: table.get("reorder").and_then(|v| reader.boolean(v)),
    }
}

/// Writes `keys` and then the conditions; `None` is a `reset`.
fn conditions_text(mut keys: TomlKeys, change: Option<NetworkChange>) -> String {
    keys.put_some("reset", change.is_none().then_some(true));
    let change = change.unwrap_or_default();
    keys.put_some("latency", change.latency.map(range));
    keys.put_some("loss", change.loss.map(probability));
    keys.put_some("duplicate", change.duplicate.map(probability));
    keys.put_some("reorder", change.reorder);
    keys.inline()
}

fn network(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Verb> {
    let table = reader.table(value, "in `network`", &CONDITION_KEYS)?;
    if table.entries().is_empty() {
        let message = "this changes nothing; add a network condition, such as `loss = 0.1`";
        reader.error(table.byte(), message);
    }
    Some(Verb::Network(conditions(reader, &table)))
}

/// Reads conditions for single links, or `reset`, which returns them to those of the network.
fn link(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Verb> {
    let keys = [LINK_KEYS.as_slice(), &CONDITION_KEYS, &["reset"]].concat();
    let table = reader.table(value, "in `link`", &keys)?;
    let links = links_of(reader, &table);
    let change = conditions(reader, &table);
    let is_reset = is_reset(
        reader,
        &table,
        &CONDITION_KEYS,
        "a network condition, such as `loss = 0.1`",
    )?;
    Some(Verb::Link {
        links: links?,
        change: (!is_reset).then_some(change),
    })
}

/// `true` if the table has `reset = true`. Otherwise it must have one of `keys`; the error of a missing key shows the
/// `example`.
pub(super) fn is_reset(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'_>,
    keys: &[&str],
    example: &str,
) -> Option<bool> {
    let gives = keys.iter().any(|key| table.get(key).is_some());
    match (table.get("reset"), gives) {
        (None, true) => Some(false),
        (Some(reset), false) => reader.only_true(reset, "reset").map(|()| true),
        (Some(reset), true) => reader.refuse(
            reset,
            "`reset` would undo this setting; remove either `reset` or the setting",
        ),
        (None, false) if !table.is_understood => None,
        (None, false) => {
            let message = format!(
                "this changes nothing; add {example}, or `reset = true` to undo earlier changes"
            );
            reader.error(table.byte(), message);
            None
        }
    }
}

fn proxy(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Verb> {
    let table = reader.table(value, "in `proxy`", &["reads"])?;
    let reads = reader.required(&table, "reads", "\"followers\"")?;
    config::reads_from(reader, reads).map(Verb::Reads)
}

fn clock(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Verb> {
    let table = reader.table(value, "in `clock`", &["node", "rate"])?;
    let nodes = reader.required(&table, "node", "\"S1\"");
    let nodes = nodes.and_then(|nodes| reader.several(nodes));
    let rate = reader.required(&table, "rate", "1.2");
    let rate = rate.and_then(|rate| reader.clock_rate(rate));
    Some(Verb::Clock {
        nodes: nodes?,
        rate: rate?,
    })
}

fn timer(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Verb> {
    let table = reader.table(value, "in `timer`", &["node", "lasts"])?;
    let node = reader.required(&table, "node", "\"S1\"");
    let node = node.and_then(|node| reader.one(node));
    let lasts = reader.required(&table, "lasts", "\"169ms\"");
    let lasts = lasts.and_then(|lasts| reader.span(lasts));
    Some(Verb::Timer {
        node: node?,
        lasts: lasts?,
    })
}

fn load(reader: &mut FileReader<'_>, value: TomlValue<'_>, at: Time) -> Option<LoadConfig> {
    let keys = ["clients", "rate", "keys", "writes", "until", "region"];
    let table = reader.table(value, "in `load`", &keys)?;
    let until = end_or_endless(reader, &table, at);
    let mut load = LoadConfig::until(until.unwrap_or(ENDLESS));
    reader.set(&mut load.clients, table.get("clients"), |reader, v| {
        let clients = reader.integer(v, 1..=MAX_LOAD_CLIENTS.into())?;
        clients.try_into().ok()
    });
    reader.set(&mut load.interval, table.get("rate"), interval);
    reader.set(&mut load.keys, table.get("keys"), |reader, v| {
        let keys = reader.integer(v, 1..=MAX_LOAD_KEYS.into())?;
        keys.try_into().ok()
    });
    reader.set(
        &mut load.writes,
        table.get("writes"),
        FileReader::probability,
    );
    load.region = table.get("region").and_then(|name| reader.region(name));
    until.map(|_| load)
}

fn load_text(load: &LoadConfig) -> String {
    let mut keys = TomlKeys::default();
    let usual = LoadConfig::until(load.until);
    let shown = |number: u32| number.to_string();
    keys.put_unless("clients", load.clients, usual.clients, shown);
    keys.put_unless("rate", load.interval, usual.interval, rate);
    keys.put_unless("keys", load.keys, usual.keys, shown);
    keys.put_unless("writes", load.writes, usual.writes, probability);
    keys.put_some("until", end_text(load.until));
    keys.put_some("region", load.region.map(|name| quoted(name.as_str())));
    keys.inline()
}

/// Reads a rate in operations per second, and returns the mean time between two operations.
fn interval(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Span> {
    let what = "a rate in operations per second, from 0.000012 (about one a day) to 1000000";
    reader.number(value, what, |rate| {
        let interval = Span((1e6 / rate).round() as u64);
        (rate > 0.0 && rate <= 1e6 && interval <= MAX_DURATION).then_some(interval)
    })
}

fn chaos(reader: &mut FileReader<'_>, value: TomlValue<'_>, at: Time) -> Option<Verb> {
    let table = reader.table(value, "in `chaos`", &["until", "seed"])?;
    let until = end_or_endless(reader, &table, at);
    let seed = match table.get("seed") {
        Some(value) => Some(super::seed(reader, value)?),
        None => None,
    };
    Some(Verb::Chaos {
        until: until?,
        seed,
    })
}

fn chaos_text(until: Time, seed: Option<u64>) -> String {
    let mut keys = TomlKeys::default();
    keys.put_some("until", end_text(until));
    keys.put_some("seed", seed.map(values::seed));
    keys.inline()
}

fn stop(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Verb> {
    let all = [Activity::Load, Activity::Chaos];
    let activity = reader.choice(value, "activity", &all, Activity::name);
    activity.map(Verb::Stop)
}

/// The end of a load or a chaos. An end after [`MAX_DURATION`] is left out: no file runs that long.
fn end_text(until: Time) -> Option<String> {
    (until <= Time::ZERO + MAX_DURATION).then(|| at(until))
}

/// Reads the end of a load or a chaos that begins at `at`. Without `until`, it continues until it is stopped.
fn end_or_endless(reader: &mut FileReader<'_>, table: &TomlTable<'_>, at: Time) -> Option<Time> {
    let Some(value) = table.get("until") else {
        return Some(ENDLESS);
    };
    let span = reader.span(value)?;
    let until = Time::ZERO + span;
    if until <= at {
        let message = format!(
            "`until` is {span}, but the step begins at {}; increase `until`, which counts from the start of the run",
            at.since(Time::ZERO)
        );
        return reader.refuse(value, message);
    }
    Some(until)
}
