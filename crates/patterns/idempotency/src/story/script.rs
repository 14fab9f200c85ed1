//! The requests and faults of the default run, in which Ana pays and the first “Paid” reply is
//! lost.

use crate::Idempotency;
use crate::engine::message::{Answer, Message, Pay};
use crate::engine::phone::PURCHASE_DELAY;
use crate::engine::protocol::ANA;
use crate::settings::Workload;
use lesson::Cue;
use lesson::kit::story::command_at;
use sim::{MessageFault, NodeId};

pub(crate) fn script(settings: &Idempotency) -> Vec<Cue<Idempotency>> {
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
