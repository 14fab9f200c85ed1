//! Handles a service that the monitor suspects of having failed. The part of the monitor that
//! responds is the dispatcher. Three other nodes do the work: the gateway routes client traffic,
//! the standby is a spare machine, and the orchestrator starts processes.
//!
//! The dispatcher opens an incident for the service and sends *orders* (commands). It orders the
//! gateway to route the service's traffic to the standby, which is a failover. It orders the
//! orchestrator to replace the service's process with a new one, called a new instance. Later it
//! orders the gateway to route the traffic back to the service, which is a failback.
//!
//! The three procedures use these messages:
//!
//! - Failover: the monitor sends FAIL OVER to the gateway, which sends SERVE to the standby. When
//!   the standby answers READY, the gateway moves the traffic.
//! - Replacement: the monitor sends REPLACE to the orchestrator, which sends START to the service's
//!   machine. The machine answers STARTED once a new instance runs.
//! - Failback: when a heartbeat from the new instance arrives, the monitor sends FAIL BACK to the
//!   gateway.
//!
//! Every order names a desired state, and is retried until that state is reached. Stale orders are
//! ignored. Message loss, duplication and delay therefore change the timing but not the outcome.
//!
//! The dispatcher's incidents, the gateway's routes and the orchestrator's desired state survive a
//! crash. A real system would need fsyncs to keep them. Those fsyncs are not modeled: they take no
//! time and do not count as costs.

use super::algorithm::Line;
use super::message::{
    GATEWAY, LinkQuality, MONITOR, Message, Note, ORCHESTRATOR, STANDBY, Site, Timer,
};
use super::monitor::{Confirmed, Incident, Monitor, Order, Recovered};
use super::{Action, FailureDetector};
use crate::sim::sorted::SortedMap;
use crate::sim::{Context, Input, NodeId, Span};

/// The gateway's routing table for client traffic. Durable.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Gateway {
    /// For each service that was ever rerouted: (the site that now gets its traffic, the sequence
    /// number of the order that set this route).
    pub routes: SortedMap<NodeId, (Site, u32)>,
}

impl Gateway {
    /// Returns the site that serves the traffic of `service`.
    pub fn site(&self, service: NodeId) -> Site {
        self.routes.get(&service).map_or(Site::Own, |route| route.0)
    }
}

/// The orchestrator's desired and observed state. Durable.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Orchestrator {
    /// For each service that the monitor ever asked to replace, the number of the suspected
    /// instance. The desired state is that an instance with a higher number runs.
    pub wanted: SortedMap<NodeId, u32>,
    /// The highest instance number that each service has reported.
    pub reported: SortedMap<NodeId, u32>,
}

impl Orchestrator {
    /// Returns whether `service` needs no replacement: either none was requested, or it has
    /// reported an instance that is newer than the suspected one.
    pub fn is_reconciled(&self, service: NodeId) -> bool {
        let reported = self.reported.get(&service).copied().unwrap_or(1);
        self.wanted.get(&service).is_none_or(|after| reported > *after)
    }
}

impl FailureDetector {
    /// Returns the interval at which unconfirmed orders are resent.
    pub fn retry(&self) -> Span {
        Span(self.start.0 + self.heartbeat.0 * 2 + self.delay.0 * 10)
    }

    /// Opens an incident for `service`, whose instance `life` is suspected, and sends the orders
    /// for the configured action. Does nothing if the action is only to alert, or if the service is
    /// already being replaced.
    pub(super) fn on_suspicion(
        &self,
        monitor: &mut Monitor,
        service: NodeId,
        life: u32,
        io: &mut Context<'_, Self>,
    ) {
        let is_being_replaced =
            monitor.cases.get(&service).is_some_and(|incident| incident.back == Recovered::No);
        if self.action == Action::Alert || is_being_replaced {
            return;
        }
        io.line(Line::TwoThresholds);
        let order = match self.action {
            Action::Failover => Some(issue_order(monitor, service, (Site::Standby, life), io)),
            Action::Restart | Action::Alert => None,
        };
        monitor.cases.insert(service, Incident { life, order, back: Recovered::No });
        self.send_orders(monitor, service, io);
    }

