//! Draws the messages in flight, with their colors and labels, such as "ACK" or "Write v2". A
//! message that has outlived its request turns gray, and a reply that counts lands on its slot. The
//! paths (tracks) from a coordinator to the clinics are drawn only for the most recent request.

use super::clinic::is_current;
use super::coordinator::latest_slot;
use super::cue::{NO_QUORUMS, NO_REPAIR};
use super::labels::{allergies, capitalized, contents, first_fitting, short_version, version};
use super::layout::Toward;
use super::{SceneContext, WRITE, color};
use crate::Quorum;
use crate::engine::chart::is_chart;
use crate::engine::message::{Message, OpKind};
use crate::engine::record::{Copy, letter};
use lesson::SentMessage;
use lesson::draw::{CapsuleContent, Color, DeliveryProgress, Point, Scene, SceneMessage, Track};
use sim::{NodeId, OpId};

pub(super) fn add_tracks(ctx: &SceneContext<'_>, scene: &mut Scene) {
    let side = ctx.requests.active();
    let Some(request) = ctx.requests.latest(side) else { return };
    for id in ctx.nodes() {
        let (key, track) = (
            format!("{side:?}-track-{}-{}", request.op.node.0, id.0),
            ctx.layout.to_clinic(side, id),
        );
        if ctx.shot.is_cut(request.op.node, id) {
            scene.add_cut_link(&key, &track);
        } else if request.has_reply_from(id) {
            scene.add(track.solid_item(key, color(side)));
        } else if ctx.lesson.is_replica(id) {
            scene.add(track.dotted_item(key));
        }
    }
}

pub(super) fn add_messages(ctx: &SceneContext<'_>, scene: &mut Scene) {
    let flights = ctx.shot.visible_messages();
    let mut slow_to = Vec::new();
    for (delivery, sent) in &flights {
        if matches!(sent.message, Message::Write { .. })
            && is_obsolete(ctx, *delivery, sent.message)
        {
            slow_to.push(sent.to);
        }
    }
    for (delivery, sent) in flights {
        if ctx.shot.has_cue(NO_REPAIR) && matches!(sent.message, Message::Repair { .. }) {
            continue;
        }
        let (mut track, mut content) = (track(ctx, &sent), capsule_content(ctx, sent.message));
        if let Some((_, toward)) = passed_clinic(&sent).filter(|(it, _)| slow_to.contains(it)) {
            if ctx.layout.is_wide() || delivery.is_reply {
                track = ctx.layout.behind_slow_write(track, toward);
            } else {
                // A phone's track has room for only one label.
                content = CapsuleContent { color: content.color, ..CapsuleContent::default() };
            }
        }
        if ctx.layout.clinic(NodeId(0)).width < 100.0 || ctx.layout.has_two_lanes {
            // A full label would cover the neighboring tracks.
            content.label.clone_from(&content.short_label);
        }
        if ctx.layout.has_two_lanes {
            content = lane_content(ctx, sent.message, content);
        }
        if delivery.progress == DeliveryProgress::Arrived && content.color == Some(Color::Bad) {
            scene.send(delivery, track, content);
            continue;
        }
        if let Some(slot) = slot_of(ctx, delivery, sent.message) {
            track = track.line_to(slot);
        }
        if is_obsolete(ctx, delivery, sent.message) {
            let has_label = !ctx.layout.has_two_lanes && is_latest(ctx, sent.message);
            content = if has_label {
                content.colored(Color::MutedText)
            } else {
                CapsuleContent { color: content.color, ..CapsuleContent::default() }
            };
        }
        scene.add_absorbed_message(delivery, track, content);
    }
}

/// Returns the clinic on whose track a message of a read or of its repair travels.
fn passed_clinic(sent: &SentMessage<'_, Quorum>) -> Option<(NodeId, Toward)> {
    match sent.message {
        Message::Read { .. } | Message::Repair { .. } => Some((sent.to, Toward::Clinic)),
        Message::Has { .. } => Some((sent.from, Toward::Coordinator)),
        _ => None,
    }
}

