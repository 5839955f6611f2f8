//! Shares the width of the deck: the logs take what they need, and the ring gets the rest. Both have one scale.

use super::RunId;

/// The ring keeps this width at scale 1. The boxes of regions need more, to have room for a client in each.
const RING_MIN: f64 = 300.0;
const REGIONS_MIN: f64 = 680.0;
/// The logs get at least this share, and this width at scale 1. `deck.css` begins with the same share.
const LOGS_SHARE_MIN: f64 = 0.4;
const LOGS_MIN: f64 = 425.0;
/// The width of the window and the height of the deck at scale 1. A larger window magnifies the picture.
const USUAL: (f64, f64) = (1280.0, 435.0);
const SCALE_MAX: f64 = 2.4;

/// The room for the ring and the logs together, in pixels of the page.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct DeckRoom {
    pub width: f64,
    /// Pixels of the page for each pixel of the ring and of the table.
    pub scale: f64,
    pub has_regions: bool,
}

impl DeckRoom {
    /// `window_width` includes the side panel, so opening it leaves the type as large as it is. A presentation has a
    /// `least_scale` above 1.
    pub fn new((width, height): (f64, f64), window_width: f64, least_scale: f64) -> Self {
        let fitting = (window_width / USUAL.0).min(height / USUAL.1);
        // Type in odd sizes would differ from window to window for no gain.
        let scale = ((fitting * 20.0).floor() / 20.0).min(SCALE_MAX);
        Self {
            width,
            scale: scale.max(least_scale),
            has_regions: false,
        }
    }

    /// `need` is the width that the table asks for at scale 1.
    fn logs_width(self, need: f64) -> f64 {
        let least = LOGS_SHARE_MIN * self.width;
        let wished = need.max(LOGS_MIN) * self.scale;
        let kept = if self.has_regions {
            REGIONS_MIN
        } else {
            RING_MIN
        };
        let most = self.width - kept * self.scale;
        wished.ceil().min(most).max(least)
    }
}

/// Everything that the user decides. A change of it is an action, at which the divide may move.
#[derive(Clone, PartialEq, Debug)]
pub struct DivideCause {
    pub run: RunId,
    /// The number of steps in the shown branch.
    pub steps: usize,
    /// The tab beside the logs.
    pub tab: Option<&'static str>,
}

/// Remembers the line between the ring and the logs.
#[derive(Default)]
pub struct Divide {
    placed: Option<(DeckRoom, f64)>,
    cause: Option<DivideCause>,
    /// `true` from an action until the divide has followed it, or the run plays on without it.
    is_due: bool,
}

impl Divide {
    /// Returns the width of the logs. The divide stands still while the run plays, and while the pointer is on the ring or
    /// the logs. In a pause the logs only grow, so that moving along the timeline does not shake the ring.
    pub fn logs_width(
        &mut self,
        room: DeckRoom,
        need: f64,
        cause: &DivideCause,
        is_playing: bool,
        is_pointed_at: impl FnOnce() -> bool,
    ) -> f64 {
        let is_action = self.cause.replace(cause.clone()).as_ref() != Some(cause);
        self.is_due = is_action || self.is_due && !is_playing;
        let wished = room.logs_width(need);

        let width = match self.placed {
            Some((before, width)) if before == room => {
                let would_move = self.is_due && wished != width || !is_playing && wished > width;
                if would_move && !is_pointed_at() {
                    wished
                } else {
                    width
                }
            }
            // The window or the side panel has moved everything.
            _ => wished,
        };

        self.is_due &= width != wished;
        self.placed = Some((room, width));
        width
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn laptop() -> DeckRoom {
        DeckRoom::new((1318.0, 435.0), 1366.0, 1.0)
    }

    #[test]
    fn ring_gets_the_rest_between_its_limits() {
        let ring = |need| (laptop().width - laptop().logs_width(need)).floor();
        assert_eq!([0.0, 700.0, 5_000.0].map(ring), [790.0, 618.0, 300.0]);
    }

    #[test]
    fn long_logs_leave_regions_their_room() {
        let room = DeckRoom {
            has_regions: true,
            ..laptop()
        };
        assert_eq!(room.width - room.logs_width(5_000.0), 680.0);
    }

    #[test]
    fn side_panel_takes_its_width_from_the_ring() {
        let whole = DeckRoom::new((1872.0, 855.0), 1920.0, 1.0);
        let beside_panel = DeckRoom::new((1432.0, 855.0), 1920.0, 1.0);
        assert_eq!([whole.scale, beside_panel.scale], [1.5; 2]);
        assert_eq!(beside_panel.logs_width(600.0), whole.logs_width(600.0));
    }

    #[test]
    fn divide_moves_on_an_action_or_a_pause_but_not_under_the_pointer() {
        let mut divide = Divide::default();
        let run = RunId::new();
        let mut width = |need, steps, is_playing, is_pointed_at| {
            let tab = None;
            let cause = DivideCause { run, steps, tab };
            divide.logs_width(laptop(), need, &cause, is_playing, || is_pointed_at)
        };

        assert_eq!(width(600.0, 0, true, false), 600.0);
        assert_eq!(width(700.0, 0, true, false), 600.0, "the user watches");
        assert_eq!(width(700.0, 1, true, true), 600.0, "a click on a server");
        assert_eq!(
            width(700.0, 1, true, false),
            600.0,
            "the user watches again"
        );
        assert_eq!(width(700.0, 2, true, false), 700.0, "a press of Write");

        assert_eq!(
            width(800.0, 2, false, true),
            700.0,
            "a pause by the keyboard"
        );
        assert_eq!(width(800.0, 2, false, false), 800.0, "the pointer leaves");
        assert_eq!(width(600.0, 2, false, false), 800.0, "back in time");
        assert_eq!(width(600.0, 1, false, true), 800.0, "Undo by the keyboard");
        assert_eq!(width(600.0, 1, false, false), 600.0, "the pointer leaves");
    }
}
