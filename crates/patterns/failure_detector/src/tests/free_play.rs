//! Tests of free play with both detectors: its script, its controls, Chaos, and the scoreboard.

use crate::tests::lesson;
use lesson::draw::Room;
use lesson::live::{ActionStyle, ClickEffect, duration};
use sim::Span;
use testing::free_play::{Game, check_chaos, check_controls, check_script, check_settings};
use testing::metric;

const SCRIPT: &str = include_str!("../../tests/free_play.txt");

#[test]
fn the_script_completes_every_task() {
    check_script(lesson(), SCRIPT);
}

#[test]
fn every_control_has_an_outcome() {
    let swim = ["detector=swim", "detector=swim&members=3&probe=everybody"];
    for settings in ["", "services=1&action=alert&model=timeout"].into_iter().chain(swim) {
        check_controls(lesson(), settings);
    }
}

#[test]
fn every_setting_changes_the_scoreboard() {
    check_settings(
        lesson(),
        &[
            ("detector", ["phi", "swim"], "press crash; wait 60"),
            ("model", ["normal", "exponential"], "press crash; wait 60"),
            ("alert", ["1", "3"], "press crash; wait 60"),
            ("phi", ["8", "16"], "press pause; wait 15"),
            ("timeout", ["2s", "5s"], "set model timeout; press pause; wait 15"),
            ("margin", ["50%", "300%"], "set model adaptive; press pause; wait 15"),
            ("members", ["3", "30"], "set detector swim; press crash; wait 60"),
            ("k", ["0", "3"], "set detector swim; press cut; wait 20"),
        ],
    );
}

#[test]
fn faults_follow_a_change_of_the_detector_and_back() {
    let mut game = Game::open(lesson(), "");
    game.press("crash").act("split.S2").act("pause.S3").wait(1.0).press("repair");
    let interventions = game.link.interventions.clone();
    game.act("jitter.S4").act("hold.S1-M.20").act("crash.M").set("detector", "swim");
    let faults = game.link.interventions.iter().map(|it| it.split_once("s.").expect("a time").1);
    assert_eq!(faults.collect::<Vec<_>>(), ["crash.M1", "split.M2", "pause.M3", "repair"]);
    game.press("cut").act("split.M8").set("detector", "phi");
    assert_eq!(game.link.interventions, interventions);
}

#[test]
fn a_timed_pause_becomes_a_pause_and_a_resume() {
    for (seconds, last) in [(9.0, "13s.resume.M2"), (0.5, "resume.M2")] {
        let mut game = Game::open(lesson(), "");
        game.link.interventions.push("11s.gc.S2.2000".to_string());
        game.now = sim::Time(11_000_000);
        game.wait(seconds).set("detector", "swim");
        assert!(
            game.link.interventions[0] == "11s.pause.M2"
                && game.link.interventions[1].ends_with(last)
        );
        assert!(game.live().last_action_time <= game.now);
    }
}

#[test]
fn indirect_pings_cost_nothing_until_they_bridge_a_cut() {
    let mut game = Game::open(lesson(), "");
    game.set("detector", "swim").wait(60.0);
    assert!(game.trace.messages.iter().all(|it| !it.label.starts_with("PING-REQ")));
    assert_eq!(game.press("cut").wait(15.0).score("suspicions"), "0");
    assert_ne!(game.set("k", "0").score("suspicions"), "0");
}

#[test]
fn a_pause_is_ridden_out_only_without_an_alert() {
    let mut game = Game::open(lesson(), "");
    game.press("pause").wait(15.0).set("phi", "100");
    assert_eq!(game.link.param("phi"), Some("16"));
    assert_eq!([game.score("alerts"), game.score("false-alarms")], ["1", "0"]);
    assert_eq!(game.tasks(), [false; 3]);
    assert_eq!(game.set("alert", "16").score("alerts"), "0");
    assert_eq!(game.tasks(), [false, true, false]);
}

#[test]
fn a_suspected_service_can_still_be_crashed() {
    let mut game = Game::open(lesson(), "model=timeout&timeout=10ms&action=alert");
    let feed = game.wait(5.0).press("crash").feed();
    assert!(feed.iter().any(|it| it.contains("only every 1.00 s")), "{feed:#?}");
}

#[test]
fn chaos_and_idling_complete_no_task_with_other_settings() {
    for settings in ["phi=0.5", "model=exponential", "detector=swim"] {
        let mut game = Game::open(lesson(), settings);
        game.wait(30.0).act("chaos.on").wait(60.0).act("chaos.off").wait(60.0);
        assert_eq!(game.tasks(), [false; 3], "{settings}");
    }
}

