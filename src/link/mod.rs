//! Parses and formats links. A link is the fragment of a URL, and holds the whole input of a run.
//! Parsing never fails, does not depend on any pattern, and preserves the text that the user
//! entered.
//!
//! Here is a link, with one part on each line:
//!
//! ```text
//! #/quorum                             the pattern
//!   ?n=5&r=2&w=2&seed=7                its parameters
//!   &do=12ms.crash.E~40ms.restart.E    the interventions, separated by ~
//!   &skip=2                            the lines of the story's script to skip
//!   &at=17                             the state of the view: the cursor is at event 17
//!   &run=f24-kD93…                     the digest (a hash) of the run that was shared
//! ```
//!
//! A link to an [`exercise`](crate::exercise) has further parts, such as `exercise=` and `goal=`. A
//! run can also be annotated, with the event number and a text: `note=17.Why+does+D+wait%3F`.
//!
//! Mail, chat and wiki software often damages links, and `pasted.rs` repairs them during parsing.
//! Misspelled settings and interventions are interpreted later, once the pattern's declarations are
//! known.

pub(crate) mod actor;
pub mod choice;
pub mod complaint;
mod html;
pub mod intervention;
pub mod params;
mod parts;
pub(crate) mod pasted;
pub(crate) mod spelling;

pub use complaint::Complaint;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;

/// Maximum length of a link, in bytes. A percent-encoded byte such as `%20` counts as one byte.
pub const LENGTH_MAX: usize = 120 * 1_024;

/// Returns the length of `text` as [`LENGTH_MAX`] counts it.
pub fn length(text: &str) -> usize {
    let is_escape = |three: &[u8]| three[0] == b'%' && three[1..].iter().all(u8::is_ascii_hexdigit);
    text.len() - 2 * text.as_bytes().windows(3).filter(|three| is_escape(three)).count()
}

/// The name of a placeholder parameter. If a link exceeds `LENGTH_MAX`, this parameter holds its
/// beginning. No pattern declares the parameter, so it produces a complaint.
pub(crate) const TOO_LONG: &str = "…";

/// The fragment of a URL: the whole input of a run, plus the state of the view.
///
/// A field that is described as "as typed" holds the text from the link, which has not been
/// validated yet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Link {
    /// The pattern's name; empty for the home page.
    pub pattern: String,
    /// The id of the exercise that the run belongs to.
    pub exercise: Option<String>,
    /// Parameters as typed, unknown ones included, in the order in which they were typed.
    pub params: Vec<(String, String)>,
    /// The interventions that are part of the exercise's setup (`given=`), as typed.
    pub given: Vec<String>,
    /// The user's own interventions (`do=`), in order and as typed.
    pub acts: Vec<String>,
    /// The lines of the story's script to skip, as typed.
    pub skips: Vec<String>,
    /// The exercise's goals, as typed.
    pub goal: Option<String>,
    /// The exercise's budget, which limits the interventions that a solution may use, as typed.
    pub may: Option<String>,
    /// The task text of a custom exercise.
    pub task: Option<String>,
    /// Annotations of the run, each an event and a text, as typed.
    pub notes: Vec<String>,
    /// The event at the cursor, as typed.
    pub at: Option<String>,
    /// The node, message or event that is selected, as typed.
    pub select: Option<String>,
    /// The node or event that the selection is compared with, as typed.
    pub with: Option<String>,
    /// A cut through the space-time diagram, given as the last included event of each node, as
    /// typed.
    pub cut: Option<String>,
    /// Whether the diagram shows each event's vector clock, as typed.
    pub clocks: Option<String>,
    /// The compact view to use when the lab is embedded in another page, such as `1` or `story`, as
    /// typed.
    pub embed: Option<String>,
    /// The digest of the run that was shared.
    pub run: Option<String>,
}

impl Link {
    /// Returns the link to the default run of `pattern`.
    pub fn of(pattern: &str) -> Link {
        Link { pattern: pattern.to_string(), ..Link::default() }
    }

