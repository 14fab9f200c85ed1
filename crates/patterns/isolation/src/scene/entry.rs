//! Decides what an entry of an SQL window says: a statement with its result, or a reply that came
//! late or failed. `entry_box.rs` draws it.

use super::View;
use super::order::has_left;
use super::sql::{self, Sql};
use super::transcript::{Answer, Exchange, Turn};
use crate::checks::dependencies::{Dependency, Reason};
use crate::checks::history::{History, Record};
use crate::checks::versions::Fate;
use crate::engine::message::{Statement, TxId};
use crate::engine::note::Cause;
use crate::engine::protocol::{DATABASE, database};
use crate::engine::rows::{Party, Row, SEATS};
use crate::engine::table::Version;
use lesson::draw::{Color, Sign};
use lesson::pluralize;
use sim::Status;

/// No layout has room for more entries.
const ENTRIES_MAX: usize = 11;

/// One row of a result.
pub(crate) struct Value {
    pub(crate) words: String,
    pub(crate) is_behind_anomaly: bool,
}

/// The end of an entry's last line.
#[derive(Copy, Clone, PartialEq)]
pub(crate) enum Mark {
    Sign(Sign, Color),
    /// The write is a lost update.
    Lost,
    /// The clerk has counted every row.
    FreeSeats(u8),
}

impl Mark {
    pub(crate) fn words(self) -> Option<String> {
        match self {
            Mark::Sign(..) => None,
            Mark::Lost => Some("lost".into()),
            Mark::FreeSeats(0) => Some("sold out".into()),
            Mark::FreeSeats(seats) => Some(pluralize(seats, "seat") + " free"),
        }
    }
}

pub(crate) struct Entry {
    pub(crate) key: String,
    pub(crate) tx: TxId,
    /// Empty for a reply.
    pub(crate) sql: Sql,
    /// The words and the color of a reply. A late read has only values.
    pub(crate) reply: Option<(String, Color)>,
    pub(crate) values: Vec<Value>,
    pub(crate) mark: Option<Mark>,
    /// Such as "waits for Ana".
    pub(crate) wait: Option<String>,
}

/// Returns the latest entries, oldest first.
pub(super) fn latest(view: &View<'_>) -> Vec<Entry> {
    let turns = &view.transcript.turns;
    let entry = |turn: &Turn| match *turn {
        Turn::Statement(index) => Entry::statement(view, &view.transcript.exchanges[index]),
        Turn::Reply(index) => Entry::reply(view, &view.transcript.exchanges[index]),
    };
    turns[turns.len().saturating_sub(ENTRIES_MAX)..].iter().map(entry).collect()
}

impl Entry {
    fn new(kind: &str, exchange: &Exchange) -> Entry {
        let tx = exchange.id.tx;
        Entry {
            key: format!("{kind}-{tx}-{}-{}-{}", tx.number, tx.attempt, exchange.id.number),
            tx,
            sql: Sql::default(),
            reply: None,
            values: Vec::new(),
            mark: None,
            wait: None,
        }
    }

    fn statement(view: &View<'_>, exchange: &Exchange) -> Entry {
        let mut entry = Entry::new("statement", exchange);
        entry.sql = sql::of(view, exchange);
        entry.wait = wait(view, exchange);
        match exchange.answer {
            _ if is_lost(view.history, exchange) => entry.mark = Some(Mark::Lost),
            _ if entry.wait.is_some() => entry.mark = Some(Mark::Sign(Sign::Wait, Color::Warn)),
            Some(Answer::Done) if matches!(exchange.statement, Statement::Read(_)) => {
                entry.add_rows(view.history, exchange);
            }
            Some(Answer::Done) => entry.mark = Some(Mark::Sign(Sign::Check, Color::Answer)),
            Some(Answer::Aborted) => entry.mark = Some(Mark::Sign(Sign::Cross, Color::Bad)),
            Some(Answer::TimedOut) | None => {}
        }
        entry
    }

