//! Tests that verdicts and metrics say what happened, also after crashes and with rules off.

use std::assert_matches;

use super::{link, run};
use crate::checks::guarantees::{
    AGREEMENT, ATOMIC, GROUNDED, LOCKED, LOGGED, MONEY, PROGRESS, RESOLVED, STABILITY, TERMINATION,
    UNANIMITY,
};
use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;
use testing::{
    assert_holds, assert_not_judged, assert_violated, metric, promised, times_of, verdict_status,
};

#[test]
fn more_crashes_do_not_make_termination_hold() {
    let blocked = "latency=constant&do=30ms.crash.C";
    assert_violated(&run(blocked), TERMINATION);
    let down = format!("{blocked}~40ms.crash.N1~40ms.crash.N2");
    let restarted = format!("{down}~60ms.restart.N1~60ms.restart.N2");
    for protocol in ["basic", "presumed-abort", "cooperative", "three-phase"] {
        let why =
            |query| assert_not_judged(&run(&format!("protocol={protocol}&{query}")), TERMINATION);
        assert!(why(&down).contains("Node 1 is down"), "{protocol}");
        assert!(why(&restarted).contains("Node 1 has restarted"), "{protocol}");
    }
    assert_holds(&run(&format!("{restarted}~1s.restart.C")), TERMINATION);
}

#[test]
fn termination_is_not_judged_while_a_restarted_node_reaches_no_replicated_coordinator() {
    let query = "coordinators=3&latency=constant&do=30ms.split.N1~40ms.crash.N1~60ms.restart.N1";
    assert_not_judged(&run(query), TERMINATION);
    assert_holds(&run(&format!("{query}~1s.heal")), TERMINATION);
}

#[test]
fn money_in_no_account_is_not_judged() {
    let none =
        "protocol=none&latency=constant&skip=all&do=50ms.crash.N2~200ms.transfer.C.N1.N2.500";
    let trace = run(none);
    assert_eq!(metric(&trace, "in_no_account"), Some(500.0));
    assert!(assert_not_judged(&trace, MONEY).contains("$500"));
    assert_not_judged(&trace, TERMINATION);
    assert_holds(&run(&format!("{none}~1s.restart.N2")), MONEY);
    // With a commit protocol, the credit is on the disk of the node that is down.
    assert_holds(&run("latency=constant&do=30ms.crash.N2"), MONEY);
}

#[test]
fn a_saga_that_cannot_take_its_first_step_is_resolved_only_by_an_abort() {
    let query = "protocol=saga&latency=constant&skip=all&do=0.crash.N1~100ms.transfer.C.N1.N2.500";
    assert_holds(&run(query), RESOLVED);
    let stuck = run(&format!("{query}~150ms.crash.C"));
    assert_violated(&stuck, RESOLVED);
    assert!(promised(&stuck, RESOLVED).is_err());
    assert_holds(&run(&format!("{query}~1s.restart.N1")), RESOLVED);
}

/// Node 1 commits, loses that record in a crash and then aborts, while the others have committed.
#[test]
fn a_reversed_decision_breaks_agreement() {
    for crash in ["54ms.crash.N1.1", "56ms.crash.N1"] {
        let trace = run(&format!(
            "off=log-then-ack&participants=3&latency=constant&\
             do={crash}~80ms.transfer.C.N2.N3.100~200ms.restart.N1"
        ));
        assert_violated(&trace, AGREEMENT);
    }
}

/// Runs `query` with constant delays, which give the times that the experiments describe.
fn timed(query: &str) -> Trace {
    run(&format!("latency=constant&{query}"))
}

fn is_goal_reached(trace: &Trace) -> bool {
    matches!(verdict_status(trace, PROGRESS), VerdictStatus::Reached(_))
}

#[test]
fn without_a_protocol_votes_and_decisions_are_not_judged() {
    let trace = timed("protocol=none");
    for id in [AGREEMENT, UNANIMITY, GROUNDED, STABILITY, LOGGED, LOCKED, TERMINATION] {
        assert_not_judged(&trace, id);
    }
    assert_holds(&trace, MONEY);
}

#[test]
fn an_answer_that_contradicts_a_decision_breaks_stability() {
    let early = run(link("commit-point"));
    assert_matches!(verdict_status(&early, STABILITY), VerdictStatus::Broken(19, _));
    assert_violated(&timed("off=read-log&do=20ms.crash.C.1~200ms.restart.C"), STABILITY);
}

