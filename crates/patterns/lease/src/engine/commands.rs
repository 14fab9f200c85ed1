//! The commands in a node's menu and their arguments, including the allowed range and the default
//! for "Set the price". The labels are in `text/commands.rs`.

use super::message::Command;
use crate::{Lease, text};
use lesson::{Arg, ArgKind, ArgSpec, CommandSpec};

impl Command {
    /// Returns the commands that a user can give under these settings.
    pub(crate) fn specs(lease: &Lease) -> Vec<CommandSpec> {
        const PRICE: &[ArgSpec] =
            &[ArgSpec { label: text::PRICE, kind: ArgKind::Number(1, 1_000_000, 95) }];
        const AT: &[ArgSpec] = &[ArgSpec { label: text::AT, kind: ArgKind::Node("node") }];
        let spec = |verb, label, to, args| CommandSpec { verb, label, to, args };
        let mut all =
            vec![spec("update", text::SET, "node", PRICE), spec("read", text::BUY, "trader", AT)];
        if lease.is_leased() {
            all.insert(1, spec("release", text::RELEASE, "node", &[]));
        }
        all
    }

    /// Parses a command from its verb and arguments.
    pub(crate) fn parse(verb: &str, args: &[Arg]) -> Result<Command, String> {
        match (verb, args) {
            ("update", [Arg::Number(price)]) => Ok(Command::Update(*price)),
            ("release", []) => Ok(Command::Release),
            ("read", [Arg::Node(at)]) => Ok(Command::Read(*at)),
            _ => Err(text::no_command(verb)),
        }
    }
}
