//! Finds the faults between a robot and the acceptors, and words them: "A and B are down".

use super::Run;
use super::facts::round::Round;
use crate::engine::cast::{acceptors, codes, is_robot};
use crate::engine::message::Message;
use lesson::kit::words::english_list;
use lesson::run::trace;
use lesson::telling::DeliveryObstacle;
use pieces::causes::{connection_obstacle, is_cut_one_way, message_obstacle, messages};
use sim::{NodeId, OpId, SortedSet};

/// Acceptors, each with its latest obstacle.
pub(super) struct Obstacles(Vec<(NodeId, DeliveryObstacle)>);

impl Obstacles {
    /// Returns the faults that have hit any try of `request` by `event`.
    pub(crate) fn of_request(run: &Run, request: OpId, event: u32) -> Obstacles {
        Obstacles::find(run, event, &|_, content| content.ballot().request() == request)
    }

    /// Returns the faults that have hit the phase in which `round` is at `event`.
    pub(crate) fn of_phase(run: &Run, round: &Round, event: u32) -> Obstacles {
        let phase = round.asked.filter(|asked| *asked < event).unwrap_or(0)..event;
        Obstacles::find(run, event, &|it, content| {
            content.ballot() == round.ballot && phase.contains(&it.send_event)
        })
    }

    pub(crate) fn at_end(run: &Run, robot: NodeId) -> Obstacles {
        let obstacle = |id| Some((id, connection_obstacle(run, id, robot, run.trace.last())?));
        Obstacles(acceptors(run.settings.0.n).filter_map(obstacle).collect())
    }

    fn find(run: &Run, event: u32, wanted: &dyn Fn(&trace::Message, &Message) -> bool) -> Self {
        let all = messages(run, event, wanted);
        let latest = |id: NodeId| {
            let own = all.iter().filter(|(it, _)| it.name.from == id || it.name.to == id);
            let mut hits = own.filter_map(|(it, _)| match message_obstacle(run, it, event)? {
                DeliveryObstacle::Down(node) | DeliveryObstacle::Paused(node) if node != id => None,
                // The loss makes no difference if the message could not have crossed anyway.
                DeliveryObstacle::Lost(from, to) if run.is_cut_off(from, to, it.send_event) => {
                    Some(DeliveryObstacle::Cut(from, to))
                }
                obstacle => Some(obstacle),
            });
            Some((id, hits.next_back()?))
        };
        Obstacles(acceptors(run.settings.0.n).filter_map(latest).collect())
    }

    /// Number of the other acceptors.
    pub(crate) fn spared(&self, run: &Run) -> u16 {
        run.settings.0.n - self.0.len() as u16
    }

    /// Lists the acceptors by their obstacles: "A and B are down and C is paused".
    pub(crate) fn clause(&self, run: &Run, event: u32) -> Option<String> {
        let mut clauses = Vec::new();
        for (acceptor, obstacle) in &self.0 {
            let words = wording(run, *obstacle, event);
            let alike = self.0.iter().filter(|(_, it)| wording(run, *it, event) == words);
            let group: SortedSet<NodeId> = alike.map(|(id, _)| *id).collect();
            if group.iter().next() != Some(acceptor) {
                continue;
            }
            let (way, verbs, state) = words;
            let is_blocked = way.is_some() && matches!(obstacle, DeliveryObstacle::Cut(..));
            let number = usize::from(group.len() > 1 || is_blocked);
            let noun = way.map(|way| format!("{} {way} ", ["a message", "messages"][number]));
            let subject = noun.unwrap_or_default() + &codes(&group);
            clauses.push(format!("{subject} {} {state}", verbs[number]));
        }
        (!clauses.is_empty()).then(|| english_list(&clauses))
    }
}

/// The direction if messages are the subject, the verb for one and for several, and the state.
type Wording = (Option<&'static str>, [&'static str; 2], &'static str);

fn wording(run: &Run, obstacle: DeliveryObstacle, event: u32) -> Wording {
    let way = |to| Some(if is_robot(to) { "from" } else { "to" });
    let (way, lasts, state) = match obstacle {
        DeliveryObstacle::Down(id) => {
            (None, run.crash_or_pause(id, event) == Some(obstacle), "down")
        }
        DeliveryObstacle::Paused(id) => {
            (None, run.crash_or_pause(id, event) == Some(obstacle), "paused")
        }
        DeliveryObstacle::SlowDisk(_) => (None, true, "slow"),
        DeliveryObstacle::Cut(from, to) if is_cut_one_way(run.trace, from, to, event) => {
            (way(to), true, "stopped by the cut")
        }
        DeliveryObstacle::Cut(from, to) => {
            (None, run.is_cut_off(from, to, event), "across the cut")
        }
        DeliveryObstacle::Lost(_, to) => (way(to), true, "lost"),
        DeliveryObstacle::Late(_, to) => (way(to), true, "delayed"),
    };
    (way, if lasts { ["is", "are"] } else { ["was", "were"] }, state)
}
