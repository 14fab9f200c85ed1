//! Tests the scene in situations that the story's chapters do not show: with other settings, in
//! other layout sizes and at other moments.

use super::run;
use crate::engine::cast::{ANA, BEN};
use crate::scene::{ELM, OAK};
use lesson::SceneOptions;
use lesson::draw::{CapsuleDetail, Color, DeliveryProgress, Room, Scene};
use sim::Time;
use view::stage;

fn scene(query: &str, event: u32, room: Room) -> Scene {
    stage::scene(&run(query), event, room, &SceneOptions::default()).expect("a scene")
}

#[test]
fn the_verdict_follows_the_settings_and_rules_and_never_looks_like_a_failure() {
    for (query, saves, reads) in [
        ("", "1 node", "may wait"),
        ("replication=semi&reads=any", "2 nodes", "never wait"),
        ("replication=sync&nodes=5&reads=leader", "5 nodes", "leader"),
        ("replication=sync&off=wait-for-acks", "1 node", "may wait"),
        ("off=wait-for-position", "1 node", "never wait"),
    ] {
        let (text, color) = scene(query, 0, Room::Wide).verdict_line.expect("a verdict");
        assert!(text.contains(saves) && text.contains(reads), "{query}: {text}");
        assert_eq!(color, Color::Ink);
    }
}

#[test]
fn a_reply_has_the_color_of_its_address_until_it_arrives_stale() {
    let color = |query, event| {
        let capsules = scene(query, event, Room::Wide).capsules;
        capsules.iter().find_map(|capsule| capsule.content.color)
    };
    assert_eq!(color("reads=any", 8), Some(OAK));
    assert_eq!(color("reads=any", 9), Some(Color::Bad));
    assert_eq!(color("", 17), Some(ELM));
}

#[test]
fn on_a_phone_the_copies_name_their_receivers_and_stay_apart() {
    for query in ["reads=any", ""] {
        let scene = scene(query, 4, Room::Narrow);
        let copy =
            |end| scene.capsules.iter().find(|it| it.content.label.ends_with(end)).expect(end);
        let (b, c) = (copy("to B"), copy("to C"));
        assert_eq!((b.detail, c.detail), (CapsuleDetail::Full, CapsuleDetail::Full));
        assert!(b.bounds().right() + 8.0 < c.bounds().x);
    }
}

#[test]
fn a_panel_about_a_remedy_stays_away_from_a_run_without_that_remedy() {
    let chapter = &crate::story::chapters::STORY.storyboard().chapters[2];
    for part in chapter.parts.iter().filter(|part| part.further_run("").is_some()) {
        let direction = SceneOptions { cues: part.cues.to_vec(), ..SceneOptions::default() };
        let cued = stage::scene(&run(chapter.query), part.event, Room::Wide, &direction);
        let plain = scene(chapter.query, part.event, Room::Wide);
        assert_eq!(cued.expect("a scene").item("inset"), plain.item("inset"), "{}", part.id);
    }
}

#[test]
fn a_held_read_stays_in_place_while_another_read_and_its_reply_are_under_way() {
    let held = |event| {
        let capsules = scene("", event, Room::Wide).capsules;
        capsules
            .iter()
            .find(|it| it.message.progress == DeliveryProgress::QueuedAtPausedNode)
            .expect("a read")
            .track_fraction
    };
    assert_eq!([9, 10].map(held), [held(8); 2]);
}

#[test]
fn ben_is_dimmed_until_he_acts_or_fails_and_ana_never_is() {
    for room in Room::ALL {
        let is_dimmed = |user, query, event| {
            let scene = scene(query, event, room);
            scene.node(user).expect("a phone").shapes[0].stroke == Some(Color::ThinLine)
        };
        assert_eq!([0, 4, 12, 17].map(|at| is_dimmed(BEN, "", at)), [true, true, false, false]);
        assert!(!is_dimmed(BEN, "do=1ms.crash.Ben", 4));
        assert!(!is_dimmed(ANA, "", 0));
    }
}

const PAIR: &str = "nodes=2&latency=constant&skip=all";

fn texts<'s>(scene: &'s Scene, key: &str) -> Vec<&'s str> {
    scene.item(key).expect(key).texts().iter().map(|text| text.content.as_str()).collect()
}

#[test]
fn a_phone_is_red_if_its_page_misses_any_confirmed_save() {
    for room in Room::ALL {
        let is_red = |reload: &str| {
            let query = format!("{PAIR}&do=100ms.save.Ana.elm~{reload}");
            let trace = run(&query);
            let scene = scene(&query, trace.last(), room);
            scene.node(BEN).expect("a phone").shapes[1].stroke == Some(Color::Bad)
        };
        assert!(is_red("150ms.reload.Ben.B"));
        assert!(!is_red("150ms.reload.Ben.A") && !is_red("105ms.reload.Ben.B"));
    }
}

#[test]
fn a_missing_entry_is_not_yet_there_only_while_it_can_arrive() {
    for (faults, words, chip) in [
        ("do=0.drop.A-B.1", "not yet", "not copied yet"),
        ("off=resend&do=0.delay.A-B.1.1s", "not yet", "not copied yet"),
        ("off=resend&do=0.drop.A-B.1", "not resent", "copies differ"),
        ("do=150ms.split.B", "cut off", "copies differ"),
        ("do=0.drop.A-B.1~150ms.crash.A", "not here", "no leader"),
    ] {
        let query = format!("{PAIR}&{faults}~100ms.save.Ana.elm");
        let event = run(&query).event_at(Time(320_000));
        for room in Room::ALL {
            let scene = scene(&query, event, room);
            assert!(texts(&scene, "node-B").join(" ").ends_with(words), "{query} in {room:?}");
            assert!(texts(&scene, "inset").contains(&chip), "{query} in {room:?}");
        }
    }
}

#[test]
fn without_speech_bubbles_a_phone_says_how_long_a_save_or_a_held_read_took() {
    for (settings, reload, banner) in [
        ("replication=async", "", "Saved in 20\u{a0}ms"),
        ("replication=sync", "", "Saved in 230\u{a0}ms"),
        ("replication=async", "~150ms.reload.Ana.B", "Took 170\u{a0}ms"),
        ("reads=any", "~150ms.reload.Ana.B", "Elm St saved"),
    ] {
        let query = format!("{PAIR}&{settings}&do=100ms.save.Ana.elm{reload}");
        let scene = scene(&query, run(&query).last(), Room::Narrow);
        assert_eq!(texts(&scene, "phone-Ana")[0], banner);
    }
}
