//! Tests of free play: its script, its controls, Chaos, and the agreement of the feed with the run.

use crate::tests::lesson;
use lesson::live::Outcome;
use testing::free_play::{Game, check_chaos, check_controls, check_script, check_settings};
use testing::metric;

const SCRIPT: &str = include_str!("../../tests/free_play.txt");

#[test]
fn the_script_completes_every_task() {
    check_script(lesson(), SCRIPT);
}

#[test]
fn every_control_has_an_outcome() {
    for settings in ["", "protocol=none&balance=0", "participants=6&coordinators=5"] {
        check_controls(lesson(), settings);
    }
}

#[test]
fn chaos_breaks_no_guarantee() {
    check_chaos(lesson(), "", effort::by_level(2, 12, 200));
    for protocol in ["presumed-abort", "cooperative", "three-phase", "saga"] {
        let settings = format!("protocol={protocol}&participants=6&amount=1000000&balance=1000000");
        check_chaos(lesson(), &settings, 1);
    }
}

#[test]
fn the_scoreboard_agrees_with_the_metrics() {
    let mut game = Game::open(lesson(), "");
    game.play(SCRIPT);
    for name in ["committed", "aborted"] {
        assert_eq!(game.score(name).parse().ok(), metric(&game.trace, name), "{name}");
    }
    assert_eq!(game.score("locked"), "0");
}

#[test]
fn every_setting_changes_the_scoreboard() {
    const SEND: &str = "press send; wait 15";
    const BLOCK: &str = "press send; wait 1; press crash-coordinator; wait 30";
    check_settings(
        lesson(),
        &[
            ("amount", ["1000", "3000"], SEND),
            ("amount", ["1000", "3000"], "press traffic; wait 15"),
            ("participants", ["2", "6"], SEND),
            ("protocol", ["basic", "none"], SEND),
            ("protocol", ["basic", "presumed-abort"], "set amount 3000; press send; wait 15"),
            ("protocol", ["basic", "cooperative"], BLOCK),
            ("protocol", ["basic", "three-phase"], BLOCK),
            ("protocol", ["basic", "saga"], SEND),
        ],
    );
}

#[test]
fn repeated_sends_empty_the_account() {
    for protocol in ["none", "basic", "presumed-abort", "cooperative", "three-phase", "saga"] {
        let mut game = Game::open(lesson(), &format!("protocol={protocol}"));
        game.play(&"press send\nwait 15\n".repeat(3));
        assert_eq!([game.score("committed"), game.score("aborted")], ["2", "1"], "{protocol}");
    }
}

#[test]
fn earlier_sends_keep_their_amount_and_follow_the_banks() {
    let mut game = Game::open(lesson(), "");
    game.press("send").wait(15.0);
    assert_eq!(game.set("participants", "4").link.interventions, ["0.share.C.N1.1000"]);
    assert_eq!(game.set("amount", "3000").score("committed"), "1");
    assert_eq!(game.set("participants", "2").link.interventions, ["0.transfer.C.N1.N2.1000"]);
}

#[test]
fn a_wait_for_a_lock_and_a_deadlock_are_named() {
    let verdict =
        |game: &Game| game.scene(lesson::draw::Room::Wide).unwrap().verdict_line.unwrap().0;
    let mut game = Game::open(lesson(), "latency=constant");
    game.press("send").press("send").wait(2.0);
    assert!(game.feed()[2].contains("waits for Transfer 1’s lock"), "{:#?}", game.feed());
    assert_eq!(verdict(&game), "Transfer 2 waits for Transfer 1");
    let mut game = Game::open(lesson(), "latency=constant");
    game.act("delay.C-N1.1.80ms").press("send").press("send").wait(5.0);
    assert_eq!(verdict(&game), "Deadlock: Transfer 1 and Transfer 2");
    let feed = game.wait(15.0).feed();
    assert!(feed[2].contains("in a deadlock with Transfer 2"), "{feed:#?}");
}

#[test]
fn each_protocol_has_a_task_of_its_own() {
    for (protocol, script) in [
        ("none", "press send\nwait 1\npress crash-coordinator\nwait 5"),
        ("three-phase", "press send\npress crash-coordinator\nwait 20"),
        ("saga", "press send\nwait 1.5\nclick total\nwait 10"),
    ] {
        let mut game = Game::open(lesson(), &format!("protocol={protocol}"));
        assert!(game.play(script).tasks()[1], "{protocol}: {:#?}", game.feed());
    }
}

#[test]
fn nothing_stays_pending_after_a_repair() {
    for protocol in ["none", "basic", "presumed-abort", "cooperative", "three-phase", "saga"] {
        let mut game = Game::open(lesson(), &format!("protocol={protocol}"));
        let feed = game.play(SCRIPT).wait(30.0).feed();
        assert!(!feed.iter().any(|entry| entry.ends_with('…')), "{protocol}: {feed:#?}");
    }
}

#[test]
fn the_menu_of_a_bank_has_the_transfer_of_its_banknotes() {
    let game = Game::open(lesson(), "");
    assert_eq!(game.menu("N1"), game.part_clicks(lesson::draw::Room::Wide, "bank-1")[..1]);
    assert_eq!(game.menu("C"), []);
}

#[test]
fn a_restarted_bank_does_not_hold_up_a_takeover_in_three_phase_commit() {
    let mut game = Game::open(lesson(), "protocol=three-phase");
    game.press("send").wait(2.4).press("crash-bank").wait(2.0).press("crash-coordinator");
    game.wait(3.0).act("restart.N2").wait(30.0);
    assert_eq!(game.score("locked"), "0", "{:#?}", game.feed());
}

/// Returns a run in which the coordinator has crashed after one transfer, and during another.
fn crashed_during_second_transfer() -> Game {
    let mut game = Game::open(lesson(), "");
    game.wait(0.575).press("send").wait(8.0).press("send").wait(2.6).press("crash-coordinator");
    game
}

#[test]
fn a_restart_names_the_open_transfer_and_the_one_that_the_log_lacks() {
    let feed = crashed_during_second_transfer().wait(5.0).press("repair").wait(30.0).feed();
    assert!(feed[2].contains("its log has no record of Transfer 2"), "{feed:#?}");
    assert!(feed[4].contains("finds Transfer 1 still open in its log"), "{feed:#?}");
}

#[test]
fn the_wait_of_a_transfer_counts_from_its_order_through_a_crash_and_a_repair() {
    let mut game = crashed_during_second_transfer();
    game.wait(5.0).press("repair");
    let feed = game.live().journal.feed_at(game.event(), game.now, usize::MAX);
    let order = &feed[2];
    assert!(
        matches!(order.lines[..], [Outcome::Pending(_, since)] if since == order.time),
        "{order:?}"
    );
}