/// Returns the coordinator's slot that `message` fills, if it is a reply that has just counted.
fn slot_of(ctx: &SceneContext<'_>, delivery: SceneMessage, message: &Message) -> Option<Point> {
    let (Message::Ack { op, .. } | Message::Has { op, .. }) = message else { return None };
    let open = ctx.shot.before.history().entries.get(op).filter(|entry| entry.ended.is_none())?;
    let side = side_of(ctx, *op, open.ask);
    let is_drawn = ctx.layout.is_wide() || side == ctx.requests.active();
    let has_arrived = delivery.progress == DeliveryProgress::Arrived;
    let request = ctx.requests.latest(side).filter(|it| it.op == *op && is_drawn && has_arrived)?;
    latest_slot(ctx, side, request, ctx.shot.trace.messages[delivery.id as usize].name.from)
}

/// Whether `message` belongs to the latest write or the latest read. Others get no label.
fn is_latest(ctx: &SceneContext<'_>, message: &Message) -> bool {
    let is_of = |side: OpKind, op: &OpId| ctx.requests.latest(side).is_some_and(|it| it.op == *op);
    match message {
        Message::Write { op, .. } => is_of(OpKind::Write, op),
        Message::Has { op, .. } => ctx.layout.is_wide() && is_of(OpKind::Read, op),
        Message::Ack { op, .. } => {
            is_of(OpKind::Read, op) || ctx.layout.is_wide() && is_of(OpKind::Write, op)
        }
        _ => false,
    }
}

/// Returns the content of a message that has only half the width of a clinic, because two adds are
/// drawn. A write names its entry if that fits. In the narrowest lanes, all messages are dots.
fn lane_content(
    ctx: &SceneContext<'_>,
    message: &Message,
    short: CapsuleContent,
) -> CapsuleContent {
    let max_width = ctx.layout.clinic(NodeId(0)).width / 2.0 - 19.0;
    let entry = match message {
        Message::Write { copy, .. } => allergies(copy),
        _ => short.label.clone(),
    };
    let label = first_fitting(&[entry, short.label], max_width);
    CapsuleContent { color: short.color, ..CapsuleContent::new(label.clone(), label) }
}

/// Returns whether a message in flight no longer matters to its request. A reply is obsolete once
/// its request has finished. A `Write` or `Read` is obsolete only if a newer request has begun as
/// well.
fn is_obsolete(ctx: &SceneContext<'_>, delivery: SceneMessage, message: &Message) -> bool {
    let active = ctx.requests.latest(ctx.requests.active());
    let is_open = |op: &OpId| {
        ctx.shot.world.history().entries.get(op).is_some_and(|entry| entry.ended.is_none())
    };
    let has_read_chart = |op: &OpId| {
        let entry = ctx.shot.world.history().entries.get(op);
        entry.is_some_and(|it| is_chart(&it.value) && it.version.is_some())
    };
    let is_irrelevant = match message {
        Message::Has { op, .. } | Message::Read { op, .. } if has_read_chart(op) => true,
        Message::Ack { op, .. } | Message::Has { op, .. } => !is_open(op),
        Message::Write { op, .. } | Message::Read { op, .. } => {
            !is_open(op) && active.is_some_and(|request| request.op != *op)
        }
        _ => false,
    };
    is_irrelevant && matches!(delivery.progress, DeliveryProgress::Moving(_))
}

/// Returns the side on which the request `op` of this `kind` is drawn.
fn side_of(ctx: &SceneContext<'_>, op: OpId, kind: OpKind) -> OpKind {
    let is_second = ctx.requests.read.as_ref().is_some_and(|request| request.op == op);
    if is_second && ctx.requests.has_two_writers { OpKind::Read } else { kind }
}

