//! Implements `Protocol`. Creates the nodes, and gives each node the short code that identifies it
//! in links, such as `N1`. Restores the state that survives a crash. Passes each input to the
//! handler for the node's role. Also decides which retries count as background activity, which does
//! not keep a run going.
//!
//! A node's state has two parts. The first part can be rebuilt by replaying the node's log. The
//! second part exists only in memory, and tracks what the node is waiting for. A crash loses the
//! second part, and also any log records that were not on disk yet.

use super::algorithm::{Line, switched_off};
use super::coordinator::Coordinator;
use super::history::History;
use super::message::{Command, Message, Note, Timer};
use super::participant::Bank;
use super::record::Log;
use super::replicas::Backup;
use super::{TwoPhaseCommit, Variant, guarantees, symmetry, text, transit};
use crate::sim::fingerprint::fingerprint;
use crate::sim::sorted::SortedMap;
use crate::sim::{
    Context, Input, Lines, NodeId, PendingActivity, Property, Protocol, Role, Symmetry, Time, World,
};

/// The id of the coordinator. The participants have the next ids, followed by the backups.
pub const COORDINATOR: NodeId = NodeId(0);

/// Whether a node is on its first boot or has restarted.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Boot {
    /// The first boot.
    #[default]
    First,
    /// A restart after a crash.
    Again,
}

/// The state of a node, by role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// The coordinator.
    Desk(Coordinator),
    /// A participant, which keeps an account.
    Bank(Bank),
    /// A backup coordinator, which replicates the coordinator's decisions.
    Backup(Backup),
}

impl Node {
    /// Returns the node's write-ahead log.
    pub fn wal(&self) -> &Log {
        match self {
            Node::Desk(coordinator) => &coordinator.log,
            Node::Bank(bank) => &bank.log,
            Node::Backup(backup) => &backup.log,
        }
    }

    /// Returns the participant's state, if this node is a participant.
    pub fn bank(&self) -> Option<&Bank> {
        match self {
            Node::Bank(bank) => Some(bank),
            Node::Desk(_) | Node::Backup(_) => None,
        }
    }

    /// Returns the coordinator's state, if this node is the coordinator.
    pub fn coordinator(&self) -> Option<&Coordinator> {
        match self {
            Node::Desk(coordinator) => Some(coordinator),
            Node::Bank(_) | Node::Backup(_) => None,
        }
    }
}

impl Protocol for TwoPhaseCommit {
    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Note = Note;
    type History = History;

    fn cast(&self) -> Vec<Role> {
        let role = |at: u16| match at {
            0 => Role { code: "C".into(), name: text::COORDINATOR.into(), kind: "coordinator" },
            _ => {
                let kind = if at > self.participants { "backup" } else { "bank" };
                Role { code: format!("N{at}"), name: text::node(NodeId(at)), kind }
            }
        };
        (0..self.participants + self.coordinators).map(role).collect()
    }

    fn boot(&self, me: NodeId, before: Option<&Node>) -> Node {
        match (me, before) {
            (COORDINATOR, None) => Node::Desk(Coordinator::default()),
            (NodeId(at), None) if at > self.participants => Node::Backup(Backup::default()),
            (_, None) => Node::Bank(self.replay_log(Log::default())),
            (_, Some(Node::Desk(coordinator))) => Node::Desk(Coordinator {
                boot: Boot::Again,
                log: if self.reads_log() { coordinator.log.after_crash() } else { Log::default() },
                numbered: coordinator.numbered,
                before: coordinator.numbered,
                deals: SortedMap::new(),
            }),
            (_, Some(Node::Backup(backup))) => Node::Backup(Backup {
                boot: Boot::Again,
                log: backup.log.after_crash(),
                leads: SortedMap::new(),
            }),
            (_, Some(Node::Bank(bank))) => Node::Bank(self.restarted(bank.log.after_crash())),
        }
    }

    fn fingerprint(node: &Node) -> u64 {
        fingerprint(node)
    }

