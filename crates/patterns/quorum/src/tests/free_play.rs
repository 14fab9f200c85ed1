//! Tests of free play: its script, its controls, Chaos, and the figures of its scoreboard.

use crate::tests::lesson;
use lesson::draw::Room;
use lesson::live::Figure;
use testing::free_play::{Game, check_chaos, check_controls, check_script, check_settings};
use testing::metric;

#[test]
fn the_script_completes_every_task() {
    check_script(lesson(), include_str!("../../tests/free_play.txt"));
}

#[test]
fn every_control_has_an_outcome() {
    for settings in ["", "n=1", "n=9&handoff=sloppy", "n=2&write_back=on&conflict=siblings"] {
        check_controls(lesson(), settings);
    }
}

#[test]
fn chaos_breaks_no_guarantee() {
    check_chaos(lesson(), "", effort::by_level(2, 12, 200));
}

#[test]
fn every_setting_shows_on_the_scoreboard() {
    let crashes = "press crash; press crash; press crash; press write; press read; wait 11";
    let values = [("n", ["5", "7"]), ("r", ["2", "3"]), ("w", ["2", "3"])];
    check_settings(lesson(), &values.map(|(name, values)| (name, values, crashes)));
}

#[test]
fn requests_survive_as_many_crashes_as_the_scoreboard_says() {
    for settings in ["", "n=6", "n=9&r=1&w=8", "n=2&r=1", "r=2&w=4&write_back=on"] {
        for (button, id) in [("read", "reads-survive"), ("write", "writes-survive")] {
            let mut game = Game::open(lesson(), &format!("{settings}&latency=constant"));
            for _ in 0..game.score(id)[..1].parse().expect("a digit") {
                game.press("crash");
            }
            assert_eq!(game.press(button).wait(11.0).score("failed"), "0", "{}", game.link);
            if game.press("crash").buttons()[0].action.is_some() {
                assert_eq!(game.press(button).wait(13.0).score("failed"), "1", "{}", game.link);
            }
        }
    }
}

#[test]
fn a_split_still_separates_the_doctors_with_another_n() {
    let mut game = Game::open(lesson(), "r=1");
    game.play("press split\npress write\nwait 11\npress read\nwait 11");
    for n in ["9", "3", "6"] {
        assert_eq!(game.set("n", n).score("outdated"), "100%", "{}", game.link);
    }
}

#[test]
fn a_longer_delay_lengthens_the_timeout() {
    let mut game = Game::open(lesson(), "");
    assert_eq!(game.set("delay", "200ms").press("write").wait(110.0).score("failed"), "0");
}

#[test]
fn a_stand_in_that_counts_twice_is_explained() {
    let mut game = Game::open(lesson(), "handoff=sloppy&r=1&latency=constant");
    let feed = game.act("split.A,G").press("write").wait(8.0).feed().join(" ");
    assert!(feed.contains("3 ACKs from only 2 clinics. Clinic G stood in for C and E."), "{feed}");
    let scene = format!("{:?}", game.scene(Room::Wide).expect("a scene").item("write-row"));
    assert!(scene.contains("for C, E"), "{scene}");
}

/// Returns the outdated reads and all reads on the scoreboard after `event`.
fn outdated_rate(game: &Game, event: u32) -> (usize, usize) {
    match game.live().scores_at(event).find(|(name, _)| name.id == "outdated").map(|it| it.1.value)
    {
        Some(Figure::Ratio(outdated, reads)) => (outdated, reads),
        other => panic!("{other:?}"),
    }
}

/// Returns the scoreboard's outdated reads after two minutes of Traffic, once they are known to
/// agree with the run's metrics. That is too short for a read to drop out of the rate.
fn outdated_reads(settings: &str) -> usize {
    let mut game = Game::open(lesson(), settings);
    game.act("traffic.on").wait(120.0);
    // The metrics cover the whole trace, which runs ahead of the screen.
    let (outdated, reads) = outdated_rate(&game, u32::MAX);
    assert!(reads >= 15, "only {reads} reads with {settings}");
    assert_eq!(metric(&game.trace, "reads"), Some(reads as f64));
    assert_eq!(metric(&game.trace, "stale_reads"), Some(outdated as f64));
    outdated
}

#[test]
fn traffic_reads_outdated_charts_with_quorums_of_one() {
    assert!(outdated_reads("r=1&w=1") > 0);
}

#[test]
fn traffic_reads_no_outdated_chart_when_quorums_overlap() {
    for settings in ["r=3&w=3", "r=1&w=5", "r=4&w=2"] {
        assert_eq!(outdated_reads(settings), 0, "{settings}");
    }
}

#[test]
fn a_crash_of_its_coordinator_ends_a_request() {
    let mut game = Game::open(lesson(), "");
    game.press("write").act("crash.A").wait(1.0);
    assert_eq!(game.score("failed"), "1");
    assert!(!game.feed().iter().any(|entry| entry.ends_with('…')), "{:#?}", game.feed());
}

