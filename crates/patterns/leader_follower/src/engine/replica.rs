//! A replica: a node that stores the log, as the leader or a follower. The leader appends, copies
//! and confirms writes. A replica delays a user's read until it has every change that this user
//! wrote or saw. It also rejects an old leader's log, and ignores a duplicated or overtaken write.
//! The resend interval and the number of ACKs that a write needs are in `settings.rs`.
//!
//! If the leader waits for at least one follower's acknowledgment, then every change that it has
//! confirmed, or that a user has read, survives a failover.
//!
//! The reason is that such a change is on at least two nodes. The failover manager asks all nodes
//! how far their logs reach, and waits until all but one have reported. So at least one report
//! includes the change. After a node has reported, it rejects the old leader's writes (fencing), so
//! its report cannot become outdated.

use super::address::Address;
use super::algorithm::Line;
use super::cast::FIRST_LEADER;
use super::message::{Attempt, LatestWrites, Message, Timer};
use super::note::Note;
use super::position::Position;
use super::protocol::Io;
use crate::LeaderFollower;
use crate::settings::Reads;
use sim::{Input, NodeId, SortedMap};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    // On disk
    /// The highest epoch that this node has seen.
    pub(crate) epoch: u32,
    pub(crate) is_leader: bool,
    /// Every delivery address that users have saved, oldest first, starting with the initial one.
    pub(crate) log: Vec<Address>,
    /// Copied with the log, so that the next leader also recognizes outdated writes.
    latest: LatestWrites,
    /// The position at the end of the log.
    pub(crate) end: Position,
    /// The position that reads see. It is below `end` while a write lacks acknowledgments.
    pub(crate) visible: Position,

    // In memory
    /// The highest position that each follower has acknowledged in this epoch.
    pub(crate) acked: SortedMap<NodeId, Position>,
    pub(crate) writes: Vec<PendingRequest>,
    pub(crate) reads: Vec<PendingRequest>,
}

/// A request that is answered once `position` is visible.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct PendingRequest {
    pub(crate) user: NodeId,
    pub(crate) request: u32,
    pub(crate) position: Position,
}

impl Replica {
    pub(crate) fn new(me: NodeId) -> Replica {
        Replica {
            epoch: 1,
            is_leader: me == FIRST_LEADER,
            log: vec![Address::INITIAL],
            latest: LatestWrites::new(),
            end: Position::START,
            visible: Position::START,
            acked: SortedMap::new(),
            writes: Vec::new(),
            reads: Vec::new(),
        }
    }

    /// Returns the state that survives a crash.
    pub(crate) fn restarted(&self) -> Replica {
        Replica { acked: SortedMap::new(), writes: Vec::new(), reads: Vec::new(), ..self.clone() }
    }

    /// Returns the last address in the log.
    pub(crate) fn newest(&self) -> &Address {
        &self.log[self.log.len() - 1]
    }

    /// Whether this node leads, and `follower` has not acknowledged its whole log.
    pub(crate) fn awaits_ack_from(&self, follower: NodeId) -> bool {
        // Every node starts with the initial log, so that needs no acknowledgment.
        self.is_leader && *self.acked.get(&follower).unwrap_or(&Position::START) < self.end
    }

    /// Returns the number of followers that have acknowledged `position`.
    pub(crate) fn acks(&self, position: Position) -> u16 {
        self.acked.values().filter(|acked| **acked >= position).count() as u16
    }

    pub(crate) fn step(
        &mut self,
        config: &LeaderFollower,
        input: Input<LeaderFollower>,
        io: &mut Io<'_>,
    ) {
        match input {
            Input::Boot => self.schedule_resend(config, io),
            Input::Timer(Timer::Resend) => {
                io.line(Line::Resend);
                self.replicate(config, Attempt::Resend, io);
            }
            Input::Message { from, message } => self.receive(config, from, message, io),
            _ => {}
        }
        self.answer_waiting(io);
    }

    fn receive(
        &mut self,
        config: &LeaderFollower,
        from: NodeId,
        message: Message,
        io: &mut Io<'_>,
    ) {
        match message {
            Message::Write { request, address } if self.is_leader => {
                io.line(Line::SkipOldWrite);
                if let Some(&latest) = self.latest.get(&from).filter(|it| **it >= request) {
                    let ignored = if latest == request { Note::Duplicate } else { Note::Overtaken };
                    return io.note(ignored(address));
                }
                self.latest.insert(from, request);
                self.append(address, io);
                self.writes.push(PendingRequest { user: from, request, position: self.end });
                self.replicate(config, Attempt::First, io);
                self.commit(config, io);
            }
            Message::Write { .. } => io.note(Note::IgnoredWrite),
            Message::Ack { end } if self.is_leader && end.epoch == self.epoch => {
                io.line(Line::OnAck);
                let acked = self.acked.entry(from).or_insert(end);
                *acked = end.max(*acked);
                if self.lagging(config, io.me()).next().is_none() {
                    io.disarm(Timer::Resend);
                }
                self.commit(config, io);
            }
            Message::Read { .. } if config.reads == Reads::Leader && !self.is_leader => {
                io.note(Note::IgnoredRead);
            }
            Message::Read { request, session } => self.on_read(from, request, session, io),
            Message::Replicate { end, log, latest, .. } => {
                self.on_replicate(from, end, (log, latest), io);
            }
            Message::Fenced { epoch } => self.observe_epoch(epoch, io),
            Message::NewEpoch { epoch } => {
                io.line(Line::OnEpoch);
                self.observe_epoch(epoch, io);
                io.send(from, Message::Report { epoch, end: self.end });
            }
            Message::Promote { epoch } if epoch == self.epoch && !self.is_leader => {
                io.line(Line::OnPromote);
                io.note(Note::Promoted { epoch, inherited: self.end });
                self.is_leader = true;
                self.end.epoch = epoch;
                self.replicate(config, Attempt::First, io);
                self.commit(config, io);
            }
            _ => {}
        }
    }

