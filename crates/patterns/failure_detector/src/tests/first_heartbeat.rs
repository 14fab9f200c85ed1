//! Tests that the monitor detects a failed service even if no heartbeat from that service has
//! arrived since the monitor started.

use super::{
    assert_holds, assert_no_violations, assert_violated, count, first_time_of, metric, promised,
    run,
};
use crate::FailureDetector;
use crate::checks::guarantees::{COMPLETE, EXACTLY, SERVED};
use crate::engine::message::{Note, SilenceStart};
use sim::{NodeId, Time};
use testing::{badges, notes};

const MODELS: [&str; 5] = ["normal", "logistic", "exponential", "timeout", "adaptive"];

/// Returns the service for each alert or suspicion that was raised because a first
/// heartbeat never arrived.
fn unheard(query: &str) -> Vec<NodeId> {
    let all = notes::<FailureDetector>(query).into_iter();
    let missed = all.filter_map(|(_, _, note)| match note {
        Note::Suspected { service, since: SilenceStart::Due, .. }
        | Note::Alerted { service, since: SilenceStart::Due, .. } => Some(service),
        _ => None,
    });
    missed.collect()
}

#[test]
fn a_service_that_is_never_heard_is_suspected() {
    for intervention in ["0.crash.S1", "100ms.stop.S1", "0.stop.S1", "300ms.gc.S1.60000"] {
        for model in MODELS {
            let services = if intervention == "0.crash.S1" { 2 } else { 1 };
            let query =
                format!("services={services}&workload=empty&model={model}&do={intervention}");
            let trace = run(&query);
            assert!(
                unheard(&query).contains(&trace.node_by_code("S1").expect("a service")),
                "{query}"
            );
            assert_eq!(count(&trace, "suspects"), 1, "{query}");
            assert_no_violations(&trace);
            if !intervention.contains("gc") {
                assert_eq!(metric(&trace, "detected"), Some(1.0), "{query}");
                assert_holds(&trace, COMPLETE);
                assert_holds(&trace, SERVED);
            }
        }
    }
}

/// The first heartbeat is due after 1.02 s: one interval plus the network delay. The monitor starts
/// with two assumed gaps, 0.75 s and 1.25 s, so the mean is 1 s and σ is 0.25 s. φ reaches the
/// failover threshold, 8, at 5.612 σ above the mean. The suspicion therefore follows after a
/// silence of 1 s + 5.612 · 0.25 s = 2.403 s.
#[test]
fn silence_begins_when_the_first_heartbeat_is_due() {
    let trace = run("services=1&latency=constant&workload=empty&do=100ms.stop.S1");
    assert_eq!(first_time_of(&trace, "suspects"), Time(1_020_000 + 2_403_001));
    assert_eq!(first_time_of(&trace, "alerts").0 / 1_000, 1_020 + 1_772);
}

#[test]
fn a_restarted_monitor_detects_crashes_during_its_downtime() {
    for model in MODELS {
        let base = format!("services=2&workload=empty&latency=constant&model={model}");
        let query = format!("{base}&do=5s.crash.M~5.5s.stop.S1~6s.restart.M");
        let trace = run(&query);
        assert!(unheard(&query).contains(&trace.node_by_code("S1").expect("a service")), "{model}");
        assert_eq!(count(&trace, "suspects"), 1, "{model}");
        assert_holds(&trace, COMPLETE);
        assert_holds(&trace, SERVED);
        // Here the service stops and is restarted while the monitor is down, so the monitor has
        // nothing to detect.
        let trace = run(&format!(
            "{base}&do=5s.crash.M~5.1s.stop.S1~5.2s.restore.S1~6s.restart.M~20s.calm.S2"
        ));
        assert_eq!(count(&trace, "suspects"), 0, "{model}");
        assert_holds(&trace, COMPLETE);
    }
}

#[test]
fn a_crash_after_one_heartbeat_is_detected() {
    for model in MODELS {
        // The only heartbeat leaves at 500 ms.
        let trace = run(&format!("services=1&workload=empty&model={model}&do=700ms.stop.S1"));
        assert_eq!(count(&trace, "heard-first"), 1, "{model}");
        assert_eq!(metric(&trace, "detected"), Some(1.0), "{model}");
        assert_holds(&trace, COMPLETE);
    }
}

