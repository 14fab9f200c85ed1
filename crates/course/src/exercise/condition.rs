//! Extra conditions on how the learner may reach an exercise's goal, such as using the fewest
//! interventions or cutting connections in one direction only. They are the `need` lines in a
//! pattern's `exercises.txt`.
//!
//! A [`Goal`](super::Goal) sees only a run's metrics and the outcomes of its guarantees, but a
//! condition sees the whole trace.
//!
//! Some conditions name a fact, which is something that a node announces (reports) during a step.
//!
//! A `need` line ends with `|` and a message. The learner sees that message if the condition is not
//! met. These examples omit the message, and show each form of condition:
//!
//! - `need nodes.leads.2`: at least 2 different nodes announce the fact `leads`.
//! - `need nodes.waits-for-lock.2.aborts`: at least 2 different nodes announce `waits-for-lock`
//!   before any node announces `aborts`.
//! - `need spread.finds-newer`: a message that was sent before the first crash causes a node to
//!   announce `finds-newer`.
//! - `need one-way`: no connection is cut in both directions.
//! - `need fewest`: the attempt uses no more interventions than the best known solution.

use lesson::SortedSet;
use lesson::run::trace::{FaultIntervalKind, Record, Trace};
use sim::NodeId;

/// A condition, and the reason that is shown when a run fails it.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Condition {
    kind: Kind,
    pub(super) reason: String,
}

#[derive(Clone, Debug, PartialEq)]
enum Kind {
    Nodes { fact: String, count: usize, before: Option<String> },
    Spread(String),
    OneWay,
    Fewest(u32),
}

impl Condition {
    /// Parses a `need` line. `par` is the number of interventions in the best known solution.
    pub(super) fn parse(line: &str, par: Option<u32>) -> Option<Condition> {
        let (text, reason) = line.split_once(" | ")?;
        let kind = match text.split('.').collect::<Vec<_>>()[..] {
            ["nodes", fact, count, ref before @ ..] if before.len() <= 1 => Kind::Nodes {
                fact: fact.to_string(),
                count: count.parse().ok()?,
                before: before.first().map(ToString::to_string),
            },
            ["spread", fact] => Kind::Spread(fact.to_string()),
            ["one-way"] => Kind::OneWay,
            ["fewest"] => Kind::Fewest(par?),
            _ => return None,
        };
        Some(Condition { kind, reason: reason.to_string() })
    }

    pub(super) fn is_fewest(&self) -> bool {
        matches!(self.kind, Kind::Fewest(_))
    }

    /// Whether the run `trace` meets the condition. `used` is its number of interventions that
    /// count against the budget.
    pub(super) fn holds(&self, trace: &Trace, used: u32) -> bool {
        match &self.kind {
            Kind::Nodes { fact, count, before } => {
                let is_early = |record: &&Record| before.iter().all(|it| !announces(record, it));
                let notes = trace.records.iter().take_while(is_early).flat_map(|it| &it.notes);
                let nodes = notes.filter(|note| note.fact_id == fact).map(|note| note.node);
                nodes.collect::<SortedSet<NodeId>>().len() >= *count
            }
            Kind::Spread(fact) => {
                let crash = trace
                    .fault_intervals
                    .iter()
                    .find(|it| matches!(it.kind, FaultIntervalKind::Down(_)));
                let crash = crash.map_or(u32::MAX, |interval| interval.start_event);
                let causes = trace.records.iter().filter(|record| announces(record, fact));
                causes
                    .filter_map(|it| it.message)
                    .any(|at| trace.messages[at as usize].send_event <= crash)
            }
            Kind::OneWay => {
                let cuts = cuts(trace);
                cuts.iter().all(|(from, to)| !cuts.contains(&(*to, *from)))
            }
            Kind::Fewest(par) => used <= *par,
        }
    }
}

fn announces(record: &Record, fact: &str) -> bool {
    record.notes.iter().any(|note| note.fact_id == fact)
}

/// Returns every directed connection between two nodes that is cut at some moment of the run.
fn cuts(trace: &Trace) -> SortedSet<(NodeId, NodeId)> {
    let all = trace.fault_intervals.iter().flat_map(|interval| match &interval.kind {
        FaultIntervalKind::Cut(pairs) => pairs.as_slice(),
        _ => &[],
    });
    all.copied().filter(|(from, to)| from != to).collect()
}
