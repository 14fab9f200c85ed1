//! Describes the network: the delay distributions of calm, slow and jittery connections, including
//! the shape of the Pareto tail. Also decides which nodes are connected.

use super::message;
use crate::{Detector, FailureDetector, Latency};
use sim::{Delay, NodeId, Span};

impl FailureDetector {
    /// Returns the delay distributions ("legs") of calm, slow and jittery connections.
    /// `LinkQuality::leg` gives the index into this list.
    pub(crate) fn legs(&self) -> Vec<Delay> {
        let FailureDetector { latency, delay, slow, jitter, .. } = *self;
        let calm = match latency {
            Latency::Constant => Delay::Constant(delay),
            Latency::Uniform => Delay::Uniform(Span(delay.0 / 2), Span(delay.0 * 3 / 2)),
            Latency::Exponential => Delay::Exponential(delay),
            // The mean of a Pareto distribution is α / (α − 1) times its minimum, here 3 times.
            Latency::Pareto => Delay::Pareto { least: Span(delay.0 / 3), alpha: 1.5 },
        };
        // A jittery connection adds exponential jitter to a constant `delay` rather than to the
        // calm distribution, so that each message needs only one random draw.
        let jittery = Delay::Shifted(delay, Box::new(Delay::Exponential(jitter)));
        vec![calm.clone(), Delay::Shifted(slow, Box::new(calm)), jittery]
    }

    /// Returns whether two nodes talk to each other. The monitor talks to every node but the
    /// standby, the gateway to the standby, and the orchestrator to the services. SWIM members all
    /// talk to each other.
    pub(crate) fn is_linked(&self, a: NodeId, b: NodeId) -> bool {
        let (first, second) = (a.min(b), a.max(b));
        match (self.detector, first) {
            (Detector::Swim, _) => true,
            (_, message::MONITOR) => second != message::STANDBY,
            (_, message::GATEWAY) => second == message::STANDBY,
            (_, message::ORCHESTRATOR) => second.0 >= message::FIRST,
            _ => false,
        }
    }
}
