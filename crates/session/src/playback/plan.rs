//! Plans the playback of a range of events as timed clips. The pattern's narration table decides
//! which events matter and what to say, and this planner only keeps time. It needs no session.
//!
//! # Example
//!
//! In quorum's chapter 2, the reader goes from the part at event 2 to the part at event 10.
//!
//! | Events | Row of the table | [`StepGroup`] | Clips |
//! |---|---|---|---|
//! | 3 | Key | Spoken: the write to Clinic D is slow | One move of at least 2 s |
//! | 4 | Key | Spoken: the write to Clinic E is lost | One move of at least 2 s |
//! | 5 to 7 | Key, with the same values | Spoken: "Clinics A, B and C each store…" | One move |
//! | 8 and 9 | Plain | Spoken: "These ACKs are not enough yet." | One move |
//! | 10 | Key, and the last | Spoken: the write is confirmed | One move, to the part's picture |
//!
//! `groups.rs` makes the groups. `captions.rs` turns each into clips, and slows a move down until
//! its subtitle can be read. If the result is too long, this file first shortens the waits, and
//! then silences one group after another, the least important first. Here that would be events 8
//! and 9. Silent events that need more than 3 s become a fast-forward. No message ever flies
//! faster.
//!
//! Between two parts, the planner aims at 15 s, for which plain events lose their subtitles. Beyond
//! 20 s, so do repeated key events, but each key row speaks once. Beyond 40 s, a fast-forward shows
//! fewer pictures.

use super::captions::{Pace, total_ms};
use super::clip::Clip;
use super::displayed_run::DisplayedRun;
use super::groups::{GroupKind, Priority, StepGroup, least_important};
use lesson::draw::Scene;
use lesson::telling::{KeyMoment, RepeatedEvents};
use std::rc::Rc;
use view::narration::{Importance, Row, Table};

/// A range that misses its aim anyway loses subtitles only as far as that saves this much time.
const SAVING_MIN_MS: f64 = 2_000.0;
/// A range whose key events take longer than this shows fewer pictures in its fast-forwards.
const CEILING_MS: f64 = 39_900.0;
/// The most events that are classified ahead of time.
const PREPARED_MAX: usize = 300;

/// The events after `start`, up to and including `end`.
pub(crate) struct EventRange<'r> {
    pub run: DisplayedRun<'r>,
    pub start: u32,
    pub end: u32,
    /// The picture at `start`, if it is not the run's plain one.
    pub start_scene: Option<Rc<Scene>>,
    /// The end for which the reader waits. Without one, as in an exercise, the range has no time
    /// limit and is never fast-forwarded.
    pub destination: Option<Destination>,
    /// The time that has gone into introducing the range.
    pub opening_ms: f64,
    /// The words that follow its last move, such as a broken guarantee.
    pub closing_subtitle: Option<String>,
    pub limit: Limit,
    /// The rows that apply in the run beside this one. An event with another row tells the two
    /// runs apart, so it keeps its subtitle longer.
    pub other_run_rows: Option<Vec<&'static str>>,
}

/// The place at which playback comes to rest.
#[derive(Default)]
pub(crate) struct Destination {
    /// Its picture, if it is not that of the last move.
    pub picture: Option<Rc<Scene>>,
    pub key_moment: Option<&'static KeyMoment>,
    /// The events before it that the story declares to be repeats.
    pub repetitions: Vec<RepeatedEvents>,
    /// The words of the last move, in place of the table's.
    pub subtitle: Option<String>,
    /// The words of the last move if the table has none.
    pub title: Option<String>,
    /// Whether a text appears there, which makes a last subtitle needless with reduced motion.
    pub has_text: bool,
    /// Whether no text explains the repeats before it, so that plain events keep their words, and a
    /// loss speaks twice.
    pub narrates_repeats: bool,
}

/// The time that a range with a destination may take.
#[derive(Copy, Clone)]
pub(crate) struct Limit {
    /// Beyond this time, plain events lose their subtitles.
    pub aim_ms: f64,
    /// Beyond this time, so does any group with a lower priority than `min_kept_priority`.
    pub max_ms: f64,
    pub min_kept_priority: Priority,
}

