//! Tests that the verdicts of the monitor and of SWIM agree with what a run did, which runs leave a
//! guarantee open, and that a harmless change to the monitor's clock excuses nothing.

use std::assert_matches;

use crate::FailureDetector;
use crate::checks::guarantees::{
    ACCURATE, AWAKE, COMPLETE, GUARANTEES, LATEST, PROGRESS, RESET, RISES, SERVED,
};
use crate::checks::swim::guarantees::{
    FORWARD, HASTY, LEARN, LIVE, LIVES, REUNITED, SOON, TIME, WAIT,
};
use crate::engine::algorithm::RULES;
use lesson::run::trace::{Trace, VerdictStatus};
use testing::{
    assert_holds, assert_not_judged, assert_violated, metric, promised, rules, verdict_status,
};

fn run(query: &str) -> Trace {
    testing::run::<FailureDetector>(query)
}

fn one_service(settings: &str) -> Trace {
    run(&format!("services=1&workload=empty&{settings}"))
}

fn four_members(settings: &str) -> Trace {
    run(&format!("detector=swim&members=4&skip=all&{settings}"))
}

fn swim(faults: &str) -> Trace {
    run(&format!("detector=swim&members=3&skip=all&do={faults}"))
}

#[test]
fn clients_without_answers_do_not_count_as_served() {
    let why = assert_not_judged(&run("skip=all&do=5s.crash.S1~30s.crash.B"), SERVED);
    assert!(why.contains("standby"), "{why}");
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
fn an_instance_that_can_never_start_serves_no_clients() {
    let trace = run("workload=empty&action=restart&do=3.7s.crash.S2");
    assert_violated(&trace, SERVED);
    assert!(promised(&trace, SERVED).is_err());
    assert_holds(&one_service("action=restart&do=3.7s.stop.S1"), SERVED);
}

#[test]
fn a_lasting_fault_breaks_and_excuses_what_it_blocks() {
    for (faults, guarantee, cause) in [
        ("2s.crash.G", SERVED, "gateway is not running"),
        ("1s.cut.M-G~2s.crash.S1", SERVED, "monitor cannot reach the gateway"),
        ("1s.cut.B-G~1s.crash.O~2s.stop.S1", SERVED, "standby cannot reach the gateway"),
        ("2s.cut.S1-M~9s.crash.B", SERVED, "Service 1 cannot reach the monitor"),
        ("1s.crash.M~2s.stop.S1", SERVED, "monitor is not running"),
        ("1s.crash.M~2s.stop.S1", COMPLETE, "monitor is not running"),
    ] {
        let trace = one_service(&format!("do={faults}"));
        assert_violated(&trace, guarantee);
        assert!(promised(&trace, guarantee).is_err_and(|why| why.contains(cause)), "{faults}");
    }
}

#[test]
fn a_broken_rule_that_strands_clients_has_no_excuse() {
    for settings in [
        "off=first-heartbeat&do=100ms.stop.S1",
        "off=repeat-orders&do=0.drop.M-G.1~1s.crash.O~2s.stop.S1",
    ] {
        let trace = one_service(settings);
        assert_violated(&trace, SERVED);
        assert_eq!(promised(&trace, SERVED), Ok(()), "{settings}");
    }
}

#[test]
fn a_pause_of_the_monitor_is_blamed_only_if_it_is_the_cause() {
    assert_violated(&one_service("off=own-pause&do=5s.pause.M~10s.resume.M"), AWAKE);
    assert_holds(&one_service("off=own-pause&do=5s.stop.S1~5.2s.freeze.M.5000"), AWAKE);
    let jump = one_service("off=own-pause&do=5s.clock.M.10s,100%");
    assert_violated(&jump, ACCURATE);
    assert_holds(&jump, AWAKE);
}

#[test]
fn a_late_order_is_judged_although_confirmations_are_lost() {
    let faults = "do=0.cut.G-M~0.drop.M-O.1~0.delay.M-G.1.10s~2s.stop.S1";
    assert_violated(&one_service(&format!("off=latest-order&{faults}")), LATEST);
    assert_holds(&one_service(faults), LATEST);
}

#[test]
fn a_crash_is_found_only_by_a_suspicion_that_still_stands() {
    let suspected = "action=alert&do=2s.cut.S1-M";
    let status = one_service(&format!("{suspected}~9s.crash.S1"));
    assert_matches!(verdict_status(&status, PROGRESS), VerdictStatus::Reached(_));
    let forgotten = one_service(&format!("{suspected}~8s.crash.M~9s.stop.S1"));
    assert_eq!(*verdict_status(&forgotten, PROGRESS), VerdictStatus::NeverReached);
    let twice = one_service(&format!("{suspected}~9s.stop.S1~10s.restore.S1~20s.stop.S1"));
    assert_eq!(metric(&twice, "detected"), Some(2.0));
}

/// No setting allows so low a threshold.
#[test]
fn a_heartbeat_that_leaves_phi_at_the_alert_threshold_is_rejected() {
    let reset = GUARANTEES.checks_in_order(&[RESET]).remove(0);
    let mut is_rejected = false;
    testing::moments::<FailureDetector>("services=1&workload=empty", |now| {
        assert_eq!((reset.holds)(now.protocol, now.world), Ok(()));
        let oversensitive = FailureDetector { alert: 0, ..now.protocol.clone() };
        is_rejected |= (reset.holds)(&oversensitive, now.world).is_err();
    });
    assert!(is_rejected);
}

#[test]
fn a_detector_is_not_judged_by_a_concept_that_it_lacks() {
    let timeout = one_service("model=timeout");
    for guarantee in [RISES, RESET] {
        assert_not_judged(&timeout, guarantee);
    }
    let all_to_all = four_members("probe=everybody&do=1s.crash.M4~7s.restart.M4");
    for guarantee in [FORWARD, LIVES, TIME, WAIT] {
        assert_not_judged(&all_to_all, guarantee);
    }
}

#[test]
fn news_does_not_wait_for_a_member_that_has_left() {
    for faults in ["1s.leave.M4~5s.crash.M3", "1s.leave.M4~5s.crash.M3~30s.join.M4"] {
        let trace = four_members(&format!("do={faults}"));
        assert_holds(&trace, SOON);
        assert!(metric(&trace, "known").is_some(), "{faults}");
    }
}

#[test]
fn the_news_of_every_crash_has_to_arrive_in_time() {
    let first = "suspicion=1&do=1s.crash.M4";
    assert_holds(&four_members(first), SOON);
    for end in ["resume", "crash"] {
        let second = format!("{first}~10s.pause.M1~10s.crash.M3~25s.{end}.M1");
        assert_violated(&four_members(&second), SOON);
    }
}

#[test]
fn members_that_have_stopped_never_learn_of_a_crash() {
    let trace = four_members("periods=2&do=5s.crash.M4");
    assert_violated(&trace, LEARN);
    assert!(promised(&trace, LEARN).is_err());
}

#[test]
fn a_death_without_suspicion_leaves_no_time_to_refute() {
    let trace = four_members("suspicion=0&do=2s.pause.M3~5s.resume.M3");
    assert_violated(&trace, TIME);
    assert!(promised(&trace, TIME).is_err());
}

#[test]
fn a_member_that_has_returned_can_be_declared_dead_falsely() {
    for absence in ["1s.crash.M4~7s.restart.M4", "1s.leave.M4~7s.join.M4"] {
        let returned = format!("probe=everybody&do={absence}");
        assert_holds(&four_members(&returned), LIVE);
        assert_violated(&four_members(&format!("{returned}~10s.cut.M4-M1")), LIVE);
    }
}

#[test]
fn a_paused_member_may_suspect_one_that_has_crashed() {
    let faults = "do=1s.crash.M2~1s.crash.M3~1s.crash.M4~2.5s.pause.M1~9s.resume.M1";
    assert_holds(&four_members(&format!("off=blame-no-other&{faults}")), HASTY);
}

#[test]
fn a_short_pause_that_holds_up_the_ping_reqs_causes_a_suspicion() {
    let lost_ping = "detector=swim&members=3&periods=3&latency=constant&skip=all&do=0.drop.M3-M1.1";
    assert_eq!(metric(&run(lost_ping), "suspicions"), Some(0.0));
    let trace = run(&format!("{lost_ping}~380ms.pause.M3~1.5s.resume.M3"));
    assert_violated(&trace, HASTY);
    assert!(promised(&trace, HASTY).is_err());
    assert_holds(&run(&format!("{lost_ping}~380ms.pause.M3~3s.resume.M3")), HASTY);
}
