//! Link ⇄ text. Never fails, knows no pattern, and loses nothing that a person typed.
//!
//! ```text
//! #/quorum?n=5&r=2&w=2&seed=7&do=12ms.crash.E~40ms.restart.E&skip=2&at=17&run=24-kD93…
//!   pattern └─── parameters ──┘ └───── interventions ──────┘ └cue┘ └view┘ └── digest ──┘
//! ```
//!
//! An exercise has parts of its own ([`exercise`](crate::exercise)), and so has what somebody
//! writes beside a run: `note=17.Why+does+D+wait%3F`.
//!
//! What mail, chats and wikis do to a link is undone here (`link/pasted.rs`); what people write
//! otherwise than it is declared is understood by who knows the declarations.

pub mod choice;
pub mod complaint;
mod html;
pub mod intervention;
pub mod params;
mod parts;
mod pasted;
pub(crate) mod spelling;

pub use complaint::Complaint;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;

/// The longest link that is read, in bytes; what is percent-encoded counts as what it stands for.
pub const LENGTH_MAX: usize = 120 * 1_024;

/// The length of `text` as [`LENGTH_MAX`] has it.
pub fn length(text: &str) -> usize {
    let is_code = |three: &[u8]| three[0] == b'%' && three[1..].iter().all(u8::is_ascii_hexdigit);
    text.len() - 2 * text.as_bytes().windows(3).filter(|three| is_code(three)).count()
}

/// The parameter that stands for all of a link that is too long. Nobody declares it.
pub(crate) const TOO_LONG: &str = "…";

/// What an address says after `#`: the whole input of a run, and where one looks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Link {
    /// The pattern's name; empty for the home page.
    pub pattern: String,
    /// The exercise that the run belongs to, by its name.
    pub exercise: Option<String>,
    /// Parameters as typed, unknown ones included, in the order in which they were typed.
    pub params: Vec<(String, String)>,
    /// What an exercise does by itself: interventions as typed.
    pub given: Vec<String>,
    /// Interventions as typed, in order.
    pub acts: Vec<String>,
    /// Steps of the story's script that are left out, as typed.
    pub skips: Vec<String>,
    /// What solves the exercise, as typed.
    pub goal: Option<String>,
    /// What may be done to solve it, as typed.
    pub may: Option<String>,
    /// Its task, in somebody's own words.
    pub task: Option<String>,
    /// What somebody wrote beside the run: an event and a text, as typed.
    pub notes: Vec<String>,
    /// The event that is looked at, as typed.
    pub at: Option<String>,
    /// The node, message or event that is selected, as typed.
    pub select: Option<String>,
    /// The event that the selected one is compared with, as typed.
    pub with: Option<String>,
    /// The cut through the lanes, as typed.
    pub cut: Option<String>,
    /// Whether the diagram writes every event's logical clock beside it, as typed.
    pub clocks: Option<String>,
    /// Whether only the stage, the diagram and the transport are shown, as typed.
    pub embed: Option<String>,
    /// The digest of the run that was shared.
    pub run: Option<String>,
}

impl Link {
    /// The home page of `pattern` with every default.
    pub fn of(pattern: &str) -> Link {
        Link { pattern: pattern.to_string(), ..Link::default() }
    }

    /// Reads `text`: a link with or without `#/`, a whole address, or a sentence with one in it.
    pub fn parse(text: &str) -> Link {
        let size = length(text);
        let link = (size <= LENGTH_MAX).then(|| Link::read(text));
        // Written out, a link may be longer than it was typed, and that must be read again.
        let fits = |link: &Link| size < LENGTH_MAX / 4 || length(&link.address()) <= LENGTH_MAX;
        link.filter(fits).unwrap_or_else(|| Link::too_long(text))
    }

