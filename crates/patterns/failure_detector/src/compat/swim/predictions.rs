//! The released `Beat::predict` of SWIM's story parts, frozen for programs that call it. The lab
//! asks the questions of `story/adaptive/swim/questions.rs` instead.

use crate::FailureDetector;
use crate::engine::message;
use crate::engine::protocol::Node;
use crate::engine::swim::member_status::{MemberStatus, State};
use crate::engine::swim::{Message, Note, Order, Source};
use crate::kit::faults::{crashed, fault};
use crate::kit::story::{Question, add_predictions};
use crate::lesson::Beat;
use crate::sim::{Fault, Status};
use crate::story::adaptive::swim::{Now, find, notes};

pub(crate) fn with_predictions(beats: Vec<Beat<FailureDetector>>) -> Vec<Beat<FailureDetector>> {
    add_predictions(beats, |beat| match beat.title {
        "member-crash" => beat.asking(FIRST_PROBE_QUESTION, will_be_pinged, first_probe_answer),
        "ask-others" => beat.asking(INDIRECT_PROBE_QUESTION, |_| true, indirect_probe_answer),
        "suspect" => beat.asking(SUSPECT_OUTCOME_QUESTION, |_| true, suspect_outcome_answer),
        "pause" => beat.asking(PAUSE_REACTION_QUESTION, seems_alive, pause_reaction_answer),
        _ => beat,
    })
}

const FIRST_PROBE_QUESTION: Question = (
    "A member has crashed. When will another one first ping it?",
    &["Within one period", "In the second period", "Later"],
);

fn will_be_pinged(now: &Now) -> bool {
    let first = now.world.history().swim.crash.as_ref().map(|crash| crash.who);
    now.protocol.swim.probe != Order::Everybody && first == crashed(now)
}

fn first_probe_answer(now: &Now) -> Option<usize> {
    let crash = now.world.history().swim.crash.as_ref()?;
    match crash.periods_until(crash.probed?, now.protocol.swim.period) {
        0 | 1 => Some(0),
        2 => Some(1),
        _ => Some(2),
    }
}

const INDIRECT_PROBE_QUESTION: Question =
    ("Others ping the silent member, too. Will it answer them?", &["Yes", "No"]);

fn indirect_probe_answer(now: &Now) -> Option<usize> {
    const YES: usize = 0;
    const NO: usize = 1;
    if let Some((from, _, message::Message::Swim(Message::Ack { by, .. }))) = now.arrived()
        && *by != from
    {
        return Some(YES);
    }
    find(now, |_, note| match note {
        Note::Learns { from: Source::Silence, .. } | Note::Confirmed { .. } => Some(NO),
        _ => None,
    })
}

const SUSPECT_OUTCOME_QUESTION: Question = (
    "A member is suspected. What will become of it?",
    &["It is declared dead", "It proves that it is alive"],
);

fn suspect_outcome_answer(now: &Now) -> Option<usize> {
    const DECLARED_DEAD: usize = 0;
    const PROVED_TO_BE_ALIVE: usize = 1;
    find(now, |_, note| match note {
        Note::Learns { is, .. } if is.state == State::Dead => Some(DECLARED_DEAD),
        Note::Refutes { .. } => Some(PROVED_TO_BE_ALIVE),
        _ => None,
    })
}

const PAUSE_REACTION_QUESTION: Question = (
    "A member is paused. What will the others do?",
    &["Suspect it first", "Declare it dead at once", "Nothing, until it resumes"],
);

/// Returns whether this step pauses a member that no running member lists as suspect, dead or left.
fn seems_alive(now: &Now) -> bool {
    let Some(Fault::Pause(who)) = fault(now) else { return false };
    now.world.nodes().all(|(id, node)| match node {
        Node::Member(member) if id != *who && now.world.is_up(id) => {
            member.roster.get(who).is_none_or(|entry: &MemberStatus| entry.state == State::Alive)
        }
        _ => true,
    })
}

fn pause_reaction_answer(now: &Now) -> Option<usize> {
    const SUSPECTED_IT: usize = 0;
    const DECLARED_IT_DEAD: usize = 1;
    const NOTHING: usize = 2;
    if matches!(fault(now), Some(Fault::Resume(_))) {
        return Some(NOTHING);
    }
    notes(now).find_map(|(_, note)| {
        let (about, state) = match note {
            Note::Learns { about, is, .. } => (*about, is.state),
            Note::Misses { about, .. } => (*about, State::Dead),
            _ => return None,
        };
        match state {
            _ if now.world.slot(about).status != Status::Paused => None,
            State::Suspect => Some(SUSPECTED_IT),
            State::Dead => Some(DECLARED_IT_DEAD),
            State::Alive | State::Left => None,
        }
    })
}
