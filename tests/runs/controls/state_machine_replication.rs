//! Compares the scoreboard of this pattern with its trace.

use super::board::Board;
use lesson::live::Figure;

pub(super) fn check(board: &Board<'_>) {
    let Board { trace, event, link } = board;
    let records = &trace.records[..=*event as usize];
    let facts =
        || records.iter().flat_map(|it| it.notes.iter().map(|note| (it.time, note.fact_id)));
    let answered = facts().filter(|(_, fact)| fact.ends_with("-answered")).count();
    board.assert_count("answered", answered);
    board.assert_count("messages", trace.messages.partition_point(|it| it.send_event <= *event));
    assert_eq!(board.figure("wait") == Some(Figure::None), answered == 0, "{link}");
    let sent = facts().filter(|(_, fact)| fact.starts_with("sends-")).count();
    let Some(Figure::Count(waiting)) = board.figure("waiting") else { panic!("{link}") };
    let has_lost_none = trace.fault_intervals.is_empty();
    assert!(!has_lost_none || waiting as usize + answered >= sent, "{link}");
    let elected = facts().find(|(_, fact)| *fact == "leads").map(|(time, _)| time.0);
    let is_true = match board.figure("leaderless") {
        Some(Figure::Span(total)) => elected.is_some_and(|first| total.0 >= first),
        Some(Figure::GrowingSpan(past, since)) => elected.is_some() || (past.0, since.0) == (0, 0),
        other => other.is_none() && board.figure("agreeing").is_some(),
    };
    assert!(is_true, "the time without a leader at event {event} of {link}");
}
