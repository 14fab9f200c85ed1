//! The replica role: the state and the message handlers of a clinic (a node that stores a copy of
//! the patient record).
//!
//! Every clinic can also coordinate requests (`coordinator.rs`), and its own copy is one of the N
//! replicas. It accesses that copy by sending itself a message, because the model counts disk time
//! as part of a message's delay. This matches Probabilistically Bounded Staleness (Bailis and
//! others 2012), which samples all N replicas' delays from the same distribution.

use super::algorithm::{Line, switched_off};
use super::coordinator::Op;
use super::history::History;
use super::message::{Command, Message, Note, Timer};
use super::record::{Copy, Version, clinic, letter};
use super::{Conflict, Handoff, Quorum, guarantees, symmetry};
use crate::sim::fingerprint::fingerprint;
use crate::sim::sorted::SortedMap;
use crate::sim::{
    Context, Input, Lines, LocalTime, NodeId, PendingActivity, Property, Protocol, Role, Span,
    Symmetry, Time, World,
};

#[doc(hidden)]
pub use super::compat::renamed::replica::*;

/// Number of fallback nodes that are added when the quorum is sloppy.
pub const FALLBACK_NODES: u16 = 2;

/// A clinic.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Clinic {
    /// The clinic's copy of the record. Durable.
    pub copy: Copy,
    /// The last version counter issued. Durable.
    pub issued: u32,
    /// The last timestamp issued. Durable.
    pub stamped: Option<LocalTime>,
    /// Number of operation ids issued. Durable.
    pub numbered: u32,
    /// The operations that this clinic coordinates. Lost in a crash.
    pub ops: SortedMap<u32, Op>,
    /// The hints (writes held for unresponsive replicas), keyed by the replica that they are meant
    /// for. Lost in a crash.
    pub hints: SortedMap<NodeId, Copy>,
}

impl Protocol for Quorum {
    type Node = Clinic;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Note = Note;
    type History = History;

    fn cast(&self) -> Vec<Role> {
        let fallbacks = if self.handoff == Handoff::Sloppy { FALLBACK_NODES } else { 0 };
        let role = |at: u16| Role {
            code: letter(at).to_string(),
            name: clinic(NodeId(at)),
            kind: if at < self.n { "clinic" } else { "stand-in" },
        };
        (0..self.n + fallbacks).map(role).collect()
    }

    fn boot(&self, _me: NodeId, before: Option<&Clinic>) -> Clinic {
        let Some(before) = before else { return Clinic::default() };
        let copy = match self.is_enabled(Line::SaveFirst) {
            true => before.copy.clone(),
            false => Copy::default(),
        };
        let Clinic { issued, stamped, numbered, .. } = *before;
        Clinic { copy, issued, stamped, numbered, ..Clinic::default() }
    }

    fn fingerprint(node: &Clinic) -> u64 {
        fingerprint(node)
    }

    fn switched_off(&self) -> Lines {
        switched_off(self)
    }

    fn step(&self, clinic: &mut Clinic, input: Input<Self>, io: &mut Context<'_, Self>) {
        match input {
            Input::Boot => self.arm_anti_entropy(io),
            Input::Command(Command::Read) => self.begin_read(clinic, io),
            Input::Command(Command::Write(value)) => self.begin_write(clinic, value, io),
            Input::Message { from, message } => self.receive(clinic, from, message, io),
            Input::Timer(Timer::Deadline(number)) => self.give_up(clinic, number, io),
            Input::Timer(Timer::Handoff(number)) => self.hand_off(clinic, number, io),
            Input::Timer(Timer::Replay) => self.deliver_hints(clinic, io),
            Input::Timer(Timer::AntiEntropy) => self.run_anti_entropy(clinic, io),
            Input::Forced(_) => {}
        }
    }

    fn remember(history: &mut History, now: Time, node: NodeId, note: &Note) {
        history.record(now, node, note);
    }

