//! What the clients and the on-call engineer notice in any run, or what becomes of a SWIM group's
//! members. The session tells these for added faults, and when a run leaves its chapter.

mod alarms;
mod clients;
mod final_state;
mod members;
mod orders;

use super::facts::{Facts, Run};
use crate::Detector;
use lesson::kit::words::english_list;
use lesson::telling::Outcome;
use sim::{NodeId, Span};

/// The shortest difference in a wait that counts as a change.
const NOTICED: Span = Span::ms(250);

/// Maximum number of nodes that a sentence names, and of reasons in a cause.
const NAMED_MAX: usize = 2;

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let facts = &Facts::find(run);
    if run.settings.detector == Detector::Swim {
        return members::outcomes(facts);
    }
    let mut all = Vec::new();
    let mut unharmed = Vec::new();
    let is_involved =
        |id| facts.alarm_about(id, 0).is_some() || alarms::harmless_fault(facts, id).is_some();
    for service in run.settings.watched() {
        match clients::harmed(facts, service) {
            Some(outcome) => all.push(outcome),
            None if is_involved(service) => {
                all.push(clients::unharmed(facts, service));
            }
            None => unharmed.push(clients::unharmed(facts, service)),
        }
    }
    all.extend([
        alarms::outcome(facts),
        final_state::in_use(facts),
        final_state::next_crash(facts),
    ]);
    all.extend(unharmed);
    all
}

/// Names a few nodes, or counts many of this `kind`. Returns them with "is" or "are".
fn nodes_are(facts: &Facts, nodes: &[NodeId], kind: &str) -> String {
    let ids = (0..).map(NodeId).take(facts.run.trace.cast.len());
    let names: Vec<&str> =
        ids.filter(|id| nodes.contains(id)).map(|id| facts.run.trace.name(id)).collect();
    match names.len() {
        1 => format!("{} is", names[0]),
        count if count > NAMED_MAX => format!("{count} {kind}s are"),
        _ => format!("{} are", english_list(&names)),
    }
}

/// Returns the first few distinct `reasons` as one cause.
fn few(reasons: &mut dyn Iterator<Item = String>) -> String {
    let mut chosen: Vec<String> = Vec::new();
    for reason in reasons {
        if !chosen.contains(&reason) {
            chosen.push(reason);
        }
        if chosen.len() == NAMED_MAX {
            break;
        }
    }
    chosen.join(" ")
}

/// Gives `outcome` the row for false alarms, with one entry in `victims` for each.
fn alarm_row(facts: &Facts, outcome: Outcome, victims: &[NodeId]) -> Outcome {
    let cell = match victims.len() {
        0 => "None".to_string(),
        1 => format!("1 ({})", facts.run.trace.name(victims[0])),
        count @ 2..=4 => count.to_string(),
        _ => "Many".to_string(),
    };
    outcome.row("false-alarms", "False alarms", &cell).failed_results(victims.len())
}
