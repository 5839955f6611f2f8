//! `flotilla`: the command line natively, the page in the browser.

#[cfg(target_arch = "wasm32")]
mod ui;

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
