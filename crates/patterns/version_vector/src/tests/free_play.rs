//! Tests free play: its script, its controls, Chaos, and the facts on its scoreboard.

use crate::tests::lesson;
use testing::free_play::*;

const SCRIPT: &str = include_str!("../../tests/free_play.txt");

fn scores(game: &Game) -> [String; 3] {
    ["stock", "shown", "lost"].map(|id| game.score(id))
}

#[test]
fn the_script_completes_every_task() {
    check_script(lesson(), SCRIPT);
}

#[test]
fn every_control_has_an_outcome() {
    for settings in ["", "warehouses=7&sync=off", "warehouses=2&clerks=2&opening=0&scheme=dotted"] {
        check_controls(lesson(), settings);
    }
}

#[test]
fn chaos_breaks_no_guarantee() {
    check_chaos(lesson(), "", effort::by_level(2, 12, 200));
}

#[test]
fn vectors_keep_the_delivery_that_timestamps_lose() {
    let mut game = Game::open(lesson(), "");
    assert_eq!(scores(game.press("receive").wait(0.5)), ["110", "100 to 110", "0"]);
    assert_eq!(scores(game.press("ship").wait(15.0)), ["70", "70", "0"]);
    assert_ne!(game.score("conflicts"), "0");
    assert_eq!(scores(game.set("scheme", "last-writer-wins")), ["70", "60", "1"]);
    assert_eq!(game.score("conflicts"), "0");
    assert!(!game.feed().iter().any(|entry| entry.ends_with('…')), "{:#?}", game.feed());
}

#[test]
fn a_click_on_the_history_merges_waiting_siblings() {
    let mut game = Game::open(lesson(), "resolve=keep-siblings");
    game.click("person-A").click("truck-B-0").wait(15.0);
    assert_eq!(scores(&game), ["70", "60 to 110", "0"]);
    assert_eq!(scores(game.click("inset").wait(15.0)), ["70", "70", "0"]);
}
