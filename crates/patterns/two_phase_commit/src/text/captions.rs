//! The caption of an event: what reached a node, and what the node does about it. The sentences of
//! the event's notes (`notes.rs`) follow the caption, so it leaves out what they say.

use super::commands::describe_command;
use super::names::{Names, TxName, account, actor};
use super::reactions::{action, reaction};
use crate::TwoPhaseCommit;
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note, Timer, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Record, Task, Tx};
use lesson::text::quote_title_if_needed;
use lesson::{Caption, Moment, caption};
use sim::{Event, NodeId, Outcome};

pub(super) type Now<'m> = Moment<'m, TwoPhaseCommit>;

/// Returns the caption, or `None` if the shared one fits.
pub(crate) fn caption(now: &Now) -> Option<Caption> {
    let text = match (&now.step.event, now.step.applied.outcome) {
        (None, Outcome::TookEffect) | (Some(Event::Deliver { .. }), Outcome::Lost(_)) => {
            mishap(now)?
        }
        (Some(Event::Command { command, .. }), Outcome::Lost(_)) => {
            caption!("the coordinator is not running, so it misses the request to {command}")
        }
        (Some(event), Outcome::TookEffect) => handled(now, event)?,
        _ => return None,
    };
    Some(text.sentence())
}

fn handled(now: &Now, event: &Event<TwoPhaseCommit>) -> Option<Caption> {
    Some(match event {
        Event::Command { command, .. } => describe_command(command),
        Event::Deliver { from, to, message } => delivery(now, *from, *to, message),
        Event::Timer { node, timer } => timeout(now, *node, *timer) + effect(now),
        Event::Fsynced { node, token } => fsync(now, *node, *token)?,
        Event::Start | Event::Fault(_) => return None,
    })
}

pub(super) fn names<'m>(now: &Now<'m>) -> Names<'m> {
    Names::Words(now.protocol, now.world.history())
}

/// Returns ", so it" and the node's action, unless a note tells that action.
fn effect(now: &Now) -> Caption {
    let is_untold =
        now.notes().all(|(_, note)| matches!(note, Note::Verdict { .. } | Note::Audited { .. }));
    let action = is_untold.then(|| action(now)).flatten();
    action.map(|action| caption!(", so it {action}")).unwrap_or_default()
}

/// Returns " for Transfer 2", unless `tx` is the only transfer or a note names it.
fn for_transaction(now: &Now, tx: Tx) -> Caption {
    match names(now).name(tx) {
        TxName::OnlyTransfer => Caption::EMPTY,
        _ if now.notes().next().is_some() => Caption::EMPTY,
        name => caption!(" for {name}"),
    }
}

/// Returns a message's name inside a sentence, without its transaction.
pub(super) fn label(now: &Now, message: &Message) -> Caption {
    let (tx, title, detail) = names(now).message_label(message);
    match (message, detail) {
        (Message::Ack { .. }, _) => caption!("an acknowledgment (ACK)"),
        (Message::Moved { .. }, _) if names(now).task(tx) == Task::Audit => {
            caption!("the balance {title}")
        }
        (Message::Accept { .. }, Some(decision)) => caption!("the proposal ACCEPT {decision}"),
        _ => quote_title_if_needed(&title).into(),
    }
}

fn full_label(now: &Now, message: &Message) -> Caption {
    label(now, message) + for_transaction(now, names(now).message_label(message).0)
}

fn delivery(now: &Now, from: NodeId, to: NodeId, message: &Message) -> Caption {
    let sender =
        if from == COORDINATOR { Caption::EMPTY } else { caption!(" from {}", actor(from)) };
    let rest = if now.notes().next().is_none() {
        reaction(now, to, message)
    } else {
        unlocking(now).unwrap_or_else(|| effect(now))
    };
    caption!("{} receives {}{sender}{rest}", actor(to), full_label(now, message))
}

/// Returns the clause for a decision that frees an account.
fn unlocking(now: &Now) -> Option<Caption> {
    let (who, Note::Applied { tx, decision, why: Why::Told(_), .. }) = now.notes().last()? else {
        return None;
    };
    let change = now.world.node(who).wal().prepared(*tx)?;
    let rules = [Line::Lock, Line::LockAgain, Line::OnlyOnce];
    if !rules.into_iter().all(|rule| now.protocol.is_enabled(rule)) {
        return None;
    }
    let changes = if *decision == Decision::Commit && change != 0 { "changes and " } else { "" };
    Some(caption!(", so it {changes}unlocks account {}", account(who)))
}

fn timeout(now: &Now, who: NodeId, timer: Timer) -> Caption {
    let (tx, state) = match timer {
        Timer::Deadline(tx) => (tx, " has not received every YES in time"),
        Timer::Resend(tx) => (tx, " still lacks a reply"),
        Timer::Ask(tx) => (tx, " has still heard no decision"),
        Timer::Silence(tx) => (tx, " has waited too long for a decision"),
        Timer::Tally(tx) => (tx, " stops waiting for replies"),
        Timer::Step(tx) => (tx, " has not received DONE in time"),
    };
    actor(who) + state + for_transaction(now, tx)
}

fn fsync(now: &Now, who: NodeId, token: u64) -> Option<Caption> {
    let record = now.world.node(who).wal().made_durable_by(token)?.pop()?;
    let transaction = for_transaction(now, record.tx());
    let rest = if now.crashed_mid_step() {
        // The sentence about the crash says what was sent.
        Caption::default()
    } else if now.step.applied.effects.is_empty() {
        caption!(", where a crash cannot erase it")
    } else {
        effect(now)
    };
    Some(match record {
        // The scene does not draw the record of a read.
        Record::Moved { change: 0, .. } => {
            caption!("{} has finished reading{transaction}{rest}", actor(who))
        }
        _ => caption!("{}{transaction} is now on {}'s disk{rest}", record.kind(), actor(who)),
    })
}

/// Describes the loss of a message, or a fault of one that has been sent.
fn mishap(now: &Now) -> Option<Caption> {
    let (flight, fate) = pieces::disturbed_message(now)?;
    let message = full_label(now, &flight.message);
    Some(caption!("{message} from {} to {} {fate}", actor(flight.name.from), actor(flight.name.to)))
}
