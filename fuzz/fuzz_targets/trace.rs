//! Fuzzes the reader of traces. It must refuse a text with errors that name a line, or return a
//! trace that plays to its end with the same result twice.

#![no_main]

use flotilla_explain::Run;
use flotilla_trace as trace;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|text: &str| {
    match trace::read(&[text], trace::Split::AtTestsAndNewStarts) {
        Err(errors) => assert!(!errors.is_empty() && errors.is_sorted()),
        Ok(file) => {
            for trace in &file.runs {
                let result = || {
                    let mut run = Run::of_trace(trace);
                    run.run_to_end();
                    (
                        run.world().digest().value(),
                        trace::Verdict::of(trace, &run),
                    )
                };
                assert_eq!(result(), result());
            }
        }
    }
});
