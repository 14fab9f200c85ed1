//! The broker. It appends orders to partitioned logs, hands each partition's next record to that
//! partition's owner, and keeps the committed offsets and the dead letters. It also coordinates the
//! consumer group: sessions, rebalances and generations.

use super::algorithm::Line;
use super::message::{Message, Order, PackerId, Position, Timer};
use super::note::{Cause, Note};
use super::protocol::{Io, SHOP};
use crate::MessageQueue;
use sim::{Input, SortedMap, SortedSet};
use std::cmp::Reverse;

/// The broker's state. Only `polls` is lost in a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Broker {
    pub(crate) partitions: Vec<Partition>,
    pub(crate) members: SortedSet<PackerId>,
    pub(crate) generation: u32,
    pub(crate) dead_letters: Vec<Order>,
    /// The latest turn of each packer.
    pub(crate) turns: SortedMap<PackerId, u32>,
    /// The turn of each poll that waits for a record.
    pub(crate) polls: SortedMap<PackerId, u32>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Partition {
    pub(crate) log: Vec<Order>,
    /// The committed offset: the index of the next record to hand out.
    pub(crate) offset: u32,
    pub(crate) owner: Option<PackerId>,
    /// The generation in which the owner last changed.
    pub(crate) since: u32,
}

impl Partition {
    /// Returns the records that are not committed yet.
    pub(crate) fn backlog(&self) -> &[Order] {
        &self.log[self.offset as usize..]
    }
}

impl Broker {
    /// Creates generation 1, in which the partitions are dealt to the packers in rotation.
    pub(crate) fn new(settings: &MessageQueue) -> Broker {
        let partition = |index| {
            let owner = Some(PackerId(index % settings.packers + 1));
            Partition { owner, since: 1, ..Partition::default() }
        };
        let partitions = (0..settings.partitions).map(partition).collect();
        let members = settings.packer_ids().collect();
        Broker { partitions, members, generation: 1, ..Broker::default() }
    }

    /// Returns the state that survives a crash.
    pub(crate) fn restarted(&self) -> Broker {
        Broker { polls: SortedMap::new(), ..self.clone() }
    }

    pub(crate) fn appended(&self) -> u32 {
        self.partitions.iter().map(|partition| partition.log.len() as u32).sum()
    }

    pub(crate) fn lag(&self) -> u32 {
        self.partitions.iter().map(|partition| partition.backlog().len() as u32).sum()
    }

    /// Returns the number of partitions that `packer` owns.
    pub(crate) fn load(&self, packer: PackerId) -> usize {
        self.partitions.iter().filter(|partition| partition.owner == Some(packer)).count()
    }

    pub(crate) fn step(
        &mut self,
        settings: &MessageQueue,
        input: Input<MessageQueue>,
        io: &mut Io<'_>,
    ) {
        match input {
            Input::Boot => self.on_boot(settings, io),
            Input::Message { message: Message::Order(order), .. } => self.on_order(order, io),
            Input::Message { from, message } => {
                self.on_request(settings, settings.packer_at(from), message, io);
            }
            Input::Timer(Timer::Session(packer)) => self.on_session_expiry(packer, io),
            _ => {}
        }
        // A new order, a commit or a rebalance can each give a waiting packer a record.
        self.answer_polls(settings, io);
    }

    /// Starts every member's session, because timers do not survive a crash.
    fn on_boot(&self, settings: &MessageQueue, io: &mut Io<'_>) {
        for member in self.members.iter() {
            io.arm(Timer::Session(*member), settings.session);
        }
    }

    fn on_order(&mut self, order: Order, io: &mut Io<'_>) {
        // A lower number is a duplicate. A higher one has overtaken an earlier order, and would
        // break the log's sequence. It stays unconfirmed, so the shop sends it again.
        if order.number == self.appended() + 1 {
            self.append(order, io);
        }
        io.line(Line::SendStored);
        io.send(SHOP, Message::Stored(self.appended()));
    }

    fn append(&mut self, order: Order, io: &mut Io<'_>) {
        let key = if io.line(Line::ByKey) { order.customer as u32 } else { order.number - 1 };
        let partition = key % self.partitions.len() as u32;
        self.partitions[partition as usize].log.push(order);
        io.note(Note::Appended(order, partition));
    }

    fn on_request(
        &mut self,
        settings: &MessageQueue,
        packer: PackerId,
        message: Message,
        io: &mut Io<'_>,
    ) {
        match message {
            Message::Poll { turn } if self.is_current(packer, turn) => {
                self.on_poll(packer, turn, io)
            }
            Message::Commit { turn, position, is_dead } if self.is_current(packer, turn) => {
                let dead_letter = is_dead.then(|| self.order_at(position));
                self.on_commit(settings, packer, turn, position, dead_letter, io);
            }
            // A heartbeat or a late request only shows that the packer is alive.
            _ => {}
        }
        // A packer that was removed has no session to renew. Only a poll lets it rejoin.
        if self.members.contains(&packer) {
            io.arm(Timer::Session(packer), settings.session);
        }
    }

