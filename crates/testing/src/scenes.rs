//! Builds the scene for each part of a pattern's chapters, so that tests can check that a part's
//! picture agrees with its text.

use super::{Tested, run};
use lesson::SceneOptions;
use lesson::draw::{Room, Scene};
use lesson::storyboard::{Chapter, Part};
use view::stage;

/// Returns the id and the scene of every chapter part, in order. The scenes use the wide layout.
/// A part with a further run has the scene of that run.
#[track_caller]
pub fn part_scenes<L: Tested>() -> Vec<(&'static str, Scene)> {
    let mut all = Vec::new();
    for chapter in L::erased().storyboard().expect("a storyboard").chapters {
        let trace = run::<L>(chapter.query);
        for part in chapter.parts {
            let cues = [chapter.cues, part.cues].concat();
            let direction = SceneOptions { cues, ..SceneOptions::default() };
            let (query, event) = moment(chapter, part);
            let further = (query != chapter.query).then(|| run::<L>(query));
            let shown = further.as_ref().unwrap_or(&trace);
            let scene = stage::scene(shown, event, Room::Wide, &direction);
            all.push((part.id, scene.expect("a scene")));
        }
    }
    all
}

/// Returns the query of the run and the event that `part` shows, in its further run if it has one.
pub fn moment(chapter: &Chapter, part: &Part) -> (&'static str, u32) {
    let further = part.further_run("").map(|(_, event)| (part.run_buttons[0].1, event));
    further.unwrap_or((chapter.query, part.event))
}

/// Returns every text that `scene` shows.
pub fn texts(scene: &Scene) -> Vec<String> {
    let layers = scene.items_back_to_front();
    layers.iter().flat_map(|item| item.texts()).map(|text| text.content.clone()).collect()
}
