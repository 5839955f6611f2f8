//! The title of the selection, and the text for one that does not exist.

use super::texts::InspectorTexts;
use crate::catalogue::Lang;
use crate::inspect::{Fate, GroupName, Inspection, Value};
use crate::sim::LossCause;
use crate::ui::session::selection::Selection;
use crate::ui::session::view::Inspected;

/// Says that the selection does not exist at this moment; for a message, says how it ended.
pub(crate) fn gone(selection: Selection, inspected: &Inspected, texts: InspectorTexts) -> String {
    match inspected.ended {
        Some((Fate::Delivered, stop)) => texts.arrived(stop.at),
        Some((Fate::Lost(LossCause::Loss), stop)) => texts.was_lost(stop.at),
        Some((Fate::Lost(LossCause::Cut), stop)) => texts.was_cut(stop.at),
        Some((Fate::Lost(LossCause::Down), stop)) => texts.found_down(stop.at),
        Some((Fate::Lost(LossCause::Dropped), stop)) => texts.was_dropped(stop.at),
        None if inspected.searching => texts.looking().to_owned(),
        None if selection.message().is_some() => texts.unsent().to_owned(),
        None => texts.gone().to_owned(),
    }
}

/// A message's title names its kind and its ends, if they are known.
pub(crate) fn title(selection: Selection, inspection: Option<&Inspection>, lang: Lang) -> String {
    let texts = InspectorTexts::new(lang);
    match selection {
        Selection::Leader => texts.who_leads().to_owned(),
        Selection::Node(node) => texts.node(node),
        Selection::Entry { node, index } => texts.entry(node, index),
        Selection::Message(id) => inspection
            .and_then(|inspection| between(inspection, texts))
            .unwrap_or_else(|| texts.message(id)),
        Selection::Operation(number) => texts.operation(number),
    }
}

fn between(inspection: &Inspection, texts: InspectorTexts) -> Option<String> {
    let head = inspection
        .groups
        .iter()
        .find(|group| group.name == GroupName::Message)?;
    let value = |name| {
        let field = head.fields.iter().find(|field| field.name == name)?;
        Some(&field.value)
    };
    match (value("kind")?, value("from")?, value("to")?) {
        (Value::Word(kind), Value::Node(from), Value::Node(to)) => {
            Some(texts.message_between(kind, *from, *to))
        }
        _ => None,
    }
}
