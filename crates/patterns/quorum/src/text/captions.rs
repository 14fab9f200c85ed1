//! The caption of each event, in the scene's names. The sentences of `notes.rs` follow it.

use super::actors::{clinic, coordinator, is_earlier, is_second_write};
use super::names::{brief_contents, change_text, copy_label, reply_count};
use crate::Quorum;
use crate::engine::algorithm::Line;
use crate::engine::chart::is_chart;
use crate::engine::coordinator::Phase;
use crate::engine::message::{Command, Message, Note, OpKind, Timer};
use crate::engine::record::{self, Copy};
use lesson::kit::faults::restarted_node;
use lesson::kit::words::{english_list, pluralize};
use lesson::{Caption, Moment, caption};
use sim::{DeliveryStatus, Event, NodeId, OpId, Outcome};

type Now<'m> = Moment<'m, Quorum>;

/// Returns the caption of an event, or `None` where the shared one fits.
pub(crate) fn caption(now: &Now) -> Option<Caption> {
    let text = match (&now.step.event, now.delivered_message()) {
        (_, Some((from, to, message))) => arrival(now, from, to, message),
        (Some(Event::Command { node, command }), _) => request(now, *node, command),
        (Some(Event::Timer { node, timer }), _) => expiry(now, *node, *timer),
        (Some(Event::Fault(_)), _) => restart(now)?,
        _ => mishap(now)?,
    };
    Some(text.sentence())
}

fn request(now: &Now, node: NodeId, command: &Command) -> Caption {
    let place = clinic(node);
    let (doctor, verb, object) = match command {
        Command::Write(value) => {
            let quoted = caption!("“{}”", change_text(value));
            if is_chart(value) {
                ("a doctor", "add", quoted)
            } else if starts_second_write(now, node) {
                ("another doctor", "record", quoted)
            } else {
                ("Doctor 1", "record", quoted)
            }
        }
        Command::Read => ("Doctor 2", "open", caption!("the chart")),
    };
    if now.step.applied.outcome == Outcome::TookEffect {
        caption!("{doctor} {verb}s {object} at {place}")
    } else {
        caption!("{doctor} cannot {verb} {object}, because {place} is not running")
    }
}

fn starts_second_write(now: &Now, node: NodeId) -> bool {
    let latest = OpId { node, number: now.world.node(node).numbered };
    now.step.applied.outcome == Outcome::TookEffect && is_second_write(now.world, latest)
}

fn restart(now: &Now) -> Option<Caption> {
    let node = restarted_node(now).filter(|node| now.protocol.is_replica(*node))?;
    let how = if now.protocol.is_enabled(Line::SaveFirst) {
        "with the chart on its disk"
    } else {
        "without its memory, so it has the initial chart"
    };
    Some(caption!(
        "{} restarts {how}: {}",
        clinic(node),
        brief_contents(&now.world.node(node).copy)
    ))
}

fn expiry(now: &Now, node: NodeId, timer: Timer) -> Caption {
    let name = clinic(node);
    let owner = |number| coordinator(now.world, OpId { node, number });
    let has_sent = now.sent().next().is_some();
    let to = recipients(now);
    match timer {
        Timer::Deadline(number) => owner(number) + " stops waiting",
        Timer::Handoff(_) if has_notes(now) => name + " must resend an unacknowledged write",
        Timer::Handoff(number) if has_sent => {
            owner(number) + " sends the write to a fallback clinic in place of a silent one"
        }
        Timer::Handoff(number) => owner(number) + " checks for missing ACKs",
        Timer::Replay if has_sent => {
            caption!("{name} sends the write that it kept as a hint to {to}")
        }
        Timer::Replay => name + " checks its hints",
        Timer::AntiEntropy if has_sent => caption!("{name} sends its chart to {to} for comparison"),
        Timer::AntiEntropy => name + " is due to compare its chart, but sends nothing",
    }
}

