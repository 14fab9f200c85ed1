//! Measures time growth and memory use at ten times the usual size.

use super::{Line, timed};
use patternscope::check::STATES_MAX;
use patternscope::lesson::{AnyLesson, Bounds, Check, Entry, Found};
use patternscope::patterns::quorum::Quorum;
use patternscope::session::survey::{Survey, Tally};

const QUORUM: &dyn AnyLesson = &Entry::<Quorum>::new();
/// The page stops at its state limit, but the native command does not.
const STATES: u32 = if cfg!(target_arch = "wasm32") { STATES_MAX } else { 10 * STATES_MAX };
const RUNS: u32 = 200_000;

pub fn measure(line: Line<'_>) {
    // Peak memory only grows, so the smaller workload runs first.
    line("runs_growth", &[growth(survey, RUNS)]);
    line("runs_mb", peak_mb().as_slice());
    line("states_growth", &[growth(explore, STATES)]);
    line("states_mb", peak_mb().as_slice());
}

/// Returns the ratio of the time for `size` to the time for a tenth of it.
fn growth(work: fn(u32) -> u32, size: u32) -> f64 {
    let [tenth, whole] = [size / 10, size].map(|size| timed(|| work(size)).0);
    whole / tenth
}

/// Runs the sweep over R and W with at least `runs` runs. Returns the actual number.
pub fn survey(runs: u32) -> u32 {
    let sweep = QUORUM.sweeps().iter().find(|sweep| sweep.name == "fresh").expect("the curve");
    let mut survey = Survey::declared(QUORUM, sweep);
    survey.runs = runs.div_ceil(survey.rows().count() as u32);
    for (row, link, seeds) in survey.parcels(1) {
        survey.take(row, Tally::of(QUORUM, &link, seeds, || true));
    }
    survey.rows().map(|row| row.done).sum()
}

/// Explores `states` states of a larger model check. Returns the actual number.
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

/// Returns the peak memory of this process. Available only on Linux.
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
