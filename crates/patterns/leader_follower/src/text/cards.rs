//! A node's state as text: its badge, its inspector rows and its diagram bars, such as "leads".
//! Also describes the failover manager's progress. The inspector lists at most eight log entries.
//! The flags beside events are in `engine/note.rs`.

use crate::LeaderFollower;
use crate::engine::address::Address;
use crate::engine::cast::name;
use crate::engine::manager::{Manager, Phase};
use crate::engine::protocol::{Cluster, Node};
use crate::engine::replica::{PendingRequest, Replica};
use crate::engine::user::User;
use lesson::kit::cards::adjust_for_node_status;
use lesson::{Card, Diagram, NodeState, Row, Tone};
use sim::{NodeId, Status};

pub(crate) const DIAGRAM: Diagram<LeaderFollower> =
    Diagram { node_states: |_, world, node| node_states(world, node), ..Diagram::DEFAULT };

/// Maximum number of log entries that the inspector lists.
const ENTRIES_LISTED: usize = 8;

pub(crate) fn badge(world: &Cluster, id: NodeId) -> (String, Tone) {
    match world.node(id) {
        Node::User(user) => (user.address.to_string(), Tone::Plain),
        Node::Replica(replica) => {
            let is_stale = world.history().missing_from(replica.end).next().is_some();
            (replica.newest().to_string(), if is_stale { Tone::Warn } else { Tone::Good })
        }
        Node::Manager(manager) => (format!("epoch {}", manager.epoch), Tone::Plain),
    }
}

/// Returns the states that the diagram draws as bars.
pub(crate) fn node_states(world: &Cluster, id: NodeId) -> Vec<NodeState> {
    match world.node(id) {
        Node::Replica(replica) if world.slot(id).status != Status::Down => {
            let leads = replica.is_leader.then(|| NodeState::new("leads", Tone::Active));
            let holds = replica.reads.first().map(|_| NodeState::new("holds a read", Tone::Warn));
            leads.into_iter().chain(holds).collect()
        }
        _ => Vec::new(),
    }
}

pub(crate) fn card(config: &LeaderFollower, world: &Cluster, id: NodeId) -> Card {
    let card = match world.node(id) {
        Node::User(user) => user_card(user),
        Node::Replica(replica) => replica_card(replica),
        Node::Manager(manager) => manager_card(config, manager),
    };
    adjust_for_node_status(card, world.slot(id).status)
}

fn user_card(user: &User) -> Card {
    let mut rows = vec![
        Row::durable("address", &user.address),
        Row::durable("session", user.session),
        Row::durable("leader", name(user.leader)),
    ];
    let request = |number: u32, what: &str| Row::volatile(&format!("request {number}"), what);
    rows.extend(user.saves.iter().map(|(number, to)| request(*number, &format!("save {to}"))));
    rows.extend(user.reload.map(|number| request(number, "reload")));
    Card { line: format!("session at {}", user.session), rows, ..Card::default() }
}

fn replica_card(replica: &Replica) -> Card {
    let (role, tone) =
        if replica.is_leader { ("leader", Tone::Active) } else { ("follower", Tone::Plain) };
    let mut rows = vec![
        Row::durable("role", role).tone(tone),
        Row::durable("epoch", replica.epoch),
        Row::durable("log", log(&replica.log)),
        Row::durable("end", replica.end),
        Row::durable("visible", replica.visible),
    ];
    let acked = |(id, position)| Row::volatile(&format!("acked by {}", name(id)), position);
    rows.extend(replica.acked.iter().map(|(id, position)| acked((*id, *position))));
    rows.extend(waiting("waiting writes", &replica.writes));
    rows.extend(waiting("waiting reads", &replica.reads));
    Card { line: format!("{role} at {}", replica.end), tone, rows, ..Card::default() }
}

fn log(entries: &[Address]) -> String {
    let skipped = entries.len().saturating_sub(ENTRIES_LISTED);
    let earlier = (skipped > 0).then(|| format!("{skipped} earlier"));
    let listed = entries[skipped..].iter().map(Address::to_string);
    earlier.into_iter().chain(listed).collect::<Vec<_>>().join(", ")
}

fn waiting(title: &str, requests: &[PendingRequest]) -> Option<Row> {
    let describe = |it: &PendingRequest| format!("{} needs {}", name(it.user), it.position);
    let all: Vec<String> = requests.iter().map(describe).collect();
    (!all.is_empty()).then(|| Row::volatile(title, all.join(", ")).tone(Tone::Warn))
}

fn manager_card(config: &LeaderFollower, manager: &Manager) -> Card {
    let line = manager_status(config, manager);
    let mut rows = vec![Row::durable("epoch", manager.epoch), Row::volatile("failover", &line)];
    if let Phase::Collecting(reports) = &manager.phase {
        rows.extend(reports.iter().map(|(id, end)| Row::volatile(&name(*id), end)));
    }
    Card { line, rows, ..Card::default() }
}

/// Returns the progress of the latest failover in a few words.
pub(crate) fn manager_status(config: &LeaderFollower, manager: &Manager) -> String {
    match &manager.phase {
        Phase::Idle => "idle".to_string(),
        Phase::Collecting(reports) => {
            format!("replies: {} of {}", reports.len(), config.followers())
        }
        Phase::Promoted(id) => format!("promoted {}", name(*id)),
    }
}