    /// Parses `text`: a link with or without `#/`, a whole URL, or a sentence that contains one.
    pub fn parse(text: &str) -> Link {
        let size = length(text);
        let link = (size <= LENGTH_MAX).then(|| Link::parse_unchecked(text));
        // Also check the length of the link's formatted address, which can be longer than `text`.
        // Otherwise a link could be accepted now, but be too long to parse once it is shared.
        let fits = |link: &Link| size < LENGTH_MAX / 4 || length(&link.address()) <= LENGTH_MAX;
        link.filter(fits).unwrap_or_else(|| Link::too_long(text))
    }

    fn parse_unchecked(text: &str) -> Link {
        let text = pasted::extract_link(text);
        let (pattern, query) = text.split_once('?').unwrap_or((&text, ""));
        let mut link = Link::of(decode(pattern.trim_end_matches('/')).trim());
        for (name, value) in parts::split_query(query) {
            let decoded = || Some(decode(value).trim().to_string());
            match parts::reserved_name(&name) {
                Some("exercise") => link.exercise = decoded(),
                Some("given") => link.given.extend(parts::split_interventions(value)),
                Some("do") => link.acts.extend(parts::split_interventions(value)),
                Some("skip") => link.skips.extend(parts::split_skips(value)),
                Some("goal") => link.goal = decoded(),
                Some("may") => link.may = decoded(),
                Some("task") => link.task = Some(decode_text(value)),
                Some("note") => link.notes.push(decode_text(value)),
                Some("at") => link.at = decoded(),
                Some("select") => link.select = decoded(),
                Some("with") => link.with = decoded(),
                Some("cut") => link.cut = decoded(),
                Some("clocks") => link.clocks = decoded(),
                Some("embed") => link.embed = decoded(),
                Some("run") => link.run = decoded(),
                _ => link.params.extend(decoded().map(|value| (name, value))),
            }
        }
        link
    }

    /// Returns the stand-in for an overlong link. It keeps the pattern's name, and holds the first
    /// 200 characters of `text` in the parameter `TOO_LONG`.
    fn too_long(text: &str) -> Link {
        let beginning: String = text.chars().take(200).collect();
        let pattern = Link::parse(&beginning).pattern;
        Link { params: vec![(TOO_LONG.to_string(), beginning)], ..Link::of(&pattern) }
    }

    /// Returns the value of the parameter `name`. If the link repeats the name, returns the last
    /// value.
    pub fn param(&self, name: &str) -> Option<&str> {
        let typed = self.params.iter().rev().find(|(typed, _)| typed == name);
        typed.map(|(_, value)| value.as_str())
    }

    /// Sets the parameter `name` to `value`, or resets it to its default for `None`.
    pub fn with_param(mut self, name: &str, value: Option<&str>) -> Link {
        let index = self.params.iter().position(|(typed, _)| typed == name);
        self.params.retain(|(typed, _)| typed != name);
        if let Some(value) = value {
            let index = index.unwrap_or(self.params.len()).min(self.params.len());
            self.params.insert(index, (name.to_string(), value.to_string()));
        }
        self
    }

    /// Returns only the parts of the link that determine the trace.
    pub fn experiment(&self) -> Link {
        Link {
            pattern: self.pattern.clone(),
            params: self.params.clone(),
            given: self.given.clone(),
            acts: self.acts.clone(),
            skips: self.skips.clone(),
            ..Link::default()
        }
    }

    /// Whether both links describe the same run.
    pub fn same_experiment(&self, other: &Link) -> bool {
        self.pattern == other.pattern
            && self.params == other.params
            && self.given == other.given
            && self.acts == other.acts
            && self.skips == other.skips
    }
}

impl fmt::Display for Link {
    /// Formats the text after `#`: `/quorum?n=3&do=…`, or `/` for the home page. A link with a
    /// digest is meant for sharing, and is formatted like [`Link::address`].
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&if self.run.is_some() { self.address() } else { self.format("-_.,:%") })
    }
}

