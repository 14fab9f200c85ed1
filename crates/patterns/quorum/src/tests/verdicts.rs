//! Tests which runs break a guarantee or leave it open, and which clocks excuse a stale read.

use super::{run, run_experiment};
use crate::Quorum;
use crate::checks::guarantees::{ANSWERED, COMPLETE, CONVERGED, DURABLE, FRESH, LINEARIZABLE};
use crate::engine::algorithm::RULES;
use lesson::run::digest::{DigestMatch, compare};
use testing::{assert_holds, assert_not_judged, assert_violated, excuse, rules};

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
    assert_eq!(compare("f35-5W9do45QWhTqmkG5sOs1BId_Lnh4dygtgeTl0l5", &trace), DigestMatch::Same);
}

#[test]
fn a_copy_in_memory_is_not_on_disk() {
    for crashes in ["", "~60ms.crash.A~60ms.crash.B~60ms.crash.C~60ms.crash.D~60ms.crash.E"] {
        let query = format!("skip=all&do=5ms.write.A.penicillin{crashes}");
        assert_holds(&run(&query), DURABLE);
        assert_violated(&run(&format!("{query}&mistake=forgetful")), DURABLE);
    }
}

#[test]
fn no_read_of_siblings_is_linearizable() {
    for id in ["siblings", "add-siblings"] {
        assert_violated(&run_experiment(id), LINEARIZABLE);
    }
    let in_turn = "5ms.add.A.history.asthma~40ms.add.B.lab.anemia~80ms.read.C";
    assert_holds(&run(&format!("{THREE}&conflict=siblings&do={in_turn}")), LINEARIZABLE);
}

#[test]
fn a_write_is_not_mistaken_for_another_with_its_version() {
    // In the second run, Clinic B has replaced the first write before its version is used again.
    for between in ["", "0.drop.B-A.2~25ms.write.B.iodine~"] {
        let query = format!(
            "{THREE}&conflict=siblings&do=0.drop.A-A.1~5ms.write.A.penicillin~{between}\
             50ms.write.A.latex~90ms.crash.A~100ms.read.C"
        );
        let reused = run(&format!("{query}&off=number-once"));
        for guarantee in [FRESH, DURABLE] {
            assert_holds(&run(&query), guarantee);
            assert_violated(&reused, guarantee);
        }
        assert_violated(&reused, LINEARIZABLE);
    }
}

#[test]
fn an_earlier_write_replaces_no_entry_on_purpose() {
    let query = "n=2&r=1&w=1&latency=constant&skip=all&do=0.clock.A.5s,100%~0.split.A~\
                 5ms.write.A.latex~50ms.add.B.lab.anemia~100ms.read.A";
    assert_violated(&run(query), COMPLETE);
}

#[test]
fn a_clinic_that_stays_paused_never_answers() {
    let query = format!("{THREE}&anti_entropy=40ms&do=100ms.read.A~101ms.pause.A");
    assert_violated(&run(&query), ANSWERED);
    assert!(excuse::<Quorum>(&query, ANSWERED).is_some());
    assert_holds(&run(&format!("{query}~1s.resume.A")), ANSWERED);
}
