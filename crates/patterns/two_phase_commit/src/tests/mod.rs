//! The pattern's tests and their shared helpers.
//!
//! The pattern makes numbered claims about two-phase commit, and demonstrates each claim with an
//! experiment (a prepared link). For each claim, a test runs the experiment and asserts the result.
//! Statistical claims are asserted over many seeds.

mod algorithm;
mod captions;
mod checker;
mod claims;
mod corrections;
mod costs;
mod crashes;
mod disks;
mod free_play;
mod abort_reasons;
mod log_truncation;
mod logs;
mod mistakes;
mod money;
mod replicas;
mod rules;
mod saga;
mod scenes;
mod sentences;
mod story;
mod story_oracles;
mod sweep_results;
mod three_phase_reasons;
mod tla;
mod transit;
mod verdicts;

use super::TwoPhaseCommit;
use crate::engine::message::{Message, Note, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Tx};
use lesson::run::Trace;
use lesson::run::trace::RecordKind;
use sim::fault::MessageName;
use sim::{NodeId, Time};
use testing::{experiment, messages, notes};

testing::use_library!(two_phase_commit);

const T1: Tx = Tx(1);
const T2: Tx = Tx(2);
/// The story's name for the transfer in a run that has only one.
const TRANSFER: &str = "the transfer";
const SECOND: &str = "Transfer 2";
const N1: NodeId = NodeId(1);
const N2: NodeId = NodeId(2);

fn run(query: &str) -> Trace {
    testing::run::<TwoPhaseCommit>(query)
}

/// Returns the link of the experiment with this id.
fn link(id: &str) -> &'static str {
    experiment::<TwoPhaseCommit>(id)
}

/// Whether any node reported `wanted` in the run of this query.
fn has_note(query: &str, wanted: &Note) -> bool {
    notes::<TwoPhaseCommit>(query).iter().any(|(.., note)| note == wanted)
}

/// Returns the name of each message in the run of this query that satisfies `is_wanted`.
fn sent(query: &str, is_wanted: impl Fn(&Message) -> bool) -> Vec<MessageName> {
    let all = messages::<TwoPhaseCommit>(query).into_iter();
    all.filter(|(_, message)| is_wanted(message)).map(|(name, _)| name).collect()
}

/// Returns the time, outcome and reason of each decision in the run of this query.
fn verdicts(query: &str) -> Vec<(Time, Decision, Why)> {
    let all = notes::<TwoPhaseCommit>(query).into_iter();
    let verdicts = all.filter_map(|(time, _, note)| match note {
        Note::Verdict { decision, why, .. } => Some((time, decision, why)),
        _ => None,
    });
    verdicts.collect()
}

/// Returns each decision that a participant applied: node, transaction, decision and reason.
fn applied(query: &str) -> Vec<(NodeId, Tx, Decision, Why)> {
    let all = notes::<TwoPhaseCommit>(query).into_iter();
    let applied = all.filter_map(|(_, who, note)| match note {
        Note::Applied { tx, decision, why, .. } => Some((who, tx, decision, why)),
        _ => None,
    });
    applied.collect()
}

/// Returns the time of the first event with a note whose id is `fact`, in microseconds.
#[track_caller]
fn time_of(trace: &Trace, fact: &str) -> u64 {
    let has_fact = |at: &u32| trace.record(*at).notes.iter().any(|note| note.fact_id == fact);
    let found = (0..=trace.last()).find(has_fact);
    trace.record(found.unwrap_or_else(|| panic!("no node announces {fact}"))).time.0
}

/// Returns the time at which the coordinator's first forced write became durable, in microseconds.
#[track_caller]
fn commit_point(trace: &Trace) -> u64 {
    let is_coordinator_write = |record: &&lesson::run::trace::Record| {
        record.kind == RecordKind::Fsynced && record.node == Some(COORDINATOR)
    };
    trace.records.iter().find(is_coordinator_write).expect("the coordinator forces a record").time.0
}

/// Returns the text of this story part, if it occurred.
fn part_text(trace: &Trace, part: &str) -> Option<String> {
    let mut parts = trace.parts.iter().filter(|it| it.trigger_event.is_some());
    parts.find(|it| it.name == part).map(|it| it.text.clone())
}
