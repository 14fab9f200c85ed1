//! Finds the alerts that consensus cannot judge: one that another sensor contradicts, and one that
//! reaches no node. The story and the scene point them out, but the engine does not.

use crate::engine::log::Payload;
use crate::engine::machine::{Action, Quantity, Request};
use crate::{Raft, Replication};
use sim::{NodeId, World};

/// The highest temperature, in °C, that contradicts an alert. A warm machine may overheat quickly.
const COLD_MAX: i32 = 30;

/// A temperature that is far too low for an alert.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) struct ColdReading {
    pub(crate) sensor: NodeId,
    pub(crate) degrees: i32,
}

impl ColdReading {
    /// Returns the cold reading that stands after `request`. Any temperature or reset ends `last`.
    pub(crate) fn after(last: Option<ColdReading>, request: Request) -> Option<ColdReading> {
        match request.ask {
            Action::Reading(Quantity::Temperature, degrees) => {
                (degrees <= COLD_MAX).then_some(ColdReading { sensor: request.client, degrees })
            }
            Action::Reset => None,
            Action::Reading(..) | Action::Alert | Action::Read => last,
        }
    }
}

impl Raft {
    /// Returns the committed reading of another sensor that contradicts the alert at `index`.
    pub(crate) fn contradiction(
        world: &World<Raft>,
        alert: Request,
        index: u32,
    ) -> Option<ColdReading> {
        let earlier = world.history().committed().get(..index as usize - 1)?;
        let cold = earlier.iter().fold(None, |last, entry| match entry.what {
            Payload::Apply(request) => ColdReading::after(last, request),
            Payload::Noop | Payload::Voters(_) => last,
        });
        cold.filter(|it| alert.ask == Action::Alert && it.sensor != alert.client)
    }

    /// Returns a sensor that is cut off from every node, and whose alert is in no node's log.
    pub(crate) fn unheard_sensor(&self, world: &World<Raft>) -> Option<NodeId> {
        let is_unheard = |sensor: &NodeId| {
            let Some(open) = world.node(*sensor).client().and_then(|it| it.open) else {
                return false;
            };
            let alert = Request { client: *sensor, sequence: open.sequence, ask: Action::Alert };
            let knows = |id: NodeId| {
                world.node(id).server().is_some_and(|server| {
                    let mut entries =
                        (1..=server.log.last().index).filter_map(|it| server.log.get(it));
                    server.machine.has_applied(*sensor, open.sequence)
                        || entries.any(|entry| entry.what == Payload::Apply(alert))
                })
            };
            open.ask == Action::Alert
                && world.is_up(*sensor)
                && self.servers().all(|id| !world.is_link_intact(*sensor, id))
                && !self.servers().any(knows)
        };
        let mut sensors = (1..=self.sensors).map(|number| self.sensor(number));
        sensors.find(is_unheard).filter(|_| self.replication == Replication::Raft)
    }
}
