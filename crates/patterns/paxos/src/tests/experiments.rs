//! Tests the result of each experiment.

use super::{BARE_CAR, RUINED_CAR};
use crate::Paxos;
use claims::Claim;
use sim::Time;

fn experiment(id: &str) -> Claim {
    Claim::experiment::<Paxos>(id)
}

/// Returns the vote on the card of the acceptor with this code, at the end of this millisecond.
fn vote(claim: &Claim, code: &str, ms: u64) -> String {
    let trace = claim.trace();
    let card = trace
        .state_queries()
        .card(trace.event_at(Time(ms * 1_000)), trace.node_by_code(code).unwrap());
    card.rows.into_iter().find(|row| row.name == "accepted").unwrap().value
}

#[test]
fn an_even_split_ruins_the_car_or_stops_both_robots() {
    let split = experiment("no-overlap");
    split.times("asked", &[140, 340]).metrics(RUINED_CAR).breaks(&["agreement"]);
    split.with("q1=3").metrics(BARE_CAR).breaks(&["progress"]);
}

#[test]
fn tom_adopts_a_color_that_was_not_chosen() {
    experiment("proposer-crashes")
        .times("adopted", &[340])
        .metrics(&[("chosen_ms", 350), ("gold_halves", 1)])
        .breaks(&[]);
}

#[test]
fn a_majority_from_different_ballots_chooses_nothing() {
    let run = experiment("majority-holds");
    let votes = ["A", "B", "C"].map(|code| vote(&run, code, 450));
    assert_eq!(votes, ["gold in ballot 1", "purple in ballot 2", "gold in ballot 3"]);
    assert!(testing::sentences_of(run.trace(), "accepted")[2].contains("not chosen"));
    run.times("compared", &[640, 740]);
    run.metrics(&[("chosen_ms", 650), ("purple_halves", 2)]).breaks(&[]);
}

#[test]
fn a_forgotten_promise_reopens_a_closed_ballot() {
    let run = experiment("forgotten-promise");
    run.times("forgot", &[330]).metrics(RUINED_CAR);
    assert_eq!([339, 340].map(|ms| vote(&run, "B", ms)), ["none", "gold in ballot 1"]);
}

#[test]
fn late_gold_overwrites_chosen_purple_unless_accept_raises_the_promise() {
    let run = experiment("raise-promise");
    run.times("overwrote", &[360]).metrics(&[("chosen_ms", 350)]).metrics(RUINED_CAR);
    assert_eq!(
        [359, 360].map(|ms| vote(&run, "A", ms)),
        ["purple in ballot 2", "gold in ballot 1"]
    );
}

#[test]
fn one_acceptor_can_finish_a_ballot_but_not_start_one() {
    let run = experiment("one-acceptor");
    run.metrics(&[("chosen_ms", 150)]).times("painted", &[180]).breaks(&["progress"]);
    // Tom's retries have scrolled ballot 1 out, so the vote stands beside the name.
    run.shows(&["#12 Tom", "gold #1"]);
    run.with("q1=2&q2=2").metrics(BARE_CAR);
}
