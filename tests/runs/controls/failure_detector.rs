//! Compares the scoreboard of the failure detectors with their trace.

use super::board::Board;
use lesson::live::Figure;
use lesson::run::trace::FaultIntervalKind;

pub(super) fn check(board: &Board<'_>) {
    let Board { trace, event, link } = *board;
    let notes = || trace.records[..=event as usize].iter().flat_map(|it| &it.notes);
    let count = |fact: &str| notes().filter(|it| it.fact_id == fact).count();
    let metric = |name| trace.metrics.iter().find(|it| it.name == name).and_then(|it| it.value);
    let is_swim = board.figure("load").is_some();
    for (id, fact) in [("alerts", "alerts"), ("suspicions", "suspects")] {
        if board.figure(id).is_some() {
            board.assert_count(id, count(fact));
        }
    }
    let [mistakes, verdict, restart] = if is_swim {
        ["false_deaths", "declares-dead", "new-instance"]
    } else {
        board.assert_metric("needless", "needless");
        ["false_alarms", "suspects", "starts"]
    };
    board.assert_metric("false-alarms", mistakes);
    for (id, fact) in [("false-alarms", verdict), ("needless", restart)] {
        let is_founded = |it| matches!(it, Figure::Count(it) if it as usize <= count(fact));
        assert!(board.figure(id).is_some_and(is_founded), "{id} at event {event} of {link}");
    }
    if let Some(Figure::Span(wait)) = board.figure("detection") {
        let is_down = |kind: &FaultIntervalKind| matches!(kind, FaultIntervalKind::Down(_));
        let has_crash =
            trace.fault_intervals.iter().any(|it| it.start_event <= event && is_down(&it.kind));
        assert!(count(verdict) > 0 && (has_crash || count("crashes") > 0), "{link}");
        assert!(wait.0 <= trace.record(event).time.0, "{link}");
    }
    let (id, name) = if is_swim { ("load", "messages") } else { ("answered", "availability") };
    if let (Some(Figure::Text(text)), Some(value)) = (board.figure(id), metric(name))
        && event == trace.last()
    {
        let shown: f64 = text.split([' ', '%']).next().unwrap().parse().unwrap();
        assert!((shown - value).abs() < 0.11, "{id} is {text}, not {value}, in {link}");
    }
}
