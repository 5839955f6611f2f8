//! Decides the place and the form of each message's mark. The drawing, the names and the pointer all use these marks.

use flotilla_app::session::view::{FlightContent, FlightView};
use flotilla_simulator::scenario::lesson::PicturePart;

use super::flights::DETAILED_FLIGHTS_MAX;
use super::frame::Frame;
use super::layout::{Area, Curve, box_distance, overlap};
use super::signs::LegendSign;
use super::sizes::Sizes;
use crate::ui::widgets::point::Point;

/// The distance between a mark and the frame around it.
pub(super) const FRAME_GAP: f64 = 4.0;
/// A mark tries the ends of so many equal parts of its way.
const PARTS: u32 = 20;
/// A whole command must be able to travel this part of its way, or it would seem to stand still.
const TRAVEL_MIN: f64 = 0.25;
/// The distances from its way that a client's message tries, in heights of the text.
const ASIDES: [f64; 9] = [0.0, 1.2, -1.2, 2.4, -2.4, 3.6, -3.6, 4.8, -4.8];
/// While time stands, it then tries a grid around its way, with so many such heights to each side.
const REACH: i32 = 14;

#[derive(Clone, Copy)]
pub(super) struct FlightMark<'a> {
    pub flight: &'a FlightView,
    /// The part of its whole way.
    pub progress: f64,
    /// The hop on which it is drawn, and the part of that hop. A flight has several if it passes the proxy or a port.
    pub way: Curve,
    pub part: f64,
    /// `true` if it takes the spokes and lines of regions, which the messages of several links share.
    shares_way: bool,
    pub middle: Point,
    pub size: (f64, f64),
    /// They are narrow for an entry that shows only its term.
    pub sizes: Sizes,
    /// The number of messages that it stands for.
    pub count: usize,
    /// `true` if these differ, or follow each other on one link. Copies for several servers can share a command.
    is_mixed: bool,
    pub has_arrived: bool,
}

impl FlightMark<'_> {
    pub fn distance(&self, point: Point) -> f64 {
        box_distance(point, self.middle, self.size)
    }

    fn overlaps(&self, other: &Self) -> bool {
        let both = (self.size.0 + other.size.0, self.size.1 + other.size.1);
        box_distance(other.middle, self.middle, both) == 0.0
    }

    fn lies_on(&self, other: &Self) -> bool {
        let ends = |mark: &Self| (mark.flight.from, mark.flight.to);
        let is_on_same_way = ends(self) == ends(other) || self.shares_way && other.shares_way;
        is_on_same_way && self.overlaps(other)
    }

    const fn has_entries(&self) -> bool {
        matches!(self.flight.content, FlightContent::Entries { .. })
    }

    /// `true` if it shows terms, a command or the reply to a client.
    pub const fn has_words(&self) -> bool {
        matches!(
            self.flight.content,
            FlightContent::Entries { .. }
                | FlightContent::Snapshot { .. }
                | FlightContent::Operation { .. }
        )
    }

    /// A message that is held, or has a button, stays apart from the others.
    fn can_join(&self, other: &Self) -> bool {
        let is_loose = |mark: &Self| !mark.flight.is_held && mark.flight.resting_place.is_none();
        let kind = |mark: &Self| {
            (
                LegendSign::of_content(&mark.flight.content),
                mark.flight.term,
            )
        };
        let has_same_end =
            self.flight.from == other.flight.from || self.flight.to == other.flight.to;
        has_same_end
            && self.lies_on(other)
            && is_loose(self)
            && is_loose(other)
            && kind(self) == kind(other)
    }
}

impl<'a> Frame<'a> {
    /// The topmost comes last. Unsent messages have tags instead, and a crowd has dots.
    pub fn flight_marks(&self) -> Vec<FlightMark<'a>> {
        let mut flights = self.drawn_flights();
        if flights.len() > DETAILED_FLIGHTS_MAX {
            flights.clear();
        }
        flights.retain(|(flight, _)| !flight.is_unsent);

