//! Tests that a late or duplicated message never replaces a newer address, and that an interrupted
//! failover is reported. The digests are those of release 0.3.0.

use super::{replies, run};
use lesson::run::Trace;
use lesson::run::digest::{DigestMatch, compare};
use testing::{assert_no_violations, badges, times_of};

fn query(interventions: &str) -> String {
    format!("latency=constant&skip=all&do={interventions}")
}

/// Returns the address on Ana's phone at the end of the run.
fn on_phone(trace: &Trace) -> String {
    badges(trace).swap_remove(trace.node_by_code("Ana").expect("a user").index())
}

#[test]
fn a_duplicated_write_is_appended_once() {
    let query = query(
        "0.hold.Ana-A.1~100ms.save.Ana.elm~110ms.dup.Ana-A.1~200ms.save.Ana.pine~\
         300ms.reload.Ana.A~400ms.deliver.Ana-A.1~500ms.reload.Ana.A",
    );
    assert_eq!(replies(&query)[2..], ["Ana saw Pine", "Ana saw Pine"]);
    let trace = run(&query);
    assert_eq!(times_of(&trace, "appends").len(), 2);
    assert_eq!(
        compare("f30-qmiYG584-aSU4lj2GJFgp6sHEYfR1LTxvb", &trace),
        DigestMatch::FromEarlierRelease(30)
    );
}

#[test]
fn an_overtaken_write_is_ignored_even_after_failovers_and_a_restart() {
    let late = "0.hold.Ana-A.1~100ms.save.Ana.elm~3s.deliver.Ana-A.1~3.5s.reload.Ana.A";
    for between in [
        "200ms.save.Ana.pine",
        "200ms.save.Ana.pine~500ms.crash.A~600ms.restart.A",
        "150ms.crash.A~200ms.failover.M~300ms.save.Ana.pine~400ms.restart.A~2.5s.failover.M",
    ] {
        let query = query(&format!("{late}~{between}"));
        assert_eq!(replies(&query), ["Ana saved Pine", "Ana gave up", "Ana saw Pine"], "{query}");
        assert_eq!(times_of(&run(&query), "ignores-late-write").len(), 1, "{query}");
    }
}

#[test]
fn a_late_confirmation_does_not_replace_a_newer_address() {
    let trace = run(&query("0.delay.A-Ana.1.500ms~100ms.save.Ana.elm~200ms.save.Ana.pine"));
    assert_eq!((on_phone(&trace).as_str(), times_of(&trace, "confirmed").len()), ("Pine St", 2));
    assert_eq!(compare("f16-e3c3GGwLHjOq00G_LYe2", &trace), DigestMatch::FromEarlierRelease(16));
}

#[test]
fn a_late_confirmation_replaces_an_older_page() {
    let trace = run(&query("0.delay.A-Ana.1.500ms~100ms.save.Ana.elm~105ms.reload.Ana.B"));
    assert_eq!((on_phone(&trace).as_str(), times_of(&trace, "shown").len()), ("Elm St", 1));
}

#[test]
fn a_late_page_does_not_replace_an_address_that_was_saved_meanwhile() {
    let trace = run(&query("0.delay.B-Ana.1.500ms~100ms.save.Ana.elm~105ms.reload.Ana.B"));
    assert_eq!(on_phone(&trace), "Elm St");
    assert_no_violations(&trace);
}

#[test]
fn only_an_interrupted_failover_is_reported_at_the_restart() {
    for (crash, reports) in [("105ms", 1), ("200ms", 0)] {
        let trace = run(&query(&format!("100ms.failover.M~{crash}.crash.M~300ms.restart.M")));
        assert_eq!(times_of(&trace, "failover-interrupted").len(), reports, "{crash}");
    }
}
