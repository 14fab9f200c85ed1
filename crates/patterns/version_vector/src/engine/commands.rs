//! The commands in the menus of warehouses and clerks, with their parsing, limits and suggested
//! amounts. A warehouse's suggested shipment never exceeds its stock. The labels are in
//! `text/commands.rs`.

use super::message::Command;
use super::version;
use crate::{VersionVectors, text};
use lesson::{Arg, ArgKind, ArgSpec, CommandSpec};
use sim::{NodeId, World};

/// Returns the command argument for the number of items to receive or ship. The command's form
/// offers `suggested` as the default.
const fn items(suggested: i64) -> ArgSpec {
    ArgSpec { label: text::ITEMS, kind: ArgKind::Number(1, 1_000, suggested) }
}

const WAREHOUSE_ARG: ArgSpec = ArgSpec { label: text::WAREHOUSE, kind: ArgKind::Node("warehouse") };
const VERSION: ArgSpec =
    ArgSpec { label: text::VERSION, kind: ArgKind::CardRowName(text::VERSION, "A.2") };

/// Returns the command argument for the result of a stock count. The command's form offers
/// `suggested` as the default.
const fn counted(suggested: i64) -> ArgSpec {
    ArgSpec { label: text::COUNTED, kind: ArgKind::Number(0, 10_000, suggested) }
}

/// Command arguments whose suggested values suit the opening stock. Each row is (minimum opening
/// stock, arguments for receiving or shipping, argument for counting the stock). The first row
/// whose minimum is met applies.
static AMOUNTS: [(i64, [ArgSpec; 2], ArgSpec); 4] = [
    (90, [WAREHOUSE_ARG, items(20)], counted(90)),
    (20, [WAREHOUSE_ARG, items(5)], counted(20)),
    (5, [WAREHOUSE_ARG, items(1)], counted(5)),
    (0, [WAREHOUSE_ARG, items(1)], counted(1)),
];

/// Returns the commands that the learner can give.
pub(crate) fn specs(lesson: &VersionVectors) -> Vec<CommandSpec> {
    let warehouse = |verb, label, args| CommandSpec { verb, label, to: "warehouse", args };
    let clerk = |verb, label, args| CommandSpec { verb, label, to: "clerk", args };
    let amounts = AMOUNTS.iter().find(|(least, ..)| lesson.opening >= *least);
    let (_, clerk_args, stock) = amounts.unwrap_or(&AMOUNTS[0]);
    let amount = &clerk_args[1..];
    let mut all = vec![
        warehouse("receive", text::RECEIVE, amount),
        warehouse("ship", text::SHIP, amount),
        warehouse("read", text::READ, &[]),
        warehouse("sync", text::SYNC, &[]),
        warehouse("pick", text::PICK, &[VERSION]),
        warehouse("merge", text::MERGE, &[]),
        warehouse("count", text::COUNT, std::slice::from_ref(stock)),
    ];
    if lesson.clerks > 0 {
        all.extend([
            clerk("look", text::LOOK, &[WAREHOUSE_ARG][..]),
            clerk("in", text::RECEIVE, clerk_args),
            clerk("out", text::SHIP, clerk_args),
            clerk("forget", text::FORGET, &[]),
        ]);
    }
    all
}

/// Explains why the clerks' commands are missing, if `verb` is one of them.
pub(crate) fn why_unavailable(lesson: &VersionVectors, verb: &str) -> Option<&'static str> {
    let needs_clerk = matches!(verb, "look" | "in" | "out" | "forget");
    (needs_clerk && lesson.clerks == 0).then_some(text::NO_CLERKS)
}

/// Returns the cap on a command's suggested amount: a warehouse is not offered to ship more than
/// its stock. Other commands have no cap.
pub(crate) fn largest_number(
    lesson: &VersionVectors,
    world: &World<VersionVectors>,
    node: NodeId,
    verb: &str,
) -> Option<i64> {
    let warehouse = world.node(node).as_warehouse().filter(|_| verb == "ship")?;
    lesson.value(node, &warehouse.record.versions()).map(|value| value.stock)
}

/// Builds the command for a verb and its arguments.
pub(crate) fn parse(verb: &str, args: &[Arg]) -> Result<Command, String> {
    match (verb, args) {
        ("receive", [Arg::Number(amount)]) => Ok(Command::Receive(*amount)),
        ("ship", [Arg::Number(amount)]) => Ok(Command::Ship(*amount)),
        ("read", []) => Ok(Command::Read),
        ("sync", []) => Ok(Command::Sync),
        ("pick", [Arg::Word(name)]) => {
            let dot = version::parse_dot(name).ok_or(text::NO_VERSION)?;
            Ok(Command::Pick(dot))
        }
        ("merge", []) => Ok(Command::Merge),
        ("count", [Arg::Number(stock)]) => Ok(Command::Count(*stock)),
        ("look", [Arg::Node(at)]) => Ok(Command::Look(*at)),
        ("in", [Arg::Node(at), Arg::Number(amount)]) => Ok(Command::Book(*at, *amount)),
        ("out", [Arg::Node(at), Arg::Number(amount)]) => Ok(Command::Book(*at, -amount)),
        ("forget", []) => Ok(Command::Forget),
        _ => Err(text::no_command(verb)),
    }
}
