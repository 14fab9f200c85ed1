//! `Entry`, one event as it is written in a log. Overlong texts and fields are cut here, and so are
//! quotations from the log in notes and error messages. Placeholders such as `null` and `n/a` count
//! as empty.

use super::clocks::parse_clock;
use super::columns::{Meaning, unit_of};
use super::decode::without_colors;
use super::notes::Notes;
use super::words::{is_in, prefix};
use lesson::with_thousands_separators;

/// Maximum length of an event's text or field, in bytes. Longer values are cut, because they would
/// slow the page down.
const TEXT_MAX: usize = 10_000;

/// An event of a log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    /// The line in the log, from 1.
    pub line: u32,
    /// The host at which the event happened.
    pub host: String,
    /// The event's text.
    pub text: String,
    /// The timestamp as written, or an empty string.
    pub timestamp: String,
    /// The vector clock, as (host name, count) pairs. If the clock is written as a list, such as
    /// `[1, 0]`, the host names are empty until its positions are matched to hosts.
    pub clock: Option<Vec<(String, u64)>>,
    /// The message ID, which pairs a send with its receipts, or an empty string.
    pub message_id: String,
    /// The request ID, or an empty string.
    pub request_id: String,
    /// All other fields, as (name, value) pairs.
    pub fields: Vec<(String, String)>,
}

impl Entry {
    /// Stores `value`, from the column or capture group `name`, in the field that `meaning`
    /// selects.
    pub(super) fn set(&mut self, meaning: Meaning, name: &str, value: &str, notes: &mut Notes) {
        let trimmed = value.trim();
        if trimmed.is_empty() {
            return;
        }
        if meaning == Meaning::Clock {
            self.clock = parse_clock(trimmed);
            if self.clock.is_none() && !is_blank(trimmed) {
                notes.add_contradiction(self.line, || {
                    format!("the clock “{}” cannot be read, so it is left out.", excerpt(trimmed))
                });
            }
            return;
        }
        // ANSI color codes were removed when the file was decoded, but a JSON string can hide more
        // of them behind escapes such as `\u001b`.
        let kept = &trimmed[..trimmed.floor_char_boundary(TEXT_MAX)];
        let has_codes = kept.as_bytes().contains(&0x1b);
        let mut value = if has_codes { without_colors(kept).collect() } else { kept.to_string() };
        if kept.len() < trimmed.len() {
            notes.add_remark("long text", self.line, || {
                let [length, limit] = [trimmed.len(), TEXT_MAX].map(with_thousands_separators);
                format!("a text of {length} bytes is cut to its first {limit}.")
            });
            value.push('…');
        }
        match meaning {
            Meaning::Event => self.text = value,
            Meaning::Host => self.host = value,
            Meaning::Time => {
                let is_number = value.bytes().all(|it| it.is_ascii_digit() || b".,-".contains(&it));
                let unit = is_number.then(|| unit_of(name)).flatten().unwrap_or_default();
                let space = if self.timestamp.is_empty() { "" } else { " " };
                self.timestamp.extend([space, &value, unit]);
            }
            _ => {
                match meaning {
                    Meaning::Message | Meaning::Request if is_missing_id(trimmed) => {}
                    Meaning::Request if is_default_number(trimmed) => {
                        notes.add_remark("default ID", self.line, || {
                            format!("the ID “{trimmed}” usually means none, so it gives no arrows.")
                        });
                    }
                    Meaning::Message => self.message_id = trimmed.to_string(),
                    Meaning::Request => self.request_id = trimmed.to_string(),
                    _ => {}
                }
                self.fields.push((name.to_string(), value));
            }
        }
    }

    /// Returns the clock's count for the entry's own host.
    pub(super) fn own_count(&self) -> Option<u64> {
        let clock = self.clock.as_ref()?;
        clock.iter().find(|(host, _)| *host == self.host).map(|(_, count)| *count)
    }
}

/// Whether a cell is empty or holds a placeholder for a missing value.
pub(super) fn is_blank(cell: &str) -> bool {
    const WORDS: [&str; 11] =
        ["", "-", "–", "null", "nil", "<nil>", "none", "n/a", "#n/a", "nan", "undefined"];
    WORDS.iter().any(|word| cell.eq_ignore_ascii_case(word))
}

/// Whether an ID is a placeholder: a word such as "unknown", a variable that the logger did not
/// fill in, or the long run of zeros that tracing libraries write when there is no trace.
fn is_missing_id(id: &str) -> bool {
    const WORDS: &str = "unknown unset notset empty missing invalid na none null false noid \
        notrace notraceid norequestid novalue";
    let letters = || prefix(id).replace(|c: char| !c.is_alphanumeric(), "");
    let has_digits = id.contains(|c: char| c.is_ascii_digit());
    is_blank(id)
        || (id.len() >= 16 && id.bytes().all(|it| b"0-".contains(&it)))
        || ["${", "%{", "%X{", "%(", "{{"].iter().any(|start| id.starts_with(start))
        || (!has_digits && (letters().is_empty() || is_in(&letters(), WORDS)))
}

/// Whether an ID is 0 or -1. Such a number is often the default of a field, but may be a real ID.
pub(super) fn is_default_number(id: &str) -> bool {
    let digits = id.strip_prefix("0x").unwrap_or(id);
    id == "-1" || (id.len() <= 64 && digits.bytes().all(|it| it == b'0'))
}

/// Truncates a text so that it can be quoted in a note or an error message.
pub(super) fn excerpt(text: &str) -> String {
    const CHARS_MAX: usize = 60;
    let mut short: String = text.trim().chars().take(CHARS_MAX).collect();
    if short.len() < text.trim().len() {
        short.push('…');
    }
    short
}
