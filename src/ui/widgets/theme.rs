//! The facts about the page that a canvas needs: the style sheet's colours and fonts, the screen's
//! resolution, and the wish for reduced motion. Each is read again only after a change.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use flotilla_raft::Term;
use gloo_events::EventListener;
use js_sys::{Function, Promise};
use wasm_bindgen::intern;
use wasm_bindgen::prelude::{Closure, JsValue, wasm_bindgen};
use web_sys::{MutationObserver, MutationObserverInit};
use yew::prelude::*;

use crate::ui::widgets::dom;
use crate::ui::widgets::hooks::{Subscribers, media_query, use_media};

/// The terms 1 to 9 have different colours, and later ones repeat them.
const TERM_COLOURS: usize = 9;

/// The style sheet's tokens. Every canvas is drawn again when the theme changes.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Theme {
    pub paper: String,
    pub panel: String,
    pub hairline: String,
    pub good: String,
    /// The fills of the terms for followers, mixed with the panel.
    tints: [String; TERM_COLOURS],
    /// The colours of the terms for lines, mixed with the panel.
    lines: [String; TERM_COLOURS],
    /// The colours of the terms for outlines and text.
    deeps: [String; TERM_COLOURS],
    /// The colour of term 0.
    pub idle: String,
    idle_tint: String,
    /// The fill of a region's box. It is grey, because colour is the term.
    pub region: String,
    pub water: String,
    pub bank: String,
    pub ink: String,
    pub muted: String,
    /// Marks focus and selection.
    pub accent: String,
    pub bad: String,
    /// The fills of the terms.
    pub terms: [String; TERM_COLOURS],
    pub sans: String,
    pub mono: String,
    /// Page pixels per pixel of a drawing.
    pub figure: f64,
    /// Screen pixels per page pixel.
    pixel_ratio: f64,
    /// Text on a canvas does not change by itself when its font arrives.
    loaded_fonts: u8,
}

/// The text colour on a term's fill in both themes. It is spelled like the light theme's ink, so
/// that the canvas need not switch between the two.
pub const ON_TERM: &str = "#1b1f24";

/// The share of a term's colour in its tint and in its lines. The rest is the panel's colour.
const TINT_PERCENT: u32 = 22;
const LINE_PERCENT: u32 = 55;
/// The share of ink in the fill of a region.
const REGION_PERCENT: u32 = 6;

thread_local! {
    /// Reading the tokens forces the browser to compute styles, so all canvases share one reading.
    static CURRENT: RefCell<Option<Rc<Theme>>> = const { RefCell::new(None) };
    static READERS: Subscribers<UseForceUpdateHandle> = const { Subscribers::new() };
    static LOADED_FONTS: Cell<u8> = const { Cell::new(0) };
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = ["document", "fonts"], js_name = load)]
    fn load_font(font: &str) -> Promise;
}

impl Theme {
    pub(crate) fn current() -> Rc<Self> {
        CURRENT.with_borrow_mut(|current| current.get_or_insert_with(Self::read_and_watch).clone())
    }

    fn read_and_watch() -> Rc<Self> {
        let theme = Self::read();
        watch();
        watch_pixel_ratio();
        watch_fonts(&theme);
        Rc::new(theme)
    }

    fn read() -> Self {
        let style = web_sys::window().and_then(|window| {
            let root = window.document()?.document_element()?;
            window.get_computed_style(&root).ok()?
        });
        let token = |name: &str| {
            let value = style.as_ref().map(|style| style.get_property_value(name));
            let value = value.and_then(Result::ok).unwrap_or_default();
            // Interning saves copying the string for each call to the canvas.
            intern(value.trim()).to_owned()
        };
        intern(ON_TERM);

        // The style sheet puts `--unit` there, because a custom property is not computed to pixels.
        let figure = token("scroll-margin-top")
            .trim_end_matches("px")
            .parse()
            .unwrap_or(1.0);
        let paper = token("--paper");
        let panel = token("--panel");
        let accent = token("--accent");
        let terms: [String; TERM_COLOURS] =
            std::array::from_fn(|term| token(&format!("--term-{term}")));
        let depth = token("--depth")
            .trim_end_matches('%')
            .parse()
            .unwrap_or(100);

        Self {
            hairline: token("--hairline"),
            good: token("--good"),
            tints: terms.each_ref().map(|term| mix(term, TINT_PERCENT, &panel)),
            lines: terms.each_ref().map(|term| mix(term, LINE_PERCENT, &panel)),
            deeps: std::array::from_fn(|term| {
                mix(&token(&format!("--deep-{term}")), depth, &terms[term])
            }),
            idle: token("--idle"),
            idle_tint: mix(&token("--idle"), TINT_PERCENT, &panel),
            region: mix(&token("--ink"), REGION_PERCENT, &panel),
            water: token("--water"),
            bank: token("--bank"),
            ink: token("--ink"),
            muted: token("--muted"),
            bad: token("--bad"),
            sans: token("--font-sans"),
            mono: token("--font-mono"),
            figure: if figure > 0.0 { figure } else { 1.0 },
            pixel_ratio: web_sys::window().map_or(1.0, |window| window.device_pixel_ratio()),
            loaded_fonts: LOADED_FONTS.get(),
            paper,
            panel,
            accent,
            terms,
        }
    }

