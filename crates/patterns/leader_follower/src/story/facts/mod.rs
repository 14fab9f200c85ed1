//! Finds what happened in a run. This file has the rules in force and the copies of Ana's change.

pub(super) mod failover;
pub(super) mod requests;

use super::Run;
use crate::engine::address::Address;
use crate::engine::algorithm::{Line, switched_off};
use crate::engine::cast::FIRST_LEADER;
use crate::engine::message::{Attempt, Message};
use crate::engine::note::Note;
use crate::settings::Reads;
use lesson::run::trace::MessageOutcome;
use sim::{NodeId, Status};

pub(super) fn is_on(run: &Run, rule: Line) -> bool {
    !switched_off(run.settings).intersects(rule.into())
}

/// Whether the leader waits for a follower before it confirms a change.
pub(super) fn leader_waits(run: &Run) -> bool {
    is_on(run, Line::WaitForAcks)
}

/// Whether every follower has each confirmed change.
pub(super) fn leader_waits_for_all(run: &Run) -> bool {
    leader_waits(run) && run.settings.acks_needed() == run.settings.followers()
}

/// Whether followers answer the reads, and wait for the positions that the rule `remember` records.
pub(super) fn sessions_cover(run: &Run, remember: Line) -> bool {
    let has_rules = is_on(run, remember) && is_on(run, Line::WaitForPosition);
    run.settings.reads == Reads::Session && has_rules
}

pub(super) fn status(run: &Run, node: NodeId, event: u32) -> Status {
    run.at(event, |shot| shot.status(node))
}

/// Returns the event of the first wanted note of `node`.
pub(super) fn noted(run: &Run, node: NodeId, is_wanted: fn(&Note) -> bool) -> Option<u32> {
    let found = run.notes(0).iter().find(|(_, by, note)| *by == node && is_wanted(note));
    found.map(|(event, ..)| *event)
}

/// Returns the event at which Ana's change enters the log of `node`.
pub(super) fn gets_change(run: &Run, node: NodeId) -> Option<u32> {
    noted(run, node, |note| {
        matches!(note, Note::Appended { address, .. } | Note::Applied { address, .. }
            if *address == Address::Elm)
    })
}

/// Whether `follower` gets Ana's change from a log that the leader has sent again.
pub(super) fn gets_resent_change(run: &Run, follower: NodeId) -> bool {
    let message = gets_change(run, follower).and_then(|event| run.trace.record(event).message);
    let payload = message.map(|index| &run.end.payloads[index as usize]);
    matches!(payload, Some(Message::Replicate { attempt: Attempt::Resend, .. }))
}

/// The state of a follower's copy of Ana's change.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Transit {
    Arrived,
    /// It is on its way, and takes about the average lag.
    Lagging,
    /// It is on its way, and takes much longer.
    Slow,
    Lost,
}

impl Transit {
    /// Returns the state at `event`, or `None` if the first leader never sends a copy.
    pub(crate) fn at(run: &Run, follower: NodeId, event: u32) -> Option<Transit> {
        if gets_change(run, follower).is_some_and(|arrived| arrived <= event) {
            return Some(Transit::Arrived);
        }
        let mut all = run.trace.messages.iter();
        let copy = all.find(|it| it.name.from == FIRST_LEADER && it.name.to == follower)?;
        if matches!(copy.outcome, MessageOutcome::Lost(lost, _) if lost <= event) {
            return Some(Transit::Lost);
        }
        let usual = run.settings.lag.0 * 3 / 2;
        let is_usual =
            run.trace.message_end_time(copy).is_some_and(|end| end.since(copy.sent_at).0 <= usual);
        Some(if is_usual { Transit::Lagging } else { Transit::Slow })
    }

    /// Returns the first leader's followers whose copy is in this state at `event`.
    pub(crate) fn followers(self, run: &Run, event: u32) -> Vec<NodeId> {
        let all = run.settings.peers(FIRST_LEADER);
        all.filter(|id| Transit::at(run, *id, event) == Some(self)).collect()
    }
}
