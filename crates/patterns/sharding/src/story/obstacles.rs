//! Finds the fault that holds up a request or a move, and words it as a clause: "Node C is down".

use super::Run;
use crate::engine::message::Message;
use crate::engine::placement::{APP, COORDINATOR, name};
use crate::lesson::telling::Obstacle;
use crate::run::trace::{self, Ending};
use crate::sim::{NodeId, Span};

/// The transit time from which a message counts as delayed.
const DELAYED: Span = Span::ms(200);

fn server(node: NodeId) -> String {
    match node {
        APP => "the app server".to_string(),
        COORDINATOR => "the coordinator".to_string(),
        _ => name(node),
    }
}

/// Words `obstacle`, in the past tense if it is repaired by `event`.
pub(super) fn clause(run: &Run, obstacle: Obstacle, event: u32) -> String {
    let (node, state, lasts) = match obstacle {
        Obstacle::Down(node) => (node, "down".into(), run.stoppage(node, event).is_some()),
        Obstacle::Paused(node) => (node, "paused".into(), run.stoppage(node, event).is_some()),
        Obstacle::Cut(from, to) => {
            let state = format!("cut off from {}", server(from.max(to)));
            (from.min(to), state, run.is_cut_off(from, to, event))
        }
        Obstacle::Lost(from, to) | Obstacle::Late(from, to) => {
            let fate = if matches!(obstacle, Obstacle::Lost(..)) { "lost" } else { "delayed" };
            return format!("a message from {} to {} is {fate}", server(from), server(to));
        }
    };
    format!("{} {} {state}", server(node), if lasts { "is" } else { "was" })
}

/// Returns what keeps two servers from exchanging messages after `event`.
pub(super) fn between(run: &Run, a: NodeId, b: NodeId, event: u32) -> Option<Obstacle> {
    let cut = [(a, b), (b, a)].into_iter().find(|(from, to)| run.is_cut_off(*from, *to, event));
    let stoppage = run.stoppage(a, event).or(run.stoppage(b, event));
    stoppage.or(cut.map(|(from, to)| Obstacle::Cut(from, to)))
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
        if stoppage_during(run, to, message.sent_by, end) == pause {
            return pause;
        }
        if run.span(message.sent_by, end) > longest {
            longest = run.span(message.sent_by, end);
            delay = Some(Obstacle::Late(from, to));
        }
    }
    delay
}

/// Returns the first crash or pause that stops `node` between two events.
pub(super) fn stoppage_during(run: &Run, node: NodeId, from: u32, to: u32) -> Option<Obstacle> {
    (from..=to).find_map(|event| run.stoppage(node, event))
}
