//! Says what the network does to a message, such as a loss, a delay or a duplicate. The pattern
//! names the message and its nodes.

use lesson::{Caption, Moment, caption};
use sim::{DeliveryStatus, Envelope, LossReason, MessageFault, Outcome, Protocol};

/// Returns the message that this step loses or disturbs, with a predicate such as "is duplicated".
/// A fault for a message that has yet to be sent has none.
pub fn disturbed_message<'m, P: Protocol>(
    now: &Moment<'m, P>,
) -> Option<(&'m Envelope<P>, Caption)> {
    let envelope = now.envelopes.get(now.step.envelope_index? as usize)?;
    let predicate = match (now.step.applied.outcome, now.step.message_fault) {
        (Outcome::Lost(_), _) => loss(envelope.status).into(),
        (Outcome::TookEffect, Some((_, fault))) => message_fault(fault),
        _ => return None,
    };
    Some((envelope, predicate))
}

fn loss(status: DeliveryStatus) -> &'static str {
    match status {
        DeliveryStatus::Lost(_, LossReason::LinkCut) => "is lost, because the connection was cut",
        DeliveryStatus::Lost(_, LossReason::ReceiverDown) => {
            "is lost, because the receiver is down"
        }
        _ => "is lost in the network",
    }
}

fn message_fault(fault: MessageFault) -> Caption {
    let predicate = match fault {
        MessageFault::Delay(span) => return caption!("is slow: it takes {span}"),
        MessageFault::Drop => "is dropped",
        MessageFault::Duplicate => "is duplicated",
        MessageFault::Hold => "is held in the network",
        MessageFault::Deliver => "is delivered at once",
    };
    predicate.into()
}
