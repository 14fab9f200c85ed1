//! The reason for which the guide opened a run, such as a glossary term.
//!
//! `note=why.cap-theorem.22` names the reason, and the event that shows it. The reason replaces the
//! story, so the run opens at event 0, and playback stops at that event. A teacher's note starts
//! with an event number, so the two cannot clash.

const PREFIX: &str = "why.";

/// A reference to an entry of the guide that a run demonstrates.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct GuideReference<'l> {
    /// The id of the entry.
    pub id: &'l str,
    /// The event that shows it.
    pub event: u32,
}

impl GuideReference<'_> {
    /// Parses a value of `note=`.
    pub(crate) fn parse(typed: &str) -> Option<GuideReference<'_>> {
        let (id, event) = typed.strip_prefix(PREFIX)?.split_once('.')?;
        Some(GuideReference { id, event: event.parse().ok()? })
    }

    /// Formats the reason as a value of `note=`.
    pub fn to_note_value(self) -> String {
        format!("{PREFIX}{}.{}", self.id, self.event)
    }
}
