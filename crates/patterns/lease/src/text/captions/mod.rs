//! The caption of each event, in the scene's names. The event's notes follow it (`text/events.rs`),
//! so a caption tells an effect only if no note does.

mod deliveries;
mod network;
mod nouns;
mod timers;

use crate::Lease;
use crate::engine::message::{Command, Message, Note, SHARES};
use lesson::{Caption, Moment, caption};
use nouns::name;
use sim::{Event, Fault, NodeId, Outcome};

type Now<'m> = Moment<'m, Lease>;

/// Returns the caption of this step, or `None` to use the generic caption.
pub(crate) fn caption(now: &Now<'_>) -> Option<Caption> {
    network::caption(now).or_else(|| {
        let (actor, predicate) = action(now)?;
        Some(caption!("{}{predicate}.", name(now.protocol, actor)).capitalized())
    })
}

/// Returns the node that acts, and the words after its name.
fn action(now: &Now<'_>) -> Option<(NodeId, Caption)> {
    match now.step.event.as_ref()? {
        Event::Command { node, command } => Some((*node, request(now, command))),
        _ if now.step.applied.outcome != Outcome::TookEffect => None,
        Event::Deliver { from, to, message } => {
            Some((*to, deliveries::predicate(now, *from, *to, message)))
        }
        Event::Timer { node, timer } => Some((*node, timers::predicate(now, *timer).into())),
        Event::Fsynced { node, .. } => Some((*node, caption!(" finishes writing a lease to disk"))),
        Event::Fault(Fault::Restart(node)) if requests_lease(now) => {
            Some((*node, caption!(" restarts without a lease, and asks for one")))
        }
        Event::Start | Event::Fault(_) => None,
    }
}

fn request(now: &Now<'_>, command: &Command) -> Caption {
    match (now.step.applied.outcome, command) {
        (Outcome::TookEffect, Command::Read(_)) => caption!(" wants to buy {SHARES} shares"),
        (Outcome::TookEffect, _) => caption!(" is asked to {command}"),
        (Outcome::Lost(why) | Outcome::NoEffect(why), _) => {
            caption!(" is asked to {command}. It has no effect: {why}")
        }
    }
}

fn first_sent<'m>(now: &Now<'m>) -> Option<&'m Message> {
    now.sent().next().map(|envelope| &envelope.message)
}

fn requests_lease(now: &Now<'_>) -> bool {
    matches!(first_sent(now), Some(Message::Acquire { .. }))
}

/// Names the buyer in a trade, because its subtitle may follow one about the other trader.
pub(super) fn note_text(lease: &Lease, note: &Note) -> Caption {
    let Note::Traded { op, price: paid, .. } = note else { return note.caption() };
    let number = if op.node == lease.trader_id(1) { 1 } else { 2 };
    let buyer = Caption::node(op.node, super::role::trader(number));
    caption!("{buyer} buys {SHARES} shares at {}.", super::price(*paid))
}
