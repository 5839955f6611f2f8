//! The tab *Store*: the store that each server has made of its log, with a column for each key. If not all fit, it shows
//! the latest keys, and those in which the stores differ.

use flotilla_app::by_address::ByAddress;
use flotilla_app::session::view::{
    BesideNeeds, SMALL_LETTER, StateView, View, WHOLE_LETTERS, shortened,
};
use flotilla_raft::{LogIndex, NodeId, NodeSet};
use flotilla_simulator::sim::Outcome;
use flotilla_text::i18n::width_in_letters;
use itertools::Itertools;
use yew::prelude::*;

use super::beside::{BesideCells, BesideColumn, BesideTab};
use super::texts::LogsTexts;
use crate::ui::widgets::theme::term_style;

/// The width of the arrow, of the gap that replaces it, of the padding of a key's column, and of the end of a store, in pixels.
const ARROW: f64 = 16.0;
const GAP: f64 = 6.0;
const PADDING: f64 = 10.0;
const END: f64 = 10.0;
/// The width of a letter of a value.
const LETTER: f64 = 7.8;
/// A short value's cell grows to this width if there is room.
const CELL: f64 = 72.0;
/// A cell has room for so many letters, even if its value is shorter.
const LETTERS_MIN: usize = 3;
/// A value with more letters is whole only in the width that the logs and the other keys leave.
const SURE_LETTERS: usize = 12;
/// The width of "store lost" in two lines.
const LOST: f64 = 52.0;
/// The width in which a sentence fits, and in which it needs only one line. A store of many keys keeps the first.
const LEAST: f64 = 130.0;
const SENTENCE: f64 = 180.0;
/// Further keys take no width from the ring.
const WISHED_MAX: f64 = 200.0;
/// More keys than a wide window has room for.
const KEYS_MAX: usize = 24;
/// The search for keys whose values differ reads so many of each store.
const COMPARED_MAX: usize = 200;

#[derive(Clone, PartialEq)]
pub(crate) struct Stores {
    states: ByAddress<[StateView]>,
    /// The servers that are down, unless their stores were empty.
    lost: NodeSet,
    /// `true` if a running server has committed writes in its log, but has forgotten its commitIndex.
    has_writes_to_replay: bool,
    /// The server and the key from which the user's last request got its value, if that was a read.
    read: Option<(NodeId, String)>,
    /// Shows all keys and values.
    on_open: Callback<MouseEvent>,
}

impl Stores {
    pub(crate) fn of(view: &View, on_open: Callback<MouseEvent>) -> Self {
        let last = view.requests.last().map(|request| &request.record);
        let read = last.filter(|record| {
            record.operation.is_read() && matches!(record.outcome, Outcome::Ok(_))
        });
        let lost = view
            .logs
            .iter()
            .filter(|log| log.down && log.has_writes_up_to(view.declared));
        let mut to_replay = view.logs.iter().filter(|log| {
            !log.down && log.commit == LogIndex::ZERO && log.has_writes_up_to(view.declared)
        });
        Self {
            states: ByAddress::new(&view.states),
            lost: lost.map(|log| log.id).collect(),
            has_writes_to_replay: to_replay.clone().next().is_some()
                && to_replay.all(|log| log.has_restarted),
            on_open,
            read: read
                .and_then(|record| Some((record.answered_by?, record.operation.key().to_string()))),
        }
    }

    fn running(&self) -> impl Iterator<Item = &StateView> {
        self.states.iter().filter(|state| !state.down)
    }

    fn furthest(&self) -> Option<&StateView> {
        self.running().max_by_key(|state| state.applied)
    }

