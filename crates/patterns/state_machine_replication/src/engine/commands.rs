//! The user's commands: their order in a node's menu, and their arguments, including the range and
//! default of a sensor reading. The labels are in `text/commands.rs`.

use super::machine::{Action, QUANTITIES};
use super::message::Command;
use super::voters::Change;
use crate::{Raft, Replication, text};
use lesson::{Arg, ArgKind, ArgSpec, CommandSpec};
use sim::NodeId;

/// Separates a reading's quantity from the node to ask first: `reading.S1.temperature@C.71`.
pub(crate) const SEPARATOR: char = '@';

impl Raft {
    /// Returns the server with this code. Without replication, a sensor cannot choose one.
    pub(crate) fn addressee(&self, code: &str) -> Option<NodeId> {
        let is_named = |id: &NodeId| text::letter(*id).to_string() == code;
        self.servers().find(is_named).filter(|_| self.replication == Replication::Raft)
    }
}

/// Returns the commands that are offered under these settings.
pub(crate) fn specs(raft: &Raft) -> Vec<CommandSpec> {
    const READING: &[ArgSpec] = &[
        ArgSpec { label: text::WHAT, kind: ArgKind::Word(&["temperature", "vibration", "energy"]) },
        ArgSpec { label: text::VALUE, kind: ArgKind::Number(-50, 1_000, 85) },
    ];
    const NEW: &[ArgSpec] = &[ArgSpec { label: text::TO_ADD, kind: ArgKind::Node("node") }];
    const OLD: &[ArgSpec] = &[ArgSpec { label: text::TO_REMOVE, kind: ArgKind::Node("node") }];
    let spec = |verb, label, to, args| CommandSpec { verb, label, to, args };
    let mut all = vec![
        spec("reading", text::SEND_READING, "sensor", READING),
        spec("alert", text::SEND_ALERT, "sensor", &[]),
        spec("read", text::READ, "operators", &[]),
        spec("reset", text::RESET, "operators", &[]),
        spec("subscribe", text::SUBSCRIBE, "operators", &[]),
        spec("unsubscribe", text::UNSUBSCRIBE, "operators", &[]),
        spec("damage", text::DAMAGE, "node", &[]),
        spec("repair", text::REPAIR, "node", &[]),
    ];
    // Only a node's first few commands appear as buttons beside it. If a standby node is waiting to
    // join the cluster, `add` should be one of them, so put it before `damage` and `repair`.
    let at = all.len() - if raft.standby > 0 { 2 } else { 0 };
    all.insert(at, spec("add", text::ADD, "node", NEW));
    all.push(spec("remove", text::REMOVE, "node", OLD));
    all
}

/// Builds the command that `verb` and `args` name.
pub(crate) fn parse(raft: &Raft, verb: &str, args: &[Arg]) -> Result<Command, String> {
    match (verb, args) {
        ("reading", [Arg::Word(what), Arg::Number(value)]) => {
            let (what, code) =
                what.split_once(SEPARATOR).map_or((&**what, None), |it| (it.0, Some(it.1)));
            let quantity = QUANTITIES.into_iter().find(|quantity| quantity.word() == what);
            let (quantity, value) = (quantity.ok_or(text::UNKNOWN_QUANTITY)?, *value as i32);
            let to = code.map(|code| raft.addressee(code).ok_or_else(|| text::no_addressee(code)));
            let action = Action::Reading(quantity, value);
            Ok(to.transpose()?.map_or(Command::Ask(action), |to| Command::AskNode(action, to)))
        }
        ("alert", []) => Ok(Command::Ask(Action::Alert)),
        ("read", []) => Ok(Command::Ask(Action::Read)),
        ("reset", []) => Ok(Command::Ask(Action::Reset)),
        ("subscribe", []) => Ok(Command::Subscribe),
        ("unsubscribe", []) => Ok(Command::Unsubscribe),
        ("damage", []) => Ok(Command::Damage),
        ("repair", []) => Ok(Command::Repair),
        ("add", [Arg::Node(id)]) => Ok(Command::Reconfigure(Change::Add(*id))),
        ("remove", [Arg::Node(id)]) => Ok(Command::Reconfigure(Change::Remove(*id))),
        _ => Err(text::no_command(verb)),
    }
}