    /// Handles a heartbeat from instance `life`. If that instance is newer than the suspected one,
    /// orders a failback. If there was no failover to undo, closes the incident instead.
    pub(super) fn fail_back_if_replaced(
        &self,
        monitor: &mut Monitor,
        service: NodeId,
        life: u32,
        io: &mut Context<'_, Self>,
    ) {
        let Some(incident) = monitor.cases.get(&service) else { return };
        if life <= incident.life || incident.back == Recovered::Yes {
            return;
        }
        if incident.order.is_none() {
            return self.close_incident(monitor, service, io);
        }
        let order = Some(issue_order(monitor, service, (Site::Own, incident.life), io));
        monitor.cases.insert(service, Incident { life, order, back: Recovered::Yes });
        self.send_orders(monitor, service, io);
    }

    /// Handles the gateway's confirmation of order `number`.
    pub(super) fn on_routed(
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
            io.send(ORCHESTRATOR, Message::Replace { service, life: incident.life });
        }
        self.arm_retry(service, io);
    }

    fn arm_retry(&self, service: NodeId, io: &mut Context<'_, Self>) {
        if self.is_enabled(Line::RepeatOrders) {
            io.arm(Timer::Retell(service), self.retry());
        }
    }

    pub(super) fn resend_orders(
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
    pub(super) fn resume_incidents(&self, monitor: &Monitor, io: &mut Context<'_, Self>) {
        for service in monitor.cases.keys() {
            self.arm_retry(*service, io);
        }
    }

    /// Handles an input to the gateway.
    pub(super) fn step_gateway(
        &self,
        gateway: &mut Gateway,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        let Input::Message { message, .. } = input else { return };
        let (Message::Route { service, order, .. } | Message::Ready { service, order }) = message
        else {
            return;
        };
        let applied_order = gateway.routes.get(&service).map_or(0, |route| route.1);
        if order < applied_order && io.line(Line::LatestOrder) {
            return;
        }
        match message {
            Message::Route { to, .. } if order == applied_order => {
                io.send(MONITOR, Message::Routed { service, to, order });
            }
            Message::Route { to: Site::Standby, .. } => {
                io.line(Line::AskStandby);
                io.send(STANDBY, Message::Serve { service, order });
                if !self.is_enabled(Line::ReadyFirst) {
                    io.line(Line::ReadyFirst);
                    reroute(gateway, service, Site::Standby, order, io);
                }
            }
            Message::Route { to: Site::Own, .. } => {
                io.line(Line::MoveBack);
                reroute(gateway, service, Site::Own, order, io);
            }
            Message::Ready { .. } if order != applied_order => {
                io.line(Line::ReadyFirst);
                reroute(gateway, service, Site::Standby, order, io);
            }
            _ => {}
        }
    }

    /// Handles an input to the standby, which is always warm.
    pub(super) fn step_standby(&self, input: Input<Self>, io: &mut Context<'_, Self>) {
        if let Input::Message { from, message: Message::Serve { service, order } } = input {
            io.line(Line::AskStandby);
            io.note(Note::Ready { service });
            io.send(from, Message::Ready { service, order });
        }
    }

    /// Handles an input to the orchestrator.
    pub(super) fn step_orchestrator(
        &self,
        orchestrator: &mut Orchestrator,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        match input {
            Input::Message { message: Message::Replace { service, life }, .. } => {
                let wanted = orchestrator.wanted.entry(service).or_insert(0);
                if life > *wanted {
                    *wanted = life;
                    io.note(Note::Wants { service, after: life });
                }
                self.reconcile(orchestrator, service, io);
            }
            Input::Message { from, message: Message::Started { life, .. } } => {
                io.line(Line::StartInstance);
                let reported = orchestrator.reported.entry(from).or_insert(0);
                *reported = life.max(*reported);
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

/// Routes the traffic of `service` to the site `to`, and confirms the order to the monitor.
fn reroute(
    gateway: &mut Gateway,
    service: NodeId,
    to: Site,
    order: u32,
    io: &mut Context<'_, FailureDetector>,
) {
    if gateway.site(service) != to {
        io.note(Note::Moved { service, to });
    }
    gateway.routes.insert(service, (to, order));
    io.send(MONITOR, Message::Routed { service, to, order });
}

/// Returns the index of the delay distribution (network leg) that applies to a message. Only
/// messages from services can be slow or jittery.
pub(super) fn leg(message: &Message) -> usize {
    match message {
        Message::Heartbeat { weather, .. } | Message::Started { weather, .. } => weather.leg(),
        _ => LinkQuality::Calm.leg(),
    }
}
