//! Tests that verdicts and metrics agree with what a run did, and that a changed clock excuses only
//! the violations that it causes.

use super::{metric, run, run_experiment};
use crate::Federation;
use crate::checks::guarantees::{
    BOUND, EQUAL, FORWARD, FRESH, MISSING_REPORTED, TRACED, TRIED, WHOLE,
};
use crate::engine::algorithm::RULES;
use lesson::run::trace::{Trace, VerdictStatus};
use testing::{assert_holds, assert_violated, excuse, promised, rules, verdict_status};

fn scripted(settings: &str, interventions: &str) -> Trace {
    run(&format!("{settings}&latency=constant&skip=all&do={interventions}"))
}

#[test]
fn a_source_whose_clock_is_ahead_excuses_the_time_of_its_rows() {
    let query = "replicas=1&skip=all&do=0.clock.FA1.60s,100%~1s.ask.M";
    assert!(excuse::<Federation>(query, TRACED).is_some());
}

#[test]
fn the_clock_of_the_manager_excuses_no_broken_rule() {
    rules::no_rule_is_excused_by::<Federation>(&RULES, "0.clock.M.1s,100%");
}

#[test]
fn rows_that_were_never_asked_for_are_missing() {
    let trace = run_experiment("prove-first");
    assert!(assert_violated(&trace, MISSING_REPORTED).contains("Feed A"));
    assert_eq!(metric(&trace, "partial"), 1.0);
}

#[test]
fn a_stale_catalog_makes_a_result_wrong_only_by_hiding_rows() {
    for query in ["client=1", "client=2", "query=sectors", "query=limits", "query=movers"] {
        for join in ["bind", "hash"] {
            let settings = format!("mistake=prune&catalog=stale&rows=40&{query}&join={join}");
            let trace = scripted(&settings, "100ms.ask.M");
            let holds = |id| *verdict_status(&trace, id) == VerdictStatus::Held;
            assert_eq!(holds(MISSING_REPORTED), holds(EQUAL), "{settings}");
        }
    }
}

#[test]
fn a_result_with_too_many_rows_lacks_none() {
    let settings = "mistake=prune&catalog=stale&off=limit-again&query=largest&sources=5";
    let trace = scripted(settings, "2s.ask.M");
    assert_violated(&trace, EQUAL);
    assert_holds(&trace, MISSING_REPORTED);
}

#[test]
fn age_does_not_depend_on_the_time_that_a_source_claims() {
    let asks = "2s.ask.M~3.5s.ask.M";
    let trace = scripted("off=time-at-source&freshness=2s&cache=10s", asks);
    assert!(assert_violated(&trace, BOUND).contains("3.1"));
    assert_eq!(metric(&trace, "age_ms"), metric(&scripted("cache=10s", asks), "age_ms"));
    let old = scripted("off=time-at-source&freshness=1s&moment=common", "6s.ask.M");
    assert_eq!(*verdict_status(&old, WHOLE), VerdictStatus::NeverReached);
}

#[test]
fn every_read_is_compared_with_the_bound() {
    for settings in ["freshness=1s&moment=common", "freshness=1s&centralised=on"] {
        let trace = scripted(settings, "11s.ask.M");
        assert_violated(&trace, FRESH);
        assert!(promised(&trace, FRESH).is_err(), "{settings}");
    }
    let behind = scripted("freshness=10s&moment=common&off=reject-old", "2s.cut.FB1-FB2~6s.ask.M");
    assert_holds(&behind, FRESH);
}

#[test]
fn the_central_copy_has_to_try_every_replica_too() {
    let interventions = "9s.crash.FB2~11s.ask.M";
    assert_violated(&scripted("centralised=on&off=next-replica", interventions), TRIED);
    assert_holds(&scripted("centralised=on", interventions), TRIED);
}

#[test]
fn a_later_timestamp_does_not_make_old_prices_newer() {
    let interventions = "0.clock.FB1.60s,100%~0.delay.FB1-FB2.1.3s~2s.clock.FB1.0,100%~5s.ask.M";
    let trace = scripted("replicas=2", interventions);
    assert_violated(&trace, FORWARD);
    assert!(promised(&trace, FORWARD).is_err());
}

#[test]
fn metrics_count_what_results_are_and_not_what_they_claim() {
    let moments = run_experiment("one-moment");
    assert!(metric(&moments, "one_moment") < metric(&moments, "answered"));
    let repeated = scripted("replicas=1", "0.drop.E-M.1~1s.crash.FB1~2s.ask.M");
    assert_eq!(["answered", "partial"].map(|it| metric(&repeated, it)), [1.0, 1.0]);
}