/// A first heartbeat that arrives on time never raises an alert, no matter when the monitor
/// restarts.
#[test]
fn timely_first_heartbeats_raise_no_alarm() {
    for model in MODELS {
        for (seed, latency) in (0..12).zip(["constant", "uniform", "exponential"].iter().cycle()) {
            let query = format!(
                "workload=empty&model={model}&latency={latency}&seed={seed}&services={}&\
                 do=4s.crash.M~{}ms.restart.M",
                1 + seed % 5,
                4_100 + 310 * seed
            );
            assert_eq!(unheard(&query), [], "{model} {latency} {seed}");
            assert_eq!(metric(&run(&query), "false_alarms"), Some(0.0), "{model} {latency} {seed}");
        }
    }
}

/// Without any heartbeat, the monitor does not know the service's instance number. It therefore
/// asks the orchestrator only to ensure that some instance runs. One is already running, so nothing
/// is restarted.
#[test]
fn a_live_service_that_was_never_heard_is_not_restarted() {
    let trace = run("services=1&workload=empty&do=0.cut.S1-M~10s.heal");
    assert_eq!((count(&trace, "orders-failback"), count(&trace, "runs")), (1, 0));
    assert_eq!(metric(&trace, "needless"), Some(0.0));
    assert_eq!(badges(&trace)[1], "", "its traffic is back");
    assert_no_violations(&trace);
}

/// A negative clock reading after a restart must not be mistaken for a backward jump.
#[test]
fn a_restart_does_not_set_the_clock_back() {
    let trace = run("workload=empty&do=1s.clock.M.-9s,100%~2s.crash.M~3s.restart.M");
    assert_eq!(count(&trace, "clock-was-set"), 1);
}

/// The monitor cannot detect a backward clock jump that is smaller than the time since its last
/// step. Such a jump shortens the measured silence, so the suspicion no longer coincides with φ
/// reaching the threshold. That violates `EXACTLY`, which is therefore not promised for this run.
#[test]
fn a_clock_that_was_set_back_a_little_excuses_the_monitor() {
    let base = "workload=empty&services=1&model=exponential&latency=constant&do=20s.crash.S1";
    assert_eq!(promised(&run(base), EXACTLY), Ok(()));
    let trace = run(&format!("{base}~30s.clock.M.-1500ms,100%"));
    assert_eq!(count(&trace, "clock-was-set"), 0);
    assert_violated(&trace, EXACTLY);
    assert!(promised(&trace, EXACTLY).is_err());
}

/// A forward clock jump is not reported as a pause and causes no false alarm.
#[test]
fn a_clock_that_was_set_forward_is_not_a_pause() {
    for model in MODELS {
        let query = format!("workload=empty&model={model}&do=5200ms.clock.M.30s,100%");
        let all = notes::<FailureDetector>(&query).into_iter();
        let forward = all.filter_map(|(_, _, note)| match note {
            Note::SetForward { span } => Some(span.0 / 1_000_000),
            _ => None,
        });
        assert_eq!(forward.collect::<Vec<u64>>(), [30], "{model}");
        let trace = run(&query);
        assert_eq!(count(&trace, "was-paused"), 0, "{model}");
        assert_eq!(metric(&trace, "false_alarms"), Some(0.0), "{model}");
    }
}

/// After a long pause fault or garbage collection, the monitor's timers are overdue and messages
/// are waiting.
#[test]
fn the_pause_guard_covers_external_and_gc_pauses() {
    for model in MODELS {
        for seed in effort::sample(6, 0..6) {
            let base = format!("workload=empty&model={model}&seed={seed}");
            let (from, ms) = (5_200 + 330 * seed, 20_000);
            let pause = format!("do={from}ms.pause.M~{}ms.resume.M", from + ms);
            let freeze = format!("do={from}ms.freeze.M.{ms}");
            for intervention in [pause, freeze] {
                let guarded = run(&format!("{base}&{intervention}"));
                assert_eq!(metric(&guarded, "false_alarms"), Some(0.0), "{model} {intervention}");
                let unguarded = run(&format!("mistake=no-pause-guard&{base}&{intervention}"));
                assert_eq!(metric(&unguarded, "false_alarms"), Some(4.0), "{model} {intervention}");
                let at = first_time_of(&unguarded, "suspects");
                assert_eq!(at, Time((from + ms) * 1_000), "{model} {intervention}");
            }
        }
    }
}
