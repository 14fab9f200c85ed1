//! Tests what a failed attempt says about its run.

use super::HAND_INS;
use patternscope::link::Link;
use patternscope::session::Session;
use test_catalog::catalog;

fn results(link: &str) -> Vec<String> {
    let session = Session::open(&catalog(), Link::parse(link)).expect(link);
    let outcomes = session.attempt_outcomes(&session.starting_outcomes());
    outcomes.into_iter().map(|outcome| outcome.result).collect()
}

#[test]
fn attempts_that_miss_the_same_goal_tell_their_own_results() {
    for (acts, expected) in [
        ("115ms.pause.A~1s.resume.A", "Ana gets $30"),
        ("200ms.pause.A~400ms.resume.A", "Ana gets $40"),
        ("200ms.pause.A", "Ana gets no page"),
    ] {
        let results = results(&format!("caching?exercise=slow-fill&do={acts}"));
        assert!(results.iter().any(|it| it.starts_with(expected)), "{acts}: {results:?}");
    }
}

#[test]
fn every_near_miss_tells_a_few_results() {
    let mut exercise = None;
    let mut wrong = Vec::new();
    for line in HAND_INS.lines().filter(|line| !line.starts_with('#')) {
        match line.split_whitespace().collect::<Vec<_>>()[..] {
            [heading] => exercise = catalog().exercise(&Link::parse(heading)),
            ["no", link, ..] => {
                let exercise = exercise.as_ref().expect("hand-ins follow their exercise");
                let mut link = Link { exercise: Some(exercise.id.clone()), ..Link::parse(link) };
                link.acts.retain(|act| !exercise.start.given.contains(act));
                // Some exercises about leases have no trader and no price change to tell of.
                let least = usize::from(link.pattern != "lease");
                if !(least..=3).contains(&results(&link.to_string()).len()) {
                    wrong.push(link.to_string());
                }
            }
            _ => {}
        }
    }
    assert_eq!(wrong, [""; 0]);
}
