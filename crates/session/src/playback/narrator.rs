//! Decides which text speaks, so that only one does: a part's text once its picture has settled,
//! the event's sentence between two parts, and neither while a way plays. Also offers **Replay**.

use super::clip::Kind;
use crate::run::trace::Announcement;
use crate::tour::Page;
use crate::{Action, Session};

/// Beyond this many words, a subtitle has only one report of each kind.
const REPEATS_MAX_WORDS: usize = 30;

/// The text that goes with the picture.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Narrator {
    /// The text of the story's part.
    Part,
    /// The sentence of the current event.
    Step,
    /// Only the coming part's title.
    Title,
}

impl Session {
    /// Returns the text that goes with the picture.
    #[doc(hidden)]
    pub fn narrator(&self) -> Narrator {
        if !self.follows() {
            Narrator::Step
        } else if self.playing || self.is_settling() {
            Narrator::Title
        } else if self.is_between_parts() || self.coming_stop().is_some() {
            Narrator::Step
        } else {
            Narrator::Part
        }
    }

    /// Whether the part on `page` is still to be told.
    #[doc(hidden)]
    pub fn is_heading_for(&self, page: &Page) -> bool {
        let event = page.parts.first().and_then(|part| part.at);
        event > Some(self.cursor) || event == Some(self.cursor) && self.is_settling()
    }

    /// Whether playback has reached a part whose picture is still moving.
    #[doc(hidden)]
    pub fn is_settling(&self) -> bool {
        let is_moving = self.clip().is_some() && !self.playing && !self.is_reading();
        is_moving && self.follows() && self.has_text_at(self.cursor)
    }

    /// Whether the picture of `event` has been shown, so that a text may tell its result.
    pub(crate) fn has_shown(&self, event: u32) -> bool {
        match self.clip().filter(|_| self.is_settling()) {
            Some(clip) => event <= clip.from,
            None => event <= self.cursor,
        }
    }

    /// Whether the story or a teacher has something to say at `event`.
    pub(super) fn has_text_at(&self, event: u32) -> bool {
        if self.follows() { self.stops_at(event) } else { self.has_stopping_note(event) }
    }

    pub(crate) fn is_between_parts(&self) -> bool {
        if !self.follows() || self.has_text_at(self.cursor) {
            return false;
        }
        if self.place.is_in_chapter() {
            return true;
        }
        // Other stories have an introduction before their first part, and a result at their end.
        match self.beat_now() {
            Some(_) => self.cursor < self.trace.last(),
            None => self.cursor > self.intro().max(self.setup()),
        }
    }

    /// Returns the nodes' reports during this event, and the number of those that a subtitle has no
    /// room for. They give away the event's outcome, so if several parts share it, they are hidden
    /// until the last one, as in the scene.
    #[doc(hidden)]
    pub fn reports(&self) -> (Vec<&Announcement>, usize) {
        let mut shown: Vec<&Announcement> = Vec::new();
        if self.has_another_part_here() {
            return (shown, 0);
        }
        let record = self.trace.record(self.cursor);
        let mut words = record.text.split(' ').count();
        for note in &record.notes {
            let with_note = words + note.text.split(' ').count();
            if with_note <= REPEATS_MAX_WORDS || shown.iter().all(|it| it.fact != note.fact) {
                shown.push(note);
                words = with_note;
            }
        }
        let omitted = record.notes.len() - shown.len();
        (shown, omitted)
    }

    /// Returns the label to show while playback fast-forwards.
    #[doc(hidden)]
    pub fn fast_forward_label(&self) -> Option<String> {
        Some(match self.fast_forward_summary()? {
            Some(summary) => format!("Fast forward: {summary}"),
            None => "Fast forward to the next part".to_string(),
        })
    }

    /// Whether playback is fast-forwarding.
    #[doc(hidden)]
    pub fn is_fast_forwarding(&self) -> bool {
        self.fast_forward_summary().is_some()
    }

    /// During a fast-forward, returns the story's clause about it, which may be missing.
    fn fast_forward_summary(&self) -> Option<Option<&'static str>> {
        if !self.pacing.is_on {
            return Some(self.fast_forward()?.summary);
        }
        match self.clip()?.kind {
            Kind::FastForward(summary) => Some(summary),
            _ => None,
        }
    }

    /// Returns the actions that play the way to the current part again, if it has one.
    #[doc(hidden)]
    pub fn replay_actions(&self) -> Option<[Action; 2]> {
        let part = self.beat_now().filter(|part| part.at == Some(self.cursor))?;
        if self.narrator() != Narrator::Part || self.is_at_start() {
            return None;
        }
        let back = match self.place.further_run().filter(|run| run.part == part.place as usize) {
            Some(run) if run.start < self.cursor => Action::Go(run.start),
            _ if self.part_elsewhere(&Action::Beat(-1)).is_some() => return None,
            _ => Action::Beat(-1),
        };
        Some([back, Action::Onward])
    }
}
