//! The released timing of playback by events: `Session::gap_ms`, which includes the time to read
//! the caption, `Session::minutes`, and the higher speed at which a long run starts.
//!
//! Playback should be slow enough to follow, and fast enough to finish within a few minutes.

use crate::run::Trace;
use crate::sim::sorted::sort_by_key;
use crate::{SPEEDS, Session};

/// Screen time at 1× for the median gap between two events. Other gaps are scaled in proportion,
/// within the bounds in `Pace::gap_ms`.
const TYPICAL_MS: f64 = 400.0;
/// Screen time at 1× between two simultaneous events.
const SAME_TIME_MS: f64 = 250.0;
/// Target for the maximum duration of playback. A run that would take longer at 1× starts at a
/// higher speed.
const PLAYBACK_MAX_MS: f64 = 240_000.0;
/// The highest speed, in percent, that applies to the time for reading captions. Faster playback
/// shortens only the gaps between events.
const READING_SPEED_MAX: u16 = 200;
/// Reading speed at 1×, in words per minute.
const WORDS_PER_MINUTE: f64 = 200.0;
/// Maximum reading time for one caption (`CAPTION_MAX_MS`) and for all captions of a run
/// (`CAPTIONS_MAX_MS`).
const CAPTION_MAX_MS: f64 = 3_000.0;
const CAPTIONS_MAX_MS: f64 = 40_000.0;

/// Pacing statistics of a whole run.
#[derive(Copy, Clone, Debug)]
pub(crate) struct Pace {
    /// The median of the gaps between events that are not simultaneous.
    typical_us: u64,
    /// The factor, at most 1, by which the reading time of every caption is scaled so that the
    /// total stays within `CAPTIONS_MAX_MS`.
    reading_fraction: f64,
}

impl Pace {
    pub(crate) fn of(trace: &Trace) -> Pace {
        let pairs = trace.records.windows(2);
        let gaps = pairs.map(|pair| pair[1].time.since(pair[0].time).0);
        let mut gaps: Vec<u64> = gaps.filter(|gap| *gap > 0).collect();
        sort_by_key(&mut gaps, |gap| *gap);
        let total_ms: f64 = (0..=trace.last()).map(|at| caption_ms(trace, at)).sum();
        let reading_fraction = (CAPTIONS_MAX_MS / total_ms.max(1.0)).min(1.0);
        Pace { typical_us: gaps.get(gaps.len() / 2).copied().unwrap_or(1_000), reading_fraction }
    }

    /// Returns the screen time from event `at` to the next event at 1×, without reading time.
    pub(super) fn gap_ms(self, trace: &Trace, at: u32) -> f64 {
        match trace.record(at + 1).time.since(trace.record(at).time).0 {
            0 => SAME_TIME_MS,
            gap => (gap as f64 * TYPICAL_MS / self.typical_us as f64).clamp(120.0, 1200.0),
        }
    }

    /// Returns the initial speed in percent: 100, unless the run would take too long.
    pub(crate) fn speed(self, trace: &Trace) -> u16 {
        let total_ms: f64 = (0..trace.last()).map(|at| self.gap_ms(trace, at)).sum();
        let mut speeds = SPEEDS.into_iter().filter(|speed| *speed >= 100);
        let fast_enough =
            speeds.find(|speed| total_ms * 100.0 / f64::from(*speed) <= PLAYBACK_MAX_MS);
        fast_enough.unwrap_or(SPEEDS[SPEEDS.len() - 1])
    }
}

/// Returns the time to read an event's caption. It is 0 unless the node announced something in that
/// event (`Record::notes`), and for a repeat.
fn caption_ms(trace: &Trace, at: u32) -> f64 {
    if is_repeat(trace, at) {
        return 0.0;
    }
    let record = trace.record(at);
    let notes = record.notes.iter().map(|note| note.text.as_str());
    let words = |text: &str| text.split_whitespace().count();
    match notes.clone().next() {
        Some(_) => {
            let all = words(&record.text) + notes.map(words).sum::<usize>();
            (all as f64 * 60_000.0 / WORDS_PER_MINUTE).min(CAPTION_MAX_MS)
        }
        None => 0.0,
    }
}

