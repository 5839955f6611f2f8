//! The typed settings of a new run, and the configuration that they give.

use std::collections::BTreeMap;

use super::texts::{SettingsTexts, SetupTexts};
use crate::raft::{ClockBound, NodeSet, Span};
use crate::scenario::settings::{Group, Kind, Setting, of_group};
use crate::scenario::{decimal, duration};
use crate::sim::{Config, SpanRange};
use crate::ui::session::view::NODES_MAX;
use crate::ui::widgets::number::millis;
use crate::ui::widgets::text::{Decimal, Lang};

/// The most milliseconds of any timeout.
const MILLIS_MAX: u64 = 60_000;
/// The limit for entries per message, messages in flight, and entries between snapshots.
const COUNT_MAX: u64 = 10_000;

/// A field that takes a number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct SetupField {
    /// The key of its setting, or `nodes` or `seed`.
    key: &'static str,
    /// The field takes the upper end of a range.
    is_end: bool,
}

impl SetupField {
    pub(crate) const NODES: Self = Self::of("nodes");
    pub(crate) const SEED: Self = Self::of("seed");

    pub(crate) const fn of(key: &'static str) -> Self {
        Self { key, is_end: false }
    }

    /// Returns the field for the upper end of the same setting.
    pub(crate) const fn end(self) -> Self {
        Self {
            is_end: true,
            ..self
        }
    }

    /// Returns the field's `name` attribute.
    pub(crate) fn name(self) -> String {
        format!("{}{}", self.key, if self.is_end { "-end" } else { "" })
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum SetupProblem {
    /// The value must be a whole number in this range.
    Whole(u64, u64),
    /// The value must be milliseconds in this range.
    Millis(u64, u64),
    /// The value must be a valid bound on clock rates.
    Bound,
    /// The upper end of a range is below the lower.
    Order,
}

impl SetupProblem {
    pub(crate) fn text(self, lang: Lang) -> String {
        let texts = SettingsTexts::new(lang);
        match self {
            Self::Whole(low, high) => SetupTexts::new(lang).whole(low, high),
            Self::Millis(low, high) => texts.millis(low, high),
            Self::Bound => texts.bound().to_owned(),
            Self::Order => texts.order().to_owned(),
        }
    }
}

/// The problem of each wrong field.
pub(crate) type Problems = Vec<(SetupField, SetupProblem)>;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct SetupDraft {
    /// Holds the settings that are not typed. Those without a field come from the previous run.
    pub(crate) config: Config,
    typed: BTreeMap<SetupField, String>,
}

impl SetupDraft {
    /// Returns a draft that reproduces a run with this configuration and seed.
    pub(crate) fn of(config: &Config, seed: u64) -> Self {
        let mut config = config.clone();
        let mut typed = BTreeMap::from([
            (
                SetupField::NODES,
                config.nodes.len().min(NODES_MAX).to_string(),
            ),
            (SetupField::SEED, seed.to_string()),
        ]);
        for setting in in_form() {
            let (field, config) = (SetupField::of(setting.key), &mut config);
            let text = match setting.kind {
                Kind::Whole { get, .. } => get(config).to_string(),
                Kind::Span(of) => millis_text(*of(config)),
                Kind::Range(of) | Kind::PositiveRange(of) => {
                    typed.insert(field.end(), millis_text(of(config).high()));
                    millis_text(of(config).low())
                }
                Kind::ClockBound(of) => of(config).to_string(),
                _ => continue,
            };
            typed.insert(field, text);
        }
        Self { config, typed }
    }

    /// This draft with the defaults in every field but the number of nodes and the seed.
    pub(crate) fn with_defaults(&self) -> Self {
        let (mut config, usual) = (self.config.clone(), Config::default());
        in_form().for_each(|setting| setting.copy(&usual, &mut config));
        config.raft.policy = usual.raft.policy;
        let mut draft = Self::of(&config, 0);
        for field in [SetupField::NODES, SetupField::SEED] {
            draft.set(field, self.get(field).to_owned());
        }
        draft
    }

    pub(crate) fn get(&self, field: SetupField) -> &str {
        self.typed.get(&field).map_or("", String::as_str)
    }

    pub(crate) fn set(&mut self, field: SetupField, text: String) {
        self.typed.insert(field, text);
    }

    /// Returns the configuration and the seed, or the problem of each wrong field.
    pub(crate) fn check(&self) -> Result<(Config, u64), Problems> {
        let mut reader = Reader {
            draft: self,
            problems: Vec::new(),
        };
        let nodes = reader.whole(SetupField::NODES, 1, NODES_MAX as u64);
        let seed = reader.whole(SetupField::SEED, 0, u64::MAX);
        let mut config = self.config.clone();
        config.nodes = NodeSet::first(nodes as usize);
        config.proxy = config.proxy.attentive();
        for setting in in_form() {
            let (field, config) = (SetupField::of(setting.key), &mut config);
            match setting.kind {
                Kind::Whole { set, limits, .. } => {
                    set(
                        config,
                        reader.whole(field, limits.0, limits.1.min(COUNT_MAX)),
                    );
                }
                Kind::Span(of) => *of(config) = reader.millis(field, 1),
                Kind::Range(of) => *of(config) = reader.range(field, 0),
                Kind::PositiveRange(of) => *of(config) = reader.range(field, 1),
                Kind::ClockBound(of) => *of(config) = reader.bound(field),
                // Switches and choices are in the configuration already.
                _ => {}
            }
        }
        match reader.problems.is_empty() {
            true => Ok((config, seed)),
            false => Err(reader.problems),
        }
    }
}

/// The settings that the form asks for, in its order.
fn in_form() -> impl Iterator<Item = &'static Setting> {
    let groups = Group::ALL.into_iter();
    groups.flat_map(|group| of_group(group).map(|(setting, _)| setting))
}

/// Reads a draft and collects its problems. A wrong field reads as its minimum.
struct Reader<'a> {
    draft: &'a SetupDraft,
    problems: Problems,
}

