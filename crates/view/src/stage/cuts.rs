//! Keeps a message that a cut stops from seeming to get through. It is drawn in front of the cut's
//! cross, or as lost if there is no room for it. Once lost, it lies as near to the cross as it can.

use super::obstacles::Obstacles;
use lesson::draw::cross::cut_cross_fraction;
use lesson::draw::{Capsule, DeliveryProgress, Item, Rect, Scene};
use lesson::run::Trace;
use lesson::run::trace::MessageOutcome;
use sim::simulation::LossReason;

/// The preferred position of a stopped message, as a fraction of the way to the cross.
const IN_FRONT: f64 = 0.5;
/// A lost message whose tip is this near to the cross has reached the cut.
const NEAR: f64 = 26.0;
/// Distance between the positions that are tried for a lost message.
const STEP: f64 = 4.0;

/// Removes each lost message that a later one repeats, because retries would pile up. The loss at
/// `event` stays, unless a cut's cross tells it.
pub(super) fn remove_repeated_losses(scene: &mut Scene, trace: &Trace, event: u32) {
    for index in (0..scene.capsules.len()).rev() {
        let old = &scene.capsules[index];
        let repeats = |new: &Capsule| {
            new.message.id > old.message.id && new.content == old.content && new.track == old.track
        };
        let is_news = trace.record(event).message == Some(old.message.id)
            && stopping_cross(old, &scene.items, trace).is_none();
        if old.message.progress == DeliveryProgress::Lost
            && !is_news
            && scene.capsules.iter().any(repeats)
        {
            scene.capsules.remove(index);
        }
    }
}

/// Moves each stopped message in front of its cross. Call it before the messages are placed.
pub(super) fn hold_back(scene: &mut Scene, trace: &Trace) {
    for capsule in &mut scene.capsules {
        if let Some(cross) = stopping_cross(capsule, &scene.items, trace) {
            capsule.track_fraction = capsule.track_fraction.min(IN_FRONT * cross);
        }
    }
}

/// Draws each stopped message as lost that has been placed on its cross, or beyond it.
pub(super) fn mark_overshoots(scene: &mut Scene, trace: &Trace) {
    for capsule in &mut scene.capsules {
        let Some(cross) = stopping_cross(capsule, &scene.items, trace) else { continue };
        let spot = Rect::around(capsule.track.at(cross), 1.0, 1.0);
        if capsule.track_fraction >= cross || capsule.body_bounds().contains(spot) {
            capsule.message.progress = DeliveryProgress::Lost;
        }
    }
}

/// Moves each lost message on until it reaches its cross. If a node lies in front of the cross, the
/// message comes to rest on the cross itself.
pub(super) fn advance_losses(scene: &mut Scene, trace: &Trace) {
    for index in 0..scene.capsules.len() {
        let mut lost = scene.capsules[index].clone();
        if lost.message.progress != DeliveryProgress::Lost {
            continue;
        }
        let Some(cross) = stopping_cross(&lost, &scene.items, trace) else { continue };
        let others = scene.visible_capsules().filter(|it| it.message.id != lost.message.id);
        let mut taken = Obstacles::of(scene).boxes;
        taken.extend(others.map(Capsule::bounds));
        let (spot, step) = (lost.track.at(cross), STEP / lost.track.length());
        let has_reached = |it: &Capsule| {
            it.tip_bounds().unwrap_or(it.body_bounds()).center().distance(spot) <= NEAR
                || it.body_bounds().grown(STEP).contains(Rect::around(spot, 1.0, 1.0))
        };
        while !has_reached(&scene.capsules[index]) && lost.track_fraction <= cross + 3.0 * step {
            lost.track_fraction += step;
            let bounds = lost.bounds();
            let is_free = !taken.iter().any(|it| it.overlaps(bounds.grown(1.0)));
            if is_free && scene.room.area().contains(bounds) {
                scene.capsules[index].track_fraction = lost.track_fraction;
            }
        }
    }
}

pub(super) fn stopping_cross(capsule: &Capsule, items: &[Item], trace: &Trace) -> Option<f64> {
    let message = trace.messages.get(capsule.message.id as usize)?;
    let cross = cut_cross_fraction(&capsule.track, items)?;
    let connection = (message.name.from, message.name.to);
    let is_stopped = match message.outcome {
        MessageOutcome::Arrived(_) | MessageOutcome::InFlight(None) => false,
        MessageOutcome::Lost(_, loss) => loss == LossReason::LinkCut,
        MessageOutcome::InFlight(Some(_)) => {
            trace.state_queries().cut_connections(trace.last()).contains(&connection)
        }
    };
    is_stopped.then_some(cross)
}
