//! Tests free play: its script, its controls, Chaos, and the facts on its scoreboard.

use crate::tests::lesson;
use testing::free_play::*;

const SCRIPT: &str = include_str!("../../tests/free_play.txt");

fn likes(game: &Game) -> [String; 3] {
    ["given", "shown", "lost"].map(|id| game.score(id))
}

#[test]
fn the_script_completes_every_task() {
    check_script(lesson(), SCRIPT);
}

#[test]
fn every_control_has_an_outcome() {
    for settings in ["", "servers=6&topology=line", "merge=set-of-users&gossip=off&users=2"] {
        check_controls(lesson(), settings);
    }
}

#[test]
fn chaos_breaks_no_guarantee() {
    check_chaos(lesson(), "", effort::by_level(2, 12, 200));
}

#[test]
fn a_like_counts_as_lost_only_after_a_merge_drops_it() {
    let mut game = Game::open(lesson(), "merge=last-writer-wins");
    game.play("press split\npress like-1\nwait 1\npress like-2\nwait 10");
    assert_eq!(likes(&game), ["2", "1", "0"]);
    assert_eq!(likes(game.press("repair").wait(15.0)), ["2", "1", "1"]);
    assert_eq!(likes(game.set("merge", "per-slot-max")), ["2", "2", "0"]);
}

#[test]
fn a_like_that_is_lost_with_a_disk_does_not_stay_pending() {
    let mut game = Game::open(lesson(), "disk=lost");
    game.press("like-1").act("crash.S1").wait(1.0).press("repair").wait(15.0);
    assert_eq!(likes(&game), ["1", "0", "1"]);
    assert!(!game.feed().iter().any(|entry| entry.ends_with('…')), "{:#?}", game.feed());
}

#[test]
fn a_second_click_on_a_user_takes_the_like_back() {
    let mut game = Game::open(lesson(), "");
    assert_eq!(likes(game.click("user-C").wait(1.0)), ["1", "0 to 1", "0"]);
    assert_eq!(likes(game.click("user-C").wait(15.0)), ["0", "0", "0"]);
}

#[test]
fn adding_totals_does_not_overflow_in_long_traffic() {
    let mut game = Game::open(lesson(), "merge=add&gossip=200ms&delay=20ms");
    game.act("traffic.on").wait(900.0);
    assert!(game.score("shown").contains("e36"), "{:?}", likes(&game));
}
