//! Tests of free play: its script, its controls, Chaos, and the agreement of the feed with the run.

use super::metric;
use crate::tests::lesson;
use lesson::draw::Room;
use lesson::live::ClickEffect;

use testing::free_play::{Game, check_chaos, check_controls, check_script, check_settings};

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
fn every_setting_changes_the_scoreboard() {
    let (ask, stalled) =
        ("wait 10; press ask; wait 20", "press stall; wait 40; press ask; wait 20");
    check_settings(
        lesson(),
        &[
            ("centralised", ["off", "on"], ask),
            ("execution", ["parallel", "sequential"], ask),
            ("execution", ["parallel", "sequential"], "set centralised on; wait 30"),
            ("freshness", ["3s", "60s"], stalled),
        ],
    );
}

#[test]
fn healthy_sources_meet_the_bound_with_which_the_switch_starts() {
    let params = lesson().params();
    let (bound, values) = (params.get("freshness").unwrap(), params.resolve(&[]).0);
    assert_eq!(bound.text(bound.nearest_working(bound.value_from_amount(0), &values)), "3s");
    let mut game = Game::open(lesson(), "freshness=3s");
    assert_eq!(game.start_traffic().wait(120.0).score("stale"), "0");
}

#[test]
fn overlapping_queries_say_what_they_wait_for() {
    let mut game = Game::open(lesson(), "");
    let feed = game.press("crash").press("ask").wait(2.0).press("ask").wait(4.0).feed();
    assert!(feed[2].ends_with("Query 1: waiting on Feed A …"), "{feed:#?}");
    assert!(feed[3].ends_with("Query 2: queued behind query 1 …"), "{feed:#?}");
}

#[test]
fn the_buttons_complete_every_task_with_a_central_copy() {
    let mut game = Game::open(lesson(), "centralised=on");
    assert_eq!(game.play(SCRIPT).tasks(), [true; 2], "{:#?}", game.feed());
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
        let ClickEffect::ShowOperatorRows(_, _, index) = click else { panic!("{click:?}") };
        assert!(
            !game.trace.operator_detail(game.event(), *index).output.rows.is_empty(),
            "{index}"
        );
        assert!(!shown.contains(index), "{clicks:?}");
        shown.push(*index);
    }
    assert_eq!(shown.len(), 6, "four scans, the join and the sum");
    assert_eq!(game.menu(&game.trace.cast[1].code), clicks[5..]);
}
