//! Measures the page's responsiveness and its script time per frame during playback.

use std::path::PathBuf;
use std::thread;
use std::time::Duration;

use e2e::{Host, Page};
use serde_json::{Value, json};

use crate::table::{FRAME_MS, Row, Table, catch_panic};

/// A script that runs before the page's own scripts.
const WATCH: &str = include_str!("watch.js");

const LOADS: usize = 9;
const WINDOWS: usize = 5;
const WINDOW: Duration = Duration::from_secs(3);
const JUMPS: usize = 20;
const GESTURES: usize = 64;
/// The target for the scripts' share of a frame during playback.
pub const SCRIPT_SHARE: f64 = 0.24;
/// Operations in the long run, of eleven events each.
const OPERATIONS: usize = 910;

pub fn measure(table: &Table) {
    let page = match catch_panic(start_playing) {
        Ok(page) => page,
        Err(reason) => return table.add(&Row::missing("the page in use", reason)),
    };
    let page = &page;
    table.measure("page interactive", || Ok(vec![interactive(page)]));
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
    table.measure("frames while measuring", || Ok(measure_under_load(page).into()));
}

pub fn start() -> Result<Page, String> {
    start_with(e2e::dist_folder(), WATCH)
}

/// Like [`start`], but each run plays as soon as it is loaded.
pub fn start_playing() -> Result<Page, String> {
    start_with(e2e::dist_folder(), &format!("{WATCH}watch.playAtOnce();"))
}

/// Starts a browser without caches for the site in `folder`. `script` runs before the page's own.
pub fn start_with(folder: PathBuf, script: &str) -> Result<Page, String> {
    let page = Page::start_as(Host::OnlineOnly, folder)?;
    page.set_viewport(1440, 900);
    page.cdp("Network.enable", json!({}));
    page.cdp("Network.setCacheDisabled", json!({ "cacheDisabled": true }));
    page.cdp("Page.addScriptToEvaluateOnNewDocument", json!({ "source": script }));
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
        Row::frames(&format!("scripts per frame, {what}: p95"), p95).at_most(SCRIPT_SHARE),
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
    open_tab(page, "diagram");
    page.wait_for("[data-test=diagram] .drawing");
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
        rows.push(Row::frames(what, durations).at_most(2.0));
        rows.push(Row::frames("  p95", vec![p95]).at_most(2.0));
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
pub fn measure_slow_cpu(page: &Page) -> Row {
    eprintln!("the page, playing on a slow CPU");
    let throttle = |rate: u8| page.cdp("Emulation.setCPUThrottlingRate", json!({ "rate": rate }));
    page.visit("");
    let missed = card_links(page).into_iter().map(|link| {
        page.visit(&link);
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

/// Returns the link of each pattern's card on the home page, which must be open.
pub fn card_links(page: &Page) -> Vec<String> {
    page.wait_for("a.entry");
    // The lesson on consistency has a card too, but is no pattern.
    let css = "a.entry[data-test^=entry-]:not([data-test=entry-consistency])";
    let cards = format!("[...document.querySelectorAll('{css}')]");
    serde_json::from_value(page.exec(&format!("return {cards}.map(card => card.hash)")))
        .unwrap_or_default()
}

/// Opens the drawer at the tab with this name.
pub fn open_tab(page: &Page, name: &str) {
    if page.attr("[data-test=drawer]", "aria-expanded").as_deref() != Some("true") {
        page.click("[data-test=drawer]");
    }
    page.click(&format!("[data-test=tab-{name}]"));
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
        Row::frames("  the longest time between two frames", longest).at_most(1.02),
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
    let due: f64 = gaps.iter().map(|gap| (gap / FRAME_MS).round().max(1.0)).sum();
    100.0 * (due - gaps.len() as f64) / due
}

pub fn numbers(value: &Value) -> Vec<f64> {
    value.as_array().into_iter().flatten().filter_map(Value::as_f64).collect()
}
