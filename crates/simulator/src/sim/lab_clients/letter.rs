//! The names of the lab's clients, and of their sessions.

use std::fmt;

const LETTERS: usize = 26;

/// A for a run's first client, B for its second, and AA after Z.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct ClientLetter(pub(super) usize);

impl ClientLetter {
    /// The name under which the world knows a session of this client: `lab-A1`, `lab-A2`, …
    pub(super) fn session_name(self, count: usize) -> String {
        format!("lab-{self}{count}")
    }
}

impl fmt::Display for ClientLetter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0 >= LETTERS {
            Self(self.0 / LETTERS - 1).fmt(f)?;
        }
        write!(f, "{}", char::from(b'A' + (self.0 % LETTERS) as u8))
    }
}
