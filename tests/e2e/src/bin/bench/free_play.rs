//! Measures free play in Raft with Traffic and Chaos: the time from a click to its effect, script
//! time per frame, missed frames and memory, early and late in a run.

use std::thread;
use std::time::Duration;

use e2e::Page;
use serde_json::json;

use crate::memory::{MB, used_bytes};
use crate::page::{SCRIPT_SHARE, numbers, percent_missed, percentile_95, start};
use crate::table::{Row, Table, catch_panic};

const LINK: &str = "#/raft?workload=idle&delay=20ms&latency=constant&heartbeat=60ms&live=on\
                    &do=400ms.traffic.on~400ms.chaos.on";
/// The names and the simulated times of the moments that are measured. The run has about 300 events
/// per simulated second, which takes half a minute on the screen. It reaches its limit after 66 s.
const EARLY: (&str, &str) = ("1,000 events", "3600ms");
const LATE: (&str, &str) = ("15,000 events", "50300ms");
const FRAMES: [(&str, &str); 2] = [("1st minute", "1s"), ("30th minute", "59s")];
const SLOWED: &str = "5s";
const CLICKS: usize = 20;
const WINDOW: Duration = Duration::from_secs(10);

pub fn measure(table: &Table) {
    let page = match catch_panic(start) {
        Ok(page) => page,
        Err(reason) => return table.add(&Row::missing("free play", reason)),
    };
    table.measure("frames in free play", || Ok(FRAMES.map(|it| script_time(&page, it)).into()));
    table.measure("free play on a slow CPU", || Ok(vec![missed_frames(&page)]));
    table.measure("clicks in free play", || Ok([EARLY, LATE].map(|it| click(&page, it)).into()));
    table.measure("memory in free play", || {
        open(&page, "3600s");
        page.wait_for("[data-test=full]");
        let (script, engine) = used_bytes(&page);
        let total = script + engine.ok_or("No module of the page exports its memory.")?;
        Ok(vec![Row::new("free play, memory at the limit", "MB", vec![total / MB]).at_most(300.0)])
    });
}

fn open(page: &Page, time: &str) {
    eprintln!("free play at {time}");
    page.visit(&format!("{LINK}&at={time}"));
    page.wait_for("[data-test=free] .scene .node");
}

fn script_time(page: &Page, (name, time): (&str, &str)) -> Row {
    open(page, time);
    page.exec("watch.keepPlaying(100); watch.frames = []");
    thread::sleep(WINDOW);
    let p95 = percentile_95(&numbers(&page.exec("return watch.frames")));
    let label = format!("free play, scripts per frame, {name}: p95");
    Row::frames(&label, vec![p95]).at_most(SCRIPT_SHARE)
}

fn missed_frames(page: &Page) -> Row {
    let throttle = |rate: u8| page.cdp("Emulation.setCPUThrottlingRate", json!({ "rate": rate }));
    open(page, SLOWED);
    page.exec("watch.keepPlaying(100)");
    throttle(2);
    let missed = percent_missed(&numbers(&page.exec("return watch.gaps(10000)")));
    throttle(1);
    Row::new("free play, frames missed, CPU slowed 2 times", "%", vec![missed]).at_most(2.0)
}

/// Includes up to 17 ms of waiting for the frame.
fn click(page: &Page, (name, time): (&str, &str)) -> Row {
    open(page, time);
    page.exec("watch.keepPlaying(100)");
    let durations = numbers(&page.exec(&format!("return watch.press('press-reading', {CLICKS})")));
    let what = format!("free play, click until painted, {name}: p95");
    Row::frames(&what, vec![percentile_95(&durations)]).at_most(3.0)
}
