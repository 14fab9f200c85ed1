//! Tests what the lab shows for a crashed node. The lab must show exactly the state that the node
//! will find on its disk after a restart.

use super::run;
use crate::text::cards::wording as words;
use lesson::run::trace::{FaultIntervalKind, RecordKind, Trace};
use lesson::{Card, Durability, Tone};
use sim::NodeId;

const PROTOCOLS: [&str; 6] =
    ["none", "basic", "presumed-abort", "cooperative", "three-phase", "saga"];

/// Returns the log records on a card: number, text, durability and tone.
fn log(card: &Card) -> Vec<(String, String, Durability, Tone)> {
    let row = card.rows.iter().find(|row| row.name == words::LOG).expect("every node has a log");
    let cells = row.cells.iter();
    cells.map(|cell| (cell.label.clone(), cell.value.clone(), cell.keep, cell.tone)).collect()
}

/// Checks the crash of `node` in this run, and its restart if there is one. Returns the number of
/// records that the disk finished writing during the crash.
#[track_caller]
fn check(trace: &Trace, node: NodeId, link: &str) -> usize {
    let down = trace
        .fault_intervals
        .iter()
        .find(|interval| interval.kind == FaultIntervalKind::Down(node));
    let down = down.unwrap_or_else(|| panic!("{link}: no crash"));
    let card = trace.state_queries().card(down.start_event, node);
    assert!(card.rows.iter().all(|row| row.keep == Durability::Durable), "{link}: {:?}", card.rows);
    assert!(
        card.cells.iter().all(|cell| cell.keep == Durability::Durable),
        "{link}: {:?}",
        card.cells
    );
    let (before, survivors) =
        (log(&trace.state_queries().card(down.start_event - 1, node)), log(&card));
    let labels: Vec<&str> = survivors.iter().map(|(_, what, ..)| what.as_str()).collect();
    let row = card.rows.iter().find(|row| row.name == words::LOG).expect("just read");
    let expected = if labels.is_empty() { words::EMPTY.to_string() } else { labels.join(", ") };
    assert_eq!(row.value, expected, "{link}: in words as in cells");
    // A durable record must survive, unless its transaction's END record reached the disk too. A
    // volatile record may survive only if an fsync in progress covered it. `Tone::Active` marks
    // such an fsync.
    let mut finished = 0;
    for (at, (number, what, keep, _)) in before.iter().enumerate() {
        let kept = survivors.iter().any(|(label, ..)| label == number);
        let under_way = before[at..].iter().any(|(.., tone)| *tone == Tone::Active);
        let end = what.split_once(' ').map(|(_, tx)| format!("END {tx}"));
        let is_over = || {
            let end = before.iter().position(|(_, what, ..)| Some(what) == end.as_ref());
            end.is_some_and(|end| before[end..].iter().any(|(.., tone)| *tone == Tone::Active))
        };
        match keep {
            Durability::Durable => assert!(kept || is_over(), "{link}: {what} was forced"),
            Durability::Volatile => assert!(!kept || under_way, "{link}: {what} was in memory"),
        }
        finished += usize::from(kept && *keep == Durability::Volatile);
    }
    if let Some(restart) = down.end_event {
        let mut found = log(&trace.state_queries().card(restart, node));
        found.retain(|(_, _, keep, _)| *keep == Durability::Durable);
        assert_eq!(found, survivors, "{link}: what a restart finds");
    }
    finished
}

/// A transfer is requested, all nodes vote, and the coordinator crashes during the fsync of COMMIT.
#[test]
fn a_commit_that_was_never_forced_is_gone_at_the_crash() {
    let (mut lost, mut finished) = (0, 0);
    for seed in 0..24 {
        let trace = run(&format!("latency=constant&seed={seed}&do=37.919ms.crash.C"));
        match check(&trace, NodeId(0), &format!("seed {seed}")) {
            0 => lost += 1,
            _ => finished += 1,
        }
    }
    assert!(lost > 0 && finished > 0, "{lost} lost, {finished} finished");
    let trace = run("do=37.919ms.crash.C");
    assert_eq!(check(&trace, NodeId(0), "the default seed"), 0);
    let card = trace.state_queries().card(8, NodeId(0));
    assert_eq!((card.badge.as_str(), card.line), ("", words::unfinished(0)));
}

/// For every protocol, crashes each node just before, at and just after each moment at which an
/// fsync starts or completes.
#[test]
fn every_crash_around_a_forced_write_leaves_what_was_forced() {
    let mut finished = 0;
    for (number, protocol) in (0..).zip(PROTOCOLS) {
        let interventions = "120ms.transfer.C.N2.N1.700~260ms.transfer.C.N1.N2.9000";
        let link = format!("protocol={protocol}&latency=constant&seed={number}&do={interventions}");
        let baseline = run(&link);
        let writes = baseline.records.iter().filter(|record| record.kind == RecordKind::Fsynced);
        let mut times: Vec<u64> = writes
            .flat_map(|write| {
                [baseline.record(write.cause.expect("asked for")).time.0, write.time.0]
            })
            .flat_map(|time| [time - 1, time, time + 1])
            .collect();
        times.dedup();
        assert!(times.len() > 12, "{protocol}: {times:?}");
        for time in effort::sample(times.len() as u64, times) {
            for (node, code) in [(0, "C"), (1, "N1"), (2, "N2")] {
                let link = format!("{link}~{time}us.crash.{code}~2s.restart.{code}");
                finished += check(&run(&link), NodeId(node), &link);
            }
        }
    }
    assert!(finished > effort::minimum(15), "the disk finished {finished} records in a crash");
}
