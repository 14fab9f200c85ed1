//! Tests the rules, the guarantees under random faults, the model checks and free play.

mod chapters;
mod engine;
mod experiments;
mod sentences;
mod verdicts;

use std::assert_matches;

use crate::Paxos;
use crate::checks::model_checks::{BOTH_REPORTED, CHECKS};
use crate::engine::algorithm::{Line, RULES, both};
use crate::engine::ballot::{FIRST_CAR, Paint};
use crate::engine::cast::{MIA, TOM};
use crate::engine::commands::Command;
use crate::story::script::DUEL;
use claims::Claim;
use lesson::link::Link;
use lesson::{Check, CheckResult, ExpectedResult, Lesson};
use sim::Checker;
use sim::search::assert_symmetric;
use testing::free_play::{self, Game};
use testing::rules;
use testing::support::{self, Rules};

testing::use_library!(paxos);

const GOLD_CAR: &[(&str, u32)] = &[("gold_halves", 2), ("purple_halves", 0)];
const PURPLE_CAR: &[(&str, u32)] = &[("gold_halves", 0), ("purple_halves", 2)];
const RUINED_CAR: &[(&str, u32)] = &[("gold_halves", 1), ("purple_halves", 1)];
const BARE_CAR: &[(&str, u32)] = &[("gold_halves", 0), ("purple_halves", 0)];

fn run(query: &str) -> Claim {
    Claim::link::<Paxos>(query)
}

/// Returns every N, Q1 and Q2, each with its query.
fn quorums() -> Vec<([u32; 3], String)> {
    let sizes = (1..=5).flat_map(|n| (0..n * n).map(move |it| [n, it / n + 1, it % n + 1]));
    sizes.map(|[n, q1, q2]| ([n, q1, q2], format!("n={n}&q1={q1}&q2={q2}"))).collect()
}

#[test]
fn without_any_one_rule_the_car_gets_two_colors() {
    claims::check_rules::<Paxos>(&RULES);
    for rule in &RULES {
        run(rule.run).with(&format!("off={}", rule.line)).metrics(RUINED_CAR);
    }
}

#[test]
fn every_model_check_ends_within_the_limit_of_a_browser() {
    let of_rules = RULES.iter().filter_map(|rule| rule.check);
    for check in effort::thin(2, CHECKS.iter().copied().chain(of_rules)) {
        let checked = lesson().check(&check).advance(u32::MAX);
        let result = match checked.found {
            Some(CheckResult::Holds) => ExpectedResult::HoldsInStates(checked.states),
            Some(CheckResult::Broken(path)) => ExpectedResult::BreaksInMoves(path.moves.len()),
            other => panic!("{}: {other:?}", check.params),
        };
        assert_eq!(result, check.expected, "{}", check.params);
        assert!(checked.states < lesson::check::STATES_MAX, "{}", check.params);
    }
}

#[test]
fn the_proof_with_both_colors_reported_needs_the_highest_report() {
    let proof = lesson().check(&BOTH_REPORTED).advance(u32::MAX);
    assert_matches!(proof.found, Some(CheckResult::Holds));
    assert_eq!(ExpectedResult::HoldsInStates(proof.states), BOTH_REPORTED.expected);
    let check = Check { params: "backoff=on&off=highest", ..BOTH_REPORTED };
    assert_matches!(lesson().check(&check).advance(u32::MAX).found, Some(CheckResult::Broken(_)));
}

#[test]
fn acceptors_are_interchangeable() {
    let propose = |color| Command { car: FIRST_CAR, color };
    for query in ["backoff=on", "off=count-once&q1=3", "protocol=first"] {
        let values = Paxos::params().resolve(&Link::parse(&format!("paxos?{query}")).params).0;
        let commands = vec![(MIA, propose(Paint::Gold)), (TOM, propose(Paint::Purple))];
        let checker = Checker::new(Paxos::new(&values), commands);
        assert_symmetric(Checker { states_max: 3_000, max_duplicates: 1, ..checker });
    }
}

#[test]
fn promised_guarantees_hold_under_random_faults() {
    // `claims::check_random_faults` expects every guarantee to be promised, and progress never is.
    let mut contested = 0;
    for number in 0..effort::cases(6_000) {
        let mut rng = support::seeded_rng(0x9a05, number);
        let mut base = support::random_link(lesson(), Rules::AllOn, &mut rng);
        if number % 3 > 0 {
            base = base.with_param("protocol", None);
        }
        base.interventions.push(format!("{}ms.propose.T.purple", 60 + number * 7 % 240));
        let opening = lesson().run_within(&base, 60);
        let link = support::with_random_interventions(lesson(), &base, &opening, 12, &mut rng);
        let run = testing::measure_and_check::<Paxos>(&link);
        let has_adoption = testing::metric_value(&run.metrics, "adoptions") > Some(0.0);
        contested += u32::from(has_adoption && testing::is_upheld(&run, "agreement"));
    }
    let least: u32 = effort::minimum(500);
    assert!(contested > least, "only {contested} runs had to adopt a color");
}

#[test]
fn every_line_of_the_pseudocode_is_listed_and_runs() {
    rules::assert_every_line_listed::<Paxos, Line>("backoff=on");
    rules::every_line_runs::<Paxos>("", &[DUEL, both!("~200ms.crash.B~250ms.restart.B")]);
}

#[test]
fn the_tasks_of_free_play_can_be_completed_and_chaos_breaks_no_promise() {
    free_play::check_script(lesson(), include_str!("../../tests/free_play.txt"));
    for settings in ["n=1", "n=5&backoff=on", "protocol=first"] {
        free_play::check_controls(lesson(), settings);
        free_play::check_chaos(lesson(), settings, 2);
    }
}

#[test]
fn the_feed_says_why_tom_paints_gold() {
    let mut game = Game::open(lesson(), "");
    let entry = game.press("mia").wait(3.0).press("tom").wait(3.0).feed().pop().unwrap();
    assert!(entry.contains("reports gold in ballot 1") && entry.ends_with("80 ms."), "{entry}");
}

#[test]
fn the_feed_names_a_chosen_color_that_the_robot_never_learns() {
    for fault in ["cut.A,B,C-M", "crash.M"] {
        let mut game = Game::open(lesson(), "");
        let feed = game.press("mia").wait(1.2).act(fault).wait(40.0).feed().join(" ");
        assert!(feed.contains("not learned that gold is chosen"), "{feed}");
    }
}

#[test]
fn each_setting_changes_the_scoreboard() {
    const OUTAGE: &str = "press crash; press mia; wait 3; press tom; wait 10";
    free_play::check_settings(
        lesson(),
        &[
            ("n", ["2", "3"], OUTAGE),
            ("q1", ["2", "3"], OUTAGE),
            ("q2", ["2", "3"], OUTAGE),
            ("backoff", ["off", "on"], "press mia; wait 0.6; press tom; wait 12"),
        ],
    );
}

#[test]
fn traffic_lets_both_robots_propose_until_the_last_car() {
    let mut game = Game::open(lesson(), "backoff=on");
    game.act("order.M.gold.996").wait(3.0).start_traffic().wait(200.0);
    assert_eq!(game.score("finished"), "3");
    assert!(game.buttons().iter().any(|button| button.id == "next" && button.action.is_none()));
}
