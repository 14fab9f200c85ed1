//! Groups the events of a way into passages. A passage is the first step of a kind, the like steps
//! that follow it as one move, and the waits after them. It has at most one subtitle. Undrawn
//! events belong to the next move, and take no time.

use super::clip::{Clip, Kind};
use super::kinds::{are_alike, is_routine};
use super::plan::Way;
use crate::draw::Room;
use crate::run::trace::RecordKind;

/// A shorter wait between two moves is dropped.
pub(super) const WAIT_MIN_MS: f64 = 400.0;
/// The most steps that one move shows.
const TOGETHER_MAX: usize = 16;
/// The most events of a short way.
const SHORT_WAY: u32 = 12;

/// Steps of one kind, or a fast-forward, and the waits after them.
#[derive(Clone, Default)]
pub(super) struct Passage {
    /// The events of each move. The waits with which a way begins have none.
    pub moves: Vec<Vec<u32>>,
    /// The first and the last event of a fast-forward, which has no moves.
    pub skipped: Option<(u32, u32)>,
    pub waits: Vec<Clip>,
    /// Number of earlier passages of its kind on this way.
    pub earlier: usize,
    /// Whether it shows what a fast-forward later repeats, so that it has to stay.
    pub is_example: bool,
}

impl Passage {
    pub fn fast_forward(from: u32, to: u32) -> Passage {
        Passage { skipped: Some((from, to)), ..Passage::default() }
    }

    /// Returns its first step.
    pub fn step(&self) -> Option<u32> {
        self.moves.first()?.first().copied()
    }

    /// Returns the event after which it begins, and the last event that it shows.
    pub fn span(&self) -> Option<(u32, u32)> {
        let last = self.moves.last().and_then(|events| events.last().copied());
        self.skipped.or(self.step().map(|first| first - 1).zip(last))
    }
}

impl Way<'_> {
    /// Returns the passages of this way. The last event has one of its own.
    pub(super) fn passages(&self) -> Vec<Passage> {
        let unclassified = self.unclassified();
        let mut all = vec![Passage::default()];
        let mut waits = Vec::new();
        for event in self.start + 1..=self.end {
            if unclassified.contains(&event) && !self.is_key(event) {
                waits.clear();
                match all.last_mut().and_then(|last| last.skipped.as_mut()) {
                    Some((_, to)) => *to = event,
                    None => all.push(Passage::fast_forward(event - 1, event)),
                }
                continue;
            }
            let wait_ms = self.run.wait_ms(event);
            if wait_ms > 0.0 {
                waits.push(Clip { wait_ms, ..Clip::new(Kind::Wait, event - 1, event) });
            }
            if self.has_move(event) || self.is_key(event) || event == self.end {
                if waits.iter().map(Clip::ms).sum::<f64>() < WAIT_MIN_MS {
                    waits.clear();
                }
                self.add_step(&mut all, event, std::mem::take(&mut waits));
            }
        }
        all
    }

    /// Whether `event` gets a move. A phone's scene may have no room for a message. Finding that
    /// out takes two more scenes, so it is done only on a short way.
    pub(super) fn has_move(&self, event: u32) -> bool {
        let change = self.run.change(event);
        let is_narrow = self.run.viewing.room == Some(Room::Narrow);
        if is_narrow && self.end - self.start <= SHORT_WAY && !change.changes_items {
            return change.moves_label && self.run.messages(event - 1) != self.run.messages(event);
        }
        change.is_step()
    }

    pub(super) fn has_key_event(&self, passage: &Passage) -> bool {
        passage.step().is_some_and(|step| self.is_key(step))
    }

    /// Adds the step `event`, and the `waits` before it.
    fn add_step(&self, all: &mut Vec<Passage>, event: u32, waits: Vec<Clip>) {
        let trace = self.run.trace;
        let is_like = |it: &Passage| it.step().is_some_and(|step| are_alike(trace, step, event));
        let earlier = all.iter().filter(|passage| is_like(passage)).count();
        let Some(last) = all.last_mut() else { return };
        last.waits = waits;
        let is_goal = event == self.end && self.goal.is_some();
        let is_key = self.is_key(event) || self.has_key_event(last);
        if is_like(last) && last.waits.is_empty() && !is_goal && !is_key {
            // The first step of a new kind plays alone.
            let is_alone = last.moves.len() == 1 && last.earlier == 0 && !is_routine(trace, event);
            if is_alone {
                return last.moves.push(vec![event]);
            }
            if let Some(events) = last.moves.last_mut().filter(|it| self.can_join(it, event)) {
                return events.push(event);
            }
        }
        all.push(Passage { moves: vec![vec![event]], earlier, ..Passage::default() });
    }

    /// Whether `event` can play together with `events`. A message that they send cannot.
    pub(super) fn can_join(&self, events: &[u32], event: u32) -> bool {
        let record = self.run.trace.record(event);
        let is_message = matches!(record.kind, RecordKind::Deliver | RecordKind::Lost);
        let is_their_message = is_message && record.cause.is_some_and(|it| events.contains(&it));
        !is_their_message && events.len() < TOGETHER_MAX && self.run.viewing.room.is_some()
    }
}
