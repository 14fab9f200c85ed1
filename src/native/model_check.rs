//! Implements `--check`, which runs a pattern's bounded model checks and prints a report on each.
//! The limit on states is higher than in the browser. `--check all` starts the slowest checks
//! first.

use super::cli::rejected;
use super::threads::in_given_order;
use lesson::check::parallel::{run_on_idle_cores, run_on_threads};
use lesson::kit::words::pluralize;
use lesson::{
    AnyLesson, Check, CheckProgress, CheckResult, Counterexample, ExpectedResult, format_number,
    sort_by_key,
};
use std::cmp::Reverse;
use std::io::{self, Write};
use std::num::NonZeroUsize;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

/// Maximum number of distinct states to explore. They take about 1 GB.
const STATES_MAX: u32 = 5_000_000;

/// The name that selects all of a pattern's checks.
pub const ALL: &str = "all";

/// Runs the check called `name`, or all of the pattern's checks, and prints the result.
pub fn run_check(
    lesson: &dyn AnyLesson,
    name: &str,
    threads: NonZeroUsize,
    out: &mut impl Write,
) -> io::Result<()> {
    if name == ALL {
        return run_all_checks(&[lesson], threads, out);
    }
    let check = find(lesson, name).ok_or_else(|| io::Error::other(unknown_check(lesson, name)))?;
    write!(out, "{}", report(lesson, &check, run_on_threads(lesson, &check, STATES_MAX, threads)))
}

/// Runs all checks of these patterns. If there are several patterns, each result is prefixed with
/// its pattern's name. A pattern without checks is named on standard error, because silence would
/// look like a pass.
///
/// Each thread runs one check at a time. When no check is left to start, idle cores help with those
/// that are still running.
pub fn run_all_checks(
    lessons: &[&dyn AnyLesson],
    threads: NonZeroUsize,
    out: &mut impl Write,
) -> io::Result<()> {
    for lesson in lessons.iter().filter(|it| it.tables().checks.is_empty()) {
        super::print::warn([no_checks(*lesson)]);
    }
    let all = lessons.iter().flat_map(|it| it.tables().checks.iter().map(|check| (*it, check)));
    let mut checks: Vec<(usize, (&dyn AnyLesson, &Check))> = all.enumerate().collect();
    sort_by_key(&mut checks, |(_, (_, check))| longest_first(check));
    let unfinished = AtomicUsize::new(checks.len());
    let spare = AtomicUsize::new(threads.get().saturating_sub(checks.len()));
    let work = |(lesson, check): (&dyn AnyLesson, &Check)| {
        let checked = match threads.get() {
            1 => run_on_threads(lesson, check, STATES_MAX, threads),
            _ => run_on_idle_cores(lesson, check, STATES_MAX, &spare),
        };
        // If no check is left for this thread to start, offer its core to the running checks.
        if unfinished.fetch_sub(1, Relaxed) <= threads.get() {
            spare.fetch_add(1, Relaxed);
        }
        match lessons {
            [_] => report(lesson, check, checked),
            _ => format!("{}: {}", lesson.about().name, report(lesson, check, checked)),
        }
    };
    let mut separator = "";
    in_given_order(checks.into_iter(), threads.get(), work, |text| {
        write!(out, "{}{text}", std::mem::replace(&mut separator, "\n"))
    })
}

/// Sort key that starts the slowest checks first, so that cores do not idle while a late check
/// finishes.
///
/// Checks that expect a violation come first. Their number of states is unknown, but it grows with
/// the length of the counterexample. They are therefore sorted by that length. The other checks
/// follow, sorted by their expected number of states.
fn longest_first(check: &Check) -> Reverse<(bool, u64)> {
    Reverse(match check.expected {
        ExpectedResult::BreaksInMoves(moves) => (true, moves as u64),
        ExpectedResult::HoldsInStates(states) => (false, states.into()),
    })
}

/// Returns a multi-line report on a finished check.
fn report(lesson: &dyn AnyLesson, check: &Check, checked: CheckProgress) -> String {
    let states = format_number(Some(f64::from(checked.states)));
    let mut lines = vec![check.title.to_string()];
    lines.extend(lesson.asked(check).into_iter().map(|line| format!("  {line}")));
    if let given @ 1.. = check.bounds.opening_moves.len() {
        lines.push(format!(
            "  The search starts after {} fixed in advance.",
            pluralize(given as u64, "move")
        ));
    }
    match checked.found.expect("the check has finished") {
        CheckResult::Holds => {
            let depth = pluralize(checked.depth, "move");
            lines.push(format!("Holds in all {states} states, up to {depth} deep."));
        }
        CheckResult::TooMany => {
            lines.push(format!("Held in {states} states, but the search is incomplete."))
        }
        CheckResult::Broken(counterexample) => {
            let Counterexample { why, moves, run } = *counterexample;
            let (guarantee, count) =
                (lesson.title_of(check.guarantee), pluralize(moves.len() as u64, "move"));
            lines.push(format!("“{guarantee}” breaks after a minimum of {count}: {why}."));
            let moves = (1..).zip(moves);
            lines.extend(
                moves.map(|(number, description): (u32, String)| {
                    format!("{number:>4}  {description}")
                }),
            );
            let run = run.map(|(link, at)| format!("The run, broken at event {at}: {link}"));
            lines.extend(run);
        }
    }
    lines.push(String::new());
    lines.join("\n")
}

/// Finds a check. `name` is either its number, counted from 1, or the id of a rule that has a
/// check.
fn find(lesson: &dyn AnyLesson, name: &str) -> Option<Check> {
    let declared = name.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
    let declared = declared.and_then(|at| lesson.tables().checks.get(at)).copied();
    declared.or_else(|| rules(lesson).into_iter().find(|(line, _)| *line == name).map(|(_, it)| it))
}

fn rules(lesson: &dyn AnyLesson) -> Vec<(&'static str, Check)> {
    let algorithm = lesson.algorithm(&lesson.params().resolve(&[]).0);
    let rules = algorithm.lines().filter_map(|line| line.rule);
    rules.filter_map(|rule| Some((rule.line, rule.check?))).collect()
}

fn no_checks(lesson: &dyn AnyLesson) -> String {
    format!("{} has no model checks, so it was not checked", lesson.about().name)
}

fn unknown_check(lesson: &dyn AnyLesson, name: &str) -> String {
    let declared = (1..).zip(lesson.tables().checks);
    let declared: Vec<String> =
        declared.map(|(number, check)| format!("  {number}  {}", check.title)).collect();
    let rules: Vec<&str> = rules(lesson).into_iter().map(|(line, _)| line).collect();
    if declared.is_empty() && rules.is_empty() {
        return no_checks(lesson);
    }
    let rejected = rejected(name);
    format!(
        "--check needs a number or the name of a rule{rejected}; {ALL} stands for every \
         check. This pattern declares:\n{}\n\
         Rules whose shortest broken run can be found: {}",
        declared.join("\n"),
        rules.join(", ")
    )
}
