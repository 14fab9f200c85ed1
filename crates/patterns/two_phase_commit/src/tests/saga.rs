//! Tests of the saga protocol (the pattern's claims 13 and 14). A saga takes no locks. In the end,
//! either all of its steps are done or none of them are. A saga is not isolated: other transactions
//! can see it while it is half done.

use super::money::chaos_query;
use super::{N1, N2, SECOND, T1, T2, TRANSFER, has_note, link, part_text, run, sent, time_of};
use crate::TwoPhaseCommit;
use crate::checks::guarantees::{ATOMIC, ISOLATED, MONEY, OVERDRAFT, RESOLVED, TERMINATION};
use crate::checks::violations::{broken, open, unless};
use crate::engine::message::{Message, Note, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Record};
use crate::story::adaptive::wording;
use crate::story::adaptive::wording::saga::SagaEnding;
use crate::text::cards::wording as words;
use lesson::Picture;
use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;
use sim::NodeId;
use testing::{
    assert_holds, assert_no_violations, assert_violated, badges, metric, moments, promised,
    verdict_status,
};

/// The balances at the end, without the coordinator.
fn balances(trace: &Trace) -> Vec<String> {
    badges(trace).split_off(1)
}

/// The value of this row on the card of `node` at the end.
fn row(trace: &Trace, node: NodeId, name: &str) -> Option<String> {
    let card = trace.state_queries().card(trace.last(), node);
    card.rows.into_iter().find(|row| row.name == name).map(|row| row.value)
}

#[test]
fn a_saga_needs_no_vote_and_no_lock() {
    let trace = run("protocol=saga&latency=constant");
    assert_eq!(balances(&trace), ["$1,500", "$3,500"]);
    // The commit takes 80 ms: 10 to fsync BEGIN, 30 for each of the two steps (a round trip and an
    // fsync), and 10 to fsync COMMIT. RELEASE arrives 10 ms later.
    assert_eq!(metric(&trace, "commit_ms"), Some(80.0));
    assert_eq!(metric(&trace, "everywhere_ms"), Some(90.0));
    assert_eq!(metric(&trace, "in_doubt_ms"), Some(0.0));
    for guarantee in [ATOMIC, ISOLATED, MONEY, OVERDRAFT, RESOLVED] {
        assert_holds(&trace, guarantee);
    }
    assert_eq!(promised(&trace, ISOLATED), Err(unless::NOTHING_IS_LOCKED.to_string()));
    for participants in 2..=6_u64 {
        let query = format!("protocol=saga&latency=constant&participants={participants}");
        let costs = run(&query).costs;
        let found = (costs.messages, costs.forced_writes, costs.operations);
        assert_eq!(found, (4 * participants - 2, 2 * participants + 1, 1), "{query}");
    }
}

#[test]
fn claim_13_compensation_does_not_wait_for_a_crashed_node() {
    let query = link("saga-turns-back");
    let trace = run(query);
    assert_eq!(balances(&trace), ["$2,500", "$2,500"]);
    let (decision, why) = (Decision::Abort, Why::NoAnswer(N2));
    assert!(has_note(query, &Note::Verdict { tx: T1, decision, why }));
    // The credit is sent at 45 ms and times out 300 ms later. The fsync of ABORT takes another 10
    // ms. Node 2 restarts at 1 s.
    assert_eq!(time_of(&trace, "decides-abort"), 355_000);
    assert_eq!(time_of(&trace, "compensates"), 465_000);
    assert!(time_of(&trace, "cancels-step") > 1_000_000);
    assert_no_violations(&trace);
}

#[test]
fn claim_13_the_crash_that_blocks_two_phase_commit_locks_nothing() {
    let blocked = run(link("blocked"));
    assert_violated(&blocked, TERMINATION);
    let saga = run(link("saga-same-crash"));
    for node in [N1, N2] {
        assert_ne!(row(&blocked, node, words::LOCKED).as_deref(), Some("no"));
        assert_eq!(row(&saga, node, words::LOCKED).as_deref(), Some("no"));
    }
    assert_eq!(balances(&saga), ["$1,500", "$2,500"], "the credit waits for the coordinator");
    let query = link("saga-goes-on");
    let trace = run(query);
    assert_eq!(balances(&trace), ["$1,500", "$3,500"]);
    assert!(has_note(query, &Note::Recovered { open: 1 }));
    assert_no_violations(&trace);
}