    fn read(text: &str) -> Link {
        let text = pasted::link_in(text);
        let (pattern, query) = text.split_once('?').unwrap_or((&text, ""));
        let mut link = Link::of(decode(pattern.trim_end_matches('/')).trim());
        for (name, value) in parts::parts(query) {
            let said = || Some(decode(value).trim().to_string());
            match parts::word(&name) {
                Some("exercise") => link.exercise = said(),
                Some("given") => link.given.extend(parts::acts(value)),
                Some("do") => link.acts.extend(parts::acts(value)),
                Some("skip") => link.skips.extend(parts::skips(value)),
                Some("goal") => link.goal = said(),
                Some("may") => link.may = said(),
                Some("task") => link.task = Some(prose(value)),
                Some("note") => link.notes.push(prose(value)),
                Some("at") => link.at = said(),
                Some("select") => link.select = said(),
                Some("with") => link.with = said(),
                Some("cut") => link.cut = said(),
                Some("clocks") => link.clocks = said(),
                Some("embed") => link.embed = said(),
                Some("run") => link.run = said(),
                _ => link.params.extend(said().map(|value| (name, value))),
            }
        }
        link
    }

    /// The pattern of a link that is too long, and its beginning as a parameter that nobody knows.
    fn too_long(text: &str) -> Link {
        let beginning: String = text.chars().take(200).collect();
        let pattern = Link::parse(&beginning).pattern;
        Link { params: vec![(TOO_LONG.to_string(), beginning)], ..Link::of(&pattern) }
    }

    /// What is typed for parameter `name`.
    pub fn param(&self, name: &str) -> Option<&str> {
        let typed = self.params.iter().rev().find(|(typed, _)| typed == name);
        typed.map(|(_, value)| value.as_str())
    }

    /// The same link with `name` set to `value`, or back to its default.
    pub fn with_param(mut self, name: &str, value: Option<&str>) -> Link {
        let place = self.params.iter().position(|(typed, _)| typed == name);
        self.params.retain(|(typed, _)| typed != name);
        if let Some(value) = value {
            let place = place.unwrap_or(self.params.len()).min(self.params.len());
            self.params.insert(place, (name.to_string(), value.to_string()));
        }
        self
    }

    /// The experiment alone: what determines the trace.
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

    /// Whether both ask for the same run.
    pub fn same_experiment(&self, other: &Link) -> bool {
        self.pattern == other.pattern
            && self.params == other.params
            && self.given == other.given
            && self.acts == other.acts
            && self.skips == other.skips
    }
}

impl fmt::Display for Link {
    /// `/quorum?n=3&do=…`, to be put after `#`; `/` for the home page. With a digest it is a link
    /// for others, written as [`Link::address`] does.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&if self.run.is_some() { self.address() } else { self.text("-_.,:%") })
    }
}

/// As its address.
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
    /// The link as it stands in an address, so that it survives mail, chats and Markdown: no `%`
    /// that encodes nothing, and a letter or digit at its end. They take other signs there for the
    /// end of the sentence: one digest in 32 ends with `_` or `-`.
    pub fn address(&self) -> String {
        let mut text = self.text("-_.,:");
        escape_last(&mut text, &['_', '-']);
        text
    }

    /// The text, in which the signs `also` stand for themselves.
    fn text(&self, also: &str) -> String {
        let mut parts: Vec<String> = Vec::new();
        let encoded = encode(&self.pattern, "-_.");
        if encoded.contains('%') {
            parts.push(pasted::EXACT.to_string());
        }
        // Between several words of a parameter stands a `~`, as between interventions.
        let also_between = format!("{also}~");
        parts.extend(self.exercise.iter().map(|name| format!("exercise={}", said(name, also))));
        for (name, value) in &self.params {
            parts.push(format!("{}={}", encode(name, "-_."), said(value, &also_between)));
        }
        for (name, acts) in [("given", &self.given), ("do", &self.acts)] {
            if acts.is_empty() {
                continue;
            }
            let all: Vec<String> = acts.iter().map(|act| encode(act, also)).collect();
            let mut all = all.join("~");
            // A `~` in a word is taken for one between interventions only where no other is.
            if all.contains('%') && !all.contains('~') && parts::acts(&all) != *acts {
                all.insert(0, '~');
            }
            parts.push(format!("{name}={all}"));
        }
        if !self.skips.is_empty() {
            let all: Vec<String> = self.skips.iter().map(|skip| encode(skip, also)).collect();
            parts.push(format!("skip={}", all.join("~")));
        }
        for (name, value) in [("goal", &self.goal), ("may", &self.may)] {
            parts.extend(value.iter().map(|it| format!("{name}={}", said(it, &also_between))));
        }
        let texts = self.notes.iter().map(|note| ("note", note));
        for (name, text) in self.task.iter().map(|task| ("task", task)).chain(texts) {
            parts.push(format!("{name}={}", spelled(text)));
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
                parts.push(format!("{name}={}", said(value, also)));
            }
        }
        let mut text = format!("/{encoded}");
        if !parts.is_empty() {
            text.push('?');
            text.push_str(&parts.join("&"));
        }
        // These would be taken for the end of a sentence.
        escape_last(&mut text, &['.', ',', ':']);
        text
    }
}

