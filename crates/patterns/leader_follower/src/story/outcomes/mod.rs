//! The outcomes of any run: a row for each request and failover, and two for the end state.

mod cluster;
mod requests;

use super::Run;
use crate::engine::cast::USERS;
use crate::engine::message::{Command, Message};
use crate::engine::note::Note;
use crate::engine::protocol::newest_leader;
use crate::lesson::telling::{Obstacle, Outcome};
use crate::run::trace::Ending;
use crate::sim::{NodeId, Span};
use pieces::causes::setbacks;

type Order<'r> = crate::lesson::telling::Order<'r, crate::LeaderFollower>;

/// More saves than this are told as one outcome.
const SAVES_MAX: usize = 3;

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let mut orders = run.orders();
    orders.retain(|order| order.time.is_some());
    let mut all = Vec::new();
    let saves = orders.iter().filter(|order| is_save(order)).count();
    if saves > SAVES_MAX {
        all.push(many_saves(run, saves));
        orders.retain(|order| !is_save(order));
    }
    // The save's cause explains a failed failover, so a full card can best spare that row.
    if lacks_new_leader(run) {
        let (requests, failovers): (Vec<_>, Vec<_>) =
            orders.into_iter().partition(|order| USERS.contains(&order.node));
        orders = requests;
        orders.extend(failovers);
    }
    for order in &orders {
        all.push(if USERS.contains(&order.node) {
            requests::outcome(run, order, &orders)
        } else {
            cluster::failover(run, order)
        });
    }
    all.extend([cluster::further_saves(run), cluster::followers(run)]);
    all
}

/// Whether a failover becomes due, but no node is ever promoted.
fn lacks_new_leader(run: &Run) -> bool {
    let is_failover = |order: &Order| order.time.is_some() && order.node == run.settings.manager();
    run.orders().iter().any(is_failover)
        && run.events(|note| matches!(note, Note::Promoted { .. })).is_empty()
}

fn is_save(order: &Order) -> bool {
    matches!(order.command, Command::Save(_))
}

fn many_saves(run: &Run, total: usize) -> Outcome {
    let confirmed = run.events(|note| matches!(note, Note::Saved { .. })).len();
    let lost = run.end.world.history().lost_by(newest_leader(run.end.world).1).count();
    Outcome::new(run.trace.last(), format!("The leader confirms {confirmed} of {total} saves."))
        .because(format!("The last leader’s log lacks {lost} of the confirmed changes."))
        .row("saves", "All saves", &format!("{confirmed} saved, {lost} lost"))
        .failures(lost + total.saturating_sub(confirmed))
}

/// Returns the latest fault that has hit a copy for `follower` by `event`.
fn copy_setback(run: &Run, follower: NodeId, event: u32) -> Option<Obstacle> {
    // The script itself makes one copy take two and a half times the lag.
    let usual = run.settings.lag.times(3).max(crate::HOP);
    let mut all = setbacks(run, event, usual, &|message, payload| {
        message.name.to == follower && matches!(payload, Message::Replicate { .. })
    });
    all.pop().or_else(|| stalled_copy(run, follower, event, usual))
}

/// Returns the obstacle of a copy that is on its way at `event`, and takes longer than `usual`.
fn stalled_copy(run: &Run, follower: NodeId, event: u32, usual: Span) -> Option<Obstacle> {
    let mut messages = run.trace.letters.iter().zip(run.end.payloads);
    let (copy, _) = messages.rfind(|(message, payload)| {
        let is_copy = matches!(payload, Message::Replicate { .. });
        is_copy && message.name.to == follower && message.sent_by <= event
    })?;
    let is_held = copy.held.is_some_and(|since| since <= run.trace.record(event).time);
    let is_slow = matches!(copy.ending, Ending::Arrived(at) if run.span(copy.sent_by, at) > usual);
    run.obstacle_of(copy, event).filter(|_| is_held || is_slow)
}
