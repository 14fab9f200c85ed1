//! The notes that a teacher attaches to a run's events (`note=` in a link): their syntax, the
//! limits on their number and length, the warnings about invalid ones, and how long each stays on
//! screen.
//!
//! For example, `note=17.Why+does+D+wait%3F` attaches a question to event 17.
//!
//! Playback stops at a note's event, unless a `-` follows the event number: `note=17-.…`. The value
//! `note=no-story` is reserved and is not a note. It hides the pattern's built-in story, so that
//! the notes are the only narration. `opening/reason.rs` and `measure/found_run.rs` read the
//! other reserved values, and `Link::origin` holds the one that names a chapter or an experiment.

use crate::{GuideReference, StoryView};
use lesson::link::Complaint;

/// Maximum number of notes in a link.
pub const NOTES_MAX: usize = 20;
/// Maximum number of characters in a note.
pub const NOTE_CHARS_MAX: usize = 280;

/// The value of `note=` that hides the story. A real note starts with an event number, so this
/// value cannot clash with a note in an existing link.
pub(crate) const NO_STORY: &str = "no-story";

/// Whether this value of `note=` is reserved. Each reserved value hides the story.
pub(crate) fn is_reserved(typed: &str) -> bool {
    typed == NO_STORY || GuideReference::parse(typed).is_some()
}

/// An annotation on an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The event that it is attached to.
    pub event: u32,
    /// Its text.
    pub text: String,
    /// Whether playback stops at its event.
    pub stops_playback: bool,
}

impl Note {
    /// Parses a note from a link. Returns `None` if the event or the text is missing.
    pub(crate) fn parse(typed: &str) -> Option<Note> {
        let (event, text) = typed.split_once('.')?;
        let (event, stops_playback) = match event.strip_suffix('-') {
            Some(event) => (event, false),
            None => (event, true),
        };
        let (at, text) = (event.trim().parse().ok()?, text.trim());
        (!text.is_empty()).then(|| Note { event: at, text: text.to_string(), stops_playback })
    }

    /// Formats the note for a link, truncating a text that is too long.
    pub fn to_link_text(&self) -> String {
        let text: String = self.text.chars().take(NOTE_CHARS_MAX).collect();
        format!("{}{}.{}", self.event, if self.stops_playback { "" } else { "-" }, text.trim())
    }
}

/// Parses the `note=` values of a link, for a run whose last event is `last`. Returns the usable
/// notes in event order, and complaints about those that were dropped or truncated.
pub(crate) fn parse(typed: &[String], last: u32) -> (Vec<Note>, Vec<Complaint>) {
    let (mut notes, mut complaints) = (Vec::new(), Vec::new());
    let is_note =
        |text: &&String| !is_reserved(text) && !text.starts_with(fault_search::FINDING_NOTE_PREFIX);
    for (index, text) in typed.iter().filter(is_note).enumerate() {
        let why = match Note::parse(text) {
            None => "a note needs an event number and a text, as in note=17.Why?".to_string(),
            Some(note) if note.event > last => format!("the last event is {last}"),
            Some(_) if index >= NOTES_MAX => format!("a link can have at most {NOTES_MAX} notes"),
            Some(note) if note.text.chars().count() > NOTE_CHARS_MAX => {
                notes.push(Note { text: note.text.chars().take(NOTE_CHARS_MAX).collect(), ..note });
                format!("a note can have at most {NOTE_CHARS_MAX} characters; the rest is left out")
            }
            Some(note) => {
                notes.push(note);
                continue;
            }
        };
        complaints.push(Complaint::new(&format!("note={text}"), &why));
    }
    lesson::sort_by_key(&mut notes, |note| note.event);
    (notes, complaints)
}

impl<'s> StoryView<'s> {
    /// Whether the link hides the pattern's story, so that its notes are the only narration.
    pub fn hides_story(self) -> bool {
        self.link().notes.iter().any(|text| is_reserved(text))
    }

    /// Returns the first note after the current event.
    pub fn next_note(self) -> Option<&'s Note> {
        self.reading().notes().iter().find(|note| note.event > self.cursor())
    }

    /// Whether a note or the reason stops playback at this event.
    pub(crate) fn has_stopping_note(self, at: u32) -> bool {
        self.reading().notes().iter().any(|note| note.event == at && note.stops_playback)
            || self.guide_reference().is_some_and(|reason| reason.event == at)
    }

    /// Returns the notes to show now: those of the latest annotated event up to the cursor. Returns
    /// none if the story has since moved on to a new part.
    pub fn current_notes(self) -> &'s [Note] {
        let reached = self.reading().notes().partition_point(|note| note.event <= self.cursor());
        let Some(last) = self.reading().notes()[..reached].last() else { return &[] };
        let part_event =
            self.part_now().and_then(|part| part.trigger_event).filter(|_| self.follows_story());
        if part_event.is_some_and(|at| at > last.event) {
            return &[];
        }
        let first = self.reading().notes().partition_point(|note| note.event < last.event);
        &self.reading().notes()[first..reached]
    }

    /// Returns the reason in the link. Its event is limited to the last one of the run.
    pub fn guide_reference(self) -> Option<GuideReference<'s>> {
        let reason = self.link().notes.iter().find_map(|typed| GuideReference::parse(typed))?;
        Some(GuideReference { event: reason.event.min(self.trace().last()), ..reason })
    }
}
