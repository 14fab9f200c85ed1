//! Tests which log records survive a crash. Before the crash, the node's card must already show
//! which records are durable.

use super::{N1, N2, link, run};
use crate::TwoPhaseCommit;
use crate::checks::guarantees::TERMINATION;
use crate::engine::message::Message;
use crate::engine::record::{Log, Record, Tx};
use lesson::run::trace::{FaultIntervalKind, Trace};
use lesson::{Durability, Tone};
use testing::{assert_holds, metric, moments};

/// Returns the log cells of `node` after event `at`: text, durability and tone.
fn log_cells(trace: &Trace, at: u32, node: usize) -> Vec<(String, Durability, Tone)> {
    let cards = trace.state_queries().cards(at);
    let row = cards[node].rows.iter().find(|row| row.name == "log").expect("a log");
    row.cells.iter().map(|cell| (cell.value.clone(), cell.keep, cell.tone)).collect()
}

/// The last event at or before this time.
fn event_at(trace: &Trace, us: u64) -> u32 {
    trace.records.partition_point(|record| record.time.0 <= us) as u32 - 1
}

#[test]
fn log_cells_distinguish_durable_forced_and_lazy_records() {
    let trace = run("latency=constant");
    let cell = |what: &str, keep, tone| (what.to_string(), keep, tone);
    let (durable, volatile) = (Durability::Durable, Durability::Volatile);
    for (us, node, expected) in [
        (5_000, 0, vec![cell("BEGIN T1", volatile, Tone::Plain)]),
        (15_000, 1, vec![cell("PREPARED T1", volatile, Tone::Active)]),
        (25_000, 1, vec![cell("PREPARED T1", durable, Tone::Plain)]),
        (
            35_000,
            0,
            vec![
                cell("BEGIN T1", volatile, Tone::Plain),
                cell("COMMIT T1", volatile, Tone::Active),
            ],
        ),
        (
            75_000,
            0,
            vec![
                cell("BEGIN T1", durable, Tone::Plain),
                cell("COMMIT T1", durable, Tone::Plain),
                cell("END T1", volatile, Tone::Plain),
            ],
        ),
    ] {
        assert_eq!(log_cells(&trace, event_at(&trace, us), node), expected, "at {us} us");
    }
}

/// A crash loses only records that were shown as volatile just before it. Durable records remain.
#[test]
fn a_crash_loses_exactly_the_volatile_cells() {
    for us in [10_000_u64, 30_000, 60_000, 76_000, 90_000] {
        for node in ["C", "N1", "N2"] {
            let query =
                format!("latency=constant&concurrent=2&do={us}us.crash.{node}~1s.restart.{node}");
            let trace = run(&query);
            let node_index = ["C", "N1", "N2"].iter().position(|code| *code == node).expect("one");
            let down = FaultIntervalKind::Down(trace.node_by_code(node).expect("a node"));
            let outage = trace.fault_intervals.iter().find(|it| it.kind == down).expect("a crash");
            let before = log_cells(&trace, outage.start_event - 1, node_index);
            // A coordinator may write records at boot, so compare only those from before the crash.
            let after = log_cells(&trace, outage.end_event.expect("a restart"), node_index);
            for (index, (what, keep, tone)) in before.iter().enumerate() {
                let kept = after
                    .get(index)
                    .is_some_and(|cell| cell.0 == *what && cell.1 == Durability::Durable);
                match (keep, tone) {
                    (Durability::Durable, _) => assert!(kept, "{query}: {what} was durable"),
                    // A write in progress may have reached the disk, along with all earlier
                    // records.
                    (Durability::Volatile, Tone::Active) => {}
                    (Durability::Volatile, _) => {
                        let forced_behind =
                            before[index..].iter().any(|cell| cell.2 == Tone::Active);
                        assert!(!kept || forced_behind, "{query}: {what} was in memory");
                    }
                }
            }
        }
    }
}

#[test]
fn a_forced_write_makes_earlier_records_durable() {
    let mut log = Log::default();
    log.write(Record::End { tx: Tx(1) });
    log.write(Record::Abort { tx: Tx(2) });
    assert_eq!(log.after_crash().records().count(), 0);
    assert_eq!(log.forced(2), [], "these records were not forced");
    assert_eq!(log.after_crash().records().count(), 2);
    assert_eq!(log.forced(1), [], "an earlier write that ends later changes nothing");
    assert_eq!(log.after_crash().records().count(), 2);
}

/// The END record is written without an fsync. After a crash that loses it, the coordinator resends
/// the decision, and the participants acknowledge again without changing anything.
#[test]
fn the_decision_is_resent_if_end_is_lost() {
    let query = "latency=constant&do=80ms.crash.C~200ms.restart.C";
    let mut receivers = Vec::new();
    moments::<TwoPhaseCommit>(query, |now| {
        if let Some((_, to, Message::Commit { .. })) = now.delivered_message() {
            receivers.push(to);
        }
    });
    assert_eq!(receivers, [N1, N2, N1, N2]);
    let trace = run(query);
    assert_eq!(metric(&trace, "money"), Some(5_000.0));
    assert_eq!(trace.costs.messages, 12);
    assert_holds(&trace, TERMINATION);
}

/// The diagram draws the in-doubt state as a bar from the vote to the decision, and labels it with
/// its transfer when there are several.
#[test]
fn in_doubt_is_a_bar_under_the_lane() {
    let trace = run(link("waits-in-doubt"));
    let has = |label: &str| trace.state_intervals.iter().any(|bar| bar.state.words == label);
    assert!(
        has("Transfer 1: in doubt") && has("Transfer 2 waits for the lock"),
        "{:?}",
        trace.state_intervals
    );
}

#[test]
fn the_default_story_is_the_scenario() {
    let trace = run("");
    let occurred = trace.parts.iter().filter(|part| part.trigger_event.is_some());
    let ids: Vec<&str> = occurred.map(|part| part.name).collect();
    assert_eq!(
        ids,
        [
            "accounts",
            "order",
            "prepare",
            "yes",
            "votes",
            "commit-point",
            "carried-out",
            "end",
            "ending"
        ]
    );
    assert!(trace.records.len() <= 40);
    let asked = trace.parts.iter().filter(|told| told.trigger_event.is_some());
    let answers: Vec<Option<usize>> = asked
        .filter_map(|told| told.question.as_ref())
        .map(|question| question.revealed_answer.map(|(option, _)| option))
        .collect();
    assert_eq!(answers, [Some(0); 3]);
}
