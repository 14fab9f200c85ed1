//! Tests of free play: its script, its controls, Chaos, and the scoreboard.

use crate::tests::lesson;
use testing::free_play::{Game, check_chaos, check_controls, check_script};

const SCRIPT: &str = include_str!("../../tests/free_play.txt");

#[test]
fn the_script_completes_every_task() {
    check_script(lesson(), SCRIPT);
}

#[test]
fn every_control_has_an_outcome() {
    for settings in ["", "coordination=none", "nodes=5&coordinator=replicated", "delay=20ms"] {
        check_controls(lesson(), settings);
    }
}

#[test]
fn chaos_breaks_no_guarantee() {
    check_chaos(lesson(), "", effort::by_level(2, 12, 200));
}

#[test]
fn a_trader_avoids_a_crashed_node_unless_sent_there() {
    let mut game = Game::open(lesson(), "");
    game.act("crash.A").wait(0.5).click("trader-1").wait(5.0);
    assert!(game.link.to_string().contains("read.T1.B"), "{}", game.link);
    game.act("read.T1.A").wait(0.5);
    assert!(game.feed().concat().contains("Node A is down. The trader will give up"));
}

#[test]
fn fencing_rejects_the_late_write_of_the_script() {
    let mut game = Game::open(lesson(), "");
    game.play(SCRIPT).set("fencing", "on");
    assert_eq!(game.tasks(), [true, true, false]);
    assert_eq!(game.score("rejected"), "1");
}

#[test]
fn the_time_without_a_holder_agrees_with_the_metric() {
    let mut game = Game::open(lesson(), "");
    game.press("crash").wait(20.0);
    assert_eq!(testing::metric(&game.trace, "unavailable_ms"), Some(5_800.0));
    assert_eq!(game.score("vacant"), "5.80 s");
    assert!(!game.feed().iter().any(|entry| entry.ends_with('…')), "{:#?}", game.feed());
}
