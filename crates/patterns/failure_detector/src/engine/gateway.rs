//! The gateway, which routes client traffic, and the standby, a spare machine. In a failover, the
//! gateway moves a service's traffic once the standby is ready. It ignores outdated orders from the
//! monitor.

use super::algorithm::Line;
use super::message::{MONITOR, Message, Note, STANDBY, Site};
use crate::FailureDetector;
use sim::sorted::SortedMap;
use sim::{Context, Input, NodeId};

/// The gateway's routing table for client traffic. Durable.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Gateway {
    /// For each service that was ever rerouted: (the site that now gets its traffic, the sequence
    /// number of the order that set this route).
    pub(crate) routes: SortedMap<NodeId, (Site, u32)>,
}

impl Gateway {
    /// Returns the site that serves the traffic of `service`.
    pub(crate) fn site(&self, service: NodeId) -> Site {
        self.routes.get(&service).map_or(Site::Own, |route| route.0)
    }
}

impl FailureDetector {
    /// Handles an input to the gateway.
    pub(crate) fn step_gateway(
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

    /// Handles an input to the standby. It needs no startup time, so it answers `Ready` at once.
    pub(crate) fn step_standby(&self, input: Input<Self>, io: &mut Context<'_, Self>) {
        if let Input::Message { from, message: Message::Serve { service, order } } = input {
            io.line(Line::AskStandby);
            io.note(Note::Ready { service });
            io.send(from, Message::Ready { service, order });
        }
    }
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
