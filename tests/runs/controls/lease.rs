//! Compares the scoreboard of this pattern with its trace.

use super::board::Board;
use lesson::live::Figure;

pub(super) fn check(board: &Board<'_>) {
    let Board { trace, event, link } = board;
    let notes = || trace.records[..=*event as usize].iter().flat_map(|it| &it.notes);
    let count = |fact: &str| notes().filter(|note| note.fact_id == fact).count();
    match (board.figure("outdated"), count("trades")) {
        (figure, 0) => assert_eq!(figure, Some(Figure::None), "{link}"),
        (Some(Figure::Text(text)), made) => {
            let stale = trace.metrics.iter().find(|it| it.name == "stale_trades").unwrap().value;
            let start = format!("{} of ", stale.unwrap_or_default());
            assert!(text.ends_with(&format!(" of {made}")), "{text} in {link}");
            assert!(*event < trace.last() || text.starts_with(&start), "{text} in {link}");
        }
        (other, _) => panic!("outdated is {other:?} in {link}"),
    }
    if board.figure("out-of-order").is_some() && *event == trace.last() {
        let metric = trace.metrics.iter().find(|it| it.name == "out_of_order").unwrap();
        board.assert_count("out-of-order", metric.value.unwrap() as usize);
    }
    let Some(vacant) = board.figure("vacant") else { return };
    assert_eq!(vacant == Figure::None, count("holds") == 0, "{link}");
    board.assert_count("renewals", count("is-renewed"));
    let has_overlap = board.figure("overlaps") != Some(Figure::Count(0));
    let began = |bar: usize| trace.state_intervals[bar].start_event <= *event;
    let mut overlaps = trace.overlaps().into_iter().map(|it| it.interval_indexes.1 as usize);
    assert_eq!(has_overlap, overlaps.any(began), "event {event} of {link}");
    if board.figure("rejected").is_some() {
        board.assert_count("rejected", count("rejects-write"));
    }
}
