//! The delivery of simulated messages. The network delays, loses and duplicates them at random. A
//! partition or a crashed receiver also loses them. The user can drop, hold, deliver, delay or
//! duplicate any message.

use super::{Item, Key, SameTimePriority, Simulation, Step};
use crate::fault::{AppliedMessageFault, MessageFault, MessageName};
use crate::protocol::Protocol;
use crate::random::{Random, StreamPurpose, uniform_below};
use crate::time::{NodeId, Span, Time};
use crate::world::{AppliedEvent, Event, Outcome};

/// The reason why a message was lost.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum LossReason {
    /// Random network loss.
    Random,
    /// Its link was cut when it was sent or when it would have arrived.
    LinkCut,
    /// Its receiver was down.
    ReceiverDown,
    /// A user dropped it.
    Dropped,
}

/// A message's delivery status.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum DeliveryStatus {
    /// In flight, and due at this time.
    DueAt(Time),
    /// Held by a user.
    Held,
    /// Queued at a paused node.
    QueuedAtPausedNode,
    /// Delivered in the step with this index.
    Arrived(u32),
    /// Lost in the step with this index, for this reason.
    Lost(u32, LossReason),
}

impl DeliveryStatus {
    /// Whether the message has neither arrived nor been lost.
    pub fn is_in_flight(self) -> bool {
        !matches!(self, DeliveryStatus::Arrived(_) | DeliveryStatus::Lost(..))
    }
}

/// A sent message, or one duplicate of it, with its delivery status.
#[derive(Clone, Debug)]
pub struct Envelope<P: Protocol> {
    /// The message's identifier. A duplicate shares it with the original.
    pub name: MessageName,
    /// The payload.
    pub message: P::Message,
    /// The step that sent it.
    pub sent_in_step: u32,
    /// The time at which it was sent.
    pub sent_at: Time,
    /// The time at which a user first held it.
    pub first_held_at: Option<Time>,
    /// For a duplicate, the index of the original.
    pub copy_of: Option<u32>,
    /// The delivery status.
    pub status: DeliveryStatus,
    /// Set if the message is already bound to be lost. The loss happens when the message is due.
    pub(super) pending_loss: Option<LossReason>,
    /// The key of the message's delivery in the event queue, while one is scheduled.
    pub(super) key: Option<Key>,
}

