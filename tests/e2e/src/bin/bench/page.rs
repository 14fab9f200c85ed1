//! Measures the page's responsiveness and its script time per frame during playback.

use std::thread;
use std::time::Duration;

use e2e::Page;
use serde_json::{Value, json};

use crate::memory;
use crate::table::{Row, Table, catch_panic};

/// A script that runs before the page's own scripts.
const WATCH: &str = include_str!("watch.js");

const LOADS: usize = 9;
const WINDOWS: usize = 5;
const WINDOW: Duration = Duration::from_secs(3);
const JUMPS: usize = 20;
const GESTURES: usize = 64;
/// Duration of two frames at 60 Hz, in milliseconds.
const TWO_FRAMES: f64 = 33.4;
/// The name, the link and the selector of each slider that is dragged.
pub const SLIDERS: [(&str, &str, &str); 3] = [
    ("R", "#/quorum?at=20", "[data-test=param-r] .slider"),
    ("W", "#/quorum?at=20", "[data-test=param-w] .slider"),
    ("φ", "#/failure-detector?detector=phi&at=80", "[data-test=param-phi] .slider"),
];
/// Operations in the long run, of eleven events each.
const OPERATIONS: usize = 910;

pub fn measure(table: &Table, minutes: f64) {
    let page = match catch_panic(start) {
        Ok(page) => page,
        Err(reason) => return table.add(&Row::missing("the page in use", reason)),
    };
    let page = &page;
    table.measure("page interactive", || Ok(vec![interactive(page).at_most(1_000.0)]));
    let long = long_link();
    for (what, link, speed) in [
        ("the default story", "#/quorum", 100),
        ("five doctors at once, 4×", "#/quorum?workload=busy&clients=5", 400),
        ("a 10,000-event run, 4×", long.as_str(), 400),
    ] {
        table.measure(&format!("scripts per frame, {what}"), || {
            Ok(measure_playback(page, what, link, speed).into())
        });
    }
    table.measure("jump in a 10,000-event run", || Ok(vec![measure_seek(page)]));
    table.measure("zoom and pan in 10,000 events", || Ok(measure_zoom_and_pan(page)));
    table.measure("frames on a slow CPU", || Ok(vec![measure_slow_cpu(page)]));
    table.measure("frames while measuring", || Ok(measure_under_load(page).into()));
    table.measure("proving a par", || crate::proofs::measure(page));
    table.measure("opening a large log", || crate::logs::measure(page));
    table.measure("memory while playing", || memory::measure(page, minutes));
    table.measure("memory over ten minutes", || memory::measure_ten_minutes(page));
}

pub fn start() -> Result<Page, String> {
    let page = Page::start()?;
    page.set_viewport(1440, 900);
    page.cdp("Network.enable", json!({}));
    page.cdp("Network.setCacheDisabled", json!({ "cacheDisabled": true }));
    page.cdp("Network.setBypassServiceWorker", json!({ "bypass": true }));
    page.cdp("Page.addScriptToEvaluateOnNewDocument", json!({ "source": WATCH }));
    Ok(page)
}

/// Measures the time from the start of navigation until the play button has responded to a click.
/// The browser cache is disabled, and the page is served from localhost.
fn interactive(page: &Page) -> Row {
    eprintln!("the page, loading it {LOADS} times");
    let load = |_| {
        page.visit("#/quorum");
        page.wait_until("the play button react", "watch.interactive");
        page.exec("return watch.interactive").as_f64().unwrap_or(f64::NAN)
    };
    Row::new("page interactive, from localhost", "ms", (0..LOADS).map(load).collect())
}

/// Measures script time per frame, over the frames in which scripts ran: the p95 and the maximum of
/// each time window.
fn measure_playback(page: &Page, what: &str, link: &str, speed: u16) -> [Row; 2] {
    eprintln!("the page, playing {what}");
    page.visit(link);
    page.wait_until("the play button react", "watch.interactive");
    page.exec(&format!("watch.keepPlaying({speed})"));
    let (mut p95, mut longest) = (Vec::new(), Vec::new());
    for _ in 0..WINDOWS {
        page.exec("watch.frames = []");
        thread::sleep(WINDOW);
        let frames = numbers(&page.exec("return watch.frames"));
        p95.push(percentile_95(&frames));
        longest.push(frames.into_iter().fold(f64::NAN, f64::max));
    }
    [
        Row::new(&format!("scripts per frame, {what}: p95"), "ms", p95).at_most(4.0),
        Row::new("  the longest frame of three seconds", "ms", longest),
    ]
}

/// Measures the script time from a scrubber move until the page has rendered that event. Expects
/// the long run that [`measure_playback`] has opened.
fn measure_seek(page: &Page) -> Row {
    let times = numbers(&page.exec(&format!("return watch.jump({JUMPS})")));
    Row::new("jump in a 10,000-event run, page and all", "ms", times)
}

