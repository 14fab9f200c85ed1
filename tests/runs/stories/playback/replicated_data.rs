//! Checks the subtitles and the frames of particular ways in the patterns that replicate a log or
//! a record.

use super::ways::{frames, words};
use super::*;
use session::Play;
use view::narration::Table;

/// Returns the scenes from the part of `link` to the next part, each with its subtitle.
fn film(link: &str, room: Room) -> Vec<(Scene, String)> {
    let start = at(link);
    let (clips, _) =
        watch_in(ViewOptions { room: Some(room), ..LAPTOP }, &start, Action::Play(Play::NextPart));
    let all = frames(&start, &clips, room).unwrap().into_iter();
    all.map(|frame| (frame.scene, frame.words.unwrap_or_default())).collect()
}

/// Returns the legible texts of the item with this key.
fn texts(scene: &Scene, key: &str) -> Vec<String> {
    fn legible(item: &Item) -> Vec<String> {
        let shapes = item.shapes.iter().filter_map(|shape| shape.as_text());
        let own = shapes.map(|text| text.content.clone());
        let all = own.chain(item.children.iter().flat_map(legible));
        all.filter(|_| item.opacity > 0.2).collect()
    }
    scene.item(key).map(legible).unwrap_or_default()
}

/// Returns the subtitle of each event of `link` that reports `fact`.
fn subtitles_of(link: &str, fact: &str) -> Vec<String> {
    let trace = at(link).trace;
    let table = Table::of(&trace);
    let reports = |event: &u32| trace.record(*event).notes.iter().any(|it| it.fact_id == fact);
    let events = (1..=trace.last()).filter(reports);
    events.map(|event| table.row(&trace, event).subtitle(&trace, &[event])).collect()
}

#[test]
fn a_node_is_called_the_leader_only_together_with_its_majority() {
    let all = film("raft?chapter=2&part=2", Room::Wide);
    let leads = |scene: &Scene| texts(scene, "node-C").contains(&"leader".to_string());
    assert!(!leads(&all[0].0) && leads(&all[all.len() - 1].0));
    for (scene, _) in all.iter().filter(|(scene, _)| leads(scene)) {
        assert!(!texts(scene, "logs").contains(&"2 of 5".to_string()));
    }
}

#[test]
fn the_old_alert_is_replaced_under_the_subtitle_that_says_so() {
    for room in [Room::Wide, Room::Narrow] {
        let all = film("raft?chapter=3&part=6", room);
        let has_entry = |scene: &Scene, key: &str| {
            let row = scene.item("logs").unwrap().children.iter().find(|it| it.key == "row-B");
            row.is_some_and(|it| {
                it.children.iter().flat_map(|it| &it.children).any(|it| it.key == key)
            })
        };
        let (_, words) = all.iter().find(|it| !has_entry(&it.0, "entry-3-1")).unwrap();
        assert!(words.contains("overwrite"), "{words}");
        let close_up = texts(&all[all.len() - 1].0, "logs");
        assert!(
            ["Before", "Now"].iter().all(|it| close_up.contains(&it.to_string())),
            "{close_up:?}"
        );
    }
}

#[test]
fn a_missing_majority_or_quorum_is_named_and_only_then() {
    let crashes = "raft?chapter=2&do=350ms.crash.A~350ms.crash.B";
    for (link, fact, phrase, is_missing) in [
        (crashes, "asks-again", "no majority", true),
        ("raft?chapter=2", "asks-again", "no majority", false),
        ("paxos?chapter=2&do=0.crash.A~0.crash.B", "gave-up", "few acceptors", true),
        ("paxos?chapter=3", "gave-up", "few acceptors", false),
    ] {
        let last = subtitles_of(link, fact).pop().expect(link);
        assert_eq!(last.contains(phrase), is_missing, "{link}: {last}");
    }
}

#[test]
fn a_later_timestamp_is_said_to_overwrite_only_an_unread_write() {
    let all = subtitles_of("vv?chapter=2&off=keep-both", "finds-later");
    assert_eq!(all.iter().filter(|words| words.contains("wins")).count(), 1, "{all:?}");
    let harmless = subtitles_of(
        "vv?scheme=last-writer-wins&skip=all&do=10ms.receive.A.20~3s.ship.B.5",
        "finds-later",
    );
    assert!(harmless.len() >= 4 && harmless.iter().all(|words| words.contains("adopts")));
}

#[test]
fn the_merged_stock_has_its_own_sentence_and_then_stays_in_view() {
    let merge = film("vv?chapter=2&part=6", Room::Wide);
    assert!(merge[merge.len() - 1].1.contains("merges"));
    for part in [7, 8] {
        for (scene, words) in film(&format!("vv?chapter=2&part={part}"), Room::Wide) {
            assert!(texts(&scene, "inset").contains(&"90".to_string()), "part {part}: {words}");
        }
    }
}

#[test]
fn the_loss_and_the_repair_of_the_replica_are_spoken() {
    let (clips, _) = watch(&at("sql?chapter=2&part=9"), Action::Play(Play::NextPart));
    for phrase in ["less than the manager expected", "had missed"] {
        let speaks = |it: &Session| words(it).is_some_and(|words| words.contains(phrase));
        assert!(
            clips.iter().any(|it| speaks(it) && it.transport.fast_forward_label().is_none()),
            "{phrase}"
        );
    }
}

#[test]
fn a_scripted_repair_of_nothing_is_silent() {
    let trace = at("sql?chapter=2&replicas=1").trace;
    let repair = trace.interventions.iter().find(|it| it.no_effect.is_some()).unwrap();
    let event = repair.event.unwrap();
    assert_eq!(Table::of(&trace).row(&trace, event).subtitle(&trace, &[event]), "");
}
