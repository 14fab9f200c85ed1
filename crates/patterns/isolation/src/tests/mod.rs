//! Tests the rules, the guarantees under random faults, the pseudocode and free play.

mod chapters;
mod engine;
mod experiments;
mod postgres;
mod random_schedules;
mod scene;
mod sentences;
mod verdicts;

use crate::Isolation;
use crate::engine::algorithm::{Line, RULES};
use claims::Claim;
use testing::free_play::{self, Game};
use testing::rules;

testing::use_library!(isolation);

/// Runs only the interventions `interventions`, which further settings may follow.
fn run(interventions: &str) -> Claim {
    Claim::link::<Isolation>(&format!("skip=all&do={interventions}"))
}

#[test]
fn each_rule_breaks_its_guarantee() {
    claims::check_rules::<Isolation>(&RULES);
}

#[test]
fn promised_guarantees_hold_under_random_faults() {
    claims::check_random_faults::<Isolation>(2_000, 200, |link, _| link);
}

#[test]
fn every_line_of_the_pseudocode_is_listed_and_runs() {
    let all_lines = "level=serializable&for_update=on";
    let restart = "retry=off&do=250ms.crash.D~260ms.restart.D";
    rules::assert_every_line_listed::<Isolation, Line>(all_lines);
    rules::every_line_runs::<Isolation>(all_lines, &[restart, RULES[0].run]);
}

#[test]
fn the_learner_can_complete_the_tasks_of_free_play_but_traffic_cannot() {
    let mut game = Game::open(lesson(), "");
    assert_eq!(game.play(include_str!("../../tests/free_play.txt")).tasks(), [true; 4]);
    let mut idle = Game::open(lesson(), "level=read-committed");
    assert_eq!(idle.start_traffic().wait(79.0).tasks(), [false; 4]);
    assert!(idle.verdict().starts_with("30 commits"));
}

#[test]
fn every_control_of_free_play_works_and_chaos_breaks_no_promise() {
    free_play::check_controls(lesson(), "");
    free_play::check_chaos(lesson(), "level=serializable&clerks=3", 2);
    let sales = "press ana-adult; wait 1; press ben-adult; wait 1; press ana-commit; wait 1; \
                 press ben-commit; wait 1";
    let other_rows = "press ana-adult; wait 1; press ben-kid; wait 1; press ana-commit; wait 1";
    free_play::check_settings(
        lesson(),
        &[
            ("level", ["read-committed", "snapshot"], sales),
            ("for_update", ["off", "on"], other_rows),
            ("retry", ["off", "on"], sales),
        ],
    );
}

#[test]
fn the_buttons_can_repeat_the_dirty_read_of_chapter_1() {
    let mut game = Game::open(lesson(), "level=read-uncommitted");
    for button in ["ana-kid", "ana-kid", "ben-adult", "ana-rollback", "ben-commit"] {
        game.press(button).wait(1.0);
    }
    assert!(testing::assert_violated(&game.trace, "serializable").contains("never committed"));
}

#[test]
fn the_feed_tells_that_a_retried_commit_lost_its_sale() {
    let mut game = Game::open(lesson(), "level=serializable");
    for button in ["ana-adult", "ana-adult", "ben-kid", "ana-commit", "ben-commit"] {
        game.press(button).wait(1.0);
    }
    let entry = game.feed().pop().expect("an entry");
    for words in ["is aborted", "turns 1 kid away", "is committed"] {
        assert!(entry.contains(words), "{entry}");
    }
}

#[test]
fn four_clicks_cause_a_deadlock_from_read_committed_up() {
    for level in ["read-committed", "snapshot", "serializable"] {
        let mut game = Game::open(lesson(), &format!("level={level}&clerks=3"));
        for button in ["ana-adult", "cy-kid", "ana-kid", "cy-adult"] {
            assert!(!game.tasks()[3]);
            game.press(button).wait(1.0);
        }
        assert!(game.tasks()[3], "{level}");
    }
}
