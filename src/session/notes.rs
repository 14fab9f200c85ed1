//! What somebody wrote beside a run, for those who get the link: `note=17.Why+does+D+wait%3F`.
//!
//! A note stands at an event, and playing stops there; `note=17-.…` lets the run go on.

use super::Session;
use crate::link::Complaint;

/// So many notes are shown of a link.
pub const NOTES_MAX: usize = 20;
/// So many characters are shown of a note.
pub const LETTERS_MAX: usize = 280;

/// A note.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The event at which it stands.
    pub at: u32,
    /// What it says.
    pub text: String,
    /// Whether playing stops there.
    pub stops: bool,
}

impl Note {
    /// Reads what a link says; `None` when that names no event or says nothing.
    fn read(typed: &str) -> Option<Note> {
        let (event, text) = typed.split_once('.')?;
        let (event, stops) = match event.strip_suffix('-') {
            Some(event) => (event, false),
            None => (event, true),
        };
        let (at, text) = (event.trim().parse().ok()?, text.trim());
        (!text.is_empty()).then(|| Note { at, text: text.to_string(), stops })
    }

    /// The same as a link says it; of a text that is too long the beginning.
    pub fn typed(&self) -> String {
        let text: String = self.text.chars().take(LETTERS_MAX).collect();
        format!("{}{}.{}", self.at, if self.stops { "" } else { "-" }, text.trim())
    }
}

/// What `typed` can be used of, and what is wrong with the rest.
pub(super) fn read(typed: &[String], last: u32) -> (Vec<Note>, Vec<Complaint>) {
    let (mut notes, mut complaints) = (Vec::new(), Vec::new());
    for (place, text) in typed.iter().enumerate() {
        let why = match Note::read(text) {
            None => "a note says its event and a text, as in note=17.Why?".to_string(),
            Some(note) if note.at > last => format!("the last event is {last}"),
            Some(_) if place >= NOTES_MAX => format!("a link may have {NOTES_MAX} notes"),
            Some(note) if note.text.chars().count() > LETTERS_MAX => {
                notes.push(Note { text: note.text.chars().take(LETTERS_MAX).collect(), ..note });
                format!("a note may have {LETTERS_MAX} characters; the rest is left out")
            }
            Some(note) => {
                notes.push(note);
                continue;
            }
        };
        complaints.push(Complaint::new(&format!("note={text}"), &why));
    }
    crate::lesson::sort_by_key(&mut notes, |note| note.at);
    (notes, complaints)
}

impl Session {
    /// What is written beside the run, in order of events.
    pub fn notes(&self) -> &[Note] {
        &self.notes
    }

    /// Whether playing stops at this event because of a note.
    pub(super) fn has_note(&self, at: u32) -> bool {
        self.notes.iter().any(|note| note.at == at && note.stops)
    }

    /// What is written at the moment that is looked at: the latest notes, until the story tells
    /// something after them.
    pub fn notes_now(&self) -> &[Note] {
        let come = self.notes.partition_point(|note| note.at <= self.cursor);
        let Some(last) = self.notes[..come].last() else { return &[] };
        let told = self.beat_now().and_then(|part| part.at).filter(|_| self.follows());
        if told.is_some_and(|at| at > last.at) {
            return &[];
        }
        let first = self.notes.partition_point(|note| note.at < last.at);
        &self.notes[first..come]
    }

    /// With these notes in place of those there are.
    pub(super) fn noted(mut self, notes: &[Note]) -> Session {
        self.link.notes = notes.iter().take(NOTES_MAX).map(Note::typed).collect();
        self.notes = read(&self.link.notes, self.trace.last()).0;
        self
    }
}
