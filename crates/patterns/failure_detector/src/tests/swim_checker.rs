//! Model checks of SWIM, with the same handlers that the page runs.
//!
//! Three members, with every order of messages, timers and probe targets. Time is not modeled: a
//! suspicion may expire at any moment, so the search covers all consequences of a false positive.
//! The number of protocol periods per member is bounded.
//!
//! ```text
//! suspicion   gossip   periods   crashes
//! m = 0       λ = 4    1         none
//! m = 4       none     1         none      suspicions, refutations, deaths and new incarnations
//! m = 4       λ = 4    2         1         with indirect probes; incomplete search
//! m = 4       λ = 4    0         3         with 3 restarts
//! ```

use crate::FailureDetector;
use crate::checks::swim::guarantees::{FORWARD, LIVES, OWNER, REFUTES, SUICIDE};
use lesson::Lesson;
use lesson::link::Link;
use sim::{Checker, DeliveryMode, SearchOutcome};

/// The unconditional guarantees.
const SAFE: [&str; 5] = [OWNER, SUICIDE, FORWARD, REFUTES, LIVES];

fn checker(query: &str) -> Checker<FailureDetector> {
    let link = Link::parse(&format!("failure-detector?detector=swim&members=3&{query}"));
    let (values, complaints) = FailureDetector::params().resolve(&link.params);
    assert_eq!(complaints, []);
    Checker::new(FailureDetector::new(&values), Vec::new())
}

fn counterexample(
    explored: &SearchOutcome<FailureDetector>,
    protocol: &FailureDetector,
) -> Vec<String> {
    let violation = explored.violation.as_ref().expect("a violation");
    violation.path.iter().map(|step| step.describe(protocol)).collect()
}

/// Asserts that the guarantees hold within the bounds, in exactly `states` states.
#[track_caller]
fn proves(checker: &Checker<FailureDetector>, states: u32) {
    let states_max = effort::state_limit(checker.states_max);
    let explored = Checker { states_max, ..checker.clone() }.explore(&SAFE);
    if let Some(violation) = &explored.violation {
        panic!("{violation}: {:#?}", counterexample(&explored, &checker.protocol));
    }
    if states < states_max {
        assert_eq!((explored.complete, explored.states), (true, states));
    } else {
        assert!(explored.states >= states_max, "only {} states", explored.states);
    }
}

#[test]
fn a_period_without_time_to_refute_is_safe() {
    proves(&checker("periods=1&k=0&suspicion=0"), 57_199);
}

#[test]
fn a_period_with_suspicions_and_refutations_is_safe() {
    proves(&checker("periods=1&k=0&gossip=0"), 172_417);
}

/// Indirect probes give too many states for a complete search, so this only shows that there is no
/// violation up to some depth.
#[test]
fn indirect_probes_and_gossip_are_safe_up_to_the_search_depth() {
    let checker = Checker { max_crashes: 1, max_restarts: 1, ..checker("periods=2") };
    let explored = Checker { states_max: effort::state_limit(100_000), ..checker }.explore(&SAFE);
    assert!(explored.violation.is_none() && !explored.complete, "{:?}", explored.violation);
    assert!(explored.depth >= effort::by_level(4, 7, 7), "only {} moves deep", explored.depth);
}

/// Three restarts at any moment, including during a disk write.
#[test]
fn no_instance_number_is_reused_after_a_restart() {
    let base_checker = Checker { timers_enabled: false, ..checker("") };
    proves(&Checker { max_crashes: 3, max_restarts: 3, ..base_checker.clone() }, 2_853);
    proves(
        &Checker {
            max_crashes: 2,
            max_restarts: 2,
            delivery_mode: DeliveryMode::Redeliverable,
            ..base_checker
        },
        241,
    );
}

/// Disabling any rule yields a shortest counterexample.
#[test]
fn every_mistake_is_found() {
    for (mistake, guarantee, moves) in [
        ("raise-others", OWNER, 4),
        ("no-refutation", REFUTES, 4),
        ("alive-again", FORWARD, 4),
        ("same-life", LIVES, 2),
    ] {
        let checker = checker(&format!("mistake={mistake}"));
        let checker = Checker { max_crashes: 1, max_restarts: 1, ..checker };
        let explored = checker.explore(&[guarantee]);
        let path = counterexample(&explored, &checker.protocol);
        assert_eq!(path.len(), moves, "{mistake}: {path:#?}");
    }
    // Without time to refute, the member first learns that it has been declared dead.
    let checker = checker("mistake=no-refutation&suspicion=0&k=0");
    let path = counterexample(&checker.explore(&[SUICIDE]), &checker.protocol);
    assert_eq!(path.len(), 3, "{path:#?}");
}