/// Lists the clinics to which the step has sent messages.
fn recipients(now: &Now) -> Caption {
    match now.sent().map(|it| it.name.to).collect::<Vec<_>>()[..] {
        [only] => clinic(only),
        ref all => english_list(&Vec::from_iter(all.iter().copied().map(record::clinic))).into(),
    }
}

fn has_notes(now: &Now) -> bool {
    now.notes().next().is_some()
}

fn arrival(now: &Now, from: NodeId, to: NodeId, message: &Message) -> Caption {
    let (effect, response) = match message {
        Message::Ack { op, .. } => return ack(now, *op, from),
        Message::Has { op, copy, .. } => return reply(now, *op, from, copy),
        Message::Read { .. } => {
            let chart = brief_contents(&now.world.node(to).copy);
            (Caption::EMPTY, caption!(" and replies with its chart: {chart}"))
        }
        Message::Write { op, copy, .. } => {
            let owner = coordinator(now.world, *op);
            (storing(now, to, copy), caption!(". It sends an acknowledgment (ACK) to {owner}"))
        }
        Message::Repair { copy } | Message::Replay { copy } => {
            (storing(now, to, copy), caption!(". It sends an ACK"))
        }
        Message::Sync { copy, .. } => {
            (storing(now, to, copy), caption!(". It sends its own chart back"))
        }
        Message::Hint { .. } => (caption!(" as a fallback"), caption!(" and sends an ACK")),
        Message::Replayed { .. } => (caption!(" for a hint"), Caption::EMPTY),
    };
    let response = if now.sent().next().is_some() { response } else { Caption::EMPTY };
    caption!("{} receives {}{effect}{response}", clinic(to), message_name(now, from, message))
}

/// Says what a clinic has done with the `copy` that it received.
fn storing(now: &Now, node: NodeId, copy: &Copy) -> Caption {
    let local = &now.world.node(node).copy;
    // The engine reaches this line exactly when the copy changes, even if the rule is off.
    let has_changed = now.step.applied.reached_lines.intersects(Line::SaveFirst.into());
    let verb = if local.items().len() > 1 {
        if has_changed { " and now holds " } else { " and still holds " }
    } else if has_changed && delivers_second_write(now) {
        " and overwrites its chart with "
    } else if has_changed {
        " and stores "
    } else if local == copy {
        ", but already has "
    } else if local.newest() == copy.newest() || local.newest().ties(copy.newest()) {
        ", but in a tie keeps "
    } else {
        ", but keeps its newer "
    };
    caption!("{verb}{}", brief_contents(local))
}

fn delivers_second_write(now: &Now) -> bool {
    let Some((_, _, Message::Write { op, .. })) = now.delivered_message() else { return false };
    is_second_write(now.world, *op)
}

fn ack(now: &Now, op: OpId, from: NodeId) -> Caption {
    let status = match tally(now, op, Phase::Update) {
        Some(tally) => tally,
        None if has_notes(now) => Caption::EMPTY,
        None => uncounted(now, op).into(),
    };
    receipt(now, op, caption!("an ACK"), from) + status
}

/// Says why the clinic `from` gets a repair, and names the others that the read has found stale.
fn stale_like(now: &Now, op: OpId, from: NodeId, newest: &Copy) -> Caption {
    let heard = now.world.node(op.node).ops.get(&op.number).into_iter().flat_map(|it| &it.heard);
    let stale = heard.filter(|(other, copy)| **other != from && *copy != newest);
    match stale.map(|(other, _)| *other).collect::<Vec<_>>()[..] {
        [] => caption!(". That chart is stale"),
        [other] => caption!(". Like {}, that clinic needs a repair", clinic(other)),
        ref others => caption!(". Like {} others, that clinic needs a repair", others.len()),
    }
}

