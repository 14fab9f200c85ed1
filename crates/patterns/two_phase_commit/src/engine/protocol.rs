//! Connects two-phase commit to the simulator (`Protocol`). Creates the nodes with their codes in
//! links, such as `N1`, and passes each input to its handler. Decides what survives a crash, and
//! which retries are background activity that does not keep a run going.

use super::algorithm::switched_off;
use super::coordinator::Coordinator;
use super::message::{Command, Message, Note, Timer};
use super::nodes::{Boot, COORDINATOR, Node};
use super::record::Log;
use super::replicas::Backup;
use crate::checks::history::History;
use crate::checks::{guarantees, symmetry, transit};
use crate::{TwoPhaseCommit, Variant, text};
use lesson::SimOptions;
use sim::fingerprint::fingerprint;
use sim::sorted::SortedMap;
use sim::{
    Context, Fault, GuaranteeCheck, Input, Lines, NodeId, PendingActivity, Protocol, Role, Span,
    Symmetry, Time, World,
};

pub(crate) const SIMULATION: SimOptions<TwoPhaseCommit> = SimOptions {
    // Keeps the run going after the last intervention for long enough that a participant can
    // request a lost decision several times.
    settle: |lesson| Span(lesson.vote_timeout.0 + lesson.retry.0 * 10),
    reads_seed: false,
    ..SimOptions::DEFAULT
};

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
            (COORDINATOR, None) => Node::Coordinator(Coordinator::default()),
            (NodeId(at), None) if at > self.participants => Node::Backup(Backup::default()),
            (_, None) => Node::Bank(self.replay_log(Log::default())),
            (_, Some(Node::Coordinator(coordinator))) => Node::Coordinator(Coordinator {
                boot: Boot::Again,
                log: if self.reads_log() {
                    coordinator.log.after_crash()
                } else {
                    coordinator.log.left_unread()
                },
                numbered: coordinator.numbered,
                before: coordinator.numbered,
                transactions: SortedMap::new(),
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
            Node::Coordinator(coordinator) => self.step_coordinator(coordinator, input, io),
            Node::Bank(bank) => self.step_participant(bank, input, io),
            Node::Backup(backup) => self.step_backup(backup, input, io),
        }
    }

    fn on_note(history: &mut History, now: Time, who: NodeId, note: &Note) {
        history.record(now, who, note);
    }

    fn on_fault(history: &mut History, now: Time, fault: &Fault) {
        if let Fault::Crash(who) = fault {
            history.record_crash(now, *who);
        }
    }

    /// Whether a message in flight may still restore a violated guarantee. If so, the violation is
    /// not reported yet. The message must be the only record of a balance change that its receiver
    /// has yet to apply.
    ///
    /// Always false unless `protocol=none` or a rule is off. An intact protocol must not depend on
    /// a single message, so its violations are reported immediately.
    fn message_may_restore(
        &self,
        world: &World<Self>,
        guarantee: &'static str,
        to: NodeId,
        message: &Message,
    ) -> bool {
        self.is_restorable(guarantee) && transit::is_only_record(self, world, to, message)
    }

    fn symmetry(&self, commands: &[(NodeId, Command)]) -> Option<Symmetry<Self>> {
        symmetry::largest_symmetry(self, commands)
    }

    fn guarantee_checks(&self) -> Vec<GuaranteeCheck<Self>> {
        guarantees::all(self)
    }

    fn broken_assumption(&self, world: &World<Self>, guarantee: &'static str) -> Option<String> {
        guarantees::GUARANTEES.excuse(self, world, guarantee)
    }

    /// Treats the messages and timers of retries as background traffic, which does not keep a run
    /// going. A node retries forever if its peer stays down.
    fn is_background(&self, activity: PendingActivity<'_, Self>) -> bool {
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
    pub(crate) fn is_restorable(&self, guarantee: &str) -> bool {
        let can_forget = self.variant == Variant::None || !switched_off(self).is_empty();
        can_forget && [guarantees::MONEY, guarantees::ATOMIC].contains(&guarantee)
    }
}
