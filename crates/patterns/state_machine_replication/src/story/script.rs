//! The script: what happens without user input, and when. By default, it has sensor readings, an
//! alert, crashes and a restart. If the cluster has a standby (spare) node, that node replaces the
//! crashed leader.

use super::Run;
use super::adaptive::Now;
use super::facts::cluster::replaceable_leader;
use super::facts::requests::{Request, action_of};
use crate::engine::machine::{Action, Quantity};
use crate::engine::message::{Command, Note};
use crate::engine::voters::Change;
use crate::{Raft, Replication, Workload};
use lesson::Cue;
use lesson::kit::faults::crashed_node;
use sim::{Event, Fault, Intervention, NodeId, Span, Status as NodeStatus, Time};

/// Returns the script for the workload. In the default story, a sensor sends a reading, and a node
/// fails. The same sensor then sends an alert while a second sensor sends a reading, and the
/// machine shuts down. The failed node restarts and catches up, and the operators read the
/// machine's state. Then the leader fails, and the first sensor sends a reading to the next leader.
pub(crate) fn script(raft: &Raft) -> Vec<Cue<Raft>> {
    let initial_voters = raft.initial_voters().count() as u16;
    let last = NodeId(initial_voters - 1);
    match raft.workload {
        // Without replication there is no leader to fail.
        Workload::Election if raft.replication == Replication::Raft => {
            raft.servers().map(crash_on_failure).collect()
        }
        Workload::Story | Workload::Election => {
            let mut cues = main_cues(raft, last);
            if raft.sensors > 1 {
                let crashed = move |now: &Now<'_>| is_fault(now, &Fault::Crash(last));
                let reading_cue = send_request(raft, 2, Action::Reading(Quantity::Vibration, 5));
                // Sensor 2 does not know the leader yet and is redirected first. It starts 15 ms
                // before the alert, so that both requests reach the leader at about the same time.
                cues.push(Cue::after_condition(crashed, Span::ms(45), reading_cue));
            }
            // With fewer than three voters, no node could take over.
            if raft.replication == Replication::Raft && initial_voters > 2 {
                cues.extend(failover_cues(raft));
            }
            if raft.standby > 0 {
                cues.extend(replacement_cues(raft, NodeId(initial_voters)));
            }
            cues
        }
        Workload::Idle | Workload::Steady => Vec::new(),
    }
}

/// Returns the script's requests and the outage of its last voter, each with its line and its text
/// in a link. The leader's crash is listed with its time, because both depend on the run.
pub(super) fn conditional_lines(run: &Run) -> Vec<(u32, String)> {
    let code = |id: NodeId| &run.trace.cast[id.index()].code;
    let failover = failover(run);
    let mut lines = Vec::new();
    for (line, cue) in (1..).zip(script(run.settings)) {
        let Cue::AfterCondition(.., intervention) = cue else { continue };
        let text = match intervention {
            Intervention::Command(id, Command::Ask(Action::Reading(quantity, value))) => {
                format!("reading.{}.{}.{value}", code(id), quantity.word())
            }
            Intervention::Command(id, Command::Ask(Action::Alert)) => format!("alert.{}", code(id)),
            Intervention::Command(id, Command::Ask(Action::Read)) => format!("read.{}", code(id)),
            // The last voter's crash directly follows the first reading.
            Intervention::Fault(Fault::Crash(id)) if lines.len() == 1 => {
                format!("crash.{}", code(id))
            }
            Intervention::Fault(Fault::Crash(id)) => {
                let Some((time, _)) = failover.filter(|(_, leader)| *leader == id) else {
                    continue;
                };
                format!("{}.crash.{}", time.exact(), code(id))
            }
            Intervention::Fault(Fault::Restart(id)) => format!("restart.{}", code(id)),
            _ => continue,
        };
        lines.push((line, text));
    }
    lines
}

/// Returns the time and the victim of the leader's crash, if the other nodes could take over.
fn failover(run: &Run) -> Option<(Time, NodeId)> {
    let read = run.orders().into_iter().find(|it| action_of(it) == Some(Action::Read))?;
    let answer = Request::first(run, Action::Read).and_then(|it| it.answer(run));
    let reply = answer.map(|(at, _)| run.trace.record(at));
    let time = reply.map(|it| it.time).or(read.time)?.after(run.settings.election_most);
    let leader = replaceable_leader(run, run.trace.event_at(Time(time.0 - 1)))?;
    let responder = reply.and_then(|it| Some(run.trace.messages[it.message? as usize].name.from));
    responder.is_none_or(|id| id == leader).then_some((time, leader))
}

/// Returns an intervention that makes a sensor send `ask`.
fn send_request(raft: &Raft, sensor: u16, ask: Action) -> Intervention<Raft> {
    Intervention::Command(raft.sensor(sensor), Command::Ask(ask))
}

