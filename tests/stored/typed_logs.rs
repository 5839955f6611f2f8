//! Reads texts whose right logs are known. An earlier version has read those with `was_read`.

use flotilla::exam::Logs;
use serde_json::{Value, json};

#[test]
fn no_text_gives_wrong_logs_or_a_new_question() {
    let samples: Vec<Value> = serde_json::from_str(include_str!("typed-logs.json")).unwrap();
    for sample in samples {
        let text = sample["text"].as_str().unwrap();
        let Ok(logs) = Logs::read(text) else {
            assert_eq!(sample["was_read"], false, "{text}");
            continue;
        };

        let servers = logs.order();
        let terms = Vec::from_iter(servers.iter().map(|&id| logs.log(id)));
        let down = (0..servers.len()).filter(|&place| logs.down().contains(servers[place]));
        assert_eq!(json!(terms), sample["logs"], "{text}");
        assert_eq!(Value::from_iter(down), sample["down"], "{text}");
    }
}
