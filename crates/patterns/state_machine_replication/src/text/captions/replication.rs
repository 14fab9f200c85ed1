//! The captions of a leader's entries and heartbeats, and of the followers' replies.

use super::deliveries::Arrival;
use super::nouns::range;
use super::{Clauses, Now, has_note, has_notes};
use crate::engine::log::Entry;
use crate::engine::lost_entries::is_recheck;
use crate::engine::message::{Message, Note};
use crate::text::{self, actor};
use lesson::{Caption, caption};
use sim::DeliveryStatus;

/// Number of messages before a reply among which its heartbeat is looked for.
const SEARCHED_MESSAGES: usize = 64;
/// Number of notes that leave room for only the shortest caption.
const MANY_NOTES: usize = 6;

/// Describes the arrival of `entries`, which follow the index `previous` and are called `noun`.
pub(super) fn append(
    arrival: &Arrival<'_>,
    noun: Caption,
    previous: u32,
    entries: &[Entry],
) -> Clauses {
    let Arrival { now, to, server, .. } = *arrival;
    if now.notes().count() >= MANY_NOTES && commits(now) {
        return vec![actor(to) + " catches up"];
    }
    let effect = match entries.last() {
        _ if commits(now) => " and learns what is committed",
        _ if has_notes(now) => "",
        None if now.protocol.may_campaign(server, to) => ", so it restarts its election timer",
        Some(last) if server.log.get(previous + entries.len() as u32) == Some(last) => {
            ", but has that in its log already"
        }
        _ => "",
    };
    if entries.len() > 1 {
        return arrival.receives(text::entries(entries.len()), effect);
    }
    arrival.receives(noun, effect)
}

/// Describes a follower's reply that it has the log up to `matched`.
pub(super) fn accepted(arrival: &Arrival<'_>, matched: u32) -> Clauses {
    let Arrival { now, server, .. } = *arrival;
    let voters = now.protocol.voters(server);
    if commits(now) {
        let mut clauses = arrival.receives("“stored”", "");
        // After a change of the voters, the count would not be the one that decided.
        let has_changed = has_note(now, |it| matches!(it, Note::Counts { .. }));
        if let Some(count) = copies(arrival, server.commit).filter(|_| !has_changed) {
            clauses.push(caption!(": {count} of {}", voters.count()));
            clauses.push(caption!(" copies, a majority"));
        }
        return clauses;
    }
    let what = if answers_heartbeat(now) {
        "a heartbeat reply"
    } else if matched > server.commit {
        "“stored”"
    } else {
        "a reply"
    };
    arrival.receives(what, progress(arrival, matched))
}

/// Describes where the leader stands after a reply that commits nothing.
fn progress(arrival: &Arrival<'_>, matched: u32) -> Caption {
    let Arrival { now, server, .. } = *arrival;
    let Some(lead) = server.lead() else { return Caption::EMPTY };
    if has_note(now, |it| matches!(it, Note::ReadReplies { .. })) {
        return caption!(", so a majority has confirmed its lead");
    }
    if let Some(next) = sent_entries(now).filter(|_| !has_notes(now)) {
        return caption!(" and sends it {next}");
    }
    let voters = now.protocol.voters(server);
    let index = now.protocol.awaited_entry(arrival.to, server);
    if let Some(count) = copies(arrival, index).filter(|_| matched >= index) {
        let needed = voters.majority();
        if count >= needed {
            return caption!(
                ". A majority has entry {index}, but the leader may not commit it yet"
            );
        }
        let all = voters.count();
        return caption!(". It counts {count} of {all} copies of entry {index} and needs {needed}");
    }
    if !lead.reads.is_empty() {
        return caption!(", but may not answer the read yet");
    }
    if matched == 0 || matched > server.commit {
        return Caption::EMPTY;
    }
    caption!(". That node has entry {matched}, which is already committed")
}

pub(super) fn after_rejection(now: &Now<'_>) -> Caption {
    match sent_entries(now) {
        Some(what) => caption!(", whose log did not match. It goes back and sends {what}"),
        None if has_notes(now) || now.crashed_mid_step() => Caption::EMPTY,
        None => caption!(", but sends no entries in response"),
    }
}

fn commits(now: &Now<'_>) -> bool {
    has_note(now, |it| matches!(it, Note::Committed { .. }))
}

/// Counts the voters that the leader knows to have entry `index`, as the scene does. Returns `None`
/// if there is no count worth telling.
fn copies(arrival: &Arrival<'_>, index: u32) -> Option<usize> {
    let voters = arrival.now.protocol.voters(arrival.server);
    let count = arrival.now.protocol.known_copies(arrival.to, arrival.server, index).len();
    (count > 0 && voters.count() > 1).then_some(count)
}

/// Names the part of its log that the leader has sent in this step.
fn sent_entries(now: &Now<'_>) -> Option<Caption> {
    now.sent().find_map(|it| match &it.message {
        Message::Append { prev, entries, .. } if !entries.is_empty() => {
            Some(range(prev.index + 1, entries.len()).into())
        }
        Message::Install { .. } => Some(caption!("its snapshot")),
        _ => None,
    })
}

/// Whether the reply that has arrived was sent on the arrival of a heartbeat.
fn answers_heartbeat(now: &Now<'_>) -> bool {
    let Some(id) = now.step.envelope_index else { return false };
    let cause = DeliveryStatus::Arrived(now.envelopes[id as usize].sent_in_step);
    let mut earlier = now.envelopes[..id as usize].iter().rev().take(SEARCHED_MESSAGES);
    let request = earlier.find(|it| it.status == cause).map(|it| &it.message);
    let Some(Message::Append { entries, round, .. }) = request else { return false };
    entries.is_empty() && !is_recheck(*round)
}
