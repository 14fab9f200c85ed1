//! Lists the commands (transfer, share, audit and collect), and the protocols that offer each. It
//! sets the range and default of a command's amount, and parses the arguments. The labels are in
//! `text/commands.rs`, and `nodes.rs` splits an amount among the accounts.

use super::message::Command;
use super::{TwoPhaseCommit, Variant, text};
use crate::lesson::{Arg, ArgKind, ArgSpec, CommandSpec};

/// Returns the commands that are offered under these settings.
pub(super) fn specs(lesson: &TwoPhaseCommit) -> Vec<CommandSpec> {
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
pub(super) fn parse(verb: &str, args: &[Arg]) -> Result<Command, String> {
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
