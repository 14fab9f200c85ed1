//! Finds the fault that holds up a request or a move, and words it as a clause: "Node C is down".

use super::Run;
use crate::engine::message::Message;
use crate::engine::placement::{APP, letter};
use crate::kit::words::listed;
use crate::lesson::telling::Obstacle;
use crate::run::trace::{self, Ending};
use crate::sim::{NodeId, Span};
use pieces::causes;

/// The transit time from which a message counts as delayed.
const DELAYED: Span = Span::ms(200);

/// Returns the storage nodes that a cut separates from `server` after `event`.
pub(super) fn cut_off_from(run: &Run, server: NodeId, event: u32) -> Vec<NodeId> {
    run.settings.all_nodes().iter().filter(|it| run.is_cut_off(server, *it, event)).collect()
}

/// Returns "Node A" or "Nodes A and B".
pub(super) fn named(nodes: &[NodeId]) -> String {
    let letters: Vec<String> = nodes.iter().map(|node| letter(*node).to_string()).collect();
    let noun = if letters.len() == 1 { "Node" } else { "Nodes" };
    format!("{noun} {}", listed(&letters))
}

/// Words `obstacle`. A lasting cut at the app server names every node behind it.
pub(super) fn clause(run: &Run, obstacle: Obstacle, event: u32) -> String {
    match obstacle {
        Obstacle::Cut(APP, node) | Obstacle::Cut(node, APP) if run.is_cut_off(APP, node, event) => {
            let nodes = cut_off_from(run, APP, event);
            format!("the app server is cut off from {}", named(&nodes))
        }
        _ => causes::clause(run, obstacle, event),
    }
}

/// Returns what loses or delays the wanted messages that are sent by `event`. The latest loss or
/// pause outranks the longest delay.
pub(super) fn of_messages(
    run: &Run,
    event: u32,
    is_wanted: &dyn Fn(&trace::Message, &Message) -> bool,
) -> Option<Obstacle> {
    let mut longest = DELAYED;
    let mut delay = None;
    for (message, payload) in run.trace.letters.iter().zip(run.end.payloads).rev() {
        if message.sent_by > event || !is_wanted(message, payload) {
            continue;
        }
        let end = match (run.obstacle_of(message, event), message.ending) {
            (None, Ending::Arrived(arrival)) => arrival,
            (None | Some(Obstacle::Late(..)), _) => event,
            (obstacle, _) => return obstacle,
        };
        let (from, to) = (message.name.from, message.name.to);
        let pause = Some(Obstacle::Paused(to));
        if causes::outage(run.trace, to, message.sent_by, end) == pause {
            return pause;
        }
        if run.span(message.sent_by, end) > longest {
            longest = run.span(message.sent_by, end);
            delay = Some(Obstacle::Late(from, to));
        }
    }
    delay
}
