//! A clinic's card and badge in the inspector and the ring view, with a warning color for a stale
//! copy. Also picks two groups of clinics to outline: those that have the last write, and those
//! that answered the last read. The wording is in `wording.rs`.

pub(crate) mod wording;

use crate::engine::chart;
use crate::engine::coordinator::{Op, Phase};
use crate::engine::record::{Copy, Version, letter};
use crate::engine::replica::Clinic;
use crate::text::names;
use crate::{Line, Quorum};
use lesson::{Card, Durability, MessageRole, NodeGroupOutline, Row, Tone};
use sim::{NodeId, Status, World};

/// Whether this node's copy lacks a confirmed write.
fn is_stale(quorum: &Quorum, world: &World<Quorum>, node: NodeId) -> bool {
    let copy = &world.node(node).copy;
    !world.history().is_up_to_date(copy, quorum.conflict)
}

/// Returns a clinic's badge: its version, in the warning tone if it lacks a confirmed write.
///
/// A fallback node has no copy of the record. Its badge counts its hints, which are writes that it
/// keeps for clinics that did not answer.
pub(crate) fn badge(quorum: &Quorum, world: &World<Quorum>, node: NodeId) -> (String, Tone) {
    let clinic = world.node(node);
    if !quorum.is_replica(node) {
        return match clinic.hints.len() {
            0 => (String::new(), Tone::Plain),
            hints => (wording::hint_count(hints), Tone::Warn),
        };
    }
    let tone = if is_stale(quorum, world, node) { Tone::Warn } else { Tone::Good };
    let is_ambiguous = |version: Version| {
        let mut written = world.history().entries().filter_map(|(_, entry)| entry.version);
        written.any(|other| other.counter == version.counter && other.clinic != version.clinic)
    };
    (names::badge(&clinic.copy, is_ambiguous), tone)
}

fn wait_status(quorum: &Quorum, op: &Op) -> Option<String> {
    match op.phase {
        Phase::Query => Some(wording::progress(op.ask, op.counted, 'R', quorum.r)),
        Phase::Update => Some(wording::progress(op.ask, op.counted, 'W', quorum.w)),
        Phase::Over => None,
    }
}

/// Returns the rows with the contents of `copy`: one for each kind of entry that it has.
fn content_rows(copy: &Copy) -> Vec<Row> {
    if !chart::has_chart(copy) {
        return vec![Row::durable(wording::ALLERGIES, copy.value())];
    }
    let entries = chart::union(copy);
    let row = |(kind, name)| {
        let texts: Vec<_> = entries.iter().filter(|it| it.kind == kind).map(|it| it.text).collect();
        (!texts.is_empty()).then(|| Row::durable(name, texts.join(", ")))
    };
    chart::KINDS.into_iter().zip(wording::KINDS).filter_map(row).collect()
}

/// Returns a clinic's state for the inspector.
pub(crate) fn card(quorum: &Quorum, world: &World<Quorum>, node: NodeId) -> Card {
    let slot = world.slot(node);
    let clinic: &Clinic = &slot.node;
    let replica = quorum.is_replica(node);
    let busy = clinic.ops.values().any(|op| wait_status(quorum, op).is_some());
    let stale = replica && is_stale(quorum, world, node);
    let tone = match slot.status {
        Status::Down => Tone::Bad,
        _ if busy => Tone::Active,
        _ if stale => Tone::Warn,
        _ => Tone::Plain,
    };
    let line = if replica { wording::line(&clinic.copy) } else { wording::FALLBACK.to_string() };
    let mut rows = Vec::new();
    if replica {
        let tone = if stale { Tone::Warn } else { Tone::Plain };
        rows.push(Row::durable(wording::VERSION, &clinic.copy).tone(tone));
        rows.extend(content_rows(&clinic.copy));
        if let Some(time) = clinic.copy.newest().time {
            rows.push(Row::durable(wording::WRITTEN_AT, time));
        }
        if !quorum.is_enabled(Line::SaveFirst) {
            rows.iter_mut().for_each(|row| row.keep = Durability::Volatile);
        }
        rows.push(Row::durable(wording::LAST_ISSUED, clinic.issued));
    }
    for (number, op) in &clinic.ops {
        let Some(status) = wait_status(quorum, op) else { continue };
        rows.push(Row::volatile(&wording::request(*number), status).tone(Tone::Active));
        let from: Vec<String> = match op.phase {
            Phase::Query => {
                op.heard.iter().map(|(sender, copy)| reply_label(*sender, copy)).collect()
            }
            _ => op.acks.iter().map(|sender| letter(sender.0).to_string()).collect(),
        };
        let from = if from.is_empty() { wording::NO_ANSWER.to_string() } else { from.join(", ") };
        rows.push(Row::volatile(&wording::answers(*number), from));
    }
    for (owner, copy) in &clinic.hints {
        rows.push(Row::volatile(&wording::hint(*owner), copy).tone(Tone::Warn));
    }
    if slot.status == Status::Down {
        // Only durable state survives a crash.
        rows.retain(|row| row.keep == Durability::Durable);
    }
    let picture = replica.then(|| wording::picture(&clinic.copy));
    Card { line, tone, rows, picture, ..Card::default() }
}

/// Returns the two groups whose overlap makes a read fresh: the clinics that have the last write,
/// and those that replied to the last read.
pub(crate) fn outlines(quorum: &Quorum, world: &World<Quorum>) -> Vec<NodeGroupOutline> {
    let history = world.history();
    let has = |version: Version| {
        let holds = move |id: &NodeId| {
            world.node(*id).copy.items().iter().any(|item| item.version == version)
        };
        quorum.replicas().filter(holds).collect()
    };
    let wrote: Vec<NodeId> = history.last_write().map(has).unwrap_or_default();
    // Hide the read group once a member's copy changes, because the outlined copies would no longer
    // be the ones that the read saw.
    let is_unchanged = |(id, copy): &(NodeId, Copy)| world.node(*id).copy == *copy;
    let replies = Some(history.last_replies()).filter(|all| all.iter().all(is_unchanged));
    let read: Vec<NodeId> = replies.into_iter().flatten().map(|(id, _)| *id).collect();
    let both = [
        NodeGroupOutline {
            label: wording::have_the_write(wrote.len()),
            nodes: wrote,
            role: MessageRole::Request,
        },
        NodeGroupOutline {
            label: wording::answered(read.len()),
            nodes: read,
            role: MessageRole::Answer,
        },
    ];
    both.into_iter().filter(|outline| !outline.nodes.is_empty()).collect()
}

fn reply_label(sender: NodeId, copy: &Copy) -> String {
    format!("{} {copy}", letter(sender.0))
}
