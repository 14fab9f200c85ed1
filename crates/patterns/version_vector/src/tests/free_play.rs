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
    assert_eq!(game.score("conflicts"), "1");
    assert_eq!(scores(game.set("scheme", "last-writer-wins")), ["70", "60", "1"]);
    assert!(game.live().setup.scores.iter().all(|it| it.id != "conflicts"));
    assert!(!game.feed().iter().any(|entry| entry.ends_with('…')), "{:#?}", game.feed());
}

#[test]
fn a_click_on_the_history_merges_waiting_siblings() {
    let mut game = Game::open(lesson(), "resolve=keep-siblings");
    game.click("person-A").click("truck-B-0").wait(15.0);
    assert_eq!(scores(&game), ["70", "60 to 110", "0"]);
    assert_eq!(scores(game.click("inset").wait(15.0)), ["70", "70", "0"]);
}

/// Two clerks read the same version, and then write through the same warehouse.
const TWO_CLERKS: &str =
    "set clerks 2; press receive; press ship; wait 4; press receive; wait 2; press ship; wait 20";

#[test]
fn every_setting_changes_the_scoreboard() {
    const CONFLICT: &str = "press receive; wait 0.5; press ship; wait 15";
    check_settings(
        lesson(),
        &[
            ("warehouses", ["2", "7"], "press receive; press receive; press receive; wait 15"),
            ("scheme", ["last-writer-wins", "version-vector"], CONFLICT),
            ("scheme", ["version-vector", "dotted"], TWO_CLERKS),
            ("resolve", ["merge-movements", "keep-highest"], CONFLICT),
            ("resolve", ["merge-movements", "keep-siblings"], CONFLICT),
            ("clerks", ["0", "2"], CONFLICT),
            ("opening", ["0", "1000"], CONFLICT),
        ],
    );
}

#[test]
fn dots_keep_the_write_of_a_clerk_that_a_plain_vector_loses() {
    let mut game = Game::open(lesson(), "");
    assert_eq!(scores(game.play(&TWO_CLERKS.replace("; ", "\n"))), ["70", "60", "1"]);
    assert_eq!(scores(game.set("scheme", "dotted")), ["70", "70", "0"]);
    assert_eq!(scores(game.set("clerks", "0")), ["70", "70", "0"]);
}

#[test]
fn buttons_and_traffic_wait_for_a_person_and_lose_no_write() {
    let mut game = Game::open(lesson(), "resolve=keep-siblings");
    game.press("receive").press("ship").wait(15.0).start_traffic().wait(30.0);
    assert_eq!(scores(&game), ["70", "60 to 110", "0"]);
    assert!(game.buttons()[..2].iter().all(|button| button.action.is_none()));
    assert_eq!(scores(game.act("traffic.off").press("merge").wait(15.0)), ["70", "70", "0"]);
}
