//! Tells what the traders paid in any run, how each price change ended, and whether the lease had
//! two holders or no successor.

use super::Run;
use super::facts::leases::{Grant, Margin, time_left};
use super::facts::requests::{Fate, Trade, Update};
use super::wording::drift;
use crate::engine::algorithm::Line;
use crate::engine::message::Command;
use crate::engine::roles::A;
use crate::kit::words::capitalize;
use crate::lesson::telling::Outcome;
use crate::run::trace::{Ending, PlannedIntervention, StretchKind};
use crate::sim::NodeId;
use crate::sim::machines::machine_name;
use crate::sim::simulation::Loss;
use crate::sim::sorted::sort_by_key;
use crate::text::{node, price};

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let updates = Update::all(run);
    let mut all: Vec<Outcome> = updates.iter().map(|it| price_change(run, &updates, it)).collect();
    all.extend(Trade::all(run).iter().map(|trade| purchase(run, &updates, trade)));
    all.extend(run.trace.acts.iter().filter_map(|request| ignored_request(run, request)));
    all.extend(two_holders(run));
    all.extend(no_successor(run));
    sort_by_key(&mut all, |outcome| outcome.event);
    all
}

/// Returns the update whose price the store has just before `event`.
fn stored_before(updates: &[Update], event: u32) -> Option<&Update> {
    let stored = updates.iter().filter(|it| it.fate == Fate::Stored && it.ended < event);
    stored.max_by_key(|it| it.ended)
}

/// Returns the newer price that `update` replaces at the store.
fn overwritten(updates: &[Update], update: &Update) -> Option<i64> {
    stored_before(updates, update.ended).filter(|it| it.began > update.began).map(|it| it.price)
}

fn price_change(run: &Run, updates: &[Update], update: &Update) -> Outcome {
    let writer = node(update.op.at);
    let new = price(update.price);
    let outcome = |result: String| Outcome::new(update.ended, result);
    let unsaved = outcome(format!("The change to {new} is never saved."));
    match update.fate {
        Fate::Stored => match overwritten(updates, update) {
            Some(newer) => outcome(format!("The old {new} overwrites the newer {}.", price(newer)))
                .because(format!("The store accepts a late write from {writer}.")),
            None => outcome(format!("The price changes to {new}.")),
        },
        Fate::Fenced(highest) => {
            outcome(format!("The store rejects the write of {new}.")).because(match update.token {
                0 => format!("{writer} sends it without a token."),
                token => format!("Token {token} is lower than token {highest}."),
            })
        }
        Fate::NoLease => outcome(format!("{writer} rejects the change to {new}."))
            .because("It holds no lease at that moment."),
        Fate::Dropped => unsaved.because(format!("{writer} loses its lease before it can write.")),
        Fate::Missing => {
            let path = [run.settings.store(), update.op.at];
            unsaved.because(obstacle(run, &path, update.began, update.ended).unwrap_or_default())
        }
    }
}

fn purchase(run: &Run, updates: &[Update], trade: &Trade) -> Outcome {
    let trader = run.trace.name(trade.trader);
    let asked = node(trade.node);
    let outcome = |result: String| Outcome::new(trade.ended, format!("{trader} {result}."));
    let Some(paid) = trade.paid else {
        let path = [trade.trader, trade.node, run.settings.store()];
        let cause = obstacle(run, &path, trade.began, trade.ended);
        return outcome("gets no price".to_string())
            .because(cause.unwrap_or_else(|| format!("No answer from {asked} arrives in time.")));
    };
    let newer = stored_before(updates, trade.began).and_then(|it| overwritten(updates, it));
    let was_overwritten = newer == Some(paid);
    let paid = price(paid);
    let result = match trade.missed_price(run) {
        Some(old) if was_overwritten => format!("pays {paid} while the store says {}", price(old)),
        Some(_) => format!("buys at the outdated {paid}"),
        None => format!("buys at {paid}"),
    };
    let source = if trade.is_from_copy(run) {
        "answers from its own copy"
    } else {
        "reads that from the store"
    };
    outcome(result).because(format!("{asked} {source}."))
}

