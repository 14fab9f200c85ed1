//! A clinic's role as the coordinator of a doctor's request: it picks the replicas to contact,
//! counts their replies, and answers or times out. It gives each write its version number and
//! timestamp. With write-back, it writes a read's result to the replicas before it answers. It
//! remembers a limited number of finished requests, to handle their late replies.
//!
//! The coordinator is whichever clinic receives the request. It also starts read repair
//! (`read_repair.rs`) and hinted handoff (`hinted_handoff.rs`).

use super::algorithm::Line;
use super::chart;
use super::message::{Message, Note, OpKind, Timer};
use super::record::{Copy, Item, Version};
use super::replica::Clinic;
use crate::{Conflict, Contact, Handoff, Latency, Quorum};
use lesson::Moment;
use sim::sorted::{SortedMap, SortedSet};
use sim::{Context, NodeId, OpId};

/// Number of completed operations that a coordinator remembers, so that it can still handle their
/// late replies.
const MAX_COMPLETED_OPS: usize = 8;

/// The phase of an operation.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Phase {
    /// Waiting for read replies.
    Query,
    /// Waiting for write acknowledgments.
    Update,
    /// Completed or timed out. A late reply can still trigger read repair, and a late
    /// acknowledgment can make a hint unnecessary.
    Over,
}

/// The coordinator's state for one operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Op {
    /// Kind of operation: read or write.
    pub(crate) ask: OpKind,
    /// The current phase.
    pub(crate) phase: Phase,
    /// The value to write.
    pub(crate) value: String,
    /// The replicas contacted in the current phase.
    pub(crate) asked: SortedSet<NodeId>,
    /// The read replies, by sender.
    pub(crate) heard: SortedMap<NodeId, Copy>,
    /// The newest copy among the replies that formed the read quorum.
    pub(crate) newest: Option<Copy>,
    /// The copy of the patient record that is being written.
    pub(crate) copy: Option<Copy>,
    /// The replicas that have acknowledged the write, directly or through a fallback node.
    pub(crate) acks: SortedSet<NodeId>,
    /// The number of replies counted in this phase. It equals the number of distinct senders,
    /// unless the `CountOnce` rule is off and duplicates count too.
    pub(crate) counted: u16,
    /// The first replica to reply. If the `NewestCopy` rule is off, its copy is used instead of the
    /// newest one.
    pub(crate) first: Option<NodeId>,
    /// With `latency=wan`, the one replica that has short message delays for this operation. It is
    /// chosen at random.
    pub(crate) near: Option<NodeId>,
}

impl Op {
    /// Returns the read replies with their senders.
    fn reply_list(&self) -> Vec<(NodeId, Copy)> {
        self.heard.iter().map(|(node, copy)| (*node, copy.clone())).collect()
    }
}

impl Quorum {
    /// Allocates the id of a new operation.
    fn next_op_id(&self, clinic: &mut Clinic, me: NodeId) -> OpId {
        clinic.numbered += 1;
        // Evict the oldest completed operations: no client is waiting for them.
        let completed: Vec<u32> = clinic
            .ops
            .iter()
            .filter(|(_, op)| op.phase == Phase::Over)
            .map(|(number, _)| *number)
            .collect();
        // Hinted handoff needs the latest write until every replica has acknowledged it.
        let latest_write = clinic.ops.iter().rfind(|(_, op)| op.copy.is_some());
        let needed =
            latest_write.map(|(number, _)| *number).filter(|_| self.handoff != Handoff::Off);
        let oldest = completed.iter().take(completed.len().saturating_sub(MAX_COMPLETED_OPS));
        for number in oldest.filter(|number| Some(**number) != needed) {
            clinic.ops.remove(number);
        }
        OpId { node: me, number: clinic.numbered }
    }

    /// Creates a version of the record that holds `value` and supersedes `base`.
    ///
    /// The version is newer than any that this coordinator holds, whatever the clocks read. With
    /// the `NumberOnce` rule, it is also newer than any that the coordinator has issued.
    ///
    /// With timestamps from accurate clocks, it is also newer than every write confirmed earlier,
    /// even though no other replica was queried.
    fn new_version(
        &self,
        clinic: &mut Clinic,
        base: &Copy,
        value: &str,
        io: &mut Context<'_, Self>,
    ) -> Item {
        io.line(Line::NewVersion);
        let remembers = io.line(Line::NumberOnce);
        let known = if remembers { (clinic.issued, clinic.stamped) } else { (0, None) };
        let counter = base.newest().counter.max(known.0) + 1;
        let has_time = self.uses_timestamps();
        let time = has_time.then(|| known.1.max(base.newest().time).max(Some(io.now())));
        let time = time.flatten();
        if remembers {
            (clinic.issued, clinic.stamped) = (counter, time);
        }
        let past = match self.conflict {
            Conflict::LastWriterWins => SortedSet::new(),
            Conflict::Siblings => base.known(),
        };
        let version = Version { time, counter, clinic: io.me().0 + 1 };
        Item { version, value: value.to_string(), past }
    }

