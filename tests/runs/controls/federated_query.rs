//! Compares the scoreboard of federated queries with their trace.

use super::board::Board;
use lesson::live::Figure;
use lesson::run::trace::Verdict;
use lesson::run::trace::VerdictStatus::Broken;

pub(super) fn check(board: &Board<'_>) {
    let Board { trace, event, link } = *board;
    let notes = || trace.records[..=event as usize].iter().flat_map(|it| &it.notes);
    let count = |fact: &str| notes().filter(|it| it.fact_id == fact).count();
    let (results, now) = (count("receives-result"), trace.record(event).time);
    let assert = |id: &str, is_true: &dyn Fn(&Figure) -> bool| {
        let figure = board.figure(id);
        assert!(figure.iter().all(is_true), "{id} is {figure:?} at event {event} of {link}");
    };
    let metric = |name| trace.metrics.iter().find(|it| it.name == name).and_then(|it| it.value);
    // A metric also counts later results, and those that never reached the manager.
    let at_most = |name| metric(name).unwrap_or_default() as usize;
    let is_span_if = |figure: &Figure, is_known: bool| match figure {
        Figure::Span(span) => is_known && span.0 <= now.0,
        other => !is_known && *other == Figure::None,
    };
    assert("results", &|it| *it == Figure::Count(results as u64));
    let (recent, partial) = (results.min(20), at_most("partial"));
    assert("partial", &|it| matches!(*it, Figure::Ratio(n, all) if all == recent && n <= partial));
    let stale = results.min(at_most("stale")) as u64;
    assert("stale", &|it| matches!(*it, Figure::Count(count) if count <= stale));
    let is_equal = |it: &Verdict| it.name == "equal" && matches!(it.status, Broken(..));
    let wrong = if trace.verdicts.iter().any(is_equal) { results as u64 } else { 0 };
    assert("wrong", &|it| matches!(*it, Figure::Count(count) if count <= wrong));
    assert("wait", &|it| is_span_if(it, results > 0));
    assert("age", &|it| *it == Figure::None || is_span_if(it, results > 0));
    assert("copy", &|it| is_span_if(it, count("copied") > 0));
    assert("rows", &|it| *it == Figure::Count(0) || count("gets-rows") > 0);
}
