//! The commands that a server accepts.

use super::message::Dollars;
use lesson::{Arg, ArgKind, ArgSpec, CommandSpec};
use std::fmt::{self, Display};

#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    Read,
    Write(Dollars),
    /// This many reads at once.
    Rush(u32),
    /// This many reads, one after another.
    Browse(u32),
}

impl Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Read => write!(f, "read the price"),
            Command::Write(price) => write!(f, "change the price to ${price}"),
            Command::Rush(count) => write!(f, "read the price for {count} shoppers at once"),
            Command::Browse(count) => write!(f, "read the price {count} times, 4 times a second"),
        }
    }
}

pub(crate) fn specs() -> Vec<CommandSpec> {
    const PRICE: ArgSpec = ArgSpec { label: "Price ($)", kind: ArgKind::Number(1, 99, 30) };
    const SHOPPERS: ArgSpec =
        ArgSpec { label: "Number of shoppers", kind: ArgKind::Number(2, 20, 8) };
    const READS: ArgSpec = ArgSpec { label: "Number of reads", kind: ArgKind::Number(2, 60, 40) };
    let spec = |verb, label, args| CommandSpec { verb, label, to: "server", args };
    vec![
        spec("read", "Read the price", &[]),
        spec("write", "Change the price", &[PRICE]),
        spec("rush", "Send a crowd", &[SHOPPERS]),
        spec("browse", "Keep reading", &[READS]),
    ]
}

/// Builds a command from arguments that are within the ranges of [`specs`].
pub(crate) fn parse(verb: &str, args: &[Arg]) -> Result<Command, String> {
    match (verb, args) {
        ("read", []) => Ok(Command::Read),
        ("write", &[Arg::Number(price)]) => Ok(Command::Write(price as Dollars)),
        ("rush", &[Arg::Number(count)]) => Ok(Command::Rush(count as u32)),
        ("browse", &[Arg::Number(count)]) => Ok(Command::Browse(count as u32)),
        _ => Err(format!("there is no command “{verb}”")),
    }
}
