//! Regression tests for engine bugs in the released version. Each test checks that the affected run
//! is correct now.
//!
//! A link that was shared before a fix contains a digest (a hash) of the old, incorrect run. Each
//! test also checks that the lab reports such a link as coming from an earlier version, not as a
//! mismatch.

use std::assert_matches;

use super::{N1, N2, T1, applied, run, time_of};
use crate::checks::guarantees::{AGREEMENT, TERMINATION};
use crate::engine::record::Decision;
use lesson::run::digest::{DigestMatch, compare};
use testing::{assert_holds, assert_no_violations};

/// A run with five coordinators, which agree on the decision with Paxos. A majority accepts COMMIT:
/// the first coordinator, Node 5 and Node 6.
///
/// Node 6 has a slow disk, so it accepts ballot 2 before it sends its promise for ballot 1. That
/// promise must report the accepted COMMIT. Otherwise Node 3 proposes ABORT, and a later ballot
/// adopts that ABORT.
const HIDDEN_PROPOSAL: &str = "coordinators=5&latency=constant&do=0.drop.C-N3.1~0.drop.C-N4.1~\
    40ms.cut.C-N2~40ms.cut.N2-C,N5,N6~0.delay.N2-N3.1.175ms~0.drop.N2-N3.2~0.drop.N3-C.1~\
    0.drop.N3-N5.1~0.drop.N4-N3.2~0.drop.N4-N3.3~0.drop.N4-C.2~0.drop.N4-N5.2~500ms.disk.N6.90ms~\
    715ms.crash.N4~715ms.crash.N6";

#[test]
fn a_promise_reports_a_proposal_even_after_a_higher_ballot_was_accepted() {
    let trace = run(HIDDEN_PROPOSAL);
    assert_holds(&trace, AGREEMENT);
    assert_no_violations(&trace);
    let done =
        applied(HIDDEN_PROPOSAL).into_iter().map(|(who, tx, decision, _)| (who, tx, decision));
    assert_eq!(done.collect::<Vec<_>>(), [N1, N2].map(|who| (who, T1, Decision::Commit)));
    let old = "f161-maG0axnVrDFuVbPMCbaNCtZa-Gaf6tAqL43rYLWLuu8pLr2KRw_k5jMAYUKqB-5kDdWQ";
    assert_eq!(compare(old, &trace), DigestMatch::FromEarlierRelease(161));
}

#[test]
fn three_phase_commit_sends_early_when_the_setting_says_so() {
    let with = |more: &str| run(&format!("protocol=three-phase&latency=constant&{more}"));
    let (correct, early) = (with("mistake=none"), with("mistake=send-early"));
    assert_eq!(time_of(&early, "decides-commit") + 10_000, time_of(&correct, "decides-commit"));
    assert_eq!(early.digest(), with("off=commit-point").digest());
    let old = "f22-uCWJ333TBgXctZCi-UNr_9WEsp";
    assert_eq!(compare(old, &correct), DigestMatch::Same);
    assert_eq!(compare(old, &early), DigestMatch::FromEarlierRelease(22));
    assert_matches!(compare(old, &with("off=commit-point")), DigestMatch::DiffersBetween(..));
}

#[test]
fn a_run_waits_for_a_decision_that_is_still_in_flight() {
    let trace = run("latency=constant&do=0.delay.C-N1.2.9s~50ms.crash.C");
    assert_holds(&trace, TERMINATION);
    let old = "f40-ymgu3gi7YYxFguvUeSs3Y6Zja3ghNDKiIuwpmNUFhtMj";
    assert_eq!(compare(old, &trace), DigestMatch::FromEarlierRelease(40));
}
