//! Tests which runs leave a guarantee open, and which clocks excuse a stale read.

use super::run;
use crate::Quorum;
use crate::checks::guarantees::{ANSWERED, CONVERGED, FRESH, LINEARIZABLE};
use crate::engine::algorithm::RULES;
use crate::run::digest::{DigestMatch, compare};
use testing::{assert_holds, assert_not_judged, excuse, rules};

const THREE: &str = "n=3&r=2&w=2&latency=constant&skip=all";

#[test]
fn different_copies_that_cannot_be_exchanged_are_not_judged() {
    let converged = |faults: &str| run(&format!("{THREE}&do=100ms.write.A.latex~{faults}"));
    assert!(assert_not_judged(&converged("0.split.C"), CONVERGED).contains("Clinic C"));
    assert_not_judged(&converged("0.crash.B~0.crash.C"), CONVERGED);
    assert_holds(&converged("0.crash.C"), CONVERGED);
    assert_holds(&converged("1s.split.C"), CONVERGED);
}

#[test]
fn a_request_that_a_crash_leaves_unanswered_is_not_judged() {
    for restart in ["", "~200ms.restart.A"] {
        let trace = run(&format!("{THREE}&do=100ms.read.A~101ms.crash.A{restart}"));
        assert!(assert_not_judged(&trace, ANSWERED).contains("Clinic A crashed"));
    }
}

#[test]
fn the_excuse_names_the_clock_that_reordered_the_writes() {
    // Clinic A's clock is wrong first, but Clinic B's makes its write beat the later one of C.
    let query = format!(
        "{THREE}&do=0.clock.A.-1ms,100%~0.clock.B.5s,100%~0.cut.B-C~100ms.write.A.nuts~\
         500ms.write.B.latex~1s.write.C.aspirin~2s.read.A"
    );
    assert!(excuse::<Quorum>(&query, FRESH).is_some_and(|why| why.contains("Clinic B")));
}

#[test]
fn a_harmless_clock_excuses_no_broken_rule() {
    rules::no_rule_is_excused_by::<Quorum>(&RULES, "0.clock.A.1us,100%");
}

#[test]
fn a_write_counts_if_its_clinic_crashes_while_sending_it() {
    let trace = run("write_back=on&skip=all&do=2ms.write.B.latex~4ms.crash.B.3~18ms.read.E");
    assert_holds(&trace, LINEARIZABLE);
    assert_eq!(compare("f35-5W9do45QWhTqmkG5sOs1BId_Lnh4dygtgeTl0l5", &trace), DigestMatch::Yes);
}