    /// Whether timestamps order versions. This is false with siblings, which are ordered by causal
    /// history. It is also false with write-back: a writer first learns every confirmed version
    /// from a read quorum, so counters are enough and clock skew has no effect.
    fn goes_by_clocks(&self) -> bool {
        self.uses_timestamps()
    }

    fn symmetry(&self, _commands: &[(NodeId, Command)]) -> Option<Symmetry<Self>> {
        symmetry::of(self)
    }

    fn excuse(&self, world: &World<Self>, property: &'static str) -> Option<String> {
        guarantees::excuse(world, property)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        guarantees::all()
    }

    fn leg(&self, message: &Message) -> usize {
        let (leg, near) = match message {
            Message::Write { near, .. } => (0, *near),
            Message::Hint { .. } | Message::Repair { .. } | Message::Replay { .. } => (0, false),
            Message::Ack { near, .. } => (1, *near),
            Message::Replayed { .. } => (1, false),
            Message::Read { near, .. } => (2, *near),
            Message::Has { near, .. } => (3, *near),
            Message::Sync { .. } => (0, false),
        };
        leg + if near { 4 } else { 0 }
    }

    fn background(&self, activity: PendingActivity<'_, Self>) -> bool {
        match activity {
            PendingActivity::Timer(timer) => matches!(timer, Timer::AntiEntropy | Timer::Replay),
            PendingActivity::Message(message) => {
                use Message::{Replay, Replayed, Sync};
                matches!(message, Sync { .. } | Replay { .. } | Replayed { .. })
            }
        }
    }
}

impl Quorum {
    /// Whether this line of the algorithm is enabled.
    pub(super) fn is_enabled(&self, line: Line) -> bool {
        !switched_off(self).meets(line.into())
    }

    /// Whether the algorithm's enabled rules still let a read quorum see the latest confirmed
    /// write.
    pub(super) fn overlap_rules_enabled(&self) -> bool {
        use Line::{
            BreakTies, CountOnce, KeepNewest, NewestCopy, NumberOnce, SaveFirst, WaitForR, WaitForW,
        };
        [WaitForW, WaitForR, NewestCopy, CountOnce, KeepNewest, BreakTies, NumberOnce, SaveFirst]
            .into_iter()
            .all(|line| self.is_enabled(line))
    }

    /// Whether versions carry timestamps in addition to counters.
    pub(super) fn uses_timestamps(&self) -> bool {
        !self.keeps_siblings() && !self.is_enabled(Line::AskFirst)
    }

    /// Whether concurrent values are all kept as siblings, instead of the last writer winning.
    pub(super) fn keeps_siblings(&self) -> bool {
        self.conflict == Conflict::Siblings
    }

    /// Whether this node is a replica rather than a fallback node.
    pub fn is_replica(&self, node: NodeId) -> bool {
        node.0 < self.n
    }

