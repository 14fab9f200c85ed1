//! Tests of free play with both detectors: its script, its controls, Chaos, and the scoreboard.

use crate::guide::lesson;
use crate::live::duration;
use crate::sim::Span;
use testing::free_play::{Game, check_chaos, check_controls, check_script};
use testing::metric;

const SCRIPT: &str = include_str!("../../tests/free_play.txt");

#[test]
fn the_script_completes_every_task() {
    check_script(lesson(), SCRIPT);
}

#[test]
fn every_control_has_an_outcome() {
    let swim = ["detector=swim", "detector=swim&members=3&probe=everybody"];
    for settings in ["", "services=1&action=alert&model=timeout"].into_iter().chain(swim) {
        check_controls(lesson(), settings);
    }
}

#[test]
fn chaos_breaks_no_guarantee() {
    check_chaos(lesson(), "", effort::by_level(2, 12, 200));
}

#[test]
fn chaos_breaks_no_guarantee_of_swim() {
    check_chaos(lesson(), "detector=swim", effort::by_level(2, 12, 200));
}

#[test]
fn the_scoreboard_agrees_with_the_metrics() {
    let mut game = Game::open(lesson(), "");
    game.press("crash").wait(1.5).press("pause").wait(30.0);
    let figure = |name| metric(&game.trace, name).expect("a value");
    let detection = duration(Span((figure("detection_ms") * 1_000.0) as u64));
    assert_eq!(game.score("Time to detect"), detection.replace('\u{a0}', " "));
    assert_eq!((figure("false_alarms"), figure("needless")), (1.0, 1.0));
    assert_eq!([game.score("False alarms"), game.score("Needless restarts")], ["1", "1"]);
    assert!(!game.feed().iter().any(|entry| entry.ends_with('…')), "{:#?}", game.feed());
}

#[test]
fn the_buttons_complete_every_task_with_swim() {
    let mut game = Game::open(lesson(), "detector=swim");
    game.press("pause").wait(2.0).press("repair").wait(20.0);
    game.press("crash").press("pause").wait(120.0).press("repair").wait(60.0);
    assert_eq!(game.tasks(), [true; 3], "{:#?}", game.feed());
}
