//! One test per claim, and tables of what nodes do.

mod algorithm;
mod alone;
mod captions;
mod claims;
mod corrections;
mod handlers;
mod lease;
mod live;
mod logs;
mod membership;
mod nemesis;
mod network;
mod paper;
mod parts;
mod random;
mod service;
mod storms;
mod theory;
mod told;
mod votes;

use super::Raft;
use super::message::Note;
use crate::lesson::Lesson;
use crate::link::Link;
use crate::run::Trace;
use crate::sim::{NodeId, Time};

fn run(query: &str) -> Trace {
    crate::patterns::testing::run::<Raft>(query)
}

/// The pattern under these parameters.
fn raft(query: &str) -> Raft {
    let (values, complaints) = Raft::params().resolve(&Link::parse(&format!("x?{query}")).params);
    assert_eq!(complaints, [], "{query}");
    Raft::new(&values)
}

/// The link of the experiment of this id.
fn link(id: &str) -> &'static str {
    crate::patterns::testing::experiment::<Raft>(id)
}

/// Whether the part of this id was told.
fn told(trace: &Trace, id: &str) -> bool {
    trace.beats.iter().any(|part| part.name == id && part.at.is_some())
}

/// Whether somebody announced this fact.
fn announces(trace: &Trace, fact: &str) -> bool {
    trace.records.iter().flat_map(|record| &record.notes).any(|note| note.fact == fact)
}

/// A run, with everything that was announced in it.
struct Played {
    trace: Trace,
    notes: Vec<(Time, NodeId, Note)>,
}

impl Played {
    fn new(query: &str) -> Played {
        Played { trace: run(query), notes: crate::patterns::testing::notes::<Raft>(query) }
    }

    /// When who (by code) announced something like this, in microseconds.
    fn times(&self, code: &str, is: impl Fn(&Note) -> bool) -> Vec<u64> {
        let who = self.trace.node(code).expect("somebody of this code");
        let said = self.notes.iter().filter(|(_, by, note)| *by == who && is(note));
        said.map(|(time, ..)| time.0).collect()
    }

    /// The first time.
    #[track_caller]
    fn time(&self, code: &str, is: impl Fn(&Note) -> bool) -> u64 {
        let times = self.times(code, is);
        *times.first().unwrap_or_else(|| panic!("{code} never announces that"))
    }

    /// When anybody did.
    fn all(&self, is: impl Fn(&Note) -> bool) -> Vec<u64> {
        self.notes.iter().filter(|(.., note)| is(note)).map(|(time, ..)| time.0).collect()
    }

    fn has(&self, is: impl Fn(&Note) -> bool) -> bool {
        !self.all(is).is_empty()
    }
}
