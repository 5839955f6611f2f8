//! Reads the keys of a card that change its picture.

use flotilla_raft::{LogIndex, NodeId};
use toml::de::DeValue;

use super::lesson::phrase;
use super::nodes::{NODE_WORDS, node_word};
use super::reader::{FileReader, MAX_INTEGER, TomlTable, TomlValue};
use crate::scenario::lesson::{
    CaptionInFigure, CardPicture, Focus, Phrase, PicturePart, PictureParts, RuleSwitch,
    SketchedServer, Variable,
};

/// The stage has room for so many servers with their writes, and for so many writes of each.
const MAX_SKETCHED: (usize, usize) = (9, 3);

/// The card takes `hide` and `variables` from the `previous` picture, unless it has its own.
pub(super) fn picture(
    reader: &mut FileReader<'_>,
    table: &TomlTable<'_>,
    previous: Option<&CardPicture>,
    context: &str,
) -> CardPicture {
    let mut picture = CardPicture::default();
    if let Some(previous) = previous {
        picture.hidden = previous.hidden;
        picture.variables.clone_from(&previous.variables);
    }
    reader.set(&mut picture.hidden, table.get("hide"), hidden);
    reader.set(&mut picture.variables, table.get("variables"), variables);
    reader.set(&mut picture.focus, table.get("focus"), focus);
    reader.set(&mut picture.sketch, table.get("sketch"), sketch);
    reader.set(&mut picture.labels, table.get("label"), |reader, value| {
        let tables = reader.array(value, "[[lesson.card.label]] tables")?;
        tables
            .iter()
            .map(|value| label(reader, value, context))
            .collect()
    });
    picture
}

pub(super) fn in_figure(
    reader: &mut FileReader<'_>,
    card: &TomlTable<'_>,
) -> Option<CaptionInFigure> {
    let table = reader.table(card.get("figure")?, "in `figure`", &["side", "decides"])?;
    let side = table.get("side");
    Some(CaptionInFigure {
        side: side
            .and_then(|value| reader.choice(value, "side", &RuleSwitch::ALL, RuleSwitch::name)),
        decider: table.get("decides").and_then(|value| reader.node(value)),
    })
}

fn label(
    reader: &mut FileReader<'_>,
    value: TomlValue<'_>,
    context: &str,
) -> Option<(NodeId, Phrase)> {
    let table = reader.table(value, "in [[lesson.card.label]]", &["node", "text"])?;
    let node = reader.required(&table, "node", "\"S1\"")?;
    let text = reader.required(&table, "text", "\"voter\"")?;
    Some((reader.node(node)?, phrase(reader, text, context)?))
}

pub(super) fn hidden(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<PictureParts> {
    let mut parts = PictureParts::default();
    for name in reader.array(value, "an array of parts such as [\"timers\"]")? {
        let (_, part) = reader.choice(name, "part", PicturePart::ALL, |(name, _)| name)?;
        parts.insert(part);
    }
    Some(parts)
}

fn variables(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Vec<Variable>> {
    let names = reader.array(value, "an array of variables such as [\"nextIndex\"]")?;
    names
        .iter()
        .map(|name| reader.choice(name, "variable", Variable::ALL, Variable::name))
        .collect()
}

fn focus(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Focus> {
    let parts = PicturePart::POINTED.iter();
    let part_names = parts.clone().map(|&(name, _)| name);
    let words = Vec::from_iter(NODE_WORDS.into_iter().chain(part_names));

    let mut focus = Focus::default();
    for item in reader.array(value, "an array such as [\"S1\", \"timers\"]")? {
        if let DeValue::Integer(_) = item.get_ref() {
            let index = reader.integer(item, 1..=MAX_INTEGER)?;
            focus.indices.push(LogIndex(index));
            continue;
        }
        let word = reader.named(item, &words)?;
        match parts.clone().find(|(name, _)| *name == word) {
            Some(&(_, part)) => focus.parts.insert(part),
            None => focus.servers.push(node_word(word)?),
        }
    }
    Some(focus)
}

fn sketch(reader: &mut FileReader<'_>, value: TomlValue<'_>) -> Option<Vec<SketchedServer>> {
    let (servers_max, _) = MAX_SKETCHED;
    let servers = reader.array(value, "an array such as [[\"x=1\"], \"down\"]")?;
    if !(1..=servers_max).contains(&servers.len()) {
        let last = NodeId::from_index(servers_max - 1);
        return reader.refuse(
            value,
            format!("a sketch has the servers from S1 to at most {last}"),
        );
    }

    servers
        .iter()
        .map(|server| sketched_server(reader, server))
        .collect()
}

fn sketched_server(reader: &mut FileReader<'_>, server: TomlValue<'_>) -> Option<SketchedServer> {
    if server.get_ref().as_str() == Some("down") {
        return Some(SketchedServer::Down);
    }

    let (_, writes_max) = MAX_SKETCHED;
    let writes = reader.array(server, "\"down\", or an array of writes such as [\"x=1\"]")?;
    if writes.len() > writes_max {
        return reader.refuse(
            server,
            format!("a sketch has room for {writes_max} writes on a server"),
        );
    }

    let writes = writes
        .iter()
        .map(|write| Some(reader.text(write)?.to_string()))
        .collect::<Option<_>>()?;
    Some(SketchedServer::Stores(writes))
}
