//! Draws the traffic between nodes: the colored messages, their paths (tracks), the outcome labels
//! "too old", "no reply" and "fresh", and the countdown to the central database's next copy. The
//! text on the messages is in `text/messages.rs`.
//!
//! The outcome labels stay until the next query.

use super::shapes::plain;
use super::timeline::{Attempt, Outcome};
use super::{SceneContext, format};
use crate::engine::cast::{ENGINE, MANAGER};
use crate::engine::central_copy::COPY_EVERY;
use crate::engine::message::{Message, Note, Why};
use crate::text;
use lesson::draw::{
    Anchor, CapsuleContent, Color, DeliveryProgress, Item, Point, Scene, SceneMessage, Shape, Sign,
    Track, things,
};
use sim::{NodeId, Span};

pub(super) fn add_tracks(ctx: &SceneContext<'_>, scene: &mut Scene) {
    let (lesson, layout) = (ctx.lesson, &ctx.layout);
    let attempts = ctx.timeline.as_ref().map_or(&[][..], |timeline| &timeline.attempts);
    // The track to the `usual` receiver is always drawn. Any other track is drawn only if it is
    // cut, carries a message, or was used by the current query.
    let mut add = |from: NodeId, to: NodeId, usual: Option<NodeId>| {
        let key = format!("track-{}-{}", from.0, to.0);
        let mut ends = ctx.deliveries.iter().map(|(_, sent)| [sent.from, sent.to]);
        let is_busy = ends.any(|ends| ends == [from, to] || ends == [to, from]);
        let attempt = attempts.iter().rfind(|it| from == ENGINE && it.to == to);
        if ctx.shot.is_cut(from, to) {
            scene.add_cut_link(&key, &layout.track(lesson, from, to));
        } else if attempt.is_some_and(|it| it.why != Why::First && it.outcome == Outcome::Rows) {
            scene.add(layout.track(lesson, from, to).solid_item(key, Color::Answer));
        } else if usual == Some(to) || is_busy || attempt.is_some() {
            scene.add(layout.track(lesson, from, to).dotted_item(key));
        }
    };
    add(MANAGER, ENGINE, Some(ENGINE));
    for source in lesson.all_sources() {
        let node = |number| lesson.replica(source, number);
        for number in 0..lesson.replicas {
            // Always draw the tracks to the replicas. If there are none, always draw the track to
            // the primary, which is number 0.
            add(ENGINE, node(number), Some(node(number.max(1).min(lesson.replicas - 1))));
        }
        if lesson.is_feed(source) && lesson.is_sellable() {
            add(MANAGER, node(0), None);
        }
    }
    for source in lesson.all_sources().filter(|_| !layout.is_narrow()) {
        for number in 1..lesson.replicas {
            let (key, arrow) = (format!("arrow-{source}-{number}"), layout.arrow(source, number));
            if ctx.shot.is_cut(lesson.replica(source, 0), lesson.replica(source, number)) {
                scene.add_cut_link(&key, &arrow);
            } else {
                let head = Shape::path(arrow.at(1.0), "M7-4l-6 4 6 4").stroke(Color::ThinLine, 1.5);
                let mut item = arrow.dotted_item(key);
                item.shapes =
                    vec![arrow.trail(1.0, Color::ThinLine).stroke(Color::ThinLine, 1.5), head];
                scene.add(item);
            }
        }
    }
}

/// Adds labels for rejections, timeouts and successful retries after a rejection, newest first.
/// Then adds the countdown until the central database next copies the tables. Skips any label that
/// would overlap another item or leave the canvas.
pub(super) fn add_outcomes(ctx: &SceneContext<'_>, scene: &mut Scene) {
    let attempts = ctx.timeline.as_ref().map_or(&[][..], |timeline| &timeline.attempts);
    let outcomes = attempts.iter().rev().filter_map(|attempt| {
        let (source, replica) =
            (ctx.lesson.source_of(attempt.to), ctx.lesson.replica_of(attempt.to));
        outcome(ctx, attempt, ctx.layout.label_position(source, replica))
    });
    for item in outcomes.chain(next_copy(ctx)) {
        let covers =
            |it: &Item| it.key == item.key || (!it.is_backdrop && it.bounds.overlaps(item.bounds));
        if scene.room.area().contains(item.bounds) && !scene.items.iter().any(covers) {
            scene.add(item);
        }
    }
}

