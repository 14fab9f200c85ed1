//! Tests the scene outside the chapters: duplicated messages, the one-line verdict, and the narrow
//! layout for small screens.

use super::{Idempotency, run};
use lesson::SceneOptions;
use lesson::draw::{CapsuleDetail, Color, Room, Scene};
use testing::{experiment, scenes};
use view::stage;

const END: u32 = u32::MAX;

fn scene(query: &str, event: u32, room: Room) -> Scene {
    stage::scene(&run(query), event, room, &SceneOptions::default()).expect("a scene")
}

/// Returns the labels of the capsules (the drawn messages), from top to bottom.
fn labels(scene: &Scene) -> Vec<&str> {
    let mut capsules: Vec<_> = scene.visible_capsules().collect();
    assert!(capsules.iter().all(|it| it.detail != CapsuleDetail::Dot), "{:?}", scene.room);
    sim::sorted::sort_by_key(&mut capsules, |it| it.track.at(0.0).y as u32);
    capsules.iter().map(|it| it.content.label.as_str()).collect()
}

#[test]
fn a_duplicate_has_its_own_capsule_and_reply_and_counts_as_a_request() {
    let (query, charge) = ("skip=all&do=100ms.pay.Ana~100ms.dup.Ana-S.1", "Charge $40");
    let unchecked = format!("off=in-progress&{query}");
    for room in Room::ALL {
        assert_eq!(labels(&scene(query, 2, room)), [charge, charge]);
        assert_eq!(labels(&scene(query, END, room)), [charge, "Paid", charge, "Still running"]);
        let end = scene(&unchecked, END, room);
        assert_eq!(labels(&end), [charge, "Paid", charge, "Paid"]);
        let mut rows = end.item("inset").expect("the totals").children.iter();
        let requests = rows.find(|row| row.key == "requests").expect("a row");
        assert_eq!(requests.texts()[0].content, "2");
    }
}

#[test]
fn a_duplicated_reply_is_counted_on_its_capsule() {
    let end = scene("skip=all&do=0.dup.S-Ana.1~100ms.pay.Ana", END, Room::Wide);
    assert_eq!(labels(&end), ["Charge $40", "2 × Paid"]);
}

#[test]
fn the_first_request_stays_in_view_with_its_late_reply() {
    let end = scene(experiment::<Idempotency>("still-running"), END, Room::Wide);
    assert_eq!(labels(&end), ["Charge $40", "Paid", "Charge $40", "Still running"]);
}

#[test]
fn the_verdict_names_the_key_ttl_and_changes_when_a_key_expires() {
    let query = experiment::<Idempotency>("key-expires");
    let verdict = |event| scene(query, event, Room::Wide).verdict_line.expect("a verdict");
    assert!(verdict(0).0.contains("60\u{a0}s"));
    assert_eq!([verdict(0).1, verdict(END).1], [Color::Answer, Color::Bad]);
}

#[test]
fn the_narrow_room_names_the_memory_and_the_amount_of_a_request() {
    let scene = scene("", 1, Room::Narrow);
    assert!(scenes::texts(&scene).iter().any(|text| text == "Memory"));
    let request = scene.capsules[0].to_item();
    assert_eq!(request.texts().iter().map(|it| &it.content).collect::<Vec<_>>(), ["$40", "7f3a"]);
}

#[test]
fn only_a_request_with_a_key_shows_the_gold_key() {
    let keys = |query, event, room| {
        let capsules = scene(query, event, room).capsules;
        let shapes = capsules.iter().flat_map(|capsule| capsule.to_item().shapes);
        shapes.filter(|shape| shape.fill == Some(Color::GOLD)).count()
    };
    for room in Room::ALL {
        assert_eq!(keys("", 1, room), 1, "{room:?}");
        assert_eq!(keys("keys=off", 1, room), 0, "{room:?}");
    }
    assert_eq!(keys("", END, Room::Wide), 2, "the first attempt and the retry, but no reply");
}
