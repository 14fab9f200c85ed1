//! Defines the story that narrates a run of the Raft pattern, set in a factory. The script supplies
//! the run's requests and faults. Each story part is a short text that appears when a certain event
//! occurs. Some parts also ask the learner to predict what happens next.
//!
//! A story part is triggered by what happens in the run, not by the script, so it can narrate any
//! run. The learner can switch off rules of the algorithm, so a part credits an outcome to a rule
//! only if that rule was on. The wording is in `text`.

mod captions;
mod crashes;
mod elections;
mod logs;
mod membership;

use super::cards::wall_time;
use super::machine::{Action, Quantity, Status};
use super::message::{Command, Item, Note};
use super::paper;
use super::text::Cluster;
use super::text::story::{
    self as text, AllStopped, PublishTiming, ReadMethod, Recipients, RetryPolicy, ShutdownReason,
};
use super::voters::{Change, Voters};
use super::{Line, Raft, Replication, Workload};
use crate::lesson::{AlternateAnswer, Beat, Cue, Moment};
use crate::patterns::kit::faults::crashed;
use crate::patterns::kit::story::part;
use crate::patterns::kit::tables::when;
use crate::sim::{Event, Fault, Intervention, NodeId, Protocol, Span, Status as NodeStatus};

pub(super) use captions::caption;

pub(super) type Now<'m> = Moment<'m, Raft>;

/// Returns the default script. A sensor sends a reading, and a node fails. The same sensor then
/// sends an alert while a second sensor sends a reading, and the machine shuts down. The failed
/// node restarts and catches up, and the operators read the machine's state. Then the leader fails,
/// and the first sensor sends a reading to the next leader.
pub(super) fn script(raft: &Raft) -> Vec<Cue<Raft>> {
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
                cues.push(Cue::once(crashed, Span::ms(45), reading_cue));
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

/// Returns an intervention that makes a sensor send `ask`.
fn send_request(raft: &Raft, sensor: u16, ask: Action) -> Intervention<Raft> {
    Intervention::Command(raft.sensor(sensor), Command::Ask(ask))
}

/// Returns the cues for the first sensor, the last node and the operators.
fn main_cues(raft: &Raft, last: NodeId) -> Vec<Cue<Raft>> {
    vec![
        Cue::once(
            is_ready,
            Span::ms(100),
            send_request(raft, 1, Action::Reading(Quantity::Temperature, 71)),
        ),
        Cue::once(
            |now| is_answered(now, |ask| matches!(ask, Action::Reading(..))),
            Span::ms(60),
            Intervention::Fault(Fault::Crash(last)),
        ),
        Cue::once(
            move |now| is_fault(now, &Fault::Crash(last)),
            Span::ms(60),
            send_request(raft, 1, Action::Alert),
        ),
        Cue::once(
            |now| is_answered(now, |ask| *ask == Action::Alert),
            Span::ms(100),
            Intervention::Fault(Fault::Restart(last)),
        ),
        Cue::once(
            move |now| is_fault(now, &Fault::Restart(last)),
            Span::ms(150),
            Intervention::Command(raft.operators(), Command::Ask(Action::Read)),
        ),
    ]
}

/// Returns the cues that crash the leader once the cluster is idle, and then send another reading.
fn failover_cues(raft: &Raft) -> Vec<Cue<Raft>> {
    let crash = |id: NodeId| {
        let has_answered = move |now: &Now<'_>| first_read_responder(now) == Some(id);
        Cue::once(has_answered, raft.election_most, Intervention::Fault(Fault::Crash(id)))
    };
    let mut cues: Vec<Cue<Raft>> = raft.servers().map(crash).collect();
    let reading_cue = send_request(raft, 1, Action::Reading(Quantity::Temperature, 64));
    cues.push(Cue::once(has_leader_crashed, Span::ms(20), reading_cue));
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
        return vec![Cue::once(is_read, Span::ms(100), add(NodeId(0)))];
    }
    let both = |id: NodeId| {
        let is_down = move |now: &Now<'_>| now.world.slot(id).status == NodeStatus::Down;
        let is_failover_reading = |ask: &Action| *ask == Action::Reading(Quantity::Temperature, 64);
        let other = NodeId(u16::from(id.0 == 0));
        let is_added = move |now: &Now<'_>| {
            let commits = |note: &Note| matches!(note, Note::Committed { .. });
            let voters = now.world.history().voters;
            voters.is_some_and(|it| it.has(new)) && now.notes().any(|(_, note)| commits(note))
        };
        [
            Cue::once(
                move |now| is_down(now) && is_answered(now, is_failover_reading),
                Span::ms(100),
                add(other),
            ),
            Cue::once(
                move |now| is_down(now) && is_added(now),
                Span::ms(100),
                change(new, Change::Remove(id)),
            ),
        ]
    };
    raft.initial_voters().iter().flat_map(both).collect()
}

