//! Tests individual scenes of the quorum chapters, and the example runs that the chapters link to.
//! The tested scenes show the rules panel, the write-back, a slow write and a partition.

use crate::Quorum;
use crate::story::chapters::STORY;
use lesson::SceneOptions;
use lesson::draw::{CapsuleDetail, Color, Item, Room, Scene};
use sim::Time;
use testing::{metric, run, scenes};
use view::stage;

/// Returns the scene that is shown with the story part `id`.
fn part(id: &str, room: Room) -> Scene {
    let mut parts = STORY
        .storyboard()
        .chapters
        .iter()
        .flat_map(|it| it.parts.iter().map(move |part| (it, part)));
    let (chapter, part) = parts.find(|(_, part)| part.id == id).expect("a part");
    let direction =
        SceneOptions { cues: [chapter.cues, part.cues].concat(), ..SceneOptions::default() };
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
fn a_clinic_that_crashes_after_its_reply_is_not_marked_as_unable_to_answer() {
    let trace = run::<Quorum>(
        "latency=constant&skip=all\
         &do=1ms.crash.C~2ms.crash.D~3ms.crash.E~6ms.write.A.penicillin~12ms.crash.B",
    );
    let marked = |event| {
        let scene = stage::scene(&trace, event, Room::Wide, &SceneOptions::default()).unwrap();
        texts(&scene, "write-row").iter().filter(|text| **text == "cannot answer").count()
    };
    // The write finds Clinics C, D and E down. Clinic B sends its ACK at 11 ms.
    assert_eq!((0..=trace.last()).map(marked).max(), Some(3));
}

#[test]
fn the_slow_write_has_a_label_in_every_room() {
    for id in ["another-clinic", "dangerous-answer", "asks-every-clinic", "quorums-overlap"] {
        for room in Room::ALL {
            let scene = part(id, room);
            let mut all = scene.visible_capsules();
            let slow =
                all.find(|it| !it.message.is_reply && it.content.color == Some(Color::MutedText));
            // On a phone, the stale reply takes the only place for a label on that track.
            let may_be_dot = room == Room::Narrow && id == "dangerous-answer";
            assert!(
                slow.is_some_and(|it| may_be_dot || it.detail != CapsuleDetail::Dot),
                "{id} in {room:?}"
            );
        }
    }
}

#[test]
fn the_run_offered_with_the_inequality_has_a_stale_read() {
    let part =
        STORY.storyboard().chapters[1].parts.iter().find(|part| part.id == "quorums-overlap");
    let trace = run::<Quorum>(part.expect("a part").run_buttons[0].1);
    assert_eq!(metric(&trace, "stale_reads"), Some(1.0));
}

#[test]
fn the_runs_offered_with_two_writers_lose_one_write_or_keep_both() {
    let part = STORY.storyboard().chapters[2].parts.iter().find(|part| part.id == "two-writers");
    let allergies = part.expect("a part").run_buttons.iter().map(|(_, query)| {
        let trace = run::<Quorum>(query);
        let rows = trace.state_queries().card(trace.last(), sim::NodeId(0)).rows;
        ["penicillin", "latex"].map(|it| rows.iter().any(|row| row.value.contains(it)))
    });
    assert_eq!(allergies.collect::<Vec<_>>(), [[false, true], [true, true]]);
}

const SPLIT: &str = "latency=constant&skip=all&r=1&w=1&anti_entropy=300ms&do=1ms.split.C";
const ADDS: &str = "5ms.add.A.allergy.penicillin~40ms.add.C.allergy.latex";

/// Returns the scene of a run at its last event up to the time `ms`.
fn scene_at(query: &str, ms: u64, room: Room) -> Scene {
    let trace = run::<Quorum>(query);
    let event = trace.event_at(Time(ms * 1_000));
    stage::scene(&trace, event, room, &SceneOptions::default()).expect("a scene")
}

#[test]
fn conflicting_charts_name_their_allergies_on_both_sides_of_the_crack() {
    for room in Room::ALL {
        for n in [3, 4, 5, 9] {
            let scene = scene_at(&format!("n={n}&{SPLIT}~{ADDS}"), 60, room);
            let shows = |key, start| texts(&scene, key).iter().any(|it| it.starts_with(start));
            assert!(shows("clinic-A", "P") && shows("clinic-C", "L"), "{n} in {room:?}");
            assert!(shows("result-0", "Conflict"));
            // With more clinics, cracks around C would separate B from D.
            assert_eq!(scene.item("cut-crack-2").is_some(), n == 3);
            assert!(scene.item("cut-crack-1").is_none());
            assert_eq!(shows("clinic-C", "C:"), n > 3, "{n} in {room:?}");
            assert!(scene.item("cut-label").is_none());
            assert_eq!(texts(&scene, "writer-place"), ["at Clinic C"]);
        }
    }
}

#[test]
fn the_merge_and_not_the_quorum_explains_a_read_after_a_conflict() {
    for room in Room::ALL {
        for (conflict, words, chart) in [
            ("", "1 entry lost", &["Latex"][..]),
            ("conflict=siblings&", "nothing is lost", &["Penicillin", "Latex"]),
        ] {
            let query = format!("n=3&{conflict}{SPLIT}~{ADDS}~260ms.heal~390ms.read.C");
            let scene = scene_at(&query, 400, room);
            let all = scenes::texts(&scene).join(" ");
            assert!(all.contains(words) && !all.contains("can miss"), "{all}");
            assert!(chart.iter().all(|entry| texts(&scene, "clinic-A").contains(entry)), "{all}");
            assert!(scene.item("cut-crack-2").is_none());
        }
        let stale = scene_at(&format!("n=3&{SPLIT}~{ADDS}~80ms.read.C"), 90, room);
        assert!(!scenes::texts(&stale).join(" ").contains("nothing is lost"));
    }
}

#[test]
fn two_reads_are_named_and_a_write_back_is_shown_in_every_room() {
    let reads = "5ms.write.A.penicillin~25ms.read.A~55ms.read.C";
    let query = format!(
        "latency=constant&skip=all&r=2&w=2&write_back=on&read_repair=off&\
         do=0.delay.A-B.2.80ms~0.delay.A-C.2.80ms~{reads}"
    );
    for room in Room::ALL {
        let scene = scene_at(&format!("n=3&{query}"), 70, room);
        assert_eq!(texts(&scene, "read-row"), ["replied v2", "v1, got v2", "First read"]);
        assert!(texts(&scene, "second-read-row").contains(&"Next read"));
    }
    let crowded = part("disappears-again", Room::Narrow);
    assert!(texts(&crowded, "read-row").contains(&"first v2"));
    assert!(texts(&crowded, "second-read-row").contains(&"next v1"));
}

#[test]
fn a_later_write_does_not_change_what_a_reader_says() {
    for (reads, words) in [
        ("2ms.read.C", "No allergies."),
        ("40ms.read.C", "give penicillin."),
        ("30ms.read.A~50ms.read.C", "now no allergies?"),
    ] {
        let query = format!("n=3&{SPLIT}~5ms.write.A.penicillin~{reads}~80ms.write.C.latex");
        let [before, after] = [70, 100].map(|ms| scene_at(&query, ms, Room::Wide));
        assert!(texts(&before, "reader-speech").contains(&words), "{reads}");
        assert_eq!(before.item("reader-speech"), after.item("reader-speech"));
    }
}

#[test]
fn the_sum_promises_no_overlap_beside_a_stale_read() {
    let trace = run::<Quorum>("handoff=sloppy&do=4ms.split.A,F,G.B,C,D,E");
    let scene = stage::scene(&trace, 29, Room::Narrow, &SceneOptions::default()).expect("a scene");
    let all: Vec<_> = scene.items.iter().flat_map(Item::texts).map(|it| &it.content).collect();
    assert!(all.iter().any(|text| text.contains("yet stale")), "{all:?}");
}
