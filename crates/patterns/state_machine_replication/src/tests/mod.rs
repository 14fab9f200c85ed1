//! The pattern's tests and their shared helpers.

mod acknowledgments;
mod algorithm;
mod captions;
mod checker;
mod claims;
mod examples;
mod free_play;
mod handlers;
mod harness;
mod lease;
mod stepper;
mod logs;
mod membership;
mod narration;
mod nemesis;
mod nemesis_runs;
mod network;
mod paper;
mod story;
mod random;
mod regressions;
mod run_end;
mod service;
mod story_oracles;
mod subscriptions;
mod sweep_results;
mod theory;
mod votes;
mod sentences;
mod verdicts;
mod violations;

use super::Raft;
use crate::engine::algorithm::Line;
use crate::engine::message::Note;
use lesson::Lesson;
use lesson::link::Link;
use lesson::run::Trace;
use sim::{NodeId, Time};

testing::use_library!(state_machine_replication);

fn run(query: &str) -> Trace {
    testing::run::<Raft>(query)
}

/// Returns the pattern with the settings of `query`.
fn raft(query: &str) -> Raft {
    let (values, complaints) = Raft::params().resolve(&Link::parse(&format!("x?{query}")).params);
    assert_eq!(complaints, [], "{query}");
    Raft::new(&values)
}

/// Returns the link of experiment `id`.
fn link(id: &str) -> &'static str {
    testing::experiment::<Raft>(id)
}

/// Whether story part `id` occurred in the run.
fn has_part(trace: &Trace, id: &str) -> bool {
    trace.parts.iter().any(|part| part.name == id && part.trigger_event.is_some())
}

/// Whether any node emitted a note whose id is `fact`.
fn announces(trace: &Trace, fact: &str) -> bool {
    trace.records.iter().flat_map(|record| &record.notes).any(|note| note.fact_id == fact)
}

/// A run with all of its notes.
struct Observed {
    trace: Trace,
    notes: Vec<(Time, NodeId, Note)>,
}

impl Observed {
    fn new(query: &str) -> Observed {
        Observed { trace: run(query), notes: testing::notes::<Raft>(query) }
    }

    /// Returns the times, in microseconds, of the matching notes from node `code`.
    fn times(&self, code: &str, predicate: impl Fn(&Note) -> bool) -> Vec<u64> {
        let who = self.trace.node_by_code(code).expect("a node with this code");
        let matching = self.notes.iter().filter(|(_, by, note)| *by == who && predicate(note));
        matching.map(|(time, ..)| time.0).collect()
    }

    /// Like `times`, but returns only the first time, and panics if there is none.
    #[track_caller]
    fn first_time(&self, code: &str, predicate: impl Fn(&Note) -> bool) -> u64 {
        let times = self.times(code, predicate);
        *times.first().unwrap_or_else(|| panic!("{code} never announces that"))
    }

    /// Returns the times, in microseconds, of the matching notes from any node.
    fn all_times(&self, predicate: impl Fn(&Note) -> bool) -> Vec<u64> {
        self.notes.iter().filter(|(.., note)| predicate(note)).map(|(time, ..)| time.0).collect()
    }

    fn has(&self, predicate: impl Fn(&Note) -> bool) -> bool {
        !self.all_times(predicate).is_empty()
    }
}

/// Returns settings under which the checks compare every entry. They only judge a run of `raft`.
fn without_shortcuts(raft: &Raft) -> Raft {
    Raft { off: raft.off.with(Line::EntryBefore.into()), ..raft.clone() }
}
