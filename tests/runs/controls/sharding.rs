//! Compares the scoreboard of this pattern with its trace.

use super::board::Board;
use lesson::live::Figure;
use lesson::run::trace::RecordKind;

pub(super) fn check(board: &Board<'_>) {
    let (trace, records) = (board.trace, &board.trace.records[..=board.event as usize]);
    let notes = || records.iter().flat_map(|record| &record.notes);
    let count = |fact: &str| notes().filter(|note| note.fact_id == fact).count();
    let at = (board.event, board.link.to_string());
    board.assert_count("answered", count("answered") + count("confirmed"));
    // A crash of the app server loses requests without a timeout.
    let app = trace.node_by_code("R");
    if records.iter().any(|it| it.kind == RecordKind::Fault && it.node == app) {
        let Some(Figure::Count(unanswered)) = board.figure("unanswered") else { panic!("{at:?}") };
        assert!(unanswered as usize >= count("gives-up"), "{at:?}");
    } else {
        board.assert_count("unanswered", count("gives-up"));
    }
    // The sentence begins with "It stores cart 63" or "It stores 2 carts".
    let carts = |text: &str| text.split(' ').nth(2).and_then(|it| it.parse().ok()).unwrap_or(1);
    let imports = notes().filter(|note| note.fact_id == "imports");
    board.assert_count("moved", imports.map(|note| carts(&note.text)).sum());
    board.assert_metric("fullest", "fullest");

    let Some(Figure::Text(share)) = board.figure("share") else { panic!("{at:?}") };
    let percent: usize = share.trim_end_matches('%').parse().expect("a percentage");
    let nodes = trace.cast.iter().filter(|it| it.kind == "node").count();
    assert!((100 / nodes..=100).contains(&percent), "{share} at {at:?}");
}
