//! Reads a list of hand-ins: a CSV export, lines that were pasted by hand, or a mix of both.

use super::header::{DELIMITERS, Header};
use super::links::{self, LINKS_MAX};
use crate::export::csv::{Field, Reader, unguard};
use crate::run::trace::Actor;
use std::slice::from_ref;

/// Maximum length of a name, in characters.
const NAME_MAX: usize = 100;
/// Number of records, such as a title, that may precede the header.
const PREAMBLE_MAX: usize = 5;

/// One entry of a list of hand-ins, not yet graded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandIn {
    /// The line on which the entry starts, from 1.
    pub(super) line: u32,
    pub(super) name: String,
    pub(super) links: Vec<String>,
}

/// Returns the first `limit` hand-ins in `text`. Headers and blank rows are skipped.
pub(super) fn read(text: &str, cast: &[Actor], limit: usize) -> Vec<HandIn> {
    let mut reader = Reader::new(text);
    let (mut header, mut all) = (None::<Header>, Vec::<HandIn>::new());
    while all.len() < limit {
        let (line, start) = (reader.line, reader.clone());
        let delimiters = header.as_ref().map_or(&DELIMITERS[..], |it| from_ref(&it.delimiter));
        let Some(fields) = reader.record(delimiters) else { break };
        let repeats_header = header.as_ref().is_some_and(|header| header.fields == fields);
        if repeats_header || is_blank(&fields) {
            continue;
        }
        let in_preamble = all.len() <= PREAMBLE_MAX && all.iter().all(|it| it.links.is_empty());
        if let Some(found) =
            (header.is_none() && in_preamble).then(|| Header::peek(&start)).flatten()
        {
            reader = start;
            reader.record(&[found.delimiter]);
            header = Some(found);
            continue;
        }
        all.push(hand_in(line, &fields, header.as_ref(), cast));
    }
    all
}

/// Reads `text` as a single hand-in without a header; `None` if it is blank.
pub(super) fn read_one(line: u32, text: &str, cast: &[Actor]) -> Option<HandIn> {
    let fields = Reader::new(&text.trim().replace(['\r', '\n'], " ")).record(&DELIMITERS)?;
    (!is_blank(&fields)).then(|| hand_in(line, &fields, None, cast))
}

/// Whether a record is empty, or only Excel's `sep=;` directive.
fn is_blank(fields: &[Field]) -> bool {
    let is_empty = |field: &Field| field.text.chars().all(|c| c.is_whitespace() || c.is_control());
    fields.iter().all(|field| is_empty(field) || field.text == "sep=")
}

fn hand_in(line: u32, fields: &[Field], header: Option<&Header>, cast: &[Actor]) -> HandIn {
    let mut fields = links::rejoin(fields, header.map(|it| it.fields.len()), cast);
    let (mut links, mut link_column) = (Vec::new(), None);
    for (at, field) in fields.iter_mut().enumerate() {
        let spans = links::find_all(&field.text);
        links.extend(spans.iter().map(|span| field.text[span.clone()].to_string()));
        for span in spans.into_iter().rev() {
            field.text.replace_range(span, "");
            link_column.get_or_insert(at);
        }
    }
    links.truncate(LINKS_MAX);
    let name = header.map(|header| name_by_header(&fields, header)).filter(|it| !it.is_empty());
    let name = name.unwrap_or_else(|| name_around_link(&fields, link_column));
    HandIn { line, name: name.chars().take(NAME_MAX).collect(), links }
}

fn name_by_header(fields: &[Field], header: &Header) -> String {
    let named = header.name_columns().into_iter().filter_map(|at| fields.get(at));
    let is_gap = |c: char| c.is_whitespace() || c.is_control();
    let words = named.flat_map(|field| unguard(&field.text).split(is_gap));
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Guesses the name where no column is labeled as one.
fn name_around_link(fields: &[Field], link_column: Option<usize>) -> String {
    let Some(at) = link_column else { return plain_words(fields) };
    let (before, own, after) = (&fields[..at], &fields[at], &fields[at + 1..]);
    let has_letters = |field: &&Field| field.text.contains(char::is_alphabetic);
    // In a quoted or HTML field, the text around the link is the student's message.
    let is_message = own.is_quoted || own.text.contains("</") || own.text.contains("&nbsp;");
    let mut parts: Vec<&Field> = before.iter().chain((!is_message).then_some(own)).collect();
    if after.first().is_some_and(|field| field.text.starts_with(' ')) {
        // A space after the delimiter suggests a typed line rather than further columns.
        parts.extend(after);
    } else if !parts.iter().any(has_letters) {
        parts.extend(after.iter().filter(has_letters));
    }
    let name = plain_words(parts);
    if name.is_empty() { plain_words(fields) } else { name }
}

/// Joins the words of `fields`, without the punctuation between and around them.
fn plain_words<'f>(fields: impl IntoIterator<Item = &'f Field>) -> String {
    let parts = |c: char| c.is_whitespace() || c.is_control() || matches!(c, ',' | ';' | '|');
    let wraps = |c: char| matches!(c, '<' | '>' | '"' | '“' | '”' | ':' | '(' | ')');
    let words = fields.into_iter().flat_map(|field| field.text.split(parts));
    let words = words.map(|word| word.trim_matches(wraps)).filter(|word| !word.is_empty());
    words.take(NAME_MAX).collect::<Vec<_>>().join(" ")
}
