//! A position in the replicated log, with its ordering and its text, such as "position 2 of epoch
//! 3".

use std::fmt;

/// A position in the log. Each leader has a number, its epoch. A position stands for the first
/// `length` entries in that leader's log. Positions compare by epoch first, so a newer leader's log
/// replaces an older log even if the newer one is shorter.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position {
    /// The epoch of the leader that the log came from.
    pub(crate) epoch: u32,
    /// Number of entries.
    pub length: u32,
}

impl Position {
    /// The position of the initial log, whose only entry is the original delivery address.
    pub(crate) const START: Position = Position { epoch: 1, length: 1 };
}

/// Omits epoch 1, because the story introduces epochs only with the first failover.
impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.epoch {
            1 => write!(f, "position {}", self.length),
            epoch => write!(f, "position {} of epoch {epoch}", self.length),
        }
    }
}
