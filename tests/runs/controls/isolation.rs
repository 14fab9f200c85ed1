//! Compares this pattern's line beside the settings with its trace. It has no scoreboard.

use super::board::Board;
use lesson::draw::Room;
use lesson::{SceneOptions, pluralize};

pub(super) fn check(board: &Board<'_>) {
    let Board { link, trace, event } = *board;
    let scene = trace.state_queries().scene(trace, event, Room::Narrow, &SceneOptions::default());
    let (verdict, _) = scene.and_then(|scene| scene.verdict_line).expect("a verdict");
    let commits = pluralize(board.facts("db-commit") as u64, "commit");
    let aborts = pluralize(board.facts("db-abort") as u64, "abort");
    assert!(verdict.starts_with(&format!("{commits}, {aborts}, ")), "{verdict}: {link}");
    let overbooked = testing::metric(trace, "overbooked").unwrap_or_default();
    if event == trace.last() && (overbooked > 0.0 || verdict.ends_with("overbooked")) {
        assert!(verdict.ends_with(&format!(" {overbooked} overbooked")), "{verdict}: {link}");
    }
}