impl<P: Protocol> Simulation<'_, P> {
    pub(super) fn send(
        &mut self,
        from: NodeId,
        to: NodeId,
        message: &P::Message,
        sent: &mut Vec<u32>,
    ) {
        let ordinal = self.ordinals.entry((from, to)).or_insert(0);
        *ordinal += 1;
        let name = MessageName { from, to, ordinal: *ordinal };
        let key = [u64::from(from.0), u64::from(to.0), u64::from(name.ordinal)];
        let mut rng = Random::stream(self.seed, StreamPurpose::Message, key);
        let is_lost = uniform_below(&mut rng, 1_000_000) < u64::from(self.network.loss_ppm);
        let is_duplicated =
            uniform_below(&mut rng, 1_000_000) < u64::from(self.network.duplication_ppm);
        let delay = self.network.delay_for_class(self.protocol.delay_class(message));
        let latency = delay.draw(&mut rng);
        let duplicate_latency = is_duplicated.then(|| delay.draw(&mut rng));
        let cut = !self.world.is_link_intact(from, to);
        let pending_loss =
            if cut { Some(LossReason::LinkCut) } else { is_lost.then_some(LossReason::Random) };
        let id = self.envelopes.len() as u32;
        self.envelopes.push(Envelope {
            name,
            message: message.clone(),
            sent_in_step: self.steps,
            sent_at: self.now,
            first_held_at: None,
            copy_of: None,
            status: DeliveryStatus::Held,
            pending_loss,
            key: None,
        });
        sent.push(id);
        self.schedule_delivery(id, self.now.after(latency));
        if let Some(duplicate_latency) = duplicate_latency {
            let copy = self.copy(id);
            self.envelopes[copy as usize].pending_loss = cut.then_some(LossReason::LinkCut);
            self.schedule_delivery(copy, self.now.after(duplicate_latency));
            sent.push(copy);
        }
        let default_faults =
            if self.holds_new_messages { vec![MessageFault::Hold] } else { Vec::new() };
        for message_fault in self.pending_faults.remove(&name).unwrap_or(default_faults) {
            if message_fault == MessageFault::Drop {
                self.envelopes[id as usize].pending_loss = Some(LossReason::Dropped);
                self.record_disturbance(id, message_fault);
            } else {
                sent.extend(self.apply_fault_to_copy(id, message_fault));
            }
        }
    }

    pub(super) fn arrive(&mut self, id: u32) -> Step<P> {
        let envelope = &self.envelopes[id as usize];
        let MessageName { from, to, .. } = envelope.name;
        let (cause, pending_loss) = (Some(envelope.sent_in_step), envelope.pending_loss);
        let event = Event::Deliver { from, to, message: envelope.message.clone() };
        let (applied, loss) = match pending_loss {
            Some(loss) => (lost(loss), Some(loss)),
            None if !self.world.is_link_intact(from, to) => {
                (lost(LossReason::LinkCut), Some(LossReason::LinkCut))
            }
            None => {
                let applied = self.apply(&event, to);
                let down =
                    matches!(applied.outcome, Outcome::Lost(_)).then_some(LossReason::ReceiverDown);
                (applied, down)
            }
        };
        let envelope = &mut self.envelopes[id as usize];
        envelope.key = None;
        envelope.status = match loss {
            Some(loss) => DeliveryStatus::Lost(self.steps, loss),
            None => DeliveryStatus::Arrived(self.steps),
        };
        self.finish(Some(event), Some(id), cause, None, applied)
    }

    /// Returns the index of the first message with this name, which is the original.
    pub(super) fn find(&self, name: MessageName) -> Option<u32> {
        let at = self.envelopes.iter().position(|envelope| envelope.name == name)?;
        u32::try_from(at).ok()
    }

    /// Applies a message fault, or stores it if the message has not been sent yet. Returns the
    /// outcome, and the indices of any duplicates that the fault created.
    pub(super) fn apply_message_fault(
        &mut self,
        name: MessageName,
        message_fault: MessageFault,
    ) -> (Outcome, Vec<u32>) {
        let sent = self.ordinals.get(&(name.from, name.to)).copied().unwrap_or(0);
        if name.ordinal > sent {
            self.pending_faults.entry(name).or_default().push(message_fault);
            return (Outcome::TookEffect, Vec::new());
        }
        let is_pending = |envelope: &Envelope<P>| {
            envelope.name == name
                && matches!(envelope.status, DeliveryStatus::DueAt(_) | DeliveryStatus::Held)
        };
        let ids: Vec<u32> =
            (0..).zip(&self.envelopes).filter(|(_, f)| is_pending(f)).map(|(id, _)| id).collect();
        if ids.is_empty() {
            return (Outcome::NoEffect("it is no longer on its way"), Vec::new());
        }
        // A fault normally applies to every copy of the message, but `Duplicate` applies to only
        // one. Otherwise each such fault would double the copies, and twenty of them would create a
        // million messages.
        let limit = if message_fault == MessageFault::Duplicate { 1 } else { ids.len() };
        let copies = ids
            .into_iter()
            .take(limit)
            .filter_map(|id| self.apply_fault_to_copy(id, message_fault))
            .collect();
        (Outcome::TookEffect, copies)
    }

    /// Applies the fault `message_fault` to the in-flight message with index `id`. Returns the
    /// index of the duplicate, if it makes one.
    pub(super) fn apply_fault_to_copy(
        &mut self,
        id: u32,
        message_fault: MessageFault,
    ) -> Option<u32> {
        let now = self.now;
        let old = self.envelopes[id as usize].clone();
        if message_fault != MessageFault::Duplicate
            && let Some(key) = self.envelopes[id as usize].key.take()
        {
            self.queue.remove(&key);
        }
        match message_fault {
            MessageFault::Drop => {
                self.envelopes[id as usize].status =
                    DeliveryStatus::Lost(self.steps, LossReason::Dropped);
            }
            MessageFault::Hold => {
                let envelope = &mut self.envelopes[id as usize];
                envelope.status = DeliveryStatus::Held;
                envelope.first_held_at.get_or_insert(now);
            }
            MessageFault::Deliver => self.redeliver(id, now),
            MessageFault::Delay(span) => self.redeliver(id, now.after(span)),
            MessageFault::Duplicate => {
                let latency = match old.status {
                    DeliveryStatus::DueAt(due) => due.since(old.sent_at),
                    _ => Span(0),
                };
                let copy = self.copy(id);
                self.envelopes[copy as usize].sent_at = now;
                self.envelopes[copy as usize].sent_in_step = self.steps;
                self.schedule_delivery(copy, now.after(latency));
                self.record_disturbance(copy, message_fault);
                return Some(copy);
            }
        }
        self.record_disturbance(id, message_fault);
        None
    }

    /// Tells the history that `fault` has changed or created the message with index `id`.
    fn record_disturbance(&mut self, id: u32, fault: MessageFault) {
        let envelope = &self.envelopes[id as usize];
        let sent_at = self.envelopes[envelope.copy_of.unwrap_or(id) as usize].sent_at;
        let arrives_at = match envelope.status {
            DeliveryStatus::DueAt(arrives_at) if fault != MessageFault::Drop => Some(arrives_at),
            _ => None,
        };
        let disturbance = AppliedMessageFault { name: envelope.name, fault, sent_at, arrives_at };
        self.world.record_message_fault(self.now, &disturbance);
        self.disturbances.push((self.steps, disturbance));
    }

    /// Reschedules a message at the user's request. If random loss was going to drop the message,
    /// it now arrives.
    pub(super) fn redeliver(&mut self, id: u32, due: Time) {
        let pending_loss = &mut self.envelopes[id as usize].pending_loss;
        *pending_loss = pending_loss.filter(|loss| *loss != LossReason::Random);
        self.schedule_delivery(id, due);
    }

    pub(super) fn copy(&mut self, id: u32) -> u32 {
        let mut copy = self.envelopes[id as usize].clone();
        copy.copy_of = Some(copy.copy_of.unwrap_or(id));
        copy.key = None;
        copy.first_held_at = None;
        self.envelopes.push(copy);
        self.envelopes.len() as u32 - 1
    }

    pub(super) fn schedule_delivery(&mut self, id: u32, due: Time) {
        let key = self.schedule(due, SameTimePriority::Protocol, Item::Message(id));
        let envelope = &mut self.envelopes[id as usize];
        envelope.status = DeliveryStatus::DueAt(due);
        envelope.key = Some(key);
    }
}

fn lost<P: Protocol>(loss: LossReason) -> AppliedEvent<P> {
    let why = match loss {
        LossReason::Random => "lost on the way",
        LossReason::LinkCut => "the connection is cut",
        LossReason::ReceiverDown => "the node is down",
        LossReason::Dropped => "dropped by hand",
    };
    AppliedEvent::without_effects(Outcome::Lost(why))
}
