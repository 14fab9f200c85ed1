//! The outcomes of any run: a row for each request and failover, and two for the end state.

mod cluster;
mod requests;

use super::Run;
use crate::engine::cast::USERS;
use crate::engine::message::{Command, Message};
use crate::engine::note::Note;
use crate::engine::protocol::newest_leader;
use lesson::kit::words::english_list;
use lesson::telling::{DeliveryObstacle, Outcome};
use pieces::causes::{message_obstacles, obstacle_clauses};
use sim::sorted::sort_by_key;
use sim::{NodeId, Span};

type Order<'r> = lesson::telling::PlannedCommand<'r, crate::LeaderFollower>;

/// More saves than this are told as one outcome.
const SAVES_MAX: usize = 3;
/// The largest change of a wait that a user does not notice.
const TOLERANCE: Span = Span::ms(100);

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
        sort_by_key(&mut orders, |order| u32::from(!USERS.contains(&order.node)));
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
        && run.events_with_note(|note| matches!(note, Note::Promoted { .. })).is_empty()
}

fn is_save(order: &Order) -> bool {
    matches!(order.command, Command::Save(_))
}

fn many_saves(run: &Run, total: usize) -> Outcome {
    let confirmed = run.events_with_note(|note| matches!(note, Note::Saved { .. })).len();
    let lost = run.end.world.history().lost_by(newest_leader(run.end.world).1).count();
    Outcome::new(run.trace.last(), format!("The leader confirms {confirmed} of {total} saves."))
        .because(format!("The last leader’s log lacks {lost} of the confirmed changes."))
        .row("saves", "All saves", &format!("{confirmed} saved, {lost} lost"))
        .failed_results(lost + total.saturating_sub(confirmed))
}

/// Returns the faults that have hit a save, a promotion or a copy for `follower` by `event`.
fn copy_setbacks(run: &Run, follower: NodeId, event: u32) -> Vec<DeliveryObstacle> {
    message_obstacles(run, event, &|message, payload| match payload {
        Message::Replicate { .. } => message.name.to == follower,
        _ => matches!(payload, Message::Write { .. } | Message::Promote { .. }),
    })
}

/// Returns ", because" or another `conjunction` with up to two clauses on the last `obstacles`.
fn reasons(run: &Run, conjunction: &str, obstacles: &[DeliveryObstacle], event: u32) -> String {
    let latest_first: Vec<DeliveryObstacle> = obstacles.iter().rev().copied().collect();
    let mut all = obstacle_clauses(run, &latest_first, event);
    all.truncate(2);
    if all.is_empty() { String::new() } else { format!(", {conjunction} {}", english_list(&all)) }
}
