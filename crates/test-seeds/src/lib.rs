//! Tells a slow test how many seeds to try: a tenth by default, and all with `cargo xtask test --all`.

/// `true` if the variable `FLOTILLA_ALL_TESTS` is set. Only then may a test demand that every kind of case occurs.
pub fn has_all_seeds() -> bool {
    std::env::var_os("FLOTILLA_ALL_TESTS").is_some()
}

/// The number of random cases that a slow test tries: `all` with that variable, and else a tenth.
pub fn seeds(all: u64) -> u64 {
    if has_all_seeds() {
        all
    } else {
        all.div_ceil(10)
    }
}
