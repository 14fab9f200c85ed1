//! The reserved note that names the chapter or experiment from which a changed run came, such as
//! `note=chapter.2`. It is a note because the released `Link` cannot gain a field.

use super::Link;

/// A real note starts with an event number, so it cannot start with one of these.
const PREFIXES: [&str; 2] = ["chapter.", "experiment."];

fn is_origin(note: &str) -> bool {
    PREFIXES.iter().any(|prefix| note.starts_with(prefix))
}

impl Link {
    /// Returns the note that names the run's origin, as typed.
    #[doc(hidden)]
    pub fn origin(&self) -> Option<&str> {
        self.notes.iter().map(String::as_str).find(|note| is_origin(note))
    }

    /// Replaces the note that names the run's origin.
    #[doc(hidden)]
    pub fn with_origin(mut self, origin: Option<String>) -> Link {
        self.notes.retain(|note| !is_origin(note));
        self.notes.extend(origin);
        self
    }

    /// Returns the notes that do not name the run's origin.
    #[doc(hidden)]
    pub fn narrating_notes(&self) -> Vec<String> {
        self.notes.iter().filter(|note| !is_origin(note)).cloned().collect()
    }
}