#[test]
fn chaos_breaks_no_guarantee() {
    check_chaos(lesson(), "", effort::by_level(2, 12, 200));
}

#[test]
fn chaos_breaks_no_guarantee_of_swim() {
    check_chaos(lesson(), "detector=swim", effort::by_level(2, 12, 200));
}

#[test]
fn the_scoreboard_agrees_with_the_metrics() {
    let mut game = Game::open(lesson(), "");
    game.press("crash").wait(1.5).press("pause").wait(30.0);
    let figure = |name| metric(&game.trace, name).expect("a value");
    let detection = duration(Span((figure("detection_ms") * 1_000.0) as u64));
    assert_eq!(game.score("detection"), detection.replace('\u{a0}', " "));
    assert_eq!((figure("false_alarms"), figure("needless")), (1.0, 1.0));
    assert_eq!([game.score("false-alarms"), game.score("needless")], ["1", "1"]);
    assert!(!game.feed().iter().any(|entry| entry.ends_with('…')), "{:#?}", game.feed());
}

#[test]
fn the_buttons_complete_every_task_with_swim() {
    let mut game = Game::open(lesson(), "detector=swim");
    game.press("pause").wait(2.0).press("repair").wait(20.0);
    game.press("crash").press("pause").wait(120.0).press("repair").wait(60.0);
    assert_eq!(game.tasks(), [true; 3], "{:#?}", game.feed());
}

#[test]
fn a_repair_during_a_timed_pause_says_that_the_pause_goes_on() {
    for (pause, paused) in [("gc.S1.9000", "Service 1"), ("freeze.M.9000", "the monitor")] {
        let mut game = Game::open(lesson(), "");
        game.act(pause).wait(0.5).press("repair");
        let feed = format!("{:?}", game.feed());
        assert!(feed.contains(&format!("The pause of {paused} has a fixed length")), "{feed}");
    }
}

#[test]
fn faults_and_repairs_have_their_icons_in_the_feed() {
    let mut game = Game::open(lesson(), "");
    game.press("crash").press("pause").press("jitter").act("calm.S3").act("restore.S1");
    let styles: Vec<ActionStyle> =
        game.live().journal.timeline_marks(game.now).map(|(_, it)| it).collect();
    assert_eq!(
        styles,
        [
            ActionStyle::Crash,
            ActionStyle::Pause,
            ActionStyle::NetworkFault,
            ActionStyle::Repair,
            ActionStyle::Repair
        ]
    );
}

#[test]
fn a_row_of_the_monitor_puts_its_service_into_the_inset() {
    let game = Game::open(lesson(), "");
    for room in Room::ALL {
        let mut rows = game.part_clicks(room, "monitor");
        rows.retain(|click| matches!(click, ClickEffect::SetSceneCue(..)));
        assert_eq!(rows.len(), 4, "{room:?}");
        for (number, click) in (1..).zip(rows) {
            assert_eq!(game.menu(&format!("S{number}")), std::slice::from_ref(&click));
            let ClickEffect::SetSceneCue(_, cue) = click else { unreachable!() };
            let scene = game.trace.cued_live_scene((game.event(), game.now), room, Some(cue));
            let (scene, name) = (scene.expect("a scene"), format!("Service {number}"));
            let texts = scene.item("inset").expect("an inset").texts();
            assert!(texts.iter().any(|text| text.content.contains(&name)), "{room:?} {name}");
        }
    }
}

#[test]
fn a_dragged_threshold_takes_the_value_under_the_pointer() {
    let game = Game::open(lesson(), "");
    for room in Room::ALL {
        let scene = game.scene(room).expect("a scene");
        let parts = &scene.item("monitor").expect("a monitor").children;
        let mark = |key: &str| parts.iter().find(|it| it.key == key).expect(key).bounds.center();
        let value =
            |setting, to| game.trace.live_dragged_value(setting, room, to)?.parse::<f64>().ok();
        assert_eq!(value("phi", mark("alert")), Some(3.0));
        assert_eq!(value("phi", mark("failover").offset(900.0, -900.0)), Some(16.0));
        assert_eq!(value("alert", mark("failover").offset(900.0, -900.0)), Some(8.0));
        assert_eq!(value("alert", mark("alert").offset(-900.0, 900.0)), Some(0.5));
    }
}