    // The leader

    fn append(&mut self, address: Address, io: &mut Io<'_>) {
        io.line(Line::Append);
        self.log.push(address.clone());
        self.end = Position { epoch: self.epoch, length: self.log.len() as u32 };
        io.note(Note::Appended { address, position: self.end });
    }

    /// Returns the followers that have not acknowledged the whole log.
    fn lagging(&self, config: &LeaderFollower, me: NodeId) -> impl Iterator<Item = NodeId> {
        config.peers(me).filter(|peer| self.awaits_ack_from(*peer))
    }

    fn replicate(&self, config: &LeaderFollower, attempt: Attempt, io: &mut Io<'_>) {
        for follower in self.lagging(config, io.me()) {
            let (log, latest) = (self.log.clone(), self.latest.clone());
            io.send(follower, Message::Replicate { end: self.end, log, latest, attempt });
        }
        self.schedule_resend(config, io);
    }

    fn schedule_resend(&self, config: &LeaderFollower, io: &mut Io<'_>) {
        // Test `Line::Resend` directly. `io.line` would highlight that pseudocode line now,
        // although it runs only when the timer fires.
        let resends = !config.off.intersects(Line::Resend.into());
        if resends && self.lagging(config, io.me()).next().is_some() {
            io.arm(Timer::Resend, config.resend_interval());
        }
    }

    /// Raises `visible` to the highest position that enough followers have.
    fn commit(&mut self, config: &LeaderFollower, io: &mut Io<'_>) {
        let needed = if io.line(Line::WaitForAcks) { config.acks_needed() } else { 0 };
        let candidates = self.acked.values().copied().chain([self.end]);
        let safe = candidates.filter(|position| self.acks(*position) >= needed);
        self.visible = safe.fold(self.visible, Position::max);
    }

    // Every node

    fn on_replicate(
        &mut self,
        leader: NodeId,
        end: Position,
        (log, latest): (Vec<Address>, LatestWrites),
        io: &mut Io<'_>,
    ) {
        if io.line(Line::Fence) && end.epoch < self.epoch {
            io.note(Note::Fenced { old_epoch: end.epoch });
            io.send(leader, Message::Fenced { epoch: self.epoch });
            return;
        }
        self.observe_epoch(end.epoch, io);
        if !io.line(Line::OnlyNewer) || end > self.end {
            self.latest = latest;
            self.apply(end, log, io);
        }
        io.line(Line::SendAck);
        io.send(leader, Message::Ack { end: self.end });
    }

    fn apply(&mut self, end: Position, log: Vec<Address>, io: &mut Io<'_>) {
        io.line(Line::Apply);
        let common = self.log.iter().zip(&log).take_while(|(old, new)| old == new).count();
        if common < self.log.len() {
            io.note(Note::Discarded { addresses: self.log[common..].to_vec() });
        }
        (self.log, self.end, self.visible) = (log, end, end);
        io.note(Note::Applied { address: self.newest().clone(), position: end });
    }

    fn on_read(&mut self, user: NodeId, request: u32, session: Position, io: &mut Io<'_>) {
        let position = if io.line(Line::WaitForPosition) { session } else { Position::START };
        if position > self.visible {
            io.note(Note::HoldsRead { user, needs: position, has: self.visible });
        }
        self.reads.push(PendingRequest { user, request, position });
    }

    /// Moves to `epoch` if it is newer, which ends this node's leadership.
    fn observe_epoch(&mut self, epoch: u32, io: &mut Io<'_>) {
        if epoch <= self.epoch {
            return;
        }
        self.epoch = epoch;
        if self.is_leader {
            io.line(Line::StepDown);
            io.note(Note::SteppedDown { epoch });
            io.disarm(Timer::Resend);
            self.is_leader = false;
            self.acked.clear();
            self.writes.clear();
        }
    }

    /// Answers the writes and reads whose positions have become visible.
    fn answer_waiting(&mut self, io: &mut Io<'_>) {
        let visible = self.visible;
        let is_due = |waiting: &mut PendingRequest| waiting.position <= visible;
        for PendingRequest { user, request, position } in self.writes.extract_if(.., is_due) {
            io.line(Line::Confirm);
            io.send(user, Message::Saved { request, position });
        }
        for PendingRequest { user, request, .. } in self.reads.extract_if(.., is_due) {
            io.line(Line::SendValue);
            // The log can be shorter than `visible` only if a rule is switched off.
            let length = self.log.len().min(visible.length as usize);
            let address = self.log[length - 1].clone();
            io.send(user, Message::Value { request, address, position: visible });
        }
    }
}
