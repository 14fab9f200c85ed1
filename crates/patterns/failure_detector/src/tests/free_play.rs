//! Tests of free play with both detectors: its script, its controls, Chaos, and the scoreboard.

use crate::draw::Room;
use crate::live::{Click, Style, duration};
use crate::sim::Span;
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
    let swim = ["detector=swim", "detector=swim&members=3&probe=everybody"];
    for settings in ["", "services=1&action=alert&model=timeout"].into_iter().chain(swim) {
        check_controls(lesson(), settings);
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
fn faults_and_repairs_have_their_icons_in_the_feed() {
    let mut game = Game::open(lesson(), "");
    game.press("crash").press("pause").press("jitter").act("calm.S3").act("restore.S1");
    let styles: Vec<Style> = game.live().journal.marks(game.now).map(|(_, it)| it).collect();
    assert_eq!(styles, [Style::Crash, Style::Pause, Style::Split, Style::Repair, Style::Repair]);
}

#[test]
fn a_row_of_the_monitor_puts_its_service_into_the_inset() {
    let game = Game::open(lesson(), "");
    for room in Room::ALL {
        let mut rows = game.part_clicks(room, "monitor");
        rows.retain(|click| matches!(click, Click::Cue(..)));
        assert_eq!(rows.len(), 4, "{room:?}");
        for (number, click) in (1..).zip(rows) {
            assert_eq!(game.menu(&format!("S{number}")), std::slice::from_ref(&click));
            let Click::Cue(_, cue) = click else { unreachable!() };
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
        let value = |setting, to| game.trace.live_slide(setting, room, to)?.parse::<f64>().ok();
        assert_eq!(value("phi", mark("alert")), Some(3.0));
        assert_eq!(value("phi", mark("failover").offset(900.0, -900.0)), Some(16.0));
        assert_eq!(value("alert", mark("failover").offset(900.0, -900.0)), Some(8.0));
        assert_eq!(value("alert", mark("alert").offset(-900.0, 900.0)), Some(0.5));
    }
}