/// Returns the cues that start the story: Sensor 1 sends a reading, node `last` crashes, Sensor 1
/// sends an alert, `last` restarts, and the operators read the machine's state.
fn main_cues(raft: &Raft, last: NodeId) -> Vec<Cue<Raft>> {
    vec![
        Cue::after_condition(
            is_ready,
            Span::ms(100),
            send_request(raft, 1, Action::Reading(Quantity::Temperature, 71)),
        ),
        Cue::after_condition(
            |now| is_answered(now, |ask| matches!(ask, Action::Reading(..))),
            Span::ms(60),
            Intervention::Fault(Fault::Crash(last)),
        ),
        Cue::after_condition(
            move |now| is_fault(now, &Fault::Crash(last)),
            Span::ms(60),
            send_request(raft, 1, Action::Alert),
        ),
        Cue::after_condition(
            |now| is_answered(now, |ask| *ask == Action::Alert),
            Span::ms(100),
            Intervention::Fault(Fault::Restart(last)),
        ),
        Cue::after_condition(
            move |now| is_fault(now, &Fault::Restart(last)),
            Span::ms(150),
            Intervention::Command(raft.operators(), Command::Ask(Action::Read)),
        ),
    ]
}

/// Returns the cues that crash the leader some time after it has answered the operators' read, and
/// then send another reading. The leader is not known in advance, so every server gets a crash cue.
fn failover_cues(raft: &Raft) -> Vec<Cue<Raft>> {
    let crash = |id: NodeId| {
        let has_answered = move |now: &Now<'_>| first_read_responder(now) == Some(id);
        Cue::after_condition(
            has_answered,
            raft.election_most,
            Intervention::Fault(Fault::Crash(id)),
        )
    };
    let mut cues: Vec<Cue<Raft>> = raft.servers().map(crash).collect();
    let reading_cue = send_request(raft, 1, Action::Reading(Quantity::Temperature, 64));
    cues.push(Cue::after_condition(has_leader_crashed, Span::ms(20), reading_cue));
    cues
}

/// Returns the cues that replace the crashed leader with the standby node `new`. They add the new
/// node, and remove the crashed one once the addition is committed. With fewer than three voters
/// the story crashes no leader, so the cues only add the node.
fn replacement_cues(raft: &Raft, new: NodeId) -> Vec<Cue<Raft>> {
    let change = |at, change| Intervention::Command(at, Command::Reconfigure(change));
    let add = |at| change(at, Change::Add(new));
    if new.0 < 3 {
        let is_read = |now: &Now<'_>| is_answered(now, |ask| *ask == Action::Read);
        return vec![Cue::after_condition(is_read, Span::ms(100), add(NodeId(0)))];
    }
    let add_and_remove = |id: NodeId| {
        let is_down = move |now: &Now<'_>| now.world.slot(id).status == NodeStatus::Down;
        let is_failover_reading = |ask: &Action| *ask == Action::Reading(Quantity::Temperature, 64);
        let survivor = NodeId(u16::from(id.0 == 0));
        let is_added = move |now: &Now<'_>| {
            let commits = |note: &Note| matches!(note, Note::Committed { .. });
            let voters = now.world.history().voters;
            voters.is_some_and(|it| it.has(new)) && now.notes().any(|(_, note)| commits(note))
        };
        [
            Cue::after_condition(
                move |now| is_down(now) && is_answered(now, is_failover_reading),
                Span::ms(100),
                add(survivor),
            ),
            Cue::after_condition(
                move |now| is_down(now) && is_added(now),
                Span::ms(100),
                change(new, Change::Remove(id)),
            ),
        ]
    };
    raft.initial_voters().iter().flat_map(add_and_remove).collect()
}

/// Returns the number of answered requests for `ask`.
fn answered_count(now: &Now<'_>, ask: Action) -> usize {
    let calls = now.world.history().calls.iter();
    calls.filter(|call| call.ask == ask && call.ended.is_some()).count()
}

/// Returns the node that has just answered the run's first read. Returns `None` unless an alert was
/// answered before and all nodes are up, as in the default story.
fn first_read_responder(now: &Now<'_>) -> Option<NodeId> {
    let (from, ..) =
        now.delivered_message().filter(|_| is_answered(now, |ask| *ask == Action::Read))?;
    let is_story = answered_count(now, Action::Read) == 1 && answered_count(now, Action::Alert) > 0;
    let all_up = now.protocol.servers().all(|id| now.world.is_up(id));
    (is_story && all_up).then_some(from)
}

/// Whether a leader has just crashed, after the operators' read was answered.
fn has_leader_crashed(now: &Now<'_>) -> bool {
    let server = crashed_node(now).and_then(|id| now.world.node(id).server());
    server.is_some_and(|server| server.lead().is_some()) && answered_count(now, Action::Read) > 0
}

/// Whether the script can start: a leader was just elected or, without replication, the run has
/// just begun.
fn is_ready(now: &Now<'_>) -> bool {
    match now.protocol.replication {
        Replication::Raft => now.notes().any(|(_, note)| matches!(note, Note::Leads { .. })),
        Replication::None => now.step.index == 0,
    }
}

fn is_answered(now: &Now<'_>, which: fn(&Action) -> bool) -> bool {
    now.notes().any(|(_, note)| matches!(note, Note::Answered { ask, .. } if which(ask)))
}

fn is_fault(now: &Now<'_>, fault: &Fault) -> bool {
    matches!(&now.step.event, Some(Event::Fault(is)) if is == fault)
}

/// Returns a cue that crashes node `id` for good when it reports `Note::Fails`. In the election
/// workload, the leader uses that note to signal that it is time for its scripted crash.
fn crash_on_failure(id: NodeId) -> Cue<Raft> {
    let fails =
        move |now: &Now<'_>| now.notes().any(|(who, note)| who == id && *note == Note::Fails);
    Cue::after_condition(fails, Span(0), Intervention::Fault(Fault::Crash(id)))
}
