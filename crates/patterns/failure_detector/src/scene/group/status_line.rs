//! The status line above the scene of a SWIM group, and the scene's summary for screen readers. The
//! line shows the number of messages per protocol period. If live members have been declared dead,
//! it counts those instead.

use super::{Group, beliefs};
use crate::engine::swim::Order;
use crate::text::swim::member as member_name;
use lesson::draw::Color;
use sim::NodeId;

impl Group<'_> {
    pub(super) fn verdict(&self) -> (String, Color) {
        let members = u32::from(self.detector.swim.members);
        let text = match self.detector.swim.probe {
            Order::Everybody => format!("{} heartbeats a period", members * (members - 1)),
            Order::RoundRobin | Order::Random => {
                format!("{} messages in a quiet period", 2 * members)
            }
        };
        match self.shot.world.history().swim.false_deaths {
            0 => (text, Color::MutedText),
            count => (format!("Live members declared dead: {count}"), Color::Bad),
        }
    }

    pub(super) fn summary(&self, subject: NodeId) -> String {
        let mut summary = format!("{} members watch each other.", self.detector.swim.members);
        for (id, member) in self.members().filter(|(id, _)| self.shot.world.is_up(*id)) {
            if let Some((word, ..)) = self.outage(id, member) {
                summary.push_str(&format!(" {}: {word}.", member_name(id)));
            }
        }
        let [alive, suspect, dead] = beliefs::members_by_belief(self, subject).map(|ids| ids.len());
        let name = member_name(subject);
        format!(
            "{summary} {name} is listed as alive by {alive}, as a suspect by {suspect}, and as \
                 dead or gone by {dead}."
        )
    }
}
