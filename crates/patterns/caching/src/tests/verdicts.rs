//! Tests the guarantees about answers and leases, and that only its cause excuses a violation.

use super::run;
use crate::Caching;
use crate::checks::guarantees::{ANSWERED, BOUNDED, ONE_FILL};
use crate::engine::algorithm::RULES;

const HOLDER_CRASHES: &str = "100ms.read.A~150ms.crash.A~200ms.restart.A~1s.read.B~10s.read.B";

fn excuse(interventions: &str, guarantee: &str) -> Option<String> {
    testing::excuse::<Caching>(&format!("skip=all&do={interventions}"), guarantee)
}

#[test]
fn a_lease_that_never_expires_breaks_the_promise_of_an_answer() {
    let crash = run(HOLDER_CRASHES).with("leases=on");
    crash.breaks(&[]).metrics(&[("failed_reads", 1)]);
    crash.with("off=lease-expiry").breaks(&[ANSWERED]).metrics(&[("failed_reads", 3)]);
    for other in ["", "~500ms.crash.D", "~2s.pause.B~6s.resume.B", "~0.clock.B.0s,1000%"] {
        let interventions = format!("{HOLDER_CRASHES}{other}&leases=on&off=lease-expiry");
        assert_eq!(excuse(&interventions, ANSWERED), None, "{other}");
    }
}

#[test]
fn a_timeout_is_excused_by_what_its_read_waited_for() {
    let crowd = "100ms.rush.A.20~100ms.rush.B.20";
    for (interventions, cause) in [
        ("0.crash.D~100ms.read.A&leases=on&off=lease-expiry", "was down"),
        ("0.pause.D~100ms.read.A&cache=off", "was paused"),
        ("0.drop.A-D.1~100ms.read.A", "lost or delayed"),
        ("0.clock.A.0s,1000%~100ms.rush.A.8", "fast clock"),
        (crowd, "in line"),
        ("100ms.read.B~150ms.pause.B", "stays paused"),
    ] {
        let why = excuse(interventions, ANSWERED);
        assert!(why.as_ref().is_some_and(|it| it.contains(cause)), "{interventions}: {why:?}");
    }
    run(crowd).with("leases=on").breaks(&[]);
    assert_eq!(excuse(&format!("{crowd}&leases=on&off=wait"), ANSWERED), None);
}

#[test]
fn one_valid_lease_does_not_mean_one_open_query() {
    run("0.pause.D~100ms.read.A~1.2s.read.B~2.3s.read.A~2.5s.resume.D&leases=on")
        .count("leased", 3)
        .count("lease-expired", 2)
        .breaks(&[]);
    run("100ms.read.A~110ms.write.B.30~150ms.read.B&leases=on")
        .count("leased", 2)
        .count("revoked", 1)
        .breaks(&[]);
    let duplicate = run("0.dup.A-C.1~100ms.read.A");
    duplicate.count("missed", 2).breaks(&[ONE_FILL]);
    duplicate.with("leases=on").breaks(&[]);
}

#[test]
fn a_miss_can_outlive_its_token_unless_the_cache_checks_it() {
    for interventions in [
        "200ms.read.B~210ms.write.A.25~250ms.read.A",
        "0.delay.A-C.2.500ms~100ms.read.A~300ms.write.B.30~400ms.read.B",
        "0.delay.A-C.2.2s~100ms.read.A~1.5s.read.B",
        "0.pause.D~100ms.read.A~1.2s.read.B~1.5s.resume.D",
        "100ms.read.A~130ms.crash.C~140ms.restart.C~150ms.read.B",
    ] {
        run(interventions).count("stored", 2);
        assert!(excuse(interventions, ONE_FILL).is_some(), "{interventions}");
        assert_eq!(excuse(&format!("{interventions}&leases=on&off=check-token"), ONE_FILL), None);
        run(interventions).with("leases=on").count("stored", 1).breaks(&[]);
    }
}

#[test]
fn a_repeated_or_abandoned_fill_is_no_stampede() {
    run("0.dup.A-C.2~100ms.read.A").count("stored", 2).breaks(&[]);
    run("100ms.read.A~150ms.crash.A~2s.read.B").count("missed", 2).breaks(&[]);
}

#[test]
fn a_fault_excuses_only_the_staleness_that_it_adds() {
    let sale = "100ms.read.A~400ms.write.B.30~8s.read.B&on_write=nothing";
    for (faults, settings, is_excused) in [
        ("1ms.pause.C~2ms.resume.C~0.delay.A-C.2.7s", "leases=on&off=lease-expiry", false),
        ("7.2s.pause.C~7.3s.resume.C~0.delay.A-C.2.7s", "leases=on&off=check-token", false),
        ("0.delay.A-C.2.1500ms", "off=expire&ttl=500ms", false),
        ("200ms.pause.C~7s.resume.C", "leases=on", true),
        ("200ms.pause.C~7s.resume.C", "leases=on&off=lease-expiry", true),
    ] {
        let interventions = format!("{faults}~{sale}&{settings}");
        assert_eq!(excuse(&interventions, BOUNDED).is_some(), is_excused, "{interventions}");
    }
}

#[test]
fn a_fault_excuses_a_violation_only_if_it_is_the_cause() {
    claims::check_excuses::<Caching>(&RULES, 3_000);
}
