//! Fuzzes the reader of typed logs. It must refuse a text, offer readings of it, or return logs that
//! survive writing and reading, and whose questions have answers.

#![no_main]

use flotilla_exam::Answers;
use flotilla_text::i18n::Lang;
use flotilla_typed_logs::{TypedLogs, read_log};
use libfuzzer_sys::fuzz_target;

fuzz_target!(|text: &str| {
    if let Err(problem) = read_log(text) {
        assert!(!problem.say(Lang::English).is_empty());
    }
    match TypedLogs::read(text) {
        Err(error) => assert!(!error.problem.say(Lang::English).is_empty()),
        Ok(logs) => {
            assert_eq!(TypedLogs::read(&logs.to_string()).as_ref(), Ok(&logs));
            assert_eq!(Answers::of(&logs).elections.len(), logs.all().len());
        }
    }
});
