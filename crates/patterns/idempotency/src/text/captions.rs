//! The caption of each event, in the names that the scene uses. The event's notes continue it.

use super::network;
use crate::Idempotency;
use crate::engine::message::{Answer, Message, Note, Pay, Timer};
use crate::engine::protocol::{ANA, CROWD, SERVICE, WAREHOUSE};
use lesson::{Caption, Moment, caption};
use sim::{Event, Fault, NodeId, Outcome};

type Now<'m> = Moment<'m, Idempotency>;

/// Returns the caption of an event, or `None` if the shared one fits. The captions of commands and
/// faults do not depend on the settings, because they identify a script when runs are compared.
pub(crate) fn caption(now: &Now<'_>) -> Option<Caption> {
    let clause = match (&now.step.event, now.step.applied.outcome) {
        (None, Outcome::TookEffect) | (Some(Event::Deliver { .. }), Outcome::Lost(_)) => {
            return network::caption(now);
        }
        (Some(Event::Command { node, command }), Outcome::Lost(_)) => {
            caption!("{} is not running, so it cannot {command}", name(*node))
        }
        (Some(event), Outcome::TookEffect) => clause(now, event)?,
        _ => return None,
    };
    Some(clause.sentence())
}

fn clause(now: &Now<'_>, event: &Event<Idempotency>) -> Option<Caption> {
    Some(match *event {
        Event::Start => caption!("the payment service waits for its first request"),
        Event::Command { command: Pay::Once, .. } => caption!("Ana starts a purchase on her phone"),
        Event::Command { .. } => caption!("Ana's phone starts many purchases at once"),
        Event::Deliver { from, to, message } => arrival(now, from, to, message),
        Event::Timer { timer: Timer::Work(_) | Timer::SaveKey(_), .. }
            if now.crashed_mid_step() =>
        {
            caption!("the payment is almost done")
        }
        Event::Timer { timer: Timer::Rush, .. } => caption!("the crowd of other customers pays"),
        Event::Timer { node, timer } => caption!("{} {}", actor(node), timer_action(now, timer)?),
        Event::Fault(Fault::Restart(SERVICE)) => {
            caption!("the payment service restarts with its database, but with an empty memory")
        }
        _ => return None,
    })
}

/// Returns the name of a node inside a sentence.
pub(super) fn name(node: NodeId) -> Caption {
    let name = match node {
        ANA => "Ana's phone",
        SERVICE => "the payment service",
        WAREHOUSE => "the warehouse",
        _ => "the crowd",
    };
    Caption::node(node, name)
}

fn actor(node: NodeId) -> Caption {
    if node == CROWD { Caption::node(node, "a phone in the crowd") } else { name(node) }
}

fn arrival(now: &Now<'_>, from: NodeId, to: NodeId, message: Message) -> Caption {
    let title = match message {
        Message::Charge(request) if request.attempt > 1 => caption!("a retry"),
        Message::OrderPaid(_) => message.title().into(),
        Message::Ack(_) => caption!("an ACK"),
        _ => caption!("“{}”", message.title()),
    };
    let effect = match message {
        Message::Reply(_, Answer::InProgress | Answer::Busy) => {
            ". That confirms no payment, so the phone does not act on it"
        }
        Message::Reply(..) if now.notes().next().is_none() => ", but already knew that result",
        Message::Ack(_) => ". That OrderPaid is delivered, so it need not be sent again",
        _ => "",
    };
    caption!("{} receives {title} from {}{effect}", actor(to), name(from))
}

fn timer_action(now: &Now<'_>, timer: Timer) -> Option<&'static str> {
    let (_, note) = now.notes().next()?;
    Some(match (timer, note) {
        (Timer::Timeout(_), _) => "times out without hearing “Paid”",
        (Timer::Backoff(_), _) => "has finished waiting",
        (Timer::Work(_), Note::Charges(key, _)) if key.purchase.node == ANA => "charges Ana $40",
        (Timer::Work(_), _) => "charges another customer $40",
        (Timer::SaveKey(_), _) => "follows the charge with a second write",
        (Timer::Relay, _) => "is still missing an ACK",
        (Timer::Expire(_), _) => "has kept a key for its whole lifetime",
        (Timer::Rush, _) => return None,
    })
}
