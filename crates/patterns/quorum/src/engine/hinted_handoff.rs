//! Hinted handoff: if a replica does not acknowledge a write, another node keeps the write as a
//! hint and delivers it later. Decides how soon a hint is created, how often delivery is retried,
//! and which fallback node (stand-in) keeps it in a sloppy quorum.
//!
//! Normally, the write's coordinator keeps the hint. In a sloppy quorum, it goes to a fallback
//! node, which is not one of the replicas. One fallback node can keep hints for several replicas,
//! and each hint counts toward W. So W acknowledgments can come from fewer than W nodes.

use super::algorithm::Line;
use super::message::{Message, Note, Timer};
use super::record::Copy;
use super::replica::{Clinic, FALLBACK_NODES};
use crate::{Handoff, Quorum};
use lesson::Moment;
use sim::fingerprint::fingerprint;
use sim::{Context, NodeId, OpId, Span};

impl Quorum {
    /// The delay before hints are created, and the interval between attempts to deliver them.
    pub(crate) fn hint_interval(&self) -> Span {
        Span(self.timeout.0 / 4)
    }

    /// Hinted handoff: creates a hint for each replica that has not acknowledged.
    pub(crate) fn hand_off(&self, clinic: &mut Clinic, number: u32, io: &mut Context<'_, Self>) {
        let Some(op) = clinic.ops.get(&number) else { return };
        let Some(copy) = op.copy.clone() else { return };
        let id = OpId { node: io.me(), number };
        let missing: Vec<NodeId> = op.asked.difference(&op.acks).copied().collect();
        if !missing.is_empty() && !io.line(Line::KeepHint) {
            return;
        }
        for (index, owner) in (0_u16..).zip(missing) {
            match self.handoff {
                Handoff::Off => {}
                Handoff::Hints => self.keep_hint(clinic, owner, &copy, io),
                Handoff::Sloppy => {
                    let fallback = NodeId(self.n + index % FALLBACK_NODES);
                    io.send(fallback, Message::Hint { op: id, copy: copy.clone(), owner });
                }
            }
        }
    }

    /// Stores a hint for `owner`, the replica that missed the write, and starts periodic attempts
    /// to deliver it.
    pub(crate) fn keep_hint(
        &self,
        clinic: &mut Clinic,
        owner: NodeId,
        copy: &Copy,
        io: &mut Context<'_, Self>,
    ) {
        if clinic.hints.is_empty() {
            io.arm(Timer::Replay, self.hint_interval());
        }
        let hint = clinic.hints.entry(owner).or_insert_with(|| copy.clone());
        hint.merge(copy, self.conflict);
        io.note(Note::Hinted { owner, version: copy.newest() });
    }

    pub(crate) fn deliver_hints(&self, clinic: &Clinic, io: &mut Context<'_, Self>) {
        io.line(Line::KeepHint);
        for (owner, copy) in &clinic.hints {
            io.send(*owner, Message::Replay { copy: copy.clone() });
        }
        if !clinic.hints.is_empty() {
            io.arm(Timer::Replay, self.hint_interval());
        }
    }

    pub(crate) fn on_hint_ack(
        &self,
        clinic: &mut Clinic,
        owner: NodeId,
        ack: &Message,
        io: &mut Context<'_, Self>,
    ) {
        // Keep the hint if another write has been merged into it since it was sent.
        let delivered = clinic.hints.get(&owner).filter(|hint| hint_ack(hint) == *ack);
        if let Some(version) = delivered.map(Copy::newest) {
            clinic.hints.remove(&owner);
            io.note(Note::HandedOver { owner, version });
        }
        if clinic.hints.is_empty() {
            io.disarm(Timer::Replay);
        }
    }
}

/// Returns the message with which a replica acknowledges the hint `copy`.
///
/// The newest version identifies a single value, but not a set of siblings: a hint can gain an
/// older sibling. So siblings are acknowledged with a checksum too. A flag in the hint could not
/// tell which delivery a late acknowledgment answers.
pub(crate) fn hint_ack(copy: &Copy) -> Message {
    let checksum = (copy.items().len() > 1).then(|| fingerprint(copy).cast_signed());
    Message::Replayed { checksum, version: copy.newest() }
}

/// Whether this step keeps a hint that earlier releases dropped with an undelivered sibling.
pub(crate) fn keeps_undelivered_sibling(now: &Moment<'_, Quorum>) -> bool {
    let Some((owner, keeper, Message::Replayed { version, .. })) = now.delivered_message() else {
        return false;
    };
    let hint = now.world.node(keeper).hints.get(&owner);
    now.protocol.keeps_siblings() && hint.is_some_and(|hint| hint.newest() == *version)
}
