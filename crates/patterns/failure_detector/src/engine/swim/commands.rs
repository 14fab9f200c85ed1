//! The commands that make a SWIM member leave or join the group. They are parsed in
//! `engine/commands.rs`.

use crate::text::swim as text;
use lesson::CommandSpec;

/// Returns the commands that the user can give to a member. Crashes, pauses and the like are not
/// listed, because the simulator provides them as faults.
pub(crate) fn commands() -> Vec<CommandSpec> {
    let spec = |verb, label| CommandSpec { verb, label, to: "member", args: &[] };
    vec![spec("leave", text::LEAVE), spec("join", text::JOIN)]
}
