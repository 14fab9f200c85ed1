//! Tests the challenges with real code, which runs in the native engine.

mod quickjs {
    mod browser;
    mod diagnosis;
    #[cfg(feature = "wasmtime")]
    mod engines;
    mod limits;
    mod repeats;
    mod rules;
    mod scheduling;
    mod solutions;
    mod versions;
}

use challenges::check::{ChallengeTest, FailedRun};
use challenges::{Challenge, texts};
use effort::Effort;
use std::fs;

fn install_engine() {
    script::native::install_from_checkout().unwrap();
}

/// Returns the code of the `starter`, the `reference`, or a wrong solution such as `wrong-1`.
fn solution(challenge: Challenge, name: &str) -> String {
    if name == "starter" {
        return texts::task_texts(challenge.name()).unwrap().starter_code.to_string();
    }
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/solutions");
    fs::read_to_string(format!("{folder}/{}/{name}.js", challenge.name())).unwrap()
}

/// Tests `source`, which must fail. Only the deep level waits for the simplest of several failures.
#[track_caller]
fn failure_of(challenge: Challenge, source: &str) -> FailedRun {
    install_engine();
    let mut test = ChallengeTest::new(challenge, source);
    while test.verdict().is_none() && (test.failure().is_none() || effort::level() == Effort::Deep)
    {
        let task = test.next_task().expect("an unfinished test has a task");
        test.record(task.run());
    }
    test.failure().unwrap_or_else(|| panic!("{} passes:\n{source}", challenge.name())).clone()
}
