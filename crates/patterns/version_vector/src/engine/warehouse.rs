//! A warehouse, which is a replica of the stock record: its state and how it handles each input. It
//! replies to syncs and to clerks' reads, and ignores stale ACKs.
//!
//! A warehouse sends its record on a `Sync` command. It also sends the record periodically until
//! all other warehouses have acknowledged it (Parker and others 1983, Demers and others 1987). The
//! receiver merges that record into its own. If the merged record differs from the received one,
//! the receiver sends the merged record back. Sending and merging are in `sync.rs`, and the write
//! path is in `writes.rs`.

use super::algorithm::Line;
use super::clerk::Clerk;
use super::message::{Command, Message, Note, RecordSummary, Revision, ShownStock, Timer};
use super::record::Record;
use super::version::Writer;
use crate::{Resolve, VersionVectors};
use sim::{Context, Dot, Input, NodeId, OpId, SortedMap};

/// The state of a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// A replica of the record.
    Warehouse(Warehouse),
    /// A client that reads and writes through warehouses.
    Clerk(Clerk),
}

/// The state of a warehouse.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Warehouse {
    /// The record. Stored on disk.
    pub(crate) record: Record,
    /// Write counter: the number of writes that this warehouse has coordinated. Stored on disk.
    pub(crate) counted: u64,
    /// Number of writes requested here directly, without a clerk. Used to generate their operation
    /// ids. Stored on disk.
    pub(crate) asked: u32,
    /// Deduplication table: the dot of each clerk's write that this warehouse has stored, by
    /// request id. Stored on disk.
    pub(crate) done: SortedMap<OpId, Dot>,
    /// Number of restarts. Stored on disk.
    pub(crate) boots: u16,
    /// Number of changes to the record since the last boot. Volatile.
    pub(crate) changes: u32,
    /// For each other warehouse, the latest revision of this warehouse's record that it is known to
    /// have. Volatile.
    pub(crate) known: SortedMap<NodeId, Revision>,
    /// Whether the sync timer is armed.
    pub(crate) round: Round,
}

/// Whether a sync round is scheduled.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Round {
    /// No round is scheduled: either periodic syncs are off, or all other warehouses are known to
    /// have the current record.
    Idle,
    /// At least one warehouse may lack the current record and will be sent it.
    Armed,
}