/// Tells a request that its node never began, because it was down or stayed paused.
fn ignored_request(run: &Run, request: &PlannedIntervention) -> Option<Outcome> {
    // No node has seen the command, so the run has only its description.
    let (addressee, command) = request.text.split_once(": ")?;
    let index = run.trace.cast.iter().position(|actor| addressee.starts_with(&actor.name))?;
    let id = NodeId(index as u16);
    let event = match request.event {
        Some(event) if request.void.is_some() => event,
        None if request.time.is_some() && !request.skipped => run.trace.last(),
        _ => return None,
    };
    let is_read = run.settings.clients().any(|it| command == Command::Read(it).to_string());
    let result = if is_read {
        "One trade does not take place.".to_string()
    } else {
        format!("The change to ${} is never made.", command.split_once('$')?.1)
    };
    Some(Outcome::new(event, result).because(obstacle(run, &[id], event, event)?))
}

fn two_holders(run: &Run) -> Option<Outcome> {
    let lease = run.settings;
    let (old, new) = run.trace.overlaps().first()?.bars;
    let holder = run.trace.bars[old as usize].node;
    let cause = if !lease.is_enabled(Line::OneAtATime) {
        "The coordinator grants a lease that is already taken.".to_string()
    } else if holder == A && Margin::of(lease) == Margin::Exceeded {
        format!("The clock of Node A runs {}.", drift(lease))
    } else {
        format!("{} uses its lease for longer than it is reserved.", node(holder))
    };
    let event = run.trace.bars[new as usize].from;
    Some(Outcome::new(event, "Two nodes hold the lease at once.").because(cause))
}

/// Tells that the lease never passes to another node, although none holds it at the end.
fn no_successor(run: &Run) -> Option<Outcome> {
    let lease = run.settings;
    let end = run.trace.last();
    let holds = |id| run.end.world.is_up(id) && time_left(run, id, end).is_some();
    let is_taken_over = run.end.world.history().holders.taken_over.is_some();
    if !lease.is_leased() || is_taken_over || lease.clients().any(holds) {
        return None;
    }
    let first = Grant::after(run, 0).map_or(A, |grant| grant.to);
    let others = lease.clients().filter(|id| *id != first);
    let path: Vec<NodeId> = lease.coordinator_ids().chain(others).collect();
    let is_too_slow = lease.delay.times(2) >= lease.term();
    let cause = obstacle(run, &path, 0, end)
        .or_else(|| is_too_slow.then(|| "Grants arrive too late to be used.".to_string()));
    let outcome = Outcome::new(end, "The run ends without a node that can set the price.");
    Some(outcome.because(cause.unwrap_or_default()))
}

/// Names a fault among the nodes of `path` between two events: a lost message, or else a crash, or
/// a pause that is not over by then.
fn obstacle(run: &Run, path: &[NodeId], from: u32, to: u32) -> Option<String> {
    let state = |id: NodeId, state: &str| {
        let machine = machine_name(&name(run, id), run.trace.cast[id.index()].kind);
        format!("{} is {state}.", capitalize(&machine))
    };
    let lost = run.trace.letters.iter().rev().find_map(|message| {
        let Ending::Lost(event, reason) = message.ending else { return None };
        let ends = [message.name.from, message.name.to];
        let is_on_path = ends.iter().all(|id| path.contains(id));
        (is_on_path && (from..=to).contains(&event)).then_some((ends, reason))
    });
    if let Some((ends, reason)) = lost {
        let [sender, receiver] = ends.map(|id| name(run, id));
        return Some(match reason {
            Loss::Down => state(ends[1], "down"),
            Loss::Cut => format!("The connection from {sender} to {receiver} is cut."),
            Loss::Weather | Loss::Dropped => {
                format!("A message from {sender} to {receiver} is lost.")
            }
        });
    }
    run.trace.stretches.iter().filter(|it| it.from <= to).find_map(|stretch| {
        let outlasts = |event| stretch.to.is_none_or(|end| end > event);
        match stretch.kind {
            StretchKind::Down(id) if path.contains(&id) && outlasts(from) => {
                Some(state(id, "down"))
            }
            StretchKind::Paused(id) if path.contains(&id) && outlasts(to) => {
                Some(state(id, "paused"))
            }
            _ => None,
        }
    })
}

/// Returns a node's name inside a sentence: "Node A" or "the store".
fn name(run: &Run, id: NodeId) -> String {
    let name = run.trace.name(id);
    if name.contains(' ') { name.to_string() } else { format!("the {}", name.to_ascii_lowercase()) }
}
