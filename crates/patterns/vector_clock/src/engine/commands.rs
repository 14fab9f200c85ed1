//! Lists the commands in a server's menu, such as **Like** and **Comment**, and parses their
//! arguments. The labels and the suggested comments are in `text/commands.rs`.

use super::message::Command;
use crate::settings::USERS;
use crate::text;
use lesson::{Arg, ArgKind, ArgSpec, CommandSpec};

const USER: ArgSpec = ArgSpec { label: text::USER, kind: ArgKind::Word(USERS) };
const COMMENT: ArgSpec = ArgSpec { label: text::COMMENT, kind: ArgKind::Word(text::COMMENTS) };

/// Returns the commands that the learner can give.
pub(crate) fn specs() -> Vec<CommandSpec> {
    let spec = |verb, label, args| CommandSpec { verb, label, to: "server", args };
    vec![
        spec("like", text::LIKE, &[USER]),
        spec("unlike", text::UNLIKE, &[USER]),
        spec("double", text::DOUBLE, &[USER]),
        spec("comment", text::WRITE_COMMENT, &[USER, COMMENT]),
        spec("sync", text::SYNC, &[]),
    ]
}

/// Builds the command for a verb and its arguments.
pub(crate) fn parse(verb: &str, args: &[Arg]) -> Result<Command, String> {
    match (verb, args) {
        ("like", [Arg::Word(user)]) => Ok(Command::Like(user.clone())),
        ("unlike", [Arg::Word(user)]) => Ok(Command::Unlike(user.clone())),
        ("double", [Arg::Word(user)]) => Ok(Command::DoubleLike(user.clone())),
        ("comment", [Arg::Word(user), Arg::Word(text)]) => {
            Ok(Command::Comment { user: user.clone(), text: text.clone() })
        }
        ("sync", []) => Ok(Command::Sync),
        _ => Err(text::no_command(verb)),
    }
}
