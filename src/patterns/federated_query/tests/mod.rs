//! What is claimed of federated queries, seen happening.

mod algorithm;
mod captions;
mod claims;
mod story;

use super::Federation;
use super::answer::Answer;
use super::message::Note;
use crate::patterns::testing::{self, experiment, notes};
use crate::run::Trace;
use crate::sim::{NodeId, Time};
use std::rc::Rc;

fn run(query: &str) -> Trace {
    testing::run::<Federation>(query)
}

/// The query of the experiment of this id.
fn link(id: &str) -> &'static str {
    experiment::<Federation>(id)
}

/// The run of the experiment of this id.
fn shown(id: &str) -> Trace {
    run(link(id))
}

#[track_caller]
fn figure(trace: &Trace, name: &str) -> f64 {
    testing::metric(trace, name).unwrap_or_else(|| panic!("there is no {name}"))
}

/// The results that the engine had in that run, and when.
fn results(query: &str) -> Vec<(Time, Rc<Answer>)> {
    let all = notes::<Federation>(query).into_iter();
    let result = |(time, _, note)| match note {
        Note::Answered { answer } => Some((time, answer)),
        _ => None,
    };
    all.filter_map(result).collect()
}

/// Who announced something that `is` so.
fn who(query: &str, is: fn(&Note) -> bool) -> Vec<NodeId> {
    let all = notes::<Federation>(query).into_iter();
    all.filter(|(.., note)| is(note)).map(|(_, who, _)| who).collect()
}

/// The ids of the parts that came, each with what it said.
fn told(trace: &Trace) -> Vec<(&'static str, &str)> {
    let came = trace.beats.iter().filter(|part| part.at.is_some());
    came.map(|part| (part.name, part.text.as_str())).collect()
}

/// The event at which the part of this id came.
fn came(trace: &Trace, id: &str) -> Option<u32> {
    trace.beats.iter().find(|part| part.name == id)?.at
}
