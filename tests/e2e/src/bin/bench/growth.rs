//! Measures how the time and the peak memory of a job grow with its input, in the command and in
//! the page.

use std::path::{Path, PathBuf};
use std::process::{self, Command};
use std::time::{Duration, Instant};
use std::{env, fs, thread};

use e2e::Page;
use serde_json::json;

use crate::table::Row;

/// Maximum growth of the time per unit of input. Sorting and cache misses add a little to 1.
const TIME_GROWTH_MAX: f64 = 1.5;
/// Maximum growth of the peak memory per unit of input.
const MEMORY_GROWTH_MAX: f64 = 1.0;
/// The page may block its main thread for this many frames.
const BLOCKED_MAX: f64 = 12.0;
const TIMEOUT: Duration = Duration::from_secs(600);

/// Starts a clock at the next click or choice of files. Half a second after `isDone` holds, `cost`
/// has the time until then, the size of the engine's memory, and the longest gap between two ticks.
const WATCH: &str = "window.cost = null;
    let start, took, last = performance.now(), blocked = 0;
    for (const type of ['click', 'change'])
        addEventListener(type, () => (start ??= performance.now()), true);
    const timer = setInterval(() => {
        const now = performance.now();
        [blocked, last] = [Math.max(blocked, now - last), now];
        took = start && isDone() ? (took ?? now - start) : undefined;
        if (now > start + took + 500) {
            clearInterval(timer);
            cost = [took, watch.memory.buffer.byteLength / 1e6, blocked];
        }
    });";

#[derive(Clone, Copy)]
pub struct Cost {
    pub ms: f64,
    pub peak_mb: f64,
    /// The longest block of the main thread. `None` for the command.
    pub blocked_ms: Option<f64>,
}

impl Cost {
    /// Runs `command` under GNU time, and fails unless its output or its error contains `expected`.
    pub fn of_command(command: &Path, args: &[&str], expected: &str) -> Result<Cost, String> {
        let mut time = Command::new("time");
        time.args(["--format", "%M"]).arg(command).args(args);
        let begin = Instant::now();
        let output =
            time.output().map_err(|why| format!("GNU `time` cannot be started: {why}."))?;
        let ms = begin.elapsed().as_secs_f64() * 1e3;
        let [out, errors] = [&output.stdout, &output.stderr].map(|it| String::from_utf8_lossy(it));
        let kib = errors.lines().last().and_then(|line| line.parse::<f64>().ok());
        match kib.filter(|_| out.contains(expected) || errors.contains(expected)) {
            Some(kib) => Ok(Cost { ms, peak_mb: kib * 1.024e-3, blocked_ms: None }),
            None => Err(format!("The command did not print `{expected}`. {errors}")),
        }
    }

    /// Measures from the click or the choice of files in `action` until the page has `css`.
    pub fn in_page(page: &Page, action: impl FnOnce(), css: &str) -> Cost {
        page.exec(&format!("const isDone = () => document.querySelector({css:?}); {WATCH}"));
        action();
        // The largest jobs can outlast the timeouts of `wait_until` and `exec`.
        let query = json!({ "expression": "cost !== null" });
        let begin = Instant::now();
        while page.cdp("Runtime.evaluate", query.clone())["result"]["value"] != true {
            assert!(begin.elapsed() < TIMEOUT, "The page never showed `{css}`.");
            thread::sleep(Duration::from_millis(200));
        }
        let cost = page.exec("return cost");
        let [ms, peak_mb, blocked_ms] = [0, 1, 2].map(|at| cost[at].as_f64().unwrap_or(f64::NAN));
        Cost { ms, peak_mb, blocked_ms: Some(blocked_ms) }
    }
}

/// Measures each of the growing `sizes` in turn, `rounds` times. `unit` names what they count, and
/// `measure` gets a size. The aims compare the last two sizes, where fixed costs matter least.
pub fn measure(
    job: &str,
    (sizes, unit): (&[usize], &str),
    rounds: usize,
    mut measure: impl FnMut(usize) -> Result<Cost, String>,
) -> Result<Vec<Row>, String> {
    eprintln!("{job}");
    let round = |_| sizes.iter().map(|size| measure(*size)).collect();
    let rounds: Vec<Vec<Cost>> = (0..rounds).map(round).collect::<Result<_, _>>()?;
    let mut rows = Vec::new();
    for (at, size) in sizes.iter().enumerate() {
        let costs = || rounds.iter().map(|round| round[at]);
        rows.push(Row::new(
            &format!("{job}, {size} {unit}"),
            "ms",
            costs().map(|it| it.ms).collect(),
        ));
        rows.push(Row::new("  peak memory", "MB", costs().map(|it| it.peak_mb).collect()));
        if let Some(blocked) = costs().map(|it| it.blocked_ms).collect() {
            rows.push(Row::frames("  longest block", blocked).at_most(BLOCKED_MAX));
        }
    }
    let (small, large) = (sizes.len() - 2, sizes.len() - 1);
    let growth = |what: &str, of: fn(Cost) -> f64| {
        let per_unit = |round: &[Cost], at: usize| of(round[at]) / sizes[at] as f64;
        let ratios = rounds.iter().map(|it| per_unit(it, large) / per_unit(it, small)).collect();
        let label = format!("  {what} per unit, {} / {} {unit}", sizes[large], sizes[small]);
        Row::new(&label, "ratio", ratios)
    };
    rows.push(growth("time", |it| it.ms).at_most(TIME_GROWTH_MAX));
    rows.push(growth("memory", |it| it.peak_mb).at_most(MEMORY_GROWTH_MAX));
    Ok(rows)
}

/// A temporary folder for generated input.
pub struct Scratch(PathBuf);

impl Scratch {
    pub fn new() -> Self {
        Self(env::temp_dir().join(format!("patternscope-bench-{}", process::id())))
    }

    pub fn path(&self, name: &str) -> String {
        self.0.join(name).to_string_lossy().into_owned()
    }

    /// Writes the file `name`, and the folders above it.
    pub fn write(&self, name: &str, text: &str) -> Result<(), String> {
        let path = self.0.join(name);
        let folder = path.parent().map_or(Ok(()), fs::create_dir_all);
        folder.and_then(|()| fs::write(&path, text)).map_err(|why| format!("{name}: {why}"))
    }
}

impl Drop for Scratch {
    fn drop(&mut self) {
        // Nothing may have been written.
        let _ = fs::remove_dir_all(&self.0);
    }
}

/// Returns a number that looks random. For an exercise and a student ID, it is the hash that picks
/// the student's variant, which the lab never changes.
pub fn hash(subject: &str, id: &str) -> usize {
    let step = |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    let z = format!("{subject}\0{id}").bytes().fold(0xcbf2_9ce4_8422_2325, step);
    let z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    (z ^ (z >> 31)) as usize
}
