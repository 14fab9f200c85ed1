//! Tests that an election that can still succeed keeps a run going, in the lab and in a program.

use super::{raft, run};
use crate::checks::guarantees::ELECTED;
use lesson::Lesson;
use lesson::run::digest::{DigestMatch, compare};
use lesson::run::limits::limits;
use sim::{RunEndReason, Simulation, Span, Time};
use testing::{assert_holds, assert_violated};

const NARROW_TIMEOUTS: &str = "workload=idle&election=150ms&election_most=160ms&prevote=off";
const NEVER_ELECTS: &str = "workload=idle&latency=constant&prevote=off&off=random-timeout";

/// Simulates `query` as a program does. Returns whether a node leads at the end, and that time.
fn simulate(query: &str, seed: u64, settle: Span) -> (bool, Time) {
    let raft = raft(query);
    let mut simulation = Simulation::new(&raft, raft.network(), seed, limits(settle));
    let end = std::iter::repeat_with(|| simulation.step()).find_map(Result::err);
    assert_eq!(end, Some(RunEndReason::Settled));
    (!raft.lacks_leader(simulation.world()), simulation.now())
}

#[test]
fn a_run_continues_through_split_votes() {
    let trace = run(&format!("{NARROW_TIMEOUTS}&seed=5"));
    assert_holds(&trace, ELECTED);
    let old = "f196-MUV6Qrwm4XnOOAciE2x7I8eEJ45nPMfOier2SkQqc8rRWCMIBVH0JyqLDPt0JCwbSIzD";
    assert_eq!(compare(old, &trace), DigestMatch::FromEarlierRelease(196));
}

#[test]
fn a_run_whose_election_never_succeeds_stays_short() {
    let trace = run(NEVER_ELECTS);
    assert_violated(&trace, ELECTED);
    assert!(trace.record(trace.last()).time < Time(2_000_000));
}

#[test]
fn a_simulation_without_a_leader_runs_up_to_its_limit() {
    for seed in 1..=effort::cases(100) {
        assert!(simulate(NARROW_TIMEOUTS, seed, Span::seconds(60)).0, "seed {seed}");
    }
    let (has_leader, end) = simulate(NEVER_ELECTS, 1, Span::seconds(5));
    assert!(!has_leader && (4_800_000..5_100_000).contains(&end.0), "{end:?}");
}
