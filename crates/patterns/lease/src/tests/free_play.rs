//! Tests of free play: its script, its controls, Chaos, and the scoreboard.

use crate::tests::lesson;
use testing::free_play::{Game, check_chaos, check_controls, check_script, check_settings};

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
fn every_setting_above_the_scene_changes_the_scoreboard() {
    let late_write = "press update; press pause; wait 11; press update; wait 4; press repair; \
                      wait 3; press read; wait 4";
    check_settings(
        lesson(),
        &[
            ("lease", ["4s", "8s"], "press pause; wait 20"),
            ("deadline", ["3s", "4.5s"], "press cut; wait 15"),
            ("skew", ["0%", "-50%"], "press cut; wait 15"),
            ("fencing", ["on", "off"], late_write),
        ],
    );
}

#[test]
fn the_holder_keeps_its_lease_at_both_ends_of_each_setting() {
    for coordinator in ["single", "replicated"] {
        for (name, value) in [
            "lease=500ms",
            "lease=3s",
            "lease=60s",
            "deadline=100ms",
            "deadline=2s",
            "deadline=5s",
            "skew=50%",
            "skew=-50%",
        ]
        .map(|it| it.split_once('=').unwrap())
        {
            let mut game = Game::open(lesson(), &format!("coordinator={coordinator}"));
            game.set(name, value).wait(3.0).press("update").wait(20.0);
            assert_eq!(testing::metric(&game.trace, "accepted"), Some(1.0), "{}", game.link);
            assert_eq!(game.score("vacant"), "0 ms", "{}", game.link);
            assert!(!game.feed().concat().contains("newer lease"), "{}", game.link);
        }
    }
}

#[test]
fn a_slow_clock_makes_a_second_holder_when_the_first_is_cut_off() {
    let mut game = Game::open(lesson(), "");
    assert_eq!(game.press("cut").wait(15.0).score("overlaps"), "0");
    assert_eq!(game.set("skew", "-50%").score("overlaps"), "1");
    assert_eq!(game.set("coordinator", "replicated").link.interventions.len(), 1);
}

#[test]
fn the_feed_says_why_a_lease_runs_out_without_a_fault() {
    let mut game = Game::open(lesson(), "deadline=2.7s");
    assert!(game.wait(6.0).feed().concat().contains("renews only after 2.00 s"));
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
fn the_feed_tells_a_price_that_is_stored_out_of_order() {
    let mut game = Game::open(lesson(), "coordination=none");
    game.act("delay.A-S.1.3s").press("update").wait(0.5).press("update").wait(8.0);
    assert_eq!(game.score("out-of-order"), "1");
    assert!(game.feed().concat().contains("recorded $101 after the newer $102"));
    let mut game = Game::open(lesson(), "");
    assert!(game.play(SCRIPT).feed().concat().contains("price history is out of order"));
}

#[test]
fn the_time_without_a_holder_agrees_with_the_metric() {
    let mut game = Game::open(lesson(), "");
    game.act("crash.@holder").wait(20.0);
    assert_eq!(testing::metric(&game.trace, "unavailable_ms"), Some(5_800.0));
    assert_eq!(game.score("vacant"), "5.80 s");
    assert!(!game.feed().iter().any(|entry| entry.ends_with('…')), "{:#?}", game.feed());
}
