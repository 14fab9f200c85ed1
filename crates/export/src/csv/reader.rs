//! Reads the CSV lists that a user pastes. It does not use the `csv` crate, because pasted lists
//! mix delimiters, and the crate would let one stray quote swallow all following lines.

use super::BOM;

/// Maximum number of delimiters at which a record is split. Further ones on the line are read as
/// text.
const FIELDS_MAX: usize = 10_000;

/// One field of a record, without its quotes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    pub text: String,
    pub is_quoted: bool,
    /// The delimiter before the field; `None` for the first.
    pub delimiter: Option<char>,
}

/// Reads records as RFC 4180 describes them, from text that may be only partly CSV.
///
/// Lines end with LF, CRLF or CR. A quote that does not enclose a whole field is plain text, so a
/// stray one cannot swallow the lines after it.
#[derive(Clone)]
pub struct Reader<'t> {
    rest: &'t str,
    /// The line on which the next record starts, from 1.
    pub line_number: u32,
}

impl<'t> Reader<'t> {
    pub fn new(text: &'t str) -> Reader<'t> {
        Reader { rest: text, line_number: 1 }
    }

    /// Number of bytes that are still to be read.
    pub fn remaining(&self) -> usize {
        self.rest.len()
    }

    /// Returns the next record, split at any of `delimiters`.
    pub fn record(&mut self, delimiters: &[char]) -> Option<Vec<Field>> {
        // Skip byte order marks before every record, because concatenated files have them in the
        // middle.
        self.rest = self.rest.trim_start_matches([BOM, '\0']);
        if self.rest.is_empty() {
            return None;
        }
        let (mut fields, mut delimiter) = (Vec::new(), None);
        loop {
            let delimiters = if fields.len() < FIELDS_MAX { delimiters } else { &[] };
            let quoted = quoted(self.rest, delimiters);
            let is_quoted = quoted.is_some();
            let (text, rest) = quoted.unwrap_or_else(|| unquoted(self.rest, delimiters));
            self.line_number += text.replace("\r\n", "\n").matches(['\r', '\n']).count() as u32;
            fields.push(Field { text, is_quoted, delimiter });
            let mut after = rest.chars();
            delimiter = after.next().filter(|next| delimiters.contains(next));
            self.rest = rest.strip_prefix("\r\n").unwrap_or(after.as_str());
            if delimiter.is_none() {
                self.line_number += 1;
                return Some(fields);
            }
        }
    }
}

/// Splits off a quoted field, if `text` starts with a well-formed one.
fn quoted<'t>(text: &'t str, delimiters: &[char]) -> Option<(String, &'t str)> {
    let inner = text.trim_start_matches(' ').strip_prefix('"')?;
    let mut end = inner.find('"')?;
    while inner[end..].starts_with("\"\"") {
        end += 2 + inner[end + 2..].find('"')?;
    }
    let rest = inner[end + 1..].trim_start_matches(' ');
    let is_closed = rest.chars().next().is_none_or(|next| ends_field(next, delimiters));
    is_closed.then(|| (inner[..end].replace("\"\"", "\""), rest))
}

fn unquoted<'t>(text: &'t str, delimiters: &[char]) -> (String, &'t str) {
    let ends = |(at, c): &(usize, char)| {
        ends_field(*c, delimiters) && !(*c == ';' && ends_with_entity(&text[..*at]))
    };
    let end = text.char_indices().find(ends).map_or(text.len(), |(at, _)| at);
    (text[..end].to_string(), &text[end..])
}

fn ends_field(c: char, delimiters: &[char]) -> bool {
    matches!(c, '\r' | '\n') || delimiters.contains(&c)
}

/// Whether a semicolon after `text` would close an HTML entity such as `&amp;`.
fn ends_with_entity(text: &str) -> bool {
    let in_name = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '#';
    let before = text.trim_end_matches(in_name);
    before.ends_with('&') && (2..=8).contains(&(text.len() - before.len()))
}