#[test]
fn a_split_can_be_healed_in_the_scene_before_any_request() {
    let mut game = Game::open(lesson(), "");
    let can_split = |game: &Game| game.buttons()[4].action.is_some();
    assert!(!can_split(game.press("split")));
    assert!(can_split(game.click("cut-label")));
}

/// Returns the outdated reads and all reads under Traffic: first on the scoreboards of some runs,
/// and then as **Many runs** measures them with other seeds.
fn sampled_reads(settings: &str, runs: u32) -> [(f64, f64); 2] {
    let (mut shown, mut measured) = ((0.0, 0.0), (0.0, 0.0));
    for seed in runs + 1..=2 * runs {
        let mut game = Game::open(lesson(), &format!("{settings}&seed={seed}"));
        game.act("traffic.on").wait(150.0);
        let (outdated, reads) = outdated_rate(&game, game.event());
        shown = (shown.0 + outdated as f64, shown.1 + reads as f64);
    }
    let link = Game::open(lesson(), settings).act("traffic.on").link.run_inputs();
    lesson().measure_each(&link, (1, runs), &mut |_, run| {
        let value = |name: &str| {
            run.metrics.iter().find(|it| it.name == name).and_then(|it| it.value).expect(name)
        };
        measured = (measured.0 + value("stale_reads"), measured.1 + value("reads"));
        true
    });
    [shown, measured]
}

#[test]
fn the_share_of_outdated_reads_agrees_with_many_runs() {
    let [shown, measured] = sampled_reads("r=1&w=1", 20);
    let share = (shown.0 + measured.0) / (shown.1 + measured.1);
    let variance = share * (1.0 - share) * (1.0 / shown.1 + 1.0 / measured.1);
    let difference = shown.0 / shown.1 - measured.0 / measured.1;
    assert!(share > 0.1, "{shown:?} and {measured:?}");
    // Three standard errors of the difference between two samples.
    assert!(difference * difference < 9.0 * variance, "{shown:?} and {measured:?}");
    for (outdated, reads) in sampled_reads("r=3&w=3", 3) {
        assert!(outdated == 0.0 && reads >= 45.0, "{outdated} of {reads}");
    }
}

#[test]
fn the_feed_counts_the_clinics_that_a_doctor_reaches_from_where_she_is() {
    let mut game = Game::open(lesson(), "");
    let feed = game.act("write.E.aspirin").wait(0.1).act("split.B,E").feed().join(" ");
    assert!(feed.contains("From Clinic E, a doctor reaches 2 clinics, but a write"), "{feed}");
    assert!(
        feed.contains("From Clinic D, a doctor reaches 3 clinics, enough for a read"),
        "{feed}"
    );
}

#[test]
fn recording_an_allergy_needs_only_w_clinics_and_keeps_the_chart() {
    let mut game = Game::open(lesson(), "r=5&w=1");
    game.press("add").wait(11.0);
    for _ in 0..4 {
        game.press("crash").press("write").wait(11.0);
    }
    assert_eq!([game.score("failed"), game.score("lost")], ["0", "0"], "{:#?}", game.feed());
    let reads_first = |game: &Game| game.buttons()[0].subtext.contains("reads first");
    assert!(!reads_first(&game) && game.buttons()[1].subtext.contains("reads first"));
    assert!(reads_first(game.set("write_back", "on")) && game.score("failed") == "4");
}

#[test]
fn a_chart_sent_from_memory_loses_an_unseen_entry_unless_siblings_keep_it() {
    // The add is stored at Clinic A, but not yet confirmed, when the allergy is recorded.
    let mut game = Game::open(lesson(), "latency=constant");
    game.press("add").wait(3.5).press("write").wait(11.0).press("read").wait(11.0);
    assert_eq!([game.score("lost"), game.score("outdated")], ["1", "0%"]);
    assert!(game.feed().join(" ").contains("as she last saw it"), "{:#?}", game.feed());
    assert_eq!(game.set("conflict", "siblings").score("lost"), "0");
    assert_eq!(testing::support::violated_guarantee(&game.trace), None);
}

#[test]
fn charts_sent_from_memory_break_no_promise_under_chaos() {
    for settings in ["", "conflict=siblings", "conflict=siblings&contact=quorum", "write_back=on"] {
        for seed in 1..=effort::by_level(3, 10, 40) {
            let mut game = Game::open(lesson(), &format!("{settings}&seed={seed}"));
            game.act("chaos.on");
            for turn in 0..24 {
                let button = ["write", "add", "write", "read"][turn % 4];
                game.press(button).wait([0.5, 3.0, 6.0][turn % 3]);
            }
            assert_eq!(testing::support::violated_guarantee(&game.trace), None, "{}", game.link);
            game.scene(Room::Wide).expect("a scene");
        }
    }
}

#[test]
fn a_write_that_fails_in_a_minority_names_the_split() {
    let mut game = Game::open(lesson(), "");
    let feed = game.act("split.D,E").act("write.D.aspirin").wait(13.0).feed().join(" ");
    assert!(feed.contains("Clinic D is cut off from A, B and C."), "{feed}");
}
