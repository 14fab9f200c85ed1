//! Measures how soon the scene shows a changed setting: after a click on R or W, and while φ is
//! dragged. The input is the browser's own mouse input, and animations are on. A sample lasts from
//! the event's time stamp until the frame is painted, so it includes the wait for that frame.
//!
//! A baseline build takes turns with the measured one, so that machine load affects both.

use std::path::Path;
use std::thread::sleep;
use std::time::Duration;

use e2e::Page;
use serde_json::json;

use crate::page::{percentile_95, start_with};
use crate::table::{Row, Table};

pub const WATCH: &str = include_str!("settings.js");
const SLIDER: &str = ".key-settings [aria-label='Failover at φ']";
/// Number of page loads. With fewer, the ratio of two p95s varies by more than 5%.
const ROUNDS: usize = 10;
const TARGET_FRAMES: f64 = 2.0;
/// The target for the first change after a load, which also compiles code and loads fonts.
const FIRST_TARGET_FRAMES: f64 = 3.0;
/// The time for which a learner looks at the page before the first change.
const READING: Duration = Duration::from_secs(2);
/// The pause after the pointer reaches a control, and after each click.
const PAUSE: Duration = Duration::from_millis(250);
/// The pause after each move of a drag. The driver's calls would otherwise delay the frame.
const MOVE: Duration = Duration::from_millis(40);

/// The button of each click, the setting's position in the sum R + W, and its new value.
const CLICKS: [(&str, u8, u8); 4] = [("r+1", 1, 4), ("r-1", 1, 3), ("w-1", 2, 2), ("w+1", 2, 3)];
const CLICK_REPEATS: usize = 5;
/// The place of the pointer after each move, in steps from the middle of the slider.
const MOVES: [i8; 20] = [1, 2, 3, 4, 5, 4, 3, 2, 1, 0, -1, -2, -3, -4, -5, -4, -3, -2, -1, 0];
/// The length of a step, in CSS pixels.
const STEP_PX: f64 = 3.0;

/// The times from each input until the drawing first changed and until it was final, in ms.
#[derive(Default)]
struct Times {
    first: Vec<f64>,
    last: Vec<f64>,
}

impl Times {
    fn record(&mut self, page: &Page) {
        let answer = page.exec("return settings.answer");
        self.first.extend(answer["first"].as_f64());
        self.last.extend(answer["final"].as_f64());
    }
}

pub fn measure_clicks(table: &Table, baseline: Option<&Path>) {
    let label = "click on R or W until the scene shows the number";
    table.measure(label, || {
        let (own, old) = by_turns(click_through, baseline)?;
        Ok(rows(label, own.last, old.map(|old| old.last)))
    });
}

pub fn measure_drag(table: &Table, baseline: Option<&Path>) {
    let label = "dragging φ until its line is at its new place";
    table.measure(label, || {
        let (own, old) = by_turns(drag, baseline)?;
        let (old_first, old_last) = old.map(|old| (old.first, old.last)).unzip();
        let mut all = rows(label, own.last, old_last);
        all.extend(rows("dragging φ until its line starts to move", own.first, old_first));
        Ok(all)
    });
}

fn rows(label: &str, own: Vec<f64>, baseline: Option<Vec<f64>>) -> Vec<Row> {
    let p95 = percentile_95(&own);
    let (firsts, later) = first_and_later(&own);
    let mut rows = vec![
        Row::new(label, "ms", own),
        Row::frames("  p95", vec![p95]).at_most(TARGET_FRAMES),
        Row::frames("  the first change after a load", firsts).at_most(FIRST_TARGET_FRAMES),
        Row::frames("  p95 of the other changes", vec![percentile_95(&later)]),
    ];
    if let Some(baseline) = baseline {
        rows.extend(baseline_rows(p95, &baseline));
        let (firsts, later) = first_and_later(&baseline);
        rows.push(Row::frames("  the baseline's first change", firsts));
        rows.push(Row::frames("  p95 of its other changes", vec![percentile_95(&later)]));
    }
    rows
}

/// Separates the first time after each page load from the others.
fn first_and_later(times: &[f64]) -> (Vec<f64>, Vec<f64>) {
    let loads = times.chunks(times.len() / ROUNDS);
    let firsts = loads.clone().map(|times| times[0]).collect();
    (firsts, loads.flat_map(|times| &times[1..]).copied().collect())
}

/// Returns the rows that compare the measured build's `p95` with the baseline's times.
pub fn baseline_rows(p95: f64, baseline: &[f64]) -> [Row; 2] {
    let baseline = percentile_95(baseline);
    [
        Row::frames("  p95 of the baseline", vec![baseline]),
        Row::new("  p95 / that of the baseline", "ratio", vec![p95 / baseline]).at_most(1.0),
    ]
}

/// Returns the times of the measured build, and of the baseline if there is one.
fn by_turns(
    round: fn(&Page, &mut Times),
    baseline: Option<&Path>,
) -> Result<(Times, Option<Times>), String> {
    let (mut own, mut old) = (Times::default(), Times::default());
    for number in 1..=ROUNDS {
        eprintln!("changing a setting, round {number} of {ROUNDS}");
        round(&start_with(e2e::dist_folder(), WATCH)?, &mut own);
        if let Some(folder) = baseline {
            round(&start_with(folder.to_owned(), WATCH)?, &mut old);
        }
    }
    Ok((own, baseline.map(|_| old)))
}

fn click_through(page: &Page, times: &mut Times) {
    page.visit("#/quorum?at=20");
    sleep(READING);
    for (button, term, value) in CLICKS.repeat(CLICK_REPEATS) {
        let place = page.center(&format!("[data-test='key-{button}']"));
        mouse(page, "mouseMoved", "none", place);
        page.exec(&format!("settings.expectClick({term}, {value})"));
        sleep(PAUSE);
        mouse(page, "mousePressed", "left", place);
        sleep(MOVE);
        mouse(page, "mouseReleased", "left", place);
        sleep(PAUSE);
        times.record(page);
    }
}

/// The pointer moves on once the line has arrived and `MOVE` has passed.
fn drag(page: &Page, times: &mut Times) {
    page.visit("#/failure-detector?detector=phi&note=0.Look&at=80");
    sleep(READING);
    let (x, y) = page.center(SLIDER);
    mouse(page, "mouseMoved", "none", (x, y));
    sleep(PAUSE);
    mouse(page, "mousePressed", "left", (x, y));
    sleep(PAUSE);
    page.wait_gone("[data-moving]");
    for steps in MOVES {
        page.exec("settings.expectMove()");
        mouse(page, "mouseMoved", "left", (x + STEP_PX * f64::from(steps), y));
        sleep(MOVE);
        times.record(page);
    }
    mouse(page, "mouseReleased", "left", (x, y));
}

pub fn mouse(page: &Page, kind: &str, button: &str, (x, y): (f64, f64)) {
    let event = json!({ "type": kind, "button": button, "clickCount": 1, "x": x, "y": y });
    page.cdp("Input.dispatchMouseEvent", event);
}
