//! Benchmarks the engine against other tools that answer the same questions.
//!
//! ```text
//! two_phase_states_per_s 49602.1 51234.5 …        one line per figure: its name, then every sample
//! ```
//!
//! `cargo run --release --package peers` prints the results, and `cargo xtask bench` adds them to
//! its table. The implementations alternate so that load affects them equally. The reliable figure
//! is their ratio, which is sampled once per round. An argument selects one part: `check`,
//! `symmetry` or `read`.

mod staleness;
mod two_phase;

use std::hint::black_box;
use std::time::Instant;

use staleness::{Reads, by_engine, by_loop, by_model};
use two_phase::stateright::State;
use two_phase::{checker, stateright};

const ROUNDS: usize = 7;
/// 50,816 states: about a second for either checker.
const MANAGERS: u16 = 6;
/// 288 states, repeated often enough to be timed.
const SMALL: u16 = 3;
const SMALL_TIMES: u32 = 100;
/// 3,300 states up to symmetry, of about 61 million.
const MANY: u16 = 10;
/// Trial counts, chosen so that each method takes less than a second.
const TRIALS_OF_LOOP: u32 = 1_000_000;
const TRIALS_OF_MODEL: u32 = 200_000;
const RUNS_OF_ENGINE: u32 = 8_000;

fn main() {
    let only = std::env::args().nth(1);
    for (name, measure) in [("check", check as fn()), ("symmetry", symmetry), ("read", read)] {
        if only.as_ref().is_none_or(|only| only == name) {
            measure();
        }
    }
}

/// Measures the time to prove two-phase commit with symmetry reduction, relative to Stateright's.
fn symmetry() {
    symmetry_of::<MANAGERS>("symmetry_small");
    symmetry_of::<MANY>("symmetry");
}

fn symmetry_of<const N: u16>(name: &str) {
    // Each function returns 1, because the rates are proofs per second.
    let [ours, example, full] = interleaved_rates([
        || checker::explore_reduced(N).states.min(1),
        || stateright::explore_reduced(N, State::sorted_as_in_example).min(1),
        || stateright::explore_reduced(N, State::sorted_fully).min(1),
    ]);
    print_samples(&format!("{name}_ms"), &ours.map(|rate| 1e3 / rate));
    print_samples(&format!("{name}_time_per_stateright"), &ratios(&example, &ours));
    print_samples(&format!("{name}_time_per_stateright_tuned"), &ratios(&full, &ours));
}

/// Measures distinct states of two-phase commit per second.
fn check() {
    assert_eq!(checker::explore(MANAGERS), stateright::explore(MANAGERS), "they are the same");
    let [ours, theirs] = interleaved_rates([
        || checker::explore(MANAGERS).states,
        || stateright::explore(MANAGERS).states,
    ]);
    print_samples("two_phase_states_per_s", &ours);
    print_samples("two_phase_stateright_states_per_s", &theirs);
    print_samples("two_phase_per_stateright", &ratios(&ours, &theirs));
    let [ours, theirs] = interleaved_rates([
        || (0..SMALL_TIMES).map(|_| checker::explore(SMALL).states).sum(),
        || (0..SMALL_TIMES).map(|_| stateright::explore(SMALL).states).sum(),
    ]);
    print_samples("two_phase_small_per_stateright", &ratios(&ours, &theirs));
}

/// Measures read-after-write trials per second, and the share of fresh reads.
fn read() {
    let all = [by_loop(TRIALS_OF_LOOP), by_model(TRIALS_OF_MODEL), by_engine(RUNS_OF_ENGINE)];
    assert!(all.iter().all(|reads| reads.agrees_with(&all[0])), "they disagree: {all:?}");
    print_samples("fresh_share", &all.map(|reads| reads.share()));
    let [plain, model, engine] = interleaved_rates([
        || run_reads(by_loop, TRIALS_OF_LOOP),
        || run_reads(by_model, TRIALS_OF_MODEL),
        || run_reads(by_engine, RUNS_OF_ENGINE),
    ]);
    print_samples("fresh_loop_per_s", &plain);
    print_samples("fresh_model_per_s", &model);
    print_samples("fresh_engine_per_s", &engine);
    print_samples("fresh_model_per_loop", &ratios(&model, &plain));
    print_samples("fresh_engine_per_loop", &ratios(&engine, &plain));
}

/// Runs `trials` reads. `black_box` keeps the compiler from reusing an earlier result.
fn run_reads(method: fn(u32) -> Reads, trials: u32) -> u32 {
    black_box(method(black_box(trials))).total
}

/// Runs the functions in alternation and returns their rates per second in every round. Each
/// function returns the number of items that it processed.
fn interleaved_rates<const WAYS: usize>(methods: [fn() -> u32; WAYS]) -> [[f64; ROUNDS]; WAYS] {
    let mut rates = [[0.0; ROUNDS]; WAYS];
    for round in 0..ROUNDS {
        for (method, rates) in methods.iter().zip(&mut rates) {
            let begin = Instant::now();
            let done = method();
            rates[round] = f64::from(done) / begin.elapsed().as_secs_f64();
        }
    }
    rates
}

fn ratios(one: &[f64; ROUNDS], other: &[f64; ROUNDS]) -> [f64; ROUNDS] {
    std::array::from_fn(|round| one[round] / other[round])
}

fn print_samples(name: &str, samples: &[f64]) {
    let samples: Vec<String> = samples.iter().map(|sample| format!("{sample:.4}")).collect();
    println!("{name} {}", samples.join(" "));
}
