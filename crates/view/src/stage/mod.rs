//! Prepares a scene for display. A scene is a pattern's picture of one event. Whatever the story
//! mentions is highlighted, and by default the event's node. Also picks the moment that the
//! pattern's poster shows on the home page.
//!
//! Each pattern draws its scenes. This module adds what all patterns share: highlighting, message
//! placement, signs, animation and SVG output.

mod change;
mod cuts;
pub(crate) mod description;
mod fate;
mod flights;
mod halo;
mod key_moment;
mod markup;
mod motion;
pub mod obstacles;
mod partition_text;
mod paused;
mod placement;
mod setting_line;
mod signs;
mod spacing;
mod transition;
mod wait;

pub use description::with_fault_summary;
pub use fate::ItemFate;
use lesson::draw::{CapsuleDetail, Item, Room, Scene};
use lesson::run::Trace;
use lesson::{AnyLesson, SceneOptions};
pub use markup::to_svg;
pub use markup::{element, group_element, opacity_attribute, source_code_attributes};
pub use motion::frame;
pub use partition_text::describe_cuts;
pub use paused::label_messages;
pub use placement::{menu_position, sides_of_line};
use sim::sorted::sort_by_key;
pub use {
    change::{Change, Effect, ScenePainter, SceneRenderer},
    halo::{acting_item_keys, highlight_actors, remove_halos},
    key_moment::GroupAnimation,
    setting_line::foot_and_opacity,
    transition::{Transition, TransitionContext, rearrangement_frame},
    wait::{add_arrived_messages, with_arrivals, with_earlier_messages},
};

/// Returns the scene after `event`, or `None` if the pattern draws no scene. The items in
/// `direction.focus` are highlighted. If the scene has none of those items, the node of the event
/// is highlighted instead.
pub fn scene(trace: &Trace, event: u32, room: Room, options: &SceneOptions) -> Option<Scene> {
    let event = event.min(trace.last());
    let camera = SceneRenderer { trace, room, options, painter: None };
    let mut scene = camera.scene_with_messages(event)?;
    camera.show_focus(&mut scene, event);
    Some(scene)
}

impl SceneRenderer<'_> {
    /// Like [`scene`], but without any highlight.
    pub fn scene_with_messages(self, event: u32) -> Option<Scene> {
        if let Some(paint) = self.painter {
            return paint(event);
        }
        let scene = with_placed_messages(self.scene_after(event)?, self.trace, event, self.options);
        Some(with_fault_summary(scene, self.trace, event))
    }

    /// Highlights the story's focus in the scene of `event`, or else the event's node.
    pub fn show_focus(self, scene: &mut Scene, event: u32) {
        let focus = self.options.focus;
        for key in focus {
            scene.highlight(key);
        }
        let has_focus = focus.iter().any(|key| scene.item(key).is_some());
        let actor = self.trace.record(event).node.filter(|_| !has_focus);
        if let Some(item) = actor.and_then(|node| scene.node(node)) {
            scene.highlight(&item.key.clone());
        }
    }

    /// Returns the picture of `event` in a fast-forward.
    pub fn fast_forward_scene(self, event: u32) -> Option<Scene> {
        let mut scene = self.scene_after(event)?;
        remove_labels(&mut scene);
        cuts::hold_back(&mut scene, self.trace);
        spacing::hide_stray_dots(&mut scene);
        Some(with_fault_summary(scene, self.trace, event))
    }
}

fn with_placed_messages(
    mut scene: Scene,
    trace: &Trace,
    event: u32,
    direction: &SceneOptions,
) -> Scene {
    // Only a story leaves things out. Elsewhere, the reader may want to click any message.
    let is_story = direction.show_losses_after.is_some();
    if is_story {
        cuts::remove_repeated_losses(&mut scene, trace, event);
    }
    cuts::hold_back(&mut scene, trace);
    scene.place_capsules();
    spacing::spread_messages(&mut scene);
    cuts::mark_overshoots(&mut scene, trace);
    cuts::advance_losses(&mut scene, trace);
    if is_story {
        spacing::hide_stray_dots(&mut scene);
        spacing::remove_covered_crosses(&mut scene);
    }
    // Dots pass under the labels.
    sort_by_key(&mut scene.capsules, |capsule| capsule.detail != CapsuleDetail::Dot);
    signs::add(&mut scene, trace, event, direction);
    scene
}

/// Turns the messages in flight into dots and removes the others, for a picture that passes too
/// quickly to be read.
pub fn remove_labels(scene: &mut Scene) {
    scene.items.retain(|item| !item.key.starts_with(signs::ARRIVED));
    scene.capsules.retain(|capsule| capsule.message.is_in_transit());
    for capsule in &mut scene.capsules {
        capsule.detail = CapsuleDetail::Dot;
    }
}

/// Returns the pattern's [poster](lesson::Lesson::poster), which is empty if it has none.
/// The poster shows the run at the last part of the first chapter.
pub fn poster(lesson: &dyn AnyLesson) -> Vec<Item> {
    let first = lesson.storyboard().and_then(|storyboard| storyboard.chapters.first());
    let Some((chapter, part)) = first.and_then(|it| Some((it, it.parts.last()?))) else {
        return Vec::new();
    };
    let trace = lesson.run(&chapter.link(lesson.about().name));
    trace.state_queries().poster(&trace, part.event)
}
