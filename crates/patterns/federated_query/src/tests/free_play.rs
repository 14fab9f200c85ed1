//! Tests of free play: its script, its controls, Chaos, and the agreement of the feed with the run.

use super::metric;
use crate::draw::Room;
use crate::live::Click;
use crate::tests::lesson;

use testing::free_play::{Game, check_chaos, check_controls, check_script};

const SCRIPT: &str = include_str!("../../tests/free_play.txt");

#[test]
fn the_script_completes_every_task() {
    check_script(lesson(), SCRIPT);
}

#[test]
fn every_control_has_an_outcome() {
    let few = "rows=10&sources=2&replicas=1&query=largest";
    for settings in ["", few, "rows=10&sources=8&replicas=3&centralised=on"] {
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
    assert_eq!([game.score("results"), game.score("partial")], ["3", "33%"]);
    assert_eq!(metric(&game.trace, "partial"), 1.0);
    assert!(metric(&game.trace, "lost_dollars") > 0.0);
}

#[test]
fn a_sale_at_a_crashed_feed_does_not_stay_pending() {
    let mut game = Game::open(lesson(), "");
    game.press("ask").wait(10.0);
    for room in Room::ALL {
        let scene = game.scene(room).expect("a scene");
        assert!(scene.items.iter().any(|item| item.key == "total"), "{room:?}");
        assert_eq!(scene.layout_problems(), [""; 0], "{room:?}");
    }
    let feed = game.act("crash.FA1").click("total").wait(3.0).feed();
    assert!(feed.last().is_some_and(|entry| entry.contains("lost")), "{feed:#?}");
}

#[test]
fn each_step_in_the_engine_shows_the_rows_of_its_own_operator() {
    let mut game = Game::open(lesson(), "rows=10");
    let clicks = game.press("ask").wait(10.0).part_clicks(Room::Wide, "engine");
    let mut shown = Vec::new();
    for click in &clicks {
        let Click::Rows(_, _, index) = click else { panic!("{click:?}") };
        assert!(!game.trace.operator(game.event(), *index).table.rows.is_empty(), "{index}");
        assert!(!shown.contains(index), "{clicks:?}");
        shown.push(*index);
    }
    assert_eq!(shown.len(), 6, "four scans, the join and the sum");
    assert_eq!(game.menu(&game.trace.cast[1].code), clicks[5..]);
}