/// Returns the label for a rejected, failed or retried attempt, centered on `center`.
pub(super) fn outcome(ctx: &SceneContext<'_>, attempt: &Attempt, center: Point) -> Option<Item> {
    let (label, color, icon) = match (attempt.outcome, attempt.why) {
        (Outcome::TooOld, _) => ("too old", Color::Bad, Sign::Cross),
        (Outcome::TimedOut, _) => ("no reply", Color::Bad, Sign::Cross),
        (Outcome::Rows, Why::Rejected) if ctx.shot.world.is_up(attempt.to) => {
            ("fresh", Color::Answer, Sign::Check)
        }
        _ => return None,
    };
    let to = attempt.to;
    if ctx.deliveries.iter().any(|(it, sent)| sent.from == ENGINE && sent.to == to && !it.is_reply)
    {
        return None;
    }
    Some(things::chip(&format!("outcome-{}", to.0), center, label, color, Some(icon)))
}

/// Returns a label with the time until the central database loads its next copy.
fn next_copy(ctx: &SceneContext<'_>) -> Option<Item> {
    let engine = ctx.engine().filter(|it| ctx.is_central() && !it.running.contains_key(&0))?;
    let mut notes = ctx.shot.notes().iter().rev().filter(|_| !engine.copies.is_empty());
    let (event, _, note) = notes.find(|(.., note)| match note {
        Note::Sent { id, why: Why::First, .. } => id.query == 0,
        _ => matches!(note, Note::CopyLimitReached),
    })?;
    let waited = ctx.shot.now().since(ctx.shot.trace.record(*event).time);
    let remaining_us =
        COPY_EVERY.0.checked_sub(waited.0).filter(|_| *note != Note::CopyLimitReached)?;
    let label = format!("next copy in {}", format::seconds(Span(remaining_us)));
    let lane = ctx.layout.label_position(ctx.lesson.last_feed(), ctx.lesson.replicas.min(2) - 1);
    let center = lane.offset(0.0, ctx.layout.pick([-16.0, -14.0, 8.0]));
    Some(Item::of_text("next-copy", plain(center, &label, Anchor::Middle, Color::MutedText)))
}

pub(super) fn add_messages(ctx: &SceneContext<'_>, scene: &mut Scene) {
    for (delivery, sent) in &ctx.deliveries {
        let track = ctx.layout.track(ctx.lesson, sent.from, sent.to);
        let (label, short) = text::capsule(ctx.lesson, sent.message);
        // Hide an update that would cover the cross on a cut connection. The cross already shows
        // that the update is lost.
        let covers_cross = matches!(sent.message, Message::Replicate { .. })
            && ctx.shot.is_cut(sent.from, sent.to)
            && (delivery.progress == DeliveryProgress::Lost || !ctx.layout.is_stacked());
        if !covers_cross {
            add_message(scene, *delivery, sent.message, track, CapsuleContent::new(label, short));
        }
    }
}

/// Puts a message on `track`, in the color of its kind.
pub(super) fn add_message(
    scene: &mut Scene,
    flight: SceneMessage,
    message: &Message,
    track: Track,
    content: CapsuleContent,
) {
    match message {
        Message::Sold { .. } => scene.send(flight, track, content),
        Message::Replicate { .. } => {
            scene.add_absorbed_message(flight, track, content.colored(Color::MutedText))
        }
        Message::TooOld { .. } => {
            scene.add_absorbed_message(flight, track, content.colored(Color::Bad))
        }
        Message::Answer(answer) if !answer.missing.is_empty() => {
            scene.add_absorbed_message(flight, track, content.colored(Color::Warn));
        }
        _ => scene.add_absorbed_message(flight, track, content),
    }
}