    /// Returns the N replicas.
    pub fn replicas(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.n).map(NodeId)
    }

    /// Whether every read quorum intersects every write quorum.
    pub fn quorums_overlap(&self) -> bool {
        self.r + self.w > self.n
    }

    /// The delay before hints are created, and the interval between attempts to deliver them.
    pub fn hint_interval(&self) -> Span {
        Span(self.timeout.0 / 4)
    }

    fn arm_anti_entropy(&self, io: &mut Context<'_, Self>) {
        if let (Some(period), true) = (self.anti_entropy, self.is_replica(io.me())) {
            io.arm_between(Timer::AntiEntropy, Span(period.0 / 2), Span(period.0 * 3 / 2));
        }
    }

    fn receive(
        &self,
        clinic: &mut Clinic,
        from: NodeId,
        message: Message,
        io: &mut Context<'_, Self>,
    ) {
        match message {
            Message::Write { op, copy, near } => {
                let version = copy.newest();
                io.line(Line::OnCopy);
                self.store(clinic, &copy, io);
                io.line(Line::SendAck);
                io.send(from, Message::Ack { op, version, owner: io.me(), near });
            }
            Message::Hint { op, copy, owner } => {
                let version = copy.newest();
                io.line(Line::KeepHint);
                self.keep_hint(clinic, owner, &copy, io);
                io.send(from, Message::Ack { op, version, owner, near: false });
            }
            Message::Read { op, near } => {
                io.line(Line::SendCopy);
                io.send(from, Message::Has { op, copy: clinic.copy.clone(), near });
            }
            Message::Ack { op, owner, .. } => self.on_ack(clinic, op, owner, from, io),
            Message::Has { op, copy, .. } => self.on_read_reply(clinic, op, from, copy, io),
            Message::Repair { copy } => {
                io.line(Line::OnCopy);
                self.store(clinic, &copy, io);
            }
            Message::Replay { copy } => {
                io.line(Line::OnCopy);
                self.store(clinic, &copy, io);
                io.send(from, Message::Replayed { version: copy.newest() });
            }
            Message::Replayed { version } => self.on_hint_ack(clinic, from, version, io),
            Message::Sync { copy, answer } => {
                let local = clinic.copy.clone();
                io.line(Line::Compare);
                self.store(clinic, &copy, io);
                if !answer && local != copy {
                    let copy = clinic.copy.clone();
                    io.send(from, Message::Sync { copy, answer: true });
                }
            }
        }
    }

    /// Stores `copy` if it is newer than the replica's own. The result is durable at once: the
    /// fsync is part of the message delay and is not counted as a cost.
    fn store(&self, clinic: &mut Clinic, copy: &Copy, io: &mut Context<'_, Self>) {
        let (local, incoming) = (clinic.copy.newest(), copy.newest());
        let tied = !self.keeps_siblings() && local.ties(incoming);
        let keeps_newest = io.line(Line::KeepNewest);
        let changed = if keeps_newest && tied && !io.line(Line::BreakTies) {
            false
        } else if keeps_newest {
            clinic.copy.merge(copy, self.conflict)
        } else {
            let changed = clinic.copy != *copy;
            clinic.copy.clone_from(copy);
            changed
        };
        if changed {
            // This call only highlights the pseudocode line. If the rule is off, `boot` discards
            // the copy when the clinic restarts after a crash.
            io.line(Line::SaveFirst);
        }
    }

    /// Anti-entropy: pushes this copy to a random clinic, which replies with its own if it differs.
    fn run_anti_entropy(&self, clinic: &Clinic, io: &mut Context<'_, Self>) {
        if io.line(Line::Compare) && self.n > 1 {
            let other = io.roll(u32::from(self.n) - 1) as u16;
            let other = NodeId(if other < io.me().0 { other } else { other + 1 });
            io.send(other, Message::Sync { copy: clinic.copy.clone(), answer: false });
        }
        self.arm_anti_entropy(io);
    }

    /// Stores a hint for `owner` and starts periodic attempts to deliver it.
    pub(super) fn keep_hint(
        &self,
        clinic: &mut Clinic,
        owner: NodeId,
        copy: &Copy,
        io: &mut Context<'_, Self>,
    ) {
        if clinic.hints.is_empty() {
            io.arm(Timer::Replay, self.hint_interval());
        }
        let hint = clinic.hints.entry(owner).or_insert_with(|| copy.clone());
        hint.merge(copy, self.conflict);
        io.note(Note::Hinted { owner, version: copy.newest() });
    }

    fn deliver_hints(&self, clinic: &Clinic, io: &mut Context<'_, Self>) {
        io.line(Line::KeepHint);
        for (owner, copy) in &clinic.hints {
            io.send(*owner, Message::Replay { copy: copy.clone() });
        }
        if !clinic.hints.is_empty() {
            io.arm(Timer::Replay, self.hint_interval());
        }
    }

    fn on_hint_ack(
        &self,
        clinic: &mut Clinic,
        owner: NodeId,
        version: Version,
        io: &mut Context<'_, Self>,
    ) {
        let done = clinic.hints.get(&owner).is_some_and(|hint| hint.newest() == version);
        if done {
            clinic.hints.remove(&owner);
            io.note(Note::HandedOver { owner, version });
        }
        if clinic.hints.is_empty() {
            io.disarm(Timer::Replay);
        }
    }
}