    fn switched_off(&self) -> Lines {
        switched_off(self)
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Context<'_, Self>) {
        match node {
            Node::Desk(coordinator) => self.step_coordinator(coordinator, input, io),
            Node::Bank(bank) => self.step_participant(bank, input, io),
            Node::Backup(backup) => self.step_backup(backup, input, io),
        }
    }

    fn remember(history: &mut History, now: Time, who: NodeId, note: &Note) {
        history.record(now, who, note);
    }

    /// Whether `message`, which is still in flight, may restore a violated guarantee. That is the
    /// case if it is the only record of a balance change that `to` has yet to apply.
    ///
    /// This allowance applies only with `protocol=none` or with a rule disabled. An intact protocol
    /// must not depend on a single message, so its violations are reported immediately.
    fn may_restore(
        &self,
        world: &World<Self>,
        property: &'static str,
        to: NodeId,
        message: &Message,
    ) -> bool {
        self.is_restorable(property) && transit::is_only_record(self, world, to, message)
    }

    fn symmetry(&self, commands: &[(NodeId, Command)]) -> Option<Symmetry<Self>> {
        symmetry::largest_symmetry(self, commands)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        guarantees::all(self)
    }

    /// Treats the messages and timers of retries as background traffic, which does not keep a run
    /// going. A node retries forever if its peer stays down.
    fn background(&self, activity: PendingActivity<'_, Self>) -> bool {
        match activity {
            PendingActivity::Timer(timer) => matches!(timer, Timer::Ask(_) | Timer::Resend(_)),
            PendingActivity::Message(message) => {
                use Message::{Abort, Ack, Ask, Commit, Move, Moved, Uncertain};
                use Message::{Accept, Accepted, Ballot, Promise};
                use Message::{Compensate, Compensated, Release, Released};
                matches!(
                    message,
                    Ask { .. }
                        | Uncertain { .. }
                        | Commit { .. }
                        | Abort { .. }
                        | Ack { .. }
                        | Move { .. }
                        | Moved { .. }
                        | Compensate { .. }
                        | Compensated { .. }
                        | Release { .. }
                        | Released { .. }
                        | Ballot { .. }
                        | Promise { .. }
                        | Accept { .. }
                        | Accepted { .. }
                )
            }
        }
    }
}

impl TwoPhaseCommit {
    /// Whether `guarantee` can be broken temporarily and then restored by a message in flight.
    pub(super) fn is_restorable(&self, guarantee: &str) -> bool {
        let can_forget = self.variant == Variant::None || !switched_off(self).is_empty();
        can_forget && [guarantees::MONEY, guarantees::ATOMIC].contains(&guarantee)
    }

    /// Whether this line of the algorithm is enabled.
    pub(super) fn is_enabled(&self, line: Line) -> bool {
        !switched_off(self).meets(line.into())
    }

    /// Highlights `line` in the pseudocode, unless the line is disabled. Does not affect control
    /// flow. The typical use is a rule that makes a node wait, as for an fsync: the rule's line is
    /// highlighted when the wait ends.
    pub(super) fn highlight(&self, line: Line, io: &mut Context<'_, Self>) {
        if self.is_enabled(line) {
            io.line(line);
        }
    }

    /// Whether the rule `line`, which would make the node wait here, is disabled. If so, highlights
    /// the line, to show where the rule was skipped.
    pub(super) fn skips_rule(&self, line: Line, io: &mut Context<'_, Self>) -> bool {
        let is_off = !self.is_enabled(line);
        if is_off {
            io.line(line);
        }
        is_off
    }

    /// Whether the coordinator reads its log after a restart. A saga's coordinator always does; for
    /// the others, the `read-log` rule can be disabled.
    pub(super) fn reads_log(&self) -> bool {
        self.variant == Variant::Saga || self.is_enabled(Line::ReadLog)
    }

    /// The participants.
    pub fn banks(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.participants).map(NodeId)
    }
}
