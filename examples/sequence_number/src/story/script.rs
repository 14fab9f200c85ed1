//! The default run, in which the first update is slow.

use crate::SequenceNumber;
use crate::engine::commands::PUBLISH;
use crate::engine::protocol::SERVER;
use lesson::Cue;
use sim::{Intervention, MessageFault, Span, Time};

pub fn script() -> Vec<Cue<SequenceNumber>> {
    let publish = |us| Cue::at(Time(us), Intervention::Command(SERVER, PUBLISH));
    let slow = MessageFault::Delay(Span::ms(40));
    let delay_first = Cue::sent(|_, _, _| true, slow, "the first update is slow".into());
    vec![publish(5_000), delay_first, publish(20_000)]
}
