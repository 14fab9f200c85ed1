//! Compares the scoreboard of the warehouses with the run's metrics.

use super::board::Board;
use lesson::live::Figure;
use sim::Status;

pub(super) fn check(board: &Board<'_>) {
    let Board { link, trace, event } = *board;
    board.assert_metric("lost", "writes_lost");
    if event < trace.last() {
        return;
    }
    let metric = |name| trace.metrics.iter().find(|it| it.name == name).and_then(|it| it.value);
    let text = |name| metric(name).expect(name).to_string().replace('-', "−");
    let figure = |id| match board.figure(id) {
        Some(Figure::Text(text)) => text.replace(',', ""),
        other => panic!("{id} is {other:?}: {link}"),
    };
    assert_eq!(figure("stock"), text("stock_due"), "{link}");
    let has_siblings = metric("versions_most") > Some(1.0);
    let has_conflicts = matches!(board.figure("conflicts"), Some(Figure::Count(1..)));
    assert_eq!(has_conflicts, has_siblings, "{link}");
    let Some(Figure::Count(bytes)) = board.figure("metadata") else { panic!("{link}") };
    assert!(Some(bytes as f64) >= metric("vector_bytes"), "{link}");
    // The metrics leave out stopped warehouses.
    if trace.state_queries().statuses(event).iter().all(|status| *status == Status::Up) {
        let [least, most] = ["stock_least", "stock_most"].map(text);
        let range = if least == most { least } else { format!("{least} to {most}") };
        assert_eq!(figure("shown"), range, "{link}");
    }
}
