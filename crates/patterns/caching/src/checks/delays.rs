//! Remembers which messages an intervention has delayed, so that the scene can mark them.

use sim::Time;
use sim::fault::{AppliedMessageFault, MessageFault, MessageName};

/// The delays that were not over at the latest message fault.
#[derive(Clone, Debug, Default)]
pub(crate) struct Delays(Vec<AppliedMessageFault>);

impl Delays {
    pub(crate) fn record(&mut self, now: Time, disturbance: &AppliedMessageFault) {
        self.0.retain(|delay| delay.arrives_at >= Some(now));
        if matches!(disturbance.fault, MessageFault::Delay(_)) {
            self.0.push(*disturbance);
        }
    }

    pub(crate) fn contains(&self, name: MessageName) -> bool {
        self.0.iter().any(|delay| delay.name == name)
    }
}
