//! The result of one change of the price and its cause, and whether another could be saved.

use super::holders::{how_obtained, why_no_lease, writing_barrier};
use super::{Order, TOLERANCE, ordered_price, overwritten, setback, why_not_begun};
use crate::engine::algorithm::Line;
use crate::engine::roles::A;
use crate::story::Run;
use crate::story::facts::leases::time_left;
use crate::story::facts::requests::{Fate, Update};
use crate::story::wording::without_fencing;
use crate::text::{node, price};
use lesson::kit::words::english_list;
use lesson::telling::Outcome;
use pieces::causes::{
    because_clause, obstacle_clauses, one_way_obstacle, outage, with_wait_and_holdups,
};

/// Returns the outcome of `order`, if it sets the price.
pub(super) fn outcome(run: &Run, order: &Order, updates: &[Update]) -> Option<Outcome> {
    let new = ordered_price(order)?;
    let subject = format!("The change to {new}");
    let Some(update) = updates.iter().find(|it| Some(it.began) == order.event) else {
        let outcome = Outcome::new(order.due_event, format!("{subject} is never made."));
        return Some(
            outcome
                .because(why_not_begun(run, order))
                .row(&order.key, &subject, "Not made")
                .failed(),
        );
    };
    let Update { began, ended, token, .. } = *update;
    let ended = update.first_loss(run).filter(|_| update.fate == Fate::Missing).unwrap_or(ended);
    let writer = node(order.node);
    let has_arrived = matches!(update.fate, Fate::Fenced(_));
    let obstacle = setback(run, &[order.node, run.settings.store()], began, ended);
    let obstacle = obstacle.or(run.crash_or_pause(order.node, ended).filter(|_| !has_arrived));
    let why = because_clause(
        run,
        obstacle.or(outage(run.trace, order.node, order.due_event, ended)),
        ended,
    );
    let (result, cell, cause) = match update.fate {
        Fate::Stored => match overwritten(updates, update) {
            Some(newer) => {
                let result = format!("The old {new} overwrites the newer {}.", price(newer));
                (result, "Undoes a newer price", why_accepted(run, update))
            }
            None => (format!("The price changes to {new}."), "Saved", why_accepted(run, update)),
        },
        Fate::Fenced(highest) => {
            let cause = match token {
                0 => format!("{writer} skips the lease check, and writes without a token."),
                _ if !run.settings.is_enabled(Line::OneAtATime) => format!(
                    "Every node that asks gets a lease, so token {highest} has already replaced \
                     this write’s token {token}."
                ),
                _ => format!("Token {highest} reaches the store before this write’s {token}{why}."),
            };
            (format!("The store rejects the write of {new}."), "Store rejects it", cause)
        }
        Fate::NoLease => {
            let cause = why_no_lease(run, order.node, ended);
            (format!("{writer} rejects the change to {new}."), "Node rejects it", cause)
        }
        Fate::Dropped => {
            let cause = format!("{writer} loses its lease before it can write{why}.");
            (format!("{subject} is dropped."), "Not saved", cause)
        }
        Fate::Missing => {
            let cause = format!("The write does not get through{why}.");
            if run.settings.is_leased() {
                (format!("{subject} is never saved."), "Not saved", cause)
            } else {
                (format!("Only {writer} has the new {new}."), "Only on its node", cause)
            }
        }
    };
    let outcome = Outcome::new(ended, result).because(cause).row(&order.key, &subject, cell);
    Some(match update.fate {
        Fate::Stored if overwritten(updates, update).is_some() => outcome.failed_results(2),
        Fate::Stored => with_wait_and_holdups(run, outcome, order.time?, TOLERANCE),
        // The lease does its job, although the change is not saved.
        Fate::Fenced(_) | Fate::NoLease | Fate::Dropped => outcome.costing(2),
        Fate::Missing => outcome.failed(),
    })
}

fn why_accepted(run: &Run, update: &Update) -> String {
    let writer = node(update.op.node);
    if !run.settings.is_leased() {
        return format!("{writer} needs only the store to save a price.");
    }
    if time_left(run, update.op.node, update.ended).is_some() {
        // Only a successor that writes before the first lease could expire needs explaining.
        if update.op.node == A || run.time_between(0, update.began) > run.settings.lease {
            return format!("{writer} holds a valid lease, so it may set the price.");
        }
        return how_obtained(run, update.op.node, update.ended);
    }
    let mut rivals = run.settings.clients().filter(|id| *id != update.op.node);
    // A later fault is not to blame if an earlier one already kept the rival from writing.
    let first = |id| (0..=update.ended).rev().map_while(|at| writing_barrier(run, id, at)).last();
    let why = because_clause(run, rivals.find_map(first), update.ended);
    match without_fencing(run.settings) {
        Some(setting) => format!("{setting}, the store accepts a write without a valid lease."),
        None => format!("{writer} has no lease, but the store has seen no higher token{why}."),
    }
}

/// Tells which nodes could still save a price, in a run without leases.
pub(super) fn further_changes(run: &Run) -> Outcome {
    let lease = run.settings;
    let last = run.trace.last();
    let obstacles = lease.clients().filter_map(|id| one_way_obstacle(run, id, lease.store(), last));
    let obstacles: Vec<_> = obstacles.collect();
    let unable = obstacles.len();
    let able = usize::from(lease.nodes) - unable;
    let nodes = format!("{able} of {} nodes", lease.nodes);
    let cause = if obstacles.is_empty() {
        "Every node’s writes reach the store.".to_string()
    } else {
        format!(
            "A write must reach the store, but {}.",
            english_list(&obstacle_clauses(run, &obstacles, last))
        )
    };
    Outcome::new(last, format!("In the end, {nodes} can save a new price."))
        .because(cause)
        .row("saving", "Further changes", &format!("At {nodes}"))
        .failed_results(usize::from(able == 0))
        .costing(unable as u64)
        .lasting()
}
