//! Decides when a run ends although background activity, such as heartbeats, is still pending.
//!
//! Such a run has settled once the protocol's settling time has passed since the last intervention.
//! The lab's runs also wait for faults that take effect after their intervention: a timed pause, a
//! delayed message, a fault of a message that is sent later, and a crash in mid-step. They do not
//! wait for retries that a lasting fault blocks.

use super::{Item, Key, Simulation};
use crate::protocol::{PendingActivity, Protocol};
use crate::sorted::SortedMap;
use crate::time::{NodeId, Span, Time};

/// A run waits for a delayed message only if it would arrive within about this many events. A
/// longer delay counts as holding the message, so that it does not use up the event limit.
const EVENTS_UNTIL_ARRIVAL_MAX: u128 = 10_000;

impl<P: Protocol> Simulation<'_, P> {
    /// Whether the settled run ended although retries were pending, because they were blocked.
    pub fn has_blocked_retries(&self) -> bool {
        self.queue.items().any(|item| match item {
            Item::Timer { timer, .. } => {
                !self.protocol.is_background(PendingActivity::Timer(timer))
            }
            _ => false,
        })
    }

    /// Whether the run ends before its next event, which has `key` in the queue.
    pub(super) fn has_settled(&mut self, key: Key) -> bool {
        if !self.queue.get(&key).is_some_and(|item| self.is_background(item)) {
            return false;
        }
        let next = key.0;
        if next <= self.last_intervention.after(self.settling_time()).max(self.extended_until) {
            return false;
        }
        if !self.queue.items().all(|item| self.is_background(item)) {
            return false;
        }
        !self.extend(next) && !self.wait_for_faults(next)
    }

    fn is_background(&self, item: &Item<P>) -> bool {
        match item {
            Item::Timer { node, timer } if self.runs_until_stuck => {
                self.protocol.is_background_now(&self.world, *node, timer)
            }
            Item::Timer { timer, .. } => self.protocol.is_background(PendingActivity::Timer(timer)),
            Item::Message(id) => {
                let message = &self.envelopes[*id as usize].message;
                self.protocol.is_background(PendingActivity::Message(message))
            }
            Item::Fsync(_) | Item::Intervention { .. } => false,
        }
    }

    /// Notes how long the run must go on after `timer`, which is about to fire.
    pub(super) fn expect_aftermath(&mut self, node: NodeId, timer: &P::Timer) {
        if let Some(span) = self.protocol.run_time_after_timer(&self.world, node, timer) {
            self.aftermath_until = self.aftermath_until.max(self.now.after(span));
        }
    }

    fn settling_time(&self) -> Span {
        let rest = if self.runs_until_stuck { P::settle_time_if_stuck } else { P::settle_time };
        let wait = rest(self.protocol, &self.world).unwrap_or(self.limits.settle);
        wait.min(self.limits.settle)
    }

    /// Postpones the end if a fault took effect too late to play out. Returns whether the run
    /// continues.
    fn wait_for_faults(&mut self, next: Time) -> bool {
        // While every new message is held, there is no last fault to wait for.
        if !self.runs_until_stuck || self.holds_new_messages {
            return false;
        }
        let wait = self.settling_time();
        let effect = self.last_effect(next);
        let mut until = self.aftermath_until;
        // Settling times are generous, so an effect in the first half needs no more time.
        if effect > self.last_intervention.after(Span(wait.0 / 2)) {
            until = until.max(effect.after(wait));
        }
        if next > until {
            return false;
        }
        self.extend_to(until);
        true
    }

    /// Returns the last time at which a message fault or a crash in mid-step takes effect.
    fn last_effect(&self, next: Time) -> Time {
        // A later fault of the same message replaces the earlier one.
        let mut effects = SortedMap::new();
        for (_, disturbance) in &self.disturbances {
            effects.insert(disturbance.name, disturbance.arrives_at.unwrap_or(disturbance.sent_at));
        }
        let is_in_reach = |time: &Time| {
            let expected_events = u128::from(self.steps) * u128::from(time.0) / u128::from(next.0);
            *time <= next || expected_events <= EVENTS_UNTIL_ARRIVAL_MAX
        };
        effects.values().copied().filter(is_in_reach).fold(self.last_mid_step_crash, Time::max)
    }
}
