//! Tests that the scene shows causes: of a repeat, of a blocked partition and of a loss.

use super::{interventions, part};
use crate::MessageQueue;
use lesson::draw::{Item, Scene};
use testing::scenes::part_scenes;

fn scene_of(id: &str) -> Scene {
    part_scenes::<MessageQueue>().into_iter().find(|(part, _)| *part == id).expect(id).1
}

fn child<'i>(item: &'i Item, key: &str) -> &'i Item {
    item.children.iter().find(|child| child.key == key).expect(key)
}

#[test]
fn a_repeat_is_shown_with_its_cause() {
    let paused = "Packer 1 paused before its commit, so Packer 2 got Ana 1 too";
    part("resumes").shows(&[paused, "Two packers shipped Ana 1", "rejected"]);
    part("idempotent").shows(&[paused, "The dock skips the repeat", "skipped"]);
    part("at-least-once").shows(&["Packer 1 crashed before its commit, so Packer 2 got Ana 1 too"]);
    assert!(scene_of("resumes").summary.contains(paused));
}

#[test]
fn a_repeat_is_not_blamed_on_a_pause_or_a_crash_that_did_not_cause_it() {
    // A crash of the broker ends each run before the next commit.
    interventions("100ms.order.S.Ana~600ms.cut.P1-B~3s.crash.B")
        .shows(&["Packer 1 lost its partition before its commit, so Packer 2 got Ana 1 too"]);
    interventions("100ms.order.S.Ana~980ms.crash.P1~1.2s.restart.P1~1.5s.crash.B")
        .shows(&["Packer 1 crashed before its commit, so it got Ana 1 again"]);
    interventions("100ms.order.S.Ana~200ms.order.S.Ana~600ms.pause.P1~5s.resume.P1~5.2s.crash.B")
        .with("off=fence")
        .shows(&["The flag moved back, so Ana 2 was handed out again"]);
}

#[test]
fn after_a_rebalance_a_record_leaves_its_own_belt() {
    let scene = scene_of("silence");
    let record =
        scene.capsules.iter().find(|it| it.content.short_label == "Ana 1").expect("a record");
    let belt = child(scene.item("broker").expect("a broker"), "partition-0").bounds;
    assert!((belt.y..belt.bottom()).contains(&record.track.at(0.0).y));
    assert!(scene.items.iter().any(|item| item.key.starts_with("former-1-")));
}

#[test]
fn only_a_poison_message_has_a_skull() {
    let scene = scene_of("bad-address");
    let belt = child(scene.item("broker").expect("a broker"), "partition-1");
    let emblem = |holder, order| child(holder, order).children[0].key.as_str();
    assert_eq!([emblem(belt, "order-3"), emblem(belt, "order-4")], ["skull", "customer"]);
    assert_eq!(emblem(scene.item("packer-2").expect("a packer"), "order-3"), "skull");
    assert!(scene.summary.contains("Ben 1 (poison), Ben 2"));
    part("bad-address").shows(&["blocked", "2 orders are stuck behind it"]);
}

#[test]
fn a_full_dock_keeps_its_lost_and_repeated_parcels_in_view() {
    let run = interventions("100ms.order.S.Ana~980ms.crash.P1~5s.rush.S.12");
    run.with("off=dedup").shows(&["again", "Dock: 14 parcels"]);
    run.with("commit=before").shows(&["Ana 1", "Dock: 12 parcels"]);
}
