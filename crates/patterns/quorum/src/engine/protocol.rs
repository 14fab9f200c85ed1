//! Connects the quorum pattern to the simulator. Creates the clinics and their stand-ins, the
//! fallback nodes. Decides what survives a crash and which delay distribution each message uses.
//! Marks the background messages and timers, which do not keep a run from ending.
//!
//! A clinic (node) acts both as a replica and as a coordinator, so each input is dispatched to the
//! handler for one of these roles.

use super::algorithm::{Line, switched_off};
use super::message::{Command, Message, Note, Timer};
use super::record::{Copy, clinic, letter};
use super::replica::{Clinic, FALLBACK_NODES};
use crate::checks::history::History;
use crate::checks::{guarantees, symmetry};
use crate::{Handoff, Quorum};
use lesson::SimOptions;
use sim::fingerprint::fingerprint;
use sim::{Context, Input, Lines, NodeId, PendingActivity, Protocol, Role, Span, Symmetry, Time};

pub(crate) const SIMULATION: SimOptions<Quorum> =
    SimOptions { settle, reads_seed: false, ..SimOptions::DEFAULT };

fn settle(lesson: &Quorum) -> Span {
    let rounds = lesson.anti_entropy.map_or(Span(0), |period| period.times(30));
    rounds.max(match lesson.handoff {
        Handoff::Off => Span(0),
        _ => lesson.hint_interval().times(8),
    })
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
        let copy =
            if self.is_enabled(Line::SaveFirst) { before.copy.clone() } else { Copy::default() };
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
            Input::Fsynced(_) => {}
        }
    }

    fn on_note(history: &mut History, now: Time, node: NodeId, note: &Note) {
        history.record(now, node, note);
    }

    /// Whether versions are ordered by their timestamps. Two settings make this false. If conflicts
    /// are kept as siblings, versions are ordered by causal history. If write-back is on, a writer
    /// first learns every confirmed version from a read quorum, so counters are enough and clock
    /// skew has no effect.
    fn timestamps_commands(&self) -> bool {
        self.uses_timestamps()
    }

    fn symmetry(&self, _commands: &[(NodeId, Command)]) -> Option<Symmetry<Self>> {
        symmetry::of(self)
    }

    pieces::forward! { guarantees: guarantees::GUARANTEES }

    /// Returns the index of the message's delay distribution: 0 for writes and other transfers of a
    /// copy, 1 for acknowledgments, 2 for reads and 3 for read replies. Indexes 4 to 7 are the same
    /// four for the one nearby replica under `latency=wan`.
    fn delay_class(&self, message: &Message) -> usize {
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

    fn is_background(&self, activity: PendingActivity<'_, Self>) -> bool {
        match activity {
            PendingActivity::Timer(timer) => matches!(timer, Timer::AntiEntropy | Timer::Replay),
            PendingActivity::Message(message) => {
                use Message::{Replay, Replayed, Sync};
                matches!(message, Sync { .. } | Replay { .. } | Replayed { .. })
            }
        }
    }
}