    pub(crate) fn begin_read(&self, clinic: &mut Clinic, io: &mut Context<'_, Self>) {
        let id = self.next_op_id(clinic, io.me());
        io.line(Line::OnRead);
        io.line(Line::SendRead);
        io.note(Note::Reading { op: id, needs: self.replies_needed() });
        self.query(clinic, id, OpKind::Read, String::new(), io);
    }

    /// Starts a write. Its version must be newer than every write confirmed earlier. With
    /// `write_back`, the coordinator first queries R clinics for the newest version (Lynch and
    /// Shvartsman 1997). Without it, the coordinator relies on its own clock, as in Cassandra, and
    /// the write takes only one round trip. An add always reads the chart first.
    pub(crate) fn begin_write(
        &self,
        clinic: &mut Clinic,
        value: String,
        io: &mut Context<'_, Self>,
    ) {
        let id = self.next_op_id(clinic, io.me());
        let is_add = chart::is_add(&value);
        io.line(if is_add { Line::SendRead } else { Line::OnWrite });
        if is_add || io.line(Line::AskFirst) {
            let needs = if is_add { self.replies_needed() } else { self.r };
            io.note(Note::Asking { op: id, value: value.clone(), needs });
            self.query(clinic, id, OpKind::Write, value, io);
            return;
        }
        let base = self.superseded(&clinic.copy, &value);
        let mut op = self.new_op(OpKind::Write, value, io);
        self.write(clinic, id, &mut op, &base, io);
        self.await_replies(clinic, id, op, io);
    }

    /// Returns the part of the coordinator's `copy` that a write of `value` supersedes. If siblings
    /// are kept, a whole chart supersedes only those whose entries its doctor has seen.
    fn superseded(&self, copy: &Copy, value: &str) -> Copy {
        if !self.keeps_siblings() || !chart::is_whole(value) {
            return copy.clone();
        }
        let is_seen = |it: &&Item| chart::entries(&it.value).all(|it| chart::contains(value, it));
        let mut seen = Copy::default();
        for item in copy.items().iter().filter(is_seen) {
            seen.merge(&Copy::of(item.clone()), self.conflict);
        }
        seen
    }

    /// Stores the operation and, unless it is already complete, starts its timeout.
    fn await_replies(&self, clinic: &mut Clinic, id: OpId, op: Op, io: &mut Context<'_, Self>) {
        let is_pending = op.phase != Phase::Over;
        clinic.ops.insert(id.number, op);
        if is_pending && self.is_enabled(Line::GiveUp) {
            io.arm(Timer::Deadline(id.number), self.timeout);
        }
    }

    /// Number of replies that the query phase waits for.
    pub(crate) fn replies_needed(&self) -> u16 {
        if self.is_enabled(Line::WaitForR) { self.r } else { 1 }
    }

    /// Number of acknowledgments that a write waits for.
    pub(crate) fn acks_needed(&self) -> u16 {
        if self.is_enabled(Line::WaitForW) { self.w } else { 0 }
    }

    fn new_op(&self, kind: OpKind, value: String, io: &mut Context<'_, Self>) -> Op {
        let near = (self.latency == Latency::Wan).then(|| NodeId(io.roll(self.n.into()) as u16));
        Op {
            ask: kind,
            phase: Phase::Query,
            value,
            asked: SortedSet::new(),
            heard: SortedMap::new(),
            newest: None,
            copy: None,
            acks: SortedSet::new(),
            counted: 0,
            first: None,
            near,
        }
    }

    /// Returns the replicas to contact: all of them or, with `contact=quorum`, a random set of size
    /// `needs`.
    fn choose_replicas(&self, needs: u16, io: &mut Context<'_, Self>) -> SortedSet<NodeId> {
        let mut remaining: Vec<NodeId> = self.replicas().collect();
        if self.contact == Contact::All {
            return remaining.into_iter().collect();
        }
        let mut chosen = SortedSet::new();
        for _ in 0..needs {
            let index = io.roll(remaining.len() as u32);
            chosen.insert(remaining.swap_remove(index as usize));
        }
        chosen
    }

