//! A run's metrics, which each pattern defines, and its costs, which all patterns share, such as
//! "messages sent" and "messages per operation". `number_format.rs` formats their values.

pub use super::number_format::{format_number, format_rounded};
use crate::run::verdict::Verdict;
use serde::Serialize;
use sim::OpId;
use sim::simulation::RunEndReason;

/// One measurement of a run.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Metric {
    /// The name in JSON, with the unit last: `write_latency_ms`.
    pub name: &'static str,
    /// The label on the page.
    pub label: &'static str,
    /// The value, or `None` if the run has none, for example because nothing was read.
    pub value: Option<f64>,
}

impl Metric {
    /// Creates a metric.
    pub fn new(name: &'static str, label: &'static str, value: Option<f64>) -> Metric {
        Metric { name, label, value }
    }
}

/// The results of a run that was measured without recording a trace.
#[derive(Clone, Debug)]
pub struct RunMeasurements {
    /// The pattern's metrics.
    pub metrics: Vec<Metric>,
    /// One verdict for each guarantee.
    pub verdicts: Vec<Verdict>,
    /// The reason that the run ended.
    pub end: RunEndReason,
}

/// The theoretical mean of a metric over many seeds.
#[derive(Clone, Debug, PartialEq)]
pub struct TheoreticalMean {
    /// The metric's name.
    pub metric: &'static str,
    /// The expected mean.
    pub mean: f64,
    /// The derivation or source, in a few words.
    pub derivation: &'static str,
}

/// The start or the end of a client operation.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Milestone {
    /// The operation starts. The step that reports this counts as the client's request.
    Begins(OpId),
    /// The operation ends, either successfully or with a final refusal.
    Completes(OpId),
}

/// The costs of a run.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Costs {
    /// Number of messages sent, excluding duplicates made by the network.
    pub messages: u64,
    /// Number of messages and duplicates that were lost.
    pub lost: u64,
    /// Number of bytes sent, according to the pattern's nominal field sizes.
    pub bytes: u64,
    /// Number of fsyncs requested.
    pub forced_writes: u64,
    /// Number of completed operations ([`Milestone::Completes`]).
    pub operations: u64,
    /// Total message delays of all operations. An operation has one delay for each message on the
    /// causal chain from its request to its completion. Waiting for a timer does not count as a
    /// message delay.
    pub message_delays: u64,
}

impl Costs {
    /// Returns every cost with its label. The per-operation costs are `None` if no operation
    /// completed.
    pub fn figures(&self) -> [(&'static str, Option<f64>); 7] {
        let per_operation =
            |total: u64| (self.operations > 0).then(|| total as f64 / self.operations as f64);
        [
            ("messages sent", Some(self.messages as f64)),
            ("messages lost", Some(self.lost as f64)),
            ("bytes sent", Some(self.bytes as f64)),
            ("forced writes", Some(self.forced_writes as f64)),
            ("operations completed", Some(self.operations as f64)),
            ("messages per operation", per_operation(self.messages)),
            ("message delays per operation", per_operation(self.message_delays)),
        ]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn per_operation_costs_need_a_completed_operation() {
        let costs = Costs { messages: 30, operations: 4, message_delays: 8, ..Costs::default() };
        let each = |costs: Costs| costs.figures().map(|(_, value)| value)[5..].to_vec();
        assert_eq!(each(costs), [Some(7.5), Some(2.0)]);
        assert_eq!(each(Costs { operations: 0, ..costs }), [None, None]);
    }
}
