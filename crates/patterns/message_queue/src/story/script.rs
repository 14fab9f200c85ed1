//! The commands and the fault of the default run.

use crate::MessageQueue;
use crate::engine::commands::Command;
use crate::engine::message::{Customer, PackerId};
use crate::engine::protocol::SHOP;
use lesson::Cue;
use lesson::kit::story::command_at;
use sim::{Fault, Intervention, Span, Time};

/// Returns the default run, in which three orders are placed while Packer 1 is down.
pub(crate) fn script(settings: &MessageQueue) -> Vec<Cue<MessageQueue>> {
    let crash = Intervention::Fault(Fault::Crash(settings.node_of(PackerId(1))));
    let order = |ms, customer| command_at(Span::ms(ms), SHOP, Command::Order(customer));
    vec![
        Cue::at(Time(100_000), crash),
        order(200, Customer::Ana),
        order(400, Customer::Ben),
        order(600, Customer::Ana),
    ]
}
