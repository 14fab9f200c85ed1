//! Tests of free play: its controls, its feed and scoreboard, and the scene's status labels.

use crate::tests::lesson;
use lesson::draw::{Item, Room};
use testing::free_play::*;

const SCRIPT: &str = include_str!("../../tests/free_play.txt");

#[test]
fn the_script_completes_every_task() {
    check_script(lesson(), SCRIPT);
}

#[test]
fn every_control_has_an_outcome() {
    for settings in ["", "nodes=1&sensors=1", "nodes=7&standby=2&reads=lease", "replication=none"] {
        check_controls(lesson(), settings);
    }
}

#[test]
fn chaos_breaks_no_guarantee() {
    check_chaos(lesson(), "", effort::by_level(2, 12, 200));
}

#[test]
fn nothing_stays_pending_after_a_repair() {
    let mut game = Game::open(lesson(), "");
    let feed = game.play(SCRIPT).feed();
    assert!(feed.iter().all(|entry| entry.contains(" / ") && !entry.contains('…')), "{feed:#?}");
    assert_eq!([game.score("answered"), game.score("waiting")], ["3", "0"]);
    assert_eq!(testing::metric(&game.trace, "answered"), Some(3.0));
}

#[test]
fn a_crashed_sensor_gives_up_its_requests() {
    let mut game = Game::open(lesson(), "");
    assert_eq!(game.press("reading").press("reading").score("waiting"), "2");
    assert_eq!(game.act("crash.S1").score("waiting"), "0");
    assert!(game.feed().iter().all(|entry| !entry.contains('…')), "{:#?}", game.feed());
}

#[test]
fn the_feed_explains_the_failures_without_replication() {
    let mut game = Game::open(lesson(), "replication=none");
    game.press("crash").press("reading").wait(3.0).press("repair").press("reading").wait(3.0);
    let feed = game.feed().concat();
    assert!(feed.contains("different logs") && !feed.contains("twice"), "{feed}");

    let mut game = Game::open(lesson(), "replication=none&nodes=2");
    game.press("reading").press("crash").wait(3.0).press("reading").wait(3.0);
    assert!(game.feed().concat().contains("never retries"));
    assert_eq!(game.score("answered"), "1");
}

#[test]
fn every_setting_above_the_scene_changes_the_scoreboard() {
    check_settings(
        lesson(),
        &[
            ("replication", ["raft", "none"], "press reading; wait 8"),
            ("nodes", ["2", "5"], "wait 5; press crash; press reading; wait 40"),
            ("election", ["100ms", "200ms"], "wait 5; press crash; wait 30"),
        ],
    );
}

#[test]
fn both_ends_of_the_timeout_elect_a_leader() {
    for (nodes, election) in ["2", "5", "9"].into_iter().flat_map(|it| [(it, "50ms"), (it, "2s")]) {
        let mut game = Game::open(lesson(), "");
        game.set("nodes", nodes).set("election", election).wait(100.0).press("reading").wait(8.0);
        assert_eq!(game.score("answered"), "1", "{:#?}", game.feed());
    }
}

#[test]
fn the_time_without_a_leader_includes_the_first_election() {
    let mut game = Game::open(lesson(), "");
    assert_eq!(game.set("election", "2s").score("leaderless"), "356 ms");
}

#[test]
fn an_entry_of_the_old_leader_is_overwritten() {
    for nodes in ["3", "4", "5", "9"] {
        let mut game = Game::open(lesson(), &format!("nodes={nodes}"));
        game.wait(5.0).press("split").press("old-leader").wait(30.0).press("repair").wait(30.0);
        let feed = game.feed().concat();
        assert!(feed.contains("overwritten") && feed.contains("because no majority"), "{feed}");
        assert_eq!(game.score("answered"), "1");
        assert_eq!(game.set("replication", "none").link.interventions.len(), 3);
    }
}

fn texts(items: &[Item]) -> Vec<String> {
    let of_item = |item: &Item| {
        let own = item.shapes.iter().filter_map(|it| Some(it.as_text()?.content.to_string()));
        own.chain(texts(&item.children)).collect::<Vec<_>>()
    };
    items.iter().flat_map(of_item).collect()
}

