//! The requests and faults of the default run, in which Ana pays and the first “Paid” reply is
//! lost.

use super::Idempotency;
use super::message::{Answer, Message, Pay};
use super::phone::PURCHASE_DELAY;
use super::protocol::ANA;
use super::settings::Workload;
use crate::kit::story::command_at;
use crate::lesson::Cue;
use crate::sim::{MessageFault, NodeId};

pub(super) fn script(settings: &Idempotency) -> Vec<Cue<Idempotency>> {
    let mut script = vec![command_at(PURCHASE_DELAY, ANA, Pay::Once)];
    if settings.workload == Workload::Scenario {
        let is_paid = |_, to: NodeId, message: &Message| {
            to == ANA && matches!(message, Message::Reply(_, Answer::Paid(_)))
        };
        let description = "the first “Paid” for Ana is lost".to_string();
        script.push(Cue::sent(is_paid, MessageFault::Drop, description));
    }
    script
}
