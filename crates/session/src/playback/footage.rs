//! Plays a range of events without the page, so that an exported film has the page's pace.

use super::plan::{Goal, Way};
use super::viewed::Viewing;
use crate::Session;
use crate::draw::Room;

impl Session {
    /// Returns a session for each clip from the event `from` to the event `to`, and a resting one
    /// for each of the `pauses`, which are sorted events, and for each part. The first and the last
    /// rest too. `room` is that of the scene, if there is one.
    #[doc(hidden)]
    pub fn footage(
        &self,
        (from, to): (u32, u32),
        pauses: &[u32],
        room: Option<Room>,
    ) -> Vec<Session> {
        let mut start = self.clone().at_rest();
        start.live = None;
        start.guesses.clear();
        start = start.with_cursor(from);
        if from <= self.trace.opening {
            start = start.at_first_part();
        }
        let mut session = start.seen_as(Viewing { room, ..Viewing::default() });
        let mut all = vec![session.clone()];
        while session.cursor < to || session.has_another_part_here() {
            let pause = pauses.iter().find(|event| **event > session.cursor);
            let end = pause.map_or(to, |event| to.min(*event));
            session = session.filmed_until(end, &mut all).at_rest().paced();
            all.push(session.clone());
        }
        all
    }

    /// Plays to the next part, or else to the event `end`, and appends each clip to `all`.
    fn filmed_until(self, end: u32, all: &mut Vec<Session>) -> Session {
        if let Some(pending_parts) = self.pending_parts.checked_sub(1) {
            let next = self.clone().with_pending_parts(pending_parts).with_move_in_place(&self);
            all.push(next.clone());
            return next;
        }
        let way = self.coming_way();
        let is_whole = way.goal.is_some() && way.end <= end;
        let way = if is_whole {
            way
        } else {
            Way { end, goal: Some(Goal::default()), closing: None, ..way }
        };
        let mut session = self.playing_along(way.plan());
        all.push(session.clone());
        while session.cursor < way.end && session.playing {
            session = session.after_clip();
            all.push(session.clone());
        }
        session
    }
}
