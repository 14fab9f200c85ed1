//! Tests claim 13: failover lowers the downtime that clients see in a year of faults.
//!
//! A run is limited to 20,000 events, which is a few hours of heartbeats, so the year is
//! extrapolated. Each kind of fault is run with several seeds, and its mean downtime is multiplied
//! by its yearly frequency. There is no downtime between faults.

use super::{mean, run};
use crate::checks::measures::nines;
use testing::metric;

const YEAR_S: f64 = 365.0 * 86_400.0;

/// The faults of a service, each as a description, its occurrences per year, and the value of `do=`
/// that causes it. A `restore` stands for an operator who restarts the process by hand.
const FAULTS: &[(&str, f64, &str)] = &[
    ("its process dies", 26.0, "30400ms.stop.S1~630400ms.restore.S1"),
    ("its machine crashes and boots again", 4.0, "30400ms.crash.S1~150400ms.restart.S1"),
    ("its link is jittery for a minute", 50.0, "30s.jitter.S1~90s.calm.S1"),
    ("it collects garbage for 500 ms", 200.0, "30400ms.gc.S1.500"),
];

/// Returns the downtime per year, in seconds.
fn downtime_s(settings: &str) -> f64 {
    let by_fault = FAULTS.iter().map(|(_, times, script)| {
        let query = format!("services=1&workload=empty&jitter=300ms&{settings}&do={script}");
        times * mean(&query, "downtime_ms", 8) / 1e3
    });
    by_fault.sum()
}

fn yearly_nines(downtime_s: f64) -> f64 {
    nines(1.0 - downtime_s / YEAR_S)
}

#[test]
fn claim_13_failover_lowers_downtime() {
    let alerts_only = downtime_s("action=alert");
    let restarts = downtime_s("action=restart&start=30s");
    let failover = downtime_s("action=failover&start=30s");
    assert!(
        failover < restarts && restarts < alerts_only,
        "{failover} s, {restarts} s, {alerts_only} s"
    );
    // With alerts only, each of the 26 process crashes lasts until an operator acts after 600 s,
    // and each of the 4 reboots takes 120 s. That is 16,080 s a year, or 3.3 nines.
    assert!((3.25..3.35).contains(&yearly_nines(alerts_only)), "{alerts_only}");
    assert!((4.0..4.1).contains(&yearly_nines(restarts)), "{restarts}");
    // With failover, clients wait about 1 s for the detection of each of the 30 crashes. They also
    // wait during the garbage collection pauses, which trigger no failover.
    assert!((5.35..5.45).contains(&yearly_nines(failover)), "{failover}");
}

/// After a false alarm, a healthy service is restarted. With failover, this causes almost no
/// downtime. Without failover, clients wait for the whole restart.
#[test]
fn without_failover_a_false_alarm_is_an_outage() {
    let jitter = "services=1&workload=empty&jitter=300ms&start=30s&do=30s.jitter.S1~90s.calm.S1";
    let cost = |action: &str| {
        let query = format!("{jitter}&action={action}");
        (mean(&query, "needless", 20), mean(&query, "downtime_ms", 20))
    };
    let (failover, restarts) = (cost("failover"), cost("restart"));
    assert_eq!(failover.0, restarts.0, "the same false alarms");
    assert!(restarts.1 > 10_000.0 && failover.1 < 50.0, "{failover:?} {restarts:?}");
}

#[test]
fn claim_13_each_detector_has_its_nines() {
    let settings = ["normal", "logistic", "exponential", "timeout", "adaptive"];
    let downtimes: Vec<f64> = settings
        .iter()
        .map(|model| downtime_s(&format!("action=failover&start=30s&model={model}")))
        .collect();
    // The exponential model takes 18 s to detect a crash, and clients wait that long every time.
    assert!(downtimes[2] > downtimes[3] && downtimes[3] > downtimes[0], "{downtimes:?}");
    assert!(downtimes[2] - downtimes[0] > 30.0 * 12.0, "{downtimes:?}");
    assert!((4.65..4.75).contains(&yearly_nines(downtimes[2])), "{downtimes:?}");
}

#[test]
fn the_experiments_have_the_stated_downtimes() {
    let downtime = |action: &str| {
        let query = format!("services=1&workload=empty&start=30s&action={action}&do=20s.stop.S1");
        metric(&run(&query), "downtime_ms").expect("downtime")
    };
    let (failover, restarts) = (downtime("failover"), downtime("restart"));
    assert!(failover < 1_500.0 && restarts > 31_000.0, "{failover} {restarts}");
    let thirty_crashes_s = |ms: f64| 30.0 * ms / 1_000.0;
    assert_eq!(thirty_crashes_s(failover).round(), 35.0);
    assert_eq!((thirty_crashes_s(restarts) / 60.0).round(), 16.0);
    // Five nines leave 5.26 minutes a year.
    assert!((nines(1.0 - 315.36 / YEAR_S) - 5.0).abs() < 1e-9);
}
