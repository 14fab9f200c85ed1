//! The meaning of the reader's faults for the robots and the acceptors.

use super::Run;
use super::facts::round::Round;
use crate::engine::algorithm::Line;
use crate::engine::cast::is_robot;
use crate::engine::message::Message;
use crate::engine::proposer::TIMEOUT;
use crate::settings::Settings;
use lesson::live::duration;
use lesson::telling::FaultOrRepair;
use sim::MessageFault;

pub(super) fn meaning(run: &Run, fault: &FaultOrRepair, event: u32) -> Option<String> {
    let settings = &run.settings.0;
    let has_disk = settings.is_on(Line::SavePromise) && settings.is_on(Line::SaveAccepted);
    let quorum = match (settings.largest_quorum(), settings.n) {
        (_, 1) => "A robot needs a reply from the only acceptor.".to_string(),
        (size, n) => format!("A robot needs replies from a quorum: {size} of the {n} acceptors."),
    };
    Some(match *fault {
        FaultOrRepair::Crash(id) if is_robot(id) => {
            "It forgets any unfinished proposal, but the acceptors keep their votes.".into()
        }
        FaultOrRepair::Crash(_) => format!(
            "It answers nothing more, but any reply that it has already sent can still count. \
             {quorum}"
        ),
        FaultOrRepair::Restart(id) if is_robot(id) => {
            "It can take a new proposal, but does not continue an earlier one.".into()
        }
        FaultOrRepair::Restart(_) if has_disk => {
            "Its disk has kept any promise and vote, so it can join a quorum again.".into()
        }
        FaultOrRepair::Split(_) => {
            format!("Only the acceptors on a robot's own side can reply to it. {quorum}")
        }
        FaultOrRepair::Message(index, kind) => {
            let message = *run.end.payloads.get(index)?;
            match kind {
                MessageFault::Deliver => return None,
                MessageFault::Duplicate => second_copy(settings, message)?.into(),
                _ if is_over(run, message, event) && settings.is_on(Line::ThisBallot) => {
                    "That try is already over, so the robot no longer waits for its replies.".into()
                }
                _ => missing(settings, message),
            }
        }
        _ => return None,
    })
}

/// Whether the robot has ended the ballot of `message` before `event`.
fn is_over(run: &Run, message: Message, event: u32) -> bool {
    let round = Round::of(run.end, message.ballot());
    round.and_then(|it| it.painted.or(it.abandoned)).is_some_and(|end| end < event)
}

fn second_copy(settings: &Settings, message: Message) -> Option<&'static str> {
    Some(match message {
        Message::Reject(..) => "A ballot can end only once, so the robot ignores the second copy.",
        _ if !settings.is_on(Line::CountOnce) => return None,
        Message::Prepare(_) | Message::Accept(_) => {
            "An acceptor answers each copy that it gets, but a robot counts each acceptor only \
             once."
        }
        Message::Promise(..) | Message::Accepted(_) => {
            "A robot counts each acceptor only once, so a second copy adds nothing to its quorum."
        }
    })
}

/// Says how a robot does without a message that is lost, held or delayed.
fn missing(settings: &Settings, message: Message) -> String {
    let (replies, needed) = match message {
        Message::Prepare(_) | Message::Promise(..) => ("a promise", settings.q1),
        Message::Accept(_) | Message::Accepted(_) => ("an Accepted", settings.q2),
        Message::Reject(..) => {
            return "A Reject only saves time: if the robot is still waiting, another acceptor's \
                    Reject or a timeout can end its ballot too."
                .into();
        }
    };
    let rejection = if settings.is_paxos() { "a Reject or " } else { "" };
    format!(
        "The robot needs {replies} from any {needed} of {} acceptors, and otherwise ends this try \
         after {rejection}{}.",
        settings.n,
        duration(TIMEOUT)
    )
}
