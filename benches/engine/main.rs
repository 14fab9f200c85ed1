//! Benchmarks the engine with the same code natively and as wasm in a browser.
//!
//! ```text
//! rederive_5000_ms 9.81 9.77 9.93 …        one line per figure: its name, then every sample
//! ```
//!
//! `cargo bench` prints the results. `cargo xtask bench` also builds this file for wasm, alternates
//! between the two builds, and puts the results in one table with the page's size and timings.
//!
//! This does not use Criterion, which cannot run in a page, where the performance targets apply,
//! and whose statistics assume a quiet machine. Native and wasm runs alternate so that load affects
//! both. The reliable figures are the medians and their ratio.
//!
//! To compare two native builds on Linux, set `MALLOC_TRIM_THRESHOLD_=1000000000` and
//! `MALLOC_MMAP_THRESHOLD_=33554432`. Otherwise glibc may return memory between samples in only one
//! of them, which can slow a short benchmark by a third.

mod scale;

use course::catalog::{Catalog, CatalogEntry};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::{AnyLesson, Check, ExpectedResult, Lesson, LessonAdapter, limits};
use patternscope::patterns::quorum::Quorum;
use patternscope::patterns::quorum::message::Command;
use patternscope::patterns::state_machine_replication::Raft;
use session::Session;
use sim::random::{Random, StreamPurpose, uniform_below};
use sim::simulation::SameTimePriority;
use sim::{Intervention, NodeId, Simulation, Time};
use std::fmt::Write;
use std::hint::black_box;

/// Eleven events each: a command, five messages out, five back.
const OPERATIONS_5000: usize = 455;
const OPERATIONS_10000: usize = 910;
/// Each operation ends before the next begins.
const INTERVAL_MS: u64 = 20;
const CLINICS: u16 = 5;

/// Samples per measurement, after one warm-up.
const SAMPLES: usize = 5;
/// Number of events to seek in the long run. Each seek is repeated, because a browser's clock is
/// coarse.
const SEEK_TARGETS: usize = 200;
const SEEKS: u32 = 5;
/// Limit on distinct states per check. Most checks finish within it, and all together take a few
/// seconds.
const STATES: u32 = 10_000;
/// Number of runs for the sweep over R and W. Together they take less than a second.
const SURVEY_RUNS: u32 = 15_000;

/// A callback that receives a measurement's name and samples.
type Reporter<'l> = &'l mut dyn FnMut(&str, &[f64]);