    /// The key that was read, the latest one, those that differ, and then the others.
    fn keys_by_interest<'a>(&'a self, differing: &[&'a str]) -> Vec<&'a str> {
        let read = self.read.iter().map(|(_, key)| &**key);
        let latest = self.furthest().into_iter().flat_map(latest_keys);
        let mut keys = read
            .chain(latest)
            .chain(self.running().flat_map(first_keys))
            .filter(|key| self.running().any(|state| value(state, key).is_some()));

        let first = keys.next().into_iter();
        first_distinct(first.chain(differing.iter().copied()).chain(keys))
    }

    fn column(&self, key: &str) -> KeyColumn {
        let values = self
            .running()
            .map(|state| value_text(state, key, WHOLE_LETTERS));
        let longest = values
            .map(|text| width_in_letters(&text))
            .max()
            .unwrap_or(0);
        let heading = width_in_letters(&short(key));
        let width =
            |letters: usize| PADDING + LETTER * letters.max(heading).max(LETTERS_MIN) as f64;
        KeyColumn {
            key: key.to_owned(),
            width: width(longest.min(SURE_LETTERS)),
            whole_width: width(longest),
        }
    }

    /// The keys whose values are not the same in all running servers, the latest first.
    fn differing_keys(&self) -> Vec<&str> {
        let Some(furthest) = self.furthest() else {
            return Vec::new();
        };
        let keys = latest_keys(furthest).chain(self.running().flat_map(first_keys));
        first_distinct(keys.filter(|key| {
            self.running()
                .any(|state| value(state, key) != value(furthest, key))
        }))
    }
}

/// A key with its own column.
#[derive(Clone)]
struct KeyColumn {
    key: String,
    width: f64,
    /// The width in which its longest value is whole.
    whole_width: f64,
}

impl KeyColumn {
    fn letters(&self) -> usize {
        // Rounding must not cost a letter.
        (((self.width - PADDING) / LETTER + 0.01) as usize).min(WHOLE_LETTERS)
    }
}

pub(super) struct StoreColumn {
    stores: Stores,
    differing: Vec<String>,
    /// The most interesting first.
    columns: Vec<KeyColumn>,
    /// `false` under a load. No value lights up then, and the keys stay the same, which keeps frames cheap.
    is_calm: bool,
    texts: LogsTexts,
}

impl StoreColumn {
    pub(super) fn of(stores: &Stores, is_calm: bool, texts: LogsTexts) -> BesideColumn {
        let differing = stores.differing_keys();
        let keys = if is_calm {
            stores.keys_by_interest(&differing)
        } else {
            first_distinct(stores.running().flat_map(first_keys))
        };
        let column = Self {
            columns: keys.iter().map(|key| stores.column(key)).collect(),
            differing: differing.into_iter().map(str::to_owned).collect(),
            stores: stores.clone(),
            is_calm,
            texts,
        };

        BesideColumn {
            needs: column.needs(),
            groups: Vec::new(),
            cells: Box::new(move |width, has_arrows| column.cells(width, has_arrows)),
            line: None,
        }
    }

    /// Empty stores reserve no width, unless a row has to say that its store is lost.
    fn needs(&self) -> BesideNeeds {
        let Some(first) = self.columns.first() else {
            let least = LOST * f64::from(!self.stores.lost.is_empty());
            let most = if self.stores.has_writes_to_replay {
                SENTENCE
            } else {
                LEAST
            };
            return store_needs(least, least, most);
        };

        let whole = GAP + self.keys_width();
        let one_key = GAP + first.width + self.rest_width(1);
        let generous = self
            .columns
            .iter()
            .map(|column| column.whole_width.max(CELL));
        let most = ARROW + generous.sum::<f64>() + self.rest_width(self.columns.len());
        store_needs(whole.min(one_key.max(LEAST)), whole, most.max(LEAST))
    }

    /// The width of all keys, with the last cell.
    fn keys_width(&self) -> f64 {
        total_width(&self.columns) + self.rest_width(self.columns.len())
    }

    /// The last cell has room for a count, if a store has more than `shown` keys.
    fn rest_width(&self, shown: usize) -> f64 {
        let counts = self.stores.running().map(|state| state.pairs.len());
        match counts.max().unwrap_or(0).max(self.columns.len()) {
            count if count <= shown => END,
            count => END + SMALL_LETTER * format!("+{count}").len() as f64,
        }
    }

    /// The columns that fit, in the order of their keys. Long values get the width that is left, and then all share it.
    fn fitting(&self, width: f64) -> Vec<KeyColumn> {
        let spare =
            |columns: &[KeyColumn]| width - total_width(columns) - self.rest_width(columns.len());
        let fits = |columns: &[KeyColumn]| columns.len() == 1 || spare(columns) >= -0.01;
        let mut fitting = self.columns.clone();
        if !fits(&fitting) {
            // A wide column that has no room does not keep the narrower ones out.
            for column in std::mem::take(&mut fitting) {
                fitting.push(column);
                if !fits(&fitting) {
                    fitting.pop();
                }
            }
        }

        let mut left = spare(&fitting).max(0.0);
        for column in &mut fitting {
            let growth = left.min(column.whole_width - column.width);
            column.width += growth;
            left -= growth;
        }
        let share = left / fitting.len() as f64;
        for column in &mut fitting {
            column.width += share;
        }
        fitting.sort_by(|one, other| one.key.cmp(&other.key));
        fitting
    }

