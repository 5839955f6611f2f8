//! Keeps a second branch at the time of the playhead and compares it with the shown branch.

use std::rc::Rc;

use crate::timeline::{Branch, BranchId, PartingSearch, PartingStatus, Timeline, differences};

use super::sections::{Sections, Tables};
use super::time::name;
use crate::ui::session::view::{ComparisonView, SideView, View};

/// The most ticks by which the other branch advances in a frame.
const FRAME_THINGS_MAX: usize = 5_000;
/// The most ticks per branch and frame in the search for the parting.
const SEARCH_THINGS_MAX: usize = 2_000;
/// Time between two updates of the comparison while playing.
const SHOWN_MS: f64 = 200.0;

pub(crate) struct Comparing {
    other: BranchId,
    parts: Sections,
    search: Option<PartingSearch>,
    view: Option<Rc<ComparisonView>>,
    /// The view's fingerprint, and the wall time in ms at which the view was made.
    fingerprint: Option<(Fingerprint, f64)>,
    /// `true` once the other branch has caught up and the search for the parting has ended.
    rests: bool,
}

/// The shown branch, the ticks of both runs, `true` if the other has caught up, and the progress of
/// the search for the parting.
type Fingerprint = (BranchId, u64, u64, bool, u8);

impl Comparing {
    pub(crate) fn with(timeline: &mut Timeline, other: BranchId) -> Option<Self> {
        timeline.put_beside(Some(other));
        let parts = Sections::of(timeline.beside()?.1);
        Some(Self {
            other,
            parts,
            search: None,
            view: None,
            fingerprint: None,
            rests: false,
        })
    }

    /// Swaps the sides: `other` was the shown branch until now.
    pub(crate) fn turn(&mut self, timeline: &mut Timeline, other: BranchId) {
        timeline.put_beside(Some(other));
        self.other = other;
        self.fingerprint = None;
    }

    pub(crate) const fn other(&self) -> BranchId {
        self.other
    }

    pub(crate) const fn rests(&self) -> bool {
        self.rests
    }

    pub(crate) fn view(&self) -> Option<Rc<ComparisonView>> {
        self.view.clone()
    }

    /// Advances the other branch towards the playhead and compares. Returns `true` if the view
    /// changed, and `None` if the branch no longer exists.
    pub(crate) fn tick(
        &mut self,
        timeline: &mut Timeline,
        here: &mut Sections,
        playing: bool,
    ) -> Option<bool> {
        let there = timeline.keep_beside(FRAME_THINGS_MAX);
        let (other, beside) = timeline.beside()?;
        let (shown, run) = (timeline.branch(), timeline.run());
        let most = if there { SEARCH_THINGS_MAX } else { 0 };
        let parted = search(&mut self.search, [shown, other], most);
        self.rests = there && !matches!(parted, PartingStatus::UnderWay(_));
        let print = (
            shown.id(),
            run.ticks(),
            beside.ticks(),
            there,
            percent(&parted),
        );
        let now = js_sys::Date::now();
        if let Some((fingerprint, at)) = self.fingerprint
            && (fingerprint == print || playing && now - at < SHOWN_MS)
        {
            return Some(false);
        }
        self.fingerprint = Some((print, now));
        self.parts.renew();
        self.view = Some(Rc::new(ComparisonView {
            sides: [
                side(shown, here.view(run, Tables::All)),
                side(other, self.parts.view(beside, Tables::All)),
            ],
            there,
            differences: differences(run.world(), beside.world()),
            parted,
        }));
        Some(true)
    }
}

fn side(branch: &Branch, view: View) -> SideView {
    SideView {
        branch: branch.id(),
        name: name(branch),
        view,
    }
}

/// Continues the search for the parting by at most `most` ticks.
fn search(
    known: &mut Option<PartingSearch>,
    [one, other]: [&Branch; 2],
    most: usize,
) -> PartingStatus {
    let pair = [one.id(), other.id()];
    if let Some(search) = known
        && search.branches() == [pair[1], pair[0]]
    {
        search.turn();
    }
    let search = match known.take() {
        Some(search) if search.branches() == pair => search,
        _ => PartingSearch::new(one, other),
    };
    known.insert(search).work(one, other, most).clone()
}

/// Rounds the search's progress to the steps that the page shows.
fn percent(parted: &PartingStatus) -> u8 {
    match parted {
        PartingStatus::UnderWay(part) => (part * 100.0) as u8,
        PartingStatus::NotYet => 101,
        PartingStatus::At(_) => 102,
    }
}
