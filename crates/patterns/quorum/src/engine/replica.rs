//! A clinic's role as a replica of the patient record: its state, how it stores an incoming copy,
//! and how it replies to each message. Also sets the number of fallback nodes (stand-ins) in a
//! sloppy quorum. `record.rs` merges copies, and `protocol.rs` decides what survives a crash.
//!
//! A clinic that coordinates a request (`coordinator.rs`) accesses its own copy by sending itself a
//! message. Disk time is modeled as message delay, so this gives all N replicas the same delay
//! distribution. Probabilistically Bounded Staleness (Bailis and others 2012) assumes the same.
//!
//! Stale copies catch up through `read_repair.rs`, `hinted_handoff.rs` and `anti_entropy.rs`.

use super::algorithm::Line;
use super::coordinator::Op;
use super::hinted_handoff::hint_ack;
use super::message::Message;
use super::record::Copy;
use crate::Quorum;
use sim::sorted::SortedMap;
use sim::{Context, LocalTime, NodeId};

/// Number of fallback nodes that are added when the quorum is sloppy.
pub(crate) const FALLBACK_NODES: u16 = 2;

/// A clinic.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Clinic {
    /// The clinic's copy of the record. Durable.
    pub copy: Copy,
    /// The last version counter issued. Durable.
    pub(crate) issued: u32,
    /// The last timestamp issued. Durable.
    pub(crate) stamped: Option<LocalTime>,
    /// Number of operation ids issued. Durable.
    pub(crate) numbered: u32,
    /// The operations that this clinic coordinates. Lost in a crash.
    pub(crate) ops: SortedMap<u32, Op>,
    /// Writes held for unresponsive replicas, keyed by the intended replica. Lost in a crash.
    pub(crate) hints: SortedMap<NodeId, Copy>,
}

impl Quorum {
    pub(crate) fn receive(
        &self,
        clinic: &mut Clinic,
        from: NodeId,
        message: Message,
        io: &mut Context<'_, Self>,
    ) {
        match message {
            Message::Write { op, copy, near } => {
                let version = copy.newest();
                io.line(Line::OnCopy);
                self.store(clinic, &copy, io);
                io.line(Line::SendAck);
                io.send(from, Message::Ack { op, version, owner: io.me(), near });
            }
            Message::Hint { op, copy, owner } => {
                let version = copy.newest();
                io.line(Line::KeepHint);
                self.keep_hint(clinic, owner, &copy, io);
                io.send(from, Message::Ack { op, version, owner, near: false });
            }
            Message::Read { op, near } => {
                io.line(Line::SendCopy);
                io.send(from, Message::Has { op, copy: clinic.copy.clone(), near });
            }
            Message::Ack { op, owner, .. } => self.on_ack(clinic, op, owner, from, io),
            Message::Has { op, copy, .. } => self.on_read_reply(clinic, op, from, copy, io),
            Message::Repair { copy } => {
                io.line(Line::OnCopy);
                self.store(clinic, &copy, io);
            }
            Message::Replay { copy } => {
                io.line(Line::OnCopy);
                self.store(clinic, &copy, io);
                io.send(from, hint_ack(&copy));
            }
            ack @ Message::Replayed { .. } => self.on_hint_ack(clinic, from, &ack, io),
            Message::Sync { copy, answer } => {
                let local = clinic.copy.clone();
                io.line(Line::Compare);
                self.store(clinic, &copy, io);
                if !answer && local != copy {
                    let copy = clinic.copy.clone();
                    io.send(from, Message::Sync { copy, answer: true });
                }
            }
        }
    }

    /// Merges `copy` into the replica's own copy, so that a newer version replaces an older one.
    /// The result is durable at once: the fsync is part of the message delay and is not counted as
    /// a cost.
    fn store(&self, clinic: &mut Clinic, copy: &Copy, io: &mut Context<'_, Self>) {
        let (local, incoming) = (clinic.copy.newest(), copy.newest());
        let tied = !self.keeps_siblings() && local.ties(incoming);
        let keeps_newest = io.line(Line::KeepNewest);
        let changed = if keeps_newest && tied && !io.line(Line::BreakTies) {
            false
        } else if keeps_newest {
            clinic.copy.merge(copy, self.conflict)
        } else {
            let changed = clinic.copy != *copy;
            clinic.copy.clone_from(copy);
            changed
        };
        if changed {
            // This call only highlights the pseudocode line. If the `SaveFirst` rule is off, `boot`
            // in `protocol.rs` discards the copy when the clinic restarts after a crash.
            io.line(Line::SaveFirst);
        }
    }
}
