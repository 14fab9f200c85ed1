//! Checks that a table of **All values** shows each risk for exactly the options that have it,
//! whatever the delays and the other settings are.

use super::subject;
use session::trade_offs::{MeasuredFigure, Measurements, SettingChart};

/// The id of a column, and the values that have its risk.
type Risk = (&'static str, &'static str);

fn figure((sheet, all): &(SettingChart, Measurements), value: &str, id: &str) -> MeasuredFigure {
    let cell = sheet.cells.iter().position(|it| it.settings[0].1 == value).expect(value);
    sheet.measured_figure(cell, id, all).unwrap_or_else(|| panic!("{id} is not measured"))
}

/// Returns every query that has one part of each list.
fn product(lists: &[&[&str]]) -> Vec<String> {
    lists.iter().fold(vec![String::new()], |all, list| {
        all.iter().flat_map(|start| list.iter().map(move |it| format!("{start}&{it}"))).collect()
    })
}

fn check(pattern: &str, setting: &str, risks: &[Risk], queries: &[String]) {
    let mut faults = Vec::new();
    for query in queries {
        let measured = subject(pattern).measured(query, setting, effort::by_level(60, 300, 300));
        for (id, risky) in risks {
            for value in measured.0.cells.iter().map(|cell| cell.settings[0].1.as_str()) {
                let found = figure(&measured, value, id);
                let has_risk = risky.split(' ').any(|it| it == value);
                if found.value.map(|it| it > 0.0) != Some(has_risk) {
                    faults.push(format!("?{query}&{setting}={value}: {id} is {}", found.text));
                }
            }
        }
    }
    assert!(faults.is_empty(), "{pattern}\n{}", faults.join("\n"));
}

const LATENCIES: &[&str] = &["latency=constant", "latency=uniform", "latency=exponential"];
const DELAYS: &[&str] = &["delay=100us", "", "delay=1s"];

#[test]
fn commit_protocols() {
    let risks = [
        ("crash", "none"),
        ("split", "three-phase"),
        ("audits", "none saga"),
        ("locked", "basic presumed-abort cooperative three-phase"),
        ("peer", "basic presumed-abort cooperative three-phase"),
    ];
    let timings = ["", "force=0", "delay=100us", "delay=1s", "delay=100us&force=1s"];
    let designs = [
        "participants=6",
        "coordinators=3",
        "balance=0",
        "amount=1000000",
        "vote_timeout=1ms&retry=1ms",
        "retry=60s",
    ];
    let queries = [product(&[LATENCIES, &timings]), product(&[&LATENCIES[..2], &designs])].concat();
    check("two-phase-commit", "protocol", &risks, &queries);
}

/// With a delay d and a disk write f, a transfer without a protocol takes 4d + 2f, and its credit
/// is sent after 2d + f. In three-phase commit it takes 6d + 5f, and a split does harm in the d + f
/// between a node's vote and its PRECOMMIT. A saga takes 6d + 5f, and has 2d + f between its steps.
#[test]
fn a_share_of_faults_is_the_share_of_the_transfer_that_is_exposed() {
    for (d, f) in [(10.0, 10.0), (10.0, 0.0), (1.0, 50.0)] {
        let query = format!("latency=constant&delay={d}ms&force={f}ms");
        let measured = subject("two-phase-commit").measured(&query, "protocol", u32::MAX);
        for (protocol, id, expected) in [
            ("none", "crash", 0.5),
            ("none", "audits", 0.5),
            ("three-phase", "split", (d + f) / (6.0 * d + 5.0 * f)),
            ("saga", "audits", (2.0 * d + f) / (6.0 * d + 5.0 * f)),
        ] {
            let share: f64 = figure(&measured, protocol, id).value.expect("a share");
            assert!((share - expected).abs() < 0.025, "{query} {protocol} {id}: {share}");
        }
    }
}

#[test]
fn replication_and_reads() {
    let (lags, sizes) = (["lag=50ms", "", "lag=5s"], ["", "nodes=5"]);
    let all = product(&[LATENCIES, &lags, &sizes]);
    check("leader-follower", "replication", &[("lost", "async"), ("blocked", "sync")], &all);
    let reads = [("ana", "any"), ("ben", "session any"), ("down", "leader")];
    check("leader-follower", "reads", &reads, &all);
    let uneven = product(&[&LATENCIES[1..], &lags[1..], &sizes]);
    check("leader-follower", "replication", &[("behind", "async semi")], &uneven);
}

