//! Draws the messages in flight, with their colors and labels, such as "ACK" or "late reply". The
//! paths (tracks) from a coordinator to the clinics are drawn only for the most recent request.

use super::clinic::is_current;
use super::cue::{NO_QUORUMS, NO_REPAIR, SLOW_AS_ONE};
use super::labels::{allergies, capitalized, contents, first_fitting, short_version, version};
use super::{SceneContext, WRITE, color};
use crate::Quorum;
use crate::draw::{CapsuleContent, Color, Flight, Progress, Scene, Track};
use crate::engine::chart::is_chart;
use crate::engine::message::{Message, OpKind};
use crate::engine::record::{Copy, letter};
use crate::lesson::SentMessage;
use crate::sim::{NodeId, OpId};

pub(super) fn add_tracks(ctx: &SceneContext<'_>, scene: &mut Scene) {
    let side = ctx.requests.active();
    let Some(request) = ctx.requests.latest(side) else { return };
    for id in ctx.nodes() {
        let (key, track) = (format!("track-{side:?}-{}", id.0), ctx.layout.to_clinic(side, id));
        if ctx.shot.is_cut(request.op.at, id) {
            scene.add_cut(&key, &track);
        } else if request.has_reply_from(id) {
            scene.add(track.used(key, color(side)));
        } else if ctx.lesson.is_replica(id) {
            scene.add(track.idle(key));
        }
    }
}

pub(super) fn add_messages(ctx: &SceneContext<'_>, scene: &mut Scene) {
    let flights = ctx.shot.flights();
    let is_slow = |delivery: Flight, message: &Message| {
        let is_write = |op| ctx.requests.write.as_ref().is_some_and(|write| write.op == op);
        matches!(message, Message::Write { op, .. } if is_write(*op))
            && ctx.shot.has_cue(SLOW_AS_ONE)
            && is_obsolete(ctx, delivery, message)
    };
    let slow = flights.iter().filter(|(delivery, sent)| is_slow(*delivery, sent.message)).count();
    let mut slow_label = Some(CapsuleContent::new(format!("{slow} slow writes"), "slow"));
    for (delivery, sent) in flights {
        if slow > 1 && is_slow(delivery, sent.message) {
            if let Some(label) = slow_label.take() {
                scene.deliver(delivery, track(ctx, &sent), label.colored(WRITE));
            }
            continue;
        }
        if ctx.shot.has_cue(NO_REPAIR) && matches!(sent.message, Message::Repair { .. }) {
            continue;
        }
        let (track, mut content) = (track(ctx, &sent), capsule_content(ctx, sent.message));
        if ctx.layout.clinic(NodeId(0)).width < 100.0 || ctx.layout.has_two_lanes {
            // A full label would cover the neighboring tracks.
            content.label.clone_from(&content.short);
        }
        if ctx.layout.has_two_lanes {
            content = lane_content(ctx, sent.message, content);
        }
        if delivery.progress == Progress::Arrived && content.color == Some(Color::Bad) {
            scene.send(delivery, track, content);
        } else if is_obsolete(ctx, delivery, sent.message) {
            let label = Some(obsolete_label(ctx, &sent)).filter(|_| !ctx.layout.has_two_lanes);
            let label = label.unwrap_or_default();
            scene.deliver(delivery, track, CapsuleContent { color: content.color, ..label });
        } else {
            scene.deliver(delivery, track, content);
        }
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

/// Returns the label of a message that has outlived its request. Only messages of the latest write
/// and read get one. A late reply shows its version if that would have changed the read's answer.
fn obsolete_label(ctx: &SceneContext<'_>, sent: &SentMessage<'_, Quorum>) -> CapsuleContent {
    let latest = |side: OpKind, op: &OpId| ctx.requests.latest(side).filter(|it| it.op == *op);
    match sent.message {
        Message::Write { op, .. } if latest(OpKind::Write, op).is_some() => {
            let to = if ctx.layout.is_wide() {
                format!(" write to {}", letter(sent.to.0))
            } else {
                "".into()
            };
            CapsuleContent::new(format!("slow{to}"), "slow")
        }
        Message::Has { op, copy, .. } if ctx.layout.is_wide() => {
            let answer = latest(OpKind::Read, op).and_then(|read| read.answer());
            if answer.is_some_and(|it| !it.covers(copy.newest(), ctx.lesson.conflict)) {
                CapsuleContent::new(format!("late reply: {}", short_version(copy)), "late")
            } else if answer.is_some() {
                CapsuleContent::new("late reply", "late")
            } else {
                CapsuleContent::default()
            }
        }
        Message::Ack { op, .. } if ctx.layout.is_wide() && latest(OpKind::Write, op).is_some() => {
            CapsuleContent::new("late ACK", "late")
        }
        Message::Ack { op, .. } if latest(OpKind::Read, op).is_some() => {
            CapsuleContent::new(if ctx.layout.is_wide() { "late ACK" } else { "late" }, "late")
        }
        _ => CapsuleContent::default(),
    }
}

/// Returns whether a message in flight no longer matters to its request. A reply is obsolete once
/// its request has finished. A `Write` or `Read` is obsolete only if a newer request has begun as
/// well.
fn is_obsolete(ctx: &SceneContext<'_>, delivery: Flight, message: &Message) -> bool {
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
    is_irrelevant && matches!(delivery.progress, Progress::Moving(_))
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
        is_shown(side) && ctx.requests.latest(side).is_some_and(|request| request.op.at == node)
    };
    let shown_kind = |op: &OpId| {
        let entry = ctx.shot.world.history().entries.get(op);
        entry.map(|entry| side_of(ctx, *op, entry.ask)).filter(|it| is_coordinated_by(*it, op.at))
    };
    let is_reading = ctx.kind(ctx.requests.active()) == OpKind::Read;
    let write = ctx.requests.write.as_ref();
    let write = write.filter(|it| !is_shown(OpKind::Write) || is_reading && !it.is_open());
    let track = match sent.message {
        Message::Write { op, .. } if write.is_some_and(|write| write.op == *op) => {
            Some(ctx.layout.bypass(sent.to))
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
