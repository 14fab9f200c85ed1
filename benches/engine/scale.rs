//! Measures time growth and memory use at ten times the usual size, and sets those workloads. The
//! memory limits are in `tests/e2e/src/bin/bench/engine.rs`.

use std::assert_matches;

use super::{Reporter, samples, timed};
use course::catalog::{Catalog, CatalogEntry};
use course::exercise::assignment::{reference_solution, variant_id};
use grading::{Grader, Ids, Plan, Repeats};
use lesson::check::STATES_MAX;
use lesson::link::Link;
use lesson::{AnyLesson, Bounds, Check, CheckResult, LessonAdapter};
use measure::survey::{SeedBatchResults, Survey};
use patternscope::patterns::quorum::Quorum;

const QUORUM: &dyn AnyLesson = &LessonAdapter::<Quorum>::new();
/// The page stops at its state limit, but the native command does not.
const STATES: u32 = if cfg!(target_arch = "wasm32") { STATES_MAX } else { 10 * STATES_MAX };
const RUNS: u32 = 200_000;

pub fn measure(report: Reporter<'_>) {
    // Peak memory only grows, so the smaller workload runs first.
    report("grading_growth", &[grading_growth()]);
    report("runs_growth", &[growth(survey, RUNS)]);
    report("runs_mb", peak_mb().as_slice());
    report("states_growth", &[growth(explore, STATES)]);
    report("states_mb", peak_mb().as_slice());
    #[cfg(not(target_arch = "wasm32"))]
    {
        report("parallel_states_growth", &[growth(explore_on_two_threads, STATES)]);
        report("parallel_states_mb", peak_mb().as_slice());
    }
}

/// Returns the ratio of the time for `size` to the time for a tenth of it.
fn growth(work: fn(u32) -> u32, size: u32) -> f64 {
    let [tenth, whole] = [size / 10, size].map(|size| timed(|| work(size)).0);
    whole / tenth
}

/// Runs the sweep over R and W with at least `runs` runs. Returns the actual number.
pub fn survey(runs: u32) -> u32 {
    let sweep =
        QUORUM.tables().sweeps.iter().find(|sweep| sweep.name == "fresh").expect("the curve");
    let mut survey = Survey::from_sweep(QUORUM, sweep);
    survey.runs_per_row = runs.div_ceil(survey.rows().count() as u32);
    for (row, link, seeds) in survey.batches(1) {
        survey.merge(row, SeedBatchResults::of(QUORUM, &link, seeds, || true));
    }
    survey.rows().map(|row| row.completed_runs).sum()
}

/// Returns a model check with more states than the limit.
fn large_check() -> Check {
    Check {
        commands: &["write.A.penicillin", "read.B", "read.C"],
        bounds: Bounds {
            max_crashes: 1,
            max_restarts: 1,
            max_drops: 1,
            ..Bounds::NO_FAULTS_OR_TIMERS
        },
        ..QUORUM.tables().checks[0]
    }
}

/// Explores `states` states of the large check. Returns the actual number.
fn explore(states: u32) -> u32 {
    let mut checking = QUORUM.check(&large_check());
    checking.set_states_max(states);
    let checked = checking.advance(u32::MAX);
    assert_matches!(checked.found, Some(CheckResult::TooMany), "the bound is said: {checked:?}");
    checked.states
}

#[cfg(not(target_arch = "wasm32"))]
fn explore_on_two_threads(states: u32) -> u32 {
    let threads = std::num::NonZero::new(2).expect("not 0");
    lesson::check::run_on_threads(QUORUM, &large_check(), states, threads).states
}

/// Returns the peak memory of this process. Available only on Linux.
#[cfg(not(target_arch = "wasm32"))]
fn peak_mb() -> Option<f64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let kibibytes: f64 = status.split_once("VmHWM:")?.1.split_whitespace().next()?.parse().ok()?;
    Some(kibibytes * 1_024.0 / 1e6)
}

/// Returns the size of WebAssembly's linear memory, which never shrinks and so equals the peak.
#[cfg(target_arch = "wasm32")]
fn peak_mb() -> Option<f64> {
    Some(std::arch::wasm32::memory_size::<0>() as f64 * 65_536.0 / 1e6)
}

/// Returns the time to grade 1,200 hand-ins, relative to 120. Each student has a variant and a run
/// of their own, so no result is memoized.
fn grading_growth() -> f64 {
    let catalog = Catalog::new(vec![CatalogEntry::new::<Quorum>()]);
    let row = |student: u32| {
        let id = variant_id("lost-write", &format!("s{student}"));
        let variant = catalog.exercise(&Link { exercise: Some(id), ..Link::of("quorum") });
        let mut link = variant.as_ref().and_then(reference_solution).expect("a solution");
        link.interventions.push(format!("{}ms.read.A", 500 + student));
        format!(
            "Student {student},s{student},\"https://lab.example.edu/#{}\"\n",
            link.to_url_safe()
        )
    };
    let grade = |size: u32| {
        let list = format!("Name,ID,Link\n{}", (0..size).map(row).collect::<String>());
        let (ms, book) = timed(|| {
            let plan = Plan::parse("quorum?exercise=lost-write.assigned").expect("an exercise");
            let mut grader = Grader::new(&catalog, plan, Ids::Detect).expect("a grader");
            grader.load(list);
            while grader.advance(&catalog).expect("a valid list") {}
            let book = grader.gradebook(Repeats::Best);
            (book.csv(), book)
        });
        assert_eq!(book.1.students.iter().filter(|it| it.total() > 0.0).count(), size as usize);
        ms
    };
    // Alternate the sizes, and use the fastest sample of each, which has the least noise.
    let times = samples(|| [120, 1_200].map(grade));
    let fastest = |at: usize| times.iter().map(|pair| pair[at]).fold(f64::INFINITY, f64::min);
    fastest(1) / fastest(0)
}
