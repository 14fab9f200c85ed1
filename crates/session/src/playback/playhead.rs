//! [`Playhead`]: the reader's position in a run, and how much of the run they have seen.

/// The current event, and the story part that is shown at it.
#[derive(Clone, Default, PartialEq)]
pub struct Playhead {
    cursor: u32,
    previous: u32,
    furthest_seen: u32,
    pending_parts: usize,
    is_paused_midway: bool,
    /// The event at which a link without a chapter has opened as one.
    entered_at: Option<u32>,
    /// The index of a written part that a change has removed, and the event that the reader was
    /// taken to in its place.
    awaited_part: Option<(usize, u32)>,
}

impl Playhead {
    /// Returns the current event.
    pub fn cursor(&self) -> u32 {
        self.cursor
    }

    /// Whether another story part at the current event has yet to be shown.
    pub fn has_pending_part(&self) -> bool {
        self.pending_parts > 0
    }

    /// Returns the number of those parts.
    pub(crate) fn pending_parts(&self) -> usize {
        self.pending_parts
    }

    /// Returns the event from which the cursor came.
    pub(crate) fn previous(&self) -> u32 {
        self.previous
    }

    pub(crate) fn furthest_seen(&self) -> u32 {
        self.furthest_seen
    }

    /// Whether the reader rests between two stops, and has not moved since.
    pub(crate) fn is_paused_midway(&self) -> bool {
        self.is_paused_midway
    }

    /// Whether the reader is still where a link was retold as a chapter, which is no progress.
    pub(crate) fn is_where_retold(&self) -> bool {
        self.entered_at == Some(self.cursor)
    }

    /// Returns the written part at which the reader was until a change removed it, unless they
    /// have moved since.
    pub(crate) fn awaited_part(&self) -> Option<usize> {
        self.awaited_part.filter(|(_, event)| *event == self.cursor).map(|(part, _)| part)
    }

    /// Moves to the last part at `event`, which then counts as seen.
    pub(crate) fn move_to(&mut self, event: u32) {
        self.follow_clock(event);
        self.place_at(event, 0);
    }

    /// Moves to `event` of a live run, in which the clock decides what has been seen.
    pub(crate) fn follow_clock(&mut self, event: u32) {
        (self.previous, self.cursor) = (self.cursor, event);
    }

    /// Like [`move_to`](Self::move_to), but holds back some parts, and keeps the previous event.
    pub(crate) fn place_at(&mut self, event: u32, pending_parts: usize) {
        (self.cursor, self.pending_parts, self.is_paused_midway) = (event, pending_parts, false);
        self.reveal(event);
    }

    /// Rests at `event` as if the run had opened there, without counting it as seen.
    pub(crate) fn restart_at(&mut self, event: u32) {
        (self.previous, self.cursor) = (event, event);
        (self.pending_parts, self.is_paused_midway) = (0, false);
    }

    /// Counts the events up to `event` as seen.
    pub(crate) fn reveal(&mut self, event: u32) {
        self.furthest_seen = self.furthest_seen.max(event);
    }

    /// Counts exactly the events up to `event` as seen.
    pub(crate) fn reveal_only(&mut self, event: u32) {
        self.furthest_seen = event;
    }

    pub(crate) fn set_paused_midway(&mut self, is_paused_midway: bool) {
        self.is_paused_midway = is_paused_midway;
    }

    pub(crate) fn mark_as_retold(&mut self) {
        self.entered_at = Some(self.cursor);
    }

    /// Remembers the written `part` in whose place the current event is shown.
    pub(crate) fn await_part(&mut self, part: Option<usize>) {
        self.awaited_part = part.map(|part| (part, self.cursor));
    }
}
