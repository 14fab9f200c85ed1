//! Tests of log truncation. Once a transaction's END record is on disk, no participant can still be
//! waiting for the decision. The coordinator then removes the transaction from its log.

use super::{T1, applied, money::chaos_query, run, sent};
use crate::TwoPhaseCommit;
use crate::checks::guarantees::{AGREEMENT, MONEY, PROGRESS, STABILITY};
use crate::engine::message::Message;
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::Decision;
use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;
use sim::{Event, NodeId};
use testing::{assert_holds, metric, moments, verdict_status};

/// Returns the event at which a forced write made exactly these records durable at the coordinator.
fn flush_event(query: &str, records: &[&str]) -> Option<u32> {
    let mut found = None;
    moments::<TwoPhaseCommit>(query, |now| {
        if let Some(Event::Fsynced { node: COORDINATOR, token }) = now.step.event
            && let Some(written) = now.world.node(COORDINATOR).wal().made_durable_by(token)
            && written.iter().map(ToString::to_string).eq(records.iter().copied())
        {
            found.get_or_insert(now.step.index);
        }
    });
    found
}

/// The records on the coordinator's card after event `at`.
fn log(trace: &Trace, at: u32) -> Vec<String> {
    let card = trace.state_queries().card(at, NodeId(0));
    let row = card.rows.into_iter().find(|row| row.name == "log").expect("a log");
    row.cells.into_iter().map(|cell| format!("{} {}", cell.label, cell.value)).collect()
}

#[test]
fn records_are_removed_once_end_is_durable() {
    for (protocol, then) in [
        ("basic", "COMMIT T2"),
        ("presumed-abort", "COMMIT T2"),
        ("cooperative", "COMMIT T2"),
        ("three-phase", "PRECOMMIT T2"),
    ] {
        let interventions = "200ms.transfer.C.N2.N1.5";
        let query = format!("protocol={protocol}&latency=constant&do={interventions}");
        let trace = run(&query);
        let at = flush_event(&query, &["END T1", "BEGIN T2", then]);
        let at = at.unwrap_or_else(|| panic!("{protocol}: END is on no disk"));
        let before = log(&trace, at - 1);
        for what in ["BEGIN T1", "COMMIT T1", "END T1"] {
            assert!(before.iter().any(|cell| cell.ends_with(what)), "{protocol}: {before:?}");
        }
        let after = log(&trace, at);
        assert_eq!(after.len(), 2, "{protocol}: {after:?}");
        assert!(after.iter().all(|cell| cell.ends_with("T2")), "{protocol}: {after:?}");
        assert!(before.ends_with(&after), "records keep their numbers: {after:?}");
    }
    // With presumed abort, an aborted transaction is forgotten without an END record.
    let interventions = "200ms.transfer.C.N2.N1.5";
    let query = format!("protocol=presumed-abort&latency=constant&amount=3000&do={interventions}");
    let trace = run(&query);
    assert!(log(&trace, trace.last()).iter().all(|cell| cell.ends_with("T2")), "{query}");
}

/// Runs several transfers in a row, with one crash of any node. Several are needed because END is
/// written without an fsync. It reaches the disk only with the next transfer, and only then is the
/// log truncated.
#[test]
fn forgetting_transactions_preserves_agreement() {
    for protocol in ["basic", "presumed-abort", "cooperative", "three-phase"] {
        for step in 0..40_u64 {
            let who = ["C", "N1", "N2"][step as usize % 3];
            let transfers: Vec<String> =
                (1..6).map(|at| format!("{}ms.transfer.C.N1.N2.10", at * 130)).collect();
            let at = 11 * step + 20;
            let crash = format!("{at}ms.crash.{who}~{}ms.restart.{who}", at + 90);
            let interventions = format!("{}~{crash}", transfers.join("~"));
            let query =
                format!("protocol={protocol}&latency=constant&seed={step}&do={interventions}");
            let trace = run(&query);
            for guarantee in [AGREEMENT, STABILITY, MONEY] {
                assert_holds(&trace, guarantee);
            }
            assert_eq!(metric(&trace, "undecided"), Some(0.0), "{query}");
        }
    }
}

/// A participant's request for the decision is delayed until the coordinator has removed the
/// transaction from its log. The coordinator therefore answers with abort. The participant has
/// committed by then and ignores the answer.
#[test]
fn a_presumed_abort_for_a_stale_request_is_ignored() {
    let interventions = "0.drop.C-N2.2~0.delay.N2-C.2.600ms~400ms.transfer.C.N1.N2.10";
    let query = format!("latency=constant&do={interventions}");
    let trace = run(&query);
    let answers = sent(&query, |it| *it == Message::Abort { tx: T1 });
    assert_eq!(answers.last().map(|answer| answer.to), Some(NodeId(2)));
    let aborts = |(_, tx, decision, _): &(_, _, _, _)| (*tx, *decision) == (T1, Decision::Abort);
    assert!(!applied(&query).iter().any(aborts));
    for guarantee in [AGREEMENT, STABILITY, MONEY] {
        assert_holds(&trace, guarantee);
    }
    assert_eq!(metric(&trace, "committed"), Some(2.0));
}

fn is_reached(trace: &Trace) -> bool {
    matches!(verdict_status(trace, PROGRESS), VerdictStatus::Reached(_))
}

/// The `committed` metric and the `progress` guarantee agree that a transfer is committed once
/// COMMIT is on the coordinator's disk.
#[test]
fn the_commit_metric_agrees_with_the_progress_guarantee() {
    let split = run("protocol=three-phase&latency=constant&do=50ms.split.C,N1.N2");
    assert_eq!((metric(&split, "committed"), is_reached(&split)), (Some(1.0), true));
    let (mut reached, mut never) = (0, 0);
    for number in 0..effort::cases(200) {
        let protocols = ["none", "basic", "presumed-abort", "cooperative", "three-phase"];
        let query = match number % 4 {
            0 => format!("amount=3000&{}", chaos_query(protocols[number as usize % 5], number)),
            // The coordinator crashes during the fsync of COMMIT, and stays down.
            1 => format!("seed={number}&latency=constant&do=38ms.crash.C"),
            2 => format!("protocol=three-phase&seed={number}&do={}ms.crash.C", 20 + number % 60),
            _ => chaos_query(protocols[number as usize % 5], number),
        };
        let trace = run(&query);
        let committed = metric(&trace, "committed").expect("a count");
        assert_eq!(committed > 0.0, is_reached(&trace), "{query}: {committed}");
        *(if committed > 0.0 { &mut reached } else { &mut never }) += 1;
    }
    assert!(
        reached > effort::minimum(20) && never > effort::minimum(20),
        "{reached} reached, {never} never"
    );
}
