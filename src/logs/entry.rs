//! An event as a log tells it, before anything is known of its place among the others.

use super::columns::{Meaning, plain};
use super::notes::Notes;
use serde_json::Value;

/// An event of a log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    /// Its line in the log, from 1.
    pub line: u32,
    /// Where it happened.
    pub host: String,
    /// What happened.
    pub text: String,
    /// When, as it is written; empty where nothing is said.
    pub when: String,
    /// Its vector clock: how many events of whom are known.
    pub clock: Option<Vec<(String, u64)>>,
    /// What pairs a sending with its receipt; empty where nothing is said.
    pub message: String,
    /// The request that it is a part of; empty where nothing is said.
    pub request: String,
    /// Whatever else the log says of it, by name.
    pub fields: Vec<(String, String)>,
}

/// The unit that the name of a column tells.
const UNITS: &[(&str, &str)] =
    &[("timens", "ns"), ("timeus", "us"), ("timems", "ms"), ("times", "s")];

impl Entry {
    /// What a column or a group of this meaning says.
    pub(super) fn take(&mut self, meaning: Meaning, name: &str, value: &str, notes: &mut Notes) {
        match meaning {
            Meaning::Event => self.text = value.trim().to_string(),
            Meaning::Host => self.host = value.trim().to_string(),
            Meaning::Time => {
                let is_number = value.trim().parse::<f64>().is_ok();
                let unit = UNITS.iter().find(|(named, _)| is_number && plain(name) == *named);
                let unit = unit.map_or("", |(_, unit)| *unit);
                let before = if self.when.is_empty() { "" } else { " " };
                self.when = format!("{}{before}{}{unit}", self.when, value.trim());
            }
            Meaning::Clock if value.trim().is_empty() => {}
            Meaning::Clock => {
                self.clock = clock(value);
                if self.clock.is_none() {
                    notes.wrong(self.line, || {
                        format!("the clock “{}” cannot be read, so it is left out.", short(value))
                    });
                }
            }
            _ if value.trim().is_empty() => {}
            Meaning::Message | Meaning::Request | Meaning::Receiver | Meaning::Other => {
                let value = value.trim();
                match meaning {
                    _ if is_nothing(value) => {}
                    Meaning::Message => self.message = value.to_string(),
                    Meaning::Request => self.request = value.to_string(),
                    _ => {}
                }
                self.fields.push((name.to_string(), value.to_string()));
            }
        }
    }

    /// How many of its own host's events it counts, itself included.
    pub(super) fn own(&self) -> Option<u64> {
        let clock = self.clock.as_ref()?;
        clock.iter().find(|(host, _)| *host == self.host).map(|(_, count)| *count)
    }
}

/// Whether a cell is empty, or holds what exports write for that: it pairs no events.
pub(super) fn is_nothing(cell: &str) -> bool {
    ["", "-", "null", "nil", "none", "n/a"].iter().any(|word| cell.eq_ignore_ascii_case(word))
}

/// Not more of a text than somebody wants to read in a sentence.
pub(super) fn short(text: &str) -> String {
    const MOST: usize = 60;
    let mut short: String = text.trim().chars().take(MOST).collect();
    if short.len() < text.trim().len() {
        short.push('…');
    }
    short
}

/// `{"a": 1, "b": 2}`, `{'a': 1}`, `a:1 b:2` or `a=1; b=2`.
pub(super) fn clock(text: &str) -> Option<Vec<(String, u64)>> {
    if let Ok(Value::Object(entries)) = serde_json::from_str(text) {
        let count = |(host, count): (String, Value)| Some((host, count.as_u64()?));
        return entries.into_iter().map(count).collect();
    }
    let inside = text.trim().trim_matches(['{', '}', '[', ']', '(', ')']);
    let is_quote = |c: char| matches!(c, '"' | '\'') || c.is_whitespace();
    let entry = |part: &str| {
        let (host, count) = part.rsplit_once([':', '='])?;
        let host = host.trim_matches(is_quote);
        let count = count.trim_matches(is_quote).parse().ok()?;
        (!host.is_empty()).then(|| (host.to_string(), count))
    };
    let parts = |separators: &[char]| -> Option<Vec<(String, u64)>> {
        let parts = inside.split(separators).map(str::trim).filter(|part| !part.is_empty());
        let all: Option<Vec<(String, u64)>> = parts.map(entry).collect();
        all.filter(|all| !all.is_empty())
    };
    let listed: &[char] = &[',', ';', '|'];
    match inside.contains(listed) {
        true => parts(listed),
        false => parts(&[' ', '\t']).or_else(|| parts(listed)),
    }
}
