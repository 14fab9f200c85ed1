//! Measures how soon the scene moves after a click on **Step** or **Next part**, in chapter 2. As
//! in `settings.rs`, a sample lasts from the event's time stamp until the frame is painted, and a
//! baseline build takes turns with the measured one.

use std::path::Path;
use std::thread::sleep;
use std::time::Duration;

use e2e::Page;

use crate::page::{percentile_95, start_with};
use crate::settings::{WATCH, baseline_rows, mouse};
use crate::table::{Row, Table};

const TARGET_FRAMES: f64 = 3.0;
const STEP: &str = "[data-test=forward]";
const NEXT: &str = "[data-test=beat-next]";
/// Number of steps in each chapter. The shortest has only a few more.
const STEPS: usize = 10;
/// The time for which a learner reads before each click.
const READING: Duration = Duration::from_secs(1);
/// The pause after a click. The driver's calls would otherwise delay the frame.
const PAUSE: Duration = Duration::from_millis(250);

pub fn measure(table: &Table, baseline: Option<&Path>) {
    let main = ["vector-clock", "two-phase-commit", "quorum", "failure-detector"];
    for (what, patterns) in [("four stories", &main[..]), ("Raft", &["raft"; 3])] {
        let label = format!("Step or Next part until the scene moves, {what}");
        table.measure(&label, || rows(&label, patterns, baseline));
    }
}

fn rows(label: &str, patterns: &[&str], baseline: Option<&Path>) -> Result<Vec<Row>, String> {
    let page = start_with(e2e::dist_folder(), WATCH)?;
    let old_page = baseline.map(|folder| start_with(folder.to_owned(), WATCH)).transpose()?;
    let mut times = Vec::new();
    let mut old_times = Vec::new();
    for pattern in patterns {
        times.extend(read_chapter(&page, pattern));
        if let Some(old_page) = &old_page {
            old_times.extend(read_chapter(old_page, pattern));
        }
    }
    let p95 = percentile_95(&times);
    let mut rows =
        vec![Row::new(label, "ms", times), Row::frames("  p95", vec![p95]).at_most(TARGET_FRAMES)];
    if old_page.is_some() {
        rows.extend(baseline_rows(p95, &old_times));
    }
    Ok(rows)
}

/// Takes the first steps of a chapter. Then loads it again, and goes through all of its parts.
fn read_chapter(page: &Page, pattern: &str) -> Vec<f64> {
    eprintln!("stepping through {pattern}");
    let link = format!("#/{pattern}");
    page.visit(&link);
    let mut times: Vec<f64> = (0..STEPS).map(|_| timed_click(page, STEP)).collect();
    page.visit(&link);
    loop {
        match page.text(NEXT).trim() {
            "Next chapter" => return times,
            "Next part" => times.push(timed_click(page, NEXT)),
            // This skips a question, or the rest of the playback.
            _ => page.click(NEXT),
        }
    }
}

fn timed_click(page: &Page, css: &str) -> f64 {
    page.wait_gone("[data-moving]");
    let place = page.center(css);
    mouse(page, "mouseMoved", "none", place);
    sleep(READING);
    page.exec("settings.expectMotion()");
    mouse(page, "mousePressed", "left", place);
    mouse(page, "mouseReleased", "left", place);
    sleep(PAUSE);
    page.exec("return settings.answer").as_f64().unwrap_or(f64::NAN)
}