/// Measures zooming and panning in the long run that [`measure_playback`] has opened. Each sample
/// lasts from the input until the next frame is painted, so it includes up to 17 ms of waiting for
/// that frame. Unsupported gestures are skipped.
fn measure_zoom_and_pan(page: &Page) -> Vec<Row> {
    let (mut rows, mut element_counts) = (Vec::new(), Vec::new());
    for (what, kind) in [
        ("zoom in 10,000 events by button, until painted", "buttons"),
        ("zoom in 10,000 events by wheel, until painted", "wheel"),
        ("pan in 10,000 events by wheel, until painted", "pan"),
    ] {
        eprintln!("the page, trying to {what}");
        let found = page.exec(&format!("return watch.gesture('{kind}', {GESTURES})"));
        if found.is_null() {
            eprintln!("-- the page does not do that");
            continue;
        }
        let durations = numbers(&found["spent"]);
        let p95 = percentile_95(&durations);
        rows.push(Row::new(what, "ms", durations).at_most(TWO_FRAMES));
        rows.push(Row::new("  p95", "ms", vec![p95]).at_most(TWO_FRAMES));
        element_counts.extend(numbers(&found["elements"]));
    }
    let all = page.exec("return document.querySelectorAll('*').length");
    rows.push(
        Row::new("elements of the diagram meanwhile", "nodes", element_counts).at_most(5_000.0),
    );
    rows.push(Row::new("  of the whole page, at the end", "nodes", numbers(&json!([all]))));
    rows
}

/// Frames missed while chapter 2 plays with the CPU slowed 4 times, one sample per pattern.
fn measure_slow_cpu(page: &Page) -> Row {
    eprintln!("the page, playing on a slow CPU");
    let throttle = |rate: u8| page.cdp("Emulation.setCPUThrottlingRate", json!({ "rate": rate }));
    page.visit("");
    page.wait_for("a.entry");
    let cards = "[...document.querySelectorAll('[data-test^=entry-]')]\
        .map(card => card.hash.split('?')[0])";
    let links = page.exec(&format!("return {cards}"));
    let missed = links.as_array().into_iter().flatten().filter_map(Value::as_str).map(|link| {
        page.visit(link);
        page.wait_until("the play button react", "watch.interactive");
        page.click("[data-test=chapter-2]");
        page.wait_for("[data-test=chapter-2][aria-current]");
        page.exec("watch.keepPlaying(100)");
        throttle(4);
        let gaps = numbers(&page.exec("return watch.gaps(5000)"));
        throttle(1);
        percent_missed(&gaps)
    });
    Row::new("frames missed in a chapter, CPU slowed 4 times", "%", missed.collect()).at_most(1.0)
}

/// Opens the drawer at the tab with this name.
pub fn open_tab(page: &Page, name: &str) {
    if page.attr("[data-test=drawer]", "aria-expanded").as_deref() != Some("true") {
        page.click("[data-test=drawer]");
    }
    page.click(&format!("[data-test=tab-{name}]"));
}

/// Time from a move of a slider until the new run is painted, with the Settings panel open. It
/// includes up to 17 ms of waiting for the frame.
pub fn measure_drag(page: &Page, (name, link, slider): (&str, &str, &str)) -> Row {
    eprintln!("the page, dragging {name}");
    page.visit(link);
    page.wait_until("the play button react", "watch.interactive");
    open_tab(page, "settings");
    page.wait_for(slider);
    let durations = numbers(&page.exec(&format!("return watch.drag('{slider}', {GESTURES})")));
    let what = format!("dragging {name}, until painted: p95");
    Row::new(&what, "ms", vec![percentile_95(&durations)]).at_most(TWO_FRAMES)
}

/// Measures frame times while a pattern's sweeps run one by one, and then all its model checks.
fn measure_under_load(page: &Page) -> [Row; 2] {
    eprintln!("the page, measuring and proving");
    let (mut missed, mut longest) = (Vec::new(), Vec::new());
    for _ in 0..WINDOWS {
        page.visit("#/quorum");
        open_tab(page, "measure");
        page.wait_for("#chart");
        let mut gaps = numbers(&page.exec("return watch.sweepAll()"));
        open_tab(page, "guarantees");
        page.click("[data-test=proofs]");
        page.wait_for("[data-test=check-run]");
        gaps.extend(numbers(&page.exec("return watch.proveAll()")));
        missed.push(percent_missed(&gaps));
        longest.push(gaps.into_iter().fold(0.0, f64::max));
    }
    [
        Row::new("frames missed while all is measured and proved", "%", missed),
        Row::new("  the longest time between two frames", "ms", longest).at_most(17.0),
    ]
}

/// Returns the same workload as in benches/engine: alternating writes and reads, round-robin over
/// the clinics.
fn long_link() -> String {
    let intervention = |number: usize| {
        let (ms, clinic) = ((number + 1) * 20, ["A", "B", "C", "D", "E"][number % 5]);
        match number % 2 {
            0 => format!("{ms}ms.write.{clinic}.v{number}"),
            _ => format!("{ms}ms.read.{clinic}"),
        }
    };
    let interventions: Vec<String> = (0..OPERATIONS).map(intervention).collect();
    format!("#/quorum?skip=all&do={}", interventions.join("~"))
}

pub fn percentile_95(samples: &[f64]) -> f64 {
    let mut sorted = samples.to_vec();
    sorted.sort_by(f64::total_cmp);
    sorted.get(sorted.len() * 95 / 100).copied().unwrap_or(f64::NAN)
}

/// Returns the share of frames at 60 Hz that were missed, given the times between frames.
pub fn percent_missed(gaps: &[f64]) -> f64 {
    let due: f64 = gaps.iter().map(|gap| (2.0 * gap / TWO_FRAMES).round().max(1.0)).sum();
    100.0 * (due - gaps.len() as f64) / due
}

pub fn numbers(value: &Value) -> Vec<f64> {
    value.as_array().into_iter().flatten().filter_map(Value::as_f64).collect()
}
