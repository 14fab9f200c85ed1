//! Version 1 of the test keeps the runs of 0.4.0, on which the marks of its worksheets rest.
//! Version 2 has random ids, and forgives bad luck.

use crate::{failure_of, install_engine, solution};
use challenges::Challenge::{self, ChargeOnce, Election, OrderNumbers};
use challenges::check::{Test, Verdict, Version};
use challenges::guarantees::ELECTS;

fn first_version(challenge: Challenge, name: &str, runs: u32) -> Test {
    install_engine();
    let test = Test::new(challenge, &solution(challenge, name));
    test.with_version(Version::One).with_seeds(1..=runs)
}

#[test]
fn version_1_makes_its_released_number_of_requests_and_faults() {
    let count = |challenge: &Challenge| {
        let mut test = first_version(*challenge, "reference", 3);
        while let Some(task) = test.next_task() {
            test.record(task.run());
        }
        test.tried().iter().map(|(_, count)| count).sum()
    };
    let counts: Vec<u32> = Challenge::ALL.iter().map(count).collect();
    assert_eq!(counts, [61, 70, 46, 122, 78, 132, 125, 128, 191, 67, 123, 111]);
}

#[test]
fn version_1_finds_its_released_failure() {
    let verdict = first_version(ChargeOnce, "wrong-1", 1_000).finish();
    let Verdict::Failed(failed) = verdict else { panic!("{verdict}") };
    let acts = "21ms.delay.c2-A.1.684ms 21ms.pay.c2.k3.40 310ms.crash.A 312ms.restart.A";
    assert_eq!((failed.seed, failed.link.acts.join(" ").as_str()), (Some(11), acts));
}

#[test]
fn only_version_2_has_random_ids() {
    let test = first_version(OrderNumbers, "request-id", 20);
    assert!(matches!(test.clone().finish(), Verdict::Passed { .. }));
    let verdict = test.with_version(Version::Two).finish();
    let Verdict::Failed(failed) = verdict else { panic!("{verdict}") };
    assert_eq!(failed.link.param("ids"), Some("random"));
}

#[test]
fn missing_a_deadline_regularly_is_no_bad_luck() {
    let source = solution(Election, "reference").replace("[250, 450]", "[1900, 2600]");
    let failed = failure_of(Election, &source);
    assert!(failed.guarantee == ELECTS && failed.seed < Some(100), "{failed}");
}