    fn query(
        &self,
        clinic: &mut Clinic,
        id: OpId,
        kind: OpKind,
        value: String,
        io: &mut Context<'_, Self>,
    ) {
        let mut op = self.new_op(kind, value, io);
        op.asked = self.choose_replicas(self.r, io);
        for to in &op.asked {
            io.send(*to, Message::Read { op: id, near: op.near == Some(*to) });
        }
        self.await_replies(clinic, id, op, io);
    }

    /// Assigns a version to a write and sends it to the replicas.
    fn write(
        &self,
        clinic: &mut Clinic,
        id: OpId,
        op: &mut Op,
        base: &Copy,
        io: &mut Context<'_, Self>,
    ) {
        let item = self.new_version(clinic, base, &op.value, io);
        let (version, value) = (item.version, item.value.clone());
        io.line(Line::SendWrite);
        op.asked = self.choose_replicas(self.w, io);
        let (to, needs) = (op.asked.len() as u16, self.acks_needed());
        io.note(Note::Writing { op: id, version, value, to, needs });
        self.update(id, op, Copy::of(item), io);
        if needs == 0 {
            self.confirm(id, op, io.me(), io);
        }
    }

    /// Sends `copy` to the replicas in `op.asked`.
    fn update(&self, id: OpId, op: &mut Op, copy: Copy, io: &mut Context<'_, Self>) {
        op.phase = Phase::Update;
        for to in &op.asked {
            let near = op.near == Some(*to);
            io.send(*to, Message::Write { op: id, copy: copy.clone(), near });
        }
        op.copy = Some(copy);
        if self.handoff != Handoff::Off {
            io.arm(Timer::Handoff(id.number), self.hint_interval());
        }
    }

    /// Handles a reply in the query phase, or a late one after it.
    pub(crate) fn on_read_reply(
        &self,
        clinic: &mut Clinic,
        id: OpId,
        from: NodeId,
        copy: Copy,
        io: &mut Context<'_, Self>,
    ) {
        let Some(mut op) = clinic.ops.remove(&id.number) else { return };
        let is_duplicate = op.heard.insert(from, copy).is_some();
        op.first.get_or_insert(from);
        let counts_once = io.line(Line::CountOnce);
        if op.phase == Phase::Query && (!is_duplicate || !counts_once) {
            op.counted += 1;
            let reads_chart = op.ask == OpKind::Read || chart::is_chart(&op.value);
            io.line(if reads_chart { Line::WaitForR } else { Line::AskFirst });
            if op.counted >= self.replies_needed() {
                self.on_read_quorum(clinic, id, &mut op, from, io);
            }
        } else if op.phase == Phase::Over && op.ask == OpKind::Read && !is_duplicate {
            self.repair(&op, Some(from), io);
        }
        self.keep_or_drop(clinic, id, op, io);
    }

    /// Ends the query phase, once enough clinics (normally R) have replied. `last` sent the final
    /// reply.
    fn on_read_quorum(
        &self,
        clinic: &mut Clinic,
        id: OpId,
        op: &mut Op,
        last: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let newest = self.newest(op);
        let is_read = op.ask == OpKind::Read;
        let shows_newest =
            if is_read { io.line(Line::NewestCopy) } else { self.is_enabled(Line::NewestCopy) };
        let copy = match op.first.filter(|_| !shows_newest) {
            Some(first) => op.heard[&first].clone(),
            None => newest.clone(),
        };
        op.newest = Some(newest.clone());
        if op.ask == OpKind::Write {
            let mut base = copy;
            base.merge(&clinic.copy, self.conflict);
            let is_add = chart::is_chart(&op.value);
            if !is_add || self.extend_chart(id, op, &base, io) {
                op.counted = 0;
                self.write(clinic, id, op, &base, io);
            }
            if is_add {
                io.note(Note::WritingBack { op: id, copy: base, needs: 0 });
            }
        } else if io.line(Line::WriteBack) {
            op.counted = 0;
            io.note(Note::WritingBack { op: id, copy: copy.clone(), needs: self.w });
            op.asked = self.choose_replicas(self.w, io);
            self.update(id, op, copy, io);
        } else {
            op.phase = Phase::Over;
            io.disarm(Timer::Deadline(id.number));
            let (needs, heard) = (self.replies_needed(), op.reply_list());
            io.note(Note::Answered { op: id, copy, newest, last, needs, heard });
            self.repair(op, None, io);
        }
    }

