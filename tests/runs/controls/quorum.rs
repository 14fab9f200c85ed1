//! Compares the scoreboard of this pattern with its trace.

use super::board::Board;
use lesson::live::{Figure, Journal};
use lesson::run::trace::RecordKind;

pub(super) fn check(board: &Board<'_>) {
    let (trace, records) = (board.trace, &board.trace.records[..=board.event as usize]);
    let notes = || records.iter().flat_map(|record| &record.notes);
    let count = |fact: &str| notes().filter(|note| note.fact_id == fact).count();
    let (reads, at) = (count("answered"), (board.event, board.link.to_string()));
    let stale = trace.metrics.iter().find(|it| it.name == "stale_reads").and_then(|it| it.value);
    let stale = stale.expect("a count") as usize;
    match board.figure("outdated") {
        Some(Figure::Ratio(outdated, all)) => {
            assert_eq!(all, reads.min(Journal::RECENT_REQUESTS), "{at:?}");
            let is_complete = board.event == trace.last() && all == reads;
            // The metric also counts the read inside each add, and the scoreboard does not.
            let least = if is_complete { stale.saturating_sub(count("has-read-chart")) } else { 0 };
            assert!((least..=stale).contains(&outdated), "{at:?}");
        }
        other => assert_eq!((other, reads), (Some(Figure::None), 0), "{at:?}"),
    }
    assert_eq!(board.figure("read-wait") == Some(Figure::None), reads == 0, "{at:?}");

    // Only a confirmed add or write can be lost, and only to another whole chart.
    let Some(Figure::Count(lost)) = board.figure("lost") else { panic!("{at:?}") };
    let others = count("writes-chart").checked_sub(1).map_or(0, |charts| charts + count("writes"));
    assert!(lost as usize <= count("confirmed").min(others), "{at:?}");

    // Each request has succeeded, has failed, or is still open.
    let Some(Figure::Count(failed)) = board.figure("failed") else { panic!("{at:?}") };
    let timeouts = count("read-fails") + count("write-fails");
    if records.iter().any(|it| it.kind == RecordKind::Fault) {
        let requests = records.iter().filter(|it| it.kind == RecordKind::Command).count();
        let lost = records.iter().filter(|it| it.kind == RecordKind::Lost && it.message.is_none());
        let most = requests + lost.count() - reads - count("confirmed");
        assert!((timeouts..=most).contains(&(failed as usize)), "{failed} failed at {at:?}");
    } else {
        board.assert_count("failed", timeouts);
    }

    let n = trace.cast.iter().filter(|it| it.kind == "clinic").count();
    let quorum = |name| board.link.param(name).map_or(n / 2 + 1, |it| it.parse().unwrap());
    for (id, name) in [("reads-survive", "r"), ("writes-survive", "w")] {
        let Some(Figure::Text(text)) = board.figure(id) else { panic!("{at:?}") };
        let has_one_phase = board.link.param("write_back").is_none();
        assert!(!has_one_phase || text.starts_with(&(n - quorum(name)).to_string()), "{at:?}");
    }
}
