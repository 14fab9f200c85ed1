//! Tests of free play, and of the settings `timeout` and `resend` that set its pace.

use super::Sharding;
use crate::tests::lesson;
use lesson::draw::Room;
use testing::free_play::*;
use testing::support::{Rules, check_invariants, random_link, seeded_rng, violated_guarantee};
use testing::{metric, run, times_of};

#[test]
fn the_script_completes_every_task() {
    check_script(lesson(), include_str!("../../tests/free_play.txt"));
}

#[test]
fn every_control_has_an_outcome() {
    for settings in ["", "nodes=2&carts=1&placement=mod", "nodes=7&vnodes=1&carts=30&traffic=5"] {
        check_controls(lesson(), settings);
    }
}

#[test]
fn chaos_breaks_no_promised_guarantee() {
    check_chaos(lesson(), "", effort::by_level(2, 12, 200));
    check_chaos(lesson(), "placement=mod&nodes=7", 1);
}

#[test]
fn the_scoreboard_agrees_with_the_metrics() {
    let mut game = Game::open(lesson(), "");
    game.act("traffic.on").act("chaos.on").wait(120.0);
    game.act("traffic.off").act("chaos.off").wait(40.0);
    for name in ["unanswered", "moved", "fullest"] {
        assert_eq!(game.score(name).parse().ok(), metric(&game.trace, name), "{name}");
    }
    assert!(!game.feed().iter().any(|entry| entry.ends_with('…')), "{:#?}", game.feed());
}

#[test]
fn traffic_leaves_the_cart_on_the_phone_alone() {
    let mut game = Game::open(lesson(), "");
    game.click("cart-55-in-inset").act("traffic.on").wait(20.0);
    let view = game.buttons().remove(1).action.expect("an action");
    assert_eq!(view.text(&game.trace.cast), "view.R.55");
}

#[test]
fn a_short_timeout_still_lets_the_app_server_fetch_the_map() {
    let trace = run::<Sharding>(
        "skip=all&latency=constant&timeout=150ms&resend=150ms&do=0.drop.K-R.1~1ms.join.K.D~\
         300ms.crash.C~400ms.view.R.63~600ms.view.R.63",
    );
    assert_eq!(times_of(&trace, "gives-up").len(), 1);
    assert_eq!(times_of(&trace, "answered").len(), 1);
}

#[test]
fn random_timeouts_and_resend_intervals_break_no_guarantee() {
    for number in 0..effort::by_level(8, 40, 400) {
        let mut link = random_link(lesson(), Rules::AllOn, &mut seeded_rng(0x5a4f, number));
        link = link.with_param("carts", Some("12"));
        link.interventions
            .extend(["50ms.leave.K.A", "60ms.crash.B", "1s.restart.B"].map(String::from));
        let trace = lesson().run(&link);
        assert_eq!(
            (check_invariants(&trace), violated_guarantee(&trace)),
            (Ok(()), None),
            "{link}"
        );
    }
}

#[test]
fn a_clickable_part_is_drawn_above_its_owner() {
    let layers = Game::open(lesson(), "").scene(Room::Wide).expect("a scene").items_back_to_front();
    let depth = |key: &str| layers.iter().position(|item| item.key == key).expect(key);
    assert!(depth("cart-63-in-node-C") > depth("node-C"));
}

#[test]
fn the_menu_of_a_node_removes_it_and_adds_it_again() {
    let mut game = Game::open(lesson(), "");
    for expected in ["leave.K.B", "join.K.B"] {
        let [lesson::live::ClickEffect::Intervention(_, action)] = &game.menu("B")[..] else {
            panic!("one line")
        };
        assert_eq!(action.text(&game.trace.cast), expected);
        game.act(expected).wait(30.0);
    }
    assert_eq!(game.menu("K"), []);
}

#[test]
fn every_setting_shows_on_the_scoreboard() {
    let join = "press resize; wait 10";
    let values = [("placement", ["ring", "mod"]), ("nodes", ["2", "7"]), ("vnodes", ["4", "256"])];
    check_settings(lesson(), &values.map(|(name, values)| (name, values, join)));
}

#[test]
fn a_cart_has_moved_only_once_it_has_arrived() {
    let mut game = Game::open(lesson(), "");
    assert_eq!(game.press("resize").wait(2.0).act("crash.D").wait(20.0).score("moved"), "not yet");
    assert_eq!(game.press("repair").wait(30.0).score("moved"), "3");
}

#[test]
fn actions_follow_the_spare_node_and_anas_cart() {
    let mut game = Game::open(lesson(), "");
    let interventions = game.press("add").press("resize").press("crash").link.interventions.clone();
    let expected = ["0.add.R.2.tea", "0.join.K.H", "0.crash.@owner2"];
    assert_eq!(game.set("nodes", "7").link.interventions, expected);
    assert_eq!(game.set("nodes", "3").link.interventions, interventions);
}

#[test]
fn a_request_to_a_crashed_app_server_is_unanswered() {
    let mut game = Game::open(lesson(), "");
    assert_eq!(game.act("crash.R").act("view.R.63").wait(1.0).score("unanswered"), "1");
}
