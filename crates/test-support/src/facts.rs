//! Compares JSON with the facts that an earlier version gave.

use serde_json::Value;

/// `found` may have more fields than `facts`, and more `findings` at the end. In a text of `facts`, "…" stands for any
/// text. A failure names its place, beginning with `path`.
pub fn assert_facts(found: &Value, facts: &Value, path: &str) {
    match (found, facts) {
        (Value::Object(found), Value::Object(facts)) => {
            for (key, fact) in facts {
                let path = format!("{path}.{key}");
                assert!(found.contains_key(key), "{path} is missing");
                assert_facts(&found[key], fact, &path);
            }
        }
        (Value::Array(found), Value::Array(facts))
            if found.len() == facts.len()
                || (path.ends_with(".findings") && found.len() > facts.len()) =>
        {
            for (index, fact) in facts.iter().enumerate() {
                assert_facts(&found[index], fact, &format!("{path}[{index}]"));
            }
        }
        (Value::String(text), Value::String(pattern)) if pattern.contains('…') => {
            let mut parts = pattern.split('…');
            let rest = parts.try_fold(text.as_str(), |rest, part| Some(rest.split_once(part)?.1));
            assert!(rest.is_some(), "{path} is {found}, but was {facts}");
        }
        // 5 and 5.0 are the same number of points.
        (Value::Number(one), Value::Number(other)) if one.as_f64() == other.as_f64() => {}
        _ => assert!(found == facts, "{path} is {found}, but was {facts}"),
    }
}