        let mut marks = Vec::from_iter(self.arrived_mark());
        let counters = if self.scene.is_playing {
            Vec::new()
        } else {
            self.counter_areas()
        };
        for (flight, progress) in flights {
            let on_way = || self.small_mark(flight, self.travelled(flight, progress));
            if !self.scene.is_playing {
                let of_client = self.standing_client_mark(flight, progress, &marks, &counters);
                marks.push(
                    of_client.unwrap_or_else(|| self.apart_from(&marks, &counters, on_way())),
                );
                continue;
            }

            let mark = self
                .client_mark(flight, progress, &[])
                .unwrap_or_else(on_way);
            if let Some(other) = marks
                .iter_mut()
                .find(|other| !other.has_arrived && other.can_join(&mark))
            {
                other.count += 1;
                other.is_mixed |=
                    other.flight.to == flight.to || other.flight.content != flight.content;
            } else {
                marks.push(mark);
            }
        }

        self.add_commands(&mut marks);
        if self.scene.is_free {
            self.make_broadcasts_alike(&mut marks);
        }
        // Nothing covers the words of a larger mark.
        marks.sort_by_key(|mark| (mark.has_arrived, mark.size.0 as u32));
        marks
    }

    /// The message that rests beside its receiver.
    pub fn arrived_mark(&self) -> Option<FlightMark<'a>> {
        let flight = self.scene.arrived.as_ref()?;
        let small = self.small_mark(flight, 0.5);
        // On a small ring, the frame may touch a server.
        let forms = [
            (self.layout.sizes, FRAME_GAP + 3.0),
            (small.sizes, FRAME_GAP + 3.0),
            (small.sizes, 0.0),
        ];
        let nearest = forms.into_iter().find_map(|(sizes, gap)| {
            let (first, last) = self.free_stretch(flight, sizes, gap)?;
            let free = parts().filter(|part| (first..=last).contains(part));
            let mut marks = free.map(|part| self.mark(flight, part, sizes));
            let clear = marks.rfind(|mark| self.is_off_stars(mark, gap));
            Some(clear.unwrap_or_else(|| self.mark(flight, last, sizes)))
        });
        Some(FlightMark {
            has_arrived: true,
            ..nearest.unwrap_or(small)
        })
    }

    /// A request or reply of one of the lab's clients travels only where it covers no server, client or words. If its way
    /// has no such stretch, it travels beside the way. It also keeps off the `taken` areas.
    pub fn client_mark(
        &self,
        flight: &'a FlightView,
        progress: f64,
        taken: &[Area],
    ) -> Option<FlightMark<'a>> {
        let (sender, _) = self.client_ends(flight)?;
        if !self.has_stand(sender) {
            return None;
        }

        let mark = self.mark(flight, progress, self.layout.sizes);
        let way = mark.way;
        let place = |part, aside| way.at(part).along(way.direction(part), 0.0, aside);
        let (aside, first, last) = ASIDES.into_iter().find_map(|aside| {
            let aside = aside * mark.sizes.text;
            let is_clear = |&part: &f64| self.is_clear(place(part, aside), mark.size, taken);
            let parts = Vec::from_iter(parts().map(|part| Some(part).filter(is_clear)));
            let longest = parts
                .split(Option::is_none)
                .max_by_key(|stretch| stretch.len())?;
            Some((aside, (*longest.first()?)?, (*longest.last()?)?))
        })?;

        let part = first + (last - first) * mark.part;
        Some(FlightMark {
            part,
            middle: place(part, aside),
            ..mark
        })
    }

    /// While time stands, a client's message also leaves the other messages and the counters uncovered. If it finds no room along
    /// its way, it takes the nearest free place.
    fn standing_client_mark(
        &self,
        flight: &'a FlightView,
        progress: f64,
        others: &[FlightMark],
        counters: &[Area],
    ) -> Option<FlightMark<'a>> {
        self.client_ends(flight)
            .filter(|&(sender, _)| self.has_stand(sender))?;
        let framed =
            |(width, height): (f64, f64)| (width + 2.0 * FRAME_GAP, height + 2.0 * FRAME_GAP);
        let mut taken = Vec::from_iter(others.iter().map(|mark| (mark.middle, framed(mark.size))));
        taken.extend(self.unsent_areas());
        taken.extend(counters);
        taken.extend(self.setback_area());

        self.client_mark(flight, progress, &taken).or_else(|| {
            let mark = self.mark(flight, progress, self.layout.sizes);
            self.at_nearest_free_place(mark, &taken)
        })
    }

    fn at_nearest_free_place(
        &self,
        mark: FlightMark<'a>,
        taken: &[Area],
    ) -> Option<FlightMark<'a>> {
        let step = mark.sizes.text;
        let grid =
            (-REACH..=REACH).flat_map(|right| (-REACH..=REACH).map(move |down| (right, down)));
        let mut grid = Vec::from_iter(grid);
        grid.sort_by_key(|(right, down)| right * right + down * down);

        let middle = grid
            .into_iter()
            .map(|(right, down)| {
                mark.middle
                    .moved(step * f64::from(right), step * f64::from(down))
            })
            .find(|&middle| self.is_clear(middle, mark.size, taken))?;
        Some(FlightMark { middle, ..mark })
    }

    /// `true` if a box lies on the stage, and covers no server, client or label, and no `taken` area.
    pub fn is_clear(&self, middle: Point, size: (f64, f64), taken: &[Area]) -> bool {
        let layout = self.layout;
        layout.contains((middle, size))
            && layout
                .stands
                .iter()
                .all(|stand| stand.overlap(middle, size) == 0.0)
            && self.is_off_discs(middle, size, 0.0)
            && !self.covers_words(middle, size)
            && taken
                .iter()
                .all(|&area| overlap(area, (middle, size)) == 0.0)
    }

    fn mark(&self, flight: &'a FlightView, progress: f64, sizes: Sizes) -> FlightMark<'a> {
        let (way, part) = self.hop(flight, progress);
        FlightMark {
            flight,
            progress,
            way,
            part,
            shares_way: self.path_of(flight).is_some(),
            middle: self.spot(flight, progress),
            size: match flight.client_reply() {
                Some(reply) => self.reply_size(reply),
                None if self.waits_at_client(flight) => self.client_tag_size(flight),
                None => sizes.content_size(&flight.content),
            },
            sizes,
            count: 1,
            is_mixed: false,
            has_arrived: false,
        }
    }

    /// Entries show only their terms. Before a lesson has introduced terms, they keep their commands.
    fn small_mark(&self, flight: &'a FlightView, progress: f64) -> FlightMark<'a> {
        let shows_terms =
            !self.scene.hidden.has(PicturePart::Terms) || flight.resting_place.is_some();
        let sizes = match flight.content {
            FlightContent::Entries {
                chips: [Some(chip), ..],
                ..
            } if shows_terms && chip.digits() > 0 => self.layout.sizes.narrow(),
            _ => self.layout.sizes,
        };
        self.mark(flight, progress, sizes)
    }

    /// The first and the last part of its way at which a mark keeps this gap to all servers.
    fn free_stretch(&self, flight: &FlightView, sizes: Sizes, gap: f64) -> Option<(f64, f64)> {
        let size = sizes.content_size(&flight.content);
        let mut free =
            parts().filter(|&part| self.is_off_discs(self.spot(flight, part), size, gap));
        let first = free.next()?;
        Some((first, free.next_back().unwrap_or(first)))
    }

    pub fn is_off_discs(&self, middle: Point, size: (f64, f64), gap: f64) -> bool {
        let mut seats = self.layout.seats.iter().enumerate();
        seats.all(|(position, &seat)| {
            box_distance(seat, middle, size)
                >= self.layout.sizes.radius(self.size_at(position)) + gap
        })
    }

    fn is_off_stars(&self, mark: &FlightMark, gap: f64) -> bool {
        let reach = 13.0 * self.layout.sizes.unit + gap;
        self.stars().all(|(_, star)| mark.distance(star) >= reach)
    }

    fn is_off_tags(&self, mark: &FlightMark) -> bool {
        let mut tags = self.unsent_areas();
        tags.all(|tag| overlap((mark.middle, mark.size), tag) == 0.0)
    }

    /// The stretch on which entries are drawn in full. In the stream of a load, their commands would flicker.
    fn legible_stretch(&self, flight: &FlightView) -> Option<(f64, f64)> {
        let has_entries = matches!(flight.content, FlightContent::Entries { .. });
        if !has_entries || self.scene.is_under_load || flight.resting_place.is_some() {
            return None;
        }
        // A lost message must not pass the stub or the river at which it breaks.
        if self
            .scene
            .lost
            .iter()
            .any(|lost| lost.flight.id == flight.id)
        {
            return None;
        }

        let stretch = self.free_stretch(flight, self.layout.sizes, 1.0);
        stretch.filter(|(first, last)| !self.scene.is_playing || last - first >= TRAVEL_MIN)
    }

    /// Entries travel only where no server covers them.
    fn travelled(&self, flight: &FlightView, progress: f64) -> f64 {
        let (first, last) = self.legible_stretch(flight).unwrap_or((0.0, 1.0));
        first + (last - first) * progress
    }

    /// Moves a mark along its way until it can be picked.
    fn apart_from(
        &self,
        others: &[FlightMark<'a>],
        counters: &[Area],
        mark: FlightMark<'a>,
    ) -> FlightMark<'a> {
        let is_free = |mark: &FlightMark<'a>| {
            let is_under = |other: &FlightMark| {
                mark.lies_on(other) || other.has_arrived && mark.overlaps(other)
            };
            let is_under_counter = |&area: &Area| overlap(area, (mark.middle, mark.size)) > 0.0;
            !others.iter().any(is_under)
                && !counters.iter().any(is_under_counter)
                && self.is_off_tags(mark)
                && self.is_off_stars(mark, 3.0)
        };
        if mark.flight.resting_place.is_some() || is_free(&mark) {
            return mark;
        }

        let shift = |moved: &FlightMark| (moved.progress - mark.progress).abs();
        parts()
            .map(|part| self.mark(mark.flight, part, mark.sizes))
            .filter(is_free)
            .min_by(|one, other| shift(one).total_cmp(&shift(other)))
            .unwrap_or(mark)
    }

    /// Gives each entry its command if that covers no other entry. While time stands, it may cover nothing at all.
    fn add_commands(&self, marks: &mut [FlightMark<'a>]) {
        for index in 0..marks.len() {
            let mark = marks[index];
            if mark.has_arrived || mark.is_mixed || self.legible_stretch(mark.flight).is_none() {
                continue;
            }

            let whole = self.mark(mark.flight, mark.progress, self.layout.sizes);
            let mut others = marks[..index].iter().chain(&marks[index + 1..]);
            let covers = others.any(|other| {
                (other.has_entries() || !self.scene.is_playing) && whole.overlaps(other)
            });
            if !covers && self.is_off_discs(whole.middle, whole.size, 0.0) {
                marks[index] = FlightMark {
                    count: mark.count,
                    ..whole
                };
            }
        }
    }

    /// If one RPC of a broadcast has no room for its command, none shows it. They would seem to carry different entries.
    fn make_broadcasts_alike(&self, marks: &mut [FlightMark<'a>]) {
        let broadcast = |mark: &FlightMark| (mark.flight.from, mark.flight.sent);
        let travels = |mark: &FlightMark| mark.has_entries() && !mark.has_arrived;
        let narrow = marks
            .iter()
            .filter(|mark| travels(mark) && !mark.sizes.has_commands());
        let narrow = Vec::from_iter(narrow.map(broadcast));

        for mark in marks {
            if travels(mark) && mark.sizes.has_commands() && narrow.contains(&broadcast(mark)) {
                *mark = FlightMark {
                    count: mark.count,
                    ..self.small_mark(mark.flight, mark.progress)
                };
            }
        }
    }
}

fn parts() -> impl DoubleEndedIterator<Item = f64> {
    (0..=PARTS).map(|part| f64::from(part) / f64::from(PARTS))
}

#[cfg(test)]
mod tests {
    use flotilla_app::session::Session;
    use flotilla_app::session::act::Act;
    use flotilla_app::session::view::Scene;
    use flotilla_raft::Time;
    use flotilla_text::i18n::Lang;
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::super::layout::Layout;
    use super::super::target::HitTarget;
    use super::*;

    /// The leader's AppendEntries with these values are half way to its two followers.
    fn writing(values: &[&str]) -> Scene {
        let mut text =
            "title = 'T'\nnodes = 3\nnetwork.latency = '10ms'\n[[step]]\ntimeout = 'S1'\n"
                .to_owned();
        for value in values {
            text += &format!(
                "[[step]]\nat = '100ms'\nrequest = {{ put = 'city', value = '{value}' }}\n"
            );
        }

        let session = Session::new(crate::ui::widgets::hooks::CLOCK);
        let scenario = flotilla_simulator::scenario::parse(&text).unwrap();
        session.act(Act::Open(scenario.into())).unwrap();
        session.run_until(Time(105_000));
        let mut scene = session.scene(None);
        scene.flights.retain(|flight| !flight.is_routine);
        scene
    }

    fn on_stage(scene: &Scene, check: impl Fn(&Frame, &[FlightMark])) {
        let frame = Frame {
            scene,
            layout: &Layout::of(scene, (760.0, 404.0).into(), &scene.groups, &[]),
            motions: &Default::default(),
            attention: &Default::default(),
            lang: Lang::English,
        };
        check(&frame, &frame.flight_marks());
    }

    #[test]
    fn entry_carries_its_whole_command_or_only_its_term() {
        for (value, is_whole) in [("Berlin", true), ("Santa Cruz de Tenerife", false)] {
            on_stage(&writing(&[value]), |_, marks| {
                let wide = marks.iter().map(|mark| mark.size.0 > 2.0 * mark.size.1);
                assert_eq!(Vec::from_iter(wide), [is_whole; 2], "{value}");
            });
        }
    }

    #[test]
    fn rpcs_of_one_broadcast_look_alike() {
        let mut scene = writing(&["Rome"]);
        // A second write joins the first on one link, and two joined messages have no command.
        scene.flights.push(scene.flights[0].clone());
        on_stage(&scene, |_, marks| {
            assert_eq!(marks.len(), 2);
            assert!(marks.iter().all(|mark| !mark.sizes.has_commands()));
        });
    }

    #[test]
    fn entry_keeps_its_command_where_terms_are_hidden() {
        let mut scene = writing(&["Rome", "Oslo"]);
        scene.hidden.insert(PicturePart::Terms);
        on_stage(&scene, |_, marks| assert!(marks[0].sizes.has_commands()));
    }

    #[test]
    fn overlapping_messages_join_in_play_and_part_in_a_pause() {
        let mut scene = writing(&["Rome", "Oslo", "Lima"]);
        on_stage(&scene, |_, marks| {
            assert_eq!(Vec::from_iter(marks.iter().map(|mark| mark.count)), [3, 3]);
        });

        scene.is_playing = false;
        on_stage(&scene, |frame, marks| {
            assert_eq!(marks.len(), 6);
            for mark in marks {
                let own = HitTarget::Flight(Box::new(mark.flight.clone()), mark.middle);
                assert_eq!(frame.target(mark.middle, 14.0), Some(own));
            }
        });
    }
}
