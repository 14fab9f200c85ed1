//! The meaning of the reader's faults for the bank, under each protocol.

use super::facts::{Outage, Run, loss};
use super::outage::task_of;
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note};
use crate::engine::nodes::{COORDINATOR, Node};
use crate::engine::record::{Record, WriteMode, account};
use crate::{TwoPhaseCommit, Variant};
use lesson::live::duration;
use lesson::run::trace::MessageOutcome;
use lesson::telling::FaultOrRepair;
use sim::{MessageFault, NodeId};

/// Returns the effect of a crash or a pause of the node `id`. Free play tells it too.
pub(crate) fn outage(id: NodeId, node: &Node) -> String {
    match node {
        Node::Coordinator(_) => "No new transfer can start until it is back.".to_string(),
        Node::Bank(_) => format!("Account {} cannot change until its node is back.", account(id)),
        Node::Backup(_) => "Decisions still need a majority of the coordinators.".to_string(),
    }
}

pub(super) fn meaning(run: &Run, fault: &FaultOrRepair, event: u32) -> Option<String> {
    let has_log = run.settings.variant != Variant::None && run.settings.reads_log();
    let effect = |id| outage(id, run.end.world.node(id));
    Some(match *fault {
        FaultOrRepair::Crash(id) if finishes_write(run, id, event) => format!(
            "It loses its memory, but the record that it was writing reaches the disk just \
             in time. {}",
            effect(id)
        ),
        FaultOrRepair::Crash(id) if let Some(record) = unsaved_record(run, id, event) => {
            let is_decided = id != COORDINATOR && matches!(record, "COMMIT" | "ABORT");
            let rest = if is_decided { " The coordinator’s decision stands." } else { "" };
            format!(
                "Its own {record} record was not on its disk yet, so that record and its effects \
                 are lost.{rest} {}",
                effect(id)
            )
        }
        FaultOrRepair::Crash(id) => {
            let mut sent =
                run.trace.messages.iter().filter(|it| it.name.from == id && it.send_event < event);
            let is_underway =
                sent.any(|it| matches!(it.outcome, MessageOutcome::Arrived(at) if at > event));
            let rest = if is_underway { ", but what it has sent can still arrive" } else { "" };
            format!("It loses everything that is not on its disk{rest}. {}", effect(id))
        }
        FaultOrRepair::Restart(COORDINATOR) if !has_log => {
            "It takes requests again, but remembers nothing of earlier ones.".to_string()
        }
        FaultOrRepair::Restart(id) => found_in_log(run, id, event).unwrap_or_else(|| {
            "Its memory is gone, so it knows only what the log on its disk says.".to_string()
        }),
        FaultOrRepair::Split(_) if run.crash_or_pause(COORDINATOR, event).is_some() => {
            "Every message across the cut is lost. Even once the coordinator runs again, it cannot \
             reach a node on the other side."
                .to_string()
        }
        FaultOrRepair::Split(_) => "Every message across the cut is lost. To the coordinator, a \
                                  node on the other side looks as if it had crashed."
            .to_string(),
        FaultOrRepair::Message(index, kind) => {
            let message = run.end.payloads.get(index)?;
            match kind {
                MessageFault::Deliver => return None,
                _ if meets_outage(run, index) => {
                    "The coordinator is down when this message is due, and whatever arrives while \
                     it is down is lost anyway."
                        .to_string()
                }
                MessageFault::Duplicate => second_copy(run.settings, message)?.to_string(),
                _ => missing(run.settings, message)?,
            }
        }
        _ => return None,
    })
}

/// Returns the kind of the record whose write the crash of the node `id` at `event` interrupts.
fn unsaved_record(run: &Run, id: NodeId, event: u32) -> Option<&'static str> {
    run.at(event, |shot| {
        let (_, line, is_saved) = shot.world.node(id).wal().lines().next_back()?;
        (!is_saved && line.writing == WriteMode::Forced).then(|| line.record.kind())
    })
}

