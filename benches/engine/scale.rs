//! Ten times the usual size: whether time grows as the work does, and how much memory it takes.

use super::{Line, timed};
use patternscope::check::STATES_MAX;
use patternscope::lesson::{AnyLesson, Bounds, Check, Entry, Found};
use patternscope::patterns::quorum::Quorum;
use patternscope::session::survey::{Survey, Tally};

const QUORUM: &dyn AnyLesson = &Entry::<Quorum>::new();
/// A page stops at its bound; the command goes on.
const STATES: u32 = if cfg!(target_arch = "wasm32") { STATES_MAX } else { 10 * STATES_MAX };
const RUNS: u32 = 200_000;

pub fn measure(line: Line<'_>) {
    // Memory is the most so far, so what needs less comes first.
    line("runs_growth", &[growth(survey, RUNS)]);
    line("runs_mb", peak_mb().as_slice());
    line("states_growth", &[growth(explore, STATES)]);
    line("states_mb", peak_mb().as_slice());
}

/// How many times as long `size` takes as a tenth of it.
fn growth(work: fn(u32) -> u32, size: u32) -> f64 {
    let [tenth, whole] = [size / 10, size].map(|size| timed(|| work(size)).0);
    whole / tenth
}

/// Measures the curve over R and W with at least so many runs; how many they were.
pub fn survey(runs: u32) -> u32 {
    let sweep = QUORUM.sweeps().iter().find(|sweep| sweep.name == "fresh").expect("the curve");
    let mut survey = Survey::declared(QUORUM, sweep);
    survey.runs = runs.div_ceil(survey.rows().count() as u32);
    for (row, link, seeds) in survey.parcels(1) {
        survey.take(row, Tally::of(QUORUM, &link, seeds, || true));
    }
    survey.rows().map(|row| row.done).sum()
}

/// Looks at so many states of a check that has more; how many they were.
fn explore(states: u32) -> u32 {
    let mut checking = QUORUM.check(&Check {
        commands: &["write.A.penicillin", "read.B", "read.C"],
        bounds: Bounds { crashes: 1, restarts: 1, drops: 1, ..Bounds::CALM },
        ..QUORUM.checks()[0]
    });
    checking.allow(states);
    let checked = checking.go(u32::MAX);
    assert!(matches!(checked.found, Some(Found::TooMany)), "the bound is said: {checked:?}");
    checked.states
}

/// The most memory that this program has had; only Linux tells.
#[cfg(not(target_arch = "wasm32"))]
fn peak_mb() -> Option<f64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let kibibytes: f64 = status.split_once("VmHWM:")?.1.split_whitespace().next()?.parse().ok()?;
    Some(kibibytes * 1_024.0 / 1e6)
}

/// The memory of WebAssembly never shrinks.
#[cfg(target_arch = "wasm32")]
fn peak_mb() -> Option<f64> {
    Some(std::arch::wasm32::memory_size::<0>() as f64 * 65_536.0 / 1e6)
}
