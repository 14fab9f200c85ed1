//! Edits the notes that a teacher attaches to a run's events. A note can be added, moved, removed
//! and restored. One that is too long gets a warning. By default, playback stops at a new note. The
//! limits on notes are in `crates/session/src/teaching/notes.rs`.
//!
//! A note stays at the same moment when the author changes the run. Event numbers shift, so the
//! note finds its event again by the event's time and caption.

use super::Draft;
use crate::Session;
use crate::teaching::notes::{NO_STORY, NOTE_CHARS_MAX, NOTES_MAX, Note};
use lesson::run::Trace;
use serde::{Deserialize, Serialize};
use sim::Time;
use sim::sorted::sort_by_key;

/// A note that is being edited.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct DraftNote {
    /// The identity of the note within its draft.
    pub id: u32,
    /// The text, as the author entered it.
    pub text: String,
    /// Whether playback stops at its event.
    pub stops: bool,
    anchor: Anchor,
}

/// The event to which a note is attached. If the run changes, the time and caption identify the
/// event again.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
struct Anchor {
    event: u32,
    /// The digest of the run up to the event.
    chain: u64,
    time_us: u64,
    text: String,
}

impl Anchor {
    fn new(trace: &Trace, event: u32) -> Anchor {
        let event = event.min(trace.last());
        let record = trace.record(event);
        Anchor {
            event,
            chain: record.running_digest,
            time_us: record.time.0,
            text: record.text.clone(),
        }
    }
}

impl DraftNote {
    /// Returns the note's event in `trace`. If the run is unchanged up to the note's original
    /// event, returns that event. Otherwise, looks for an event with the same time and caption. If
    /// there is none, returns the last event at or before that time.
    pub fn event(&self, trace: &Trace) -> u32 {
        let Anchor { event, chain, time_us, text } = &self.anchor;
        if *event <= trace.last() && trace.record(*event).running_digest == *chain {
            return *event;
        }
        let last = trace.event_at(Time(*time_us));
        let mut simultaneous =
            (0..=last).rev().take_while(|at| trace.record(*at).time.0 == *time_us);
        simultaneous.find(|at| trace.record(*at).text == *text).unwrap_or(last)
    }

    /// Moves the note to the current event.
    pub fn move_to(&mut self, session: &Session) {
        self.anchor = Anchor::new(&session.trace, session.cursor());
    }

    /// Returns a sentence that says why a link cannot hold the note, if it cannot.
    pub fn problem(&self) -> Option<String> {
        let count = self.text.trim().chars().count();
        (count > NOTE_CHARS_MAX).then(|| {
            format!("A note may have {NOTE_CHARS_MAX} characters, and this one has {count}.")
        })
    }
}

/// Reads the notes in the link of `session`, including those that exceed a limit.
pub(super) fn read(session: &Session) -> Vec<DraftNote> {
    let notes = session.link.notes.iter().filter_map(|value| Note::parse(value));
    let draft = |(id, Note { event, text, stops_playback: stops })| DraftNote {
        id,
        text,
        stops,
        anchor: Anchor::new(&session.trace, event),
    };
    (0..).zip(notes).map(draft).collect()
}

impl Draft {
    /// Returns the notes in the order of their events in `trace`.
    pub fn notes(&self, trace: &Trace) -> Vec<&DraftNote> {
        let mut notes: Vec<&DraftNote> = self.notes.iter().collect();
        sort_by_key(&mut notes, |note| (note.event(trace), note.anchor.time_us, note.id));
        notes
    }

    /// Returns the note with this id, for editing.
    pub fn note_mut(&mut self, id: u32) -> Option<&mut DraftNote> {
        self.notes.iter_mut().find(|note| note.id == id)
    }

    /// Whether the draft has as many notes as a link can hold.
    pub fn is_full(&self) -> bool {
        self.notes.len() >= NOTES_MAX
    }

    /// Adds [`Draft::new_note`] as a note at the current event. Does nothing if the text is blank
    /// or the draft is full.
    pub fn add_note(&mut self, session: &Session) {
        if self.is_full() || self.new_note.trim().is_empty() {
            return;
        }
        let ids = self.notes.iter().chain(&self.removed).map(|note| note.id + 1);
        self.notes.push(DraftNote {
            id: ids.max().unwrap_or(0),
            text: std::mem::take(&mut self.new_note),
            stops: true,
            anchor: Anchor::new(&session.trace, session.cursor()),
        });
    }

    /// Removes a note, which [`Draft::restore_note`] can bring back.
    pub fn remove_note(&mut self, id: u32) {
        if let Some(at) = self.notes.iter().position(|note| note.id == id) {
            self.removed = Some(self.notes.remove(at));
        }
    }

    /// Whether there is a removed note to restore.
    pub fn has_removed_note(&self) -> bool {
        self.removed.is_some()
    }

    /// Restores the note that was removed last.
    pub fn restore_note(&mut self) {
        self.notes.extend(self.removed.take());
    }

    /// Returns the notes that have a text, at their events in `trace`.
    pub(super) fn placed_notes(&self, trace: &Trace) -> Vec<Note> {
        let written = self.notes(trace).into_iter().filter(|note| !note.text.trim().is_empty());
        let to_note = |note: &DraftNote| Note {
            event: note.event(trace),
            text: note.text.trim().to_string(),
            stops_playback: note.stops,
        };
        written.map(to_note).collect()
    }

    /// Returns the `note=` values for a link to the run `trace`, including the marker that hides
    /// the story if the draft hides it.
    pub(super) fn note_parts(&self, trace: &Trace) -> Vec<String> {
        let marker = self.hides_story.then(|| NO_STORY.to_string());
        marker.into_iter().chain(self.placed_notes(trace).iter().map(Note::to_link_text)).collect()
    }
}
