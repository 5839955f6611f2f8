//! The shapes of the signs, in the diagram and in its legend.

use web_sys::CanvasRenderingContext2d;
use yew::prelude::*;

use super::texts::SpaceTimeTexts;
use crate::timeline::spacetime::Sign;
use crate::ui::widgets::text::Decimal;

/// An offset from the sign's centre in pixels.
type Spot = (f64, f64);

#[derive(Clone, Copy)]
enum Shape {
    /// A closed polygon.
    Corners(&'static [Spot]),
    /// A disc of this radius.
    Disc(f64),
    Strokes(&'static [[Spot; 2]]),
}

#[derive(Clone, Copy)]
pub(crate) struct SignStyle {
    shape: Shape,
    /// A hollow sign is filled with paper instead of ink.
    pub(crate) is_hollow: bool,
    /// The width of its lines.
    pub(crate) thick: f64,
}

const THICK: f64 = 1.25;
const DIAMOND: Shape = Shape::Corners(&[(0.0, -5.0), (5.0, 0.0), (0.0, 5.0), (-5.0, 0.0)]);
const SQUARE: Shape = Shape::Corners(&[(-4.0, -4.0), (4.0, -4.0), (4.0, 4.0), (-4.0, 4.0)]);
const WEDGE: Shape = Shape::Corners(&[(-5.0, -4.0), (5.0, -4.0), (0.0, 5.0)]);
const STAR: Shape = Shape::Corners(&[
    (0.0, -7.5),
    (1.88, -2.59),
    (7.13, -2.32),
    (3.04, 0.99),
    (4.41, 6.07),
    (0.0, 3.2),
    (-4.41, 6.07),
    (-3.04, 0.99),
    (-7.13, -2.32),
    (-1.88, -2.59),
]);
const POINTER: Shape = Shape::Corners(&[(-4.0, -4.0), (4.0, -4.0), (0.0, 3.0)]);
const TICK: Shape = Shape::Strokes(&[[(0.0, -9.0), (0.0, 0.0)]]);
const BARS: Shape = Shape::Strokes(&[[(-2.0, -6.0), (-2.0, 6.0)], [(2.0, -6.0), (2.0, 6.0)]]);
const CROSS: Shape = Shape::Strokes(&[[(-5.0, -5.0), (5.0, 5.0)], [(5.0, -5.0), (-5.0, 5.0)]]);

impl SignStyle {
    const fn new(shape: Shape, is_hollow: bool) -> Self {
        Self {
            shape,
            is_hollow,
            thick: THICK,
        }
    }

    /// Returns `None` for a sign that is not drawn.
    pub(crate) const fn of(sign: Sign) -> Option<Self> {
        Some(match sign {
            Sign::Silent | Sign::Plain => return None,
            Sign::Timer => Self::new(TICK, false),
            Sign::Learned => Self::new(SQUARE, true),
            Sign::Asked => Self::new(Shape::Disc(3.5), true),
            Sign::Answer => Self::new(Shape::Disc(3.5), false),
            Sign::Vote => Self::new(DIAMOND, false),
            Sign::Commit => Self::new(SQUARE, false),
            Sign::StepDown => Self::new(WEDGE, true),
            Sign::Election => Self::new(DIAMOND, true),
            Sign::Leader => Self::new(STAR, false),
            Sign::Changed => Self::new(BARS, false),
            Sign::Restart => Self::new(Shape::Disc(5.0), true),
            Sign::Crash => Self {
                thick: 2.0,
                ..Self::new(CROSS, false)
            },
        })
    }

    /// The sign above the lanes, for events that concern no single server.
    pub(crate) const ABOVE: Self = Self::new(POINTER, false);

    pub(crate) const fn has_outline(self) -> bool {
        self.is_hollow || matches!(self.shape, Shape::Strokes(_))
    }

    /// Adds the sign to the canvas's path.
    pub(crate) fn path(self, ctx: &CanvasRenderingContext2d, (x, y): Spot) {
        let stroke = |corners: &[Spot]| {
            for (place, (right, down)) in corners.iter().enumerate() {
                match place {
                    0 => ctx.move_to(x + right, y + down),
                    _ => ctx.line_to(x + right, y + down),
                }
            }
        };
        match self.shape {
            Shape::Corners(corners) => {
                stroke(corners);
                ctx.close_path();
            }
            Shape::Strokes(strokes) => strokes.iter().for_each(|ends| stroke(ends)),
            // This fails only for a negative radius.
            Shape::Disc(radius) => drop(ctx.arc(x, y, radius, 0.0, std::f64::consts::TAU)),
        }
    }

    /// Renders the sign as SVG for the legend.
    fn html(self, class: &'static str) -> Html {
        let mut path = String::new();
        let mut add = |letter: char, (right, down): Spot| {
            path.push_str(&format!("{letter}{} {}", Decimal(right), Decimal(down)));
        };
        let mut stroke = |corners: &[Spot]| {
            for (place, &corner) in corners.iter().enumerate() {
                add(if place == 0 { 'M' } else { 'L' }, corner);
            }
        };
        let shape = match self.shape {
            Shape::Disc(radius) => html! { <circle r={Decimal(radius).to_string()} /> },
            Shape::Corners(corners) => {
                stroke(corners);
                html! { <path d={path + "Z"} /> }
            }
            Shape::Strokes(strokes) => {
                strokes.iter().for_each(|ends| stroke(ends));
                html! { <path d={path} /> }
            }
        };
        let hollow = self.is_hollow.then_some("hollow");
        let thick = match self.has_outline() {
            true => Decimal(self.thick).to_string(),
            false => "0".to_owned(),
        };
        html! {
            <svg class={classes!(class, hollow)} viewBox="-9 -9 18 18" stroke-width={thick} aria-hidden="true">
                { shape }
            </svg>
        }
    }
}

/// The legend lists the signs in the order in which a run shows them.
const ORDER: [Sign; 12] = [
    Sign::Timer,
    Sign::Election,
    Sign::Vote,
    Sign::Leader,
    Sign::StepDown,
    Sign::Commit,
    Sign::Learned,
    Sign::Asked,
    Sign::Answer,
    Sign::Changed,
    Sign::Crash,
    Sign::Restart,
];
// The other two are not drawn.
const _: () = assert!(ORDER.len() + 2 == Sign::ALL.len());

pub(crate) fn legend(texts: SpaceTimeTexts) -> Html {
    let sign = |sign: Sign| {
        let look = SignStyle::of(sign)?;
        let (name, term) = name(sign, texts);
        Some(html! { <li data-term={term}>{ look.html("sign") }{ name }</li> })
    };
    let above = [
        ("acted", texts.acted()),
        ("network", texts.network()),
        ("violation", texts.violation()),
    ];
    let above = above.map(|(class, name)| {
        html! { <li>{ SignStyle::ABOVE.html(class) }{ name }</li> }
    });
    html! {
        <ul class="spacetime-legend">{ for ORDER.into_iter().filter_map(sign) }{ for above }</ul>
    }
}

/// Returns a sign's name and its term in the glossary.
fn name(sign: Sign, texts: SpaceTimeTexts) -> (&'static str, Option<&'static str>) {
    match sign {
        Sign::Silent | Sign::Plain => ("", None),
        Sign::Timer => (texts.timer(), Some("timeout")),
        Sign::Learned => (texts.learned(), Some("commit-index")),
        Sign::Asked => (texts.asked(), None),
        Sign::Answer => (texts.answer(), None),
        Sign::Vote => (texts.vote(), Some("voter")),
        Sign::Commit => (texts.commit(), Some("committed")),
        Sign::StepDown => (texts.step_down(), Some("follower")),
        Sign::Election => (texts.election(), Some("candidate")),
        Sign::Leader => (texts.leader(), Some("leader")),
        Sign::Changed => (texts.changed(), None),
        Sign::Restart => (texts.restart(), None),
        Sign::Crash => (texts.crash(), None),
    }
}