/// A save that is confirmed at once is lost if the leader fails within its lag.
#[test]
fn lost_saves_grow_with_the_lag() {
    let measured = subject("leader-follower").measured("latency=constant", "lag", u32::MAX);
    for (lag, expected) in [("100ms", 0.1), ("500ms", 0.5), ("2s", 1.0)] {
        let share = figure(&measured, lag, "lost").value.expect("a share");
        assert!((share - expected).abs() < 0.01, "{lag}: {share}");
    }
}

/// Equal delays take a change to all copies at once, which says nothing about a real network.
#[test]
fn a_risk_that_no_run_shows_does_not_read_as_0() {
    let measured = subject("leader-follower").measured("latency=constant", "replication", u32::MAX);
    let is_rare = |value| figure(&measured, value, "behind").is_rare;
    assert_eq!(["async", "semi", "sync"].map(is_rare), [false, true, false]);
    assert!(!figure(&measured, "semi", "behind").text.contains('0'));
    assert_eq!(measured.0.notes(&measured.1).len(), 1);
}

#[test]
fn quorums_that_need_not_overlap() {
    for query in product(&[&["n=3"], LATENCIES, DELAYS]) {
        let (sheet, all) = subject("quorum").measured(&query, "w", 200);
        for (index, cell) in sheet.cells.iter().enumerate() {
            let found = sheet.measured_figure(index, "outdated", &all).expect("a figure");
            let may_miss = cell.values.number("r") + cell.values.number("w") <= 3;
            assert_eq!(
                found.value.map(|it| it > 0.0),
                Some(may_miss),
                "{query} {:?}",
                cell.settings
            );
        }
    }
}

#[test]
fn merge_rules_and_version_schemes() {
    let servers = product(&[LATENCIES, DELAYS, &["", "servers=6&topology=line"]]);
    let merges = [("lost", "last-writer-wins"), ("twice", "add")];
    check("vector-clock", "merge", &merges, &servers);
    let warehouses = product(&[LATENCIES, DELAYS, &["", "warehouses=7&opening=0"]]);
    let schemes = [("lost", "last-writer-wins"), ("clerks", "last-writer-wins version-vector")];
    check("version-vector", "scheme", &schemes, &warehouses);
}

#[test]
fn fencing() {
    let designs = ["", "nodes=5&work=0", "coordinator=replicated", "lease=60s", "skew=-30%"];
    let queries = product(&[&LATENCIES[..2], &["delay=100us", "", "delay=300ms"], &designs]);
    check("lease", "fencing", &[("overwrite", "off"), ("rejected", "on")], &queries);
}

#[test]
fn keys_commits_and_cache_writes() {
    let phones = product(&[&["", "work=10ms", "work=5s"], &["", "backoff=none&attempts=2"]]);
    check("idempotency", "keys", &[("twice", "off")], &phones);
    let queues = product(&[&["", "work=100ms", "work=3s"], &["", "packers=1", "session=10s"]]);
    check("message-queue", "commit", &[("missing", "before"), ("repeats", "after")], &queues);
    let caches = product(&[&["", "ttl=500ms", "ttl=off"], &["", "leases=on"]]);
    check("caching", "on_write", &[("stale_reads", "nothing"), ("crossed", "update")], &caches);
}

#[test]
fn isolation_levels_and_consensus() {
    let anomalies = [
        ("turned_away", "read-uncommitted"),
        ("one_row", "read-uncommitted read-committed"),
        ("two_rows", "read-uncommitted read-committed snapshot"),
    ];
    check("isolation", "level", &anomalies, &product(&[&["", "retry=off", "clerks=3"]]));
    let sizes = product(&[&["", "n=4", "n=5"], &["", "backoff=on"]]);
    check("paxos", "protocol", &[("ruined", "latest"), ("stuck", "first")], &sizes);
}

#[test]
fn detectors_sources_and_elections() {
    let networks = product(&[LATENCIES, &["delay=100us", "", "delay=100ms"]]);
    check("failure-detector", "detector", &[("missed", "phi")], &networks);
    check("federated-query", "centralised", &[("outage", "off")], &networks);
    check("federated-query", "formats", &[("wrong", "changed")], &networks);
    let raft = product(&[&LATENCIES[..2], &["", "nodes=3&delay=100us"]]);
    let short = "50ms 150ms 250ms 350ms 450ms";
    check("state-machine-replication", "election", &[("needless", short)], &raft);
}
