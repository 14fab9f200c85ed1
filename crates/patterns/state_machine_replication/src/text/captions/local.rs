//! The captions of the steps that no message causes: commands, timers and disk writes.

use super::nouns::{name, request};
use super::{Clauses, Now, has_note, has_notes};
use crate::engine::message::{Command, Message, Note, Timer};
use crate::engine::rules::{Answer, Round};
use crate::text::{actor, command_caption, needs_no_repair};
use lesson::kit::words::pluralize;
use lesson::{Caption, caption};
use sim::{NodeId, Outcome};

pub(super) fn command(now: &Now<'_>, id: NodeId, command: &Command) -> Option<Caption> {
    let who = name(now.protocol, id);
    let action = command.action();
    if let Outcome::Lost(why) | Outcome::NoEffect(why) = now.step.applied.outcome {
        let request = request(action?);
        return Some(caption!("{who} is asked to send {request}. It has no effect: {why}"));
    }
    if let Some(action) = action.filter(|_| !has_notes(now)) {
        let request = request(action);
        return Some(caption!("{who} queues {request}, because an earlier request is still open"));
    }
    if *command == Command::Repair && !has_note(now, |it| matches!(it, Note::Repaired { .. })) {
        return Some(needs_no_repair(who));
    }
    let is_subscription = matches!(command, Command::Subscribe | Command::Unsubscribe);
    if is_subscription && now.sent().next().is_none() {
        return Some(caption!("{who} is about to {command}"));
    }
    Some(command_caption(who, command))
}

pub(super) fn timer(now: &Now<'_>, id: NodeId, timer: Timer) -> Clauses {
    let who = name(now.protocol, id);
    let has_sent = now.sent().next().is_some();
    let predicate = match timer {
        Timer::Heartbeat => return heartbeat(now, who),
        Timer::Election if has_notes(now) => "'s election timer runs out",
        Timer::Election => "'s election timer runs out, but it may not become a candidate",
        Timer::Quorum if has_notes(now) => " checks which nodes it still hears",
        Timer::Quorum => " checks that it has recently heard from a majority, and keeps leading",
        Timer::Fail => " is about to crash",
        Timer::Retry | Timer::Persist => " still has no result for its request",
        Timer::Report if has_sent => " reports its lost log to the event stream again",
        Timer::Subscribe if has_sent => " has no acknowledgment, so it asks the event stream again",
        Timer::Redeliver if has_sent => " resends an event that is not acknowledged yet",
        Timer::Report | Timer::Subscribe | Timer::Redeliver => {
            " checks whether an acknowledgment is missing"
        }
    };
    vec![who + predicate]
}

fn heartbeat(now: &Now<'_>, who: Caption) -> Clauses {
    let to_nodes = || now.sent().filter(|it| it.name.to.0 < now.protocol.nodes);
    let count = to_nodes().count() as u64;
    if count == 0 {
        return vec![who + "'s heartbeat timer runs out"];
    }
    let is_empty =
        |it: &Message| matches!(it, Message::Append { entries, .. } if entries.is_empty());
    let purpose = if to_nodes().all(|it| is_empty(&it.message)) {
        ", to prevent a new election"
    } else {
        ", and includes what a node may still lack"
    };
    vec![caption!("{who} sends a heartbeat to {}", pluralize(count, "node")), purpose.into()]
}

pub(super) fn fsync(now: &Now<'_>, id: NodeId) -> Clauses {
    let effect = now.sent().find_map(|it| match it.message {
        Message::Vote { round: Round::Real, .. } => Some(caption!(", so it asks for votes")),
        Message::Accepted { .. } => Some(caption!(", so it replies to {}", actor(it.name.to))),
        Message::Rejected { .. } | Message::Voted { answer: Answer::No, .. } => {
            Some(caption!(", so it sends its rejection"))
        }
        _ => None,
    });
    vec![actor(id) + " finishes writing to disk", effect.unwrap_or_default()]
}
