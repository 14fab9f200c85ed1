//! The commands of the default run.

use crate::Isolation;
use crate::engine::commands::Command;
use crate::engine::message::Statement;
use crate::engine::protocol::{ANA, BEN};
use crate::engine::rows::{Party, Row, RowSet};
use lesson::Cue;
use lesson::kit::story::command_at;
use sim::Span;

/// Returns the default run: both clerks count, sell the last two seats to adults, and commit.
pub(crate) fn script() -> Vec<Cue<Isolation>> {
    let count = Command::Send(Statement::Read(RowSet::ALL));
    let sell = Command::Sell(Party { row: Row::Adults, size: 2 });
    let commit = Command::Send(Statement::Commit);
    vec![
        command_at(Span::ms(100), ANA, count),
        command_at(Span::ms(200), BEN, count),
        command_at(Span::ms(300), ANA, sell),
        command_at(Span::ms(400), BEN, sell),
        command_at(Span::ms(500), ANA, commit),
        command_at(Span::ms(600), BEN, commit),
    ]
}
