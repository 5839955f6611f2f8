//! Keeps a second branch at the time of the playhead and compares it with the shown branch.

use std::rc::Rc;

use super::state::SessionState;
use super::time::name;
use super::view_cache::ViewCache;
use crate::timeline::{Branch, BranchId, PartingSearch, PartingStatus, differences};
use crate::ui::session::view::{ComparisonView, EventLog, SideView};

/// The most ticks by which the other branch advances in a frame.
const FRAME_TICKS_MAX: usize = 5_000;
/// The most ticks per branch and frame in the search for the parting.
const SEARCH_TICKS_MAX: usize = 2_000;
/// Time between two updates of the comparison while playing.
const SHOWN_MS: f64 = 200.0;

#[derive(Default)]
pub(super) struct Comparing {
    search: Option<PartingSearch>,
    pub(super) view: Option<Rc<ComparisonView>>,
    /// The inputs of `view`, and the wall time in ms at which it was made.
    made: Option<(ComparisonKey, f64)>,
    /// `true` until the other branch has caught up and the search for the parting has ended.
    pub(super) is_busy: bool,
}

/// The shown branch, the ticks of both runs, `true` if the other has caught up, and the progress of
/// the search for the parting.
type ComparisonKey = (BranchId, u64, u64, bool, u8);

impl SessionState {
    pub(super) fn compare_with(&mut self, other: Option<BranchId>) {
        self.timeline.put_beside(other);
        self.comparing = Comparing::default();
        self.compare();
    }

    /// Advances the other branch, if any, towards the playhead and compares. Returns `true` if the view changed.
    pub(super) fn compare(&mut self) -> bool {
        let (timeline, comparing) = (&mut self.timeline, &mut self.comparing);
        let there = timeline.beside().is_some() && timeline.keep_beside(FRAME_TICKS_MAX);
        let Some((other, beside)) = timeline.beside() else {
            return std::mem::take(comparing).view.is_some();
        };
        let (shown, run) = (timeline.branch(), timeline.run());
        let most = if there { SEARCH_TICKS_MAX } else { 0 };
        let parted = comparing.search(shown, other, most);
        comparing.is_busy = !there || matches!(parted, PartingStatus::UnderWay(_));
        let percent = match parted {
            PartingStatus::UnderWay(part) => (part * 100.0) as u8,
            PartingStatus::NotYet => 101,
            PartingStatus::At(_) => 102,
        };
        let key = (shown.id(), run.ticks(), beside.ticks(), there, percent);
        let now = js_sys::Date::now();
        if let Some((of, at)) = comparing.made
            && (of == key || self.playing && of.0 == key.0 && now - at < SHOWN_MS)
        {
            return false;
        }
        let side = |branch: &Branch, view| SideView {
            branch: branch.id(),
            name: name(branch),
            view,
        };
        let own = self.watch.views.view(run, self.watch.log.end(), false);
        let others = ViewCache::default().view(beside, 0, false);
        comparing.made = Some((key, now));
        comparing.view = Some(Rc::new(ComparisonView {
            sides: [side(shown, own), side(other, others)],
            there,
            differences: differences(run.world(), beside.world()),
            parted,
        }));
        true
    }
}

impl Comparing {
    /// Continues the search for the parting by at most `most` ticks.
    fn search(&mut self, one: &Branch, other: &Branch, most: usize) -> PartingStatus {
        let search = match &mut self.search {
            Some(search) if search.branches() == [one.id(), other.id()] => search,
            Some(search) if search.branches() == [other.id(), one.id()] => {
                search.turn();
                search
            }
            unknown => unknown.insert(PartingSearch::new(one, other)),
        };
        search.work(one, other, most).clone()
    }
}