impl VersionVectors {
    /// Returns the ids of all warehouses.
    pub(crate) fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.warehouses).map(NodeId)
    }

    /// Returns the ids of all warehouses except `me`.
    pub(crate) fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.ids().filter(move |id| *id != me)
    }

    /// Returns the identity of node `id` as a writer.
    pub(crate) fn writer(&self, id: NodeId) -> Writer {
        match id.0.checked_sub(self.warehouses) {
            None => Writer::Warehouse(id),
            Some(number) => Writer::Clerk(number + 1),
        }
    }

    pub(crate) fn step_warehouse(
        &self,
        warehouse: &mut Warehouse,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        match input {
            Input::Boot if warehouse.boots == 0 => {}
            Input::Boot => {
                io.line(Line::NumberOnce);
                let held = self.summary_with_highlight(warehouse, io);
                io.note(Note::Booted { held });
            }
            Input::Command(Command::Receive(amount)) => self.record_movement(warehouse, amount, io),
            Input::Command(Command::Ship(amount)) => self.record_movement(warehouse, -amount, io),
            Input::Command(Command::Read) => {
                let held = self.summary_with_highlight(warehouse, io);
                io.note(Note::Said { held });
            }
            Input::Command(Command::Sync) => {
                io.line(Line::OnSync);
                let all = self.others(io.me()).collect();
                self.push(warehouse, all, io);
            }
            Input::Command(Command::Pick(version)) => self.pick(warehouse, version, io),
            Input::Command(Command::Merge) => self.merge(warehouse, io),
            Input::Command(Command::Count(stock)) => self.count(warehouse, stock, io),
            Input::Message { from, message } => self.receive(warehouse, from, message, io),
            Input::Timer(Timer::Sync) => {
                warehouse.round = Round::Idle;
                io.line(Line::SendAgain);
                let behind = self.stale_peers(warehouse, io.me());
                self.push(warehouse, behind, io);
            }
            Input::Command(Command::Look(_) | Command::Book(..) | Command::Forget)
            | Input::Fsynced(_) => {}
        }
    }

    fn receive(
        &self,
        warehouse: &mut Warehouse,
        from: NodeId,
        message: Message,
        io: &mut Context<'_, Self>,
    ) {
        match message {
            Message::Sync { record, revision } => {
                self.merge_record(warehouse, from, &record, io);
                if warehouse.record == record {
                    self.acknowledge(from, revision, io);
                } else {
                    io.line(Line::SendMerged);
                    let (record, own) = (warehouse.record.clone(), warehouse.revision());
                    io.send(from, Message::Back { record, revision: own, heard: revision });
                }
            }
            Message::Back { record, revision, heard } => {
                warehouse.handle_ack(from, heard);
                self.merge_record(warehouse, from, &record, io);
                self.acknowledge(from, revision, io);
            }
            Message::Have { revision } => {
                io.line(Line::SendAgain);
                warehouse.handle_ack(from, revision);
            }
            Message::Look { op } => self.handle_read(warehouse, from, op, io),
            Message::Book { op, delta, base, context } => {
                self.record_clerk_write(warehouse, from, (op, delta), base, context, io);
            }
            Message::Stock { .. } | Message::Booked { .. } => {}
        }
    }

    /// Returns the stock that the record of warehouse `me` shows.
    pub(crate) fn shown_stock(&self, warehouse: &Warehouse, me: NodeId) -> ShownStock {
        let versions = warehouse.record.versions();
        match self.value(me, &versions) {
            Some(value) => ShownStock::One(value.stock),
            None => ShownStock::Open(versions.iter().map(|version| version.value.stock).collect()),
        }
    }

    /// Summarizes the record of warehouse `me` for a note.
    pub(crate) fn summary(&self, warehouse: &Warehouse, me: NodeId) -> RecordSummary {
        let (dots, vector) = (warehouse.record.dots(), warehouse.record.context());
        RecordSummary { dots, vector, shows: self.shown_stock(warehouse, me) }
    }

    /// Returns the same result as `summary`. If the record has siblings, also highlights the
    /// pseudocode lines that resolve them.
    pub(crate) fn summary_with_highlight(
        &self,
        warehouse: &Warehouse,
        io: &mut Context<'_, Self>,
    ) -> RecordSummary {
        let held = self.summary(warehouse, io.me());
        if held.dots.len() > 1 {
            io.line(self.resolution());
            io.line(Line::SameForAll);
        }
        held
    }

    /// Answers a clerk's read request.
    fn handle_read(
        &self,
        warehouse: &Warehouse,
        from: NodeId,
        op: OpId,
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::OnLook);
        let versions = warehouse.record.versions();
        let value = match self.resolve {
            Resolve::KeepSiblings if versions.len() > 1 => None,
            _ => self.value(io.me(), &versions),
        };
        let versions = versions.into_iter().cloned().collect();
        let context = warehouse.record.context();
        io.send(from, Message::Stock { op, versions, value, context });
    }
}

impl Warehouse {
    /// Returns the revision that identifies the current state of the record in syncs and ACKs.
    pub(crate) fn revision(&self) -> Revision {
        Revision { boots: self.boots, changes: self.changes }
    }

    /// Handles an ACK. Stale ACKs, for an earlier revision or an earlier boot, are ignored.
    fn handle_ack(&mut self, from: NodeId, revision: Revision) {
        if revision == self.revision() {
            self.known.insert(from, revision);
        }
    }
}

impl Node {
    /// Returns the warehouse's state, or `None` for a clerk.
    pub(crate) fn as_warehouse(&self) -> Option<&Warehouse> {
        match self {
            Node::Warehouse(warehouse) => Some(warehouse),
            Node::Clerk(_) => None,
        }
    }
}
