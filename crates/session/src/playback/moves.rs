//! Makes the clip of a single move: its pictures, its schedule and the time that it needs. A change
//! of the layout gets a clip of its own, with words.

use super::clip::{Approach, Clip, Kind, Pictures};
use super::displayed_run::DisplayedRun;
use super::plan::Destination;
use lesson::SceneOptions;
use lesson::draw::{Capsule, CapsuleContent, CapsuleDetail, Item, Scene, Subject};
use lesson::run::trace::RecordKind;
use sim::NodeId;
use std::rc::Rc;
use view::narration::{is_intervention, reading_ms};
use view::stage::{
    GroupAnimation, Transition, TransitionContext, acting_item_keys, add_arrived_messages,
    highlight_actors, with_arrivals, with_earlier_messages,
};

/// The time of a move in a run without a scene, and the least time of a still picture.
pub(super) const PLAIN_MOVE_MS: f64 = 700.0;
/// A node that travels further than this has a new place in the layout.
const REARRANGED: f64 = 24.0;

/// Whether the reader has seen a move's kind already.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Novelty {
    New,
    Repeat,
}

impl DisplayedRun<'_> {
    /// Returns the move that shows `events` after the picture `before`. With a `destination`, it
    /// ends in that destination's picture. Without events, it leads to another part at the event
    /// `to`.
    pub(super) fn move_clip(
        &self,
        (events, to): (&[u32], u32),
        before: Option<&Rc<Scene>>,
        destination: Option<&Destination>,
        novelty: Novelty,
    ) -> Clip {
        let from = events.first().map_or(to, |first| first - 1);
        let mut clip = Clip { move_ms: PLAIN_MOVE_MS, ..Clip::new(Kind::Move, from, to) };
        let rest = destination.and_then(|destination| destination.picture.clone());
        let Some((before, drawn)) = before.zip(rest.clone().or_else(|| self.plain_scene(to)))
        else {
            return clip;
        };
        let effects = self.effects(events);
        let mut lit = Scene::clone(&drawn);
        if rest.is_none() {
            keep_labels(before, &mut lit);
        }
        highlight_actors(&mut lit, &effects);
        add_arrived_messages(&mut lit, &effects);
        let lit = Rc::new(with_arrivals(before, &lit, self.trace, to));
        let mut pictures = Pictures::between(before.clone(), rest.unwrap_or_else(|| lit.clone()));
        let actors = acting_item_keys(&effects);
        // The halo goes ahead to the node that is about to act.
        let is_announced =
            events.first().is_some_and(|it| !is_intervention(self.trace.record(*it)));
        pictures.wait_display =
            (self.scene_options.clone(), if is_announced { actors.clone() } else { Vec::new() });
        let before = &with_earlier_messages(before, &lit, self.trace, from);
        let moment = destination.and_then(|destination| destination.key_moment);
        let arrived = || with_arrivals(before, &pictures.end, self.trace, to);
        if let Some(sequence) = moment.and_then(|it| GroupAnimation::new(it, before, &arrived())) {
            clip.move_ms = sequence.duration_ms();
            clip.kind = Kind::KeyMoment(sequence);
        } else {
            let story = self.lesson.and_then(|lesson| lesson.story());
            let kind = events.first().map(|first| self.trace.record(*first).kind);
            let context = TransitionContext {
                acting_item_keys: &actors,
                order: story.map(|story| story.change_order()).unwrap_or_default(),
                starts_with_request: kind == Some(RecordKind::Command),
                is_repeat: novelty == Novelty::Repeat,
            };
            pictures.move_transition = Some((Transition::new(before, &lit, context), lit));
            let least_ms = if self.view_options.reduces_motion { PLAIN_MOVE_MS } else { 0.0 };
            clip.move_ms = pictures.move_ms().max(least_ms);
        }
        Clip { pictures: Some(Rc::new(pictures)), ..clip }
    }

    /// Returns the start of a step, which has no words until its message lands after `ms`.
    pub(super) fn wordless_for(&self, ms: f64) -> Option<Approach> {
        (ms > 0.0 && !self.view_options.reduces_motion).then_some(Approach { ms, subtitle: None })
    }

    /// Returns the clip that leads from the picture `before` to this direction's layout at `event`,
    /// if the two differ.
    pub(super) fn layout_clip(&self, event: u32, before: &Rc<Scene>) -> Option<Clip> {
        let after = self.plain_scene(event)?;
        let has_moved = after.items.iter().any(|item| {
            let Some(Subject::Node(node)) = item.click_target else { return false };
            let old = before.node(node).map(|old| old.bounds.center());
            old.is_some_and(|old| old.distance(item.bounds.center()) > REARRANGED)
        });
        if !has_moved {
            return None;
        }
        let words = format!("The view turns to {}.", self.noun(self.main_node(&after)?, event));
        let pictures = Pictures::between(before.clone(), Rc::new(self.focused_scene(event)?));
        Some(told_layout(event, &words, Some(pictures)))
    }

    /// Returns the node of `scene` that the coming part highlights, or else one that it names, or
    /// else the largest.
    fn main_node(&self, scene: &Scene) -> Option<NodeId> {
        let node_of = |item: &Item| match item.click_target {
            Some(Subject::Node(node)) => Some(node),
            _ => None,
        };
        let SceneOptions { focus, mentioned_nodes, .. } = &self.scene_options;
        let highlighted = focus.iter().filter_map(|key| node_of(scene.item(key)?));
        let named = mentioned_nodes.iter().filter_map(|code| self.trace.node_by_code(code));
        let nodes = scene.items.iter().filter(|item| node_of(item).is_some());
        let largest = nodes.max_by_key(|item| (item.bounds.width * item.bounds.height) as u32);
        highlighted.chain(named).find(|it| scene.node(*it).is_some()).or_else(|| node_of(largest?))
    }

    /// Returns the name of `node` inside a sentence.
    fn noun(&self, node: NodeId, event: u32) -> String {
        let name = self.trace.name(node);
        let noun = self.lesson.and_then(|lesson| lesson.story()?.noun_for_node(name));
        let own = self.trace.state_queries().node_name(self.trace, event, node);
        own.unwrap_or_else(|| noun.unwrap_or(name).to_string())
    }
}

