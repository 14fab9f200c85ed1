//! The gains, prices and pictures of quorum reads and writes.

use super::subject;
use lesson::link::Link;
use measure::survey::Survey;
use session::trade_offs::{Measurements, SettingChart};

fn figure((sheet, all): &(SettingChart, Measurements), cell: usize, column: &str) -> f64 {
    sheet.measured_figure(cell, column, all).and_then(|it| it.value).expect("a figure")
}

#[test]
fn raising_a_setting_gains_what_lowering_it_costs() {
    for (query, name, low, high, gain, price) in [
        ("", "w", "1", "2", "outdated", "write-crashes"),
        ("", "w", "2", "3", "outdated", "write-crashes"),
        ("", "w", "3", "4", "copies", "write-crashes"),
        ("", "w", "3", "5", "copies", "write-crashes"),
        ("", "r", "1", "2", "outdated", "read-crashes"),
        ("", "r", "2", "3", "outdated", "read-crashes"),
        ("", "r", "3", "4", "Nothing", "read-crashes"),
        ("", "n", "1", "2", "Nothing", "messages"),
        ("", "n", "4", "5", "write-crashes", "messages"),
        ("", "n", "5", "6", "Nothing", "messages"),
        ("r=2&w=4", "n", "5", "6", "write-crashes", "outdated"),
        ("r=1&w=1", "n", "1", "9", "write-crashes", "outdated"),
        ("n=9&delay=1s", "w", "1", "9", "outdated", "write-crashes"),
        ("n=2&r=1&delay=100us", "w", "1", "2", "outdated", "write-crashes"),
        ("handoff=sloppy", "w", "3", "5", "copies", "write-wait"),
        ("write_back=on", "r", "2", "3", "outdated", "read-wait"),
        ("off=wait-for-w", "w", "3", "5", "Nothing while", "Nothing while"),
        ("timeout=8ms", "w", "3", "5", "Nothing while", "Nothing while"),
    ] {
        for (from, to, expected) in [(low, high, [gain, price]), (high, low, [price, gain])] {
            let rows = subject("quorum").rows(query, name, from, to);
            let fits = rows.len() == 2 && rows.iter().zip(expected).all(|(a, b)| a.starts_with(b));
            assert!(fits, "?{query} {name} {from} → {to}: {rows:?}");
        }
    }
}

#[test]
fn random_quorums_cancel_neither_gain_nor_price() {
    for name in ["r", "w"] {
        let rows = subject("quorum").rows("contact=quorum", name, "2", "3");
        assert!(rows.iter().all(|row| !row.starts_with("Nothing")), "{name}: {rows:?}");
    }
}

#[test]
fn the_grid_has_no_outdated_read_where_quorums_overlap() {
    for n in 2..=7 {
        let grid = subject("quorum").measured(&format!("n={n}"), "w", 20);
        assert_eq!(grid.0.cells.len() as i64, n * n);
        assert!(figure(&grid, 0, "outdated") > 0.0, "N = {n}, R = W = 1");
        for (index, cell) in grid.0.cells.iter().enumerate() {
            let [r, w] = ["r", "w"].map(|name| cell.values.number(name));
            assert!(r + w <= n || figure(&grid, index, "outdated") == 0.0, "{n}, {r}, {w}");
            assert_eq!(figure(&grid, index, "read_crashes"), (n - r) as f64);
            assert_eq!(figure(&grid, index, "write_crashes"), (n - w) as f64);
        }
    }
}

#[test]
fn the_grid_agrees_with_a_survey_of_the_same_seeds() {
    const RUNS: u32 = 40;
    let quorum = subject("quorum");
    let grid = quorum.measured("n=3", "r", RUNS);
    for (index, cell) in grid.0.cells.iter().enumerate() {
        let [r, w] = ["r", "w"].map(|name| cell.values.number(name));
        let link = format!("quorum?n=3&r={r}&w={w}&workload=probe&latency=exponential");
        let mut survey = Survey::new(quorum.lesson, &Link::parse(&link), None, RUNS);
        while survey.advance(quorum.lesson) {}
        let stale: f64 = survey.curves[0].rows[0].samples[&"stale_reads"].figures.iter().sum();
        assert_eq!(figure(&grid, index, "outdated"), stale / f64::from(RUNS), "{link}");
    }
}

#[test]
fn the_measurements_meet_each_need() {
    let cell_of = |sheet: &SettingChart, need: usize| {
        let settings =
            Link::parse(&format!("quorum?{}", sheet.picture.use_cases[need].settings_query)).params;
        sheet.cells.iter().position(|cell| cell.settings == settings).expect("a cell")
    };
    let grid = subject("quorum").measured("", "w", 20);
    let of = |need, column| figure(&grid, cell_of(&grid.0, need), column);
    for (need, spare) in [(0, 1.0), (1, 2.0)] {
        assert_eq!(of(need, "outdated"), 0.0);
        assert_eq!(of(need, "read_crashes").min(of(need, "write_crashes")), spare);
    }
    assert!(of(2, "read_wait") < of(0, "read_wait") && of(0, "read_wait") < of(1, "read_wait"));
    assert!(of(2, "write_wait") < of(1, "write_wait"));
    let sizes = subject("quorum").measured("", "n", 1);
    assert_eq!([0, 1].map(|need| figure(&sizes, cell_of(&sizes.0, need), "crashes")), [1.0, 2.0]);
}
