//! Schedules a node's timers and fsyncs. A change of the node's clock reschedules its timers, a
//! change of disk speed reschedules its fsyncs, and a crash cancels both. While a node is paused,
//! its events wait in a backlog.

use super::{ArmedTimer, DeliveryStatus, Item, PendingFsync, SameTimePriority, Simulation};
use crate::protocol::Protocol;
use crate::random::{StreamPurpose, uniform_below};
use crate::time::{LocalTime, NodeId, Span};

impl<P: Protocol> Simulation<'_, P> {
    pub(super) fn arm(&mut self, node: NodeId, timer: P::Timer, least: Span, most: Span) {
        self.disarm(node, timer);
        let mut wait = least;
        if most > least {
            let mut rng = self.draw(StreamPurpose::Timer, node);
            wait = Span(least.0 + uniform_below(&mut rng, most.0 - least.0 + 1));
        }
        let clock = &self.world.slot(node).clock;
        let deadline = LocalTime(clock.monotonic(self.now).0.saturating_add_unsigned(wait.0));
        let at = clock.true_time_of_monotonic(deadline, self.now);
        let key = Some(self.schedule(at, SameTimePriority::Protocol, Item::Timer { node, timer }));
        let armed = ArmedTimer { key, start: self.now, deadline, cause: self.steps };
        self.timers.insert((node, timer), armed);
    }

    pub(super) fn disarm(&mut self, node: NodeId, timer: P::Timer) {
        if let Some(ArmedTimer { key: Some(key), .. }) = self.timers.remove(&(node, timer)) {
            self.queue.remove(&key);
        }
    }

    pub(super) fn defer(&mut self, node: NodeId, item: Item<P>) {
        match &item {
            Item::Message(id) => {
                let envelope = &mut self.envelopes[*id as usize];
                envelope.status = DeliveryStatus::QueuedAtPausedNode;
                envelope.key = None;
            }
            Item::Timer { node, timer } => {
                self.timers.get_mut(&(*node, *timer)).expect("the timer is armed").key = None;
            }
            Item::Fsync(_) | Item::Intervention { .. } => {}
        }
        self.backlogs[node.index()].push(item);
    }

    pub(super) fn cancel_pending(&mut self, node: NodeId) {
        let timers: Vec<P::Timer> =
            self.timers.keys().filter(|key| key.0 == node).map(|key| key.1).collect();
        for timer in timers {
            self.disarm(node, timer);
        }
        self.take_writes(node);
        self.requeue_backlog(node);
    }

    /// Moves the events that were deferred while `node` was paused back into the event queue, at
    /// the current time and in their original order.
    pub(super) fn requeue_backlog(&mut self, node: NodeId) {
        for item in std::mem::take(&mut self.backlogs[node.index()]) {
            let alive = self.world.is_up(node);
            match &item {
                Item::Timer { timer, .. } if !self.timers.contains_key(&(node, *timer)) => continue,
                Item::Fsync(_) if !alive => continue,
                _ => {}
            }
            let key = self.schedule(self.now, SameTimePriority::Protocol, item.clone());
            match item {
                Item::Message(id) => {
                    let envelope = &mut self.envelopes[id as usize];
                    envelope.status = DeliveryStatus::DueAt(self.now);
                    envelope.key = Some(key);
                }
                Item::Timer { timer, .. } => {
                    self.timers.get_mut(&(node, timer)).expect("the timer is armed").key =
                        Some(key);
                }
                Item::Fsync(_) | Item::Intervention { .. } => {}
            }
        }
    }

    pub(super) fn request_fsync(&mut self, node: NodeId, token: u64) {
        // Draw a latency even if a disk fault overrides it, so that the fault does not change the
        // node's later random draws.
        let mut rng = self.draw(StreamPurpose::Fsync, node);
        let default_latency = self.network.force.draw(&mut rng);
        let write =
            PendingFsync { node, token, cause: self.steps, requested: self.now, default_latency };
        self.schedule_write(write);
    }

    fn schedule_write(&mut self, write: PendingFsync) {
        let latency = self.world.slot(write.node).fsync_latency.unwrap_or(write.default_latency);
        let at = write.requested.after(latency).max(self.now);
        self.schedule(at, SameTimePriority::Protocol, Item::Fsync(write));
    }

    /// Removes a node's pending writes from the queue and returns them, oldest first.
    fn take_writes(&mut self, node: NodeId) -> Vec<Item<P>> {
        self.queue.take(|item| matches!(item, Item::Fsync(write) if write.node == node))
    }

    /// Reschedules a node's pending writes after its disk latency has changed.
    pub(super) fn reschedule_writes(&mut self, node: NodeId) {
        for item in self.take_writes(node) {
            let Item::Fsync(write) = item else {
                unreachable!("`take_writes` returns only fsyncs")
            };
            self.schedule_write(write);
        }
    }

    /// Reschedules a node's timers after its clock has changed. Their deadlines are in monotonic
    /// local time.
    pub(super) fn reschedule_timers(&mut self, node: NodeId) {
        let timers: Vec<P::Timer> = self
            .timers
            .iter()
            .filter(|(key, armed)| key.0 == node && armed.key.is_some())
            .map(|(key, _)| key.1)
            .collect();
        for timer in timers {
            let armed = self.timers[&(node, timer)].clone();
            self.queue.remove(&armed.key.expect("the timer is queued"));
            let at = self.world.slot(node).clock.true_time_of_monotonic(armed.deadline, self.now);
            let key = self.schedule(at, SameTimePriority::Protocol, Item::Timer { node, timer });
            self.timers.insert((node, timer), ArmedTimer { key: Some(key), ..armed });
        }
    }
}
