//! The released behavior of `Action::Tick` and `Action::Jump`. An unchanged run fast-forwards the
//! repetitions that its story declares. After a change, and between an experiment's stops, the
//! middle of a long way is fast-forwarded. The captions share the time that is left.

use crate::lesson::telling::ADDED_FAULTS;
use crate::split::Chunk;
use crate::{Session, chunk};
use std::ops::Range;

/// Screen time of a fast-forwarded event at 1×, within the bounds for the whole fast-forward.
const EVENT_MS: u32 = 100;
const DURATION_MIN_MS: u32 = 1_500;
const DURATION_MAX_MS: u32 = 3_000;
/// Minimum screen time of a picture, so that the scene does not flicker.
const PICTURE_MS: u32 = 333;
/// Target for the maximum duration of the way to a part, at 1×.
const WAY_MAX_MS: f64 = 15_000.0;
/// The most motion that is played in full after a reader's fault, which often leads to retries.
const AFTER_FAULT_MAX_MS: f64 = 10_000.0;
/// Motion at each end of a long way through a changed run that keeps its usual pace.
const MARGIN_MS: f64 = 3_000.0;

type FindWay = fn(&Session) -> Option<Way>;

/// The page has its own pace, so this code stays out of its first download.
const WAY: Chunk<FindWay> = chunk!("later__released_way", FindWay, Session::way);

/// Events that are played quickly, without their messages and captions.
pub(crate) struct FastForward {
    events: Range<u32>,
    /// The story's clause about them.
    pub summary: Option<&'static str>,
}

/// The events between two parts of a chapter.
struct Way {
    events: Range<u32>,
    fast: Vec<FastForward>,
}

impl FastForward {
    fn duration_ms(&self) -> u32 {
        (self.events.len() as u32 * EVENT_MS).clamp(DURATION_MIN_MS, DURATION_MAX_MS)
    }

    /// Returns the event that is shown after `event`.
    pub fn after(&self, event: u32) -> u32 {
        let stride =
            (self.events.end - self.events.start).div_ceil(self.duration_ms() / PICTURE_MS);
        (event + stride).min(self.events.end)
    }

    /// Returns the screen time of `event` at 1×.
    pub fn gap_ms(&self, event: u32) -> f64 {
        f64::from(self.duration_ms() * (self.after(event) - event)) / self.events.len() as f64
    }
}

impl Session {
    pub(crate) fn tick(self) -> Session {
        if !self.playing {
            return self;
        }
        let next = self.fast_forward().map_or(self.cursor + 1, |fast| fast.after(self.cursor));
        self.played_to(next)
    }

    /// Plays on from the end of the current fast-forward.
    pub(crate) fn jump(self) -> Session {
        match self.fast_forward() {
            Some(fast) => self.played_to(fast.events.end),
            None => self,
        }
    }

    pub(crate) fn fast_forward(&self) -> Option<FastForward> {
        WAY.get()?(self)?.fast.into_iter().find(|fast| fast.events.contains(&self.cursor))
    }

    /// Returns the share of their reading time that the captions get on the way to the next part.
    pub(super) fn reading_share(&self) -> f64 {
        let Some(Way { events, fast }) = self.way() else { return 1.0 };
        let fast_ms: u32 = fast.iter().map(FastForward::duration_ms).sum();
        let mut spare_ms = WAY_MAX_MS - f64::from(fast_ms);
        let mut reading_ms = 0.0_f64;
        for event in events.filter(|event| fast.iter().all(|it| !it.events.contains(event))) {
            spare_ms -= self.pace.gap_ms(&self.trace, event);
            reading_ms += self.reading_ms(event);
            if spare_ms <= 0.0 {
                return 0.0;
            }
        }
        spare_ms / reading_ms.max(spare_ms)
    }

    /// Returns the way that playback is on.
    fn way(&self) -> Option<Way> {
        let is_experiment = !self.declared_stops().is_empty();
        if !self.playing || !self.follows() || !(self.place.is_in_chapter() || is_experiment) {
            return None;
        }
        let part = self.trace.beats.iter().find(|part| part.at > Some(self.cursor))?;
        let repetitions = self.lesson?.story()?.released_repetitions().iter();
        let mut declared = repetitions.filter(|(id, ..)| *id == part.name);
        let opening = match self.place.further_run() {
            Some(run) => run.start,
            None if is_experiment => self.intro(),
            None => self.trace.opening,
        };
        let events = self.beat_now().and_then(|part| part.at).unwrap_or(opening)..part.at?;
        let mut fast = Vec::new();
        if !self.is_changed() && !is_experiment {
            for (_, events, summary) in declared {
                fast.push(FastForward { events: events.clone(), summary: Some(summary) });
            }
        } else if is_experiment || self.has_what_if() || declared.next().is_some() {
            let middle = self.middle_of_long_way(events.start, events.end);
            fast.extend(middle.map(|events| FastForward { events, summary: None }));
        }
        // A teacher's note is about the events around it.
        fast.retain(|fast| self.notes.iter().all(|note| !fast.events.contains(&note.at)));
        Some(Way { events, fast })
    }

    /// Returns the events between the margins of a way, if it is too long even without captions.
    fn middle_of_long_way(&self, start: u32, end: u32) -> Option<Range<u32>> {
        let mut faults = self.trace.beats.iter().filter(|part| part.name.starts_with(ADDED_FAULTS));
        let follows_fault = faults.any(|part| part.at <= Some(start));
        let limit_ms = if follows_fault { AFTER_FAULT_MAX_MS } else { WAY_MAX_MS };
        self.first_beyond(limit_ms, &mut (start..end))?;
        let first = self.first_beyond(MARGIN_MS, &mut (start..end))?;
        let last = self.first_beyond(MARGIN_MS, &mut (start..end).rev())?;
        Some(first..last + 1)
    }

    /// Returns the first of `events` that does not fit into `limit_ms` at 1×.
    fn first_beyond(&self, limit_ms: f64, events: &mut dyn Iterator<Item = u32>) -> Option<u32> {
        let mut total_ms = 0.0;
        for event in events {
            total_ms += self.pace.gap_ms(&self.trace, event);
            if total_ms > limit_ms {
                return Some(event);
            }
        }
        None
    }
}
