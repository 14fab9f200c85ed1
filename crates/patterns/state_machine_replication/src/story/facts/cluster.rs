//! Finds the elections and the crashes of a run, and reads the nodes' state at an event.

use crate::engine::machine::Status;
use crate::engine::message::{Message, Note};
use crate::engine::rules::Round;
use crate::engine::run_end::connected;
use crate::engine::state::Server;
use crate::engine::voters::{Change, Voters};
use crate::story::Run;
use lesson::run::trace::FaultIntervalKind;
use sim::NodeId;

/// The event of a note, and the node that made it.
#[derive(Copy, Clone)]
pub(crate) struct Step {
    pub(crate) at: u32,
    pub(crate) node: NodeId,
}

/// Returns a step for each wanted note.
pub(crate) fn steps(run: &Run, is_wanted: &dyn Fn(&Note) -> bool) -> Vec<Step> {
    let wanted = run.notes(0).iter().filter(|(.., note)| is_wanted(note));
    wanted.map(|&(at, node, _)| Step { at, node }).collect()
}

/// Returns the leading `steps` that precede the event `end`.
pub(crate) fn until(steps: &[Step], end: u32) -> &[Step] {
    &steps[..steps.partition_point(|step| step.at < end)]
}

pub(crate) fn nodes_where(run: &Run, is_wanted: &dyn Fn(NodeId) -> bool) -> Voters {
    let wanted = run.settings.servers().filter(|id| is_wanted(*id));
    wanted.fold(Voters::first(0), |all, id| all.after(Change::Add(id)))
}

pub(crate) fn nodes_of(run: &Run, steps: &[Step]) -> Voters {
    nodes_where(run, &|id| steps.iter().any(|step| step.node == id))
}

/// Returns the wanted nodes among those that are neither down nor paused.
pub(crate) fn running_where(run: &Run, at: u32, is_wanted: &dyn Fn(&Server) -> bool) -> Voters {
    run.at(at, |now| {
        let world = now.world;
        nodes_where(run, &|id| world.is_up(id) && world.node(id).server().is_some_and(is_wanted))
    })
}

pub(crate) fn running(run: &Run, at: u32) -> Voters {
    running_where(run, at, &|_| true)
}

pub(crate) fn leaders(run: &Run, at: u32) -> Voters {
    running_where(run, at, &|server| server.lead().is_some())
}

/// Returns the running nodes that consider the machine shut down.
pub(crate) fn alerted(run: &Run, at: u32) -> Voters {
    running_where(run, at, &|server| server.machine.view.status == Status::ShutDown)
}

/// Returns the other voters with which `from` can exchange messages.
pub(crate) fn reached(run: &Run, at: u32, from: NodeId) -> Voters {
    let others = run.settings.initial_voters().after(Change::Remove(from));
    run.at(at, |now| nodes_where(run, &|id| others.has(id) && connected(now.world, from, id)))
}

/// Returns the working leader, if a connected majority with ordinary disks would remain.
pub(crate) fn replaceable_leader(run: &Run, at: u32) -> Option<NodeId> {
    let leader = run.at(at, |now| Some(run.settings.working_leader(now.world)?.0))?;
    let voters = run.settings.initial_voters();
    let disks = run.trace.state_queries().fsync_latencies(at);
    let can_vote = |id: &NodeId| *id != leader && disks[id.index()].is_none();
    let group = |id| 1 + reached(run, at, id).iter().filter(can_vote).count();
    voters.iter().any(|id| can_vote(&id) && group(id) >= voters.majority()).then_some(leader)
}

/// Returns the event at which `follower` is first known to store entry `index`, after `from`.
pub(crate) fn acknowledged(run: &Run, from: u32, follower: NodeId, index: u32) -> Option<u32> {
    let mut replies = run.end.deliveries().filter(|(at, it)| *at > from && it.from == follower);
    replies.find_map(|(at, reply)| {
        matches!(reply.message, Message::Accepted { matched, .. } if *matched >= index)
            .then_some(at)
    })
}

/// Returns the nodes that a leader knows to store entry `index` at its step `commit`.
pub(crate) fn holders(run: &Run, commit: Step, index: u32) -> Option<Voters> {
    run.at(commit.at, |now| {
        let leader = now.world.node(commit.node).server()?;
        let peers = &leader.lead()?.peers;
        let stored =
            |id| if id == commit.node { Some(leader.saved) } else { peers.get(&id)?.matched };
        Some(nodes_where(run, &|id| stored(id) >= Some(index)))
    })
}

/// An election that was won.
#[derive(Copy, Clone)]
pub(crate) struct Win {
    pub(crate) at: u32,
    pub(crate) node: NodeId,
    pub(crate) term: u32,
}

/// Returns the elections that were won from event `from` to event `to`.
pub(crate) fn wins(run: &Run, from: u32, to: u32) -> Vec<Win> {
    let won = run.notes(from).iter().filter_map(|&(at, node, ref note)| match *note {
        Note::Leads { term } if at <= to => Some(Win { at, node, term }),
        _ => None,
    });
    won.collect()
}

pub(crate) fn next_win(run: &Run, from: u32) -> Option<Win> {
    wins(run, from, u32::MAX).first().copied()
}

pub(crate) fn candidacies(run: &Run, term: u32) -> Vec<Step> {
    steps(run, &|note| *note == Note::Stands { term, round: Round::Real })
}

#[derive(Copy, Clone)]
pub(crate) struct Crash {
    pub(crate) at: u32,
    pub(crate) node: NodeId,
    pub(crate) restart: Option<u32>,
}

pub(crate) fn crashes(run: &Run) -> Vec<Crash> {
    let all = run.trace.fault_intervals.iter().filter_map(|interval| match interval.kind {
        FaultIntervalKind::Down(node) => {
            Some(Crash { at: interval.start_event, node, restart: interval.end_event })
        }
        _ => None,
    });
    all.collect()
}

impl Crash {
    /// Finds the crash with which the default script keeps the last voter down at `event`.
    pub(crate) fn of_last_voter(run: &Run, event: u32) -> Option<Crash> {
        let last = run.settings.initial_voters().iter().last()?;
        let crash = crashes(run).into_iter().rfind(|it| it.node == last && it.at < event)?;
        crash.restart.is_none_or(|restart| restart > event).then_some(crash)
    }

    pub(crate) fn hits_leader(&self, run: &Run) -> bool {
        leaders(run, self.at.saturating_sub(1)).has(self.node)
    }
}