/// Returns a message's track. If the coordinator of the message's request is drawn, the track runs
/// between that coordinator and a clinic. Otherwise it runs from clinic to clinic.
fn track(ctx: &SceneContext<'_>, sent: &SentMessage<'_, Quorum>) -> Track {
    let shows_both = ctx.layout.is_wide() || ctx.layout.has_two_lanes;
    let is_shown = |side: OpKind| shows_both || side == ctx.requests.active();
    let is_coordinated_by = |side: OpKind, node: NodeId| {
        is_shown(side) && ctx.requests.latest(side).is_some_and(|request| request.op.node == node)
    };
    let shown_kind = |op: &OpId| {
        let entry = ctx.shot.world.history().entries.get(op);
        entry.map(|entry| side_of(ctx, *op, entry.ask)).filter(|it| is_coordinated_by(*it, op.node))
    };
    let is_latest_write = |op: &OpId| ctx.requests.write.as_ref().is_some_and(|it| it.op == *op);
    let track = match sent.message {
        // A slow write stays on its track, even where the read has taken its coordinator's place.
        Message::Write { op, .. } if is_latest_write(op) => {
            Some(ctx.layout.to_clinic(OpKind::Write, sent.to))
        }
        Message::Write { op, .. } | Message::Hint { op, .. } | Message::Read { op, .. } => {
            shown_kind(op).map(|side| ctx.layout.to_clinic(side, sent.to))
        }
        Message::Ack { op, .. } | Message::Has { op, .. } => {
            shown_kind(op).map(|side| ctx.layout.to_clinic(side, sent.from).reversed())
        }
        Message::Repair { .. } => is_coordinated_by(OpKind::Read, sent.from)
            .then(|| ctx.layout.to_clinic(OpKind::Read, sent.to)),
        Message::Replay { .. } | Message::Replayed { .. } | Message::Sync { .. } => None,
    };
    track.unwrap_or_else(|| ctx.layout.between(sent.from, sent.to))
}

fn capsule_content(ctx: &SceneContext<'_>, message: &Message) -> CapsuleContent {
    let carrying = |verb: &str, copy: &Copy| {
        CapsuleContent::new(
            format!("{verb}: {}", capitalized(&allergies(copy))),
            short_version(copy),
        )
    };
    // The read with which an add begins has the color of that add.
    let reading = |op: &OpId| {
        let request = ctx.shot.world.history().entries.get(op);
        let is_add = request.is_some_and(|it| is_chart(&it.value));
        color(if is_add { side_of(ctx, *op, OpKind::Write) } else { OpKind::Read })
    };
    match message {
        Message::Write { op, copy, .. } => {
            let is_read = ctx.lesson.write_back
                && !ctx.requests.has_two_writers
                && ctx.requests.read.as_ref().is_some_and(|read| read.op == *op);
            let verb = if is_read { "Write back" } else { "Write" };
            CapsuleContent::new(format!("{verb} {}", version(copy)), short_version(copy))
                .colored(color(side_of(ctx, *op, OpKind::Write)))
        }
        Message::Hint { copy, owner, .. } => carrying(&format!("For {}", letter(owner.0)), copy),
        Message::Ack { op, .. } => {
            CapsuleContent::new("ACK", "ACK").colored(color(side_of(ctx, *op, OpKind::Write)))
        }
        Message::Replayed { .. } => CapsuleContent::new("ACK", "ACK").colored(WRITE),
        Message::Read { op, .. } => CapsuleContent::new("Read", "Read").colored(reading(op)),
        Message::Has { op, copy, .. } => {
            let is_harmful = ctx.shot.has_cue(NO_QUORUMS) && !is_current(ctx, copy);
            let color = if is_harmful { Color::Bad } else { reading(op) };
            CapsuleContent::new(contents(copy), short_version(copy)).colored(color)
        }
        Message::Repair { copy } => carrying("Repair", copy),
        Message::Replay { copy } => carrying("Hint", copy),
        Message::Sync { .. } => CapsuleContent::default(),
    }
}
