//! `flotilla`: the command line natively, the page in the browser.
//!
//! The crate `flotilla-cli` has the command line, and `ui/mod.rs` has a map of the page. The scripts in `js` start the
//! page, hand it the presses on a chapter's figures, store the site for use without a network, and repeat a run in a worker.
//!
//! A component keeps only state that nothing else needs and that the browser does not remember, such as a scroll
//! position. All other state belongs to `flotilla-app`.

#![allow(
    clippy::disallowed_macros,
    reason = "`html!` has debug assertions, and so has this crate"
)]

#[cfg(target_arch = "wasm32")]
mod ui;

#[cfg(test)]
mod determinism;

#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    flotilla_cli::main()
}

/// Faster and smaller than the default allocator. The simulator allocates memory for every message.
#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

#[cfg(target_arch = "wasm32")]
fn main() {
    ui::start();
}
