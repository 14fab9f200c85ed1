//! Measures the page's memory use during continuous playback, and sets how much it may grow. Reads
//! the length of the playback from `BENCH_MINUTES`, and sets its default.

use std::env;
use std::thread;
use std::time::Duration;

use e2e::Page;
use serde_json::json;

use crate::table::Row;

const LINK: &str = "#/quorum?workload=busy&clients=5";
/// Maximum warm-up time, after which all long-lived memory is allocated. The warm-up is a tenth of
/// the total time if that is shorter.
const WARM_UP: Duration = Duration::from_secs(30);
pub const MB: f64 = 1_000_000.0;

/// Returns the playback duration in minutes: BENCH_MINUTES, or 5 by default.
pub fn minutes() -> Result<f64, String> {
    let Ok(text) = env::var("BENCH_MINUTES") else { return Ok(5.0) };
    let minutes = text.parse().ok().filter(|minutes: &f64| *minutes > 0.0 && minutes.is_finite());
    minutes.ok_or_else(|| format!("BENCH_MINUTES is `{text}`, not a number of minutes."))
}

/// Measures memory growth during playback at 4× speed.
pub fn measure(page: &Page, minutes: f64) -> Result<Vec<Row>, String> {
    let whole = Duration::from_secs_f64(minutes * 60.0);
    let warm = WARM_UP.min(whole / 10);
    eprintln!("the page, playing for {minutes} minutes");
    page.visit(LINK);
    page.wait_until("the play button react", "watch.interactive");
    page.exec("watch.keepPlaying(400)");
    thread::sleep(warm);
    let before = used_bytes(page);
    thread::sleep(whole - warm);
    let after = used_bytes(page);
    // Each row can be missing on its own: the JS heap size is available even if the wasm memory is
    // not.
    let row = |what: &str, bytes: Option<f64>| match bytes {
        Some(bytes) => Row::new(what, "MB", vec![bytes / MB]),
        None => Row::missing(what, "No module of the page exports its memory.".to_owned()),
    };
    let sum = |(script, wasm): (f64, Option<f64>)| wasm.map(|wasm| script + wasm);
    let growth = after.1.zip(before.1).map(|(after, before)| after - before);
    Ok(vec![
        row(&format!("memory after {} s of playing", warm.as_secs()), sum(before)),
        row(&format!("memory after {minutes} minutes of playing"), sum(after)),
        row("  of that the engine's", after.1),
        row("  growth of what scripts hold", Some(after.0 - before.0)).at_most(0.5),
        // Less than one WebAssembly memory page.
        row("  growth of the engine's memory", growth).at_most(0.06),
    ])
}

/// Plays every frame of ten minutes at 4× without waiting for the clock. The engine's memory is a
/// high-water mark, so it grows at first, and should then level off.
pub fn measure_ten_minutes(page: &Page) -> Result<Vec<Row>, String> {
    eprintln!("the page, playing the frames of ten minutes");
    page.visit(LINK);
    page.wait_until("the play button react", "watch.interactive");
    page.exec("watch.keepPlaying(400)");
    let five_minutes = || {
        // Use short steps, because WebDriver has a script timeout.
        for _ in 0..30 {
            page.exec("return watch.fastForward(10)");
        }
        used_bytes(page).1.ok_or("No module of the page exports its memory.")
    };
    let (half, whole) = (five_minutes()? / MB, five_minutes()? / MB);
    Ok(vec![
        Row::new("the engine's memory after ten minutes of frames", "MB", vec![whole]),
        Row::new("  growth in the last five", "MB", vec![whole - half]).at_most(0.06),
    ])
}

/// Collects garbage, then returns the bytes used by the JS heap and by the WebAssembly memory,
/// which never shrinks.
pub fn used_bytes(page: &Page) -> (f64, Option<f64>) {
    page.exec("watch.frames = []");
    page.cdp("HeapProfiler.collectGarbage", json!({}));
    let scripts = page.cdp("Runtime.getHeapUsage", json!({}));
    let wasm = page.exec("return watch.memory?.buffer.byteLength ?? null");
    (scripts["usedSize"].as_f64().unwrap_or(f64::NAN), wasm.as_f64())
}