    /// Whether no later turn of `packer` is known. A late Commit could move an offset back, and a
    /// late Poll would replace the one that waits. The same turn is accepted again, because a Poll,
    /// its Commit and their resends all share it.
    fn is_current(&self, packer: PackerId, turn: u32) -> bool {
        self.turns.get(&packer).is_none_or(|latest| turn >= *latest)
    }

    /// Keeps the poll until `answer_polls` has a record for it.
    fn on_poll(&mut self, packer: PackerId, turn: u32, io: &mut Io<'_>) {
        io.line(Line::OnPoll);
        self.turns.insert(packer, turn);
        self.polls.insert(packer, turn);
        let is_new_member = self.members.insert(packer);
        if is_new_member {
            io.line(Line::Join);
            self.rebalance(packer, Cause::Joined, io);
        }
    }

    fn on_commit(
        &mut self,
        settings: &MessageQueue,
        packer: PackerId,
        turn: u32,
        position: Position,
        dead_letter: Option<Order>,
        io: &mut Io<'_>,
    ) {
        self.turns.insert(packer, turn);
        // A replaced packer may still be running, and its commit could undo the new owner's.
        let is_accepted = !self.is_fenced(packer, position, io);
        if is_accepted {
            self.commit(position, dead_letter, io);
        }
        io.line(Line::SendResult);
        io.send(settings.node_of(packer), Message::Result { turn, is_accepted });
    }

    fn on_session_expiry(&mut self, packer: PackerId, io: &mut Io<'_>) {
        if io.line(Line::Rebalance) {
            self.members.remove(&packer);
            self.polls.remove(&packer);
            self.rebalance(packer, Cause::Silent, io);
        }
    }

    fn order_at(&self, position: Position) -> Order {
        self.partitions[position.partition as usize].log[position.offset as usize]
    }

    /// Whether the partition has changed its owner since the packer got the record.
    fn is_fenced(&self, packer: PackerId, position: Position, io: &mut Io<'_>) -> bool {
        let (generation, since) =
            (position.generation, self.partitions[position.partition as usize].since);
        let is_fenced = generation < since && io.line(Line::Fence);
        if is_fenced {
            io.note(Note::Rejected { packer, generation, since });
        }
        is_fenced
    }

    /// Moves the offset past `position`. A resent Commit adds no second dead letter or note.
    fn commit(&mut self, position: Position, dead_letter: Option<Order>, io: &mut Io<'_>) {
        if let Some(order) = dead_letter.filter(|order| !self.dead_letters.contains(order)) {
            io.line(Line::AddDeadLetter);
            self.dead_letters.push(order);
            io.note(Note::DeadLettered(order));
        }
        io.line(Line::SetOffset);
        let (partition, to) = (position.partition, position.offset + 1);
        let from = std::mem::replace(&mut self.partitions[partition as usize].offset, to);
        if from != to {
            io.note(Note::Committed { partition, from, to });
        }
    }

    /// Sends each waiting packer its next record. A poll without one keeps waiting.
    fn answer_polls(&mut self, settings: &MessageQueue, io: &mut Io<'_>) {
        for (packer, turn) in std::mem::take(&mut self.polls) {
            if let Some((order, position)) = self.next_record(packer) {
                io.line(Line::SendRecord);
                io.send(settings.node_of(packer), Message::Record { turn, position, order });
            } else {
                self.polls.insert(packer, turn);
            }
        }
    }

    /// Returns the oldest record that is next in one of the partitions of `packer`.
    fn next_record(&self, packer: PackerId) -> Option<(Order, Position)> {
        let owned = (0..).zip(&self.partitions).filter(|(_, it)| it.owner == Some(packer));
        let next = owned.filter_map(|(index, it)| Some((*it.backlog().first()?, index, it.offset)));
        let (order, partition, offset) = next.min()?;
        Some((order, Position { partition, offset, generation: self.generation }))
    }

    /// Starts a new generation, and moves as few partitions as an even spread needs.
    fn rebalance(&mut self, packer: PackerId, cause: Cause, io: &mut Io<'_>) {
        io.line(Line::Assign);
        self.generation += 1;
        for index in 0..self.partitions.len() {
            if self.partitions[index].owner.is_some_and(|owner| !self.members.contains(&owner)) {
                self.assign(index, None);
            }
        }
        io.note(Note::Rebalanced { packer, cause, generation: self.generation });
        while let Some((index, owner)) = self.next_move() {
            self.assign(index, Some(owner));
        }
    }

    fn assign(&mut self, index: usize, owner: Option<PackerId>) {
        self.partitions[index].owner = owner;
        self.partitions[index].since = self.generation;
    }

    /// Returns a partition that must move, and its new owner. Ties choose the lowest number.
    fn next_move(&self) -> Option<(usize, PackerId)> {
        let idlest = *self.members.iter().min_by_key(|it| self.load(**it))?;
        let busiest = *self.members.iter().min_by_key(|it| Reverse(self.load(**it)))?;
        // With a difference of one, a move would only swap the two loads.
        let is_uneven = self.load(busiest) >= self.load(idlest) + 2;
        let owned_by = |owner| self.partitions.iter().position(|it| it.owner == owner);
        let index = owned_by(None).or_else(|| owned_by(Some(busiest)).filter(|_| is_uneven))?;
        Some((index, idlest))
    }
}
