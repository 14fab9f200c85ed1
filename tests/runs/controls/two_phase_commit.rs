//! Compares the bank's scoreboard with the messages, the notes and the metrics of its trace.

use super::board::Board;
use lesson::live::Figure;
use lesson::run::trace::RecordKind;

pub(super) fn check(board: &Board<'_>) {
    let Board { link, trace, event } = *board;
    let records = &trace.records[..=event as usize];
    let notes = || records.iter().flat_map(|record| &record.notes);
    let count = |id| match board.figure(id) {
        Some(Figure::Count(count)) => count as usize,
        other => panic!("{id} is {other:?} at event {event} of {link}"),
    };
    let begun = notes().filter(|note| note.fact_id == "begins").count();
    assert!(count("committed") + count("aborted") <= begun, "event {event} of {link}");
    if begun == 0 {
        assert_eq!(board.figure("wait"), Some(Figure::None), "event {event} of {link}");
    }
    let sent = trace.messages.iter().filter(|it| it.send_event <= event && it.copy_of.is_none());
    let Some(Figure::Text(cost)) = board.figure("cost") else { panic!("no cost in {link}") };
    assert!(cost.starts_with(&format!("{} / ", sent.count())), "{cost} at event {event} of {link}");
    let is_calm =
        records.iter().all(|it| !matches!(it.kind, RecordKind::Fault | RecordKind::MessageFault));
    let has_audit = notes().any(|note| note.fact_id == "begins-audit");
    if is_calm && !has_audit && board.figure("lost").is_none() {
        let decisions = notes().filter(|it| it.fact_id == "decides-commit" && it.node.index() == 0);
        board.assert_count("committed", decisions.count());
    }
    if event == trace.last() {
        assert!(cost.ends_with(&format!(" / {}", trace.costs.forced_writes)), "{cost} in {link}");
        check_metrics(board);
    }
}

fn check_metrics(board: &Board<'_>) {
    let Board { link, trace, .. } = *board;
    let metric = |name| {
        let metric = trace.metrics.iter().find(|it| it.name == name).expect(name);
        metric.value.unwrap_or_default() as i64
    };
    let number = |id| match board.figure(id)? {
        Figure::Count(count) => Some(count as i64),
        Figure::Text(text) => text.replace(['$', ','], "").replace('−', "-").parse().ok(),
        other => panic!("{id} is {other:?} in {link}"),
    };
    // The scoreboard also counts a transfer that the coordinator forgot in a crash as aborted.
    assert!(number("aborted") >= Some(metric("aborted")), "{link}");
    // An account is already locked while its bank writes PREPARED.
    assert!(number("locked").is_none_or(|it| it >= metric("undecided")), "{link}");
    assert!(number("in-transit").is_none_or(|it| it == metric("in_no_account")), "{link}");
    let banks = trace.cast.iter().filter(|it| it.kind == "bank").count() as i64;
    assert!(number("lost").is_none_or(|it| it + metric("money") == 2_500 * banks), "{link}");
}
