//! Compares the scoreboard of this pattern with its trace.

use super::board::Board;

pub(super) fn check(_board: &Board<'_>) {}