/// Serializes the link in its URL-safe form.
impl Serialize for Link {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(&self.address())
    }
}

impl<'de> Deserialize<'de> for Link {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Link, D::Error> {
        String::deserialize(from).map(|text| Link::parse(&text))
    }
}

impl Link {
    /// Returns the URL-safe form of the link, which survives mail, chat and Markdown. Every literal
    /// `%` is encoded. A trailing `_` or `-` is encoded too, because such software would treat it
    /// as punctuation and cut it off. That case is common: one digest in 32 ends with one of the
    /// two.
    pub fn address(&self) -> String {
        let mut text = self.format("-_.,:");
        escape_last(&mut text, &['_', '-']);
        text
    }

    /// Formats the link, and leaves the characters in `unescaped` as they are.
    fn format(&self, unescaped: &str) -> String {
        let mut parts: Vec<String> = Vec::new();
        let encoded = encode(&self.pattern, "-_.");
        if encoded.contains('%') {
            parts.push(pasted::VERBATIM_MARKER.to_string());
        }
        // Leave `~` unencoded in values. It separates the options of a multi-valued parameter, just
        // as it separates interventions.
        let unescaped_in_values = format!("{unescaped}~");
        parts.extend(
            self.exercise.iter().map(|name| format!("exercise={}", encode_value(name, unescaped))),
        );
        for (name, value) in &self.params {
            parts.push(format!(
                "{}={}",
                encode(name, "-_."),
                encode_value(value, &unescaped_in_values)
            ));
        }
        for (name, acts) in [("given", &self.given), ("do", &self.acts)] {
            if acts.is_empty() {
                continue;
            }
            let all: Vec<String> = acts.iter().map(|act| encode(act, unescaped)).collect();
            let mut all = all.join("~");
            // A literal `~` tells the parser that the separators are intact. Without one, it
            // assumes that other software encoded them, and also splits at `%7E`. So prepend a `~`
            // if the parser would otherwise misread this list.
            if all.contains('%') && !all.contains('~') && parts::split_interventions(&all) != *acts
            {
                all.insert(0, '~');
            }
            parts.push(format!("{name}={all}"));
        }
        if !self.skips.is_empty() {
            let all: Vec<String> = self.skips.iter().map(|skip| encode(skip, unescaped)).collect();
            parts.push(format!("skip={}", all.join("~")));
        }
        for (name, value) in [("goal", &self.goal), ("may", &self.may)] {
            parts.extend(
                value.iter().map(|it| format!("{name}={}", encode_value(it, &unescaped_in_values))),
            );
        }
        let texts = self.notes.iter().map(|note| ("note", note));
        for (name, text) in self.task.iter().map(|task| ("task", task)).chain(texts) {
            parts.push(format!("{name}={}", encode_text(text)));
        }
        for (name, value) in [
            ("at", &self.at),
            ("select", &self.select),
            ("with", &self.with),
            ("cut", &self.cut),
            ("clocks", &self.clocks),
            ("embed", &self.embed),
            ("run", &self.run),
        ] {
            if let Some(value) = value {
                parts.push(format!("{name}={}", encode_value(value, unescaped)));
            }
        }
        let mut text = format!("/{encoded}");
        if !parts.is_empty() {
            text.push('?');
            text.push_str(&parts.join("&"));
        }
        // Escape trailing punctuation, which the parser would strip as the end of a sentence.
        escape_last(&mut text, &['.', ',', ':']);
        text
    }
}

/// Decodes free text, in which `+` stands for a space.
fn decode_text(value: &str) -> String {
    decode(&value.replace('+', " ")).trim().to_string()
}

/// Encodes free text, with `+` for a space.
fn encode_text(text: &str) -> String {
    encode_value(text.trim(), "-_.").replace("%20", "+")
}

/// Percent-encodes a value. A leading `3D` is escaped too. Otherwise `name=3D…` would look like
/// quoted-printable mail encoding, and the parser would decode it.
fn encode_value(value: &str, unescaped: &str) -> String {
    let text = encode(value, unescaped);
    if text.starts_with("3D") { format!("%33{}", &text[1..]) } else { text }
}

