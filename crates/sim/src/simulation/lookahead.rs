//! The lookahead that keeps a run from ending while it can still make progress, and its bounds.
//!
//! Background activity never stops, so a run has to be cut off at some point. If a guarantee that
//! is checked at the end would be violated there, a copy of the simulation runs on. If the copy
//! repairs the violation, the real run continues up to that moment. Otherwise it ends as planned,
//! so a run that is stuck does not fill up with useless retries.
//!
//! The lookahead counts in *rounds*. A round ends once every event that was pending at its start
//! has happened, so it includes the slowest timer and the most delayed message.

use super::Simulation;
use crate::protocol::{GuaranteeCheck, Protocol, When};
use crate::time::Time;

const EVENTS_MAX: u32 = 20_000;
const ROUNDS_MAX: u32 = 400;
/// Number of rounds without a change of any node's state after which the cluster is stuck. A timer,
/// a request and a reply can take one round each.
const IDLE_ROUNDS: u32 = 4;
/// Like `IDLE_ROUNDS`, if random losses or choices may be the reason why nothing changes.
const IDLE_ROUNDS_BY_CHANCE: u32 = 100;

impl<P: Protocol> Simulation<'_, P> {
    /// Lets the run outlast `Limits::settle` if that repairs a violation or lets a fault play out,
    /// and otherwise end as soon as `Protocol::settle_time_if_stuck` allows.
    pub fn enable_lookahead(&mut self) {
        self.runs_until_stuck = true;
    }

    /// Returns the number of steps after which the run would have ended, if it was extended.
    pub fn steps_before_extension(&self) -> Option<u32> {
        self.extended_after
    }

    /// Returns the number of events that were simulated, including those of the lookahead.
    pub fn simulated_events(&self) -> u64 {
        u64::from(self.steps) + self.events_ahead
    }

    /// Postpones the end of the run if that leaves fewer guarantees violated. `next` is the time of
    /// the next event. Returns whether the run continues.
    pub(super) fn extend(&mut self, next: Time) -> bool {
        let horizon = if self.runs_until_stuck {
            self.limits.time
        } else {
            self.limits.time.min(self.last_intervention.after(self.limits.settle))
        };
        let Some(time) = (next <= horizon).then(|| self.recovery_time(horizon)).flatten() else {
            return false;
        };
        self.extend_to(time);
        true
    }

    pub(super) fn extend_to(&mut self, time: Time) {
        self.extended_until = time;
        self.extended_after.get_or_insert(self.steps);
    }

    /// Returns the first time up to `horizon` at which fewer guarantees are violated than now.
    fn recovery_time(&mut self, horizon: Time) -> Option<Time> {
        let protocol = self.protocol;
        let with_status = |guarantee: GuaranteeCheck<P>| {
            let is_violated = (guarantee.holds)(protocol, &self.world).is_err();
            (guarantee, is_violated)
        };
        let watched: Vec<(GuaranteeCheck<P>, bool)> = (protocol.guarantee_checks().into_iter())
            .filter(|it| it.when == When::Finally && protocol.may_recover_late(it.name))
            .map(with_status)
            .collect();
        let violations = watched.iter().filter(|(_, is_violated)| *is_violated).count();
        if violations == 0 {
            return None;
        }
        let mut fork = self.fork();
        let time = fork.run_until(horizon, |future| {
            // A violation that can merely no longer be judged has not been repaired.
            let is_open = |(guarantee, was_violated): &&(GuaranteeCheck<P>, bool)| {
                (guarantee.holds)(protocol, &future.world).is_err()
                    || *was_violated && (guarantee.check_limit)(protocol, &future.world).is_err()
            };
            watched.iter().filter(is_open).count() < violations
        });
        self.events_ahead += u64::from(fork.steps - self.steps);
        time
    }

    /// Runs until `is_reached`, and returns that time. Returns `None` if the cluster is stuck, or
    /// if `horizon` or a bound of the lookahead comes first.
    fn run_until(&mut self, horizon: Time, is_reached: impl Fn(&Self) -> bool) -> Option<Time> {
        let (mut events, mut idle_rounds) = (0, 0);
        let mut is_random = self.network.loss_ppm > 0;
        for _ in 0..ROUNDS_MAX {
            let round_end = self.queue.last_due()?;
            let (before, faults_before) = (self.world.clone(), self.pending_faults.len());
            while self.queue.first()?.0.0 <= round_end {
                let (key, item) = self.queue.pop()?;
                events += 1;
                if key.0 > horizon || events > EVENTS_MAX {
                    return None;
                }
                self.now = key.0;
                let Some(step) = self.dispatch(item) else { continue };
                is_random |= !step.applied.rolls.is_empty();
                if step.may_have_changed_world() && is_reached(self) {
                    return Some(self.now);
                }
            }
            // A message fault that has been used up no longer stands in the way of a retry.
            let is_idle =
                self.pending_faults.len() == faults_before && self.world.nodes().eq(before.nodes());
            idle_rounds = if is_idle { idle_rounds + 1 } else { 0 };
            if idle_rounds >= if is_random { IDLE_ROUNDS_BY_CHANCE } else { IDLE_ROUNDS } {
                return None;
            }
        }
        None
    }
}
