//! Compares the shop's scoreboard with the notes and the metrics of its trace.

use super::board::Board;
use lesson::live::Figure;

pub(super) fn check(board: &Board<'_>) {
    let Board { link, trace, event } = *board;
    let notes = trace.records[..=event as usize].iter().flat_map(|record| &record.notes);
    let count = |fact| notes.clone().filter(|note| note.fact_id == fact).count();
    board.assert_count("charges", count("charged"));
    board.assert_count("parcels", count("ships"));
    let sent = trace.messages.iter().filter(|it| it.send_event <= event && it.copy_of.is_none());
    let is_phone = |node: usize| matches!(trace.cast[node].kind, "phone" | "crowd");
    let requests = sent.filter(|it| is_phone(it.name.from.index())).count();
    board.assert_count("requests", requests);
    let (paid, purchases) = (count("confirmed"), requests - count("retries"));
    let shown =
        if purchases == 0 { Figure::None } else { Figure::Text(format!("{paid} of {purchases}")) };
    assert_eq!(board.figure("paid"), Some(shown), "event {event} of {link}");
    let is_known = board.figure("wait") != Some(Figure::None);
    assert_eq!(is_known, paid + count("gives-up") > 0, "event {event} of {link}");
}
