//! Debug assertions for the crates that are built without them.
//!
//! Cargo's `debug-assertions` also makes the standard library check each use of a pointer. That slows the simulator by a
//! quarter, and finds nothing in a project without unsafe code. So only a few crates have the setting, and this is one.

/// Like `debug_assert!`: a release build does not call `holds`.
#[inline]
#[track_caller]
#[expect(clippy::disallowed_macros)]
pub fn invariant(claim: &str, holds: impl FnOnce() -> bool) {
    debug_assert!(holds(), "{claim}");
}