    pub fn is_dark(&self) -> bool {
        channel(&self.panel, 0) < channel(&self.ink, 0)
    }

    pub fn term(&self, term: Term) -> &str {
        term_colour(term).map_or(&self.paper, |colour| &self.terms[colour])
    }

    pub fn tint(&self, term: Term) -> &str {
        term_colour(term).map_or(&self.idle_tint, |colour| &self.tints[colour])
    }

    pub fn deep(&self, term: Term) -> &str {
        term_colour(term).map_or(&self.muted, |colour| &self.deeps[colour])
    }

    pub fn line(&self, term: Term) -> &str {
        term_colour(term).map_or(&self.hairline, |colour| &self.lines[colour])
    }
}

/// Returns the number in the term's token, such as `--term-0`. Term 0 has no colour.
pub fn term_colour(term: Term) -> Option<usize> {
    Some((term.0.checked_sub(1)? % TERM_COLOURS as u64) as usize)
}

/// Gives an element the colours of a term, as `--term` and `--deep`.
pub fn term_style(term: Term) -> Option<String> {
    term_colour(term).map(|colour| format!("--term: var(--term-{colour}); --deep: color-mix(in srgb, var(--deep-{colour}) var(--depth), var(--term))"))
}

/// Mixes two colours of the form `#rrggbb` or `#rgb`. A canvas would parse `color-mix()` anew at each use.
fn mix(colour: &str, percent: u32, ground: &str) -> String {
    let [red, green, blue] = [0, 1, 2].map(|index| {
        (channel(colour, index) * percent + channel(ground, index) * (100 - percent)) / 100
    });
    intern(&format!("rgb({red},{green},{blue})")).to_owned()
}

/// Reads red (`index` 0), green or blue from `#rrggbb` or `#rgb`.
fn channel(colour: &str, index: usize) -> u32 {
    let digits = colour.len() / 3;
    let text = colour.get(1 + index * digits..1 + (index + 1) * digits);
    let value = u32::from_str_radix(text.unwrap_or_default(), 16).unwrap_or_default();
    // The short form doubles each digit: `a` means `aa`.
    if digits == 1 { value * 0x11 } else { value }
}

/// Returns the theme, and renders again when the system or the page changes it.
#[hook]
pub fn use_theme() -> Rc<Theme> {
    let render = use_force_update();
    use_memo((), |()| READERS.with(|all| all.add(render)));
    Theme::current()
}

#[hook]
pub fn use_reduced_motion() -> bool {
    use_media("(prefers-reduced-motion: reduce)")
}

pub fn reread() {
    let theme = Rc::new(Theme::read());
    let before = CURRENT.replace(Some(theme.clone()));
    // The style sheet may arrive after the first reading.
    if before.as_ref().is_some_and(|old| old.sans != theme.sans) {
        watch_fonts(&theme);
    }
    if before != Some(theme) {
        for reader in &READERS.with(Subscribers::all) {
            reader.force_update();
        }
    }
}

/// Safari does not fire `loadingdone`, so each font is asked for.
fn watch_fonts(theme: &Theme) {
    let settled = Closure::<dyn FnMut(JsValue)>::new(|_| {
        LOADED_FONTS.set(LOADED_FONTS.get().wrapping_add(1));
        reread();
    });
    for family in [&theme.sans, &theme.mono] {
        // A font that fails leaves the fallback in place.
        let _ = load_font(&format!("12px {family}")).then2(&settled, &settled);
    }
    settled.forget();
}

/// The ratio changes without a `resize` when the window moves to another screen.
fn watch_pixel_ratio() -> Option<()> {
    let ratio = web_sys::window()?.device_pixel_ratio();
    let query = media_query(&format!("(resolution: {ratio}dppx)"))?;
    let changed = |_: &Event| {
        reread();
        watch_pixel_ratio();
    };
    EventListener::once(&query, "change", changed).forget();
    Some(())
}

/// Reads the theme again after each change, for as long as the page lives.
fn watch() -> Option<()> {
    let reread: Function = Closure::<dyn Fn()>::new(reread).into_js_value().into();
    let window = web_sys::window()?;
    let system = media_query("(prefers-color-scheme: dark)")?;

    system
        .add_event_listener_with_callback("change", &reread)
        .ok()?;
    // In a presentation, `--unit` depends on the window's size.
    window
        .add_event_listener_with_callback("resize", &reread)
        .ok()?;
    // The style sheet may arrive after the first reading.
    window
        .add_event_listener_with_callback("load", &reread)
        .ok()?;

    // The root's attributes select the theme.
    let options = MutationObserverInit::new();
    options.set_attributes(true);
    let observer = MutationObserver::new(&reread).ok()?;
    observer.observe_with_options(&*dom::root()?, &options).ok()
}
