//! Tests of free play: its script, its controls, Chaos, and the agreement of the feed with the run.

use crate::tests::lesson;
use testing::free_play::{Game, check_chaos, check_controls, check_script};
use testing::metric;

const SCRIPT: &str = include_str!("../../tests/free_play.txt");

#[test]
fn the_script_completes_every_task() {
    check_script(lesson(), SCRIPT);
}

#[test]
fn every_control_has_an_outcome() {
    for settings in ["", "protocol=none&balance=0", "participants=6&coordinators=5"] {
        check_controls(lesson(), settings);
    }
}

#[test]
fn chaos_breaks_no_guarantee() {
    check_chaos(lesson(), "", effort::by_level(2, 12, 200));
}

#[test]
fn the_scoreboard_agrees_with_the_metrics() {
    let mut game = Game::open(lesson(), "");
    game.play(SCRIPT);
    for name in ["committed", "aborted"] {
        assert_eq!(game.score(name).parse().ok(), metric(&game.trace, name), "{name}");
    }
    assert_eq!(game.score("locked"), "0");
}

#[test]
fn nothing_stays_pending_after_a_repair() {
    for protocol in ["none", "basic", "presumed-abort", "cooperative", "three-phase", "saga"] {
        let mut game = Game::open(lesson(), &format!("protocol={protocol}"));
        let feed = game.play(SCRIPT).wait(30.0).feed();
        assert!(!feed.iter().any(|entry| entry.ends_with('…')), "{protocol}: {feed:#?}");
    }
}

#[test]
fn the_menu_of_a_bank_has_the_transfer_of_its_banknotes() {
    let game = Game::open(lesson(), "");
    assert_eq!(game.menu("N1"), game.part_clicks(crate::draw::Room::Wide, "bank-1")[..1]);
    assert_eq!(game.menu("C"), []);
}
