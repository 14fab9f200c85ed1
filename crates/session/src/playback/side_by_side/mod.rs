//! Plans one run, or two side by side, as a row of time slots. While two runs do the same, they
//! move together. From where they differ, each plays alone, one after the other, so that the eye
//! never has to follow two things. Events that only one of them has keep their subtitles longest.
//!
//! `fork.rs` finds where the runs differ, and `twin.rs` lets the second run move along with the
//! first. `words.rs` chooses the last subtitles, and `step.rs` plans a single **Step**.

mod fork;
mod step;
mod twin;
mod words;

use super::captions::delay_words;
use super::clip::{Clip, Kind};
use super::displayed_run::DisplayedRun;
use super::groups::Priority;
use super::plan::{Destination, EventRange, Limit};
use fork::SharedEvents;
use lesson::draw::Scene;
use std::rc::Rc;

/// The time that is set aside for a run that goes on from its stop to its outcome.
pub(crate) const TAIL_MS: f64 = 6_000.0;
/// The largest share of the time that the events before the fork may take.
pub(crate) const SHARED_SHARE: f64 = 0.36;

/// The events of one run that are played.
pub(crate) struct PlayedRun<'r> {
    pub run: DisplayedRun<'r>,
    /// The event after which it begins.
    pub start: u32,
    /// The event at which playback first stops.
    pub first_stop_event: u32,
    /// The event of its outcome, which is not before `stop_ms`.
    pub end: u32,
    /// The sentence about that outcome, or `""`.
    pub outcome_sentence: &'r str,
    /// Whether its picture shows what the nodes report.
    pub shows_reports: bool,
}

/// The time that a whole playback may take.
#[derive(Copy, Clone)]
pub(crate) struct Budget {
    /// The time for which the first picture rests.
    pub opening_pause_ms: f64,
    /// The [aim](Limit::aim_ms) for each range.
    pub range_aim_ms: f64,
    pub total_ms: f64,
}

/// A time in which one run moves, or all of them, or none.
pub(crate) struct TimeSlot {
    pub ms: f64,
    /// The index of the run that has the reader's attention, unless all have it.
    pub focused_run: Option<usize>,
    /// The action of each run in it.
    pub actions: Vec<SideAction>,
}

/// The action of one run in a time slot.
#[derive(Clone)]
pub(crate) struct SideAction {
    /// The event at the end of the slot.
    pub event: u32,
    /// The picture at the end of the slot.
    pub picture: Option<Rc<Scene>>,
    /// The clip that it plays, unless it rests.
    pub clip: Option<Clip>,
}

/// The time slots of some runs.
pub(crate) struct Schedule {
    /// Each slot with the position at which it ends, in ms. The first is a rest.
    pub slots: Vec<(f64, TimeSlot)>,
    /// The position at which all runs have reached their stops.
    pub stop_ms: f64,
    /// Every played event, in order. Those of a slot share its time evenly.
    events: Vec<PlayedEvent>,
    /// The events that two runs play together.
    shared: Option<SharedEvents>,
}

/// An event of the run `actor`, or of the first run while both play.
#[derive(Copy, Clone)]
struct PlayedEvent {
    position: f64,
    actor: Option<usize>,
    event: u32,
}

impl TimeSlot {
    /// Creates a slot as long as the longest of `clips`. Each clip comes with the index of its run.
    /// The other runs rest as at the end of `previous`.
    fn after(
        previous: &TimeSlot,
        focused_run: Option<usize>,
        clips: Vec<(usize, Clip)>,
    ) -> TimeSlot {
        let ms = clips.iter().map(|(_, clip)| clip.ms()).fold(0.0, f64::max);
        let resting = |it: &SideAction| SideAction { clip: None, ..it.clone() };
        let mut actions: Vec<SideAction> = previous.actions.iter().map(resting).collect();
        for (index, clip) in clips {
            let (event, picture) = (clip.cursor(), clip.end_scene().cloned());
            actions[index] = SideAction { event, picture, clip: Some(clip) };
        }
        TimeSlot { ms, focused_run, actions }
    }

    /// Returns the clip that sets its pace, and has its words.
    pub fn clip(&self) -> Option<&Clip> {
        self.actions.iter().find_map(|action| action.clip.as_ref())
    }
}

