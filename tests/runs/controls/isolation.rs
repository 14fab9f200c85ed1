//! Compares the scoreboard of this pattern with its trace.

use super::board::Board;

pub(super) fn check(board: &Board<'_>) {
    board.assert_count("commits", board.facts("commits"));
    board.assert_count("aborts", board.facts("aborts"));
    board.assert_metric("waits", "waits");
    board.assert_metric("overbooked", "overbooked");
}
