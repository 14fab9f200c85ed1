//! The nodes: a coordinator, and participants with an account each. Who is on stage, what survives
//! a crash, and who handles what.
//!
//! What a node knows is what its log says, read from the front; the rest is waiting. A crash
//! therefore loses exactly the tail of the log that was not durable, and who waits for whom.

use super::algorithm::{Line, switched_off};
use super::coordinator::Desk;
use super::history::History;
use super::message::{Command, Message, Note, Timer};
use super::participant::Bank;
use super::record::{Changes, Log, Task};
use super::replicas::Backup;
use super::{TwoPhaseCommit, Variant, guarantees, text, transit};
use crate::sim::sorted::SortedMap;
use crate::sim::{
    Context, Input, Lines, NodeId, Property, Protocol, Role, Routine, Span, Time, World,
};

/// The coordinator.
pub const COORDINATOR: NodeId = NodeId(0);

/// How often a node has booted.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Boot {
    /// Once.
    #[default]
    First,
    /// Again, after a crash.
    Again,
}

/// A node on the stage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// The coordinator.
    Desk(Desk),
    /// A participant, which keeps an account.
    Bank(Bank),
    /// A node that keeps the coordinator's decisions, too.
    Backup(Backup),
}

impl Node {
    /// Its log.
    pub fn journal(&self) -> &Log {
        match self {
            Node::Desk(desk) => &desk.log,
            Node::Bank(bank) => &bank.log,
            Node::Backup(backup) => &backup.log,
        }
    }

    /// The participant, if it is one.
    pub fn bank(&self) -> Option<&Bank> {
        match self {
            Node::Bank(bank) => Some(bank),
            Node::Desk(_) | Node::Backup(_) => None,
        }
    }

    /// The coordinator, if it is that.
    pub fn desk(&self) -> Option<&Desk> {
        match self {
            Node::Desk(desk) => Some(desk),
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
            (COORDINATOR, None) => Node::Desk(Desk::default()),
            (NodeId(at), None) if at > self.participants => Node::Backup(Backup::default()),
            (_, None) => Node::Bank(self.recovered(Log::default())),
            (_, Some(Node::Desk(desk))) => Node::Desk(Desk {
                boot: Boot::Again,
                log: match self.reads_log() {
                    true => desk.log.survivor(),
                    false => Log::default(),
                },
                numbered: desk.numbered,
                before: desk.numbered,
                deals: SortedMap::new(),
            }),
            (_, Some(Node::Backup(backup))) => Node::Backup(Backup {
                boot: Boot::Again,
                log: backup.log.survivor(),
                leads: SortedMap::new(),
            }),
            (_, Some(Node::Bank(bank))) => Node::Bank(self.restarted(bank.log.survivor())),
        }
    }

    fn switched_off(&self) -> Lines {
        switched_off(self)
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Context<'_, Self>) {
        match node {
            Node::Desk(desk) => self.desk(desk, input, io),
            Node::Bank(bank) => self.bank(bank, input, io),
            Node::Backup(backup) => self.backup(backup, input, io),
        }
    }

    fn remember(history: &mut History, now: Time, who: NodeId, note: &Note) {
        history.record(now, who, note);
    }

    /// A protocol with every rule on must never depend on a single message, so it is judged at
    /// once.
    fn may_restore(
        &self,
        world: &World<Self>,
        property: &'static str,
        to: NodeId,
        message: &Message,
    ) -> bool {
        let can_forget = self.variant == Variant::None || !switched_off(self).is_empty();
        can_forget
            && [guarantees::MONEY, guarantees::ATOMIC].contains(&property)
            && transit::is_only_record(self, world, to, message)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        guarantees::all(self)
    }

    /// A node that waits for one that may stay down asks for ever.
    fn background(&self, routine: Routine<'_, Self>) -> bool {
        match routine {
            Routine::Timer(timer) => matches!(timer, Timer::Ask(_) | Timer::Resend(_)),
            Routine::Message(message) => {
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
    /// Whether this line of the algorithm is on.
    pub(super) fn keeps(&self, line: Line) -> bool {
        !switched_off(self).meets(line.into())
    }

    /// Lights a rule that has held something back until now; there is nothing left to decide.
    pub(super) fn light(&self, line: Line, io: &mut Context<'_, Self>) {
        if self.keeps(line) {
            io.line(line);
        }
    }

    /// Whether a rule is off that would hold something back from now on.
    pub(super) fn misses(&self, line: Line, io: &mut Context<'_, Self>) -> bool {
        let is_off = !self.keeps(line);
        if is_off {
            io.line(line);
        }
        is_off
    }

    /// Whether a coordinator that restarts reads its log. In a saga that is no rule that can be
    /// switched off.
    pub(super) fn reads_log(&self) -> bool {
        self.variant == Variant::Saga || self.keeps(Line::ReadLog)
    }

    /// The participants.
    pub fn banks(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.participants).map(NodeId)
    }

    /// Three-phase: how long a participant bears the coordinator's silence. Longer than votes may
    /// take, or a slow vote would be taken for a crash.
    pub fn patience(&self) -> Span {
        Span(self.vote_timeout.0.saturating_add(self.retry.0))
    }

    /// What a transfer or an audit changes where.
    pub fn changes(&self, command: &Command) -> (Task, Changes) {
        let mut changes = Changes::new();
        match command {
            Command::Transfer { from, to, amount } => {
                *changes.entry(*from).or_insert(0) -= amount;
                *changes.entry(*to).or_insert(0) += amount;
            }
            Command::Share { from: one, amount } | Command::Collect { to: one, amount } => {
                let sign = if matches!(command, Command::Share { .. }) { 1 } else { -1 };
                changes.insert(*one, -sign * amount);
                let others = self.banks().filter(|id| id != one);
                let parts = i64::from(self.participants) - 1;
                for (at, other) in (0_i64..).zip(others) {
                    let rest = i64::from(at < amount % parts);
                    changes.insert(other, sign * (amount / parts + rest));
                }
            }
            Command::Audit => {
                changes.extend(self.banks().map(|id| (id, 0)));
                return (Task::Audit, changes);
            }
        }
        (Task::Transfer, changes)
    }
}