impl Schedule {
    /// Plans all runs up to their stops, and then each on to its outcome.
    pub fn new(runs: &[PlayedRun], budget: Budget) -> Schedule {
        let at_start = |it: &PlayedRun| SideAction {
            event: it.start,
            picture: it.run.plain_scene(it.start),
            clip: None,
        };
        let actions = runs.iter().map(at_start).collect();
        let lead = TimeSlot { ms: budget.opening_pause_ms, focused_run: None, actions };
        let slots = vec![(budget.opening_pause_ms, lead)];
        let mut schedule = Schedule { slots, stop_ms: 0.0, events: Vec::new(), shared: None };
        let limit = |max_ms: f64| Limit {
            aim_ms: budget.range_aim_ms.min(max_ms),
            max_ms,
            min_kept_priority: Priority::Last,
        };
        let tails = runs.iter().filter(|it| it.first_stop_event < it.end).count();
        let until_stop_ms = budget.total_ms - TAIL_MS * tails as f64;
        if let [first, second] = runs {
            schedule.add_shared_range([first, second], limit(SHARED_SHARE * until_stop_ms));
        }
        let forks: Vec<u32> = schedule.last().actions.iter().map(|it| it.event).collect();
        for index in 0..runs.len() {
            let waiting =
                (index..runs.len()).filter(|it| forks[*it] < runs[*it].first_stop_event).count();
            let max_ms = (until_stop_ms - schedule.end_ms()) / waiting.max(1) as f64;
            schedule.add_own_range(
                runs,
                &forks,
                (index, runs[index].first_stop_event),
                limit(max_ms),
            );
        }
        schedule.stop_ms = schedule.end_ms();
        for (index, run) in runs.iter().enumerate() {
            let max_ms = budget.total_ms - schedule.end_ms();
            schedule.add_own_range(
                runs,
                &forks,
                (index, run.end),
                limit(max_ms / tails.max(1) as f64),
            );
        }
        if runs.iter().all(|it| !it.run.view_options.reduces_motion) {
            // The last words of a range are read during the next one.
            let slots = schedule.slots.iter_mut().map(|(_, slot)| &mut slot.actions);
            delay_words(
                &mut slots.filter_map(|all| all.iter_mut().find_map(|it| it.clip.as_mut())),
            );
        }
        schedule
    }

    /// Returns the position at which the last slot ends.
    pub fn end_ms(&self) -> f64 {
        self.slots[self.slots.len() - 1].0
    }

    pub fn last(&self) -> &TimeSlot {
        &self.slots[self.slots.len() - 1].1
    }

    /// Returns the range from where the run with this index rests to the event `end`.
    fn range<'r>(&self, index: usize, run: &PlayedRun<'r>, end: u32) -> EventRange<'r> {
        let SideAction { event, picture, .. } = &self.last().actions[index];
        EventRange {
            start_scene: picture.clone(),
            destination: Some(Destination::default()),
            ..EventRange::new(run.run.clone(), *event, end)
        }
    }

    /// Plays the first run by its plan up to the fork, while the second moves along.
    fn add_shared_range(&mut self, [first, second]: [&PlayedRun; 2], limit: Limit) {
        let shared = SharedEvents::of([first, second]);
        let range = EventRange { limit, ..self.range(0, first, shared.end()) };
        for clip in range.plan() {
            let before = self.last().actions[1].picture.as_ref();
            let events = (shared.counterpart(clip.from), shared.counterpart(clip.to));
            let twin = second.run.twin(&clip, events, before);
            let mut clips = vec![(0, clip)];
            clips.extend(twin.map(|twin| (1, twin)));
            self.add(None, clips);
        }
        self.shared = Some(shared);
    }

    /// Plays the run with this index up to the event `end`, while any other rests.
    fn add_own_range(
        &mut self,
        runs: &[PlayedRun],
        forks: &[u32],
        (index, end): (usize, u32),
        limit: Limit,
    ) {
        let other = (0..runs.len()).find(|other| *other != index);
        let subtitle = words::last_subtitle(&runs[index], end, other.map(|other| &runs[other]));
        let title = Some(words::brief_sentence(&runs[index], end));
        let range = EventRange {
            destination: Some(Destination { subtitle, title, ..Destination::default() }),
            other_run_rows: other.map(|other| words::rows_after(&runs[other], forks[other])),
            limit,
            ..self.range(index, &runs[index], end)
        };
        for clip in range.plan() {
            self.add(other.map(|_| index), vec![(index, clip)]);
        }
    }

    /// Adds a slot with `clips`, and places the events that the first of them has shown.
    fn add(&mut self, actor: Option<usize>, clips: Vec<(usize, Clip)>) {
        let (side, clip) = &clips[0];
        // A wait moves a run on without showing an event.
        let is_move = |slot: &&TimeSlot| slot.clip().is_none_or(|clip| clip.kind != Kind::Wait);
        let moved = self.slots.iter().map(|(_, slot)| slot).rfind(is_move);
        let from = moved.map_or(clip.from, |slot| slot.actions[*side].event);
        let to = if clip.kind == Kind::Wait { from } else { clip.to };
        let slot = TimeSlot::after(self.last(), actor, clips);
        let end = self.end_ms() + slot.ms;
        for event in from + 1..=to {
            let position = end - slot.ms * f64::from(to - event) / f64::from(to - from);
            self.events.push(PlayedEvent { position, actor, event });
        }
        self.slots.push((end, slot));
    }
}