fn reply(now: &Now, op: OpId, from: NodeId, copy: &Copy) -> Caption {
    let version = copy_label(copy);
    let needs = now.protocol.replies_needed();
    let status = match now.notes().next() {
        None => tally(now, op, Phase::Query).unwrap_or_else(|| uncounted(now, op).into()),
        Some((_, Note::Stale { owner, .. })) if now.notes().count() > 1 || *owner != from => {
            return caption!("{}'s late reply brings {version}", clinic(from));
        }
        Some((_, Note::Stale { newest, .. })) => stale_like(now, op, from, newest),
        Some((_, Note::Answered { .. })) if now.notes().count() <= 2 => {
            let owner = coordinator(now.world, op);
            return caption!(
                "with {}'s {version}, {owner} has {}",
                clinic(from),
                reply_count(needs)
            );
        }
        // The notes are long, and leave room for only a few words.
        Some(_) => return caption!("{}'s reply makes {needs}", clinic(from)),
    };
    receipt(now, op, version.into(), from) + status
}

fn receipt(now: &Now, op: OpId, content: Caption, from: NodeId) -> Caption {
    let again = if is_repeat(now) { " again" } else { "" };
    caption!("{} receives {content} from {}{again}", coordinator(now.world, op), clinic(from))
}

/// Whether the network has delivered this step's message before.
fn is_repeat(now: &Now) -> bool {
    let Some(id) = now.step.envelope_index else { return false };
    let own = &now.envelopes[id as usize];
    let since = &now.envelopes[own.copy_of.unwrap_or(id) as usize..];
    let copies = since.iter().filter(|it| it.name == own.name);
    copies.filter(|it| matches!(it.status, DeliveryStatus::Arrived(_))).count() > 1
}

/// Says how far `op` is from its quorum, if it is still in `phase`.
fn tally(now: &Now, op: OpId, phase: Phase) -> Option<Caption> {
    let open = now.world.node(op.node).ops.get(&op.number).filter(|it| it.phase == phase)?;
    let (has, needs) = match phase {
        Phase::Query => (reply_count(open.counted), now.protocol.replies_needed()),
        _ => (pluralize(open.counted, "ACK"), now.protocol.w),
    };
    let subject = if is_earlier(now.world, op) { "That earlier request" } else { "It" };
    Some(caption!(". {subject} has {has} and needs {needs}"))
}

/// Says why an ACK or a reply no longer counts for `op`.
fn uncounted(now: &Now, op: OpId) -> &'static str {
    if now.world.history().entries[&op].ended.is_some() {
        " after the request has ended, so it no longer counts"
    } else if now.world.node(op.node).ops.contains_key(&op.number) {
        ", but it has finished reading, so this late reply does not count"
    } else {
        ", but it has lost the request in a crash"
    }
}

fn message_name(now: &Now, from: NodeId, message: &Message) -> Caption {
    let is_read = |op: &OpId| now.world.history().entries[op].ask == OpKind::Read;
    match message {
        Message::Write { op, .. } if is_read(op) => caption!("the write-back"),
        Message::Write { .. } | Message::Hint { .. } => caption!("the write"),
        Message::Read { .. } => caption!("the read"),
        Message::Repair { .. } => caption!("the repair"),
        Message::Replay { .. } => caption!("the hint"),
        Message::Ack { .. } | Message::Replayed { .. } => clinic(from) + "'s ACK",
        Message::Has { .. } => clinic(from) + "'s reply",
        Message::Sync { .. } => clinic(from) + "'s chart",
    }
}

/// Describes the loss of a message, or a fault that hits one in flight.
fn mishap(now: &Now) -> Option<Caption> {
    let (envelope, fate) = pieces::disturbed_message(now)?;
    let to = match envelope.message {
        Message::Ack { op, .. } | Message::Has { op, .. } => coordinator(now.world, op),
        _ => clinic(envelope.name.to),
    };
    Some(caption!("{} to {to} {fate}", message_name(now, envelope.name.from, &envelope.message)))
}
