//! The speed of simulated time: its word under the clock, and a logarithmic slider over round speeds.

use flotilla_app::session::act::Act;
use flotilla_app::session::{AUTOMATIC, RunView};
use flotilla_text::i18n::{Lang, with_decimal_sign};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::texts::TransportTexts;

/// The slider's stops, slowest first: divisors of real time, then factors. Each is about a quarter
/// faster than the one before.
const DIVISORS: [u32; 26] = [
    1000, 800, 600, 500, 400, 300, 250, 200, 150, 120, 100, 75, 60, 50, 40, 30, 25, 20, 15, 12, 10,
    8, 6, 4, 3, 2,
];
const FACTORS: [u32; 8] = [1, 2, 3, 4, 5, 6, 8, 10];
const STOPS: usize = DIVISORS.len() + FACTORS.len();

/// Returns the simulated seconds per second at a stop of the slider.
fn speed_at(stop: usize) -> f64 {
    match DIVISORS.get(stop) {
        Some(&divisor) => 1.0 / f64::from(divisor),
        None => f64::from(FACTORS[stop.min(STOPS - 1) - DIVISORS.len()]),
    }
}

/// The stop nearest to a speed, by ratio.
fn stop_of(speed: f64) -> usize {
    let distance = |stop: usize| (speed_at(stop) / speed).ln().abs();
    (0..STOPS)
        .min_by(|&a, &b| distance(a).total_cmp(&distance(b)))
        .unwrap_or(0)
}

/// A speed as a factor of real time: `1/80`, `1.5`.
fn factor_text(speed: f64, lang: Lang) -> String {
    if speed < 1.0 {
        format!("1/{}", tenths(1.0 / speed, lang))
    } else {
        tenths(speed, lang)
    }
}

fn tenths(number: f64, lang: Lang) -> String {
    with_decimal_sign((number * 10.0).round() / 10.0, lang)
}

/// The speed in a word or a number.
pub(crate) fn pace(run: &RunView, texts: TransportTexts) -> String {
    match (run.reached, run.speed) {
        (Some(speed), _) => texts.only(&factor_text(speed_at(stop_of(speed)), texts.lang())),
        (None, Some(speed)) => format!("{} ×", factor_text(speed, texts.lang())),
        (None, None) => texts.auto().to_owned(),
    }
}

/// The slider, and the button for the automatic pace.
pub(crate) fn speed(run: &RunView, on_act: &Callback<Act>, texts: TransportTexts) -> Html {
    let description = match (run.speed, run.reached) {
        (Some(speed), None) => texts.times_real(&factor_text(speed, texts.lang())),
        (Some(speed), Some(_)) => texts.too_fast(&factor_text(speed, texts.lang())),
        (None, None) => texts.automatic_hint().to_owned(),
        (None, Some(_)) => texts.automatic_too_fast().to_owned(),
    };
    let oninput = on_act.reform(|event: InputEvent| {
        let slider: HtmlInputElement = event.target_unchecked_into();
        Act::Speed(speed_at(slider.value_as_number() as usize))
    });

    html! {
        <div class="speed">
            <label>
                <span>{ texts.speed() }</span>
                <input type="range" min="0" max={(STOPS - 1).to_string()} step="1"
                    value={stop_of(run.speed.unwrap_or(AUTOMATIC)).to_string()} aria-valuetext={description.clone()} {oninput} />
            </label>
            <button type="button" class="quiet" aria-pressed={run.speed.is_none().to_string()}
                onclick={on_act.reform(|_| Act::Speed(AUTOMATIC))}>{ texts.automatic() }</button>
            <small aria-hidden="true">{ description }</small>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;

    #[test]
    fn slider_covers_speed_range() {
        assert_eq!(factor_text(speed_at(0), Lang::English), "1/1000");
        assert_eq!(factor_text(speed_at(STOPS - 1), Lang::English), "10");
        for stop in 0..STOPS {
            assert_eq!(stop_of(speed_at(stop)), stop);
            assert!(stop == 0 || speed_at(stop) > speed_at(stop - 1));
        }
    }

    #[test]
    fn shows_speed_between_stops_exactly() {
        assert_eq!(factor_text(1.0 / 75.0, Lang::English), "1/75");
        assert_eq!(factor_text(0.4, Lang::English), "1/2.5");
        assert_eq!(factor_text(1.5, Lang::English), "1.5");
    }
}