/// Percent-encodes the last character if it is one of `chars`.
fn escape_last(text: &mut String, chars: &[char]) {
    if let Some(last) = text.chars().next_back().filter(|last| chars.contains(last)) {
        text.pop();
        text.push_str(&format!("%{:02X}", u32::from(last)));
    }
}

/// Percent-encodes everything but ASCII letters, digits and the characters in `unescaped`. If
/// `unescaped` contains `%`, a `%` is still encoded when two hexadecimal digits follow it. So `5%`
/// stays readable, but never looks like an escape.
pub fn encode(text: &str, unescaped: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for (at, c) in text.char_indices() {
        let escape = c == '%' && hex_pair(text.as_bytes(), at + 1).is_some();
        if !escape && (c.is_ascii_alphanumeric() || unescaped.contains(c)) {
            out.push(c);
        } else {
            let mut bytes = [0; 4];
            for byte in c.encode_utf8(&mut bytes).bytes() {
                out.push_str(&format!("%{byte:02X}"));
            }
        }
    }
    out
}

/// Undoes [`encode`]; a `%` that starts no valid pair stays, and invalid UTF-8 becomes `�`.
pub fn decode(text: &str) -> String {
    let bytes = text.as_bytes();
    let mut out = Vec::with_capacity(bytes.len());
    let mut at = 0;
    while at < bytes.len() {
        match (bytes[at], hex_pair(bytes, at + 1)) {
            (b'%', Some(byte)) => {
                out.push(byte);
                at += 3;
            }
            (byte, _) => {
                out.push(byte);
                at += 1;
            }
        }
    }
    String::from_utf8_lossy(&out).into_owned()
}

fn hex_pair(bytes: &[u8], at: usize) -> Option<u8> {
    let digit = |at: usize| char::from(*bytes.get(at)?).to_digit(16);
    u8::try_from(digit(at)? * 16 + digit(at + 1)?).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_round_trips() {
        let text = "/quorum?n=5&r=2&w=2&seed=7&do=12ms.crash.E~40ms.restart.E&at=17";
        let link = Link::parse(&format!("#{text}"));
        assert_eq!(link.pattern, "quorum");
        assert_eq!(link.param("r"), Some("2"));
        assert_eq!(link.acts, ["12ms.crash.E", "40ms.restart.E"]);
        assert_eq!(link.at.as_deref(), Some("17"));
        assert_eq!(link.to_string(), text);
    }

    #[test]
    fn view_state_does_not_affect_the_run() {
        let text =
            "/quorum?n=4&at=3&select=event.3&with=event.9&cut=3,4,3,3&clocks=1&embed=1&run=9-x";
        let link = Link::parse(text);
        assert_eq!(link.to_string(), text);
        assert_eq!(link.experiment().to_string(), "/quorum?n=4");
        assert!(link.same_experiment(&Link::parse("/quorum?n=4")));
        assert!(!link.same_experiment(&Link::parse("/quorum?n=4&skip=1")));
    }

    #[test]
    fn malformed_links_round_trip() {
        for text in
            ["", "/", "?", "#/q?&&=&x", "/q?a=%zz&b=%41%", "/ü?loss=5%&do=~~a%7Eb~", "%25 %2541"]
        {
            let link = Link::parse(text);
            assert_eq!(Link::parse(&link.to_string()), link, "{text}");
        }
        assert_eq!(Link::parse("q?loss=5%").to_string(), "/q?loss=5%");
    }

    #[test]
    fn a_parameter_is_set_in_place_and_reset() {
        let link = Link::parse("q?n=3&r=1").with_param("n", Some("4")).with_param("w", Some("2"));
        assert_eq!(link.to_string(), "/q?n=4&r=1&w=2");
        assert_eq!(link.with_param("n", None).to_string(), "/q?r=1&w=2");
    }
}
