//! Tests of the federated query pattern's claims, pseudocode and story.

mod algorithm;
mod captions;
mod claims;
mod corrections;
mod formats;
mod free_play;
#[cfg(not(target_arch = "wasm32"))]
mod relational;
mod story;
mod story_oracles;
mod sweep_results;
mod verdicts;

use super::Federation;
use crate::engine::answer::Answer;
use crate::engine::message::Note;
use lesson::run::Trace;
use sim::{NodeId, Time};
use std::rc::Rc;
use testing::{self, experiment, notes};

testing::use_library!(federated_query);

fn run(query: &str) -> Trace {
    testing::run::<Federation>(query)
}

/// Returns the query string of the experiment with this id.
fn experiment_link(id: &str) -> &'static str {
    experiment::<Federation>(id)
}

/// Runs the experiment with this id.
fn run_experiment(id: &str) -> Trace {
    run(experiment_link(id))
}

#[track_caller]
fn metric(trace: &Trace, name: &str) -> f64 {
    testing::metric(trace, name).unwrap_or_else(|| panic!("there is no {name}"))
}

/// Returns the engine's results in a run, with their times.
fn results(query: &str) -> Vec<(Time, Rc<Answer>)> {
    let all = notes::<Federation>(query).into_iter();
    let result = |(time, _, note)| match note {
        Note::Answered { answer } => Some((time, answer)),
        _ => None,
    };
    all.filter_map(result).collect()
}

/// Returns the nodes that emitted a note for which `predicate` holds.
fn emitters(query: &str, predicate: fn(&Note) -> bool) -> Vec<NodeId> {
    let all = notes::<Federation>(query).into_iter();
    all.filter(|(.., note)| predicate(note)).map(|(_, who, _)| who).collect()
}

/// Returns the id and caption of each story part that occurred.
fn narrated(trace: &Trace) -> Vec<(&'static str, &str)> {
    let occurred = trace.parts.iter().filter(|part| part.trigger_event.is_some());
    occurred.map(|part| (part.name, part.text.as_str())).collect()
}

/// Returns the event at which the story part with this id occurred.
fn part_event(trace: &Trace, id: &str) -> Option<u32> {
    trace.parts.iter().find(|part| part.name == id)?.trigger_event
}