    /// Turns an add into a write of `base` with the new entry, which gets a timeout of its own.
    /// Returns false if the chart is full, and rejects the add.
    fn extend_chart(&self, id: OpId, op: &mut Op, base: &Copy, io: &mut Context<'_, Self>) -> bool {
        io.disarm(Timer::Deadline(id.number));
        let extended = chart::added(&op.value).and_then(|entry| chart::extended(base, entry));
        let Some(value) = extended else {
            op.phase = Phase::Over;
            let (had, needs) = (op.counted, self.replies_needed());
            io.note(Note::Refused { op: id, ask: OpKind::Write, had, needs, sent: false });
            return false;
        };
        op.value = value;
        io.line(Line::OnWrite);
        if self.is_enabled(Line::GiveUp) {
            io.arm(Timer::Deadline(id.number), self.timeout);
        }
        true
    }

    /// Returns the merge of all read replies.
    pub(crate) fn newest(&self, op: &Op) -> Copy {
        let mut newest = Copy::default();
        for copy in op.heard.values() {
            newest.merge(copy, self.conflict);
        }
        newest
    }

    /// Counts an acknowledgment for the replica `owner`. `last` is the sender. In a sloppy quorum,
    /// that can be a fallback node that holds a hint for `owner`.
    pub(crate) fn on_ack(
        &self,
        clinic: &mut Clinic,
        id: OpId,
        owner: NodeId,
        last: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let Some(mut op) = clinic.ops.remove(&id.number) else { return };
        let is_new = op.acks.insert(owner);
        let counts_once = io.line(Line::CountOnce);
        if op.phase == Phase::Update && (is_new || !counts_once) {
            op.counted += 1;
            io.line(if op.ask == OpKind::Write { Line::WaitForW } else { Line::WriteBack });
            if op.counted >= self.w {
                self.confirm(id, &mut op, last, io);
            }
        }
        self.keep_or_drop(clinic, id, op, io);
    }

    /// Completes the operation, once enough clinics (normally W) have acknowledged.
    fn confirm(&self, id: OpId, op: &mut Op, last: NodeId, io: &mut Context<'_, Self>) {
        let copy = op.copy.clone().expect("an update writes something");
        op.phase = Phase::Over;
        io.disarm(Timer::Deadline(id.number));
        match op.ask {
            OpKind::Write => {
                let version = copy.newest();
                io.line(Line::Confirm);
                io.note(Note::Saved { op: id, version, last, needs: self.acks_needed() });
            }
            OpKind::Read => {
                let newest = op.newest.clone().expect("a write-back follows the query phase");
                let (needs, heard) = (self.w, op.reply_list());
                io.note(Note::Answered { op: id, copy, newest, last, needs, heard });
            }
        }
    }

    /// Keeps an operation for further replies, or drops it once it is complete and every contacted
    /// replica has replied.
    fn keep_or_drop(&self, clinic: &mut Clinic, id: OpId, op: Op, io: &mut Context<'_, Self>) {
        let has_replied = |node: &NodeId| match op.copy {
            Some(_) => op.acks.contains(node),
            None => op.heard.contains_key(node),
        };
        if op.phase == Phase::Over && op.asked.iter().all(has_replied) {
            if self.handoff != Handoff::Off {
                io.disarm(Timer::Handoff(id.number));
            }
            return;
        }
        clinic.ops.insert(id.number, op);
    }

    pub(crate) fn give_up(&self, clinic: &mut Clinic, number: u32, io: &mut Context<'_, Self>) {
        let Some(op) = clinic.ops.get_mut(&number) else { return };
        let id = OpId { node: io.me(), number };
        io.line(Line::GiveUp);
        let needs = if op.phase == Phase::Query { self.replies_needed() } else { self.w };
        let (ask, had, sent) = (op.ask, op.counted, op.phase == Phase::Update);
        op.phase = Phase::Over;
        io.note(Note::Refused { op: id, ask, had, needs, sent });
    }
}

/// Whether this step keeps a write for hinted handoff that earlier releases evicted.
pub(crate) fn keeps_write_for_handoff(now: &Moment<'_, Quorum>) -> bool {
    let Some((node, _)) = now.command() else { return false };
    let clinic = now.world.node(node);
    let earlier = clinic.ops.iter().filter(|(number, _)| **number < clinic.numbered);
    earlier.filter(|(_, op)| op.phase == Phase::Over).count() > MAX_COMPLETED_OPS
}
