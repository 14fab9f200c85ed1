//! Lists and parses the commands that a user can give to a clinic. The labels are in
//! `text/events.rs`.

use super::chart::{self, ChartEntry, KINDS, Value};
use super::message::Command;
use crate::text;
use lesson::{Arg, ArgKind, ArgSpec, CommandSpec};

impl Command {
    /// Returns the commands that a user can give.
    pub(crate) fn specs() -> Vec<CommandSpec> {
        const VALUE: &[ArgSpec] =
            &[ArgSpec { label: text::ALLERGY, kind: ArgKind::Word(text::ALLERGIES) }];
        const ENTRY: &[ArgSpec] = &[
            ArgSpec { label: text::KIND, kind: ArgKind::Word(&KINDS) },
            ArgSpec { label: text::ENTRY, kind: ArgKind::Word(text::ENTRIES) },
        ];
        let spec = |verb, label, args| CommandSpec { verb, label, to: "clinic", args };
        vec![
            spec("write", text::WRITE, VALUE),
            spec("read", text::READ, &[]),
            spec("add", text::ADD, ENTRY),
        ]
    }

    /// Parses a command from its verb and arguments.
    pub(crate) fn parse(verb: &str, args: &[Arg]) -> Result<Command, String> {
        match (verb, args) {
            (_, [.., Arg::Word(word)]) if !chart::is_text(word) => Err(text::NO_TEXT.to_string()),
            ("add", [Arg::Word(kind), Arg::Word(entry)]) => {
                let known = KINDS.into_iter().find(|it| it.eq_ignore_ascii_case(kind.trim()));
                match (known, entry.trim()) {
                    (None, _) => Err(text::NO_KIND.to_string()),
                    (_, "") => Err(text::NO_ENTRY.to_string()),
                    (Some(kind), text) => {
                        Ok(Command::Write(Value::Chart(vec![ChartEntry { kind, text }]).encode()))
                    }
                }
            }
            ("write", [Arg::Word(value)]) => Ok(Command::Write(Value::Plain(value).encode())),
            ("read", []) => Ok(Command::Read),
            _ => Err(text::no_command(verb)),
        }
    }
}
