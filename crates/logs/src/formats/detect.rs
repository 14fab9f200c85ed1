//! Detects the format of a log by trying the parsers in a fixed order. Most parsers judge by a
//! sample from the start of the text. A line-based format must fit most of the first 100 lines.
//! If that reading fails or leaves out most lines, `noise.rs` looks for a better one.

use super::errors::{check, diagnose, refuse_printed_spans};
use super::{Guess, Parsed, csv, embedded, jepsen, json_events, lines, maelstrom, noise, shiviz};
use super::{prefixed, timed};
use crate::columns::date_parts;
use crate::expression::{self, LogRegexes};
use crate::notes::Notes;
use crate::time_slices::yield_now;

/// Detects the format of `text` and parses it. Line endings must already be `\n`. `typed` holds the
/// regular expressions that the user entered. The error is a message for the user.
pub(crate) async fn parse(
    text: &str,
    typed: &LogRegexes,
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
    let mut own_notes = Notes::default();
    let json = prefixed::telemetry(text, &mut own_notes).await;
    let text = json.as_deref().unwrap_or(text);
    let first = read(text, typed, guess, &mut own_notes).await;
    let better = match json {
        Some(_) => None,
        None => noise::read_without(text, first.as_ref().ok(), typed, guess).await,
    };
    let (mut parsed, mut own_notes) = match better {
        Some(better) => better,
        None => (first?, own_notes),
    };
    if let Parsed::Table(table) = &mut parsed {
        embedded::expand(table, &mut own_notes).await;
        check(table, guess)?;
        date_parts::join(table, &mut own_notes).await;
    }
    notes.append(own_notes, 0);
    Ok(parsed)
}

/// Parses `text` in the first format that its start fits.
pub(super) async fn read(
    text: &str,
    typed: &LogRegexes,
    guess: Guess,
    notes: &mut Notes,
) -> Result<Parsed, String> {
    // Collect the notes separately, so that they can be discarded if the text turns out not to be
    // JSON.
    let mut json_notes = Notes::default();
    let Some(parsed) = json_events::read(text, &mut json_notes).await? else {
        return plain_text(text, typed, guess, notes).await;
    };
    notes.append(json_notes, 0);
    Ok(parsed)
}

async fn plain_text(
    text: &str,
    typed: &LogRegexes,
    guess: Guess,
    notes: &mut Notes,
) -> Result<Parsed, String> {
    yield_now().await;
    if let Some(table) = csv::read_named(text, notes).await {
        return Ok(Parsed::Table(table));
    }
    if let Some(table) = csv::read_clocked(text, notes).await {
        return Ok(Parsed::Table(table));
    }
    if let Some(parsed) = shiviz::read(text, typed, notes).await {
        return Ok(parsed);
    }
    if let Some(table) = jepsen::read(text, notes).await {
        return Ok(Parsed::Table(table));
    }
    if let Some(table) = maelstrom::read_node_log(text, notes).await {
        return Ok(Parsed::Table(table));
    }
    if let Some(table) = lines::read(text, notes).await {
        return Ok(Parsed::Table(table));
    }
    if let Some(table) = prefixed::read(text, notes).await {
        return Ok(Parsed::Table(table));
    }
    refuse_printed_spans(text)?;
    if guess == Guess::ColumnsOrFile
        && let Some(table) = timed::read(text, notes).await
    {
        return Ok(Parsed::Table(table));
    }
    if guess != Guess::Nothing
        && let Some(table) = csv::read_unnamed(text, notes).await
    {
        return Ok(Parsed::Table(table));
    }
    if guess == Guess::Columns
        && let Some(table) = timed::read(text, notes).await
    {
        notes.add_general(
            "Only the time of each line is recognized, so all events are on one lane. For a lane \
             per host, give an expression with the groups host and event, under “How to read it” \
             or with --expression.",
        );
        return Ok(Parsed::Table(table));
    }
    Err(diagnose(text))
}

/// Returns the start of a text, which is enough to detect its format.
pub(crate) fn sample(text: &str) -> &str {
    &text[..text.floor_char_boundary(64 * 1024)]
}

/// Returns the non-empty lines at the start of a text.
pub(super) fn first_lines(text: &str) -> impl Iterator<Item = &str> {
    sample(text.trim_start_matches('\n')).lines().filter(|line| !line.is_empty())
}

/// Whether more than half of the first 100 non-empty lines pass `test`. Indented lines that fail it
/// do not count, because they usually continue a stack trace.
pub(super) fn most_lines_match(text: &str, test: impl Fn(&str) -> bool) -> bool {
    let lines = text.lines().filter(|line| !line.trim().is_empty()).take(100);
    let vote = |line: &str| {
        if test(&line[..line.floor_char_boundary(4_096)]) {
            1
        } else {
            -i32::from(!line.starts_with([' ', '\t']))
        }
    };
    lines.map(vote).sum::<i32>() > 0
}
