//! The commands that a user can give to a node: send the query, sell, move prices, or change a
//! source's speed. The last two take a percentage, whose range and default are set here. The labels
//! are in `text/events.rs`.

use super::message::Command;
use crate::text;
use lesson::{Arg, ArgKind, ArgSpec, CommandSpec};

/// Returns the commands that the pattern offers.
pub(crate) fn specs() -> Vec<CommandSpec> {
    const BY: ArgSpec = ArgSpec { label: text::PERCENT, kind: ArgKind::Number(-50, 50, -8) };
    const SPEED: ArgSpec = ArgSpec { label: text::PERCENT, kind: ArgKind::Number(1, 100, 5) };
    const AT: ArgSpec = ArgSpec { label: text::AT, kind: ArgKind::Node("feed") };
    let spec = |verb, label, to, args| CommandSpec { verb, label, to, args };
    vec![
        spec("ask", text::ASK, "manager", &[]),
        spec("sell", text::SELL, "manager", &[AT]),
        spec("tick", text::MOVE_PRICES, "feed", &[BY]),
        spec("slow", text::CHANGE_SPEED, "feed", &[SPEED]),
        spec("speed", text::CHANGE_SPEED, "database", &[SPEED]),
    ]
}

/// Parses a command.
pub(crate) fn parse(verb: &str, args: &[Arg]) -> Result<Command, String> {
    match (verb, args) {
        ("ask", []) => Ok(Command::Ask),
        ("sell", [Arg::Node(at)]) => Ok(Command::Sell(*at)),
        ("tick", [Arg::Number(percent)]) => Ok(Command::Tick(*percent as i32)),
        ("slow" | "speed", [Arg::Number(percent)]) => Ok(Command::Speed(*percent as i32)),
        _ => Err(text::no_command(verb)),
    }
}