    /// Stores that no write has reached yet stand where the first value will.
    fn empty_cells(&self, width: f64, has_arrows: bool) -> BesideCells {
        let texts = self.texts;
        let states = self.stores.states.iter();
        let running = states.clone().positions(|state| has_arrows && !state.down);
        let rows = states.map(|state| {
            html! {
                if state.down {
                    { self.lost_store(state, 3, width) }
                } else {
                    <td class="store-arrow">if has_arrows { <i class="store-way" /> }</td>
                    <td class="store is-empty"><bdi>{ texts.is_empty() }</bdi></td>
                    <td />
                }
            }
        });

        let name = html! { <span class="visually-hidden">{ texts.store_is() }</span> };
        let heading = html! { <span class="store-heading">{ texts.committed_data() }</span> };
        let end = html! { <span class="visually-hidden">{ texts.is_empty() }</span> };
        BesideCells {
            headings: vec![(name, ARROW), (heading, width - ARROW - END), (end, END)],
            rows: rows.collect(),
            arrows: running.collect(),
        }
    }

    /// For stores without keys that have no room, or that a crash has emptied. Each sentence stands in the row of a running server.
    fn worded_cells(&self, width: f64) -> BesideCells {
        let texts = self.texts;
        let sentences = [texts.stores_are_emptied(), texts.stores_refill()];
        let has_sentences = self.stores.has_writes_to_replay && width >= 0.99 * LEAST;
        let mut sentences = sentences.into_iter().filter(|_| has_sentences);

        let rows = self.stores.states.iter().map(|state| {
            let sentence = (!state.down).then(|| sentences.next()).flatten();
            html! {
                if state.down {
                    { self.lost_store(state, 1, width) }
                } else {
                    <td class="store is-empty">
                        if let Some(sentence) = sentence { <p class="remark">{ sentence }</p> }
                    </td>
                }
            }
        });

        let name = html! { <span class="visually-hidden">{ texts.store_is() }</span> };
        BesideCells {
            headings: vec![(name, width)],
            rows: rows.collect(),
            arrows: Vec::new(),
        }
    }

    fn lost_store(&self, state: &StateView, span: usize, width: f64) -> Html {
        let words = if width >= 0.99 * LEAST {
            self.texts.store_is_lost()
        } else {
            self.texts.store_is_lost_short()
        };
        html! {
            <td key={span} class="store is-down" colspan={span.to_string()} title={self.texts.store_is_volatile()}>
                if self.stores.lost.contains(state.id) { <p class="remark">{ words }</p> }
            </td>
        }
    }

    fn cells(&self, width: f64, has_arrows: bool) -> BesideCells {
        if self.columns.is_empty() {
            let is_emptied = self.stores.has_writes_to_replay || !self.stores.lost.is_empty();
            return if is_emptied || width < 0.99 * LEAST {
                self.worded_cells(width)
            } else {
                self.empty_cells(width, has_arrows)
            };
        }
        let has_arrows = has_arrows && ARROW + self.keys_width() <= width + 0.01;
        let lead = if has_arrows { ARROW } else { GAP };
        let columns = self.fitting(width - lead);
        let texts = self.texts;

        let name = html! { <span class="visually-hidden">{ texts.store_is() }</span> };
        let mut headings = vec![(name, lead)];
        headings.extend(columns.iter().map(|KeyColumn { key, width, .. }| {
            (
                html! { <bdi class="store-key" title={key.clone()}>{ short(key) }</bdi> },
                *width,
            )
        }));
        let name = html! { <span class="visually-hidden">{ texts.open_stores() }</span> };
        headings.push((name, width - lead - total_width(&columns)));

        let states = self.stores.states.iter();
        let with_arrow = |(_, state): &(usize, &StateView)| has_arrows && !state.down;
        let arrows = states.clone().enumerate().filter(with_arrow);
        let rows = states.map(|state| {
            if state.down {
                // The arrow and the count have a column each.
                self.lost_store(state, columns.len() + 2, width)
            } else {
                self.row(state, &columns, has_arrows)
            }
        });
        BesideCells {
            headings,
            arrows: arrows.map(|(position, _)| position).collect(),
            rows: rows.collect(),
        }
    }

