//! The dispatcher: the part of the monitor that acts when a service is suspected of having crashed.
//! It orders a failover and a restart, and later a failback. The interval for resending unconfirmed
//! orders is set here. The orchestrator, which restarts services, uses the same interval.
//!
//! The dispatcher opens an *incident* for the suspected service and sends commands, called
//! *orders*. Three nodes carry them out. The gateway routes client traffic, and the standby is a
//! spare machine (both in `gateway.rs`). The orchestrator (`orchestrator.rs`) starts a new process
//! for the service, called a new *instance*.
//!
//! - Failover: the monitor sends FAIL OVER to the gateway, which sends SERVE to the standby. When
//!   the standby answers READY, the gateway moves the traffic.
//! - Replacement: the monitor sends REPLACE to the orchestrator, which sends START to the service's
//!   machine. The machine answers STARTED once a new instance runs.
//! - Failback: when a heartbeat from the new instance arrives, the monitor sends FAIL BACK to the
//!   gateway, which routes the traffic to the service again.
//!
//! Every order names a desired state, and is retried until that state is reached. Stale orders are
//! ignored. Message loss, duplication and delay therefore change the timing but not the outcome.
//!
//! The dispatcher's incidents, the gateway's routes and the orchestrator's desired state survive a
//! crash. A real system would need fsyncs to keep them. Those fsyncs are not modeled: they take no
//! time, and the run's count of disk writes leaves them out.

use super::algorithm::Line;
use super::message::{GATEWAY, LinkQuality, Message, Note, ORCHESTRATOR, Site, Timer};
use super::monitor::{Confirmed, Incident, Monitor, Order, Recovered};
use crate::{Action, FailureDetector};
use sim::{Context, NodeId, Span};

pub(crate) use super::gateway::Gateway;
pub(crate) use super::orchestrator::Orchestrator;

impl FailureDetector {
    /// Returns the interval at which unconfirmed orders are resent.
    pub(crate) fn retry(&self) -> Span {
        Span(self.start.0 + self.heartbeat.0 * 2 + self.delay.0 * 10)
    }

    /// Opens an incident for a suspected service, and sends the orders for the configured action.
    /// `generation` is the suspected instance's number. Does nothing if the action is only to
    /// alert, or if the service is already being replaced.
    pub(crate) fn on_suspicion(
        &self,
        monitor: &mut Monitor,
        service: NodeId,
        generation: u32,
        io: &mut Context<'_, Self>,
    ) {
        let is_being_replaced =
            monitor.cases.get(&service).is_some_and(|incident| incident.back == Recovered::No);
        if self.action == Action::Alert || is_being_replaced {
            return;
        }
        io.line(Line::TwoThresholds);
        let order = match self.action {
            Action::Failover => {
                Some(issue_order(monitor, service, (Site::Standby, generation), io))
            }
            Action::Restart | Action::Alert => None,
        };
        monitor.cases.insert(service, Incident { generation, order, back: Recovered::No });
        self.send_orders(monitor, service, io);
    }

    /// Handles a heartbeat from instance `generation`. If that instance is newer than the suspected
    /// one, orders a failback. If there was no failover to undo, closes the incident instead.
    pub(crate) fn fail_back_if_replaced(
        &self,
        monitor: &mut Monitor,
        service: NodeId,
        generation: u32,
        io: &mut Context<'_, Self>,
    ) {
        let Some(incident) = monitor.cases.get(&service) else { return };
        if generation <= incident.generation || incident.back == Recovered::Yes {
            return;
        }
        if incident.order.is_none() {
            return self.close_incident(monitor, service, io);
        }
        let order = Some(issue_order(monitor, service, (Site::Own, incident.generation), io));
        monitor.cases.insert(service, Incident { generation, order, back: Recovered::Yes });
        self.send_orders(monitor, service, io);
    }

    /// Handles the gateway's confirmation of order `number`.
    pub(crate) fn on_routed(
        &self,
        monitor: &mut Monitor,
        service: NodeId,
        number: u32,
        io: &mut Context<'_, Self>,
    ) {
        let Some(incident) = monitor.cases.get_mut(&service) else { return };
        let Some(order) = incident.order.as_mut().filter(|order| order.number == number) else {
            return;
        };
        io.line(Line::RepeatOrders);
        order.confirmed = Confirmed::Yes;
        if incident.back == Recovered::Yes {
            self.close_incident(monitor, service, io);
        }
    }

    fn close_incident(&self, monitor: &mut Monitor, service: NodeId, io: &mut Context<'_, Self>) {
        monitor.cases.remove(&service);
        io.disarm(Timer::Retell(service));
    }

    /// Sends the orders that are still outstanding for `service`.
    fn send_orders(&self, monitor: &Monitor, service: NodeId, io: &mut Context<'_, Self>) {
        let incident = &monitor.cases[&service];
        let order = incident.order.as_ref().filter(|order| order.confirmed == Confirmed::No);
        if let Some(Order { number, to, .. }) = order {
            io.line(if *to == Site::Standby { Line::FailOver } else { Line::FailBack });
            io.send(GATEWAY, Message::Route { service, to: *to, order: *number });
        }
        if incident.back == Recovered::No {
            io.line(Line::Replace);
            io.send(ORCHESTRATOR, Message::Replace { service, generation: incident.generation });
        }
        self.arm_retry(service, io);
    }

    fn arm_retry(&self, service: NodeId, io: &mut Context<'_, Self>) {
        if self.is_enabled(Line::RepeatOrders) {
            io.arm(Timer::Retell(service), self.retry());
        }
    }

    pub(crate) fn resend_orders(
        &self,
        monitor: &Monitor,
        service: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        if monitor.cases.contains_key(&service) {
            io.line(Line::RepeatOrders);
            self.send_orders(monitor, service, io);
        }
    }

    /// Restarts the retry timers of the open incidents after a pause or a crash.
    pub(crate) fn resume_incidents(&self, monitor: &Monitor, io: &mut Context<'_, Self>) {
        for service in monitor.cases.keys() {
            self.arm_retry(*service, io);
        }
    }
}

fn issue_order(
    monitor: &mut Monitor,
    service: NodeId,
    (to, after): (Site, u32),
    io: &mut Context<'_, FailureDetector>,
) -> Order {
    monitor.orders += 1;
    io.note(Note::Orders { service, to, after });
    Order { number: monitor.orders, to, confirmed: Confirmed::No }
}

/// Returns the index of the delay distribution (network leg) that applies to a message. Only
/// messages from services can be slow or jittery.
pub(crate) fn leg(message: &Message) -> usize {
    match message {
        Message::Heartbeat { weather, .. } | Message::Started { weather, .. } => weather.leg(),
        _ => LinkQuality::Calm.leg(),
    }
}
