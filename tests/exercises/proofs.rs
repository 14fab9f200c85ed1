//! Tests the proofs that an exercise cannot be solved with fewer interventions.

use std::assert_matches;

use course::exercise::{Exercise, Par, parse_all, proof};
use lesson::CheckResult;
use lesson::link::Link;
use test_catalog::catalog;

/// Returns the result of the proof for `count` interventions, or `None` if no proof method applies.
fn prove(exercise: &Exercise, count: u32) -> Option<CheckResult> {
    let lesson = catalog().get(&exercise.start.pattern).expect("a pattern");
    let mut checking = proof::start_proof(lesson, exercise, count)?;
    std::iter::repeat_with(|| checking.advance(10_000).found).flatten().next()
}

/// Like `prove`, but stops a long proof early at the quick level. Returns `Err` in that case.
fn try_to_prove(exercise: &Exercise, count: u32) -> Result<Option<CheckResult>, ()> {
    let lesson = catalog().get(&exercise.start.pattern).expect("a pattern");
    let Some(mut checking) = proof::start_proof(lesson, exercise, count) else { return Ok(None) };
    let slices = std::iter::repeat_with(|| checking.advance(10_000).found);
    slices.take(effort::by_level(3, usize::MAX, usize::MAX)).flatten().next().map(Some).ok_or(())
}

fn custom(link: &str) -> Exercise {
    Exercise::from_link(&Link::parse(link))
}

/// An exercise declares its minimum as proved exactly if an exhaustive search finds no solution
/// with fewer interventions.
#[test]
fn a_par_is_declared_proved_exactly_if_its_proof_holds() {
    for listed in catalog().listed() {
        for exercise in parse_all(listed.about.name, listed.exercises_txt) {
            let Some(Par { fewest_interventions, proved }) = exercise.par else { continue };
            let found = if fewest_interventions > 1 {
                try_to_prove(&exercise, fewest_interventions - 1)
            } else {
                Ok(None)
            };
            let Ok(found) = found else { continue };
            assert_eq!(
                matches!(found, Some(CheckResult::Holds)),
                proved,
                "{}: {found:?}",
                exercise.id
            );
        }
    }
}

/// A solution at par exists, so a proof that rules out that many interventions would be unsound.
#[test]
fn no_proof_rules_out_the_par() {
    for listed in catalog().listed() {
        for exercise in parse_all(listed.about.name, listed.exercises_txt) {
            let found =
                exercise.par.map(|least| try_to_prove(&exercise, least.fewest_interventions));
            assert!(!matches!(found, Some(Ok(Some(CheckResult::Holds)))), "{}", exercise.id);
        }
    }
}

/// Clinic B has to read twice: first the new value, and then the old one.
#[test]
fn a_node_may_receive_the_same_command_twice() {
    let exercise = custom(
        "quorum?n=2&r=1&w=2&read_repair=off&off=give-up&skip=all&given=5ms.write.A.latex\
         &goal=break.linearizable&may=read.2.B",
    );
    assert_matches!(prove(&exercise, 1), Some(CheckResult::Holds));
    let found = prove(&exercise, 2);
    assert_matches!(found, Some(CheckResult::Broken(_)));
}

/// Only a shipment of all 7 items includes the item that Warehouse A also ships.
#[test]
fn every_amount_is_tried() {
    let exercise = custom(
        "version-vector?warehouses=2&opening=7&skip=all&given=1s.ship.A.1\
         &goal=break.not_oversold&may=ship.1.B",
    );
    assert_matches!(prove(&exercise, 0), Some(CheckResult::Holds));
    assert_matches!(prove(&exercise, 1), Some(CheckResult::Broken(_)));
}

/// The delivery has to come before the shipments, because otherwise there is nothing to ship.
#[test]
fn a_command_may_come_before_the_given_ones() {
    let exercise = custom(
        "version-vector?warehouses=2&opening=0&skip=all&given=6s.ship.B.1~6001ms.ship.A.1\
         &goal=break.not_oversold&may=receive.1.A",
    );
    assert_matches!(prove(&exercise, 0), Some(CheckResult::Holds));
    assert_matches!(prove(&exercise, 1), Some(CheckResult::Broken(_)));
}

#[test]
fn a_search_of_the_settings_returns_a_solution() {
    let exercise = catalog().exercise(&Link::parse("quorum?exercise=choose-quorum"));
    let Some(CheckResult::Broken(counterexample)) = prove(&exercise.expect("an exercise"), 2)
    else {
        panic!("two settings solve it")
    };
    let (link, _) = counterexample.run.expect("a link");
    let value = |name| link.params.iter().find(|it| it.0 == name).map(|it| it.1.as_str());
    assert_eq!((value("r"), value("w")), (Some("3"), Some("3")));
}

#[test]
fn there_is_no_proof_where_the_search_would_miss_runs() {
    let write = "quorum?n=2&skip=all&given=5ms.write.A.latex";
    for link in [
        // Unlimited commands, free text, and a crash in the middle of a step.
        format!("{write}&goal=break.fresh&may=read"),
        format!("{write}&goal=break.fresh&may=write.2"),
        format!("{write}&goal=break.durable&may=crash.2"),
        // A guarantee about the end of a run, and a duration with millions of values.
        format!("{write}&goal=break.converged&may=drop.2"),
        format!("{write}&goal=break.fresh&may=set.timeout"),
        // Settings under which nodes compare times.
        "version-vector?prune=2&skip=all&goal=break.true_conflicts&may=receive.2".to_string(),
        "state-machine-replication?skip=all&goal=break.once&may=drop.2".to_string(),
    ] {
        assert!(prove(&custom(&link), 1).is_none(), "{link}");
    }
    assert!(prove(&custom(&format!("{write}&goal=break.durable&may=drop.2")), 1).is_some());
}

#[test]
fn too_many_cases_are_refused_at_once() {
    let exercise = custom("version-vector?opening=1&skip=all&goal=break.not_oversold&may=ship.9");
    assert_matches!(prove(&exercise, 8), Some(CheckResult::TooMany));
}
