//! Tests of the sharding engine. They cover the rules that can be switched off, the guarantees
//! under random faults, and how carts move between nodes.

mod sentences;
mod claims;
mod free_play;
mod recovery;
mod scenes;
mod sweep_results;
mod verdicts;

use super::Sharding;
use crate::checks::guarantees::SETTLED;
use crate::engine::algorithm::{Line, RULES};
use lesson::link::Link;
use lesson::run::Trace;
use sim::RunEndReason;
use sim::random::uniform_below;
use testing::support::{self, pick, seeded_rng};
use testing::{
    assert_holds, assert_no_violations, is_upheld, measure_and_check, metric, promised, rules, run,
    times_of,
};

testing::use_library!(sharding);

/// Returns a row of a node's card at the end of the run.
fn row(trace: &Trace, node: &str, name: &str) -> Option<String> {
    let card = trace.state_queries().card(trace.last(), trace.node_by_code(node).expect("a node"));
    card.rows.into_iter().find(|row| row.name == name).map(|row| row.value)
}

fn count(trace: &Trace, fact: &str) -> usize {
    times_of(trace, fact).len()
}

#[test]
fn every_rule_is_needed() {
    rules::every_rule_is_needed::<Sharding>(&RULES);
}

#[test]
fn the_checker_finds_the_shortest_run_without_each_rule() {
    rules::shortest_runs_are_found::<Sharding>(&RULES);
}

#[test]
fn every_line_is_listed_fits_and_runs() {
    const CACHED: &str = "traffic=8&hot=50%&cache=on";
    for query in ["", "placement=mod", "off=keep-until-ack"] {
        let cached = format!("{CACHED}&{query}");
        rules::assert_every_line_listed::<Sharding, Line>(&cached);
        let [all, plain] = [&*cached, query].map(|it| run::<Sharding>(it).algorithm);
        let extra = all.lines().map(|line| line.id).filter(|id| plain.line(id).is_none());
        assert_eq!(extra.collect::<Vec<_>>(), ["from-cache", "fill-cache"]);
    }
    let late_map = "skip=all&do=0.delay.K-D.1.90ms~1ms.join.K.D~2ms.leave.K.A~30ms.view.R.63";
    rules::every_line_runs::<Sharding>(CACHED, &[late_map, recovery::STALE_MAP, CACHED]);
}

/// Returns the link of a small store with random joins, leaves and requests. All of them happen
/// early in the run, so that they overlap with the first moves of carts.
fn busy_store(number: u64) -> Link {
    let mut rng = seeded_rng(0x5a4d, number);
    let nodes = 2 + uniform_below(&mut rng, 3);
    let settings = ["", "", "placement=mod", "vnodes=1", "traffic=5&hot=50%", "vnodes=8&carts=70"];
    let network = ["", "", "loss=20%&dup=20%", "loss=50%", "latency=exponential&dup=30%"];
    let (settings, network) = (pick(&mut rng, &settings), pick(&mut rng, &network));
    let mut link =
        Link::parse(&format!("sharding?nodes={nodes}&{settings}&{network}&seed={number}"));
    for item in 0..10 {
        let node = ["A", "B", "C", "D", "E"][uniform_below(&mut rng, nodes + 1) as usize];
        let key = pick(&mut rng, &[63, 63, 55, 13, 7]);
        let intervention = match uniform_below(&mut rng, 6) {
            0 => format!("join.K.{node}"),
            1 => format!("leave.K.{node}"),
            2 | 3 => format!("add.R.{key}.item{item}"),
            _ => format!("view.R.{key}"),
        };
        link.interventions.push(format!("{}ms.{intervention}", 1 + uniform_below(&mut rng, 1_200)));
    }
    link
}

#[test]
fn random_faults_break_no_promised_guarantee() {
    let lesson = lesson();
    // Random faults pick their nodes and messages from a sample trace. One sample for each number
    // of nodes is enough.
    let samples = [2, 3, 4].map(|nodes| run::<Sharding>(&format!("nodes={nodes}&placement=mod")));
    let mut settled = 0;
    for number in 0..effort::cases(2_000) {
        let base = busy_store(number);
        let nodes: usize = base.param("nodes").and_then(|it| it.parse().ok()).expect("a size");
        let mut rng = seeded_rng(0x5a4e, number);
        let link =
            support::with_random_interventions(lesson, &base, &samples[nodes - 2], 12, &mut rng);
        settled += u32::from(is_upheld(&measure_and_check::<Sharding>(&link), SETTLED));
    }
    assert!(settled > effort::minimum(500), "only {settled} runs finished their moves");
}

#[test]
fn a_move_survives_a_restart_of_any_node_at_any_time() {
    for node in ["R", "K", "C", "D"] {
        for ms in (205..600).step_by(60) {
            let trace = run::<Sharding>(&format!("do={ms}ms.crash.{node}~900ms.restart.{node}"));
            assert_no_violations(&trace);
            assert_holds(&trace, SETTLED);
            assert!(row(&trace, "D", "cart 63").is_some_and(|items| items.contains("book")));
        }
    }
}

#[test]
fn a_node_that_stays_down_excuses_the_move_and_the_run_ends() {
    let trace = run::<Sharding>("do=150ms.crash.D");
    assert!(promised(&trace, SETTLED).is_err() && trace.end_reason == RunEndReason::Settled);
    assert_eq!(row(&trace, "C", "outgoing").as_deref(), Some("cart 63 for Node D"));
}

#[test]
fn changes_wait_their_turn_and_impossible_ones_are_rejected() {
    let trace = run::<Sharding>(
        "nodes=2&skip=all&do=1ms.join.K.A~2ms.leave.K.C~3ms.leave.K.A~4ms.leave.K.B~5ms.join.K.A",
    );
    assert_eq!([count(&trace, "rejects"), count(&trace, "postpones")], [3, 2]);
    assert_eq!(row(&trace, "K", "map").as_deref(), Some("version 3: A, B"));
    assert_holds(&trace, SETTLED);
}

#[test]
fn a_cart_that_is_created_later_moves_like_any_other() {
    let trace = run::<Sharding>("skip=all&do=1ms.add.R.60.lamp~100ms.join.K.D~500ms.view.R.60");
    assert_no_violations(&trace);
    assert_eq!(row(&trace, "D", "cart 60").as_deref(), Some("lamp"));
    assert_eq!(metric(&trace, "moved"), Some(4.0));
}
