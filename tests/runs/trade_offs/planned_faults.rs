//! The pictures under a planned fault, **Clinics down** and **Pause length**, against closed forms.
//! Their needs are checked against runs with that fault.

use super::subject;
use lesson::link::Link;
use session::trade_offs::{Measurements, SettingChart, split_assumptions};
use session::{Session, Set};
use test_catalog::{catalog, trade_offs};

type Measured = (SettingChart, Measurements);

fn figure((sheet, all): &Measured, cell: usize, column: &str) -> Option<f64> {
    sheet.measured_figure(cell, column, all).expect("a measured figure").value
}

fn open(link: &str) -> Session {
    Session::open(&catalog(), Link::parse(link)).expect("a pattern")
}

/// Returns the picture beside the run of `session`. `chart` is a setting with its assumptions.
fn picture(session: &Session, chart: &str) -> SettingChart {
    let ((name, assumed), declared) = (split_assumptions(chart), trade_offs(session.trace.pattern));
    session.trade_offs().setting_chart(None, declared, name, &assumed).expect("a picture")
}

fn needs(sheet: &SettingChart) -> Vec<&str> {
    sheet.picture.use_cases.iter().map(|need| need.settings_query.as_str()).collect()
}

/// Returns the probability that `needed` of `up` round trips end within `ms`. Each consists of two
/// exponential delays of 1 ms, so it has the Erlang distribution 1 − (1 + t) e^−t.
fn quorum_within(ms: f64, needed: i32, up: i32) -> f64 {
    let one = 1.0 - (1.0 + ms) * (-ms).exp();
    let choices = |k: i32| (0..k).map(|i| f64::from(up - i) / f64::from(i + 1)).product::<f64>();
    (needed..=up).map(|k| choices(k) * one.powi(k) * (1.0 - one).powi(up - k)).sum()
}

#[test]
fn waits_during_an_outage_are_the_order_statistics_of_the_clinics_that_are_left() {
    for (ms, up, share) in [(1.68, 3, 0.5), (4.67, 3, 0.99), (2.47, 2, 0.5), (7.43, 2, 0.99)] {
        assert!((quorum_within(ms, 2, up) - share).abs() < 0.002, "the formula at {ms} ms");
    }
    for (n, down, runs) in [(3, 0, 1_000), (3, 1, 1_000), (5, 2, 200)] {
        let chart = format!("w~down:{down},delay:1ms");
        let grid = subject("quorum").measured(&format!("n={n}"), &chart, runs);
        for needed in 1..=n - down {
            let cell = ((needed - 1) * (n + 1)) as usize;
            for (column, share) in
                [("write_wait", 0.5), ("read_wait", 0.5), ("write_tail", 0.99), ("read_tail", 0.99)]
            {
                let ms = figure(&grid, cell, column).expect("a wait");
                let error = (quorum_within(ms, needed, n - down) - share).abs();
                let standard_error = (share * (1.0 - share) / f64::from(runs)).sqrt();
                assert!(error < 3.5 * standard_error, "{chart}, {needed} of {n}: {column} {ms}");
            }
        }
    }
}

#[test]
fn a_square_fails_exactly_if_a_quorum_is_larger_than_the_clinics_that_are_left() {
    for (query, n, down) in [("", 3, 1), ("", 4, 2), ("", 6, 4), ("write_back=on", 5, 2)] {
        let grid =
            subject("quorum").measured(&format!("n={n}&{query}"), &format!("r~down:{down}"), 5);
        for (index, cell) in grid.0.cells.iter().enumerate() {
            let [r, w] = ["r", "w"].map(|name| cell.values.number(name));
            let fails = |id| grid.0.measured_figure(index, id, &grid.1).expect(id).text == "fails";
            let left = n - down;
            assert_eq!(
                ["outdated", "read_wait", "write_wait"].map(fails),
                [r.max(w) > left, r > left, w > left],
                "{query}, {left} of {n}, R = {r}, W = {w}"
            );
            // Both quorums are drawn from the clinics that are left.
            assert!(r + w <= left || figure(&grid, index, "outdated").is_none_or(|it| it == 0.0));
            let is_possible = grid.0.column(index, "outdated").expect("a column").is_possible;
            assert_eq!(is_possible, r + w <= left);
            assert_eq!(figure(&grid, index, "write_crashes"), Some((n - w) as f64));
        }
    }
}

