//! Handles the jumps of the playhead, and keeps the link's `at=` in step with it.

use super::on_demand::later;
use crate::{Move, Session};
use course::catalog::Catalog;
use lesson::link::Link;

impl Session {
    pub(super) fn moved(self, catalog: &Catalog, to: Move) -> Session {
        if let Some(next) = self.live().and_then(|_| (later().moved_live)(&self, catalog, to)) {
            return next;
        }
        let (cursor, last) = (self.cursor(), self.trace.last());
        match to {
            Move::To(event) => self.at_event(event),
            Move::By(by) => self.at_event(cursor.saturating_add_signed(by)),
            Move::Part(by) => self.at_adjacent_part(catalog, by),
            Move::Home => self.seek(0),
            Move::End => self.seek(last),
        }
    }

    pub(super) fn link_of_move(&self, to: Move) -> Option<Link> {
        if let Move::Part(by) = to { self.story().part_elsewhere(by) } else { None }
    }

    /// Stays before a part that continues a further run, as a link to this event does. The reader
    /// would otherwise skip the beginning of that run.
    pub(super) fn at_event(self, event: u32) -> Session {
        let next = self.seek(event);
        match next.story().sequels_at(next.cursor()) {
            0 => next,
            sequels => next.with_pending_parts(sequels),
        }
    }

    fn at_adjacent_part(self, catalog: &Catalog, by: i32) -> Session {
        if by > 0 && self.story().is_part_still_moving() {
            return self.settled();
        }
        if let Some(link) = self.story().part_elsewhere(by) {
            return self.opened(catalog, link);
        }
        let (cursor, pending) = (self.cursor(), self.playhead.pending_parts());
        let adjacent = self.story().adjacent_part(by);
        match by {
            // Several parts can share one event, and are then shown without moving the cursor.
            1.. if pending > 0 => self.with_pending_parts(pending - 1),
            ..0 if pending + 1 < self.story().parts_at(cursor) => {
                self.with_pending_parts(pending + 1)
            }
            // At either end of the run, seeking would start over with the parts of that event.
            1.. if cursor == self.trace.last() => self.seek(cursor),
            ..0 if cursor == 0 => self.seek(0).at_first_part(),
            1.. => self.seek(adjacent).at_first_part(),
            ..=0 => self.seek(adjacent),
        }
    }

    pub(super) fn seek(self, cursor: u32) -> Session {
        self.playing_if(false).with_cursor(cursor)
    }

    pub(crate) fn playing_if(mut self, is_playing: bool) -> Session {
        self.transport.set_playing(is_playing);
        self
    }

    pub(crate) fn with_cursor(mut self, cursor: u32) -> Session {
        self.playhead.move_to(cursor.min(self.trace.last()));
        self.link.cursor_event =
            (self.cursor() != self.teaching().opening()).then(|| self.cursor().to_string());
        self.report.withdraw("at");
        let time = self.trace.record(self.cursor()).time;
        self.with_clock(time)
    }

    /// Shows the part that has `pending_parts` more parts after it at the current event.
    pub(crate) fn with_pending_parts(self, pending_parts: usize) -> Session {
        let (cursor, mut playhead) = (self.cursor(), self.playhead.clone());
        playhead.place_at(cursor, pending_parts);
        let mut next = Session { playhead, ..self.with_cursor(cursor) };
        if pending_parts > 0 {
            next.link.cursor_event =
                Some(format!("{cursor}.{}", next.story().parts_at(cursor) - pending_parts));
        }
        next
    }

    /// Shows the first of the parts at the current event.
    pub(crate) fn at_first_part(self) -> Session {
        let pending_parts = self.story().parts_at(self.cursor()).saturating_sub(1);
        self.with_pending_parts(pending_parts)
    }

    /// Goes to the event of the part with this index.
    pub(super) fn at_part(self, index: usize) -> Session {
        let Some(event) = self.trace.parts[index].trigger_event else { return self };
        let later = self.trace.parts[index + 1..]
            .iter()
            .filter(|it| it.trigger_event == Some(event))
            .count();
        let pending_parts = if self.place().is_in_chapter() { later } else { 0 };
        self.with_cursor(event).with_pending_parts(pending_parts)
    }

    pub(crate) fn played_to(mut self, next: u32) -> Session {
        self = self.with_cursor(next).at_first_part();
        if self.cursor() == self.trace.last()
            || self.follows_story() && self.story().stops_at(self.cursor())
            || self.story().has_stopping_note(self.cursor())
        {
            self.transport.set_playing(false);
        }
        self
    }
}
