//! The caption of an event: what reached a node, and what the node does about it. The sentences of
//! the event's notes (`notes.rs`) follow the caption, so it leaves out what they say.

use super::commands::describe_command;
use super::names::{Names, TxName, account, node};
use super::reactions::{action, reaction};
use crate::TwoPhaseCommit;
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note, Timer, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Record, Tx};
use lesson::Moment;
use lesson::text::{capitalize, quote_title_if_needed};
use sim::{Event, NodeId, Outcome};

pub(super) type Now<'m> = Moment<'m, TwoPhaseCommit>;

/// Returns the caption, or `None` if the shared one fits.
pub(crate) fn caption(now: &Now) -> Option<String> {
    let text = match (&now.step.event, now.step.applied.outcome) {
        (None, Outcome::TookEffect) | (Some(Event::Deliver { .. }), Outcome::Lost(_)) => {
            mishap(now)?
        }
        (Some(Event::Command { command, .. }), Outcome::Lost(_)) => {
            format!("the coordinator is not running, so it misses the request to {command}")
        }
        (Some(event), Outcome::TookEffect) => handled(now, event)?,
        _ => return None,
    };
    Some(capitalize(&text) + ".")
}

fn handled(now: &Now, event: &Event<TwoPhaseCommit>) -> Option<String> {
    Some(match event {
        Event::Command { command, .. } => describe_command(command),
        Event::Deliver { from, to, message } => delivery(now, *from, *to, message),
        Event::Timer { node, timer } => timeout(now, *node, *timer) + &effect(now),
        Event::Fsynced { node, token } => fsync(now, *node, *token)?,
        Event::Start | Event::Fault(_) => return None,
    })
}

pub(super) fn names<'m>(now: &Now<'m>) -> Names<'m> {
    Names::Words(now.protocol, now.world.history())
}

/// Returns ", so it" and the node's action, unless a note tells that action.
fn effect(now: &Now) -> String {
    let is_untold =
        now.notes().all(|(_, note)| matches!(note, Note::Verdict { .. } | Note::Audited { .. }));
    let action = is_untold.then(|| action(now)).flatten();
    action.map(|action| [", so it ", &action].concat()).unwrap_or_default()
}

/// Returns " for Transfer 2", unless `tx` is the only transfer or a note names it.
fn for_transaction(now: &Now, tx: Tx) -> String {
    match names(now).name(tx) {
        TxName::OnlyTransfer => String::new(),
        _ if now.notes().next().is_some() => String::new(),
        name => format!(" for {name}"),
    }
}

/// Returns a message's name inside a sentence, without its transaction.
pub(super) fn label(now: &Now, message: &Message) -> String {
    let (_, title, detail) = names(now).message_label(message);
    match (message, detail) {
        (Message::Ack { .. }, _) => "an acknowledgment (ACK)".to_string(),
        (Message::Moved { .. }, _) if title.contains('$') => ["the balance ", &title].concat(),
        (Message::Accept { .. }, Some(decision)) => ["the proposal ACCEPT ", &decision].concat(),
        _ => quote_title_if_needed(&title),
    }
}

fn full_label(now: &Now, message: &Message) -> String {
    label(now, message) + &for_transaction(now, names(now).message_label(message).0)
}

fn delivery(now: &Now, from: NodeId, to: NodeId, message: &Message) -> String {
    let sender = if from == COORDINATOR { String::new() } else { [" from ", &node(from)].concat() };
    let rest = if now.notes().next().is_none() {
        reaction(now, to, message)
    } else {
        unlocking(now).unwrap_or_else(|| effect(now))
    };
    format!("{} receives {}{sender}{rest}", node(to), full_label(now, message))
}

/// Returns the clause for a decision that frees an account.
fn unlocking(now: &Now) -> Option<String> {
    let (who, Note::Applied { tx, decision, why: Why::Told(_), .. }) = now.notes().last()? else {
        return None;
    };
    let change = now.world.node(who).wal().prepared(*tx)?;
    let rules = [Line::Lock, Line::LockAgain, Line::OnlyOnce];
    if !rules.into_iter().all(|rule| now.protocol.is_enabled(rule)) {
        return None;
    }
    let changes = if *decision == Decision::Commit && change != 0 { "changes and " } else { "" };
    Some(format!(", so it {changes}unlocks account {}", account(who)))
}

fn timeout(now: &Now, who: NodeId, timer: Timer) -> String {
    let (tx, state) = match timer {
        Timer::Deadline(tx) => (tx, " has not received every YES in time"),
        Timer::Resend(tx) => (tx, " still lacks a reply"),
        Timer::Ask(tx) => (tx, " has still heard no decision"),
        Timer::Silence(tx) => (tx, " has waited too long for a decision"),
        Timer::Tally(tx) => (tx, " stops waiting for replies"),
        Timer::Step(tx) => (tx, " has not received DONE in time"),
    };
    node(who) + state + &for_transaction(now, tx)
}

fn fsync(now: &Now, who: NodeId, token: u64) -> Option<String> {
    let record = now.world.node(who).wal().made_durable_by(token)?.pop()?;
    let transaction = for_transaction(now, record.tx());
    let is_silent = now.step.applied.effects.is_empty() && !now.crashed_mid_step();
    let rest = if is_silent { ", where a crash cannot erase it" } else { &effect(now) };
    Some(match record {
        // The scene does not draw the record of a read.
        Record::Moved { change: 0, .. } => {
            node(who) + " has finished reading" + &transaction + rest
        }
        _ => format!("{}{transaction} is now on {}'s disk{rest}", record.kind(), node(who)),
    })
}

/// Describes the loss of a message, or a fault of one that has been sent.
fn mishap(now: &Now) -> Option<String> {
    let (flight, fate) = pieces::disturbed_message(now)?;
    let message = full_label(now, &flight.message);
    Some(format!("{message} from {} to {} {fate}", node(flight.name.from), node(flight.name.to)))
}
