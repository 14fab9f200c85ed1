//! The action bar of a challenge: a button for each type of request, and its typical faults.
//!
//! Data is written at the first running server and read at the last one, so that two presses show
//! whether it has spread. A client's menu sends a request to any server.

use super::{is_waiting, next_request};
use crate::challenge::{Challenge, Feature};
use crate::definitions::Cut;
use crate::protocol::{ChallengeProtocol, Node};
use crate::requests::RequestKind;
use crate::scene::values::{member, unquoted};
use lesson::Shot;
use lesson::live::{ActionStyle, AnyIntervention, Button, with_partition};
use lesson::run::trace::MessageOutcome;
use sim::fault::MessageFault;
use sim::{MessageName, NodeId, World};

const NONE_RUNS: &str = "none is running";

pub(super) fn all(challenge: Challenge, shot: &Shot<'_, ChallengeProtocol>) -> Vec<Button> {
    let (world, kinds) = (shot.world, challenge.spec().requests);
    let mut buttons = Vec::new();
    buttons.extend(kinds.first().map(|kind| request(challenge, world, kind, ActionStyle::Request)));
    buttons.extend(kinds.get(1).map(|kind| request(challenge, world, kind, ActionStyle::Read)));
    let stop = |id, label, style, fault: fn(NodeId) -> AnyIntervention| {
        let button = Button::new(id, label, style);
        match target(challenge, world) {
            Some(node) => {
                button.with_action(fault(node), format!("stop {}", challenge.node_code(node)))
            }
            None => button.unavailable(NONE_RUNS),
        }
    };
    buttons.push(stop("crash", "Crash", ActionStyle::Crash, AnyIntervention::crash));
    if challenge.controls().has_pause {
        buttons.push(stop("pause", "Pause", ActionStyle::Pause, AnyIntervention::pause));
    }
    buttons.push(match challenge.controls().cut {
        Cut::Off(nodes) => split(shot, nodes),
        Cut::Leader => split(shot, &[target(challenge, world).unwrap_or(NodeId(0))]),
        Cut::Lose(label, from, to) => lose(label, shot, (from, to)),
    });
    buttons
}

fn request(
    challenge: Challenge,
    world: &World<ChallengeProtocol>,
    kind: &'static RequestKind,
    style: ActionStyle,
) -> Button {
    let button = Button::new(kind.verb, kind.label, style);
    let is_read = style == ActionStyle::Read;
    // These challenges are about what one and the same client sees.
    let is_personal = challenge.has_lossy_clients() || challenge.has(Feature::Tokens);
    let client = challenge.client(usize::from(is_read && !is_personal));
    if challenge.has(Feature::Tokens) && is_waiting(world, client) {
        return button.unavailable("Ana waits");
    }
    let mut servers = kind.servers(challenge);
    if is_read {
        servers.reverse();
    }
    // A request to a server that is down shows what its client experiences.
    let running = servers.iter().find(|server| world.is_up(**server));
    match running.or(servers.first()) {
        Some(&server) => {
            let request = next_request(world, kind, (client, server));
            button.with_action(request, format!("at {}", challenge.node_code(server)))
        }
        None => button.unavailable(NONE_RUNS),
    }
}

/// Returns the running server whose failure is the most instructive: the leader, the server of the
/// latest request, or else the first one.
fn target(challenge: Challenge, world: &World<ChallengeProtocol>) -> Option<NodeId> {
    let leads = |node: &NodeId| match world.node(*node) {
        Node::Server(it) => {
            member(&it.memory, "leader").map(unquoted) == Some(challenge.node_code(*node))
        }
        Node::Store(_) | Node::Client(_) => false,
    };
    let asked = world.history().requests.last().map(|request| request.server);
    let leaders = challenge.servers().filter(leads);
    leaders.chain(asked).chain(challenge.servers()).find(|node| world.is_up(*node))
}

fn split(shot: &Shot<'_, ChallengeProtocol>, nodes: &[NodeId]) -> Button {
    let button = Button::new("split", "Split", ActionStyle::NetworkFault);
    if !shot.world.cut_links().is_empty() {
        return button.unavailable("already split");
    }
    with_partition(button, shot.trace, nodes)
}

/// Returns the button that drops the message in flight on a connection, or else the next one.
fn lose(
    label: &'static str,
    shot: &Shot<'_, ChallengeProtocol>,
    (from, to): (NodeId, NodeId),
) -> Button {
    let all = &shot.trace.messages;
    let mut sent = all[..all.partition_point(|it| it.send_event <= shot.event)].iter();
    let latest = sent.rfind(|it| (it.name.from, it.name.to, it.copy_of) == (from, to, None));
    let (ordinal, which) = match latest.map(|it| (it.name.ordinal, it.outcome)) {
        None => (1, "the next one"),
        Some((ordinal, MessageOutcome::Arrived(end) | MessageOutcome::Lost(end, _)))
            if end <= shot.event =>
        {
            (ordinal + 1, "the next one")
        }
        Some((ordinal, _)) => (ordinal, "the one in flight"),
    };
    let loss = AnyIntervention::MessageFault(MessageName { from, to, ordinal }, MessageFault::Drop);
    Button::new("lose", label, ActionStyle::NetworkFault).with_action(loss, which)
}