/// Whether an event has the time, node and facts of the one before, like the reads of a crowd.
fn is_repeat(trace: &Trace, at: u32) -> bool {
    let Some(previous) = at.checked_sub(1).map(|event| trace.record(event)) else { return false };
    let record = trace.record(at);
    let facts = record.notes.iter().map(|note| note.fact);
    (record.time, record.node) == (previous.time, previous.node)
        && facts.eq(previous.notes.iter().map(|note| note.fact))
}

impl Session {
    /// Returns the screen time from the current event to the next, in milliseconds, including
    /// reading time. Story parts get no reading time, because playback stops there.
    pub fn gap_ms(&self) -> f64 {
        let at_speed = |ms: f64, speed: u16| ms * 100.0 / f64::from(speed.max(1));
        let reading_speed = self.speed.min(READING_SPEED_MAX);
        if let Some(fast) = self.fast_forward() {
            return at_speed(fast.gap_ms(self.cursor), reading_speed);
        }
        at_speed(self.pace.gap_ms(&self.trace, self.cursor), self.speed)
            + at_speed(self.reading_ms(self.cursor) * self.reading_share(), reading_speed)
    }

    /// Estimates the minutes needed to play and read the story, with a pause for each part and each
    /// question.
    pub fn minutes(&self) -> u32 {
        const PART_MS: f64 = 3_000.0;
        const QUESTION_MS: f64 = 10_000.0;
        let at = |cursor| Session { cursor, ..self.clone() }.gap_ms();
        let played: f64 = (0..self.trace.last()).map(at).sum();
        let parts =
            self.trace.beats.iter().filter(|part| part.at.is_some() || self.place.is_in_chapter());
        let read = parts.map(|part| {
            let words = part.text.split_whitespace().count() as f64;
            let question_ms = if part.predict.is_some() { QUESTION_MS } else { 0.0 };
            words * 60_000.0 / WORDS_PER_MINUTE + PART_MS + question_ms
        });
        ((played + read.sum::<f64>()) / 60_000.0).round().max(1.0) as u32
    }

    /// Returns the extra time for reading the caption of `event`. It is 0 if the reader is not
    /// following the story, or if playback stops at this event anyway.
    pub(super) fn reading_ms(&self, event: u32) -> f64 {
        if self.follows() && !self.stops_at(event) {
            caption_ms(&self.trace, event) * self.pace.reading_fraction
        } else {
            0.0
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Action;
    use crate::link::Link;
    use crate::patterns::catalog;

    fn open(link: &str) -> Session {
        Session::open(&catalog(), Link::parse(link)).expect("a known pattern")
    }

    fn minutes(session: &Session) -> f64 {
        let at = |cursor| Session { cursor, ..session.clone() }.gap_ms();
        (0..session.trace.last()).map(at).sum::<f64>() / 60_000.0
    }

    #[test]
    fn of_a_crowd_only_the_first_caption_gets_reading_time() {
        let trace = open("caching?cache=off&skip=all&do=100ms.rush.A.8").trace;
        let read: Vec<u32> = (1..=16).filter(|at| caption_ms(&trace, *at) > 0.0).collect();
        assert_eq!(read, [1, 9]);
    }

    #[test]
    fn a_run_is_played_within_a_few_minutes() {
        for lesson in catalog().iter() {
            let session = open(lesson.about().name);
            assert!(minutes(&session) < 5.0, "{}: {}", lesson.about().name, minutes(&session));
        }
        let crowd = open("failure-detector?detector=swim");
        assert!(crowd.speed > 100 && minutes(&crowd) < 5.0, "{}", minutes(&crowd));
        assert_eq!(open("quorum").speed, 100, "a short run is not hurried");
    }

    #[test]
    fn a_chosen_speed_survives_a_new_run() {
        let catalog = catalog();
        let swim = Action::SetParam("detector", Some("swim".to_string()));
        let session = open("failure-detector");
        assert!(session.update(&catalog, swim.clone()).speed > 100);
        let chosen = session.update(&catalog, Action::Speed(50));
        assert_eq!(chosen.update(&catalog, swim).speed, 50);
    }
}
