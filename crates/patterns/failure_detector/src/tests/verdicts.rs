//! Tests which runs of the monitor and of SWIM leave a guarantee open, and that a harmless change
//! to the monitor's clock excuses nothing.

use crate::FailureDetector;
use crate::checks::guarantees::{ACCURATE, SERVED};
use crate::checks::swim::guarantees::{LEARN, REUNITED, SOON};
use crate::engine::algorithm::RULES;
use crate::run::Trace;
use testing::{assert_holds, assert_not_judged, rules};

fn run(query: &str) -> Trace {
    testing::run::<FailureDetector>(query)
}

fn swim(faults: &str) -> Trace {
    run(&format!("detector=swim&members=3&skip=all&do={faults}"))
}

#[test]
fn clients_without_answers_do_not_count_as_served() {
    for (faults, role) in [("5s.crash.G", "gateway"), ("5s.crash.S1~30s.crash.B", "standby")] {
        let why = assert_not_judged(&run(&format!("skip=all&do={faults}")), SERVED);
        assert!(why.contains(role), "{why}");
    }
    assert_holds(&run("skip=all&do=5s.crash.B"), SERVED);
}

#[test]
fn a_member_that_cannot_learn_of_a_crash_leaves_it_open() {
    assert_not_judged(&swim("2s.pause.M1~3s.crash.M3"), LEARN);
    assert_not_judged(&swim("3s.crash.M1~3s.crash.M2~3s.crash.M3"), LEARN);
    assert_not_judged(&swim("1s.clock.M1.0,10%~2s.split.M1~3s.crash.M3"), LEARN);
    assert_holds(&swim("3s.crash.M3"), LEARN);
}

#[test]
fn a_death_that_is_never_declared_has_not_spread() {
    assert_not_judged(&swim("3s.crash.M3~3.1s.restart.M3"), SOON);
}

#[test]
fn members_that_are_all_cut_off_are_not_reunited() {
    assert_not_judged(&swim("2s.split.M1.M2.M3"), REUNITED);
}

#[test]
fn a_harmless_clock_change_excuses_no_broken_rule() {
    rules::no_rule_is_excused_by::<FailureDetector>(
        &RULES,
        "1us.clock.M.1us,100%~5us.clock.M.0,100%",
    );
}

#[test]
fn a_reason_names_the_setting_that_causes_the_violation() {
    for (query, guarantee, cause) in [
        ("model=timeout&timeout=500ms", ACCURATE, "timeout"),
        ("phi=0.5", ACCURATE, "threshold"),
        ("detector=swim&members=4&gossip=0", SOON, "pass news on"),
        ("detector=swim&members=4&off=new-instance", REUNITED, "cannot return"),
        ("detector=swim&members=4&off=look-again", REUNITED, "never ping"),
    ] {
        let trace = run(query);
        let verdict = trace.verdicts.iter().find(|it| it.name == guarantee).expect("a verdict");
        let reason = verdict.promised.as_ref().expect_err("it is not guaranteed");
        assert!(reason.contains(cause), "{query}: {reason}");
    }
}

#[test]
fn a_restart_without_failover_waits_for_no_gateway() {
    let why = assert_not_judged(&run("action=restart&skip=all&do=5s.crash.S1"), SERVED);
    assert!(why.contains("new instance"), "{why}");
}
