//! Tests of free play.

use crate::tests::lesson;
use lesson::draw::Room;
use lesson::live::ClickEffect;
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
fn every_setting_changes_the_scoreboard() {
    const LOSE: &str = "press lose; press pay; wait 15";
    check_settings(
        lesson(),
        &[
            ("keys", ["on", "off"], LOSE),
            ("attempts", ["1", "2"], LOSE),
            ("backoff", ["none", "doubling"], LOSE),
            ("backoff", ["doubling", "jitter"], "press rush; wait 60"),
        ],
    );
}

#[test]
fn each_press_loses_another_reply() {
    let mut game = Game::open(lesson(), "");
    game.press("lose").press("lose").press("pay").wait(20.0);
    assert_eq!(game.score("requests"), "3");
}

#[test]
fn only_jitter_gets_a_whole_rush_paid() {
    for (backoff, paid) in [("none", "20"), ("doubling", "20"), ("jitter", "30")] {
        let mut game = Game::open(lesson(), &format!("backoff={backoff}"));
        game.press("rush");
        for (seconds, room) in [0.3, 1.0, 5.0, 1.0, 9.0, 280.0].into_iter().zip(Room::ALL.repeat(2))
        {
            let problems = game.wait(seconds).scene(room).expect("a scene").layout_problems();
            assert_eq!(problems, [""; 0], "{room:?}: {}", game.link);
        }
        assert_eq!(game.score("paid"), format!("{paid} of 30"), "{backoff}");
    }
}

#[test]
fn keys_are_kept_for_longer_when_the_retries_last_longer() {
    let mut game = Game::open(lesson(), "backoff=doubling");
    assert_eq!(game.set("attempts", "9").link.param("key_ttl"), None);
    assert_eq!(game.set("attempts", "20").link.param("key_ttl"), Some("143s"));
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
    for id in ["requests", "charges", "parcels"] {
        let measured = metric(&game.trace, id);
        assert_eq!(game.score(id).parse().ok(), measured, "{id}");
    }
}

#[test]
fn a_click_on_the_key_decides_whether_a_doubled_request_charges_twice() {
    let mut game = Game::open(lesson(), "");
    let menu = game.press("pay").wait(0.5).menu("Ana");
    let [ClickEffect::Intervention(_, double)] = &menu[..] else { panic!("{menu:?}") };
    let double = double.text(&game.trace.cast);
    game.act(&double).wait(10.0);
    assert_eq!(game.score("charges"), "1");
    assert_eq!(game.click("key").score("charges"), "2");
    assert_eq!(game.click("key").score("charges"), "1");
    assert!(!game.feed().iter().any(|entry| entry.ends_with('…')), "{:#?}", game.feed());
}

#[test]
fn a_clickable_part_is_drawn_above_its_owner() {
    let layers = Game::open(lesson(), "").scene(Room::Wide).expect("a scene").items_back_to_front();
    let depth = |key: &str| layers.iter().position(|item| item.key == key).expect(key);
    assert!(depth("key") > depth("phone"));
}

#[test]
fn a_charge_or_a_parcel_rewinds_to_the_moment_that_made_it() {
    let mut game = Game::open(lesson(), "keys=off");
    game.press("pay").wait(10.0).press("pay").wait(10.0);
    // The number of charges and of parcels at the moment to which each click rewinds.
    let counts = |clicks: Vec<ClickEffect>| {
        let at = |click: &ClickEffect| {
            let ClickEffect::Rewind(_, event) = click else { panic!("{click:?}") };
            let scores = game.live().scores_at(*event).collect::<Vec<_>>();
            [2, 3].map(|index| scores[index].1.text_and_remark(game.now).0).join("/")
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
