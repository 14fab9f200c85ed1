//! The commands "Save", "Reload" and "Start a failover": their labels, suggested street names and
//! parsing.

use super::address::Address;
use super::message::Command;
use lesson::{Arg, ArgKind, ArgSpec, CommandSpec};

impl Command {
    /// The commands in forms and links: `save.Ana.elm`, `reload.Ben.C` and `failover.M`.
    pub(crate) const SPECS: &[CommandSpec] = &[
        CommandSpec {
            verb: "save",
            label: "Save",
            to: "user",
            args: &[ArgSpec { label: "street", kind: ArgKind::Word(&["elm", "pine", "oak"]) }],
        },
        CommandSpec {
            verb: "reload",
            label: "Reload",
            to: "user",
            args: &[ArgSpec { label: "node", kind: ArgKind::Node("node") }],
        },
        CommandSpec { verb: "failover", label: "Start a failover", to: "manager", args: &[] },
    ];

    pub(crate) fn parse(verb: &str, args: &[Arg]) -> Result<Command, String> {
        match (verb, args) {
            ("save", [Arg::Word(street)]) => Ok(Command::Save(Address::parse(street))),
            ("reload", [Arg::Node(node)]) => Ok(Command::Reload(Some(*node))),
            ("failover", []) => Ok(Command::Failover),
            _ => Err(format!("there is no command “{verb}” with these arguments")),
        }
    }
}