/// A text that somebody wrote: a `+` stands for a space.
fn prose(value: &str) -> String {
    decode(&value.replace('+', " ")).trim().to_string()
}

/// The same as it stands in a link.
fn spelled(text: &str) -> String {
    said(text.trim(), "-_.").replace("%20", "+")
}

/// A value, encoded. `=3D` would look as if a mail had written it.
fn said(value: &str, also: &str) -> String {
    let text = encode(value, also);
    if text.starts_with("3D") { format!("%33{}", &text[1..]) } else { text }
}

/// Percent-encodes the last character if it is one of `signs`.
fn escape_last(text: &mut String, signs: &[char]) {
    if let Some(last) = text.chars().next_back().filter(|last| signs.contains(last)) {
        text.pop();
        text.push_str(&format!("%{:02X}", u32::from(last)));
    }
}

/// Percent-encodes everything but ASCII letters, digits and `also`. A `%` in `also` stays as it
/// is unless two hexadecimal digits follow, so that `5%` reads well and nothing is ambiguous.
pub fn encode(text: &str, also: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for (at, c) in text.char_indices() {
        let escape = c == '%' && hex_pair(text.as_bytes(), at + 1).is_some();
        if !escape && (c.is_ascii_alphanumeric() || also.contains(c)) {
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
    fn a_link_reads_and_writes() {
        let text = "/quorum?n=5&r=2&w=2&seed=7&do=12ms.crash.E~40ms.restart.E&at=17";
        let link = Link::parse(&format!("#{text}"));
        assert_eq!(link.pattern, "quorum");
        assert_eq!(link.param("r"), Some("2"));
        assert_eq!(link.acts, ["12ms.crash.E", "40ms.restart.E"]);
        assert_eq!(link.at.as_deref(), Some("17"));
        assert_eq!(link.to_string(), text);
    }

    #[test]
    fn the_view_half_changes_no_run() {
        let text =
            "/quorum?n=4&at=3&select=event.3&with=event.9&cut=3,4,3,3&clocks=1&embed=1&run=9-x";
        let link = Link::parse(text);
        assert_eq!(link.to_string(), text);
        assert_eq!(link.experiment().to_string(), "/quorum?n=4");
        assert!(link.same_experiment(&Link::parse("/quorum?n=4")));
        assert!(!link.same_experiment(&Link::parse("/quorum?n=4&skip=1")));
    }

    #[test]
    fn whatever_is_typed_comes_back() {
        for text in
            ["", "/", "?", "#/q?&&=&x", "/q?a=%zz&b=%41%", "/ü?loss=5%&do=~~a%7Eb~", "%25 %2541"]
        {
            let link = Link::parse(text);
            assert_eq!(Link::parse(&link.to_string()), link, "{text}");
        }
        assert_eq!(Link::parse("q?loss=5%").to_string(), "/q?loss=5%");
    }

    #[test]
    fn a_parameter_is_set_in_place_and_taken_back() {
        let link = Link::parse("q?n=3&r=1").with_param("n", Some("4")).with_param("w", Some("2"));
        assert_eq!(link.to_string(), "/q?n=4&r=1&w=2");
        assert_eq!(link.with_param("n", None).to_string(), "/q?r=1&w=2");
    }
}
