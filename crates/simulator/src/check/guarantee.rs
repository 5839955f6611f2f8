//! The guarantees that a run can violate.

use std::fmt;

use super::property::Property;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Guarantee {
    Property(Property),
    Linearizability,
}

impl Guarantee {
    /// The name in scenario files.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Property(property) => property.name(),
            Self::Linearizability => "linearizable",
        }
    }
}

impl fmt::Display for Guarantee {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
