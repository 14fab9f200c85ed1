//! The commands and faults of the story's runs.

use crate::Paxos;
use crate::engine::algorithm::both;
use crate::engine::ballot::{FIRST_CAR, Paint};
use crate::engine::cast::{MIA, TOM, acceptors};
use crate::engine::commands::Command;
use crate::settings::Settings;
use lesson::Cue;
use lesson::kit::story::command_at;
use sim::{Intervention, MessageFault, MessageName, Span, Time};

/// Tom's Prepare arrives between Mia's two phases.
pub(crate) const DUEL: &str = "skip=all&do=100ms.propose.M.gold~130ms.propose.T.purple";

/// With this delay, Mia's Accept arrives just after Tom's Prepare.
const LATE: MessageFault = MessageFault::Delay(Span::ms(180));

/// Returns the default run. Mia's Accept is in time only at the first Q2 acceptors, and Tom's
/// Prepare reaches only the last Q1. So their quorums overlap as little as possible.
pub(crate) fn script(settings: &Settings) -> Vec<Cue<Paxos>> {
    let mut cues = vec![
        command_at(Span::ms(100), MIA, Command { car: FIRST_CAR, color: Paint::Gold }),
        command_at(Span::ms(300), TOM, Command { car: FIRST_CAR, color: Paint::Purple }),
    ];
    if !settings.is_paxos() {
        return cues;
    }
    let fault = |message, fault| Cue::at(Time(0), Intervention::MessageFault(message, fault));
    for to in acceptors(settings.n).skip(settings.q2.into()) {
        cues.push(fault(MessageName { from: MIA, to, ordinal: 2 }, LATE));
    }
    for to in acceptors(settings.n - settings.q1) {
        cues.push(fault(MessageName { from: TOM, to, ordinal: 1 }, MessageFault::Drop));
    }
    cues
}

/// Returns the run in which one acceptor misses Mia's first message while another is down, as far
/// as there are enough acceptors for that.
pub(crate) fn split_vote(settings: &Settings) -> &'static str {
    match settings.n {
        1 => both!(),
        2 => both!("~0.drop.M-B.1"),
        _ => both!("~0.crash.B~0.drop.M-C.1"),
    }
}