/// The coordinator crashes permanently after the debit. The half-done transfer is not reported as
/// atomic, and the page shows where the money is.
#[test]
fn a_saga_that_stays_half_done_says_so() {
    for query in [link("saga-same-crash"), "protocol=saga&do=28.271ms.crash.C"] {
        let trace = run(query);
        let unjudged = VerdictStatus::Unjudged;
        assert_eq!(*verdict_status(&trace, ATOMIC), unjudged(open::half_done(TRANSFER)), "{query}");
        assert_eq!(
            *verdict_status(&trace, MONEY),
            unjudged(open::in_transit(TRANSFER, 1_000)),
            "{query}"
        );
        assert_eq!(
            assert_violated(&trace, RESOLVED),
            broken::half_done(TRANSFER, N1, N2),
            "{query}"
        );
        assert_eq!(promised(&trace, RESOLVED), Err(unless::STAYS_HALF_DONE.to_string()));
        assert!(trace.verdicts.iter().all(|verdict| verdict.name != TERMINATION));
        let expected = wording::saga::in_transit(TRANSFER, 1_000, 0);
        let crash = part_text(&trace, "crash").expect("the coordinator crashes");
        assert!(crash.ends_with(&expected), "{query}: {crash}");
        let shown = |at: u32| match trace.state_queries().card(at, N1).picture {
            Some(Picture::Money { change, .. }) => change,
            other => panic!("{other:?}"),
        };
        assert_eq!(shown(trace.last()), Some(words::in_transit(1_000)), "{query}");
    }
    // The debit request to Node 1 is still in flight when the coordinator crashes.
    let later = run("protocol=saga&latency=constant&do=20ms.crash.C");
    assert_eq!(part_text(&later, "step"), Some(wording::saga::step(N1, TRANSFER, 1_000, true)));
    // Every step is done, but Node 2 has not received the release of its credit.
    let pending = run("protocol=saga&latency=constant&do=80ms.crash.C");
    assert_eq!(assert_violated(&pending, RESOLVED), broken::pending(TRANSFER, N2, 1_000));
    assert_holds(&pending, ATOMIC);
    assert_holds(&pending, MONEY);
    // Once the coordinator restarts, all three guarantees hold.
    let restarted = run(link("saga-goes-on"));
    for guarantee in [ATOMIC, MONEY, RESOLVED] {
        assert_holds(&restarted, guarantee);
    }
}

/// Node 2 applies its credit, but its reply is lost and it crashes. Node 1's debit is compensated
/// without waiting for Node 2, so the money is in both accounts until Node 2 is back.
#[test]
fn a_compensation_does_not_wait_for_another() {
    let trace = run("protocol=saga&latency=constant&do=0.drop.N2-C.1~70ms.crash.N2");
    assert_eq!(balances(&trace), ["$2,500", "$3,500"]);
    assert_eq!(
        *verdict_status(&trace, MONEY),
        VerdictStatus::Unjudged(open::in_transit(TRANSFER, -1_000)),
        "Node 2 has to undo its step, too"
    );
}

/// The end of an audit is not narrated as the end of the transfer.
#[test]
fn only_the_end_of_a_transfer_is_narrated() {
    let trace = run(link("saga-audit"));
    assert_eq!(
        part_text(&trace, "end"),
        Some(wording::saga::end(TRANSFER, SagaEnding::Finished, (5_000, 5_000), 0))
    );
    let part = trace.parts.iter().find(|part| part.name == "end").expect("listed");
    let audited = (0..=trace.last())
        .find(|at| trace.record(*at).notes.iter().any(|note| note.fact_id == "adds-up"));
    assert!(part.trigger_event > audited, "{:?} and {audited:?}", part.trigger_event);
    for protocol in ["basic", "none", "saga"] {
        let audit = run(&format!("protocol={protocol}&skip=all&do=5ms.audit.C"));
        assert_eq!(part_text(&audit, "end"), None, "{protocol}");
        // The note's text starts with the sum, so that the sum stays visible in a narrow event
        // list.
        let mut notes = audit.records.iter().flat_map(|record| &record.notes);
        let sum = notes.find(|note| note.fact_id == "adds-up").expect("a sum");
        assert!(sum.text.ends_with("$5,000."), "{}", sum.text);
    }
}

#[test]
fn claim_13_a_step_that_is_rejected_undoes_the_others() {
    let query = link("saga-rejected");
    let trace = run(query);
    assert_eq!(balances(&trace), ["$4,500", "$2,500", "$500"]);
    let (decision, why) = (Decision::Abort, Why::Rejected(NodeId(3)));
    assert!(has_note(query, &Note::Verdict { tx: T2, decision, why }));
    // Two-phase commit reaches the same balances without a debit that must be undone.
    let votes = run(&query.replace("protocol=saga&", ""));
    assert_eq!(balances(&votes), balances(&trace));
    // If the first step is rejected, there is nothing to undo.
    let first = run("protocol=saga&amount=3000&latency=constant");
    assert_eq!((first.costs.messages, first.costs.forced_writes), (2, 3));
    for trace in [trace, votes, first] {
        assert_no_violations(&trace);
    }
}

