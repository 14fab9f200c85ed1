//! Tests free play: its script, its controls, Chaos, and the facts on its scoreboard.

use crate::tests::lesson;
use testing::free_play::*;

const SCRIPT: &str = include_str!("../../tests/free_play.txt");

fn likes(game: &Game) -> [String; 3] {
    ["given", "shown", "error"].map(|id| game.score(id))
}

#[test]
fn the_script_completes_every_task() {
    check_script(lesson(), SCRIPT);
}

#[test]
fn every_control_has_an_outcome() {
    for settings in ["", "servers=6&topology=line", "merge=set-of-users&gossip=off&users=2"] {
        check_controls(lesson(), settings);
    }
}

#[test]
fn chaos_breaks_no_guarantee() {
    check_chaos(lesson(), "", effort::by_level(2, 12, 200));
}

#[test]
fn a_like_counts_as_lost_only_after_a_merge_drops_it() {
    let mut game = Game::open(lesson(), "merge=last-writer-wins");
    game.play("press split\npress like-1\nwait 1\npress like-2\nwait 10");
    assert_eq!(likes(&game), ["2 − 0", "1", "not yet"]);
    assert_eq!(likes(game.press("repair").wait(15.0)), ["2 − 0", "1", "1 lost"]);
    assert_eq!(likes(game.set("merge", "per-slot-max")), ["2 − 0", "2", "0"]);
}

#[test]
fn a_like_that_is_lost_with_a_disk_does_not_stay_pending() {
    let mut game = Game::open(lesson(), "disk=lost");
    game.press("like-1").act("crash.S1").wait(1.0).press("repair").wait(15.0);
    assert_eq!(likes(&game), ["1 − 0", "0", "1 lost"]);
    assert!(!game.feed().iter().any(|entry| entry.ends_with('…')), "{:#?}", game.feed());
}

#[test]
fn a_second_click_on_a_user_takes_the_like_back() {
    let mut game = Game::open(lesson(), "");
    assert_eq!(likes(game.click("user-C").wait(1.0)), ["1 − 0", "0 to 1", "0"]);
    assert_eq!(likes(game.click("user-C").wait(15.0)), ["1 − 1", "0", "0"]);
}

#[test]
fn adding_totals_does_not_overflow_in_long_traffic() {
    let mut game = Game::open(lesson(), "merge=add&gossip=200ms&delay=20ms");
    game.act("traffic.on").wait(900.0);
    assert!(game.score("shown").contains("e36"), "{:?}", likes(&game));
}

#[test]
fn every_setting_changes_the_scoreboard() {
    const TWICE: &str = "press like-1; press like-2; press like-1; wait 15";
    check_settings(
        lesson(),
        &[
            ("servers", ["2", "6"], TWICE),
            ("users", ["2", "8"], TWICE),
            ("merge", ["per-slot-max", "set-of-users"], TWICE),
            ("merge", ["per-slot-max", "last-writer-wins"], TWICE),
        ],
    );
}

#[test]
fn servers_that_show_different_counts_have_not_agreed() {
    // With other timings, servers that add totals can show the same wrong count for a while.
    let mut game = Game::open(lesson(), "delay=250ms&gossip=1s&seed=1");
    game.play("press split\npress like-1\npress like-2\nwait 5");
    assert_eq!(game.score("agree"), "not yet");
    assert_ne!(game.press("repair").wait(20.0).score("agree"), "not yet");
    assert_eq!(game.set("merge", "add").score("agree"), "not yet");
    assert!(game.score("error").ends_with("extra"), "{:?}", likes(&game));
}

#[test]
fn a_like_says_what_it_waits_for() {
    let mut game = Game::open(lesson(), "");
    let state = |game: &Game| game.feed()[1].rsplit(" / ").next().map(str::to_string).unwrap();
    assert_eq!(state(game.press("like-1").wait(0.1)), "Waiting for the next gossip round …");
    assert!(game.scene(lesson::draw::Room::Wide).unwrap().item("countdown").is_some());
    assert_eq!(state(game.press("split").wait(9.0)), "Held up by the split …");
    assert_eq!(state(game.act("crash.S2").wait(1.0)), "Held up by the crash of Server 2 …");
    assert!(state(game.press("repair").wait(15.0)).ends_with("both servers show 1 like."));
}

#[test]
fn traffic_has_only_the_users_of_the_setting() {
    let mut game = Game::open(lesson(), "users=2&servers=6");
    game.start_traffic();
    for _ in 0..20 {
        assert!(["0", "1"].contains(&&*game.wait(3.0).score("likers")));
    }
}

#[test]
fn the_likes_of_removed_servers_and_users_go_to_the_remaining_ones() {
    let mut game = Game::open(lesson(), "servers=6&users=8");
    game.press("split").press("like-1").press("like-2").set("servers", "5").set("users", "2");
    assert_eq!(game.link.interventions, ["0.split.S5", "0.like.S1.B", "0.like.S5.B"]);
}

#[test]
fn copies_are_concurrent_before_they_are_compared() {
    let mut game = Game::open(lesson(), "");
    assert!(!game.press("split").press("like-1").wait(3.0).press("like-1").tasks()[0]);
    assert!(game.press("like-2").tasks()[0]);
    let feed = game.set("merge", "add").feed().join(" ");
    assert!(feed.contains("A check found") && feed.contains("would show"), "{feed}");
}

#[test]
fn the_first_like_leaves_within_two_seconds() {
    for (button, seconds) in [("like-1", 0.0), ("like-1", 7.3), ("like-2", 0.0), ("like-2", 20.0)] {
        let mut game = Game::open(lesson(), "");
        // The page shows the change before it lets a message leave.
        let now = game.wait(seconds).press(button).wait(1.7).now;
        assert!(game.trace.messages[0].sent_at <= now, "{}", game.link);
    }
}
