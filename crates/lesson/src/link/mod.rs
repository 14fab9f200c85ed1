//! `Link`, the URL fragment that holds the whole input of a run, and its maximum length. Some parts
//! of a link determine the run, while others, such as the cursor, only affect the view.
//!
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
//! A link to an exercise has further parts, such as `exercise=` and `goal=`. A
//! link can also hold notes: `note=17.Why+does+D+wait%3F` attaches a question to event 17.
//!
//! Mail, chat and wiki software often damages links, and `pasted.rs` repairs them during parsing.
//! Parsing does not correct misspelled settings or interventions. Those are interpreted later, once
//! the pattern's declarations are known.

pub(crate) mod node_info;
pub mod choice;
pub mod complaint;
mod format;
mod html_entities;
pub mod intervention;
mod origin;
pub mod params;
mod parse;
pub mod pasted;
mod percent_encoding;
pub mod spelling;
mod split;

pub use complaint::Complaint;
pub use origin::OriginNote;
pub use percent_encoding::{decode, encode};

use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// Maximum length of a link, in bytes. A percent-encoded byte such as `%20` counts as one byte.
pub const LENGTH_MAX: usize = 120 * 1_024;

/// Returns the length of `text` as [`LENGTH_MAX`] counts it.
pub fn length(text: &str) -> usize {
    let is_escape = |three: &[u8]| three[0] == b'%' && three[1..].iter().all(u8::is_ascii_hexdigit);
    text.len() - 2 * text.as_bytes().windows(3).filter(|three| is_escape(three)).count()
}

/// The name of a placeholder parameter that marks a link as too long. Its value is the start of the
/// link. No pattern declares this parameter, so the user sees a complaint.
pub const TOO_LONG_PARAM: &str = "…";

/// The name of the part with the page's open tab. Only the page reads it, and parsing skips it.
pub const TAB_PARAM: &str = "tab";

/// The name of the part with the settings before the latest change. It is skipped like
/// [`TAB_PARAM`].
pub const PREVIOUS_SETTINGS_PARAM: &str = "was";

/// The name of the part that stands for a chapter's run. A session replaces it by that run.
pub const CHAPTER_PARAM: &str = "chapter";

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
    pub given_interventions: Vec<String>,
    /// The user's own interventions (`do=`), in order and as typed.
    pub interventions: Vec<String>,
    /// The lines of the story's script to skip, as typed.
    pub skipped_lines: Vec<String>,
    /// The exercise's goals, as typed.
    pub goal: Option<String>,
    /// The exercise's budget, which limits the interventions that a solution may use, as typed.
    pub budget: Option<String>,
    /// The task text of a custom exercise.
    pub task: Option<String>,
    /// Annotations of the run, each an event and a text, as typed.
    pub notes: Vec<String>,
    /// The chapter or experiment from which a changed run came. It is also written as `note=`.
    pub origin: Option<OriginNote>,
    /// The event at the cursor, as typed.
    pub cursor_event: Option<String>,
    /// The node, message or event that is selected, as typed.
    pub select: Option<String>,
    /// The node or event that the selection is compared with, as typed.
    pub with: Option<String>,
    /// A cut through the space-time diagram, given as the last included event of each node, as
    /// typed.
    pub diagram_cut: Option<String>,
    /// Whether the diagram shows each event's vector clock, as typed.
    pub show_clocks: Option<String>,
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
    pub fn run_inputs(&self) -> Link {
        Link {
            pattern: self.pattern.clone(),
            params: self.params.clone(),
            given_interventions: self.given_interventions.clone(),
            interventions: self.interventions.clone(),
            skipped_lines: self.skipped_lines.clone(),
            ..Link::default()
        }
    }

    /// Whether both links describe the same run.
    pub fn same_run(&self, other: &Link) -> bool {
        self.pattern == other.pattern
            && self.params == other.params
            && self.given_interventions == other.given_interventions
            && self.interventions == other.interventions
            && self.skipped_lines == other.skipped_lines
    }

    /// Whether both links describe the same run, whatever the order of their parameters.
    pub fn same_run_in_any_order(&self, other: &Link) -> bool {
        self.params.len() == other.params.len()
            && self.params.iter().all(|param| other.params.contains(param))
            && Link { params: other.params.clone(), ..self.run_inputs() }.same_run(other)
    }
}

/// Serializes the link in its URL-safe form.
impl Serialize for Link {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(&self.to_url_safe())
    }
}

impl<'de> Deserialize<'de> for Link {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Link, D::Error> {
        String::deserialize(from).map(|text| Link::parse(&text))
    }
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
        assert_eq!(link.interventions, ["12ms.crash.E", "40ms.restart.E"]);
        assert_eq!(link.cursor_event.as_deref(), Some("17"));
        assert_eq!(link.to_string(), text);
    }

    #[test]
    fn view_state_does_not_affect_the_run() {
        let text =
            "/quorum?n=4&at=3&select=event.3&with=event.9&cut=3,4,3,3&clocks=1&embed=1&run=9-x";
        let link = Link::parse(text);
        assert_eq!(link.to_string(), text);
        assert_eq!(link.run_inputs().to_string(), "/quorum?n=4");
        assert!(link.same_run(&Link::parse("/quorum?n=4")));
        assert!(!link.same_run(&Link::parse("/quorum?n=4&skip=1")));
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
