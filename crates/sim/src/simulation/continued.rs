//! Runs whose end follows a clock. The caller advances such a run up to a time of its choice, and
//! can copy it to look ahead. It goes on even if nothing happens.

use super::{RunEndReason, Simulation, Step};
use crate::protocol::Protocol;
use crate::time::Time;

impl<P: Protocol> Simulation<'_, P> {
    /// Executes the next step if it is due by `until`. Fails only if a limit is reached.
    pub fn step_until(&mut self, until: Time) -> Result<Option<Step<P>>, RunEndReason> {
        if self.steps == 0 {
            return self.step().map(Some);
        }
        while self.queue.first().is_some_and(|(key, _)| key.0 <= until) {
            self.check_limits()?;
            let Some((key, item)) = self.queue.pop() else { break };
            self.now = key.0;
            if let Some(step) = self.dispatch(item) {
                return Ok(Some(step));
            }
        }
        Ok(None)
    }

    /// Returns an independent copy of the simulation.
    pub fn fork(&self) -> Self {
        Simulation {
            network: self.network.clone(),
            world: self.world.clone(),
            queue: self.queue.clone(),
            timers: self.timers.clone(),
            envelopes: self.envelopes.clone(),
            ordinals: self.ordinals.clone(),
            pending_faults: self.pending_faults.clone(),
            disturbances: self.disturbances.clone(),
            backlogs: self.backlogs.clone(),
            node_rngs: self.node_rngs.clone(),
            draws: self.draws.clone(),
            ..*self
        }
    }
}
