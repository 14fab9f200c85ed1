//! Tests that symmetry reduction visits fewer states and gives the same results as the full search.

use std::assert_matches;

use lesson::check::run_on_threads;
use lesson::link::Link;
use lesson::run::trace::VerdictStatus;
use lesson::{Bounds, Check, CheckResult, ExpectedResult, Lesson, TimerModel};
use patternscope::patterns::quorum::{self, Quorum, guarantees::FRESH};
use patternscope::patterns::two_phase_commit::{self, TwoPhaseCommit};
use sim::{Checker, DeliveryMode, NodeId};
use std::num::NonZeroUsize;
use test_catalog::catalog;

fn checker<L: Lesson>(query: &str, commands: Vec<(NodeId, L::Command)>) -> Checker<L> {
    let (values, complaints) = L::params().resolve(&Link::parse(&format!("any?{query}")).params);
    assert_eq!(complaints, []);
    Checker::new(L::new(&values), commands)
}

/// Returns a checker for a write at Clinic A and a read at each of `readers`.
fn clinics(query: &str, readers: &[u16]) -> Checker<Quorum> {
    use quorum::message::Command::{Read, Write};
    let reads = readers.iter().map(|at| (NodeId(*at), Read));
    let commands = [(NodeId(0), Write("latex".to_string()))].into_iter().chain(reads).collect();
    Checker { timers_enabled: false, ..checker(query, commands) }
}

/// Returns a checker in which account A pays `amount` to two other accounts.
fn banks(query: &str, amount: i64) -> Checker<TwoPhaseCommit> {
    let share = two_phase_commit::message::Command::Share { from: NodeId(1), amount };
    checker(&format!("participants=3&{query}"), vec![(NodeId(0), share)])
}

/// Compares the full and reduced searches for each guarantee. Returns the number of violated
/// guarantees.
#[track_caller]
fn compare<L: Lesson>(checker: &Checker<L>) -> usize {
    let mut remaining: Vec<&str> =
        checker.protocol.guarantee_checks().iter().map(|it| it.name).collect();
    let count = remaining.len();
    loop {
        let (full, reduced) = (checker.explore(&remaining), checker.explore_reduced(&remaining));
        assert!(full.complete && reduced.complete, "{} states", full.states);
        let found = |it: &sim::SearchOutcome<L>| {
            format!("{:?}", (&it.violation, &it.reached_sometimes_guarantees, it.depth))
        };
        assert_eq!(found(&reduced), found(&full));
        let Some(violation) = full.violation else {
            assert!(reduced.states < full.states / 4 * 3, "{} of {}", reduced.states, full.states);
            return count - remaining.len();
        };
        remaining.retain(|name| *name != violation.guarantee);
    }
}

#[test]
fn quorums_have_the_same_verdicts_and_counterexamples() {
    let crash =
        |checker| Checker { max_crashes: 1, max_restarts: 1, max_crashes_per_node: 1, ..checker };
    let twice = |checker| Checker { max_duplicates: 1, ..checker };
    let timed = |checker| Checker { timers_enabled: true, max_timer_firings: 2, ..checker };
    let violated = [
        clinics("n=3&r=2&w=2", &[0]),
        clinics("n=4&r=1&w=1&contact=quorum", &[1]),
        clinics("n=3&r=1&w=1&off=newest-copy&latency=wan&read_repair=off", &[0]),
        crash(clinics("n=4&r=2&w=3", &[])),
        crash(clinics("n=3&r=2&w=2&mistake=forgetful", &[])),
        twice(clinics("n=3&r=2&w=2&mistake=count-duplicates", &[])),
        timed(clinics("n=3&handoff=hints&anti_entropy=20ms", &[])),
    ]
    .map(|checker| compare(&checker));
    assert!(violated.contains(&0) && violated.iter().sum::<usize>() > 3, "{violated:?}");
}

#[test]
fn commits_have_the_same_verdicts_and_counterexamples() {
    let timed = |checker| Checker { max_timer_firings: 1, ..checker };
    let crash =
        |checker| Checker { max_crashes: 1, max_restarts: 1, timers_enabled: false, ..checker };
    let violated = [
        Checker {
            delivery_mode: DeliveryMode::Redeliverable,
            ..banks("protocol=presumed-abort", 1_000)
        },
        crash(banks("protocol=basic", 1_000)),
        crash(banks("mistake=forget-prepared", 1_000)),
        timed(banks("protocol=cooperative", 3_000)),
        timed(banks("mistake=decide-alone", 1_000)),
    ]
    .map(|checker| compare(&checker));
    assert!(violated.contains(&0) && violated.iter().sum::<usize>() > 3, "{violated:?}");
}

#[test]
fn nodes_that_differ_are_not_reduced() {
    fn assert_unreduced<L: Lesson>(checker: Checker<L>) {
        let checker = Checker { states_max: 2_000, ..checker };
        let (full, reduced) = (checker.explore(&[]), checker.explore_reduced(&[]));
        assert_eq!(format!("{reduced:?}"), format!("{full:?}"));
    }
    // Only one clinic receives no command.
    assert_unreduced(clinics("n=3", &[1]));
    assert_unreduced(Checker { timers_enabled: true, ..clinics("n=3&handoff=sloppy", &[]) });
    // The two payees get different amounts.
    assert_unreduced(banks("protocol=basic", 1_001));
    assert_unreduced(banks("protocol=three-phase", 1_000));
}

#[test]
fn a_reduced_counterexample_replays_on_any_number_of_threads() {
    let lesson = catalog().get("quorum").expect("a pattern");
    let check = Check {
        id: "",
        title: "A stale read among five clinics",
        params: "n=5&r=2&w=2&read_repair=off",
        commands: &["write.A.latex", "read.B"],
        bounds: Bounds { timers: TimerModel::Never, ..Bounds::NO_FAULTS_OR_TIMERS },
        guarantee: FRESH,
        expected: ExpectedResult::BreaksInMoves(10),
    };
    let [one, four] = [1, 4].map(|threads| {
        run_on_threads(lesson, &check, 100_000, NonZeroUsize::new(threads).expect("not 0"))
    });
    assert_eq!(format!("{four:?}"), format!("{one:?}"));
    let Some(CheckResult::Broken(counterexample)) = one.found else { panic!("{one:?}") };
    assert_eq!(ExpectedResult::BreaksInMoves(counterexample.moves.len()), check.expected);
    let trace = lesson.run(&counterexample.run.expect("a link").0);
    let fresh = trace.verdicts.iter().find(|verdict| verdict.name == FRESH).expect("a verdict");
    assert_matches!(fresh.status, VerdictStatus::Broken(..), "{fresh:?}");
}
