//! Compares the scoreboard of this pattern with its trace.

use super::board::Board;
use lesson::SceneOptions;
use lesson::draw::Room;

pub(super) fn check(board: &Board<'_>) {
    board.assert_count("parcels", board.facts("shipped") + board.facts("shipped-again"));
    board.assert_count("repeats", board.facts("repeat") + board.facts("shipped-again"));
    board.assert_count("dead_letters", board.facts("dead-lettered"));
    board.assert_metric("lag", "lag");

    // The scene finds the lost orders anew at each event, and describes them as "Lost: 2 orders."
    let trace = board.trace;
    let scene =
        trace.state_queries().scene(trace, board.event, Room::Wide, &SceneOptions::default());
    let summary = scene.expect("a scene").summary;
    let count = summary.split_once("Lost: ").and_then(|(_, rest)| rest.split(' ').next());
    board.assert_count("lost", count.map_or(0, |it| it.parse().expect("a number")));
}