impl Limit {
    /// The limit between two parts. The first event of each key row outranks it.
    const STORY: Limit =
        Limit { aim_ms: 14_900.0, max_ms: 19_900.0, min_kept_priority: Priority::Key };
}

const _: () = assert!(
    Limit::STORY.aim_ms < Limit::STORY.max_ms,
    "plain events must lose their subtitles before key events do"
);

impl<'r> EventRange<'r> {
    /// Creates a range without a destination.
    pub fn new(run: DisplayedRun<'r>, start: u32, end: u32) -> EventRange<'r> {
        EventRange {
            run,
            start,
            end,
            start_scene: None,
            destination: None,
            opening_ms: 0.0,
            closing_subtitle: None,
            limit: Limit::STORY,
            other_run_rows: None,
        }
    }

    /// Returns the clips that play this range, in order.
    pub fn plan(&self) -> Vec<Clip> {
        if self.end <= self.start {
            return Vec::new();
        }
        let table = self.run.narration_table();
        let rows = self.rows(&table);
        if self.destination.is_none() {
            return self.clips(&self.groups(&rows, &[]), Pace::USUAL);
        }
        let aim_ms = self.limit.aim_ms - self.opening_ms;
        let max_ms = self.limit.max_ms - self.opening_ms;
        let mut silenced = Vec::new();
        let mut groups = self.groups(&rows, &silenced);
        let mut pace = Pace::USUAL;
        let mut best = self.clips(&groups, pace);
        while total_ms(&best) > aim_ms {
            let is_over_max = total_ms(&best) > max_ms;
            let plain = least_important(&groups, Priority::Repeat);
            let other =
                least_important(&groups, self.limit.min_kept_priority).filter(|_| is_over_max);
            if pace == Pace::USUAL {
                pace = Pace::BRISK;
            } else if plain.is_none() && is_over_max && pace == Pace::BRISK {
                pace = Pace::HURRIED;
            } else if let Some(events) = plain.or(other) {
                silenced.extend_from_slice(events);
                groups = self.groups(&rows, &silenced);
            } else {
                break;
            }
            // Reading time is known without drawing a scene.
            let reading_ms: f64 = groups.iter().map(StepGroup::reading_ms).sum();
            if reading_ms > max_ms
                && least_important(&groups, self.limit.min_kept_priority).is_some()
            {
                continue;
            }
            let shorter = self.clips(&groups, pace);
            let saved_ms = total_ms(&best) - total_ms(&shorter);
            if is_over_max || total_ms(&shorter) <= aim_ms || saved_ms >= SAVING_MIN_MS {
                best = shorter;
            }
        }
        while total_ms(&best) > CEILING_MS - self.opening_ms
            && let Some(faster) = pace.with_fewer_pictures()
        {
            pace = faster;
            best = self.clips(&groups, pace);
        }
        best
    }

    /// Returns the row of each event.
    fn rows<'t>(&self, table: &'t Table) -> Vec<&'t Row> {
        (self.start + 1..=self.end).map(|event| table.row(self.run.trace, event)).collect()
    }

    /// Classifies the events and draws the scenes that `plan` needs, for as long as `has_time`
    /// allows. Returns whether nothing is left to do.
    pub fn prepare(&self, has_time: &dyn Fn() -> bool) -> bool {
        let table = self.run.narration_table();
        for event in (self.start + 1..=self.end).take(PREPARED_MAX) {
            let is_quiet = table.row(self.run.trace, event).importance == Importance::Quiet;
            if is_quiet || self.declared_label(event).is_some() {
                continue;
            }
            self.run.scene_change(event);
            if !has_time() {
                return false;
            }
        }
        self.run.plain_scene(self.start);
        for group in self.groups(&self.rows(&table), &[]) {
            let moves = match group.kind {
                GroupKind::Spoken(speech) => speech.events_by_move,
                GroupKind::Silent => self.silent_moves(group.from, group.to).unwrap_or_default(),
                GroupKind::Declared(_) => Vec::new(),
            };
            for events in moves {
                self.run.action_scene(&events);
                if !has_time() {
                    return false;
                }
            }
        }
        // This draws what is left: the fast-forwards, and the moves of a shortened plan.
        self.plan();
        true
    }
}