#[test]
fn claim_14_other_transactions_see_a_half_done_saga() {
    let audit = run(link("saga-audit"));
    assert_eq!(metric(&audit, "audit"), Some(4_000.0));
    assert_eq!(metric(&audit, "money"), Some(5_000.0), "nothing is lost");
    assert_eq!(assert_violated(&audit, ISOLATED), broken::audit(4_000, 5_000));
    let seen = run(link("saga-seen"));
    assert_eq!(balances(&seen), ["$2,500", "$2,500"], "$2,000 could have been paid");
    assert_eq!(assert_violated(&seen, ISOLATED), broken::isolated(N1, "Transfer 1", SECOND));
    // For comparison, two-phase commit makes the audit wait for the locks, so it finds the correct
    // total.
    let locked = run("latency=constant&do=30ms.audit.C");
    assert_holds(&locked, ISOLATED);
    assert_eq!(promised(&locked, ISOLATED), Ok(()));
    assert_eq!(metric(&locked, "audit"), Some(5_000.0));
    for trace in [audit, seen, locked] {
        assert_no_violations(&trace);
    }
}

#[test]
fn claim_14_pending_money_cannot_be_spent() {
    let kept = run(link("saga-pending"));
    assert_eq!(balances(&kept), ["$2,500"; 3]);
    assert_no_violations(&kept);
    let spent = run(link("pending"));
    assert_eq!(assert_violated(&spent, OVERDRAFT), broken::overdraft(N2, -400));
    assert_holds(&spent, MONEY);
    let twice = run(link("undo-once"));
    assert_eq!(assert_violated(&twice, MONEY), broken::wrong_total(6_000, 5_000));
}

/// The compensation overtakes the credit, which the network holds back, so the credit is never
/// applied.
#[test]
fn a_step_that_comes_after_its_compensation_is_not_done() {
    let query = "protocol=saga&latency=constant&do=0.hold.C-N2.1~0.drop.C-N2.2~0.drop.C-N2.3~\
                 900ms.deliver.C-N2.1";
    let trace = run(query);
    assert_eq!(balances(&trace), ["$2,500", "$2,500"]);
    let refusals = sent(query, |it| *it == Message::Refused { tx: T1 });
    assert!(!refusals.is_empty(), "a late CREDIT is answered");
    assert_no_violations(&trace);
}

/// A coordinator that has decided to compensate does so again after a crash, and never decides both
/// ways.
#[test]
fn the_outcome_of_a_saga_survives_a_crash() {
    let (mut done, mut undone) = (0, 0);
    for at in (1..60).map(|step| step * 8) {
        for base in ["participants=3&", "do=50ms.crash.N2~1s.restart.N2&"] {
            let crash = format!("{at}ms.crash.C~{}ms.restart.C", at + 150);
            let query = match base.split_once("do=") {
                Some((_, interventions)) => {
                    format!("do={}~{crash}", interventions.trim_end_matches('&'))
                }
                None => format!("{base}do={crash}"),
            };
            let query = format!("protocol=saga&latency=constant&{query}");
            let trace = run(&query);
            assert_no_violations(&trace);
            match metric(&trace, "committed") {
                Some(1.0) => done += 1,
                _ => undone += 1,
            }
            let verdicts = super::verdicts(&query);
            let mut decisions = verdicts.iter().map(|(_, decision, _)| *decision);
            let first = decisions.next();
            assert!(decisions.all(|other| Some(other) == first), "{query}: {verdicts:?}");
        }
    }
    assert!(done > 50 && undone > 20, "{done} done, {undone} undone");
}

/// Under crashes, partitions, and lost and duplicated messages, the guarantees hold. Once the
/// coordinator has no open transfer, every dollar is in an account and spendable.
#[test]
fn money_is_back_when_every_compensation_is_done() {
    let (mut settled, mut undone) = (0, 0);
    for number in 0..effort::cases(500) {
        let query = chaos_query("saga", number);
        assert_no_violations(&run(&query));
        let mut end = None;
        moments::<TwoPhaseCommit>(&query, |now| {
            let undoes =
                |(_, note): (NodeId, &Note)| note.describe(now.protocol).fact == "compensates";
            undone += u32::from(now.notes().any(undoes));
            let coordinator = now.world.node(COORDINATOR).coordinator().expect("the coordinator");
            let banks = now.protocol.banks().filter_map(|id| now.world.node(id).bank());
            let banks: Vec<_> = banks.collect();
            let sum: i64 = banks.iter().map(|bank| now.protocol.spendable_balance(bank)).sum();
            end = Some((
                coordinator.transactions.is_empty(),
                sum,
                banks.len() as i64 * now.protocol.balance,
            ));
        });
        let (is_over, sum, opening) = end.expect("a run has events");
        if is_over {
            assert_eq!(sum, opening, "{query}");
            settled += 1;
        }
    }
    assert!(
        settled > effort::minimum(400) && undone > effort::minimum(100),
        "{settled} settled, {undone} steps undone"
    );
}

/// The participants' logs record a saga's steps and compensations.
#[test]
fn logs_record_steps_and_compensations() {
    let label = |change: i64| Record::Compensated { tx: T1, change }.to_string();
    assert_eq!([label(5), label(0)], ["COMPENSATED T1", "CANCELLED T1"]);
    let trace = run(link("saga-turns-back"));
    assert_eq!(row(&trace, N1, words::LOG).as_deref(), Some("DEBIT T1, COMPENSATED T1"));
    assert_eq!(row(&trace, N2, words::LOG).as_deref(), Some("CANCELLED T1"));
}
