//! Traces from a run's messages what keeps a coordinator from hearing or reaching clinics.

use super::Clinics;
use crate::engine::message::Message;
use crate::story::Run;
use lesson::run::trace::{self, MessageOutcome};
use lesson::telling::DeliveryObstacle;
use pieces::causes::{connection_obstacle, message_obstacle, messages};
use sim::NodeId;

/// Clinics, grouped by the fate of their latest message to or from a coordinator.
#[derive(Default)]
pub(crate) struct Obstacles {
    pub(crate) down: Clinics,
    pub(crate) paused: Clinics,
    pub(crate) cut: Clinics,
    pub(crate) lost: Clinics,
    pub(crate) held: Clinics,
    pub(crate) delayed: Clinics,
    /// The message is still on its way, without any fault.
    pub(crate) late: Clinics,
    pub(crate) unhindered: Clinics,
    /// The clinics, of any group, that have sent the hindered message.
    pub(crate) senders: Clinics,
}

impl Obstacles {
    /// Groups `clinics` by the `wanted` messages up to `event`. A coordinator that misses a reply
    /// because it is down or paused is listed in place of the sender.
    pub(crate) fn find(
        run: &Run,
        coordinator: NodeId,
        clinics: Clinics,
        event: u32,
        wanted: &dyn Fn(&Message) -> bool,
    ) -> Obstacles {
        let mut all = Obstacles::default();
        for clinic in clinics.iter() {
            let ways = [(coordinator, clinic), (clinic, coordinator)];
            let exchange = messages(run, event, &|it, content| {
                ways.contains(&(it.name.from, it.name.to)) && wanted(content)
            });
            let missing = exchange.last().filter(|(it, _)| run.obstacle_of(it, event).is_some());
            let Some(&(latest, content)) = missing else {
                all.unhindered.insert(clinic);
                continue;
            };
            // A reply also suffers from whatever has hindered its request.
            let request = run.trace.record(latest.send_event).message;
            let request = request.map(|id| &run.trace.messages[id as usize]);
            let is_reply = matches!(content, Message::Ack { .. } | Message::Has { .. });
            let mut both = [latest].into_iter().chain(request.filter(|_| is_reply));
            let Some((hit, obstacle)) =
                both.find_map(|it| Some((it, message_obstacle(run, it, event)?)))
            else {
                all.late.insert(clinic);
                continue;
            };
            all.insert(run, clinic, hit, obstacle);
            if is_reply && hit.name == latest.name {
                all.senders.insert(clinic);
            }
        }
        all
    }

    fn insert(
        &mut self,
        run: &Run,
        clinic: NodeId,
        message: &trace::Message,
        obstacle: DeliveryObstacle,
    ) {
        // A loss makes no difference to a clinic that is down anyway.
        let is_down =
            |at| run.crash_or_pause(message.name.to, at) == Some(DeliveryObstacle::Down(clinic));
        match (obstacle, message.outcome) {
            (DeliveryObstacle::Down(id), _) => self.down.insert(id),
            (DeliveryObstacle::Paused(id), _) => self.paused.insert(id),
            (_, MessageOutcome::Lost(at, _)) if is_down(at) => self.down.insert(clinic),
            (DeliveryObstacle::Cut(..), _) => self.cut.insert(clinic),
            (DeliveryObstacle::Lost(..), _) => self.lost.insert(clinic),
            _ if message.held_at.is_some() => self.held.insert(clinic),
            _ => self.delayed.insert(clinic),
        }
    }
}

/// Returns the most clinics that a running coordinator can exchange messages with after `event`.
pub(crate) fn largest_group(run: &Run, event: u32) -> u16 {
    let group = |own| {
        Clinics::matching(run, &|id| connection_obstacle(run, own, id, event).is_none()).len()
    };
    run.settings.replicas().map(group).max().unwrap_or(0)
}
