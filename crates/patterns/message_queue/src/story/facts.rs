//! Finds what happened to an order, to the group and to the paused packer.

use super::Run;
use crate::engine::broker::Broker;
use crate::engine::message::{Customer, Message, Order, PackerId};
use crate::engine::note::{Cause, Note};
use crate::engine::packer::Job;
use crate::engine::protocol::Cluster;
use lesson::run::trace::{FaultInterval, FaultIntervalKind, MessageOutcome};
use sim::Status;
use sim::simulation::LossReason;

/// The packer that crashes or pauses in every script.
pub(super) const PACKER_1: PackerId = PackerId(1);
/// The first order of every script. It always goes to partition 0.
pub(super) const ANA_1: Order =
    Order { number: 1, customer: Customer::Ana, nth: 1, is_poison: false };

/// Returns the first event with `note` from event `from` on.
pub(super) fn event_of(run: &Run, from: u32, note: Note) -> Option<u32> {
    run.notes(from).iter().find(|(.., other)| *other == note).map(|(event, ..)| *event)
}

pub(super) fn shipped(run: &Run, order: Order) -> Option<u32> {
    event_of(run, 0, Note::Shipped(order))
}

/// Returns the event at which `order` is appended, and its partition.
pub(super) fn appended(run: &Run, order: Order) -> Option<(u32, usize)> {
    run.find_note_from(0, |note| match *note {
        Note::Appended(it, partition) if it == order => Some(partition as usize),
        _ => None,
    })
}

/// Returns the event at which the shop's last message with `order` is lost, and the reason.
pub(super) fn lost_call(run: &Run, order: Order) -> Option<(u32, LossReason)> {
    let mut messages = run.trace.messages.iter().zip(run.end.payloads).rev();
    messages.find_map(|(message, payload)| match message.outcome {
        MessageOutcome::Lost(event, reason) if *payload == Message::Order(order) => {
            Some((event, reason))
        }
        _ => None,
    })
}

/// Returns the packer at which `event` occurs, or else the one whose message arrives then.
pub(super) fn packer_of(run: &Run, event: u32) -> Option<PackerId> {
    let record = run.trace.record(event);
    let sender = record.message.map(|id| run.trace.messages[id as usize].name.from);
    let nodes = [record.node, sender];
    run.settings.packer_ids().find(|packer| nodes.contains(&Some(run.settings.node_of(*packer))))
}

pub(super) fn broker_at(run: &Run, event: u32) -> Option<Broker> {
    run.at(event, |shot| shot.world.broker().cloned())
}

pub(super) fn is_down(run: &Run, packer: PackerId, event: u32) -> bool {
    run.at(event, |shot| shot.status(run.settings.node_of(packer)) == Status::Down)
}

pub(super) fn job_before(run: &Run, packer: PackerId, event: u32) -> Option<Job> {
    run.with_world_before(event, |world| world.job(run.settings.node_of(packer)))
}

/// Returns the first crash of `packer` from event `from` on.
pub(super) fn crash<'r>(run: &Run<'r>, packer: PackerId, from: u32) -> Option<&'r FaultInterval> {
    let kind = FaultIntervalKind::Down(run.settings.node_of(packer));
    run.trace.fault_intervals.iter().find(|it| it.kind == kind && it.start_event >= from)
}

/// The rebalance that removes Packer 1 from the group.
#[derive(Copy, Clone)]
pub(super) struct Removal {
    pub(crate) at: u32,
    pub(crate) generation: u32,
    /// The new owner of partition 0, unless the group is empty.
    pub(crate) successor: Option<PackerId>,
}

impl Removal {
    pub(crate) fn find(run: &Run) -> Option<Removal> {
        let (at, generation) = run.find_note_from(0, |note| match *note {
            Note::Rebalanced { packer: PACKER_1, cause: Cause::Silent, generation } => {
                Some(generation)
            }
            _ => None,
        })?;
        Some(Removal { at, generation, successor: broker_at(run, at)?.partitions[0].owner })
    }
}

/// The pause of Packer 1, with one of Ana's orders in its hands.
pub(super) struct Pause {
    pub(crate) from: u32,
    pub(crate) to: u32,
    pub(crate) job: Job,
    pub(crate) removal: Option<Removal>,
}

impl Pause {
    pub(crate) fn find(run: &Run) -> Option<Pause> {
        let kind = FaultIntervalKind::Paused(run.settings.node_of(PACKER_1));
        let interval = run.trace.fault_intervals.iter().find(|it| it.kind == kind)?;
        let from = interval.start_event;
        let to = interval.end_event.filter(|end| !is_down(run, PACKER_1, *end))?;
        let job = job_before(run, PACKER_1, from)?;
        let removal = Removal::find(run).filter(|removal| (from..to).contains(&removal.at));
        run.settings.queue.then_some(Pause { from, to, job, removal })
    }
}

/// An order's second arrival at the dock.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Repeat {
    Shipped,
    Skipped,
}

impl Repeat {
    pub(crate) fn find(run: &Run, order: Order) -> Option<(u32, Repeat)> {
        run.find_note_from(0, |note| match *note {
            Note::ShippedAgain(it) if it == order => Some(Repeat::Shipped),
            Note::Skipped(it) if it == order => Some(Repeat::Skipped),
            _ => None,
        })
    }
}
