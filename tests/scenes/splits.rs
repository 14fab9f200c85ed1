//! Checks that the quorum scene never draws a crack between clinics that can talk.

use lesson::SceneOptions;
use lesson::draw::{Room, Scene};
use lesson::link::Link;
use test_catalog::catalog;
use view::stage;

fn last_scene(interventions: &str, room: Room) -> Scene {
    let link = Link::parse(&format!("quorum?n=7&r=2&w=2&skip=all&do={interventions}"));
    let trace = catalog().run(&link).unwrap();
    stage::scene(&trace, trace.last(), room, &SceneOptions::default()).unwrap()
}

#[test]
fn a_crack_has_whole_sides_to_its_left_and_right() {
    for (interventions, expected) in [
        ("1ms.split.A,B", 1),
        ("1ms.split.A~2ms.split.F,G", 2),
        ("1ms.split.A,C", 0),
        ("1ms.split.D", 0),
        ("1ms.cut.A-B", 0),
    ] {
        for room in Room::ALL {
            let scene = last_scene(interventions, room);
            let cracks = scene.items.iter().filter(|item| item.key.starts_with("cut-crack"));
            assert_eq!(cracks.count(), expected, "{interventions}");
            assert_eq!(scene.layout_problems(), [""; 0], "{interventions} in {room:?}");
        }
    }
}

#[test]
fn scattered_clinics_name_their_side() {
    let scene = last_scene("3ms.split.A,C~6ms.write.A.latex~60ms.read.G", Room::Presenting);
    let texts = testing::scenes::texts(&scene).join(" ");
    for expected in ["A: side 1", "B: side 2", "C: side 1", "G: side 2", "No allergy to latex"] {
        assert!(texts.contains(expected), "{expected} in {texts}");
    }
}
