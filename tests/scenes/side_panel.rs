//! Checks that no label is cut off in the room that a scene has beside the side panel.

use super::{EVENTS, stops, storyboards};
use lesson::draw::{Room, Scene};
use lesson::link::Link;
use lesson::{AnyLesson, Kind, SceneOptions, Value};
use std::collections::BTreeMap;
use testing::{scenes, support};
use view::stage;

/// The room beside the panel in a laptop's window.
const ROOM: Room = Room::Presenting;

/// Returns a link for each small number and each option of the setting `name`.
fn variants(lesson: &dyn AnyLesson, name: &str) -> Vec<Link> {
    let params = lesson.params();
    let param = params.get(name).unwrap();
    let link = Link::of(lesson.about().name);
    let texts: Vec<String> = match param.kind {
        Kind::Choice(words) => words.iter().map(|(word, _)| word.to_string()).collect(),
        Kind::Number { .. } => {
            let (least, most) = param.range_for(&params.resolve(&link.params).0);
            (least..most).take(8).chain([most]).map(|it| param.text(Value::Number(it))).collect()
        }
        _ => Vec::new(),
    };
    texts.iter().map(|text| link.clone().with_param(name, Some(text))).collect()
}

#[test]
fn no_label_is_cut_off_beside_the_panel() {
    let mut cut_off = BTreeMap::new();
    let mut check = |scene: Option<Scene>, link: &Link| {
        for text in scene.iter().flat_map(scenes::texts).filter(|text| text.contains('…')) {
            cut_off.insert(text, link.to_string());
        }
    };
    for (lesson, storyboard) in storyboards() {
        for stop in storyboard.chapters.iter().flat_map(|it| stops(lesson.about().name, it)) {
            check(stop.inspector().scene(ROOM), &stop.link);
        }
        let changed = storyboard.shown_settings.iter().flat_map(|(name, _)| variants(lesson, name));
        for link in changed.chain(support::stories(lesson)) {
            let trace = lesson.run_within(&link, EVENTS);
            for event in [trace.last() / 2, trace.last()] {
                check(stage::scene(&trace, event, ROOM, &SceneOptions::default()), &link);
            }
        }
    }
    assert!(cut_off.is_empty(), "{cut_off:#?}");
}
