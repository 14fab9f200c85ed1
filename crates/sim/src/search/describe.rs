//! Describes a counterexample of the model checker, as shown under "Proofs". A
//! counterexample is a list of moves, such as the arrival or loss of a message. Each move has a
//! description and a short code, such as `timer.A`.

use super::{Move, Violation};
use crate::fault::Fault;
use crate::machines::fault_subject_phrase;
use crate::protocol::Protocol;
use crate::time::{NodeId, Percent};
use crate::world::Event;
use std::fmt::{self, Display};

impl<P: Protocol> Move<P> {
    /// Returns the single node that the move affects, if there is one.
    pub(super) fn node(&self) -> Option<NodeId> {
        match self {
            Move::Event(event) => event.node(),
            Move::Drop(..) | Move::Duplicate(..) | Move::Tick(_) => None,
        }
    }

    /// Returns a short code for the move, such as `deliver.A-B.VOTE`, `drop.A-C.APPEND` or
    /// `timer.A`. An [opening](crate::Checker::opening_moves) uses these codes to list the moves
    /// that are played before the search starts.
    pub fn code(&self, protocol: &P) -> String {
        let cast = protocol.cast();
        let code = |id: &NodeId| cast[id.index()].code.clone();
        let between = |verb: &str, from, to, message: &dyn Display| {
            let label = message.to_string();
            let name = label.split(' ').next().unwrap_or_default();
            format!("{verb}.{}-{}.{name}", code(from), code(to))
        };
        match self {
            Move::Drop(from, to, message) => between("drop", from, to, message),
            Move::Duplicate(from, to, message) => between("dup", from, to, message),
            Move::Tick(_) => "tick".to_string(),
            Move::Event(event) => match event {
                Event::Start => "start".to_string(),
                Event::Deliver { from, to, message } => between("deliver", from, to, message),
                Event::Timer { node, .. } => format!("timer.{}", code(node)),
                Event::Fsynced { node, .. } => format!("forced.{}", code(node)),
                Event::Command { node, .. } => format!("command.{}", code(node)),
                Event::Fault(Fault::Crash(node)) => format!("crash.{}", code(node)),
                Event::Fault(Fault::Restart(node)) => format!("restart.{}", code(node)),
                Event::Fault(fault) => format!("{fault:?}"),
            },
        }
    }

    /// Whether `name`, an entry of an [opening](crate::Checker::opening_moves), selects this move.
    pub(crate) fn is_named(&self, protocol: &P, name: &str) -> bool {
        let code = self.code(protocol);
        let is_timer_id = match self {
            Move::Event(Event::Timer { timer, .. }) => name == format!("{code}.{timer:?}"),
            _ => false,
        };
        name == code || is_timer_id || name == self.describe(protocol)
    }

    /// Describes the move in prose, with the nodes' full names.
    pub fn describe(&self, protocol: &P) -> String {
        let cast = protocol.cast();
        let name = |id: &NodeId| cast[id.index()].name.clone();
        let machine = |id: &NodeId| {
            fault_subject_phrase(&name(id), cast[id.index()].kind, P::devices_by_node_kind())
        };
        let between = |predicate: &str, from, to, message: &dyn Display| {
            format!("{} → {}: {message} {predicate}", name(from), name(to))
        };
        match self {
            Move::Drop(from, to, message) => between("is lost", from, to, message),
            Move::Duplicate(from, to, message) => between("is doubled", from, to, message),
            Move::Tick(time) => format!("it is {time}"),
            Move::Event(event) => match event {
                Event::Start => "the cluster starts".to_string(),
                Event::Deliver { from, to, message } => between("arrives", from, to, message),
                Event::Timer { node, timer } => format!("{}, timer: {timer}", name(node)),
                Event::Fsynced { node, token } => format!("{}: {token} is durable", name(node)),
                Event::Command { node, command } => format!("{}: {command}", name(node)),
                Event::Fault(Fault::Crash(node)) => format!("{} crashes", machine(node)),
                Event::Fault(Fault::Restart(node)) => format!("{} restarts", machine(node)),
                Event::Fault(Fault::Pause(node)) => format!("{} pauses", machine(node)),
                Event::Fault(Fault::Resume(node)) => format!("{} goes on", machine(node)),
                Event::Fault(Fault::Clock(node, _, rate)) => {
                    format!("{}'s clock runs at {}", name(node), Percent(*rate))
                }
                Event::Fault(fault) => format!("{fault:?}"),
            },
        }
    }
}

impl<P: Protocol> Display for Violation<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (count, ending) = (self.path.len(), if self.path.len() == 1 { "" } else { "s" });
        write!(f, "{} is broken after {count} move{ending}: {}", self.guarantee, self.why)
    }
}
