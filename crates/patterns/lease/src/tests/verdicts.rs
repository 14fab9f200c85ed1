//! Tests that verdicts and metrics say what happened, and that clock drift excuses only the
//! violations that it causes.

use super::{observe_experiment, run};
use crate::Lease;
use crate::checks::guarantees::{COVERED, FRESH, HIGHEST, HOLDER, ONE, ORDER, TAKEOVER, TOKENS};
use crate::engine::algorithm::RULES;
use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;
use testing::{
    assert_holds, assert_not_judged, assert_violated, excuse, metric, rules, times_of,
    verdict_status,
};

#[test]
fn a_slow_clock_that_makes_two_holders_is_an_excuse() {
    assert!(excuse::<Lease>("skip=all&do=1s.clock.A.0,10%~1s.split.A", ONE).is_some());
}

#[test]
fn a_moment_of_drift_excuses_no_broken_rule() {
    rules::no_rule_is_excused_by::<Lease>(&RULES, "1us.clock.B.0,10%~2us.clock.B.0,100%");
}

/// Runs only the interventions of `query`, with constant delays.
fn timed(query: &str) -> Trace {
    run(&format!("latency=constant&skip=all&{query}"))
}

#[test]
fn without_leases_only_the_trades_are_judged() {
    let trace = run("coordination=none");
    for id in [ONE, COVERED, TOKENS, ORDER, HIGHEST, HOLDER] {
        assert_not_judged(&trace, id);
    }
    assert_violated(&trace, FRESH);
}

#[test]
fn an_expired_lease_does_not_allow_an_update() {
    assert_violated(&timed("off=step-down&do=1s.cut.A-L~6s.update.A.95"), HOLDER);
    assert_violated(&timed("off=check-first&do=1s.pause.A~1.5s.update.A.95~8s.resume.A"), HOLDER);
    assert_holds(&timed("off=step-down&work=1s&do=1s.cut.A-L~3s.update.A.95"), HOLDER);
}

#[test]
fn a_late_renewal_brings_back_an_old_token() {
    assert_violated(&observe_experiment("no-late-renewal"), TOKENS);
}

#[test]
fn a_store_without_fencing_has_seen_the_token_of_a_load() {
    let query = "fencing=off&do=1s.update.A.95~1.01s.pause.A";
    assert_violated(&timed(&format!("{query}~8s.resume.A")), HIGHEST);
    assert_holds(&timed(&format!("{query}~4s.resume.A")), HIGHEST);
    assert_holds(&timed(&format!("{query}~2s.cut.B-S~8s.resume.A")), HIGHEST);
}

#[test]
fn a_takeover_needs_a_holder_that_has_failed() {
    for (query, has_failed) in [
        ("do=1s.crash.A", true),
        ("do=1s.pause.A~8s.resume.A", true),
        ("off=step-down&do=30ms.cut.A-L", true),
        ("do=1s.release.A", false),
        ("off=one-at-a-time", false),
        ("mistake=no-wait&do=50ms.crash.B~1s.crash.L~1.5s.restart.L~1.6s.restart.B", false),
    ] {
        let trace = timed(query);
        assert!(times_of(&trace, "holds").len() > 1, "{query}");
        let is_reached = matches!(verdict_status(&trace, TAKEOVER), VerdictStatus::Reached(_));
        assert_eq!(is_reached, has_failed, "{query}");
    }
}

#[test]
fn the_margin_follows_every_clock_and_needs_its_rules() {
    let margin = |trace: &Trace| metric(trace, "margin_ms").map(f64::round);
    assert_eq!(margin(&observe_experiment("fast-coordinator")), Some(-359.0));
    assert_eq!(margin(&timed("do=1s.clock.B.0,60%")), Some(-500.0));
    for rule in ["count-from-request", "own-clock", "step-down"] {
        assert_eq!(margin(&timed(&format!("off={rule}"))), None, "{rule}");
    }
}

#[test]
fn the_time_without_a_holder_includes_a_second_failure() {
    let unavailable = |query| metric(&timed(query), "unavailable_ms");
    assert!(unavailable("do=1s.crash.A~6s.crash.B~26s.read.T1.A") >= Some(20_000.0));
    assert!(unavailable("do=1s.pause.A~6s.crash.B~26s.resume.A") >= Some(20_000.0));
}
