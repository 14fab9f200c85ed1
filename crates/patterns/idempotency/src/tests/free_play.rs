//! Tests of free play.

use crate::draw::Room;
use crate::live::Click;
use crate::tests::lesson;
use testing::free_play::*;
use testing::metric;

#[test]
fn the_script_completes_every_task() {
    check_script(lesson(), include_str!("../../tests/free_play.txt"));
}

#[test]
fn every_control_has_an_outcome() {
    for settings in ["", "keys=off&attempts=1", "customers=60&backoff=jitter&work=10s"] {
        check_controls(lesson(), settings);
    }
}

#[test]
fn chaos_breaks_no_promised_guarantee() {
    check_chaos(lesson(), "", effort::by_level(2, 12, 200));
    check_chaos(lesson(), "keys=off&customers=9", 1);
}

#[test]
fn the_scoreboard_agrees_with_the_metrics() {
    let mut game = Game::open(lesson(), "keys=off");
    game.act("traffic.on").act("chaos.on").wait(120.0);
    game.act("traffic.off").act("chaos.off").wait(60.0);
    for id in ["purchases", "charges", "parcels"] {
        let measured = metric(&game.trace, id);
        assert_eq!(game.score(id).parse().ok(), measured, "{id}");
    }
}

#[test]
fn a_click_on_the_key_decides_whether_a_doubled_request_charges_twice() {
    let mut game = Game::open(lesson(), "");
    game.press("pay").wait(0.5).press("double").wait(10.0);
    assert_eq!(game.score("charges"), "1");
    assert_eq!(game.click("key").score("charges"), "2");
    assert_eq!(game.click("key").score("charges"), "1");
    assert!(!game.feed().iter().any(|entry| entry.ends_with('…')), "{:#?}", game.feed());
}

#[test]
fn a_clickable_part_is_drawn_above_its_owner() {
    let layers = Game::open(lesson(), "").scene(Room::Wide).expect("a scene").layers();
    let depth = |key: &str| layers.iter().position(|item| item.key == key).expect(key);
    assert!(depth("key") > depth("phone"));
}

#[test]
fn a_charge_or_a_parcel_rewinds_to_the_moment_that_made_it() {
    let mut game = Game::open(lesson(), "keys=off");
    game.press("pay").wait(10.0).press("pay").wait(10.0);
    // The number of charges and of parcels at the moment to which each click rewinds.
    let counts = |clicks: Vec<Click>| {
        let at = |click: &Click| {
            let Click::Rewind(_, event) = click else { panic!("{click:?}") };
            let scores = game.live().scores_at(*event).collect::<Vec<_>>();
            [1, 2].map(|index| scores[index].1.text(game.now).0).join("/")
        };
        clicks.iter().map(at).collect::<Vec<_>>()
    };
    for room in Room::ALL {
        assert_eq!(counts(game.part_clicks(room, "service")), ["1/0", "2/1"], "{room:?}");
        assert_eq!(counts(game.part_clicks(room, "warehouse")), ["1/1", "2/2"], "{room:?}");
        assert_eq!(counts(game.part_clicks(room, "inset")), ["2/1", "2/2"], "{room:?}");
    }
    assert_eq!(counts(game.menu("S")), ["2/1"]);
    assert_eq!(counts(game.menu("W")), ["1/1", "2/2"]);
}