/// Returns the number of answered requests for `ask`.
fn answered_count(now: &Now<'_>, ask: Action) -> usize {
    let calls = now.world.history().calls.iter();
    calls.filter(|call| call.ask == ask && call.ended.is_some()).count()
}

/// Returns the node that has just answered the run's first read. Returns `None` unless an alert was
/// answered before and all nodes are up, as in the default story.
fn first_read_responder(now: &Now<'_>) -> Option<NodeId> {
    let (from, ..) = now.arrived().filter(|_| is_answered(now, |ask| *ask == Action::Read))?;
    let is_story = answered_count(now, Action::Read) == 1 && answered_count(now, Action::Alert) > 0;
    let all_up = now.protocol.servers().all(|id| now.world.is_up(id));
    (is_story && all_up).then_some(from)
}

/// Whether a leader has just crashed, after the operators' read was answered.
fn has_leader_crashed(now: &Now<'_>) -> bool {
    let server = crashed(now).and_then(|id| now.world.node(id).server());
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

/// Returns a cue that permanently crashes node `id` when it announces its failure.
fn crash_on_failure(id: NodeId) -> Cue<Raft> {
    let fails =
        move |now: &Now<'_>| now.notes().any(|(who, note)| who == id && *note == Note::Fails);
    Cue::once(fails, Span(0), Intervention::Fault(Fault::Crash(id)))
}

/// Returns the story parts that can occur under these settings.
pub(super) fn parts(raft: &Raft) -> Vec<Beat<Raft>> {
    let is_replicated = raft.replication == Replication::Raft;
    let several = raft.nodes > 1;
    let mut all = vec![part("factory", factory)];
    if is_replicated {
        all.extend(elections::parts());
    }
    all.push(part("reading", reading));
    if is_replicated {
        all.extend(logs::parts(raft));
    }
    if raft.uses_leases() && several && raft.is_enabled(Line::QuorumCheck) {
        all.push(part("lease", lease));
    }
    if raft.uses_leases() && several {
        all.push(part("late-lease", late_lease));
    }
    let asks = part("alert", alert);
    all.push(asks.asking(
        text::APPLIED_COUNT_QUESTION,
        |now| now.protocol.nodes > 1,
        applied_count_answer,
    ));
    if is_replicated && raft.sensors > 1 && raft.is_enabled(Line::CommittedOnly) {
        all.push(part("order", logs::order));
    }
    all.extend([part("stops", stops), part("all-stopped", all_stopped)]);
    if !is_replicated {
        all.push(part("apart", diverged));
    }
    if is_replicated && several {
        all.extend(elections::failure_parts(raft));
    }
    if is_replicated {
        all.extend(logs::failure_parts(raft));
    }
    all.extend(crashes::parts(raft));
    if is_replicated && several {
        all.extend(membership::parts());
    }
    if is_replicated {
        all.push(part("published", published));
    }
    all.extend([part("taken", consumed), part("read", read)]);
    if !is_replicated && several {
        all.push(part("two-answers", two_answers));
    }
    if is_replicated && raft.nodes > 2 {
        all.extend(crashes::failover_parts());
    }
    all.extend(paper::panels(raft));
    all
}

/// Runs in which a prediction question has a different correct answer than in the default story.
/// Each link opens at the event where the question is asked.
pub(super) const ELSEWHERE: &[AlternateAnswer] = &[
    when("stands", 1, "do=225ms.crash.C&at=1"),
    when("stands", 2, "do=230ms.split.C.A,B,D,E~450ms.heal&at=1"),
    when("alert", 0, "do=552ms.crash.C&at=101"),
    when("alert", 2, "do=0.delay.C-S1.2.60ms&at=102"),
    when("restart", 1, "snapshot=3&at=169"),
    when("restart", 2, "do=670ms.damage.E~675ms.crash.E~680ms.restart.E&at=165"),
    when("leader-crash", 1, "off=compare-logs&do=660ms.crash.C~660ms.clock.E.0,300%&at=166"),
    when(
        "leader-crash",
        2,
        "off=compare-logs&prevote=off&check_quorum=off&skip=all&\
         do=100ms.crash.E~500ms.crash.C~501ms.restart.E~502ms.clock.E.0,300%&at=63",
    ),
];

fn name(now: &Now<'_>, id: NodeId) -> String {
    now.protocol.cast()[id.index()].name.clone()
}

fn cluster(now: &Now<'_>, voters: Voters) -> Cluster {
    Cluster::new(voters, now.protocol.nodes)
}

/// Returns the number of running nodes, and how many of them have shut the machine down.
fn shutdown_counts(now: &Now<'_>) -> (usize, usize) {
    let up = now.protocol.servers().filter(|id| now.world.is_up(*id));
    let servers = up.filter_map(|id| now.world.node(id).server());
    let statuses: Vec<Status> = servers.map(|server| server.machine.view.status).collect();
    let down = statuses.iter().filter(|status| **status == Status::ShutDown).count();
    (statuses.len(), down)
}

// Parts about requests and the machine's state.

fn factory(now: &Now<'_>) -> Option<String> {
    (now.step.index == 0).then(|| text::factory(now.protocol))
}

fn reading(now: &Now<'_>) -> Option<String> {
    let retry_policy = match (now.protocol.replication, now.protocol.is_enabled(Line::ApplyOnce)) {
        (Replication::None, _) => RetryPolicy::Never,
        (Replication::Raft, true) => RetryPolicy::Deduplicated,
        (Replication::Raft, false) => RetryPolicy::NotDeduplicated,
    };
    now.notes().find_map(|(who, note)| match note {
        Note::Asked { ask: ask @ Action::Reading(..), op } => {
            Some(text::reading(&name(now, who), *ask, op.number, retry_policy))
        }
        _ => None,
    })
}

/// Returns the recipients of this sensor's alert.
fn recipients(now: &Now<'_>, sensor: NodeId) -> Option<Recipients> {
    if now.protocol.replication == Replication::None {
        return Some(Recipients::Listeners(now.protocol.listeners(sensor).collect()));
    }
    let to = now.world.node(sensor).client()?.leader;
    let history = now.world.history();
    let latest = history.leaders.last_key_value().map(|(term, _)| term);
    Some(match history.leading.get(&to) {
        None => Recipients::Other(to),
        term if term == latest => Recipients::Leader(to),
        Some(_) => Recipients::FormerLeader(to),
    })
}

fn alert(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Asked { ask: Action::Alert, .. } => {
            let voters = now.protocol.latest_voters(now.world);
            let up = voters.iter().filter(|id| now.world.is_up(*id)).count();
            Some(text::alert(&name(now, who), &recipients(now, who)?, up, cluster(now, voters)))
        }
        _ => None,
    })
}

