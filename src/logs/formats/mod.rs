//! Detects the format of a log and parses it. Each submodule handles one family of formats.

mod csv;
mod lab_export;
mod embedded;
mod jepsen;
mod json;
mod lines;
mod loki;
mod json_events;
mod shiviz;
pub(super) mod spans;
mod traces;

pub(super) use lines::is_level;

use super::Execution;
use super::columns::are_known;
use super::draft::Draft;
use super::entry::excerpt;
use super::expression::{self, Expressions, Search};
use super::notes::Notes;
use super::table::Table;
use super::time_slices::yield_now;

/// The contents of one file.
pub(super) enum Parsed {
    Table(Table),
    Spans(Vec<spans::Span>),
    /// The entries of each execution.
    Drafts(Vec<Draft>),
    /// A run of this lab.
    Document(Box<Execution>),
    /// The text must first be searched with a regular expression.
    Search(Search),
}

/// How much the importer may guess if the column names do not identify the host and the event.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum Guess {
    Nothing,
    Columns,
    /// Columns may be guessed, and the file name may serve as the host. Used if the text is one of
    /// several files.
    ColumnsOrFile,
}

const UNKNOWN_FORMAT: &str = "The format is not recognized: no line has a vector clock such as \
    {\"alice\":1}, and the text is not a table, JSON, logfmt, syslog or a Jepsen history. To read \
    it, give an expression with the groups host and event, under “How to read it” or with \
    --expression.";

/// Detects the format of `text` and parses it. Line endings must already be `\n`. `typed` holds the
/// expressions that the user entered. The error is a message for the user.
pub(super) async fn parse(
    text: &str,
    typed: &Expressions,
    guess: Guess,
    notes: &mut Notes,
) -> Result<Parsed, String> {
    if text.trim().is_empty() {
        return Err("The text is empty.".to_string());
    }
    if let Some(search) = expression::search(text, typed, guess)? {
        return Ok(match shiviz::Layout::of(&search) {
            Some(layout) => shiviz::read_with(&search, layout, notes).await?,
            None => Parsed::Search(search),
        });
    }
    // Collect the notes separately, so that they can be discarded if the text turns out not to be
    // JSON.
    let mut attempt_notes = Notes::default();
    let mut parsed = match json_events::read(text, &mut attempt_notes).await? {
        Some(parsed) => parsed,
        None => {
            attempt_notes = Notes::default();
            plain_text(text, typed, guess, &mut attempt_notes).await?
        }
    };
    if let Parsed::Table(table) = &mut parsed {
        embedded::expand(table, &mut attempt_notes).await;
        check(table, guess)?;
    }
    notes.append(attempt_notes, 0);
    Ok(parsed)
}

async fn plain_text(
    text: &str,
    typed: &Expressions,
    guess: Guess,
    notes: &mut Notes,
) -> Result<Parsed, String> {
    yield_now().await;
    if let Some(table) = csv::read_named(text, notes).await {
        return Ok(Parsed::Table(table));
    }
    if let Some(parsed) = shiviz::read(text, typed, notes).await {
        return Ok(parsed);
    }
    if let Some(table) = jepsen::read(text, notes).await {
        return Ok(Parsed::Table(table));
    }
    if let Some(table) = lines::read(text, notes).await {
        return Ok(Parsed::Table(table));
    }
    if guess == Guess::ColumnsOrFile
        && let Some(table) = lines::read_timed(text, notes).await
    {
        return Ok(Parsed::Table(table));
    }
    if guess != Guess::Nothing
        && let Some(table) = csv::read_unnamed(text, notes).await
    {
        return Ok(Parsed::Table(table));
    }
    Err(diagnose(text))
}

/// Refuses a table from which no events can be read.
fn check(table: &Table, guess: Guess) -> Result<(), String> {
    if table.rows.is_empty() {
        return Err("The log has column names, but has no events.".to_string());
    }
    let is_usable = match guess {
        _ if table.host.is_some() || are_known(&table.names) => true,
        Guess::Nothing => false,
        Guess::Columns => table.names.len() > 1,
        Guess::ColumnsOrFile => true,
    };
    if is_usable {
        return Ok(());
    }
    Err(missing_columns_error(table.names.iter().map(String::as_str)))
}

/// Returns the error message for records that have no host field or no event field.
pub(super) fn missing_columns_error<'n>(names: impl Iterator<Item = &'n str>) -> String {
    let names: Vec<String> = names.take(20).map(excerpt).collect();
    format!(
        "The records do not say where and what happened. They need a field called host, node or \
         service, and one called event, message or text. Their fields are: {}.",
        names.join(", ")
    )
}

/// Explains why no reader recognizes `text`.
fn diagnose(text: &str) -> String {
    let start = sample(text).trim_start();
    let is_header = |line: &str| {
        let names: Vec<&str> = line.split(|c: char| !c.is_alphanumeric() && c != '_').collect();
        let names: Vec<&str> = names.into_iter().filter(|it| !it.is_empty()).take(13).collect();
        names.len() < 13 && are_known(&names) && !line.contains(|c: char| c.is_ascii_digit())
    };
    if start.starts_with('<') {
        "The text is XML or HTML, which cannot be read. Export the log as CSV or JSON.".to_string()
    } else if let Some(at) = start.lines().take(5).position(is_header) {
        format!(
            "“{}” looks like the header of a table, but its columns are not separated by commas, \
             semicolons, tabs or |. Save it with one of these, or give an expression.",
            excerpt(start.lines().nth(at).unwrap_or_default())
        )
    } else {
        UNKNOWN_FORMAT.to_string()
    }
}

/// Returns the start of a text, which is enough to detect its format.
pub(super) fn sample(text: &str) -> &str {
    &text[..text.floor_char_boundary(64 * 1024)]
}

/// Whether more than half of the first 100 non-empty lines pass `test`. Indented lines that fail it
/// do not count, because they usually continue a stack trace.
fn most_lines_match(text: &str, test: impl Fn(&str) -> bool) -> bool {
    let lines = text.lines().filter(|line| !line.trim().is_empty()).take(100);
    let vote = |line: &str| match test(&line[..line.floor_char_boundary(4_096)]) {
        true => 1,
        false => -i32::from(!line.starts_with([' ', '\t'])),
    };
    lines.map(vote).sum::<i32>() > 0
}