/// Says what the node `id` finds on its disk when it restarts at `event`, if that is one of the
/// cases of plain two-phase commit or of a run without a protocol.
fn found_in_log(run: &Run, id: NodeId, event: u32) -> Option<String> {
    super::outage::is_plain(run.settings).then_some(())?;
    let newest = run.with_world_before(event, |world| {
        let is_read = |record: &&Record| matches!(record, Record::Moved { change: 0, .. });
        world.node(id).wal().newest_durable().find(|record| !is_read(record)).cloned()
    });
    let Some(record) = newest.filter(|it| !matches!(it, Record::Begin { .. })) else {
        return Some(match id {
            COORDINATOR
                if run.notes(0).iter().all(|(at, _, note)| *at >= event || note.tx().is_none()) =>
            {
                "Its log is empty, because no transfer has begun.".to_string()
            }
            COORDINATOR => {
                "Its log holds no decision, and any votes that it had counted were only \
                            in its memory."
                    .to_string()
            }
            _ if run.settings.has_voting_phase() => "Its log holds nothing about the transfer, so \
                                                    it has promised nothing and locks nothing."
                .to_string(),
            _ => {
                "Its log holds nothing about the transfer, so its balance is unchanged.".to_string()
            }
        });
    };
    let (kind, task) = (record.kind(), task_of(run, record.tx()));
    Some(match record {
        Record::Commit { .. } | Record::Abort { .. } if id == COORDINATOR => format!(
            "Its log holds [[{kind}]] but no END, so a node may still be waiting. It sends {kind} \
             again."
        ),
        Record::Prepared { tx, .. } => {
            let is_vote = |note: &Note| matches!(note, Note::Voted { .. }) && note.tx() == Some(tx);
            let has_voted = run.notes(0).iter().any(|(_, by, note)| *by == id && is_vote(note));
            format!(
                "Its log holds [[PREPARED]] but no decision, so it is [[in doubt]]. It keeps \
                 account {} locked, and asks the [[coordinator]].{}",
                account(id),
                if has_voted {
                    ""
                } else {
                    " The crash has stopped its vote, which is never sent."
                }
            )
        }
        _ => format!("Its log holds {kind}, so its share of the {task} is over."),
    })
}

/// Whether a write that was under way survives the crash of the node `id` at `event`.
fn finishes_write(run: &Run, id: NodeId, event: u32) -> bool {
    let last_saved = |node: &Node| {
        let mut lines = node.wal().lines();
        lines.rfind(|(.., is_saved)| *is_saved).map(|(number, ..)| number)
    };
    run.at(event, |shot| last_saved(shot.world.node(id)) > last_saved(shot.before.node(id)))
}

/// Whether the message with this `index` would find the coordinator down after the usual delay.
fn meets_outage(run: &Run, index: usize) -> bool {
    let message = &run.trace.messages[index];
    let due = run.trace.record(message.send_event).time.0 + run.settings.delay.0;
    let is_earlier = |event| run.trace.record(event).time.0 < due;
    let is_down = Outage::find(run, 0)
        .is_some_and(|outage| is_earlier(outage.crash) && !outage.restart.is_some_and(is_earlier));
    // A delay can carry it past the restart.
    let is_saved = run.is_slowed(message, run.trace.last()) && loss(message).is_none();
    message.name.to == COORDINATOR && is_down && !is_saved
}

fn second_copy(lesson: &TwoPhaseCommit, message: &Message) -> Option<&'static str> {
    Some(match message {
        Message::Prepare { .. } => {
            "A node prepares each transfer only once, so a second copy at most makes it repeat its \
             vote."
        }
        Message::Yes { .. }
        | Message::No { .. }
        | Message::Ack { .. }
        | Message::Moved { .. }
        | Message::Refused { .. } => {
            "A running coordinator notes which nodes have replied, so it never counts the same \
             node twice."
        }
        Message::Move { .. } => {
            "A node handles each request only once, so a second copy at most makes it repeat its \
             reply."
        }
        _ if !lesson.is_enabled(Line::OnlyOnce) => return None,
        Message::Commit { .. } | Message::Abort { .. } => {
            "A node recognizes a decision that is already in its log, and does not apply it again."
        }
        Message::Ask { .. } => {
            "Asking twice can bring the decision twice, if the receiver is running, but a node \
             applies it only once."
        }
        _ => return None,
    })
}

/// Says how the nodes do without a message that is lost, held or delayed.
fn missing(lesson: &TwoPhaseCommit, message: &Message) -> Option<String> {
    let retry = duration(lesson.retry);
    let needs_all = lesson.is_enabled(Line::AllVotes) && lesson.is_enabled(Line::VoteTimeout);
    let keeps_asking = lesson.is_enabled(Line::NeverGuess) && lesson.variant != Variant::ThreePhase;
    Some(match message {
        Message::Prepare { .. } | Message::Yes { .. } | Message::No { .. } if needs_all => format!(
            "The coordinator never asks twice: unless it crashes first, it waits up to {} for \
             every vote, and aborts if one is missing.",
            duration(lesson.vote_timeout)
        ),
        Message::Commit { .. } | Message::Abort { .. } | Message::Ask { .. } if keeps_asking => {
            format!(
                "A node in doubt may not decide alone, so it keeps asking every {retry} until a \
                 decision reaches it."
            )
        }
        Message::Ack { .. } if lesson.is_enabled(Line::SendAgain) => format!(
            "The node has already applied the decision, and a coordinator that still waits for \
             this ACK resends the decision every {retry}."
        ),
        Message::Move { .. } | Message::Moved { .. } | Message::Refused { .. } => format!(
            "Unless it crashes first, the coordinator repeats an unanswered request after {retry}, \
             and a node handles each request only once."
        ),
        _ => return None,
    })
}
