//! Says what the network does to a message: a loss, a delay or a duplicate.

use crate::Federation;
use crate::lesson::Moment;
use crate::sim::{DeliveryStatus, Envelope, Loss, MessageFault, Outcome};

/// Returns the message that this step loses or disturbs, with a predicate such as "is held".
pub(super) fn mishap<'m>(
    now: &Moment<'m, Federation>,
) -> Option<(&'m Envelope<Federation>, String)> {
    let envelope = now.flights.get(now.step.flight? as usize)?;
    let predicate = match (now.step.applied.outcome, now.step.fate) {
        (Outcome::Lost(_), _) => match envelope.journey {
            DeliveryStatus::Lost(_, Loss::Cut) => "is lost at a cut connection",
            DeliveryStatus::Lost(_, Loss::Down) => "is lost, because the receiver is down",
            _ => "is lost",
        },
        (Outcome::Done, Some((_, fault))) => match fault {
            MessageFault::Drop => "is dropped",
            MessageFault::Duplicate => "is duplicated",
            MessageFault::Hold => "is held",
            MessageFault::Deliver => "is delivered at once",
            MessageFault::Delay(span) => {
                return Some((envelope, format!("is slow: it takes {span}")));
            }
        },
        _ => return None,
    };
    Some((envelope, predicate.to_string()))
}
