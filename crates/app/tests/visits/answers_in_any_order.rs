//! An answer to *Why?* does not depend on the questions before it.

use flotilla_app::host::Clock;
use flotilla_app::session::Session;
use flotilla_app::session::act::Act;
use flotilla_simulator::scenario::parse;

const TWO_LEADERS_FAIL: &str = r#"title = "t"
step = [
  { at = "500ms", crash = "leader" },
  { at = "1100ms", request = { put = "x", value = "1" } },
  { at = "1200ms", isolate = "leader" },
]"#;

#[test]
fn answers_are_the_same_forward_and_back() {
    let session = Session::new(Clock {
        millis: || 0.0,
        wake: || (),
    });
    let scenario = parse(TWO_LEADERS_FAIL).unwrap();
    session.act(Act::Open(scenario.into())).unwrap();

    let mut forward = Vec::new();
    for _ in 0..300 {
        session.act(Act::NextEvent).unwrap();
        let headline = session.view().narration;
        forward.push((session.answer(&headline), headline));
    }

    for (earlier, headline) in forward.into_iter().rev() {
        assert_eq!(session.answer(&headline), earlier);
    }
}
