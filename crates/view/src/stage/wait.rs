//! Draws the time between two steps. Bars, countdowns and dots follow the simulated time, while
//! labeled messages rest where they can be read.

use super::change::{Effect, SceneRenderer, is_moving_dot};
use super::motion::counterpart;
use super::{cuts, signs};
use lesson::draw::{Capsule, CapsuleDetail, DeliveryProgress, Scene};
use lesson::run::Trace;
use lesson::run::trace::MessageOutcome;
use sim::time::Time;
use std::rc::Rc;

impl SceneRenderer<'_> {
    /// Returns the picture at `now`, a time between `event` and the next one. `start` is the
    /// picture with which the wait began. The picture has no halo.
    pub fn scene_during_wait(self, start: &Scene, event: u32, now: Time) -> Option<Scene> {
        let mut scene = self.at(event, now)?;
        for capsule in std::mem::take(&mut scene.capsules) {
            let old = start.capsules.iter().find(|old| old.message.id == capsule.message.id);
            if is_moving_dot(&capsule) {
                let end = cuts::stopping_cross(&capsule, &scene.items, self.trace).unwrap_or(1.0);
                let track_fraction = position(&capsule, old, end);
                scene.capsules.push(Capsule { track_fraction, ..capsule });
            } else if capsule.message.progress != DeliveryProgress::Arrived
                || self.lingers(&capsule, event)
            {
                scene.capsules.extend(old.filter(|old| old.track == capsule.track).cloned());
            }
        }
        signs::add(&mut scene, self.trace, event, self.options);
        Some(scene)
    }

    /// Whether the scene keeps a message that has arrived by `event`, as a record of the past.
    fn lingers(self, message: &Capsule, event: u32) -> bool {
        let is_kept = |next: Scene| counterpart(&next, message).is_some();
        self.trace.record(event).message != Some(message.message.id)
            || !message.is_hidden() && self.scene_after(event + 1).is_some_and(is_kept)
    }
}

/// Returns the position of a dot that travels steadily from its `old` place to `end`.
fn position(dot: &Capsule, old: Option<&Capsule>, end: f64) -> f64 {
    let (start, spent) = old.map_or((0.0, 0.0), |old| (old.track_fraction, elapsed(old)));
    let share = (elapsed(dot) - spent) / (1.0 - spent).max(f64::EPSILON);
    start + (end - start) * share.clamp(0.0, 1.0)
}

fn elapsed(capsule: &Capsule) -> f64 {
    match capsule.message.progress {
        DeliveryProgress::Moving(share) => share,
        _ => 0.0,
    }
}

/// Adds the messages that arrive in `effects` to `scene`, the scene after all of them. Each then
/// lands where its own event has it.
pub fn add_arrived_messages(scene: &mut Scene, effects: &[Rc<Effect>]) {
    for arrival in effects.iter().filter_map(|effect| effect.arrival.as_ref()) {
        if scene.capsules.iter().all(|it| it.message.id != arrival.message.id) {
            let detail = if arrival.detail == CapsuleDetail::Dot {
                CapsuleDetail::Dot
            } else {
                CapsuleDetail::Short
            };
            scene.capsules.push(Capsule {
                detail,
                track_fraction: 1.0,
                opacity: 0.0,
                ..arrival.clone()
            });
        }
    }
}

/// Returns `from`, the scene of `event`, with a hidden copy of each earlier message that only `to`
/// draws: one that had ended by then, or a dot that had left. In a transition, it then fades in
/// instead of flying again. One that had left and is lost now flies first, like any arrival.
pub fn with_earlier_messages(from: &Scene, to: &Scene, trace: &Trace, event: u32) -> Scene {
    let mut scene = from.clone();
    for new in to.visible_capsules().filter(|new| counterpart(from, new).is_none()) {
        let Some(message) = trace.messages.get(new.message.id as usize) else { continue };
        let has_ended = message.outcome.has_ended_by(event);
        let has_left = message.send_event <= event;
        if has_ended || has_left && is_moving_dot(new) {
            scene.capsules.push(Capsule { opacity: 0.0, ..new.clone() });
        } else if has_left && new.message.progress == DeliveryProgress::Lost {
            let mut sent = Capsule { track_fraction: 0.0, opacity: 0.0, ..new.clone() };
            sent.message.progress = DeliveryProgress::Moving(0.0);
            scene.capsules.push(sent);
        }
    }
    scene
}

/// Returns `to`, the scene of `event`, with the messages of `from` that have arrived at an earlier
/// event. In a transition, they then travel into their receivers instead of fading on the way.
pub fn with_arrivals(from: &Scene, to: &Scene, trace: &Trace, event: u32) -> Scene {
    let mut scene = to.clone();
    for old in from.visible_capsules().filter(|old| old.message.is_in_transit()) {
        let ending = trace.messages.get(old.message.id as usize).map(|message| message.outcome);
        let is_drawn = to.capsules.iter().any(|new| new.message.id == old.message.id);
        if !is_drawn && matches!(ending, Some(MessageOutcome::Arrived(at)) if at <= event) {
            let mut arrived = Capsule { track_fraction: 1.0, opacity: 0.0, ..old.clone() };
            arrived.message.progress = DeliveryProgress::Arrived;
            scene.capsules.push(arrived);
        }
    }
    scene
}