#[test]
fn every_need_works_during_the_assumed_outage() {
    let sheet = |n, down| picture(&open(&format!("quorum?n={n}")), &format!("r~down:{down}"));
    assert_eq!(needs(&sheet(3, 0)), ["r=1&w=3", "r=2&w=2", "r=1&w=1"]);
    assert_eq!(needs(&sheet(3, 1)), ["r=2&w=2", "r=1&w=1"]);
    assert_eq!(needs(&sheet(4, 2)), ["r=1&w=1"]);
    for (n, down) in (3..=9).flat_map(|n| (1..=n - 2).map(move |down| (n, down))) {
        let sheet = sheet(n, down);
        for need in &sheet.use_case_options {
            let values = &sheet.cells[need.cell.expect("a square")].values;
            let [r, w] = ["r", "w"].map(|name| values.number(name));
            assert!(r.max(w) <= n - down && (r + w > n || r + w == 2), "{n}, {down}: {r}, {w}");
        }
    }
}

#[test]
fn an_impossible_size_becomes_the_nearest_one_and_an_invalid_one_is_ignored() {
    for (link, chart, chosen) in [
        ("quorum?n=3", "r~down:2", "1"),
        ("quorum?n=3", "r~down:-1,down", "0"),
        ("quorum?n=3", "r~gc:3s,down:1", "1"),
        ("failure-detector", "phi~gc:601s", "600s"),
        ("failure-detector", "phi~gc:2.5s", "2.5s"),
    ] {
        let sheet = picture(&open(link), chart);
        let control = sheet.assumption_controls.last().expect("a control");
        assert_eq!(control.chosen, chosen, "{chart}");
        assert_eq!(sheet.changed_assumptions.len(), usize::from(chosen != "0"), "{chart}");
    }
}

#[test]
fn a_need_is_left_out_only_with_a_reason() {
    for (link, chart, count, is_explained) in [
        ("quorum", "r~down:2", 2, false),
        ("quorum", "r~down:3", 1, true),
        ("failure-detector?workload=empty", "phi~gc:3s", 1, true),
        ("failure-detector?workload=empty&pause=3s", "phi", 4, false),
        ("failure-detector?workload=empty&heartbeat=2s", "phi", 1, true),
    ] {
        let sheet = picture(&open(link), chart);
        let found = (needs(&sheet).len(), !sheet.picture.missing_needs.is_empty());
        assert_eq!(found, (count, is_explained), "{link} {chart}");
    }
}

/// The standard scores of the normal distribution's tails 10^−φ, from a table.
const SCORES: [(i64, f64); 8] = [
    (1, 1.282),
    (2, 2.326),
    (3, 3.090),
    (4, 3.719),
    (6, 4.753),
    (8, 5.612),
    (12, 7.034),
    (16, 8.222),
];

#[test]
fn a_pause_causes_a_false_alarm_exactly_if_it_exceeds_the_allowance_and_the_score() {
    for (allowed, pause) in [(0.0, 0.5), (0.0, 1.0), (0.0, 3.0), (3.0, 3.0), (2.0, 3.0)] {
        let query = format!("latency=constant&sigma_min=200ms&pause={allowed}s");
        let chart = subject("failure-detector").measured(&query, &format!("phi~gc:{pause}s"), 1);
        for (phi, score) in SCORES {
            let is_it = |it: &session::trade_offs::ChartCell| it.values.number("phi") == 10 * phi;
            let cell = chart.0.cells.iter().position(is_it).expect("a listed threshold");
            let expected = f64::from(u8::from(pause > allowed + score * 0.2));
            assert_eq!(
                figure(&chart, cell, "pauses"),
                Some(expected),
                "{query}, {pause} s, φ {phi}"
            );
        }
    }
}

