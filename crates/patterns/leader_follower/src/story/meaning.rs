//! The meaning of the reader's faults for the online store.

use super::Run;
use super::facts::{is_on, leader_waits};
use crate::engine::algorithm::Line;
use crate::engine::cast::USERS;
use crate::engine::message::Message;
use crate::engine::protocol::newest_leader;
use crate::settings::Workload;
use lesson::telling::{DeliveryObstacle, FaultOrRepair};
use sim::MessageFault;

const NO_MANAGER: &str = "Saves and reloads do not pass through the manager. But without it, a \
                          failed leader cannot be replaced.";

pub(super) fn meaning(run: &Run, fault: &FaultOrRepair, event: u32) -> Option<String> {
    let leader = run.at(event, |now| newest_leader(now.world).0);
    let manager = run.settings.manager();
    let text = match *fault {
        FaultOrRepair::Crash(id) if USERS.contains(&id) => {
            "The app forgets its open requests, and sends no new ones while it is down."
        }
        FaultOrRepair::Crash(id) | FaultOrRepair::Pause(id) if id == manager => NO_MANAGER,
        FaultOrRepair::Split(ref side) if *side == [manager] => NO_MANAGER,
        FaultOrRepair::Crash(id) if id == leader => {
            "Only the leader takes changes, so saving needs its restart or a failover. Its log is \
             safe on its disk, and a copy that it has already sent can still arrive."
        }
        FaultOrRepair::Crash(_) => {
            "This node keeps its log on disk. But while it is down, it answers no reads and \
             misses every copy from the leader."
        }
        FaultOrRepair::Restart(id) if run.settings.replicas().any(|it| it == id) => {
            "The node comes back with the log and the role on its disk. It has forgotten any \
             request that was waiting there."
        }
        FaultOrRepair::Split(_) if leader_waits(run) => {
            "Requests and copies across the cut are lost. The leader can confirm a save only with \
             enough followers on its side."
        }
        FaultOrRepair::Split(_) => {
            "Every message across the cut is lost. A user reaches only the nodes on the same \
             side, and only followers on the leader’s side get its changes."
        }
        FaultOrRepair::Message(index, fault) => of_message(run, index, fault, event)?,
        _ => return None,
    };
    Some(text.to_string())
}

fn of_message(run: &Run, index: usize, fault: MessageFault, event: u32) -> Option<&'static str> {
    let receiver = run.trace.messages[index].name.to;
    let message = &run.end.payloads[index];
    match fault {
        MessageFault::Deliver => None,
        _ if run.crash_or_pause(receiver, event) == Some(DeliveryObstacle::Down(receiver)) => {
            Some("Its receiver has crashed, and misses every message anyway while it is down.")
        }
        MessageFault::Delay(_) if is_slow_copy(run, index) => Some(
            "The chapter slows this copy too, and your delay replaces that one, so a short delay \
             makes the copy arrive sooner.",
        ),
        MessageFault::Duplicate => of_duplicate(run, message),
        _ => of_missing(run, message),
    }
}

/// Whether this message is the copy that the default script delays.
fn is_slow_copy(run: &Run, index: usize) -> bool {
    let mut messages = run.trace.messages.iter().zip(run.end.payloads);
    let first = messages.position(|(message, payload)| {
        message.name.to == run.settings.last_replica()
            && matches!(payload, Message::Replicate { .. })
    });
    let is_scripted = run.trace.interventions.iter().all(|intervention| !intervention.skipped);
    is_scripted && run.settings.workload == Workload::Story && first == Some(index)
}

fn of_duplicate(run: &Run, message: &Message) -> Option<&'static str> {
    Some(match message {
        Message::Write { .. } => {
            "Each save has a number, so the leader recognizes a repeat and does not add the \
             address twice."
        }
        Message::Read { .. } | Message::Value { .. } | Message::Saved { .. } => {
            "The app numbers its requests and takes only the first reply to each, so it ignores a \
             second one."
        }
        Message::Replicate { .. } if is_on(run, Line::OnlyNewer) => {
            "A follower takes only a log that is newer than its own, so a repeat does not change \
             its log."
        }
        Message::Ack { .. } | Message::Report { .. } => {
            "The receiver keeps only one position for each node, so a repeat does not count \
             twice."
        }
        Message::NewEpoch { .. } => {
            "A node reports its position for each copy, but the manager counts that node only \
             once."
        }
        Message::Promote { .. } | Message::NewLeader { .. } | Message::Fenced { .. } => {
            "Both copies name the same epoch, so the second tells the receiver nothing new."
        }
        Message::Replicate { .. } | Message::WhoLeads => return None,
    })
}

fn of_missing(run: &Run, message: &Message) -> Option<&'static str> {
    Some(match message {
        Message::Write { .. } | Message::Saved { .. } => {
            "The app never resends a save, so without “Saved” before its timeout, it cannot tell \
             whether the leader has the change."
        }
        Message::Read { .. } | Message::Value { .. } => {
            "The app never resends a read, and waits for the page only until its timeout or its \
             user’s next request."
        }
        Message::Replicate { .. } if is_on(run, Line::Resend) => {
            "The follower keeps its old log until a copy arrives, and a running leader resends \
             its log whenever an acknowledgment is overdue."
        }
        Message::Ack { .. } if is_on(run, Line::Resend) => {
            "The follower already has the log, but if its acknowledgment is overdue, a running \
             leader sends that log again."
        }
        Message::NewEpoch { .. } | Message::Report { .. } => {
            "The manager waits for reports from all nodes but one, and asks again only after a \
             user’s request to the leader times out."
        }
        Message::Promote { .. } => {
            "The chosen node leads only once it is told, and the manager repeats that only after \
             a user’s request to the leader times out."
        }
        Message::NewLeader { .. } | Message::WhoLeads => {
            "Until the app hears of a new leader, it sends saves to the old one, and asks the \
             manager if such a save times out."
        }
        Message::Replicate { .. } | Message::Ack { .. } | Message::Fenced { .. } => return None,
    })
}
