//! Tests the story's questions in runs that are not chapters. The next story part must answer each
//! question, and the position of the correct option must vary.

use lesson::link::Link;
use lesson::run::Trace;
use session::Session;
use test_catalog::catalog;

/// Runs that use the general story instead of a chapter: each pattern's typical run, and some runs
/// with faults.
const LINKS: &[&str] = &[
    "quorum?seed=1",
    "two-phase-commit?seed=1",
    "vector-clock?seed=1",
    "quorum?r=1&w=1&seed=2",
    "two-phase-commit?protocol=cooperative&latency=constant&do=30ms.crash.C",
    "two-phase-commit?coordinators=3&latency=constant&do=30ms.crash.C",
    "vector-clock?merge=add",
];

/// Opens a run with its adaptive story.
fn open(link: &str) -> Session {
    testing::page::by_button(&catalog(), Link::parse(link))
}

fn stops_between(trace: &Trace, from: u32, to: u32) -> usize {
    trace
        .parts
        .iter()
        .filter_map(|part| part.trigger_event)
        .filter(|at| from < *at && *at < to)
        .count()
}

#[test]
fn no_part_comes_between_a_question_and_its_answer() {
    for link in LINKS {
        let trace = &open(link).trace;
        for part in &trace.parts {
            let answer = part.question.as_ref().and_then(|question| question.revealed_answer);
            if let (Some(asked), Some((_, answered))) = (part.trigger_event, answer) {
                assert_eq!(stops_between(trace, asked, answered), 0, "{link}: {}", part.name);
            }
        }
    }
}

#[test]
fn the_right_answers_of_a_usual_run_are_shown_in_different_places() {
    for link in &LINKS[..3] {
        let session = open(link);
        let questions = session.trace.parts.iter().filter_map(|part| part.question.as_ref());
        let position = |question| {
            let order = session.story().option_order(question);
            order.iter().position(|option| Some(*option) == question.revealed_answer.map(|it| it.0))
        };
        let positions: Vec<usize> = questions.filter_map(position).collect();
        let first = positions.iter().filter(|position| **position == 0).count();
        let varies = positions.iter().any(|position| *position != positions[0]);
        assert!(positions.len() == 3 && first <= 1 && varies, "{link}: {positions:?}");
    }
}
