//! The orchestrator, which starts a new instance of a service when the monitor orders a
//! replacement. It repeats its START message until the new instance answers. The monitor's side and
//! the resend interval are in `dispatcher.rs`.

use super::algorithm::Line;
use super::message::{Message, Note, Timer};
use crate::FailureDetector;
use sim::sorted::SortedMap;
use sim::{Context, Input, NodeId};

/// The orchestrator's desired and observed state. Durable.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Orchestrator {
    /// For each service that the monitor ever asked to replace, the number of the suspected
    /// instance. The desired state is that an instance with a higher number runs.
    pub(crate) wanted: SortedMap<NodeId, u32>,
    /// The highest instance number that each service has reported.
    pub(crate) reported: SortedMap<NodeId, u32>,
}

impl Orchestrator {
    /// Returns whether `service` needs no replacement: either none was requested, or it has
    /// reported an instance that is newer than the suspected one.
    pub(crate) fn is_reconciled(&self, service: NodeId) -> bool {
        let reported = self.reported.get(&service).copied().unwrap_or(1);
        self.wanted.get(&service).is_none_or(|after| reported > *after)
    }
}

impl FailureDetector {
    /// Handles an input to the orchestrator.
    pub(crate) fn step_orchestrator(
        &self,
        orchestrator: &mut Orchestrator,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        match input {
            Input::Message { message: Message::Replace { service, generation }, .. } => {
                let wanted = orchestrator.wanted.entry(service).or_insert(0);
                if generation > *wanted {
                    *wanted = generation;
                    io.note(Note::Wants { service, after: generation });
                }
                self.reconcile(orchestrator, service, io);
            }
            Input::Message { from, message: Message::Started { generation, .. } } => {
                io.line(Line::StartInstance);
                let reported = orchestrator.reported.entry(from).or_insert(0);
                *reported = generation.max(*reported);
                if orchestrator.is_reconciled(from) {
                    io.disarm(Timer::Reconcile(from));
                }
            }
            Input::Timer(Timer::Reconcile(service)) if !orchestrator.is_reconciled(service) => {
                self.reconcile(orchestrator, service, io);
            }
            Input::Boot => {
                io.note(Note::Wanted { services: self.services });
                for service in orchestrator.wanted.keys() {
                    io.arm(Timer::Reconcile(*service), self.retry());
                }
            }
            _ => {}
        }
    }

    /// Asks the service's machine to start the desired instance, and schedules a retry.
    fn reconcile(&self, orchestrator: &Orchestrator, service: NodeId, io: &mut Context<'_, Self>) {
        io.line(Line::StartInstance);
        io.send(service, Message::Start { after: orchestrator.wanted[&service] });
        io.arm(Timer::Reconcile(service), self.retry());
    }
}