    fn row(&self, state: &StateView, columns: &[KeyColumn], has_arrow: bool) -> Html {
        html! {
            <>
                <td class="store-arrow">if has_arrow { <i class="store-way" /> }</td>
                for column in columns {
                    <td class="store" onclick={&self.stores.on_open}>{ self.value(state, column) }</td>
                }
                <td class="store is-rest">{ self.rest(state, columns) }</td>
            </>
        }
    }

    /// Counts the keys that are not shown. It is marked if one of them differs.
    fn rest(&self, state: &StateView, columns: &[KeyColumn]) -> Html {
        let texts = self.texts;
        let shown = columns.iter();
        let shown = shown.filter(|column| value(state, &column.key).is_some());
        let hidden = state.pairs.len() - shown.count();
        let differs = self
            .differing
            .iter()
            .any(|key| self.differs(state, key) && columns.iter().all(|column| column.key != *key));

        let title = differs.then(|| texts.store_differs());
        html! {
            <button type="button" tabindex="-1" title={texts.open_stores()} aria-haspopup="dialog" onclick={&self.stores.on_open}>
                if hidden > 0 || differs {
                    <small class={classes!(differs.then_some("differs"))} {title}>{ format!("+{hidden}") }</small>
                }
            </button>
        }
    }

    fn differs(&self, state: &StateView, key: &str) -> bool {
        self.stores
            .furthest()
            .is_some_and(|furthest| value(furthest, key) != value(state, key))
    }

    /// A value is marked only if it differs in the letters that it has no room for.
    fn value(&self, state: &StateView, column: &KeyColumn) -> Html {
        let key = &*column.key;
        let text = value_text(state, key, column.letters());
        let looks_equal = |furthest| value_text(furthest, key, column.letters()) == text;
        let differs = self.differs(state, key) && self.stores.furthest().is_some_and(looks_equal);
        let newest = state
            .latest
            .first()
            .filter(|(newest, ..)| self.is_calm && &**newest == key);
        let is_read = self
            .stores
            .read
            .as_ref()
            .is_some_and(|(server, read)| *server == state.id && read == key);
        let class = classes!(
            newest.map(|_| "is-new"),
            is_read.then_some("is-read"),
            differs.then_some("differs")
        );
        let title = if is_read {
            Some(self.texts.was_read())
        } else {
            differs.then(|| self.texts.store_differs())
        };

        // A new element starts the animation again.
        let index = newest.map_or(0, |(_, index, _)| index.0);
        html! {
            <bdi key={format!("{index} {key}")} {class} style={newest.and_then(|&(.., term)| term_style(term))} {title}>
                { text }
            </bdi>
        }
    }
}

fn store_needs(least: f64, whole: f64, most: f64) -> BesideNeeds {
    BesideNeeds {
        tab: BesideTab::Store.id(),
        least,
        whole,
        wished: (ARROW + whole).clamp(ARROW + CELL + END, WISHED_MAX),
        most,
        leaves: 0.0,
    }
}

fn total_width(columns: &[KeyColumn]) -> f64 {
    columns.iter().map(|column| column.width).sum()
}

fn short(text: &str) -> String {
    shortened(text, WHOLE_LETTERS)
}

/// Tells an absent value from an empty one.
fn value_text(state: &StateView, key: &str, letters: usize) -> String {
    match value(state, key) {
        None => "–".to_owned(),
        Some("") => "\"\"".to_owned(),
        Some(value) => shortened(value, letters),
    }
}

fn latest_keys(state: &StateView) -> impl Iterator<Item = &str> {
    state.latest.iter().map(|(key, ..)| &**key)
}

fn first_keys(state: &StateView) -> impl Iterator<Item = &str> {
    state.pairs.iter().take(COMPARED_MAX).map(|(key, _)| &**key)
}

fn first_distinct<'a>(mut keys: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let mut distinct = Vec::new();
    while distinct.len() < KEYS_MAX
        && let Some(key) = keys.find(|key| !distinct.contains(key))
    {
        distinct.push(key);
    }
    distinct
}

fn value<'s>(state: &'s StateView, key: &str) -> Option<&'s str> {
    let index = state
        .pairs
        .binary_search_by(|(other, _)| (**other).cmp(key))
        .ok()?;
    Some(&state.pairs[index].1)
}
