//! Tells the reader's crash or cut under two-phase commit with one coordinator, and without a
//! protocol. `effects.rs` says who waits, `catch_up.rs` which message ends the wait, and
//! `ending.rs` what it has cost. `../meaning.rs` says what a restarted node finds in its log.

mod catch_up;
mod effects;
mod ending;

use super::chapter_1::FORGOTTEN;
use super::facts::{Run, TX, Transfer};
use super::outcomes::{Fate, transfer_fate};
use super::phrases::{accounts, by_count};
use crate::checks::balances::bank_state;
use crate::engine::algorithm::switched_off;
use crate::engine::message::Message;
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Tx, account, node};
use crate::{TwoPhaseCommit, Variant};
use lesson::kit::words::capitalize;
use lesson::telling::{DeliveryObstacle, Outage, Recovery, Telling};
use sim::NodeId;

/// Whether the run has one transfer and one coordinator, keeps every rule, and uses a form of
/// two-phase commit or no protocol.
pub(super) fn is_plain(lesson: &TwoPhaseCommit) -> bool {
    !matches!(lesson.variant, Variant::Saga | Variant::ThreePhase)
        && !lesson.is_replicated()
        && lesson.concurrent == 1
        && switched_off(lesson).is_empty()
}

pub(super) fn outage(run: &Run, outage: &Outage, story: &mut Telling) -> Option<Recovery> {
    is_plain(run.settings).then_some(())?;
    let count = story.parts.len();
    effects::tell(run, outage, story);
    catch_up::tell(run, outage, story);
    // A coordinator's crash may do the same harm as the chapter's own.
    let has_crashed = outage.crashes.iter().any(|(id, _)| *id == COORDINATOR);
    let has_news = story.parts.len() > count || has_crashed && transfer_fate(run) != Fate::Done;
    drop_outdated_parts(run, story);
    match outage.end {
        None => Some(Recovery::Pending { effects: effects::IDS, waiting: lasting_locks(run) }),
        Some(_) if !has_news && outage.changed_results.is_empty() => Some(Recovery::Unneeded),
        Some(end) => ending::tell(run, outage, story, end).map(Recovery::Complete),
    }
}

/// Drops the written text that waits for a repair, or that the parts about the outage replace.
fn drop_outdated_parts(run: &Run, story: &mut Telling) {
    let is_over = run.end.world.history().transactions().all(|(tx, _)| !is_open(run, tx));
    let has_own_return = catch_up::has_own_return(run, story);
    for part in story.parts.iter_mut().filter(|_| has_own_return) {
        if let Some(rest) = part.text.strip_prefix(FORGOTTEN) {
            part.text = rest.trim_start().to_string().into();
        }
    }
    story.parts.retain(|part| match part.id {
        "both-or-neither" => is_over,
        id => !(has_own_return && catch_up::WRITTEN_RETURNS.contains(&id)),
    });
}

/// Whether the coordinator still has `tx` in its memory when the run ends. A crashed one keeps its
/// last state.
fn is_open(run: &Run, tx: Tx) -> bool {
    let coordinator = run.end.world.node(COORDINATOR).coordinator();
    coordinator.is_some_and(|it| it.transactions.contains_key(&tx))
}

/// Says which accounts are locked when the run ends, and why.
fn lasting_locks(run: &Run) -> Option<String> {
    let last = run.trace.last();
    let locked = Some(locking(run, last)).filter(|it| !it.is_empty())?;
    let is_down =
        |id: &&NodeId| run.crash_or_pause(**id, last) == Some(DeliveryObstacle::Down(**id));
    Some(match locked.iter().find(is_down) {
        Some(id) => format!(
            "Account {} stays locked, because {} cannot learn the decision while it is down.",
            account(*id),
            node(*id)
        ),
        None => format!(
            "{} {} locked for as long as no decision arrives.",
            capitalize(&accounts(run.settings, &locked)),
            by_count(&locked, "stays", "stay")
        ),
    })
}

/// Returns the nodes whose accounts are locked after `event`.
fn locking(run: &Run, event: u32) -> Vec<NodeId> {
    run.at(event, |shot| {
        let is_locked = |id: &NodeId| bank_state(run.settings, shot.world, *id).lock.is_some();
        run.settings.banks().filter(is_locked).collect()
    })
}

/// Returns the word for the transaction `tx`. The chapters have one transfer, and at most an audit.
pub(super) fn task_of(run: &Run, tx: Tx) -> &'static str {
    let has_transfer = Transfer::find(run).is_some();
    if tx == TX && has_transfer { "transfer" } else { "audit" }
}

/// Names a message that the coordinator repeats until it gets a reply.
fn repeated(message: &Message) -> Option<(Tx, &'static str)> {
    Some(match *message {
        Message::Commit { tx } => (tx, "[[COMMIT]]"),
        Message::Abort { tx } => (tx, "[[ABORT]]"),
        Message::Move { tx, change: ..0 } => (tx, "the debit"),
        Message::Move { tx, change: 0 } => (tx, "the audit’s request"),
        Message::Move { tx, .. } => (tx, "the credit"),
        _ => return None,
    })
}
