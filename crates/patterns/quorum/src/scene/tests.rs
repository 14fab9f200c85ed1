//! Tests individual scenes of the quorum chapters, and the example runs that the chapters link to.
//! The tested scenes show the rules panel, the write-back, and the label on a slow write.

use crate::Quorum;
use crate::chapters::STORYBOARD;
use crate::draw::{Form, Item, Room, Scene};
use crate::lesson::Direction;
use testing::{metric, run, scenes};
use view::stage;

/// Returns the scene that is shown with the story part `id`.
fn part(id: &str, room: Room) -> Scene {
    let mut parts =
        STORYBOARD.chapters.iter().flat_map(|it| it.parts.iter().map(move |part| (it, part)));
    let (chapter, part) = parts.find(|(_, part)| part.id == id).expect("a part");
    let direction = Direction { cues: [chapter.cues, part.cues].concat(), ..Direction::default() };
    let (query, event) = scenes::moment(chapter, part);
    stage::scene(&run::<Quorum>(query), event, room, &direction).expect("a scene")
}

fn texts<'s>(scene: &'s Scene, key: &str) -> Vec<&'s str> {
    let all = scene.item(key).map(Item::texts).unwrap_or_default();
    all.iter().map(|text| text.content.as_str()).filter(|text| !text.is_empty()).collect()
}

#[test]
fn the_third_chapter_opens_with_its_rules() {
    for room in Room::ALL {
        let scene = part("same-quorums", room);
        assert_eq!(texts(&scene, "rules"), ["A write needs 3 of 5 ACKs", "Read repair is off"]);
    }
}

#[test]
fn with_write_back_the_second_read_finds_the_allergy() {
    let (real, remedy) =
        (part("disappears-again", Room::Wide), part("write-back-first", Room::Wide));
    assert_eq!(texts(&real, "result-2"), ["No allergies"]);
    assert_eq!(texts(&real, "second-read-row")[..2], ["v2 missed"; 2]);
    let stored = texts(&remedy, "write-row");
    assert_eq!(stored[..3], ["stored v2"; 3]);
    assert_eq!(stored[3..], ["stored, late ACK", "stored, late ACK", "Write-back"]);
    assert_eq!(texts(&remedy, "result-1"), ["then answers"]);
    assert!(texts(&remedy, "read-row").contains(&"replied v2"));
    assert!(remedy.item("overlap-C").is_some());
}

#[test]
fn the_slow_write_has_a_label_in_every_room() {
    for id in ["another-clinic", "dangerous-answer", "asks-every-clinic", "quorums-overlap"] {
        for room in Room::ALL {
            let scene = part(id, room);
            let slow = scene.capsules.iter().find(|capsule| capsule.content.short == "slow");
            assert!(slow.is_some_and(|capsule| capsule.form != Form::Dot), "{id} in {room:?}");
        }
    }
}

#[test]
fn the_run_offered_with_the_inequality_has_a_stale_read() {
    let part = STORYBOARD.chapters[1].parts.iter().find(|part| part.id == "quorums-overlap");
    let trace = run::<Quorum>(part.expect("a part").runs[0].1);
    assert_eq!(metric(&trace, "stale_reads"), Some(1.0));
}

#[test]
fn the_runs_offered_with_two_writers_lose_one_write_or_keep_both() {
    let part = STORYBOARD.chapters[2].parts.iter().find(|part| part.id == "two-writers");
    let allergies = part.expect("a part").runs.iter().map(|(_, query)| {
        let trace = run::<Quorum>(query);
        let rows = trace.stage().card(trace.last(), crate::sim::NodeId(0)).rows;
        ["penicillin", "latex"].map(|it| rows.iter().any(|row| row.value.contains(it)))
    });
    assert_eq!(allergies.collect::<Vec<_>>(), [[false, true], [true, true]]);
}