impl Reader<'_> {
    fn whole(&mut self, field: SetupField, low: u64, high: u64) -> u64 {
        let number = self.draft.get(field).trim().parse().ok();
        number
            .filter(|number| (low..=high).contains(number))
            .unwrap_or_else(|| {
                self.problems.push((field, SetupProblem::Whole(low, high)));
                low
            })
    }

    fn millis(&mut self, field: SetupField, low: u64) -> Span {
        let span = parse_millis(self.draft.get(field));
        span.filter(|&span| span >= Span::from_millis(low) && span <= Span::from_millis(MILLIS_MAX))
            .unwrap_or_else(|| {
                self.problems
                    .push((field, SetupProblem::Millis(low, MILLIS_MAX)));
                Span::from_millis(low)
            })
    }

    fn bound(&mut self, field: SetupField) -> ClockBound {
        let factor = decimal(&self.draft.get(field).trim().replace(',', "."));
        factor.and_then(ClockBound::new).unwrap_or_else(|| {
            self.problems.push((field, SetupProblem::Bound));
            ClockBound::default()
        })
    }

    fn range(&mut self, low: SetupField, least: u64) -> SpanRange {
        let (high, before) = (low.end(), self.problems.len());
        let spans = (self.millis(low, least), self.millis(high, least));
        SpanRange::new(spans.0, spans.1).unwrap_or_else(|| {
            if self.problems.len() == before {
                self.problems.push((high, SetupProblem::Order));
            }
            SpanRange::exactly(spans.0)
        })
    }
}

/// Parses milliseconds with up to three decimals after a point or a comma.
fn parse_millis(text: &str) -> Option<Span> {
    duration(&format!("{}ms", text.trim().replace(',', "."))).ok()
}

fn millis_text(span: Span) -> String {
    Decimal(millis(span)).to_string()
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;
    use crate::raft::Mutant;

    fn draft() -> SetupDraft {
        SetupDraft::of(&Config::fresh(), 7)
    }

    #[test]
    fn a_draft_of_a_run_means_that_run() {
        assert_eq!(draft().check(), Ok((Config::fresh(), 7)));
    }

    #[test]
    fn broken_rules_stay_broken_until_the_defaults_mend_them() {
        let mut config = Config::fresh();
        config.raft.policy.insert(Mutant::ForgetVote);
        let draft = SetupDraft::of(&config, 7);
        assert_eq!(draft.check(), Ok((config.clone(), 7)));
        let mended = draft.with_defaults().check();
        assert_eq!(mended, Ok((Config::fresh(), 7)));
    }

    #[test]
    fn a_seed_is_any_u64_and_nothing_else() {
        let mut draft = draft();
        draft.set(SetupField::SEED, u64::MAX.to_string());
        assert_eq!(draft.check().map(|(_, seed)| seed), Ok(u64::MAX));
        for wrong in ["", "-1", "x", "1.5", "18446744073709551616"] {
            draft.set(SetupField::SEED, wrong.to_owned());
            let problem = (SetupField::SEED, SetupProblem::Whole(0, u64::MAX));
            assert_eq!(draft.check(), Err(vec![problem]), "{wrong}");
        }
    }

    #[test]
    fn every_wrong_field_is_named_once() {
        let mut draft = draft();
        draft.set(SetupField::NODES, "10".to_owned());
        draft.set(SetupField::of("election_timeout"), "300".to_owned());
        draft.set(SetupField::of("election_timeout").end(), "150".to_owned());
        draft.set(SetupField::of("sync"), "soon".to_owned());
        assert_eq!(
            draft.check(),
            Err(vec![
                (SetupField::NODES, SetupProblem::Whole(1, 9)),
                (
                    SetupField::of("election_timeout").end(),
                    SetupProblem::Order
                ),
                (SetupField::of("sync"), SetupProblem::Millis(0, MILLIS_MAX)),
            ])
        );
    }

    #[test]
    fn milliseconds_are_read_as_they_are_written() {
        for (text, micros) in [("0", 0), ("12.5", 12_500), ("0,02", 20), (" 150 ", 150_000)] {
            assert_eq!(parse_millis(text), Some(Span(micros)), "{text}");
        }
        for span in [0, 20, 12_500, 150_000] {
            assert_eq!(parse_millis(&millis_text(Span(span))), Some(Span(span)));
        }
        for wrong in ["", ".", "1.2345", "1e3", "-1", "+1", "99999999999999999999"] {
            assert_eq!(parse_millis(wrong), None, "{wrong}");
        }
    }
}