    fn reply(view: &View<'_>, exchange: &Exchange) -> Entry {
        let mut entry = Entry::new("reply", exchange);
        if exchange.answer == Some(Answer::Done) {
            let words = exchange.write.map(|it| format!("wrote {} = {}", it.row, it.new.count()));
            entry.reply = Some((words.unwrap_or_default(), Color::Answer));
            entry.add_rows(view.history, exchange);
            return entry;
        }
        let reason = match exchange.abort {
            _ if exchange.answer == Some(Answer::TimedOut) => "no reply",
            Some(Cause::Changed(_) | Cause::Doomed) => "serialization",
            Some(Cause::Deadlock) => "deadlock",
            Some(Cause::Idle) => "idle timeout",
            Some(Cause::Restart | Cause::Superseded) | None => "aborted",
        };
        entry.reply = Some((format!("ERROR: {reason}"), Color::Bad));
        entry
    }

    fn add_rows(&mut self, history: &History, exchange: &Exchange) {
        let Some(reading) = exchange.reading else { return };
        let reader = history.get(self.tx);
        for (row, version) in reading.iter() {
            let is_behind_anomaly = reader.is_some_and(|it| misleads(history, it, row, version));
            let words = match version.value {
                Some(size) => Party { row, size }.to_string(),
                None if is_behind_anomaly => format!("no {row}"),
                None => continue,
            };
            self.values.push(Value { words, is_behind_anomaly });
        }
        if self.values.is_empty() {
            self.values.push(Value { words: "no rows".into(), is_behind_anomaly: false });
        }
        if exchange.seen.unknown().is_empty() {
            self.mark = Some(Mark::FreeSeats(SEATS.saturating_sub(exchange.seen.total())));
        }
    }

    /// Returns a sentence for screen readers, followed by a space.
    pub(crate) fn summary(&self) -> String {
        let mut clauses = Vec::new();
        match &self.reply {
            Some((words, _)) => clauses.extend((!words.is_empty()).then(|| words.clone())),
            None => clauses.push(self.sql.full.trim_end_matches(';').replace('\n', " ")),
        }
        for (index, value) in self.values.iter().enumerate() {
            let verb = if index == 0 { "returns " } else { "" };
            let warning = if value.is_behind_anomaly { " (misleading)" } else { "" };
            clauses.push(format!("{verb}{}{warning}", value.words));
        }
        clauses.extend(self.wait.as_ref().map(|wait| format!("{wait}'s lock")));
        clauses.extend(self.mark.and_then(Mark::words));
        format!("{}: {}. ", self.tx, clauses.join(", "))
    }
}

fn wait(view: &View<'_>, exchange: &Exchange) -> Option<String> {
    let last_holder = exchange.blocker?;
    let is_pending = exchange.answer.is_none() && view.shot.status(DATABASE) != Status::Down;
    Some(match database(view.shot.world).locks.blocker(exchange.id.tx) {
        Some(holder) if is_pending && !has_left(view, exchange.id.tx) => {
            format!("waits for {holder}")
        }
        _ => format!("waited for {last_holder}"),
    })
}

fn is_lost(history: &History, exchange: &Exchange) -> bool {
    let Some(write) = exchange.write else { return false };
    let mut versions = history.versions.of(write.row).iter();
    versions.any(|(version, fate)| version.number == write.new.number && *fate == Fate::Lost)
}

/// Whether the read of `version` is part of an anomaly: the version is undone, the reader has both
/// seen and missed one writer, or the read is an arrow of a committed cycle.
fn misleads(history: &History, reader: &Record, row: Row, version: Version) -> bool {
    let cycle = history.anomalies.disorder.as_ref().map_or(&[][..], |it| it.dependencies());
    let has_arrow = |first: &Record, then: &Record, reason| {
        cycle.iter().any(|it| it.first == first.id && it.then == then.id && it.reason == reason)
    };
    history.records.iter().filter(|it| it.id != reader.id).any(|writer| {
        let Some(last) = writer.writes.iter().rfind(|it| it.write.row == row) else { return false };
        let is_seen = version.writer == Some(writer.id);
        if writer.is_undone() {
            return is_seen;
        }
        let is_torn = Dependency::read_from(writer, reader).is_some()
            && Dependency::because(Reason::Missed, reader, writer).is_some();
        let is_missed = version.number < last.write.new.number;
        (is_seen && (is_torn || has_arrow(writer, reader, Reason::Saw)))
            || (is_missed && (is_torn || has_arrow(reader, writer, Reason::Missed)))
    })
}
