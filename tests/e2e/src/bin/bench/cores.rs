//! Measures the native command's speedup from a second core, using `taskset` to pin it to one or
//! two cores.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Instant;

use crate::engine::CHECKS;
use crate::samples::Results;
use crate::table::Row;

const ROUNDS: usize = 5;

/// Some of the largest checks, by number and pattern. They are a counterexample, a proof with
/// symmetry reduction, two proofs without it, and a timed check.
const SINGLE: [[&str; 2]; 5] = [
    ["7", "quorum"],
    ["15", "two-phase-commit"],
    ["3", "raft"],
    ["8", "version-vector"],
    ["5", "lease"],
];

/// Measures the speedup for single checks, for all checks of each pattern that `engine` has
/// measured, and for surveys.
pub fn measure(command: &Path, engine: &Results) -> Result<Vec<Row>, String> {
    eprintln!("the command, on one core and on two");
    let checks = engine.names_with_prefix(CHECKS).map(|pattern| vec!["--check", "all", pattern]);
    let runs = [
        vec!["--check", "all"],
        vec!["--sweep", "latency", "quorum"],
        vec!["--seeds", "1..10000", "quorum"],
    ];
    let row = |args: Vec<&str>| {
        let speedup = |_| Ok(seconds("0", command, &args)? / seconds("0,1", command, &args)?);
        let speedups = (0..ROUNDS).map(speedup).collect::<Result<Vec<f64>, String>>()?;
        Ok(Row::new(&format!("two cores / one: {}", args.join(" ")), "ratio", speedups)
            .at_least(1.6))
    };
    let single = SINGLE.into_iter().map(|[number, pattern]| vec!["--check", number, pattern]);
    single.chain(checks).chain(runs).map(row).collect()
}

fn seconds(cores: &str, command: &Path, args: &[&str]) -> Result<f64, String> {
    let mut taskset = Command::new("taskset");
    taskset.args(["--cpu-list", cores]).arg(command).args(args).stdout(Stdio::null());
    let begin = Instant::now();
    match taskset.status() {
        Ok(status) if status.success() => Ok(begin.elapsed().as_secs_f64()),
        Ok(status) => Err(format!("`{}` failed on cores {cores}: {status}.", args.join(" "))),
        Err(error) => Err(format!("`taskset`, which Linux has, cannot be started: {error}.")),
    }
}
