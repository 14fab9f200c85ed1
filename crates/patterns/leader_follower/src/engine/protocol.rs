//! Connects the users, replicas and failover manager to the simulator by implementing `Protocol`.
//! Decides when a run ends, and which messages are delayed by the replication lag.

use super::algorithm;
use super::cast::{FIRST_LEADER, USERS};
use super::manager::Manager;
use super::message::{Attempt, Command, Message, Timer};
use super::note::Note;
use super::replica::Replica;
use super::user::User;
use crate::LeaderFollower;
use crate::checks::guarantees;
use crate::checks::history::History;
use lesson::SimOptions;
use sim::fingerprint::fingerprint;
use sim::{Context, Input, Lines, NodeId, PendingActivity, Protocol, Role, Span, Time, World};

pub(crate) const SIMULATION: SimOptions<LeaderFollower> = SimOptions {
    // Lets a run continue for up to a day after its last intervention. No tighter limit is needed,
    // because `Protocol::settle_time` ends the run as soon as resending can change nothing more.
    settle: |_| Span::seconds(86_400),
    header_bytes: 32,
    ..SimOptions::DEFAULT
};

pub(crate) type Io<'a> = Context<'a, LeaderFollower>;
pub(crate) type Cluster = World<LeaderFollower>;

/// The state of a node of any role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    User(User),
    Replica(Replica),
    Manager(Manager),
}

/// Returns every replica with its id, including those that are down.
pub(crate) fn replicas(world: &Cluster) -> impl Iterator<Item = (NodeId, &Replica)> {
    world.nodes().filter_map(|(id, node)| match node {
        Node::Replica(replica) => Some((id, replica)),
        Node::User(_) | Node::Manager(_) => None,
    })
}

/// Returns the app of the user `id`.
pub(crate) fn user(world: &Cluster, id: NodeId) -> &User {
    match world.node(id) {
        Node::User(user) => user,
        Node::Replica(_) | Node::Manager(_) => unreachable!("only users have an app"),
    }
}

/// Returns the leader with the highest epoch, even if it has since crashed or stepped down.
pub(crate) fn newest_leader(world: &Cluster) -> (NodeId, &Replica) {
    let leader = world.history().promoted.unwrap_or(FIRST_LEADER);
    replicas(world).find(|(id, _)| *id == leader).expect("only replicas are promoted")
}

/// Whether both nodes are running and can exchange messages.
pub(crate) fn can_communicate(world: &Cluster, a: NodeId, b: NodeId) -> bool {
    world.is_up(a) && world.is_up(b) && world.is_link_intact(a, b) && world.is_link_intact(b, a)
}

impl Protocol for LeaderFollower {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Note = Note;
    type History = History;

    fn cast(&self) -> Vec<Role> {
        self.roles()
    }

    fn devices_by_node_kind() -> &'static [(&'static str, &'static str)] {
        &[("user", "phone")]
    }

    fn boot(&self, me: NodeId, before: Option<&Node>) -> Node {
        match before {
            Some(Node::User(user)) => Node::User(user.restarted()),
            Some(Node::Replica(replica)) => Node::Replica(replica.restarted()),
            Some(Node::Manager(manager)) => Node::Manager(manager.restarted()),
            None if USERS.contains(&me) => Node::User(User::new()),
            None if me == self.manager() => Node::Manager(Manager::new()),
            None => Node::Replica(Replica::new(me)),
        }
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Io<'_>) {
        match node {
            Node::User(user) => user.step(self, input, io),
            Node::Replica(replica) => replica.step(self, input, io),
            Node::Manager(manager) => manager.step(self, input, io),
        }
    }

    fn switched_off(&self) -> Lines {
        algorithm::switched_off(self)
    }

    fn fingerprint(node: &Node) -> u64 {
        fingerprint(node)
    }

    fn on_note(history: &mut History, now: Time, node: NodeId, note: &Note) {
        history.record(now, node, note);
    }

    pieces::forward! { guarantees: guarantees::GUARANTEES }

    fn delay_class(&self, message: &Message) -> usize {
        usize::from(matches!(message, Message::Replicate { .. }))
    }

    /// A leader resends to a crashed follower forever, which must not keep the run going.
    fn is_background(&self, activity: PendingActivity<'_, Self>) -> bool {
        matches!(
            activity,
            PendingActivity::Timer(Timer::Resend | Timer::FindLeader)
                | PendingActivity::Message(Message::Replicate { attempt: Attempt::Resend, .. })
        )
    }

    /// The run continues while a resend can still reach a follower that needs it, or while a user
    /// is about to ask for a leader whose failover has not reached everyone.
    fn settle_time(&self, world: &Cluster) -> Option<Span> {
        let has_work = |(id, leader): (NodeId, &Replica)| {
            replicas(world).any(|(peer, follower)| {
                let is_waiting = peer != id && leader.awaits_ack_from(peer);
                is_waiting && follower.end <= leader.end && can_communicate(world, id, peer)
            })
        };
        let Node::Manager(manager) = world.node(self.manager()) else { return None };
        let has_question = |id: NodeId| {
            let (app, leading) = (user(world, id), newest_leader(world).1.end.epoch);
            app.doubts_leader && world.is_up(id) && app.epoch.min(leading) < manager.epoch
        };
        (!replicas(world).any(has_work) && !USERS.into_iter().any(has_question)).then_some(Span(0))
    }
}
