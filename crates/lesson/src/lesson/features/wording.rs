//! [`Wording`]: a pattern's own text for steps, notes and messages.

use crate::{Caption, Lesson, Moment};
use sim::World;

/// Text that replaces the generic caption of a step, or the `Display` text of a note or a message.
pub struct Wording<L: Lesson> {
    /// Returns the caption of a step, or `None` for the generic caption.
    pub caption: fn(&Moment<'_, L>) -> Option<Caption>,
    /// Returns the sentence for a note, which may depend on the settings or the cluster's state.
    pub note_text: fn(&L, &World<L>, &L::Note) -> Caption,
    /// Returns the name of a message on the page, if it differs from its `Display` text. That text
    /// is the label in exports and in the model checker's paths, so it should not change.
    pub message_title: fn(&L, &World<L>, &L::Message) -> Option<String>,
}

impl<L: Lesson> Wording<L> {
    /// Generic captions, and the `Display` text of notes and messages. Each note is one value, so
    /// **Step** joins events only if their notes are equal.
    pub const DEFAULT: Self = Wording {
        caption: |_| None,
        note_text: |_, _, note| Caption::value(note),
        message_title: |_, _, _| None,
    };
}