/// Returns a clip that rearranges the picture at `event` for as long as `words` are read.
pub(super) fn told_layout(event: u32, words: &str, pictures: Option<Pictures>) -> Clip {
    let (subtitle, pictures) = (Some(words.into()), pictures.map(Rc::new));
    Clip {
        move_ms: reading_ms(words),
        subtitle,
        pictures,
        ..Clip::new(Kind::LayoutChange, event, event)
    }
}

/// Gives each message of `scene` that is still in flight the label and the place that it has in
/// `before`, unless it has moved on, or would then cover something.
fn keep_labels(before: &Scene, scene: &mut Scene) {
    for index in 0..scene.capsules.len() {
        let new = &scene.capsules[index];
        let is_same = |old: &&Capsule| old.message.id == new.message.id && old.track == new.track;
        let Some(old) = before.visible_capsules().find(is_same) else { continue };
        if old.detail == CapsuleDetail::Dot || new.is_hidden() || !new.message.is_in_transit() {
            continue;
        }
        let content = CapsuleContent { color: new.content.color, ..old.content.clone() };
        let track_fraction = new.track_fraction.max(old.track_fraction);
        let ahead = Capsule { content, detail: old.detail, track_fraction, ..new.clone() };
        let in_place = Capsule { track_fraction: old.track_fraction, ..ahead.clone() };
        let is_free = |kept: &Capsule| {
            let others = scene.visible_capsules().filter(|it| it.message.id != new.message.id);
            let solid = scene.items.iter().filter(|item| !item.is_backdrop);
            let mut taken = others.map(Capsule::bounds).chain(solid.map(|item| item.bounds));
            !taken.any(|it| it.overlaps(kept.body_bounds()))
        };
        if let Some(kept) = [ahead, in_place].into_iter().find(is_free) {
            scene.capsules[index] = kept;
        }
    }
}