/// If an alert has just been answered, returns the running nodes that have applied it and the total
/// number of running nodes.
fn applied_by(now: &Now<'_>) -> Option<(Vec<NodeId>, usize)> {
    let (sensor, number) = now.notes().find_map(|(who, note)| match note {
        Note::Answered { op, ask: Action::Alert, .. } => Some((who, op.number)),
        _ => None,
    })?;
    let running: Vec<NodeId> = now.protocol.servers().filter(|id| now.world.is_up(*id)).collect();
    let has_applied = |id: &NodeId| {
        let server = now.world.node(*id).server();
        server.is_some_and(|server| server.machine.has_applied(sensor, number))
    };
    Some((running.iter().copied().filter(has_applied).collect(), running.len()))
}

fn applied_count_answer(now: &Now<'_>) -> Option<usize> {
    const NONE: usize = 0;
    const SOME: usize = 1;
    const ALL: usize = 2;
    let (have, running) = applied_by(now)?;
    Some(match have.len() {
        0 => NONE,
        some if some < running => SOME,
        _ => ALL,
    })
}

fn stops(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Machine { index, status: Status::ShutDown } => {
            let is_committed = now.world.node(who).server()?.commit >= *index;
            let why = match (now.protocol.replication, is_committed) {
                (Replication::None, _) => ShutdownReason::Heard,
                (Replication::Raft, true) => ShutdownReason::Committed,
                (Replication::Raft, false) => ShutdownReason::Logged,
            };
            Some(text::stops(who, *index, why))
        }
        _ => None,
    })
}

