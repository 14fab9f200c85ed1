//! The conditions `has=NAME`, which only the settings or the typed state can decide.

use crate::engine::chart::has_chart;
use crate::engine::message::{Message, Note, OpKind};
use crate::engine::record::{Copy, Version};
use crate::{Handoff, Quorum};
use lesson::run::trace::{FaultIntervalKind, RecordKind};
use lesson::{Conditions, DerivedFact, Shot};
use sim::sorted::SortedSet;
use sim::{NodeId, OpId};

pub(crate) const CONDITIONS: Conditions<Quorum> = Conditions {
    names: &[
        "too-few-up",
        "last-writer-wins",
        "other-write",
        "older-chart",
        "same-chart",
        "write-back",
        "too-few-acks",
        "conflict",
        "newer-reply",
        "stale-reply",
        "found-by-overlap",
        "only-old-replies",
    ],
    holds,
    derived_facts,
};

fn holds(settings: &Quorum, shot: &Shot<'_, Quorum>, name: &str) -> bool {
    if name == "too-few-up" {
        return times_out_without_quorum(settings, shot);
    }
    let record = shot.trace.record(shot.event);
    let Some((node, message)) = record.node.zip(record.message) else { return false };
    let from = shot.trace.messages[message as usize].name.from;
    let (old, new) = (&shot.before.node(node).copy, &shot.world.node(node).copy);
    match (name, &shot.payloads[message as usize]) {
        ("last-writer-wins", _) => !settings.keeps_siblings(),
        // The first chart has the clinic 0.
        ("other-write", _) => {
            new.items().len() == 1 && ![0, new.newest().clinic].contains(&old.newest().clinic)
        }
        ("older-chart", _) => {
            old.covers(new.newest(), settings.conflict)
                && !new.covers(old.newest(), settings.conflict)
        }
        ("same-chart", Message::Write { copy, .. }) => copy == old,
        ("write-back", Message::Write { op, .. }) => {
            shot.world.history().entries[op].ask == OpKind::Read
        }
        ("too-few-acks", Message::Ack { op, .. }) => acknowledged(shot, *op) < settings.w.into(),
        ("conflict", Message::Has { op, .. }) => replies_disagree(shot, *op),
        ("newer-reply", Message::Has { .. }) => !repaired(shot).contains(&from),
        ("stale-reply", Message::Has { .. }) => repaired(shot) == [from],
        ("found-by-overlap", Message::Has { .. }) => is_found_by_overlap(settings, shot),
        ("only-old-replies", Message::Has { .. }) => has_only_old_replies(settings, shot),
        _ => false,
    }
}

/// Whether a request times out for which too few clinics have been up at any time since it began.
fn times_out_without_quorum(settings: &Quorum, shot: &Shot<'_, Quorum>) -> bool {
    let refused = shot.find_current_note(|_, note| match note {
        Note::Refused { op, needs, .. } => Some((op, usize::from(*needs))),
        _ => None,
    });
    let Some((op, needs)) = refused else { return false };
    let began_at = shot.world.history().entries[op].began_at;
    let stays_down = |id: &NodeId| {
        shot.trace.fault_intervals.iter().any(|it| {
            it.kind == FaultIntervalKind::Down(*id)
                && shot.trace.record(it.start_event).time <= began_at
                && it.end_event.is_none_or(|end| end > shot.event)
        })
    };
    // Stand-ins could make up for the missing clinics.
    settings.handoff != Handoff::Sloppy
        && settings.replicas().filter(|id| !stays_down(id)).count() < needs
}

/// Returns the number of clinics for which an ACK of `op` has arrived.
fn acknowledged(shot: &Shot<'_, Quorum>, op: OpId) -> usize {
    let owners = shot.deliveries().filter_map(|(_, sent)| match sent.message {
        Message::Ack { op: own, owner, .. } if *own == op => Some(*owner),
        _ => None,
    });
    owners.collect::<SortedSet<NodeId>>().len()
}

/// Returns the clinics to which this event sends a repair.
fn repaired(shot: &Shot<'_, Quorum>) -> Vec<NodeId> {
    let notes = shot.notes().iter().rev().take_while(|(event, ..)| *event == shot.event);
    let owners = notes.filter_map(|(.., note)| match note {
        Note::Stale { owner, .. } => Some(*owner),
        _ => None,
    });
    owners.collect()
}

/// A read that is answered at the current event, after a write was confirmed.
struct Answer<'s> {
    result: &'s Copy,
    replies: &'s [(NodeId, Copy)],
    /// The highest version that was confirmed before the read began.
    confirmed: Version,
}

fn answer<'s>(shot: &Shot<'s, Quorum>) -> Option<Answer<'s>> {
    let history = shot.world.history();
    shot.find_current_note(|_, note| match note {
        Note::Answered { op, copy, heard, .. } => {
            let confirmed = history.saved_before(history.entries[op].began).max()?;
            Some(Answer { result: copy, replies: heard, confirmed })
        }
        _ => None,
    })
}

/// Whether a read returns the confirmed write, as R + W > N guarantees, although some of its
/// replies lack it.
fn is_found_by_overlap(settings: &Quorum, shot: &Shot<'_, Quorum>) -> bool {
    let is_guaranteed = settings.quorums_overlap()
        && settings.overlap_rules_enabled()
        && settings.handoff != Handoff::Sloppy;
    answer(shot).filter(|_| is_guaranteed).is_some_and(|Answer { result, replies, confirmed }| {
        let is_that_write = result.items().len() == 1 && result.newest() == confirmed;
        is_that_write && !has_chart(result) && replies.iter().any(|(_, reply)| reply != result)
    })
}

fn has_only_old_replies(settings: &Quorum, shot: &Shot<'_, Quorum>) -> bool {
    answer(shot).is_some_and(|Answer { replies, confirmed, .. }| {
        replies.iter().all(|(_, reply)| !reply.covers(confirmed, settings.conflict))
    })
}

/// Whether the replies to `op` disagree by the next event. That event is included, so that the last
/// reply before a conflict can share a subtitle with the one that causes it.
fn replies_disagree(shot: &Shot<'_, Quorum>, op: OpId) -> bool {
    let mut copies = Vec::new();
    for record in shot.trace.records.iter().take(shot.event as usize + 2) {
        if let Some(message) = record.message.filter(|_| record.kind == RecordKind::Deliver)
            && let Message::Has { op: own, copy, .. } = &shot.payloads[message as usize]
            && *own == op
        {
            copies.push(copy);
        }
    }
    copies.iter().any(|copy| *copy != copies[0])
}

/// Returns these facts:
///
/// - `reuses-version`: A clinic gives a write the version of an earlier one.
/// - `answers-siblings`: It answers a read with several versions.
fn derived_facts(_: &Quorum, shot: &Shot<'_, Quorum>) -> Vec<DerivedFact> {
    let (mut facts, mut versions) = (Vec::new(), Vec::new());
    for &(event, node, ref note) in shot.notes() {
        match note {
            Note::Writing { version, .. } if versions.contains(version) => {
                facts.push(DerivedFact::new("reuses-version", event, node));
            }
            Note::Writing { version, .. } => versions.push(*version),
            Note::Answered { copy, .. } if copy.items().len() > 1 => {
                facts.push(DerivedFact::new("answers-siblings", event, node));
            }
            _ => {}
        }
    }
    facts
}