#[test]
fn no_label_claims_a_majority_that_the_status_line_denies() {
    let claims = |text: &String| text.starts_with("majority") || text.ends_with("a majority");
    for (fault, has_majority) in [("crash.B", true), ("crash.A", false), ("pause.D", false)] {
        let mut game = Game::open(lesson(), "");
        let scene = game.act("split.B,C").act(fault).wait(25.0).scene(Room::Wide).expect("a scene");
        let (verdict, _) = scene.verdict_line.clone().expect("a verdict");
        assert_eq!(verdict.starts_with("No majority"), !has_majority, "{fault}");
        assert_eq!(texts(&scene.items).iter().any(claims), has_majority, "{fault}");
    }
}

#[test]
fn a_repair_names_a_damaged_disk_until_it_can_replace_it() {
    let mut game = Game::open(lesson(), "");
    let feed = game.act("damage.E").press("repair").feed();
    assert!(feed.last().is_some_and(|it| it.contains("Node E stays damaged")), "{feed:#?}");
    let feed = game.act("crash.E").press("repair").wait(10.0).feed();
    assert!(feed.last().is_some_and(|it| it.starts_with("You repaired everything")), "{feed:#?}");
    assert_eq!(game.buttons().last().and_then(|repair| repair.action.clone()), None);
}

#[test]
fn an_early_crash_of_the_leader_leads_to_a_plain_election_whose_voters_are_named() {
    for seconds in 0..30 {
        let mut game = Game::open(lesson(), "");
        let crash = game.wait(f64::from(seconds)).press("crash").event();
        let feed = game.wait(15.0).feed();
        let records = &game.trace.records[crash as usize..];
        let sent = records.iter().flat_map(|record| &record.sent);
        let labels = sent.map(|id| &game.trace.messages[*id as usize].label);
        let requests: Vec<_> = labels.filter(|label| label.contains("VOTE?")).collect();
        assert_eq!(requests.len(), 4, "after {seconds} s: {requests:?}");
        assert!(feed[1].contains("leads term 2") && feed[1].contains("their votes"), "{feed:#?}");
    }
}

#[test]
fn the_feed_names_only_the_nodes_whose_votes_have_arrived() {
    let mut game = Game::open(lesson(), "nodes=3");
    let crashed = game.wait(10.0).buttons().into_iter().find(|it| it.id == "crash");
    let crashed = crashed.expect("a button").subtext;
    let feed = game.press("crash").wait(60.0).feed();
    let result = feed[1].rsplit(" / ").next().expect("an outcome");
    for node in ["Node A", "Node B", "Node C"] {
        assert_eq!(result.contains(node), !crashed.contains(node), "{crashed}: {result}");
    }
}

#[test]
fn a_leader_that_cannot_hear_blocks_the_election_unless_check_quorum_deposes_it() {
    for (switch, is_deposed) in [("off", false), ("on", true)] {
        let mut game = Game::open(lesson(), &format!("check_quorum={switch}"));
        let crash = game.wait(10.0).buttons().into_iter().find(|it| it.id == "crash");
        let crash = crash.expect("a button").subtext;
        let names = ["A", "B", "C", "D", "E"];
        let (leader, others): (Vec<&str>, Vec<&str>) =
            names.iter().partition(|name| crash.contains(&format!("Node {name}")));
        let cut = format!("cut.{}-{}", others.join(","), leader[0]);
        let feed = game.act(&cut).wait(60.0).feed().concat();
        assert!(feed.contains("heartbeats still arrive"), "{feed}");
        assert_eq!(feed.contains("CheckQuorum, is an addition"), is_deposed, "{feed}");
        assert_eq!(feed.contains("leads term 2"), is_deposed, "{feed}");
        let scene = game.scene(Room::Wide).expect("a scene");
        let (verdict, _) = scene.verdict_line.clone().expect("a verdict");
        assert_eq!(verdict.contains("heartbeats prevent an election"), !is_deposed, "{verdict}");
    }
}
