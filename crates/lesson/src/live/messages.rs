//! Places the messages in the scene of a live run. They travel at an even speed, and stop at a cut.

use super::picture::is_free;
use crate::draw::cross::{CROSS, cut_cross_fraction};
use crate::draw::{Capsule, CapsuleDetail, DeliveryProgress, Rect, Scene};
use crate::run::Trace;
use crate::run::trace::{FaultIntervalKind, MessageOutcome};
use sim::simulation::LossReason;
use sim::sorted::sort_by_key;

/// Maximum number of messages with a label.
const LABELED_MAX: usize = 6;
/// Maximum number of messages that are drawn.
const DRAWN_MAX: usize = 80;

/// Moves each message as far along its track as its time has run. A message is a dot wherever its
/// label would cover something.
pub(super) fn place_messages(scene: &mut Scene, trace: &Trace, event: u32) {
    let mut capsules = std::mem::take(&mut scene.capsules);
    capsules.retain(|capsule| capsule.message.progress != DeliveryProgress::Arrived);
    // Older messages choose first, so that a label does not pass from one message to another.
    sort_by_key(&mut capsules, |capsule| capsule.message.id);
    capsules.truncate(DRAWN_MAX);
    let mut labels: Vec<Rect> = Vec::new();
    for capsule in &mut capsules {
        let has_label = capsule.detail != CapsuleDetail::Dot && labels.len() < LABELED_MAX;
        capsule.detail = if has_label { label_form(scene, capsule) } else { CapsuleDetail::Dot };
        capsule.track_fraction = match capsule.message.progress {
            DeliveryProgress::Moving(elapsed) => elapsed,
            DeliveryProgress::QueuedAtPausedNode | DeliveryProgress::Lost => 0.8,
            DeliveryProgress::Held | DeliveryProgress::Arrived => 0.5,
        };
        stop_at_cut(capsule, scene, trace, event);
        let bounds = capsule.bounds();
        if !is_free(scene, bounds) || labels.iter().any(|label| label.overlaps(bounds)) {
            capsule.detail = CapsuleDetail::Dot;
        } else if capsule.detail != CapsuleDetail::Dot {
            labels.push(bounds.grown(1.0));
        }
    }
    // Dots pass under the labels.
    sort_by_key(&mut capsules, |capsule| capsule.detail != CapsuleDetail::Dot);
    scene.capsules = capsules;
}

/// Returns the longest form that has room along the middle of the track. It does not depend on the
/// message's position, so the label keeps its text on the way.
fn label_form(scene: &Scene, capsule: &Capsule) -> CapsuleDetail {
    let fits = |track_fraction| {
        is_free(
            scene,
            Capsule { track_fraction, detail: CapsuleDetail::Full, ..capsule.clone() }.bounds(),
        )
    };
    if fits(0.35) && fits(0.65) { CapsuleDetail::Full } else { CapsuleDetail::Short }
}

/// Keeps a message in front of the cut on its connection. It waits there if the cut is healed in
/// time, and is drawn as lost otherwise.
fn stop_at_cut(capsule: &mut Capsule, scene: &Scene, trace: &Trace, event: u32) {
    let message = &trace.messages[capsule.message.id as usize];
    let is_cut_at = |event: u32| {
        let lasting =
            trace.fault_intervals.iter().filter(|it| it.end_event.is_none_or(|end| event < end));
        lasting.filter(|it| it.start_event <= event).any(|it| match &it.kind {
            FaultIntervalKind::Cut(pairs) => pairs.contains(&(message.name.from, message.name.to)),
            _ => false,
        })
    };
    let loss = match message.outcome {
        MessageOutcome::Lost(end, LossReason::LinkCut) => Some(end),
        _ => None,
    };
    let is_doomed = loss.is_some_and(|end| end <= event || is_cut_at(message.send_event));
    if !is_doomed && !is_cut_at(event) {
        return;
    }
    let (track, body) = (&capsule.track, capsule.body_bounds());
    let cross = cut_cross_fraction(track, &scene.items).unwrap_or(0.5);
    let along = track.direction(cross);
    let reach = (body.width * along.x.abs() + body.height * along.y.abs()) / 2.0;
    let tip = if capsule.detail == CapsuleDetail::Dot { 0.0 } else { CROSS * 0.75 };
    let stop = (cross - (reach + tip + CROSS / 2.0) / track.length()).max(cross / 3.0);
    if capsule.track_fraction >= stop {
        capsule.track_fraction = stop;
        if loss.is_some() && matches!(capsule.message.progress, DeliveryProgress::Moving(_)) {
            capsule.message.progress = DeliveryProgress::Lost;
        }
    }
}
