//! Tests that a model check gives the same result on any number of threads.

use std::assert_matches;

use lesson::check::run_on_threads;
use lesson::{AnyLesson, Check, CheckResult, ExpectedResult};
use std::num::NonZeroUsize;
use test_catalog::catalog;

/// Returns the whole result as text: the counts, the verdict, and any counterexample with its link.
fn result(lesson: &dyn AnyLesson, check: &Check, states_max: u32, threads: usize) -> String {
    let threads = NonZeroUsize::new(threads).expect("at least one");
    format!("{:?}", run_on_threads(lesson, check, states_max, threads))
}

/// Returns every check that `--check` can run: the declared ones and those of the rules.
fn all_checks(lesson: &dyn AnyLesson) -> Vec<Check> {
    let algorithm = lesson.algorithm(&lesson.params().resolve(&[]).0);
    let of_rules = algorithm.lines().filter_map(|line| line.rule?.check);
    lesson.tables().checks.iter().copied().chain(of_rules).collect()
}

/// Threads identify states by hash, so this also finds a `Hash` that leaves out part of a state.
#[test]
fn every_check_has_the_same_result_on_three_threads() {
    for lesson in catalog().iter() {
        for check in effort::thin(2, all_checks(lesson)) {
            let states_max = effort::by_level(2_000, 1_000_000, 1_000_000);
            let [one, three] = [1, 3].map(|threads| result(lesson, &check, states_max, threads));
            assert_eq!(three, one, "{}", check.title);
        }
    }
}

/// The limits fall before the first expansion, inside rounds, and around the end of the search.
#[test]
fn the_state_limit_ends_a_search_at_the_same_state() {
    for lesson in catalog().iter() {
        let is_proof = |check: &&Check| matches!(check.expected, ExpectedResult::HoldsInStates(_));
        let proof = lesson.tables().checks.iter().find(is_proof);
        for check in proof.into_iter().chain(lesson.tables().checks.iter().find(|it| !is_proof(it)))
        {
            let all = run_on_threads(
                lesson,
                check,
                effort::by_level(1_000, 10_000, 100_000),
                NonZeroUsize::MIN,
            )
            .states;
            for states_max in [0, 1, 2, all / 3, all - 1, all, all + 1] {
                let one = result(lesson, check, states_max, 1);
                for threads in [2, 7] {
                    let many = result(lesson, check, states_max, threads);
                    assert_eq!(many, one, "{}, {states_max} states", check.title);
                }
            }
        }
    }
}

#[test]
fn a_search_that_reaches_the_limit_proves_nothing() {
    let lesson = catalog().get("quorum").expect("a pattern");
    let threads = NonZeroUsize::new(2).expect("two");
    let checked = run_on_threads(lesson, &lesson.tables().checks[0], 1_000, threads);
    assert_matches!(checked.found, Some(CheckResult::TooMany), "{checked:?}");
}
