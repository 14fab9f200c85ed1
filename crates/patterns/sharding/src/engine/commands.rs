//! The user's commands: view a cart, add an item, add a node and remove a node. Defines their
//! labels, suggested arguments and parsing.

use super::message::{Change, Command};
use super::placement::{KEY_MAX, Key};
use super::protocol::{APP_KIND, COORDINATOR_KIND, SHARD_KIND};
use crate::Sharding;
use crate::settings::Hashes;
use lesson::{Arg, ArgKind, ArgSpec, CommandSpec};
use sim::NodeId;

/// Returns the argument specs of the `add` command: a cart number in `first..=last`, and an item.
/// The `view` command takes only the cart number.
const fn cart_and_item(first: i64, last: i64, default: i64) -> [ArgSpec; 2] {
    [
        ArgSpec { label: "Cart", kind: ArgKind::Number(first, last, default) },
        ArgSpec { label: "Item", kind: ArgKind::Word(&["tea", "socks", "lamp"]) },
    ]
}

/// Returns the commands that the learner can give.
pub(crate) fn specs(store: &Sharding) -> Vec<CommandSpec> {
    const NODE: &[ArgSpec] = &[ArgSpec { label: "Node", kind: ArgKind::Node(SHARD_KIND) }];
    let add: &[ArgSpec] = match store.settings.hashes {
        Hashes::Story => &const { cart_and_item(0, 99, 63) },
        Hashes::Random => &const { cart_and_item(1, KEY_MAX as i64, 2) },
    };
    vec![
        CommandSpec { verb: "view", label: "View a cart", to: APP_KIND, args: &add[..1] },
        CommandSpec { verb: "add", label: "Add an item", to: APP_KIND, args: add },
        CommandSpec { verb: "join", label: "Add a node", to: COORDINATOR_KIND, args: NODE },
        CommandSpec { verb: "leave", label: "Remove a node", to: COORDINATOR_KIND, args: NODE },
    ]
}

/// Returns the node to suggest as the argument of the command `verb`. Only `join` has a suggestion:
/// the spare node, which is not in the initial shard map.
pub(crate) fn suggested_node(store: &Sharding, verb: &str) -> Option<NodeId> {
    store.grown_map().joined().filter(|_| verb == "join")
}

/// Builds the command for a verb and its arguments.
pub(crate) fn parse(verb: &str, args: &[Arg]) -> Result<Command, String> {
    match (verb, args) {
        ("view", [Arg::Number(key)]) => Ok(Command::View(*key as Key)),
        ("add", [Arg::Number(key), Arg::Word(item)]) => Ok(Command::Add(*key as Key, item.clone())),
        ("join", [Arg::Node(node)]) => Ok(Command::Change(Change::Join(*node))),
        ("leave", [Arg::Node(node)]) => Ok(Command::Change(Change::Leave(*node))),
        _ => Err(format!("there is no command {verb} with these arguments")),
    }
}