fn all_stopped(now: &Now<'_>) -> Option<String> {
    let voters = now.protocol.latest_voters(now.world);
    let has_stopped = |id: NodeId| {
        let server = now.world.node(id).server().filter(|_| now.world.is_up(id));
        server.is_some_and(|server| server.machine.view.status == Status::ShutDown)
    };
    if !voters.iter().all(has_stopped) {
        return None;
    }
    let servers = voters.iter().filter_map(|id| now.world.node(id).server());
    let mut indexes = servers.map(|it| it.machine.transitions.last().map(|it| it.index));
    let first = indexes.next();
    let how = match (now.protocol.replication, indexes.all(|index| Some(index) == first)) {
        (Replication::None, _) => AllStopped::Independently,
        (Replication::Raft, true) => AllStopped::SameIndex,
        (Replication::Raft, false) => AllStopped::DifferentIndexes,
    };
    Some(text::all_stopped(cluster(now, voters), how))
}

fn diverged(now: &Now<'_>) -> Option<String> {
    let sensor = now.notes().find_map(|(who, note)| match note {
        Note::Answered { ask: Action::Alert, .. } => Some(who),
        _ => None,
    })?;
    let (up, down) = shutdown_counts(now);
    let heard = now.protocol.listeners(sensor).filter(|id| now.world.is_up(*id)).count();
    (0 < down && down < up).then(|| text::diverged(down, up, up - heard))
}

fn published(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        Note::Published { number, item: Item::Transition(transition) } => {
            let committed = now.world.history().committed().len();
            let is_committed = committed >= transition.index as usize;
            let how = match (is_committed, now.protocol.is_enabled(Line::CommittedOnly)) {
                (true, true) => PublishTiming::AfterCommit,
                (true, false) => PublishTiming::Regardless,
                (false, _) => PublishTiming::Uncommitted,
            };
            Some(text::published(*number, transition.status, how))
        }
        _ => None,
    })
}

fn consumed(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Took { number, item } => Some(text::consumed(&name(now, who), *number, *item)),
        _ => None,
    })
}

fn read(now: &Now<'_>) -> Option<String> {
    let raft = now.protocol;
    let how = |op, by| match (raft.replication, raft.nodes, raft.is_enabled(Line::AskBeforeRead)) {
        (_, 1, _) => ReadMethod::Alone,
        (Replication::None, ..) => ReadMethod::Unreplicated,
        _ if now.world.history().was_lease_read(op, by) => ReadMethod::Leased,
        (.., true) => ReadMethod::Confirmed,
        (.., false) => ReadMethod::Unconfirmed,
    };
    now.notes().find_map(|(_, note)| match note {
        Note::Answered { ask: Action::Read, view, op } => {
            let by = now.arrived()?.0;
            Some(text::read(view.status, by, how(*op, by)))
        }
        _ => None,
    })
}

/// Narrates a lease, if a voter's acknowledgment has just given the leader a lease that it can use
/// for reads. With slow messages that never happens, because every lease has expired by the time
/// the responses arrive.
fn lease(now: &Now<'_>) -> Option<String> {
    let (from, who, _) = now.arrived()?;
    let server = now.world.node(who).server().filter(|_| now.world.is_up(who))?;
    let (lease, clock) = (&server.lead()?.lease.0, &now.world.slot(who).clock);
    lease.left(clock.monotonic(now.step.time))?;
    server.read_index()?;
    let is_new = now.step.applied.lines.meets(Line::HoldLease.into());
    let until = wall_time(clock, lease.until?);
    (is_new && now.protocol.voters(server).has(from)).then(|| text::lease(who, until))
}

/// Narrates a read that a leader serves from its lease although another node leads a later term.
fn late_lease(now: &Now<'_>) -> Option<String> {
    let (who, _) = now.notes().find(|(_, note)| matches!(note, Note::ReadsAlone { .. }))?;
    let term = now.world.node(who).server()?.term;
    now.protocol.servers().filter(|id| now.world.is_up(*id)).find_map(|other| {
        let server = now.world.node(other).server().filter(|it| it.lead().is_some())?;
        let rate = now.world.slot(who).clock.rate_ppm();
        (server.term > term).then(|| {
            text::late_lease((who, rate), (other, server.term), server.machine.view.status)
        })
    })
}

fn two_answers(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Contradicted { first, view, .. } => {
            let (earlier, later) =
                (first.describe_difference(view), view.describe_difference(first));
            Some(text::two_answers(&name(now, who), &earlier, now.arrived()?.0, &later))
        }
        _ => None,
    })
}
