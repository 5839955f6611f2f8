//! Tests of the layout, paused and in play.

use flotilla_raft::Term;
use test_support::Random;

use super::*;
use crate::session::view::{CommandWords, SteadyTable, TablePlay, shortened};

/// The table of the lab in a window of 1366 × 650, without the side panel and with it.
const LAPTOP: (f64, f64) = (785.0, 380.0);
const BESIDE_PANEL: (f64, f64) = (505.0, 380.0);
const PHONE: (f64, f64) = (344.0, 170.0);

const STORE: BesideNeeds = BesideNeeds {
    tab: "store",
    least: 130.0,
    whole: 130.0,
    wished: 130.0,
    most: 220.0,
    leaves: 0.0,
};

struct SampleLogs {
    rows: Vec<RowTerms>,
    commands: Vec<CommandWords>,
    named: Vec<u64>,
    picked: Vec<u64>,
    opened: Option<u64>,
    keeps_commands: bool,
    store: BesideNeeds,
    is_store_first: bool,
    scale: Option<f64>,
}

impl SampleLogs {
    /// Five equal logs of one term.
    fn equal(command: &str, count: usize) -> Self {
        Self {
            rows: vec![RowTerms::Typed(1, vec![Term(1); count]); 5],
            commands: vec![CommandWords::of_text(command); count],
            named: Vec::new(),
            picked: Vec::new(),
            opened: None,
            keeps_commands: false,
            store: STORE,
            is_store_first: false,
            scale: None,
        }
    }

    fn random(random: &mut Random) -> Self {
        let length = 1 + random.below(60);
        let commands = Vec::from_iter((0..length).map(|_| {
            let [key, value] = ["k", "城"].map(|letter| letter.repeat(random.below(14) as usize));
            CommandWords::of_text(&shortened(&format!("{key}={value}"), 18))
        }));
        let rows = Vec::from_iter((0..=random.below(9)).map(|_| {
            let per_term = 1 + random.below(20);
            let indices = 0..=random.below(length);
            RowTerms::Typed(1, indices.map(|index| Term(1 + index / per_term)).collect())
        }));
        Self {
            rows,
            commands,
            named: vec![1 + random.below(length)],
            ..Self::equal("", 0)
        }
    }

    fn command_width(&self, index: u64, form: EntryForm) -> f64 {
        let command = self.commands.get(index as usize - 1);
        command.map_or(0.0, |command| command.width(Term(1), form))
    }

