//! The captions of messages that are lost, delayed, held or duplicated.

use super::events::{Now, name, noun};
use crate::kit::words::capitalize;
use crate::sim::{DeliveryStatus, Loss, MessageFault, Outcome};

pub(super) fn caption(now: &Now<'_>) -> Option<String> {
    let envelope = now.flights.get(now.step.flight? as usize)?;
    let fate = match (now.step.fate, now.step.applied.outcome, envelope.journey) {
        (Some((_, fault)), Outcome::Done, _) => message_fault(fault),
        (None, Outcome::Lost(_), DeliveryStatus::Lost(_, why)) => loss(why).to_string(),
        _ => return None,
    };
    let message = capitalize(&noun(now, envelope.message));
    let from = name(envelope.name.from);
    let to = name(envelope.name.to);
    Some(format!("{message} from {from} to {to} is {fate}."))
}

fn loss(why: Loss) -> &'static str {
    match why {
        Loss::Down => "lost, because the receiver is down",
        Loss::Cut => "lost, because the connection was cut",
        Loss::Weather | Loss::Dropped => "lost on the way",
    }
}

fn message_fault(fault: MessageFault) -> String {
    let fate = match fault {
        MessageFault::Delay(span) => return format!("delayed: it takes {span}"),
        MessageFault::Drop => "dropped by the network",
        MessageFault::Duplicate => "sent twice",
        MessageFault::Hold => "held back by the network",
        MessageFault::Deliver => "delivered at once",
    };
    fate.to_string()
}