#[test]
fn acceptable_pause_is_recommended_when_no_threshold_is_enough() {
    let session = open("failure-detector?sigma_min=200ms");
    // The thresholds 8, 12 and 16 allow a heartbeat to be 1.12 s, 1.41 s and 1.64 s late.
    for (pause, settings) in
        [("1s", "phi=8"), ("1.3s", "phi=12"), ("1.6s", "phi=16"), ("1.7s", "phi=8&pause=1.7s")]
    {
        assert_eq!(needs(&picture(&session, &format!("phi~gc:{pause}"))), [settings]);
    }
    let sheet = picture(&session, "phi~gc:3s");
    let [need] = &sheet.use_case_options[..] else { panic!("one need") };
    assert_eq!((need.use_case.settings_query.as_str(), need.cell), ("phi=8&pause=3s", None));
    // 1 + 3 + 5.612 × 0.2
    assert!(need.use_case.reason.contains("after 5.12\u{a0}s"), "{}", need.use_case.reason);
    assert_eq!(needs(&picture(&session, "phi~gc:60s")), [""; 0]);
}

#[test]
fn no_need_is_refuted_by_the_pause_of_the_run_beside_it() {
    let mut checked = 0;
    for (name, settings) in [
        ("phi", ""),
        ("phi", "delay=400ms&sigma_min=200ms"),
        ("phi", "delay=1s&window=5&sigma_min=1ms"),
        ("phi", "model=logistic&heartbeat=5s&window=5"),
        ("phi", "model=exponential&latency=exponential"),
        ("timeout", "model=timeout&timeout=1.5s"),
        ("margin", "model=adaptive&delay=100ms"),
    ] {
        for (seed, faults) in (1..).zip([
            "0.gc.S1.500",
            "12.49s.gc.S1.700",
            "37.49s.gc.S1.3000",
            "12.49s.pause.S1~15.49s.resume.S1",
            "2.49s.gc.S1.300~42.49s.gc.S1.8000",
        ]) {
            let link = format!(
                "failure-detector?services=1&workload=empty&action=alert&{settings}&seed={seed}&\
                 do={faults}~55s.calm.S1"
            );
            let session = open(&link);
            // Assuming no pause does not bring back the needs that this run refutes.
            for need in picture(&session, &format!("{name}~gc:0")).use_case_options {
                let met = session.update(&catalog(), Set::Params(need.settings));
                let alarms = met.trace.metrics.iter().find(|it| it.name == "false_alarms");
                assert_eq!(alarms.and_then(|it| it.value), Some(0.0), "{}", met.link);
                checked += 1;
            }
        }
    }
    assert_eq!(checked, 35, "every run has one need");
}

#[test]
fn the_pause_of_the_run_is_assumed_until_another_is_chosen() {
    let link = |faults| format!("failure-detector?workload=empty&do={faults}");
    for (faults, chosen, need_count) in [
        ("5s.gc.S1.3000~9s.gc.S2.1500", "3s", 1),
        ("5s.pause.S3~6.2s.resume.S3", "1.2s", 1),
        ("5s.freeze.M.4000", "0", 4),
        ("5s.pause.S3", "0", 0),
    ] {
        let sheet = picture(&open(&link(faults)), "phi");
        let control = sheet.assumption_controls.last().expect("a control");
        assert_eq!(
            (control.chosen.as_str(), needs(&sheet).len()),
            (chosen, need_count),
            "{faults}"
        );
    }
}

/// Counts events, which unlike time are the same on every machine.
#[test]
fn a_planned_fault_adds_no_work() {
    let events = |link: &str, chart: &str| -> u32 {
        let plans = picture(&open(link), chart).measurement_plans();
        plans.iter().map(|it| it.runs * catalog().run(&it.link).expect("a run").last()).sum()
    };
    for (link, name, fault) in [
        ("quorum?n=3", "r", "down:1"),
        ("quorum?n=9", "r", "down:1"),
        ("quorum?handoff=hints", "r", "down:1"),
        ("quorum?handoff=sloppy", "r", "down:1"),
        ("quorum?anti_entropy=50ms", "r", "down:1"),
        ("failure-detector", "phi", "gc:3s"),
        ("failure-detector", "alert", "gc:10s"),
        ("failure-detector?heartbeat=50ms", "model", "gc:600s"),
    ] {
        let [without, with] = [name, &format!("{name}~{fault}")].map(|it| events(link, it));
        assert!(with <= without, "{link} {fault}: {with} events, and otherwise {without}");
    }
}
