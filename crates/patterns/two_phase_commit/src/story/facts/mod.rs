//! The facts that the chapters read from a run. Each `find` accepts only the cases that it names.
//! This file has those of every protocol: the scripted transfer, the crash and the audit.

pub(crate) mod steps;
pub(crate) mod votes;
pub(crate) mod wait;

use crate::TwoPhaseCommit;
use crate::checks::balances::{bank_state, initial_total};
use crate::engine::message::{Message, Note};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Changes, Tx};
use lesson::run::trace::{self, FaultIntervalKind, MessageOutcome};
use sim::NodeId;

pub(crate) type Run<'r> = lesson::telling::Run<'r, TwoPhaseCommit>;

/// The scripted transfer, which is the first transaction.
pub(crate) const TX: Tx = Tx(1);
/// The node of account A, which pays.
pub(crate) const PAYER: NodeId = NodeId(1);
/// The node of account B, which always gets a share.
pub(crate) const PAYEE: NodeId = NodeId(2);
/// A limit that is later than every event.
pub(crate) const NEVER: u32 = u32::MAX;

pub(crate) fn can_pay(lesson: &TwoPhaseCommit) -> bool {
    lesson.amount <= lesson.balance
}

/// The events at which nodes first do something, earliest first.
#[derive(Default)]
pub(crate) struct Firsts(pub(super) Vec<(u32, NodeId)>);

impl Firsts {
    fn add(&mut self, event: u32, node: NodeId) {
        if self.of(node).is_none() {
            self.0.push((event, node));
        }
    }

    pub(crate) fn of(&self, node: NodeId) -> Option<u32> {
        self.0.iter().find(|(_, by)| *by == node).map(|(event, _)| *event)
    }

    pub(crate) fn first(&self) -> Option<u32> {
        self.0.first().map(|(event, _)| *event)
    }

    pub(crate) fn last(&self) -> Option<u32> {
        self.0.last().map(|(event, _)| *event)
    }

    /// Returns the event by which all of `nodes` have done it.
    pub(crate) fn of_all(&self, nodes: &[NodeId]) -> Option<u32> {
        nodes.iter().try_fold(0, |latest, node| Some(self.of(*node)?.max(latest)))
    }

    pub(crate) fn before(mut self, limit: u32) -> Firsts {
        self.0.retain(|(event, _)| *event < limit);
        self
    }
}

/// The scripted transfer has begun, and is the only one.
pub(crate) struct Transfer<'r> {
    pub(crate) run: &'r Run<'r>,
    pub(crate) settings: &'r TwoPhaseCommit,
    pub(crate) begun: u32,
    pub(crate) banks: Vec<NodeId>,
    /// The nodes that get money. An amount of a few dollars does not reach all of them.
    pub(crate) payees: Vec<NodeId>,
}

impl<'r> Transfer<'r> {
    pub(crate) fn find(run: &'r Run<'r>) -> Option<Transfer<'r>> {
        let settings = run.settings;
        let (begun, changes): (u32, &Changes) = run.find_note_from(0, |note| match note {
            Note::Begun { changes, .. } => Some(changes),
            _ => None,
        })?;
        let banks: Vec<NodeId> = settings.banks().collect();
        let payees = changes.iter().filter(|(_, change)| **change > 0).map(|(id, _)| *id).collect();
        let is_scripted = changes.get(&PAYER) == Some(&-settings.amount);
        let transfer = Transfer { run, settings, begun, banks, payees };
        (is_scripted && settings.concurrent == 1).then_some(transfer)
    }

    /// Returns the transfer's notes, as (event, node, note).
    pub(crate) fn notes(&self) -> impl Iterator<Item = &'r (u32, NodeId, Note)> + use<'r> {
        self.run.notes(0).iter().filter(|(.., note)| note.tx() == Some(TX))
    }

    /// Returns each node's first `wanted` note about the transfer.
    pub(crate) fn noted(&self, wanted: fn(&Note) -> bool) -> Firsts {
        let mut firsts = Firsts::default();
        for (event, node, _) in self.notes().filter(|(.., note)| wanted(note)) {
            firsts.add(*event, *node);
        }
        firsts
    }

    /// Returns the `wanted` messages, in the order in which they were sent.
    pub(crate) fn sent(&self, wanted: fn(&Message) -> bool) -> Vec<&'r trace::Message> {
        let all = self.run.trace.messages.iter().zip(self.run.end.payloads);
        all.filter(|(_, content)| wanted(content)).map(|(message, _)| message).collect()
    }

    /// Returns the first arrival of a `wanted` message between each node and the coordinator.
    pub(crate) fn arrived(&self, wanted: fn(&Message) -> bool) -> Firsts {
        let mut firsts = Firsts::default();
        for (event, sent) in self.run.end.deliveries().filter(|(_, sent)| wanted(sent.message)) {
            match (sent.from, sent.to) {
                (COORDINATOR, node) | (node, COORDINATOR) => firsts.add(event, node),
                _ => {}
            }
        }
        firsts
    }

    /// Returns the event at which the coordinator closes the transfer.
    pub(crate) fn ended(&self) -> Option<u32> {
        self.noted(|note| matches!(note, Note::Ended { .. } | Note::Denied { .. })).first()
    }

    pub(crate) fn balance(&self, event: u32, node: NodeId) -> i64 {
        self.run.at(event, |shot| bank_state(self.settings, shot.world, node).balance)
    }

    /// Returns the money that is in no account after `event`.
    pub(crate) fn missing(&self, event: u32) -> i64 {
        let balances = self.banks.iter().map(|node| self.balance(event, *node));
        initial_total(self.settings) - balances.sum::<i64>()
    }
}

/// Returns the event at which `message` is lost.
pub(crate) fn loss(message: &trace::Message) -> Option<u32> {
    match message.outcome {
        MessageOutcome::Lost(event, _) => Some(event),
        MessageOutcome::Arrived(_) | MessageOutcome::InFlight(_) => None,
    }
}

/// The coordinator's first crash.
#[derive(Copy, Clone)]
pub(crate) struct Outage {
    pub(crate) crash: u32,
    pub(crate) restart: Option<u32>,
}

impl Outage {
    /// Finds the first crash from event `from` on.
    pub(crate) fn find(run: &Run, from: u32) -> Option<Outage> {
        let mut fault_intervals =
            run.trace.fault_intervals.iter().filter(|it| it.start_event >= from);
        let down = fault_intervals.find(|it| it.kind == FaultIntervalKind::Down(COORDINATOR))?;
        Some(Outage { crash: down.start_event, restart: down.end_event })
    }

    pub(crate) fn end(self) -> u32 {
        self.restart.unwrap_or(NEVER)
    }
}

/// An audit has added up the balances.
pub(crate) struct Audit {
    pub(crate) at: u32,
    pub(crate) sum: i64,
    /// The initial total minus `sum`.
    pub(crate) missing: i64,
}

impl Audit {
    pub(crate) fn find(run: &Run) -> Option<Audit> {
        let (at, sum) = run.find_note_from(0, |note| match note {
            Note::Audited { sum, .. } => Some(*sum),
            _ => None,
        })?;
        Some(Audit { at, sum, missing: initial_total(run.settings) - sum })
    }
}
