//! Compares the scoreboard of this pattern with its trace.

use super::board::Board;
use lesson::live::Figure;

pub(super) fn check(board: &Board<'_>) {
    let trace = board.trace;
    let records = trace.records[..=board.event as usize].iter();
    let shown = records.filter(|record| record.notes.iter().any(|note| note.fact_id == "shown"));
    let senders = shown.map(|it| trace.messages[it.message.expect("a reply") as usize].name.from);
    board.assert_count(
        "hits",
        senders.filter(|from| Some(*from) == trace.node_by_code("C")).count(),
    );
    board.assert_count("queries", board.facts("queued"));
    board.assert_metric("stale", "stale_reads");
    let has_wait = matches!(board.figure("slowest"), Some(Figure::Span(_)));
    assert_eq!(has_wait, board.facts("shown") > 0, "event {} of {}", board.event, board.link);
}
