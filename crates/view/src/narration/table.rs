//! Reads a narration table. A row is `weight | selector | subtitle | subtitle for several`, and
//! the first row whose selector matches an event applies to it.

use super::kinds::are_alike;
use super::picture_rows::PictureRows;
use lesson::run::Trace;
use lesson::run::fault_kinds::FaultKind;
use lesson::run::trace::RecordKind;
use lesson::select::{Evidence, Key, Selector};

const SHARED: &str = include_str!("shared.txt");

/// The importance of an event for the lesson.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Importance {
    /// Routine, or without an effect that matters. It has no subtitle.
    Quiet,
    /// Supporting action.
    Plain,
    /// A cause or a result that the lesson is about.
    Key,
}

/// A row of a table.
#[derive(Debug)]
pub struct Row {
    /// The row as it is written, which also identifies it.
    pub source: &'static str,
    pub importance: Importance,
    pub selector: Selector<'static>,
    /// The subtitle for one event.
    pub(super) one: &'static str,
    /// The subtitle for several events. Without one, each event has a move of its own.
    pub(super) several: &'static str,
    /// Whether it is a row of `shared.txt`, and so stands for events of many kinds.
    pub is_from_shared_table: bool,
    /// The picture whose row it is, unless it is the pattern's or a shared one.
    pub(super) picture: Option<PictureRows>,
}

/// The rows of a run's pattern, followed by the shared ones.
#[derive(Debug)]
pub struct Table {
    rows: Vec<Row>,
}

impl Table {
    /// Reads the table for `trace`. Leaves out any row that [`errors`](Self::errors) reports.
    pub fn of(trace: &Trace) -> Table {
        let own = rows_in(trace.state_queries().narration_table_text());
        let mut rows: Vec<Row> =
            own.filter_map(|source| Row::parse(source, trace, None).ok()).collect();
        for row in rows_in(SHARED).filter_map(|source| Row::parse(source, trace, None).ok()) {
            rows.push(Row { is_from_shared_table: true, ..row });
        }
        Table { rows }
    }

    /// Puts the rows of a picture first. Leaves out any that
    /// [`picture_errors`](Self::picture_errors) reports.
    pub fn with_picture(self, picture: PictureRows, trace: &Trace) -> Table {
        let sources = picture.texts.iter().flat_map(|text| rows_in(text));
        let own = sources.filter_map(|source| Row::parse(source, trace, Some(picture)).ok());
        Table { rows: own.chain(self.rows).collect() }
    }

    /// Returns a message for each malformed row of a picture.
    pub fn picture_errors(picture: PictureRows, trace: &Trace) -> Vec<String> {
        let error =
            |source| Some(format!("{source}: {}", Row::parse(source, trace, Some(picture)).err()?));
        picture.texts.iter().flat_map(|text| rows_in(text)).filter_map(error).collect()
    }

    /// Returns a message for each malformed row in `text`.
    pub fn errors(text: &'static str, trace: &Trace) -> Vec<String> {
        let error = |source| Some(format!("{source}: {}", Row::parse(source, trace, None).err()?));
        rows_in(text).filter_map(error).collect()
    }

    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// Returns the row of `event`.
    pub fn row(&self, trace: &Trace, event: u32) -> &Row {
        let (required, evidence) = (required_key(trace, event), Evidence::of(trace));
        // A `drop` is told as the fault that it is, and not as an ordinary loss.
        let is_message_fault = trace.record(event).kind == RecordKind::MessageFault;
        let applies = |row: &&Row| {
            required.is_none_or(|key| row.selector.requires(key))
                && !(is_message_fault && row.selector.requires(Key::Loses))
                && evidence.holds(&row.selector.conditions, event)
        };
        self.rows.iter().find(applies).expect("the last shared row has no conditions")
    }
}

/// Returns the key that a row has to state in order to apply to `event`. The usual words are not
/// true of a step that a crash cuts short, or of an intervention without effect.
pub(super) fn required_key(trace: &Trace, event: u32) -> Option<Key> {
    let crashes = trace.crashing_nodes(event).next().is_some();
    if crashes && trace.fault_kind(event) != Some(FaultKind::Crash) {
        Some(Key::Crashes)
    } else {
        trace.has_no_effect(event).then_some(Key::Void)
    }
}

/// Returns the lines of `text` without comments and blank lines.
fn rows_in(text: &'static str) -> impl Iterator<Item = &'static str> {
    text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'))
}

impl Row {
    fn parse(
        source: &'static str,
        trace: &Trace,
        picture: Option<PictureRows>,
    ) -> Result<Row, &'static str> {
        let mut cells = source.split('|').map(str::trim);
        let weight = cells.next();
        let importance = match weight {
            Some("key") => Importance::Key,
            Some("plain") => Importance::Plain,
            Some("quiet") => Importance::Quiet,
            Some("step") if picture.is_some() => Importance::Quiet,
            _ => return Err("the weight must be key, plain or quiet"),
        };
        let words = cells.next().unwrap_or_default().split_whitespace();
        let selector =
            Selector::parse(words, &trace.algorithm).map_err(|_| "a condition is unknown")?;
        let one = cells.next().unwrap_or_default();
        let several = cells.next().unwrap_or_default();
        if cells.next().is_some() {
            return Err("a row has at most four cells");
        }
        if one.is_empty() != (weight == Some("quiet")) {
            return Err("a row needs a subtitle, unless it is quiet");
        }
        if !super::subtitle::is_valid(one, picture) || !super::subtitle::is_valid(several, picture)
        {
            return Err("a placeholder is unknown");
        }
        Ok(Row { source, importance, selector, one, several, is_from_shared_table: false, picture })
    }

    /// Whether `later` only repeats `earlier`. Both events have this row. A shared row stands for
    /// many kinds of events, and a fault is a repeat only at the same node.
    pub fn is_repeat(&self, trace: &Trace, earlier: u32, later: u32) -> bool {
        if !self.is_from_shared_table {
            return true;
        }
        let record = trace.record(later);
        if record.kind == RecordKind::Fault {
            return record.caption == trace.record(earlier).caption;
        }
        are_alike(trace, earlier, later)
    }
}

impl PartialEq for Row {
    fn eq(&self, other: &Row) -> bool {
        self.source == other.source
    }
}
