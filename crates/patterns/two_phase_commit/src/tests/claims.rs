//! Tests that the experiments demonstrate claims 1 to 10 and 12. A claim is a numbered statement
//! about the pattern, such as "A single no stops it everywhere". Most are listed in
//! `text/about.rs`.
//!
//! The other claims are tested in `costs.rs` (11), `saga.rs` (13 and 14) and `replicas.rs` (15).

use super::{
    N1, N2, T1, T2, TRANSFER, applied, commit_point, has_note, link, run, sent, time_of, verdicts,
};
use crate::checks::guarantees::{AGREEMENT, GROUNDED, MONEY, OVERDRAFT, TERMINATION};
use crate::checks::violations::{broken, unless};
use crate::engine::message::{Message, Note, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::Decision::{Abort, Commit};
use crate::text::cards::wording as words;
use lesson::run::Trace;
use sim::RunEndReason;
use testing::{assert_holds, assert_no_violations, assert_violated, badges, metric, promised};

/// Returns the participants' final balances, as their badges show them.
fn balances(trace: &Trace) -> Vec<String> {
    badges(trace).split_off(1)
}

#[track_caller]
fn assert_metrics(trace: &Trace, expected: &[(&str, f64)]) {
    for (name, value) in expected {
        assert_eq!(metric(trace, name), Some(*value), "{name}");
    }
}

/// Asserts that the coordinator aborts because it has only one of two votes at the timeout.
#[track_caller]
fn assert_aborts_on_vote_timeout(query: &str) {
    let verdicts = verdicts(query);
    let late = |why| matches!(why, Why::TimedOut { had: 1, of: 2, .. });
    assert!(
        verdicts.iter().any(|(_, decision, why)| *decision == Abort && late(*why)),
        "{verdicts:?}"
    );
}

#[test]
fn claim_1_both_commit() {
    let trace = run(link("both-yes"));
    assert_eq!(balances(&trace), ["$1,500", "$3,500"]);
    assert_metrics(&trace, &[("committed", 1.0), ("aborted", 0.0), ("money", 5_000.0)]);
    // Requested at 5 ms, the transfer commits 40 ms later, after one round trip and two fsyncs.
    assert_metrics(&trace, &[("commit_ms", 40.0), ("everywhere_ms", 50.0), ("in_doubt_ms", 60.0)]);
    assert_eq!(trace.end_reason, RunEndReason::NothingPending);
    assert_no_violations(&trace);
}

#[test]
fn claim_2_one_no_stops_it() {
    let query = link("one-no");
    let trace = run(query);
    assert!(
        verdicts(query)
            .iter()
            .any(|(_, decision, why)| (*decision, *why) == (Abort, Why::Refused(N1)))
    );
    assert_eq!(balances(&trace), ["$2,500", "$2,500"]);
    assert_metrics(&trace, &[("committed", 0.0), ("aborted", 1.0), ("lowest", 2_500.0)]);
    assert_no_violations(&trace);
}

#[test]
fn claim_3_a_crash_between_debit_and_credit() {
    let lost = run(link("no-protocol"));
    assert_eq!(assert_violated(&lost, MONEY), broken::wrong_total(4_000, 5_000));
    assert_eq!(balances(&lost), ["$1,500", "$2,500"]);
    assert_metrics(&lost, &[("money", 4_000.0), ("audit", 4_000.0)]);
    let kept = run(link("same-crash"));
    assert_holds(&kept, MONEY);
    assert_eq!(balances(&kept), ["$1,500", "$3,500"]);
    assert_metrics(&kept, &[("money", 5_000.0), ("audit", 5_000.0)]);
}

#[test]
fn claim_4_a_crash_during_prepare_aborts() {
    for id in ["node-crashes", "vote-never-leaves"] {
        let trace = run(link(id));
        assert_aborts_on_vote_timeout(link(id));
        assert_eq!(balances(&trace), ["$2,500", "$2,500"]);
        assert_metrics(&trace, &[("aborted", 1.0), ("undecided", 0.0)]);
        assert_no_violations(&trace);
    }
    let one_open = Note::Recovered { open: 1 };
    let votes = sent(link("vote-never-leaves"), |it| matches!(it, Message::Yes { .. }));
    assert!(votes.iter().all(|vote| vote.from != N2), "Node 2's vote never leaves");
    assert!(has_note(link("vote-never-leaves"), &one_open), "the record was forced");
    // Node 2 crashes during the fsync of its PREPARED record. The seed decides whether the record
    // reaches the disk. Both outcomes must be safe.
    let (mut empty, mut prepared) = (0, 0);
    for seed in 0..40 {
        let query = format!("latency=constant&do=20ms.crash.N2~500ms.restart.N2&seed={seed}");
        let trace = run(&query);
        assert_metrics(&trace, &[("aborted", 1.0), ("undecided", 0.0), ("money", 5_000.0)]);
        if has_note(&query, &one_open) { prepared += 1 } else { empty += 1 }
    }
    assert!(empty > 0 && prepared > 0, "{empty} without, {prepared} with the record");
}

#[test]
fn claim_5_in_doubt_and_blocked() {
    let trace = run(link("blocked"));
    assert_eq!(assert_violated(&trace, TERMINATION), broken::termination(N1, TRANSFER));
    assert!(promised(&trace, TERMINATION).is_err());
    assert_metrics(&trace, &[("undecided", 2.0), ("committed", 0.0), ("aborted", 0.0)]);
    assert_eq!(trace.end_reason, RunEndReason::Settled, "they go on asking for ever");
    let asks = |note: &&lesson::run::trace::EventNote| note.fact_id == "asks-for-decision";
    assert!(trace.records.iter().flat_map(|record| &record.notes).filter(asks).count() >= 10);
    let cards = trace.state_queries().cards(trace.last());
    let locked = cards[1].rows.iter().find(|row| row.name == words::LOCKED).expect("a row");
    assert_eq!(locked.value, words::locked(Some(T1), 1_000));
    assert_no_violations(&trace);
}

#[test]
fn claim_6_the_log_decides() {
    for (id, balance) in [
        ("none-told", ["$1,500", "$3,500"]),
        ("one-told", ["$1,500", "$3,500"]),
        ("nothing-saved", ["$2,500", "$2,500"]),
    ] {
        let trace = run(link(id));
        assert_eq!(balances(&trace), balance, "{id}");
        assert_metrics(&trace, &[("undecided", 0.0), ("money", 5_000.0)]);
        assert_eq!(trace.end_reason, RunEndReason::NothingPending);
        assert_no_violations(&trace);
    }
    // The crash is at 45 ms, with COMMIT durable and nothing sent: no node learns it before 400 ms.
    let trace = run(link("none-told"));
    assert_eq!(commit_point(&trace), 45_000);
    assert_eq!(time_of(&trace, "commits"), 410_000);
    assert_eq!(time_of(&run(link("one-told")), "commits"), 55_000, "Node 1 got the decision");
}

#[test]
fn claim_7_lost_messages() {
    let vote = run(link("lost-vote"));
    assert_aborts_on_vote_timeout(link("lost-vote"));
    assert_eq!(time_of(&vote, "decides-abort"), 315_000, "at 305 ms, and 10 ms to force it");
    assert_metrics(&vote, &[("aborted", 1.0), ("undecided", 0.0)]);
    let decision = run(link("lost-decision"));
    assert!(has_note(link("lost-decision"), &Note::InDoubt { tx: T1, peers: false }));
    assert_eq!(balances(&decision), ["$1,500", "$3,500"]);
    // Even with 20% message loss, no node is left in doubt or disagrees.
    for seed in 0..effort::cases(150) {
        let query = "concurrent=3&participants=3&amount=500&loss=20%&dup=10%";
        let trace = run(&format!("{query}&seed={seed}"));
        assert_no_violations(&trace);
        assert_metrics(&trace, &[("undecided", 0.0), ("money", 7_500.0)]);
    }
}

#[test]
fn claim_8_two_transfers_cannot_overdraw() {
    let trace = run(link("two-transfers"));
    assert!(has_note(link("two-transfers"), &Note::Queued { tx: T2, behind: T1 }));
    assert_eq!(balances(&trace), ["$1,000", "$4,000"]);
    assert_metrics(&trace, &[("committed", 1.0), ("aborted", 1.0), ("lowest", 1_000.0)]);
    for seed in 0..effort::cases(300) {
        let query = "latency=exponential&concurrent=4&amount=1000&dup=10%";
        let trace = run(&format!("{query}&seed={seed}"));
        assert_holds(&trace, OVERDRAFT);
        let committed = metric(&trace, "committed").expect("a count");
        assert!(committed <= 2.0, "seed {seed}: {committed} of $1,000 from $2,500");
        let lowest = metric(&trace, "lowest").unwrap_or(0.0);
        assert!(lowest >= 500.0, "seed {seed}: {lowest}");
    }
}

#[test]
fn claim_9_cooperative_termination() {
    let knows = run(link("peer-knows"));
    assert!(applied(link("peer-knows")).contains(&(N2, T1, Commit, Why::Told(N1))));
    assert_eq!(balances(&knows), ["$1,500", "$3,500"]);
    assert_holds(&knows, TERMINATION);
    let unasked = run(link("peer-has-not-voted"));
    assert!(applied(link("peer-has-not-voted")).contains(&(N1, T1, Abort, Why::Told(N2))));
    assert_holds(&unasked, TERMINATION);
    let blocked = run(link("peers-in-doubt"));
    assert!(has_note(link("peers-in-doubt"), &Note::Blocked { tx: T1 }));
    assert_violated(&blocked, TERMINATION);
    assert_metrics(&blocked, &[("undecided", 2.0)]);
    // Without cooperative termination, the first two runs block too.
    for query in ["do=20ms.crash.C.1", "do=0.drop.C-N2.1~30ms.crash.C"] {
        assert_violated(&run(&format!("latency=constant&{query}")), TERMINATION);
    }
    for trace in [knows, unasked, blocked] {
        assert_no_violations(&trace);
    }
}

#[test]
fn claim_10_three_phase() {
    let crash = run(link("three-phase"));
    assert_holds(&crash, TERMINATION);
    assert_holds(&crash, AGREEMENT);
    assert_eq!(promised(&crash, TERMINATION), Ok(()));
    assert_metrics(&crash, &[("undecided", 0.0), ("aborted", 1.0)]);
    let split = run(link("three-phase-split"));
    assert_eq!(assert_violated(&split, AGREEMENT), broken::agreement(TRANSFER, COORDINATOR, N2));
    assert_eq!(promised(&split, AGREEMENT), Err(unless::SILENCE_IS_TRUSTED.to_string()));
    assert_eq!(balances(&split), ["$1,500", "$2,500"]);
    assert_violated(&split, MONEY);
    // A coordinator crash at any time, as the only fault, leaves all nodes in agreement and none
    // blocked.
    for after_us in (1..24).map(|step| step * 4_000) {
        for nodes in [2, 3] {
            let query = "protocol=three-phase&latency=constant";
            let crash = format!("{query}&participants={nodes}&do={after_us}us.crash.C");
            for crash in [crash.clone(), format!("{crash}~3s.restart.C")] {
                let trace = run(&crash);
                assert_holds(&trace, AGREEMENT);
                assert_holds(&trace, TERMINATION);
                assert_holds(&trace, GROUNDED);
            }
        }
    }
    // The same holds for a participant crash at any time, whether temporary or permanent.
    for after_us in (1..30).map(|step| step * 4_000) {
        for (nodes, who) in [(2, "N1"), (2, "N2"), (3, "N2")] {
            let query = "protocol=three-phase&latency=constant";
            let crash = format!("{query}&participants={nodes}&do={after_us}us.crash.{who}");
            for crash in [crash.clone(), format!("{crash}~3s.restart.{who}")] {
                let trace = run(&crash);
                for guarantee in [AGREEMENT, GROUNDED, TERMINATION, MONEY] {
                    assert_holds(&trace, guarantee);
                }
                let restarts = crash.contains("restart");
                assert!(!restarts || metric(&trace, "undecided") == Some(0.0), "{crash}");
            }
        }
    }
    // For comparison, a coordinator crash blocks basic two-phase commit.
    assert_violated(&run("latency=constant&do=30ms.crash.C"), TERMINATION);
}

#[test]
fn claim_12_a_transfer_waits_as_long_as_the_coordinator_is_down() {
    let trace = run(link("waits-in-doubt"));
    assert!(has_note(link("waits-in-doubt"), &Note::Queued { tx: T2, behind: T1 }));
    assert_no_violations(&trace);
    for (restart_ms, seed) in [(500_u32, 1), (2_000, 2), (8_000, 3)] {
        let query = "latency=constant&concurrent=2";
        let do_ = format!("do=30ms.crash.C~{restart_ms}ms.restart.C");
        let trace = run(&format!("{query}&seed={seed}&{do_}"));
        let waited = metric(&trace, "longest_queued_ms").expect("it waited");
        let down = f64::from(restart_ms - 30);
        assert!((down..down + 150.0).contains(&waited), "down {down} ms, waited {waited} ms");
        assert!(metric(&trace, "longest_doubt_ms") >= Some(down - 15.0));
    }
    let without = run("latency=constant&concurrent=2");
    assert!(metric(&without, "longest_queued_ms") < Some(60.0));
}
