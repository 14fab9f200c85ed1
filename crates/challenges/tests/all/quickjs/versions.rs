//! Version 1 of the test keeps the runs of 0.4.0, on which the marks of its worksheets rest.
//! Version 2 has random ids and requires more requests to succeed. Both forgive bad luck.

use std::assert_matches;

use crate::quickjs::solutions::assert_replays;
use crate::{failure_of, install_engine, solution};
use challenges::Challenge::{self, ChargeOnce, Election, OrderNumbers, OwnWrites, Transfer};
use challenges::check::{ChallengeTest, FailedRun, Task, Verdict, Version};
use challenges::guarantees::{ANSWERS, CHARGED_ONCE, ELECTS};

fn first_version(challenge: Challenge, name: &str, runs: u32) -> ChallengeTest {
    install_engine();
    let test = ChallengeTest::new(challenge, &solution(challenge, name));
    test.with_version(Version::One).with_seeds(1..=runs)
}

/// Returns the first failure of the reference in `runs` runs, after its text `old` becomes `new`.
fn failure_of_edit(
    (challenge, version): (Challenge, Version),
    (old, new): (&str, &str),
    runs: u32,
) -> Option<FailedRun> {
    install_engine();
    let source = solution(challenge, "reference").replace(old, new);
    let mut test =
        ChallengeTest::new(challenge, &source).with_version(version).with_seeds(1..=runs);
    while test.verdict().is_none() && test.failure().is_none() {
        let task = test.next_task().expect("an unfinished test has a task");
        test.record(task.run());
    }
    test.failure().cloned()
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn version_1_makes_its_released_number_of_requests_and_faults() {
    let count = |challenge: &Challenge| {
        let mut test = first_version(*challenge, "reference", 3);
        while let Some(task) = test.next_task() {
            test.record(task.run());
        }
        test.counts_by_kind().iter().map(|(_, count)| count).sum()
    };
    let counts: Vec<u32> = Challenge::ALL.iter().map(count).collect();
    assert_eq!(counts, [61, 70, 46, 122, 78, 132, 125, 128, 191, 67, 123, 111]);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn version_1_finds_its_released_failure() {
    let verdict = first_version(ChargeOnce, "wrong-1", 1_000).finish();
    let Verdict::Failed(failed) = verdict else { panic!("{verdict}") };
    let interventions = "21ms.delay.c2-A.1.684ms 21ms.pay.c2.k3.40 310ms.crash.A 312ms.restart.A";
    assert_eq!(
        (failed.seed, failed.link.interventions.join(" ").as_str()),
        (Some(11), interventions)
    );
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn only_version_2_has_random_ids() {
    let test = first_version(OrderNumbers, "request-id", 20);
    assert_matches!(test.clone().finish(), Verdict::Passed { .. });
    let verdict = test.with_version(Version::Two).finish();
    let Verdict::Failed(failed) = verdict else { panic!("{verdict}") };
    assert_eq!(failed.link.param("ids"), Some("random"));
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn missing_a_deadline_regularly_is_no_bad_luck() {
    let source = solution(Election, "reference").replace("[250, 450]", "[1900, 2600]");
    let failed = failure_of(Election, &source);
    assert!(failed.guarantee == ELECTS && failed.seed < Some(100), "{failed}");
}

/// The last request for the total arrives at 2.61 s, and later if the judges are lenient.
#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn five_narrow_misses_of_a_deadline_are_forgiven_and_nothing_else() {
    let failure = |condition: &str, answer: &str, runs| {
        let new = format!("now() > 2600 && {condition} ? {answer} : reply(msg, {{ total");
        let failed =
            failure_of_edit((ChargeOnce, Version::One), ("reply(msg, { total", &new), runs);
        failed.map(|it| (it.seed.unwrap(), it.guarantee))
    };
    let (briefly, refusal) = ("now() < 2700 + random(2)", "refuse(msg)");
    assert_eq!(failure(briefly, refusal, 5), None);
    assert_eq!(failure(briefly, refusal, 6), Some((6, ANSWERS.into())));
    assert_eq!(failure("now() < 2700", refusal, 1), Some((1, ANSWERS.into())));
    assert_eq!(failure("random(2) < 2", refusal, 1), Some((1, ANSWERS.into())));
    assert_eq!(failure(briefly, "reply(msg, { total: 9999 })", 1), Some((1, CHARGED_ONCE.into())));
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn both_versions_allow_ten_billion_steps() {
    for version in [Version::One, Version::Two] {
        let mut test = ChallengeTest::new(ChargeOnce, "").with_version(version);
        let last = std::iter::from_fn(|| test.next_task()).last();
        assert_matches!(last, Some(Task::Try { steps: 10_000_000_000, .. }));
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn only_version_2_requires_every_amount_that_the_payer_has() {
    let one_dollar = ("if (memory.open)", "if (memory.open || msg.amount > 1)");
    assert_eq!(failure_of_edit((Transfer, Version::One), one_dollar, 3), None);
    let never_all = (">= 0", "> 0");
    let capped = ("if (memory.open)", "if (memory.open || msg.amount > 200)");
    for edit in [one_dollar, never_all, capped].into_iter().take(effort::by_level(1, 3, 3)) {
        let failed = failure_of_edit((Transfer, Version::Two), edit, 200).expect(edit.1);
        assert_eq!((&*failed.guarantee, failed.link.param("amounts")), (ANSWERS, Some("any")));
        assert_replays(&failed);
        let stored = failed.link.with_param("amounts", None);
        assert!(challenges::first_failure(&challenges::lesson().run(&stored)).is_none());
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn version_2_requires_a_save_after_the_faults() {
    let stops_after_a_crash = "if (disk.version > 0 && !memory.hasSaved) return refuse(msg);
        memory.hasSaved = true; disk.address = msg.address;";
    let edit = ("disk.address = msg.address;", stops_after_a_crash);
    let failed = failure_of_edit((OwnWrites, Version::Two), edit, 20).expect("a save is refused");
    assert_eq!(failed.guarantee, ANSWERS);
}