    fn with_needs<T>(&self, size: (f64, f64), read: impl FnOnce(&TableNeeds<'_>) -> T) -> T {
        read(&TableNeeds {
            rows: self.rows.iter().collect(),
            rivers: 0,
            span: 1..=self.commands.len() as u64,
            is_of_run: true,
            scale: self.scale.or((size.0 > 1_100.0).then_some(1.3)),
            widest_form: EntryForm::OneLine,
            columns: 1..=usize::MAX,
            opened: self.opened,
            picked: self.picked.clone(),
            named: &self.named,
            verdicts: None,
            command_width: &|index, form| self.command_width(index, form),
            keeps_commands: self.keeps_commands,
            name_width: 64.0,
            title_width: 0.0,
            notes_width: 0.0,
            has_tabs: true,
            beside: Some(self.store),
            is_beside_first: self.is_store_first,
            snapshot_width: 0.0..=0.0,
            foot: 32.0,
            key_line: Some(22.0),
        })
    }

    fn layout(&self, size: (f64, f64)) -> TableLayout {
        self.with_needs(size, |needs| TableLayout::of(needs, size))
    }

    /// The indices of the entries whose columns are of this kind.
    fn indices(&self, size: (f64, f64), kind: ColumnKind) -> Vec<u64> {
        let layout = self.layout(size);
        let indices = 1..=self.commands.len() as u64;
        Vec::from_iter(indices.filter(|&index| layout.kind_at(index) == Some(kind)))
    }

    /// The last row gets entries of a later term from this index on.
    fn with_conflict(mut self, first: usize, count: usize) -> Self {
        let terms = [vec![Term(1); first - 1], vec![Term(2); count]].concat();
        self.rows[4] = RowTerms::Typed(1, terms);
        self
    }
}

fn shows(layout: &TableLayout, index: u64) -> bool {
    layout.kind_at(index) != Some(ColumnKind::Fold)
}

#[test]
fn things_give_way_in_their_order() {
    let mut losses = Vec::new();
    for count in 1..40 {
        let logs = SampleLogs::equal("x=1", count);
        let layout = logs.layout(LAPTOP);
        let lost = [
            ("arrows", !layout.has_arrows()),
            ("spare width", layout.beside_width < Some(STORE.most - 0.01)),
            ("one line", layout.form != EntryForm::OneLine),
            ("commands", layout.kind_at(1) != Some(ColumnKind::Whole)),
            ("entries", layout.has_folds()),
        ];
        // Nothing goes while an earlier thing remains.
        if layout.form == EntryForm::OneLine {
            assert!(lost.is_sorted_by_key(|(_, is_lost)| !is_lost), "{count}");
        }
        for (name, is_lost) in lost {
            if is_lost && !losses.contains(&name) {
                losses.push(name);
            }
        }
    }
    let order = ["arrows", "spare width", "one line", "commands", "entries"];
    assert_eq!(losses, order);
}

#[test]
fn entries_take_a_denser_form_before_they_lose_commands() {
    for (command, count, form) in [
        ("x=1", 6, EntryForm::OneLine),
        ("x=1", 15, EntryForm::TwoLines),
        ("data1=hola", 3, EntryForm::OneLine),
        ("data1=hola", 6, EntryForm::TwoLines),
        ("data1=hola", 13, EntryForm::ThreeLines),
    ] {
        let logs = SampleLogs::equal(command, count);
        let whole = logs.indices(LAPTOP, ColumnKind::Whole).len();
        let found = (logs.layout(LAPTOP).form, whole);
        assert_eq!(found, (form, count), "{count} × {command}");
    }
}

#[test]
fn wished_width_shows_every_command_and_holds_through_the_first_write() {
    let wished = |logs: &SampleLogs| logs.with_needs(LAPTOP, |needs| needs.wished_width(false));
    let [empty, written] = [0, 2].map(|count| wished(&SampleLogs::equal("x=1", count)));
    assert_eq!(empty, written);

    for command in ["x=1", "data1=hola"] {
        for count in 1..=UNFOLDED_MAX {
            let mut logs = SampleLogs::equal(command, count);
            logs.scale = Some(1.0);
            let size = (wished(&logs), LAPTOP.1);
            let whole = logs.indices(size, ColumnKind::Whole).len();
            assert_eq!(whole, count, "{count} × {command}");
        }
    }
}

#[test]
fn commands_stay_where_named_then_differing_then_newest() {
    let mut logs = SampleLogs::equal("x=1", 12).with_conflict(6, 1);
    logs.named = vec![2];

    // Each command takes 15 pixels more than its term alone.
    for (width, whole) in [
        (475.0, &[2][..]),
        (490.0, &[2, 6]),
        (505.0, &[2, 6, 12]),
        (520.0, &[2, 6, 11, 12]),
    ] {
        assert_eq!(logs.indices((width, 380.0), ColumnKind::Whole), whole);
        assert!(!logs.layout((width, 380.0)).has_folds());
    }
}

#[test]
fn tight_column_has_22_pixels_and_18_on_a_phone() {
    let logs = SampleLogs::equal("temperature=21", 9);
    assert_eq!(logs.layout(BESIDE_PANEL).columns[0].width, 22.0);
    assert_eq!(logs.layout(PHONE).columns[0].width, 18.0);
}

#[test]
fn tight_column_grows_with_the_digits_of_its_term() {
    let mut logs = SampleLogs::equal("temperature=21", 5);
    logs.rows = vec![RowTerms::Typed(1, vec![Term(1_234); 5]); 5];
    assert!(logs.layout(PHONE).columns[0].width >= 40.0);
}

#[test]
fn store_stays_beside_long_logs_except_on_a_phone() {
    let logs = SampleLogs::equal("stock=250", 30);
    let has_store = |size| logs.layout(size).beside_width.is_some();
    assert_eq!(
        [LAPTOP, BESIDE_PANEL, PHONE].map(has_store),
        [true, true, false]
    );
}

#[test]
fn entries_without_terms_fold_with_their_commands() {
    let mut logs = SampleLogs::equal("x=1", 12);
    logs.keeps_commands = true;
    for size in [BESIDE_PANEL, PHONE] {
        assert!(logs.indices(size, ColumnKind::Tight).is_empty());
        assert!(logs.layout(size).has_folds());
    }
}

#[test]
fn named_picked_and_opened_entries_and_the_conflict_fold_last() {
    let mut logs = SampleLogs::equal("x=1", 103).with_conflict(53, 1);
    logs.named = vec![20];
    logs.picked = vec![35];
    logs.opened = Some(80);
    let layout = logs.layout(LAPTOP);
    for index in [20, 35, 53, 78, 79, 80, 81, 82, 103] {
        assert!(shows(&layout, index), "{index}");
    }
}

#[test]
fn equal_logs_fold_their_oldest_entries_together() {
    for count in 1..60 {
        let folded = SampleLogs::equal("x=1", count).indices(BESIDE_PANEL, ColumnKind::Fold);
        assert!(folded.iter().copied().eq(1..=folded.len() as u64));
        assert_eq!(folded.is_empty(), count <= 14, "{count}");
    }
}

#[test]
fn fold_has_slivers_of_its_terms() {
    let terms = [1, 1, 2, 4, 4, 4, 4, 4, 4, 4].map(Term);
    let row = RowTerms::Typed(1, terms.into());
    let slivers = |indices| Vec::from_iter(row.slivers(&indices).iter().map(|(_, term)| term.0));
    assert_eq!(slivers(1..=3), [1, 1, 2]);
    assert_eq!(slivers(1..=9), [1, 2, 2, 4, 4]);
    assert_eq!(slivers(5..=10), [4; 5]);
}

#[test]
fn column_that_comes_first_folds_the_logs() {
    let mut logs = SampleLogs::equal("country=Peru", 9);
    logs.store.whole = 320.0;
    for is_first in [false, true] {
        logs.is_store_first = is_first;
        let layout = logs.layout((480.0, 330.0));
        assert_eq!(layout.beside_width >= Some(320.0), is_first);
        assert_eq!(layout.has_folds(), is_first);
    }
}

#[test]
fn store_leaves_keys_out_before_a_command_goes() {
    for (count, whole, is_whole) in [(6, 326.0, true), (10, 326.0, false), (10, 500.0, false)] {
        let mut logs = SampleLogs::equal("data1=hola", count);
        logs.store.whole = whole;
        assert_eq!(logs.indices(LAPTOP, ColumnKind::Whole).len(), count);
        assert_eq!(logs.layout(LAPTOP).beside_width >= Some(whole), is_whole);
    }
}

#[test]
fn no_table_folds_while_a_tighter_form_would_fit() {
    let mut folded = 0;
    for seed in 0..3_000 {
        let random = &mut Random(seed);
        let logs = SampleLogs::random(random);
        let length = logs.commands.len() as u64;
        let size = (
            300.0 + random.below(1_500) as f64,
            random.below(1_100) as f64,
        );

        let layout = logs.layout(size);

        // The columns cover the entries, perhaps with the next index, and the table fills its width.
        let indices = layout
            .columns
            .iter()
            .flat_map(|column| column.indices.clone());
        let last = length + u64::from(layout.kind_at(length + 1).is_some());
        assert!(indices.eq(1..=last), "{seed}");
        assert!(last == length || !layout.has_folds(), "{seed}");
        let beside = layout.beside_width.unwrap_or(0.0);
        let log_width = total_width(&layout.columns) + layout.rest;
        let width = layout.scale * (layout.name_width + log_width + beside);
        assert!(
            layout.rest >= 0.0 && (width - size.0).abs() < 0.01,
            "{seed}"
        );
        assert!(shows(&layout, logs.named[0]), "{seed}");

        let tight = logs.with_needs(size, |needs| {
            CellMeasure::new(needs, layout.row, layout.row, layout.is_compact).tight
        });
        let mut tightest = 0.0;
        for column in &layout.columns {
            let command = logs.command_width(*column.indices.end(), layout.form);
            let is_cut = column.kind == ColumnKind::Whole && column.width + 0.01 < command;
            assert!(!is_cut && column.width >= tight, "{seed}");
            tightest += if column.is_fold() {
                column.width
            } else {
                tight
            };
        }

        // Without any command or spare width, neither all entries would fit, nor one more.
        let room = log_width + (beside - STORE.least).max(0.0);
        if layout.has_folds() {
            folded += 1;
            assert!(tight * length as f64 > room, "{seed}");
            assert!(tightest + tight > room, "{seed}");
        }
    }
    assert!((300..2_700).contains(&folded), "{folded}");
}

#[test]
fn playing_table_moves_only_for_a_log_or_a_turning_point() {
    for seed in 0..300 {
        let random = &mut Random(seed);
        let size = (
            340.0 + random.below(1_000) as f64,
            150.0 + random.below(500) as f64,
        );
        let table = &mut SteadyTable::default();
        let mut logs = SampleLogs::equal("", 0);
        let mut before: Option<TableLayout> = None;

        for _ in 0..60 {
            let writes = logs.commands.is_empty() || random.below(3) == 0;
            if writes {
                let command = format!("key={}", "v".repeat(random.below(12) as usize));
                logs.commands.push(CommandWords::of_text(&command));
            }
            logs.rows = SampleLogs::equal("", logs.commands.len()).rows;
            let named = 1 + random.below(logs.commands.len() as u64);
            logs.named = vec![named];
            let turns = random.below(10) == 0;
            let play = TablePlay {
                is_playing: true,
                jump_id: None,
                turning_point: Vec::from_iter(turns.then_some(named)),
            };

            let now = logs.with_needs(size, |needs| table.layout(needs, size, &play));

            assert!(!turns || shows(&now, named), "{seed}");
            if let Some(before) = &before {
                assert!(writes || turns || now.columns == before.columns, "{seed}");
                assert!(now.form >= before.form, "{seed}");
            }
            before = Some(now);
        }

        let still = TablePlay::default();
        let paused = logs.with_needs(size, |needs| table.layout(needs, size, &still));
        assert_eq!(paused.columns, logs.layout(size).columns, "{seed}");
    }
}
