//! Tests of the `disk` intervention, which changes the duration of a node's forced writes (fsyncs).
//! The tests calculate independently when each write should complete, and compare that time with
//! the time in the run.

use super::run;
use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, RecordKind};
use sim::time::parse_us;
use sim::{NodeId, Time};

/// The duration of a forced write, unless a `disk` intervention overrides it.
const DEFAULT_FORCE_US: u64 = 10_000;

/// Returns the `disk` interventions in order, each as its time, its node and the new duration of a
/// forced write. Times and durations are in microseconds.
fn disk_overrides(interventions: &str) -> Vec<(u64, NodeId, u64)> {
    let one = |intervention: &str| {
        let parts: Vec<&str> = intervention.split('.').collect();
        let [time, "disk", code, duration] = parts[..] else { return None };
        let node = if code == "C" { 0 } else { code[1..].parse().expect("N and a number") };
        let duration = if duration == "normal" { DEFAULT_FORCE_US } else { parse_us(duration)? };
        Some((parse_us(time)?, NodeId(node), duration))
    };
    interventions.split('~').filter_map(one).collect()
}

/// Returns the time at which a forced write becomes durable, in microseconds. A `disk` intervention
/// also changes the duration of a write in progress, but cannot move its end into the past.
fn durable_at(requested_at: u64, node: NodeId, all_overrides: &[(u64, NodeId, u64)]) -> u64 {
    let overrides = all_overrides.iter().filter(|(_, target, _)| *target == node);
    let before = overrides.clone().rfind(|(time, ..)| *time < requested_at);
    let mut due = requested_at + before.map_or(DEFAULT_FORCE_US, |(.., duration)| *duration);
    for (time, _, duration) in overrides.filter(|(time, ..)| *time >= requested_at) {
        if *time < due {
            due = (requested_at + duration).max(*time);
        }
    }
    due
}

#[track_caller]
fn check(interventions: &str, min_writes: usize) -> Trace {
    let trace = run(&format!("latency=constant&force=10ms&do={interventions}"));
    let all_overrides = disk_overrides(interventions);
    let mut writes = 0;
    for record in trace.records.iter().filter(|record| record.kind == RecordKind::Fsynced) {
        let requested_at = trace.record(record.cause.expect("a forced write has a cause")).time.0;
        let node = record.node.expect("a disk is at a node");
        assert_eq!(
            record.time,
            Time(durable_at(requested_at, node, &all_overrides)),
            "{interventions}: asked at {requested_at}"
        );
        writes += 1;
    }
    assert!(writes >= min_writes, "{interventions}: only {writes} writes");
    trace
}

#[test]
fn a_forced_write_is_durable_when_its_disk_is_done() {
    check("", 5);
    // These overrides affect later writes or a write in progress. They make a write shorter, longer
    // or instant.
    check("1ms.disk.N1.50ms", 5);
    check("1ms.disk.N1.0", 5);
    check("17ms.disk.N1.40ms", 5);
    check("17ms.disk.N1.3ms", 5);
    check("17ms.disk.N1.1s~60ms.disk.N1.60ms~65ms.disk.N1.normal", 5);
    check("1ms.disk.C.80ms~90ms.disk.C.normal~1ms.disk.N2.1ms~70ms.disk.N2.30ms", 5);
    // A restart does not reset a disk's speed.
    check("1ms.disk.N1.50ms~20ms.crash.N1~90ms.restart.N1", 4);
}

#[test]
fn a_slow_disk_is_reported_and_drawn() {
    let trace = check("1ms.disk.N1.500ms~2ms.disk.N2.0~2ms.disk.C.normal~600ms.disk.N1.normal", 5);
    let fault_texts: Vec<&str> = trace
        .records
        .iter()
        .filter(|record| record.kind == RecordKind::Fault)
        .map(|record| record.text.as_str())
        .collect();
    assert_eq!(
        fault_texts,
        [
            "Node 1's disk changes speed: a write takes 500\u{a0}ms.",
            "Node 2's disk changes speed: a write takes no time.",
            "Coordinator's disk is as fast as usual again. It has no effect: it is so already.",
            "Node 1's disk is as fast as usual again.",
        ]
    );
    let slow = |node: u16| {
        let kind = FaultIntervalKind::SlowDisk(NodeId(node));
        let interval = trace.fault_intervals.iter().find(|interval| interval.kind == kind);
        interval.map(|interval| interval.end_event.map(|end| trace.record(end).time.0))
    };
    assert_eq!([slow(0), slow(1), slow(2)], [None, Some(Some(600_000)), Some(None)]);
    let duration = |us: u64| {
        let at = trace.records.partition_point(|record| record.time.0 <= us) as u32 - 1;
        trace
            .state_queries()
            .fsync_latencies(at)
            .iter()
            .map(|duration| duration.map(|span| span.0))
            .collect::<Vec<_>>()
    };
    assert_eq!(duration(500), [None; 3]);
    assert_eq!(duration(500_000), [None, Some(500_000), Some(0)]);
    assert_eq!(duration(600_000), [None, None, Some(0)]);
}
