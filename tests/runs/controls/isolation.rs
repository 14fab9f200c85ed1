//! Compares the scoreboard of this pattern with its trace.

use super::board::Board;

pub(super) fn check(board: &Board<'_>) {
    board.assert_count("commits", board.facts("db-commit"));
    board.assert_count("aborts", board.facts("db-abort"));
    board.assert_metric("waits", "waits");
    board.assert_metric("overbooked", "overbooked");
}