/// Measures speed, or scalability if `mode` is `scale`.
fn measure(mode: &str) -> String {
    let mut report = String::new();
    let figures: fn(Reporter<'_>) = if mode == "scale" { scale::measure } else { speed };
    figures(&mut |name, samples| {
        let samples: Vec<String> = samples.iter().map(|sample| format!("{sample:.4}")).collect();
        writeln!(report, "{name} {}", samples.join(" ")).expect("a string takes everything");
    });
    report
}

fn speed(report: Reporter<'_>) {
    // Measured first, before the browser has optimized the code, as when a user opens a link.
    let text = link(OPERATIONS_5000);
    let (cold_ms, events) = timed(|| derive(&text).records.len());
    assert!((5_000..5_100).contains(&events), "{events} events");
    report("first_5000_ms", &[cold_ms]);
    // The timing includes dropping a run, because the page drops the old one when it replaces it.
    let warm_ms = samples(|| timed(|| drop(black_box(derive(&text)))).0);
    report("rederive_5000_ms", &warm_ms);
    report("rederive_event_us", &warm_ms.map(|ms| ms * 1e3 / events as f64));

    let story = "quorum";
    let story_ms = samples(|| timed(|| (0..20).for_each(|_| drop(black_box(derive(story))))).0);
    report("story_ms", &story_ms.map(|ms| ms / 20.0));

    let [few, many] = [100, 1_000].map(|faults| samples(|| timed(|| tell(faults)).0));
    report("tell_100_faults_ms", &few);
    report("tell_1000_faults_ms", &many);
    let growth: Vec<f64> = many.iter().zip(few).map(|(many, few)| many / few).collect();
    report("tell_growth", &growth);

    let lesson = Quorum::new(&Quorum::params().resolve(&[]).0);
    report(
        "engine_events_per_s",
        &samples(|| {
            let (ms, events) = timed(|| simulate(&lesson, OPERATIONS_10000));
            f64::from(events) * 1e3 / ms
        }),
    );

    let steady = Link::parse("state-machine-replication?workload=steady&nodes=5&sensors=6");
    let steady = Raft::new(&Raft::params().resolve(&steady.params).0);
    report(
        "raft_events_per_s",
        &samples(|| {
            let (ms, events) = timed(|| simulate_steady(&steady));
            f64::from(events) * 1e3 / ms
        }),
    );

    report("fixed_work_ms", &samples(|| timed(fixed_work).0));

    let trace = derive(&link(OPERATIONS_10000));
    assert!((10_000..10_100).contains(&trace.records.len()), "{} events", trace.records.len());
    let passes = samples(|| seek(&trace));
    report("seek_median_ms", &passes.map(|pass| pass.0));
    report("seek_worst_ms", &passes.map(|pass| pass.1));

    for lesson in checked_lessons() {
        let name = lesson.about().name;
        report(&format!("first_checks/{name}"), &[explore(lesson)]);
        report(&format!("checks/{name}"), &samples(|| explore(lesson)));
    }

    let survey = || {
        let (ms, runs) = timed(|| scale::survey(SURVEY_RUNS));
        f64::from(runs) * 1e3 / ms
    };
    report("first_survey_runs_per_s", &[survey()]);
    report("survey_runs_per_s", &samples(survey));
}

/// Alternates writes and reads, round-robin over the clinics.
fn operation(number: usize) -> (Time, NodeId, Command) {
    let time = Time((number as u64 + 1) * INTERVAL_MS * 1_000);
    let command = match number % 2 {
        0 => Command::Write(format!("v{number}")),
        _ => Command::Read,
    };
    (time, NodeId((number % usize::from(CLINICS)) as u16), command)
}

/// Returns a link whose run consists of this many operations.
fn link(operations: usize) -> String {
    let intervention = |number| {
        let (time, node, command) = operation(number);
        let (ms, clinic) = (time.0 / 1_000, char::from(b'A' + node.0 as u8));
        match command {
            Command::Write(value) => format!("{ms}ms.write.{clinic}.{value}"),
            Command::Read => format!("{ms}ms.read.{clinic}"),
        }
    };
    let interventions: Vec<String> = (0..operations).map(intervention).collect();
    format!("#/quorum?n={CLINICS}&skip=all&do={}", interventions.join("~"))
}

/// Does all the work from parsing a link to a finished trace.
fn derive(text: &str) -> Trace {
    LessonAdapter::<Quorum>::new().run(&Link::parse(text))
}

/// Tells chapter 2, with its card, after a clinic has crashed and restarted this often in all.
fn tell(faults: usize) -> String {
    let fault = |at: usize| format!("{}ms.{}.C", 20 + at, ["crash", "restart"][at % 2]);
    let faults: Vec<String> = (0..faults).map(fault).collect();
    let link = Link::parse(&format!("quorum?chapter=2&do={}", faults.join("~")));
    let catalog = Catalog::new(vec![CatalogEntry::new::<Quorum>()]);
    let session = Session::open(&catalog, link).expect("a known pattern");
    assert!(session.chapter().is_some_and(|(_, it)| it.parts.len() > faults.len()));
    session.story().printed_story()
}

/// Runs only the kernel and the protocol, without records, captions or guarantees. Returns the
/// number of events.
fn simulate(lesson: &Quorum, operations: usize) -> u32 {
    let limits = limits((Quorum::SIMULATION.settle)(lesson));
    let mut simulation = Simulation::new(lesson, lesson.network(), 1, limits);
    for number in 0..operations {
        let (time, node, command) = operation(number);
        simulation.schedule_intervention(
            (time, SameTimePriority::User),
            Intervention::Command(node, command),
            number as u32,
            None,
        );
    }
    let mut events = 0;
    while let Ok(step) = simulation.step() {
        black_box(step);
        events += 1;
    }
    events
}

/// Runs five nodes that replicate a steady load from six sensors. Returns the number of events.
fn simulate_steady(raft: &Raft) -> u32 {
    let limits = limits((Raft::SIMULATION.settle)(raft));
    let mut simulation = Simulation::new(raft, raft.network(), 1, limits);
    let mut events = 0;
    while let Ok(step) = simulation.step() {
        black_box(step);
        events += 1;
    }
    events
}

/// Runs the model checks of `lesson` that hold, and returns distinct states per second. Checks that
/// fail are left out: they end early and spend most of their time building the counterexample's
/// run.
fn explore(lesson: &dyn AnyLesson) -> f64 {
    let holds = |check: &&Check| matches!(check.expected, ExpectedResult::HoldsInStates(_));
    let count_states = |check| lesson.check(check).advance(STATES).states;
    let (ms, states) =
        timed(|| lesson.tables().checks.iter().filter(holds).map(count_states).sum::<u32>());
    f64::from(states) * 1e3 / ms
}

/// A fixed computation. The variation of its timings measures the machine's noise.
fn fixed_work() -> u64 {
    (0..10_000_000).fold(1, |sum: u64, step| black_box(sum.wrapping_mul(31) ^ step))
}

/// Seeks to random events. Returns the median and worst times, in milliseconds.
fn seek(trace: &Trace) -> (f64, f64) {
    let mut rng = Random::stream(1, StreamPurpose::Test, [0, 0, 0]);
    let mut all: Vec<f64> = Vec::new();
    for _ in 0..SEEK_TARGETS {
        let at = uniform_below(&mut rng, u64::from(trace.last()) + 1) as u32;
        let (ms, ()) =
            timed(|| (0..SEEKS).for_each(|_| drop(black_box(trace.state_queries().cards(at)))));
        all.push(ms / f64::from(SEEKS));
    }
    all.sort_by(f64::total_cmp);
    (all[all.len() / 2], all[all.len() - 1])
}

fn samples<T: Copy>(mut one: impl FnMut() -> T) -> [T; SAMPLES] {
    one();
    std::array::from_fn(|_| one())
}

fn timed<T>(work: impl FnOnce() -> T) -> (f64, T) {
    let begin = clock::now();
    let result = black_box(work());
    (clock::now() - begin, result)
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    print!("{}", measure(&std::env::args().nth(1).unwrap_or_default()));
}

/// Returns the patterns whose model checks are run: all of them.
#[cfg(not(target_arch = "wasm32"))]
fn checked_lessons() -> Vec<&'static dyn AnyLesson> {
    let catalog = patternscope::patterns::catalog();
    catalog.listed().iter().filter_map(|listed| catalog.get(listed.about.name)).collect()
}

#[cfg(not(target_arch = "wasm32"))]
mod clock {
    use std::sync::LazyLock;
    use std::time::Instant;

    /// Milliseconds since the first call.
    pub fn now() -> f64 {
        static START: LazyLock<Instant> = LazyLock::new(Instant::now);
        START.elapsed().as_secs_f64() * 1e3
    }
}

/// Empty, because the page calls [`run`] instead.
#[cfg(target_arch = "wasm32")]
fn main() {}

/// Returns the patterns whose model checks are run: only those that this build links anyway.
#[cfg(target_arch = "wasm32")]
fn checked_lessons() -> [&'static dyn AnyLesson; 2] {
    [const { &LessonAdapter::<Quorum>::new() }, const { &LessonAdapter::<Raft>::new() }]
}

#[cfg(target_arch = "wasm32")]
#[wasm_bindgen::prelude::wasm_bindgen]
pub fn run(mode: &str) -> String {
    measure(mode)
}

#[cfg(target_arch = "wasm32")]
mod clock {
    use wasm_bindgen::prelude::wasm_bindgen;

    #[wasm_bindgen]
    extern "C" {
        /// Milliseconds since the page was opened.
        #[wasm_bindgen(js_namespace = performance)]
        pub fn now() -> f64;
    }
}
