//! The outcomes of orders, deliveries and reads.

use crate::engine::algorithm::Line;
use crate::engine::message::{Command, Note};
use crate::engine::version::warehouse;
use crate::lesson::telling::Outcome;
use crate::run::trace::PlannedIntervention;
use crate::sim::{NodeId, OpId};
use crate::story::Run;
use crate::story::facts::{requested_change, true_stock};
use crate::text::names::items;

pub(super) const BLIND_WRITES: &str =
    "A write ignores the record and starts from the opening stock.";

/// Returns the outcomes of the orders and reads that a node has handled.
pub(super) fn handled(run: &Run) -> Vec<Outcome> {
    let outcome = |(event, id, note): &(u32, NodeId, Note)| {
        let who = run.settings.writer(*id);
        let result = match note {
            Note::TooFew { asked, known } => {
                let result = format!("{who} rejects an order for {}.", items(*asked));
                let cause = format!("Its record shows {}.", items(*known));
                return Some(Outcome::new(*event, result).because(cause));
            }
            Note::Said { held } | Note::HasRead { held, .. } => {
                format!("{who} reads a stock of {}.", held.shows)
            }
            Note::Sends { op, .. } if !is_confirmed(run, *op) => {
                format!("{who} gets no reply to a write.")
            }
            _ => {
                let delta = requested_change(note).filter(|delta| *delta < 0)?;
                format!("{who} ships {}.", items(-delta))
            }
        };
        Some(Outcome::new(*event, result))
    };
    run.notes(0).iter().filter_map(outcome).collect()
}

fn is_confirmed(run: &Run, write: OpId) -> bool {
    run.notes(0).iter().any(|(.., note)| matches!(note, Note::Confirmed { op, .. } if *op == write))
}

/// Returns the outcomes of the orders and deliveries that no warehouse has handled.
pub(super) fn missed(run: &Run) -> Vec<Outcome> {
    let outcome = |act: &PlannedIntervention| {
        let (id, delta) = planned_movement(run, act)?;
        let who = warehouse(id);
        let kind = if delta < 0 { "an order for" } else { "a delivery of" };
        let request = format!("{kind} {}", items(delta.abs()));
        // A request that never becomes due has no customer who could miss it.
        let time = act.time?;
        let is_handled = run.notes(0).iter().any(|(event, node, note)| {
            *node == id
                && requested_change(note) == Some(delta)
                && run.trace.record(*event).time >= time
        });
        let cause = match act.void {
            Some(_) => "The warehouse is down at that moment.",
            None if is_handled => return None,
            None => "The warehouse is paused.",
        };
        let event = act.event.unwrap_or(run.trace.last());
        Some(Outcome::new(event, format!("{who} misses {request}.")).because(cause))
    };
    run.trace.acts.iter().filter(|act| !act.skipped).filter_map(outcome).collect()
}

/// Returns the warehouse and the change in stock of an order or a delivery. If no warehouse handles
/// it, the trace has only its description.
fn planned_movement(run: &Run, act: &PlannedIntervention) -> Option<(NodeId, i64)> {
    let id = run.settings.ids().find(|id| act.text.starts_with(&warehouse(*id)))?;
    let amount: i64 = act.text.replace(|it: char| !it.is_ascii_digit(), "").parse().ok()?;
    let movements = [(Command::Receive(amount), amount), (Command::Ship(amount), -amount)];
    let (_, delta) = movements.iter().find(|it| act.text.ends_with(&it.0.to_string()))?;
    Some((id, *delta))
}

pub(super) fn oversold(run: &Run) -> Option<Outcome> {
    if true_stock(run, run.trace.last()) >= 0 {
        return None;
    }
    let (event, write) = run.notes(0).iter().rev().find_map(|(event, _, note)| match note {
        Note::Booked(write) if requested_change(note)? < 0 => Some((*event, write)),
        _ => None,
    })?;
    let is_known = write.held.shows.agreed().is_some_and(|stock| stock < 0);
    let was_informed = run.before(event, |world| world.history().has_seen_all(write.dot.who));
    let cause = if is_known && !run.settings.is_enabled(Line::CheckStock) {
        "A warehouse ships without checking its stock."
    } else if !was_informed {
        "The seller has not heard of every change."
    } else if !run.settings.is_enabled(Line::SayWhatYouRead) {
        BLIND_WRITES
    } else {
        ""
    };
    Some(Outcome::new(event, "A customer pays for an item that does not exist.").because(cause))
}
