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
    let misses = HAND_INS.lines().filter_map(|line| line.strip_prefix("no ")?.split(' ').next());
    let wrong: Vec<&str> = misses.filter(|link| !(1..=3).contains(&results(link).len())).collect();
    assert_eq!(wrong, [""; 0]);
}
