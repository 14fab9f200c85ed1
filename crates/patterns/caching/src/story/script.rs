//! The commands of the default run.

use crate::Caching;
use crate::engine::commands::Command;
use crate::engine::protocol::{SERVER_A, SERVER_B};
use lesson::Cue;
use lesson::kit::story::command_at;
use sim::Span;

/// Returns the default run: a miss, a crowd of hits, a sale and another miss.
pub(crate) fn script() -> Vec<Cue<Caching>> {
    vec![
        command_at(Span::ms(100), SERVER_A, Command::Read),
        command_at(Span::ms(500), SERVER_B, Command::Rush(8)),
        command_at(Span::ms(1_000), SERVER_B, Command::Write(30)),
        command_at(Span::ms(1_500), SERVER_A, Command::Read),
    ]
}
