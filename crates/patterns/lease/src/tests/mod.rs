//! Tests of the lease pattern, and their shared helpers. Each of the pattern's numbered claims has
//! a test that runs its experiments. Statistical claims are checked over many random seeds.

/// Returns the times, in microseconds, at which a node announced a note that matches `$note`.
/// `$code` is the node's short name, such as "A" or "L".
macro_rules! times {
    ($seen:expr, $code:expr, $note:pat) => {
        $seen.times($code, |note| matches!(note, $note))
    };
}

/// Like `times!`, but returns only the earliest moment, and panics if there is none.
macro_rules! first {
    ($seen:expr, $code:expr, $note:pat) => {
        times!($seen, $code, $note)
            .first()
            .copied()
            .unwrap_or_else(|| panic!("{} never says {}", $code, stringify!($note)))
    };
}

mod algorithm;
mod captions;
mod checker;
mod claims;
mod drift;
mod failures;
mod free_play;
mod metrics;
mod reference_cases;
mod release;
mod replicas;
mod story;
mod broken_rules;
mod story_oracles;
mod sweep_results;
mod sentences;
mod verdicts;
mod writers;

use super::Lease;
use crate::engine::message::Note;
use lesson::run::Trace;
use sim::{NodeId, Time};
use std::ops::Deref;
use testing::{experiment, notes};

testing::use_library!(lease);

fn run(query: &str) -> Trace {
    testing::run::<Lease>(query)
}

/// A run with all of its notes.
struct Observed {
    trace: Trace,
    notes: Vec<(Time, NodeId, Note)>,
}

impl Deref for Observed {
    type Target = Trace;

    fn deref(&self) -> &Trace {
        &self.trace
    }
}

impl Observed {
    fn times(&self, code: &str, predicate: impl Fn(&Note) -> bool) -> Vec<u64> {
        let node = self.node_by_code(code).expect("a node of this code");
        let matching = self.notes.iter().filter(|(_, who, note)| *who == node && predicate(note));
        matching.map(|(time, ..)| time.0).collect()
    }

    /// Whether any node announced a matching note.
    fn has(&self, predicate: impl Fn(&Note) -> bool) -> bool {
        self.notes.iter().any(|(.., note)| predicate(note))
    }
}

fn observe(query: &str) -> Observed {
    Observed { trace: run(query), notes: notes::<Lease>(query) }
}

/// Runs the experiment `id` and collects its notes.
fn observe_experiment(id: &str) -> Observed {
    observe(experiment::<Lease>(id))
}

/// Returns a node's bars as (label, start, end), with start and end in microseconds. A bar is an
/// interval of state, such as holding the lease. One that is still open ends with the run. `code`
/// is the node's short name.
fn bars(trace: &Trace, code: &str) -> Vec<(String, u64, u64)> {
    let node = trace.node_by_code(code).expect("a node");
    let own_bars = trace.state_intervals.iter().filter(|bar| bar.node == node);
    let time = |at: u32| trace.record(at).time.0;
    own_bars
        .map(|bar| {
            let to = bar.end_event.unwrap_or(trace.last());
            (bar.state.words.clone(), time(bar.start_event), time(to))
        })
        .collect()
}