/// The crash interrupts the fsync of COMMIT, so the seed decides whether the record survives.
#[test]
fn a_decision_counts_although_it_is_only_on_disk() {
    for (query, broken) in [
        ("off=read-log&do=40ms.crash.C~200ms.restart.C", &[AGREEMENT, STABILITY][..]),
        ("off=never-guess&do=40ms.crash.C", &[AGREEMENT]),
        ("off=all-votes&do=0.drop.C-N2.1~40ms.crash.C", &[UNANIMITY]),
    ] {
        let runs = (0..6).map(|seed| timed(&format!("{query}&seed={seed}")));
        let (stored, lost): (Vec<Trace>, Vec<Trace>) = runs.partition(is_goal_reached);
        for id in broken {
            assert_eq!(times_of(&stored[0], "decides-commit"), []);
            assert_violated(&stored[0], id);
            assert_holds(&lost[0], id);
        }
    }
}

/// The first transfer's COMMIT also makes the second one's BEGIN durable, so recovery aborts it.
#[test]
fn the_coordinators_second_decision_counts_for_agreement() {
    let query = "mistake=send-early&concurrent=2&force=30ms&do=110ms.crash.C~300ms.restart.C";
    let mut runs = (0..6).map(|seed| timed(&format!("{query}&seed={seed}")));
    let trace = runs.find(|it| !times_of(it, "decides-abort").is_empty()).expect("a lost COMMIT");
    assert_eq!(times_of(&trace, "aborts"), []);
    assert_violated(&trace, AGREEMENT);
}

#[test]
fn a_no_after_a_forgotten_yes_is_a_reason_to_abort() {
    let trace = timed(
        "protocol=cooperative&mistake=vote-early&force=30ms&seed=2&\
         do=20ms.crash.N2~21ms.crash.C~200ms.restart.N2",
    );
    assert_eq!(times_of(&trace, "votes-no").len(), 1);
    assert_violated(&trace, STABILITY);
    assert_holds(&trace, GROUNDED);
}

#[test]
fn a_voter_that_stays_paused_breaks_termination() {
    for protocol in ["basic", "three-phase"] {
        let query = format!("protocol={protocol}&do=30ms.pause.N2");
        let trace = timed(&query);
        assert_violated(&trace, TERMINATION);
        assert!(promised(&trace, TERMINATION).is_err());
        assert_holds(&timed(&format!("{query}~200ms.resume.N2")), TERMINATION);
    }
}

#[test]
fn a_forgotten_saga_breaks_atomicity() {
    let query = "protocol=saga&do=30ms.crash.C";
    assert_violated(&timed(&format!("off=log-then-step&{query}")), ATOMIC);
    assert_not_judged(&timed(query), ATOMIC);
}

#[test]
fn a_commit_that_no_disk_and_no_participant_gets_is_not_counted() {
    let trace = timed(
        "mistake=send-early&force=30ms&do=0.drop.C-N1.2~0.drop.C-N2.2~65ms.crash.C~200ms.restart.C",
    );
    assert_eq!(times_of(&trace, "aborts").len(), 2);
    assert!(!is_goal_reached(&trace));
    assert_eq!(metric(&trace, "committed"), Some(0.0));
    assert_eq!(metric(&trace, "aborted"), Some(1.0));
}

#[test]
fn without_a_protocol_a_transfer_counts_although_its_last_reply_is_lost() {
    for fault in ["crash.C", "cut.N2-C"] {
        let trace = timed(&format!("protocol=none&do=50ms.{fault}"));
        assert!(is_goal_reached(&trace), "{fault}");
        assert_eq!(metric(&trace, "committed"), Some(1.0));
    }
}

#[test]
fn a_node_that_a_crash_leaves_prepared_is_in_doubt_while_it_is_down() {
    assert_eq!(metric(&run(link("node-crashes")), "longest_doubt_ms"), Some(500.0));
    assert_eq!(metric(&run(link("vote-never-leaves")), "longest_doubt_ms"), Some(495.0));
    let down = timed("do=20ms.crash.N2");
    let end_ms = down.record(down.last()).time.0 as f64 / 1_000.0;
    assert_eq!(metric(&down, "longest_doubt_ms"), Some(end_ms - 20.0));
}

#[test]
fn a_crash_ends_the_wait_for_a_lock() {
    for restart in ["", "~500ms.restart.N1"] {
        let trace = timed(&format!("concurrent=2&do=30ms.crash.N1~30ms.crash.N2{restart}"));
        assert_eq!(metric(&trace, "longest_queued_ms"), Some(15.0));
    }
}

#[test]
fn the_metrics_include_a_node_that_never_applies_the_commit() {
    let down = timed("do=30ms.crash.N1");
    assert_eq!(metric(&down, "everywhere_ms"), None);
    assert_eq!(metric(&down, "lowest"), Some(2_500.0));
    assert_eq!(metric(&run(link("lock-again")), "undecided"), Some(1.0));
}
