//! The user's commands: `transfer`, `share`, `audit` and `collect`. Decides which protocols offer
//! them, and sets the amount's range and default. `share` splits a payment from one account among
//! all others, and `collect` does the reverse.
//!
//! Labels are in `text/commands.rs`. `page/src/stage/arguments.rs` preselects the accounts.

use super::message::Command;
use super::record::{Changes, Task};
use crate::{TwoPhaseCommit, Variant, text};
use lesson::{Arg, ArgKind, ArgSpec, CommandSpec};

/// Returns the commands that are offered under these settings.
pub(crate) fn specs(lesson: &TwoPhaseCommit) -> Vec<CommandSpec> {
    const FROM: ArgSpec = ArgSpec { label: text::FROM, kind: ArgKind::Node("bank") };
    const TO: ArgSpec = ArgSpec { label: text::TO, kind: ArgKind::Node("bank") };
    const AMOUNT: ArgSpec =
        ArgSpec { label: text::AMOUNT, kind: ArgKind::Number(1, 1_000_000, 1_000) };
    let spec = |verb, label, args| CommandSpec { verb, label, to: "coordinator", args };
    let mut all = vec![
        spec("transfer", text::TRANSFER, &[FROM, TO, AMOUNT]),
        spec("share", text::SHARE, &[FROM, AMOUNT]),
        spec("audit", text::AUDIT, &[]),
    ];
    // `collect` debits several accounts, so it is not offered with `protocol=none`. There, one
    // account could be debited although another cannot pay.
    if lesson.variant != Variant::None {
        all.push(spec("collect", text::COLLECT, &[TO, AMOUNT]));
    }
    all
}

/// Builds the command that `verb` and `args` name.
pub(crate) fn parse(verb: &str, args: &[Arg]) -> Result<Command, String> {
    match (verb, args) {
        ("transfer", [Arg::Node(from), Arg::Node(to), Arg::Number(amount)]) => {
            Ok(Command::Transfer { from: *from, to: *to, amount: *amount })
        }
        ("share", [Arg::Node(from), Arg::Number(amount)]) => {
            Ok(Command::Share { from: *from, amount: *amount })
        }
        ("audit", []) => Ok(Command::Audit),
        ("collect", [Arg::Node(to), Arg::Number(amount)]) => {
            Ok(Command::Collect { to: *to, amount: *amount })
        }
        _ => Err(text::no_command(verb)),
    }
}

impl TwoPhaseCommit {
    /// Returns the kind of transaction that `command` starts, and the balance change at each
    /// participant.
    pub(crate) fn changes(&self, command: &Command) -> (Task, Changes) {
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
