//! A verdict does not depend on how a test's tasks are divided, ordered or sliced.

use std::assert_matches;

use crate::{install_engine, solution};
use challenges::Challenge::{self, ChargeOnce, OrderNumbers};
use challenges::check::{ChallengeTest, Task, TaskResult, Verdict, begin};

/// Runs `task` in the smallest slices. It and its result pass through JSON, as with a worker.
fn run_remotely(task: &Task) -> TaskResult {
    let mut work = begin(&serde_json::from_str(&serde_json::to_string(task).unwrap()).unwrap());
    let result = std::iter::repeat_with(|| work.advance(&|| false)).flatten().next().unwrap();
    serde_json::from_str(&serde_json::to_string(&result).unwrap()).unwrap()
}

/// Keeps `workers` tasks in flight, and always lets the newest one finish first.
fn finish_in_reverse(mut test: ChallengeTest, workers: usize) -> Verdict {
    let mut running = Vec::new();
    loop {
        if let Some(verdict) = test.verdict() {
            return verdict;
        }
        let idle = workers - running.len();
        running.extend(std::iter::from_fn(|| test.next_task()).take(idle));
        test.record(run_remotely(&running.pop().expect("an unfinished test has a task")));
    }
}

fn assert_same_verdict(challenge: Challenge, name: &str) -> Verdict {
    install_engine();
    let test = ChallengeTest::new(challenge, &solution(challenge, name)).with_seeds(1..=50);
    let verdict = test.clone().finish();
    assert_eq!(finish_in_reverse(test, 4), verdict);
    verdict
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_failure_does_not_depend_on_the_workers() {
    assert_matches!(assert_same_verdict(ChargeOnce, "wrong-1"), Verdict::Failed(_));
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_pass_does_not_depend_on_the_workers() {
    let verdict = assert_same_verdict(OrderNumbers, "reference");
    assert_matches!(verdict, Verdict::Passed { runs: 50, .. }, "{verdict}");
}
