//! Tests the number of clerks who can work, by giving each another transaction.

use lesson::run::trace::MessageOutcome;
use sim::Span;
use testing::stories::{Forecast, Sequel};

pub const ALL: &[Forecast] = &[Forecast { key: "clerks", check }];

fn check(sequel: &Sequel) -> Result<(), String> {
    let count = ["A", "B"].into_iter().filter(|clerk| can_commit(sequel, clerk)).count();
    let cell = format!("{count} of 2");
    if cell == sequel.row.cell_text { Ok(()) } else { Err(cell) }
}

fn can_commit(sequel: &Sequel, clerk: &str) -> bool {
    let steps = ["add.?.adults.0", "add.?.kids.0", "commit.?"].map(|it| it.replace('?', clerk));
    // A planned fault of one message may still hit the first transaction.
    let later = sequel.with(&steps.each_ref().map(String::as_str).repeat(2), Span::ms(100));
    let mut replies = later.messages.iter().filter(|it| it.sent_at > sequel.start());
    replies.any(|it| it.label == "Committed" && matches!(it.outcome, MessageOutcome::Arrived(_)))
}
