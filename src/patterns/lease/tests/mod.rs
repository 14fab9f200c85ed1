//! One test per claim: it opens the experiment that shows the claim, and asserts what must be seen.
//! Claims that need statistics are asserted over many seeds.

/// The times, in microseconds, at which the node of this code announced this.
macro_rules! times {
    ($seen:expr, $code:expr, $note:pat) => {
        $seen.times($code, |note| matches!(note, $note))
    };
}

/// The first of them.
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
mod claims;
mod drift;
mod failures;
mod figures;
mod published;
mod release;
mod replicas;
mod story;
mod wrong;

use super::Lease;
use super::message::Note;
use crate::patterns::testing::{experiment, notes};
use crate::run::Trace;
use crate::sim::{NodeId, Time};
use std::ops::Deref;

fn run(query: &str) -> Trace {
    crate::patterns::testing::run::<Lease>(query)
}

/// A run, and everything that was announced in it.
struct Seen {
    trace: Trace,
    notes: Vec<(Time, NodeId, Note)>,
}

impl Deref for Seen {
    type Target = Trace;

    fn deref(&self) -> &Trace {
        &self.trace
    }
}

impl Seen {
    fn times(&self, code: &str, is: impl Fn(&Note) -> bool) -> Vec<u64> {
        let node = self.node(code).expect("a node of this code");
        let mine = self.notes.iter().filter(|(_, who, note)| *who == node && is(note));
        mine.map(|(time, ..)| time.0).collect()
    }

    /// Whether this was announced by anybody.
    fn has(&self, is: impl Fn(&Note) -> bool) -> bool {
        self.notes.iter().any(|(.., note)| is(note))
    }
}

fn see(query: &str) -> Seen {
    Seen { trace: run(query), notes: notes::<Lease>(query) }
}

/// The run of the experiment of this id.
fn shown(id: &str) -> Seen {
    see(experiment::<Lease>(id))
}

/// What lasted at the node of this code, from when to when, in microseconds; the end of the run
/// when it lasted until then.
fn bars(trace: &Trace, code: &str) -> Vec<(String, u64, u64)> {
    let node = trace.node(code).expect("a node");
    let mine = trace.bars.iter().filter(|bar| bar.node == node);
    let time = |at: u32| trace.record(at).time.0;
    mine.map(|bar| {
        let to = bar.to.unwrap_or(trace.last());
        (bar.what.words.clone(), time(bar.from), time(to))
    })
    .collect()
}
