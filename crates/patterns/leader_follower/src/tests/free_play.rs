//! Tests of free play: its script, its controls, Chaos, and recovery after a failover.

use crate::tests::lesson;
use lesson::draw::Room;
use lesson::live::Figure;
use testing::free_play::{Game, check_chaos, check_controls, check_script, check_settings};
use testing::metric;

const SCRIPT: &str = include_str!("../../tests/free_play.txt");

#[test]
fn the_script_completes_every_task() {
    check_script(lesson(), SCRIPT);
}

#[test]
fn every_control_has_an_outcome() {
    for settings in ["", "nodes=2&reads=leader", "nodes=5&replication=sync&reads=any"] {
        check_controls(lesson(), settings);
    }
}

#[test]
fn chaos_breaks_no_guarantee() {
    for settings in ["", "nodes=5&replication=semi"] {
        check_chaos(lesson(), settings, effort::by_level(2, 12, 200));
    }
}

#[test]
fn the_scoreboard_agrees_with_the_metrics() {
    let mut game = Game::open(lesson(), "");
    game.play(SCRIPT).act("traffic.on").act("chaos.on").wait(120.0);
    // The metrics cover the whole trace, which runs ahead of the screen.
    let scores: Vec<_> = game.live().scores_at(u32::MAX).map(|(_, it)| it).collect();
    for (index, name, least) in [(0, "saved", 8), (2, "lost_writes", 1)] {
        let count = metric(&game.trace, name).expect("a count") as u64;
        assert!(count >= least, "{name} is {count}");
        assert_eq!(scores[index].value, Figure::Count(count), "{name}");
    }
}

#[test]
fn a_repair_lets_ana_save_again_after_she_missed_a_failover() {
    let mut game = Game::open(lesson(), "");
    game.play(SCRIPT).press("save").wait(12.0);
    assert_eq!(game.score("saved"), "3");
    assert_eq!(game.buttons().last().and_then(|repair| repair.action.clone()), None);
}

#[test]
fn a_lost_change_makes_reloads_outdated_only_until_the_next_save() {
    let mut game = Game::open(lesson(), "");
    let is_outdated = |game: &mut Game| {
        game.wait(12.0).click("phone-Ana").wait(3.0);
        let reload = game.live().journal.requests_at(game.event()).last().expect("a reload");
        let summary = game.scene(Room::Wide).expect("a scene").summary;
        let ana = summary.split(". ").find(|it| it.starts_with("Ana’s phone")).expect("her phone");
        assert_eq!(ana.contains("outdated"), reload.is_bad, "{summary}");
        reload.is_bad
    };
    assert!(is_outdated(game.play(SCRIPT)));
    assert!(!is_outdated(game.press("save")));
}

#[test]
fn nothing_stays_pending_once_it_cannot_finish() {
    let mut game = Game::open(lesson(), "");
    game.press("reload").press("reload").press("save").act("crash.Ana");
    game.act("crash.B").act("crash.C").press("failover").wait(12.0);
    assert!(!game.feed().iter().any(|entry| entry.ends_with('…')), "{:#?}", game.feed());
}

#[test]
fn two_leaders_are_a_split_brain_only_if_both_can_confirm_writes() {
    for (settings, split, finding) in [
        ("", "split.A,Ana", ": split brain"),
        ("", "split.A", "only B confirms: no split brain"),
        ("replication=semi", "split.A,Ana", "only B confirms: no split brain"),
        ("replication=sync", "split.A,Ana", "none can confirm: no split brain"),
        ("replication=semi&off=wait-for-acks", "split.A,Ana", ": split brain"),
    ] {
        let mut game = Game::open(lesson(), settings);
        game.act(split).press("failover").wait(4.0);
        for room in Room::ALL {
            let scene = game.scene(room).expect("a scene");
            assert!(scene.summary.contains(finding), "{settings} {split}: {}", scene.summary);
            assert_eq!(scene.layout_problems(), [""; 0], "{room:?}");
        }
    }
}

#[test]
fn every_setting_shows_on_the_scoreboard() {
    let reload = "press save; wait 1.5; press reload; wait 6";
    check_settings(
        lesson(),
        &[
            ("replication", ["async", "semi"], reload),
            ("replication", ["semi", "sync"], "press crash; press save; wait 11"),
            ("reads", ["session", "leader"], reload),
            ("reads", ["session", "any"], "press save; wait 1.5; click phone-Ana; wait 6"),
            ("lag", ["10ms", "5s"], reload),
        ],
    );
}

#[test]
fn a_save_is_confirmed_with_every_lag() {
    for (lag, seconds) in [("10ms", 3.0), ("130ms", 10.0), ("5s", 305.0)] {
        let mut game = Game::open(lesson(), "replication=sync");
        game.set("lag", lag).press("save").wait(seconds);
        assert_eq!([game.score("saved"), game.score("timeouts")], ["1", "0"], "{}", game.link);
    }
}

#[test]
fn the_hints_complete_the_tasks_of_other_settings() {
    let failover = "press split; press failover; wait 4; press repair; wait 8; press save; wait 9";
    let lose = "press split; press save; wait 2; press reload; wait 11; press failover; wait 4";
    let save = "press save; wait 11";
    for (settings, script) in [
        ("reads=any", format!("press save; wait 1.5; click phone-Ana; wait 6; {lose}")),
        ("reads=leader", format!("{lose}; press repair; wait 8; {save}")),
        ("replication=semi", format!("{failover}; press crash; {save}; press crash; {save}")),
        ("replication=sync", format!("{failover}; press crash; {save}")),
    ] {
        let mut game = Game::open(lesson(), settings);
        let tasks = game.play(&script.replace("; ", "\n")).tasks();
        assert!(!tasks.contains(&false), "{settings}: {tasks:?} {:#?}", game.feed());
    }
}
