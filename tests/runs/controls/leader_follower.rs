//! Compares the scoreboard of this pattern with its trace.

use super::board::Board;
use lesson::live::{Figure, Journal};

pub(super) fn check(board: &Board<'_>) {
    let records = &board.trace.records[..=board.event as usize];
    let notes = || records.iter().flat_map(|record| &record.notes);
    let count = |fact: &str| notes().filter(|note| note.fact_id == fact).count();
    let (saved, at) = (count("confirmed"), (board.event, board.link.to_string()));
    board.assert_count("saved", saved);
    board.assert_count("timeouts", count("save-times-out") + count("reload-times-out"));
    board.assert_metric("lost", "lost_writes");
    if count("leads") == 0 {
        board.assert_count("lost", 0);
    }
    assert_eq!(board.figure("save-wait") == Some(Figure::None), saved == 0, "{at:?}");
    let Some(Figure::Ratio(outdated, reloads)) = board.figure("outdated") else { panic!("{at:?}") };
    assert_eq!(reloads, count("shown").min(Journal::RECENT_REQUESTS), "{at:?}");
    assert!(outdated == 0 || saved > 0, "{at:?}");
}
