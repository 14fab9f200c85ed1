//! Connects Raft's nodes to the simulator: boots each node and passes it its inputs. Sets which
//! node a client asks first, and who initially subscribes to the event stream. Marks routine
//! messages and timers as background activity, so that a run can end despite them.
//!
//! `cast.rs` lists the nodes of a run.
//!
//! `tests/examples.rs` drives a node without a cluster, one input at a time.

use super::algorithm::{Line, switched_off};
use super::message::{Command, Message, Note, Timer};
use super::state::{Client, Node, Operators, Stream, Subscriber, Subscription};
use crate::checks::guarantees::{self, GUARANTEES};
use crate::checks::history::History;
use lesson::SimOptions;
use sim::fingerprint::fingerprint;
use sim::{
    Context, Fault, GuaranteeCheck, Input, Lines, NodeId, PendingActivity, Protocol, Role, Span,
    Time, World,
};

pub use crate::Raft;

pub(crate) const SIMULATION: SimOptions<Raft> = SimOptions {
    // An upper bound on how long a run continues after the last intervention.
    // `Protocol::settle_time` ends most runs much sooner.
    settle: Raft::longest_wait,
    reads_seed: false,
    header_bytes: 20,
    ..SimOptions::DEFAULT
};

impl Protocol for Raft {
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
        &[("operators", "computer")]
    }

    fn boot(&self, me: NodeId, before: Option<&Node>) -> Node {
        match before {
            Some(Node::Server(server)) => Node::Server(Box::new(self.reboot(server))),
            Some(Node::Sensor(client)) => Node::Sensor(client.reboot()),
            Some(Node::Operators(operators)) => Node::Operators(Operators {
                client: operators.client.reboot(),
                ..operators.clone()
            }),
            Some(node @ (Node::Stream(_) | Node::Database(_))) => node.clone(),
            None => self.first_boot(me),
        }
    }

    fn fingerprint(node: &Node) -> u64 {
        fingerprint(node)
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Context<'_, Self>) {
        match node {
            Node::Server(server) => self.step_server(server, input, io),
            Node::Sensor(client) => self.step_client(client, input, io),
            Node::Stream(stream) => self.step_stream(stream, input, io),
            Node::Database(subscriber) => self.step_subscriber(subscriber, input, io),
            Node::Operators(operators) => self.step_operators(operators, input, io),
        }
    }

    fn switched_off(&self) -> Lines {
        switched_off(self)
    }

    fn before_notes(history: &mut History) {
        history.begin_step();
    }

    fn on_note(history: &mut History, now: Time, who: NodeId, note: &Note) {
        history.record(now, who, note);
    }

    fn on_fault(history: &mut History, now: Time, fault: &Fault) {
        history.record_fault(now, fault);
    }

    fn guarantee_checks(&self) -> Vec<GuaranteeCheck<Self>> {
        guarantees::for_settings(self)
    }

    fn broken_assumption(&self, world: &World<Self>, guarantee: &'static str) -> Option<String> {
        GUARANTEES.excuse(self, world, guarantee)
    }

    fn settle_time(&self, world: &World<Raft>) -> Option<Span> {
        self.wait_to_end(world).filter(|_| !self.lacks_leader(world))
    }

    fn settle_time_if_stuck(&self, world: &World<Raft>) -> Option<Span> {
        self.wait_to_end(world)
    }

    /// Traffic among servers, the event stream and subscribers never stops. It therefore counts as
    /// background activity, which does not keep a run going. A client's retries also count as
    /// background activity once it has waited a long time (`Timer::Persist`).
    fn is_background(&self, activity: PendingActivity<'_, Self>) -> bool {
        match activity {
            PendingActivity::Timer(timer) => !matches!(timer, Timer::Fail | Timer::Retry),
            PendingActivity::Message(
                Message::Request { .. } | Message::Reply { .. } | Message::Reconfigure { .. },
            ) => false,
            PendingActivity::Message(_) => true,
        }
    }
}

impl Raft {
    /// Whether this line of the algorithm is on.
    pub(crate) fn is_enabled(&self, line: Line) -> bool {
        !switched_off(self).intersects(line.into())
    }

    /// Whether all rules that Leader Completeness depends on are on.
    pub(crate) fn preserves_committed_entries(&self) -> bool {
        use Line::{CommitFirst, CompareLogs, CutOnConflict, DiskFirst, EntryBefore};
        use Line::{OneChange, OwnTerm, VoteOnDisk};
        [VoteOnDisk, OwnTerm, CompareLogs, DiskFirst, CutOnConflict, EntryBefore]
            .into_iter()
            .chain([CommitFirst, OneChange])
            .all(|line| self.is_enabled(line))
    }

    fn first_boot(&self, me: NodeId) -> Node {
        let client =
            Client { sequence: 0, open: None, queue: Vec::new(), leader: NodeId(0), told: None };
        let subscriber = Subscriber { wants: Subscription::Events, next: 1, last: None };
        let stream = self.stream();
        match me {
            _ if me.0 < self.nodes => Node::Server(Box::default()),
            _ if me < stream => Node::Sensor(client),
            _ if me == stream => Node::Stream(Stream {
                subscribers: [(self.database(), 1), (self.operators(), 1)].into(),
                ..Stream::default()
            }),
            _ if me == self.database() => Node::Database(subscriber),
            _ => Node::Operators(Operators { client, subscriber, awaits_noted: false }),
        }
    }
}
