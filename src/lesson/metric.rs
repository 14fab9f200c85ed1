//! Metrics and costs of a run, and the formatting of their values.

use crate::run::verdict::Verdict;
use crate::sim::OpId;
use crate::sim::simulation::End;
use serde::Serialize;

#[doc(hidden)]
pub use crate::compat::renamed::lesson_metric::*;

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
pub struct Measured {
    /// The pattern's metrics.
    pub metrics: Vec<Metric>,
    /// One verdict for each property.
    pub verdicts: Vec<Verdict>,
    /// The reason that the run ended.
    pub end: End,
}

/// The theoretical mean of a metric over many seeds.
#[derive(Clone, Debug, PartialEq)]
pub struct Theory {
    /// The metric's name.
    pub metric: &'static str,
    /// The expected mean.
    pub mean: f64,
    /// The derivation or source, in a few words.
    pub source: &'static str,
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
    /// Number of messages on the causal chain from an operation's request to its completion, summed
    /// over all operations. Waiting for a timer does not count as a message delay.
    pub message_delays: u64,
}

impl Costs {
    /// Returns every cost with its label. The per-operation costs are `None` if no operation
    /// completed.
    pub fn figures(&self) -> [(&'static str, Option<f64>); 7] {
        let each =
            |total: u64| (self.operations > 0).then(|| total as f64 / self.operations as f64);
        [
            ("messages sent", Some(self.messages as f64)),
            ("messages lost", Some(self.lost as f64)),
            ("bytes sent", Some(self.bytes as f64)),
            ("forced writes", Some(self.forced_writes as f64)),
            ("operations completed", Some(self.operations as f64)),
            ("messages per operation", each(self.messages)),
            ("message delays per operation", each(self.message_delays)),
        ]
    }
}

/// Formats a number with at most three decimals, and a narrow space between thousands. `None`
/// becomes a dash.
pub fn format_number(value: Option<f64>) -> String {
    let Some(value) = value else { return "–".to_string() };
    let text = format!("{value:.3}");
    let text = text.trim_end_matches('0').trim_end_matches('.');
    let (whole, rest) = text.split_at(text.find('.').unwrap_or(text.len()));
    let (sign, digits) = match whole.strip_prefix('-') {
        // A small negative number rounds to "-0". Show it without the sign.
        Some("0") if rest.is_empty() => ("", "0"),
        Some(digits) => ("−", digits),
        None => ("", whole),
    };
    let mut out = sign.to_string();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            out.push('\u{202f}');
        }
        out.push(digit);
    }
    out + rest
}

/// Formats a number with about three significant digits, as is used for means over many runs.
pub fn format_rounded(value: f64) -> String {
    let scale = match value.abs() {
        size if size >= 100.0 => 1.0,
        size if size >= 10.0 => 10.0,
        size if size >= 1.0 => 100.0,
        _ => 1_000.0,
    };
    format_number(Some((value * scale).round() / scale))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn means_have_about_three_digits() {
        for (value, text) in [
            (1_679.61, "1\u{202f}680"),
            (83.226, "83.2"),
            (2.0149, "2.01"),
            (0.12345, "0.123"),
            (-12.37, "−12.4"),
            (0.0, "0"),
        ] {
            assert_eq!(format_rounded(value), text);
        }
    }

    #[test]
    fn numbers_are_rounded_and_grouped_by_thousands() {
        for (value, text) in [
            (Some(0.0), "0"),
            (Some(0.12345), "0.123"),
            (Some(12.5), "12.5"),
            (Some(-3.0), "−3"),
            (Some(-0.0), "0"),
            (Some(-0.0004), "0"),
            (Some(-0.5), "−0.5"),
            (Some(999.0), "999"),
            (Some(1_234_567.25), "1\u{202f}234\u{202f}567.25"),
            (None, "–"),
        ] {
            assert_eq!(format_number(value), text, "{value:?}");
        }
    }

    #[test]
    fn per_operation_costs_need_a_completed_operation() {
        let costs = Costs { messages: 30, operations: 4, message_delays: 8, ..Costs::default() };
        let each = |costs: Costs| costs.figures().map(|(_, value)| value)[5..].to_vec();
        assert_eq!(each(costs), [Some(7.5), Some(2.0)]);
        assert_eq!(each(Costs { operations: 0, ..costs }), [None, None]);
    }
}
