//! **Step** and **Step back** in the page. A step is a visible change, a part, a teacher's note, a
//! broken guarantee or an intervention of the reader. The first step of a kind stands alone, and
//! those after it are one step if they differ only in their node. Where the page shows single
//! events, every event is a step.

use super::captions::WAIT_MIN_MS;
use super::clip::Clip;
use super::displayed_run::{DisplayedRun, ViewOptions};
use super::moves::Novelty;
use crate::{PlaybackView, Session};
use lesson::draw::{Room, Scene};
use lesson::run::trace::{InterventionSource, MessageOutcome, RecordKind};
use std::hint::black_box;
use std::iter::successors;
use view::narration::{
    are_alike, describe_event, described_together, have_same_values, is_periodic,
};

/// The limit for the wait of a single step.
const STEP_WAIT_MAX_MS: f64 = 1_000.0;
const _: () = assert!(WAIT_MIN_MS <= STEP_WAIT_MAX_MS, "a shortened wait must still be seen");

/// The most events among which the next visible change is looked for.
const SEARCHED_MAX: u32 = 300;

/// The most events between a sending and an arrival that are one step.
const FLIGHT_EVENTS_MAX: u32 = 8;

/// The most events that are searched for a step ahead of time. That search cannot be interrupted.
const PREPARED_MAX: usize = 16;

/// The steps of one range.
pub(crate) struct Steps<'s> {
    /// The session whose parts, notes and interventions are steps too.
    session: Option<&'s Session>,
    run: DisplayedRun<'s>,
    /// The event with which the steps end.
    last: u32,
}

impl<'s> PlaybackView<'s> {
    pub(crate) fn steps_by_event(self, viewing: ViewOptions) -> bool {
        viewing.shows_events || viewing.room.is_none() || self.exercise().is_some()
    }

    /// Returns the steps of the range that goes on after the event `start`.
    pub(crate) fn steps_from(self, start: u32, viewing: ViewOptions) -> Steps<'s> {
        let run = match self.live() {
            Some(_) => self.displayed(viewing, self.step_direction()),
            None => self.range_from(start, viewing).run,
        };
        Steps { session: Some(self.session), run, last: self.trace().last() }
    }

    /// Returns the clips of the step over `events`, which leads to `next`.
    pub(super) fn step_clips(self, next: &Session, events: &[u32]) -> Vec<Clip> {
        let (steps, to) =
            (self.steps_from(self.cursor(), self.transport().view_options()), next.cursor());
        let mut before = self.resting_picture();
        let layout = before.as_ref().and_then(|it| steps.run.layout_clip(self.cursor(), it));
        before = layout.as_ref().map_or(before, |clip| clip.end_scene().cloned());
        let sending = steps.sending_before(events[0]).filter(|event| *event > self.cursor());
        let sending = sending.map(|event| {
            steps.run.move_clip((&[event], event), before.as_ref(), None, Novelty::Repeat)
        });
        before = sending.as_ref().map_or(before, |clip| clip.end_scene().cloned());
        let clip = steps.run.move_clip(
            (events, to),
            before.as_ref(),
            Some(&next.playback().destination()),
            Novelty::New,
        );
        let wait_ms: f64 = (self.cursor() + 1..=events[0]).map(|it| steps.run.wait_ms(it)).sum();
        let is_single = events.len() == 1 && sending.is_none();
        let has_wait = wait_ms >= WAIT_MIN_MS && is_single && self.is_at_event();
        let wait_ms = if has_wait { wait_ms.min(STEP_WAIT_MAX_MS) } else { 0.0 };
        let from = sending.as_ref().map_or(self.cursor(), |clip| clip.to);
        let sending = sending.map(|it| Clip { approach: steps.run.wordless_for(it.ms()), ..it });
        let earlier = layout.into_iter().chain(sending).map(|clip| Clip { to, ..clip });
        let approach = steps.run.wordless_for(wait_ms + clip.flight_ms());
        earlier.chain([Clip { from, wait_ms, approach, ..clip }]).collect()
    }

    /// Draws the scenes and the first frame of the coming step, if it is near. That also makes a
    /// browser compile their code.
    pub(super) fn prepare_step(self) {
        let steps = self.steps_from(self.cursor(), self.transport().view_options());
        let mut coming = (self.cursor() + 1..=self.trace().last()).take(PREPARED_MAX);
        if !coming.any(|event| steps.has(event)) {
            return;
        }
        let events = steps.after(self.cursor());
        let next = self
            .session
            .clone()
            .without_playback()
            .with_cursor(events[events.len() - 1])
            .noting_midway();
        if let Some(clip) = self.step_clips(&next, &events).first()
            && let Some(start) = clip.start_scene(self.trace())
        {
            black_box(clip.frame(self.trace(), &start, 0.01));
        }
    }

    /// Whether the previous step is a part at the same event, or in another run.
    pub(crate) fn steps_back_to_part(self) -> bool {
        let is_at_entrance =
            self.place().further_run().is_none_or(|run| self.cursor() <= run.start);
        let by_event = self.steps_by_event(self.transport().view_options());
        let leaves_run = is_at_entrance && (self.cursor() == 0 || !by_event);
        self.playhead().pending_parts() + 1 < self.story().parts_at(self.cursor())
            || leaves_run && self.story().part_elsewhere(-1).is_some()
    }

    /// Whether this is the picture with which a further run begins to play.
    pub(crate) fn is_at_entrance(self) -> bool {
        self.place().further_run().is_some_and(|run| run.start == self.cursor())
    }

    /// Returns the words with which a further run begins, if this is its first picture.
    pub(super) fn opening_statement(self) -> Option<String> {
        if !self.is_at_entrance() || !self.story().is_entering_further_run() {
            return None;
        }
        let place = (self.place().chapter_index()?, Some(self.story().part()?.id));
        let own =
            self.lesson()?.story()?.opening_statement(place).filter(|_| !self.story().is_changed());
        let progress =
            if self.cursor() > self.trace().opening_event { " It has already begun." } else { "" };
        Some([own.unwrap_or("This is a new run."), progress].concat())
    }

    /// Returns the scene of the current step, with the halo on whatever acts in it.
    pub(super) fn step_scene(self, room: Room) -> Option<Scene> {
        let viewing = ViewOptions { room: Some(room), ..self.transport().view_options() };
        let run = self.displayed(viewing, self.step_direction());
        run.action_scene(
            &self.steps_from(self.cursor().saturating_sub(1), viewing).ending_at(self.cursor()),
        )
    }

    /// Returns the subtitle of the current step. A step that only reaches the start or the end of a
    /// run says so, because the event there is not what the picture shows.
    pub(super) fn step_sentence(self, viewing: ViewOptions) -> String {
        let sentence = self.event_sentence();
        if self.steps_by_event(viewing) || self.live().is_some() && !self.is_live_after_step() {
            return sentence;
        }
        if let Some(statement) = self.opening_statement() {
            return statement;
        }
        let Some(previous) = self.cursor().checked_sub(1) else { return sentence };
        let steps = self.steps_from(previous, viewing);
        if self.cursor() == self.trace().last()
            && self.story().is_between_parts()
            && !steps.has(self.cursor())
        {
            return "The run ends here.".to_string();
        }
        let events = steps.ending_at(self.cursor());
        if let Some(together) = described_together(self.trace(), &events) {
            return together;
        }
        let is_same = |event: u32| {
            describe_event(self.trace().record(event)) == sentence
                && !self.story().has_text_at(event)
        };
        match successors(Some(self.cursor()), |it| steps.before_if(*it, &is_same)).count() {
            1 => sentence,
            count => format!("{sentence} (That makes {count} in a row.)"),
        }
    }

    /// Whether `event` is a step even if the scene does not show it.
    fn is_landmark(self, event: u32) -> bool {
        let record = self.trace().record(event);
        let source = record
            .intervention
            .map(|intervention| self.trace().interventions[intervention as usize].source);
        // In a chapter, the link holds the script, and the reader's faults have parts.
        let has_script = self.place().is_in_chapter() || self.story().experiment().is_some();
        let opening =
            self.place().further_run().map_or(self.trace().opening_event, |run| run.start);
        event == opening
            || self.story().experiment().is_some()
                && [self.story().intro(), self.story().setup()].contains(&event)
            || self.story().has_text_at(event)
            || self.reading().notes().iter().any(|note| note.event == event)
            || !record.violated_guarantees.is_empty()
                && !self.inspector().story_reports_violations()
            || matches!(source, Some(InterventionSource::Link(_))) && !has_script
    }
}

impl<'s> Steps<'s> {
    /// Returns the steps of a run without a session, up to the event `last`.
    pub(super) fn until(run: DisplayedRun<'s>, last: u32) -> Steps<'s> {
        Steps { session: None, run, last }
    }

    /// Whether `event` is a step, or a member of one.
    pub(crate) fn has(&self, event: u32) -> bool {
        self.stands_alone(event) || self.is_visible(event) && !self.plays_with_arrival(event)
    }

    /// Whether `event` sends a periodic message again, such as a heartbeat, and nothing else shows
    /// until that arrives. The step of the arrival then begins with it.
    fn plays_with_arrival(&self, event: u32) -> bool {
        let trace = self.run.trace;
        let record = trace.record(event);
        let [sent] = record.sent[..] else { return false };
        let MessageOutcome::Arrived(arrival) = trace.messages[sent as usize].outcome else {
            return false;
        };
        let shows = |event: u32| self.stands_alone(event) || self.is_visible(event);
        record.notes.is_empty()
            && arrival <= self.last.min(event + FLIGHT_EVENTS_MAX)
            && is_periodic(trace, event)
            && !(event + 1..arrival).any(shows)
            && self.is_visible(arrival)
            && self.leaves_a_mark(event, arrival)
    }

    /// Whether the picture after the message's `arrival` is another than before its `sending`. A
    /// step over both would otherwise show nothing with reduced motion.
    fn leaves_a_mark(&self, sending: u32, arrival: u32) -> bool {
        let has_reply = !self.run.trace.record(arrival).sent.is_empty();
        if has_reply || !self.run.scene_change(arrival).changes_items {
            return has_reply;
        }
        let previous = (1..sending).rfind(|event| self.is_visible(*event)).unwrap_or(0);
        let pictures = self.run.plain_scene(previous).zip(self.run.plain_scene(arrival));
        pictures.is_none_or(|(before, after)| before.items != after.items)
    }

    /// Returns the event that sends the message which arrives at `event`, if its step begins so.
    pub(super) fn sending_before(&self, event: u32) -> Option<u32> {
        let record = self.run.trace.record(event);
        let cause = record.cause.filter(|_| record.kind == RecordKind::Deliver)?;
        (self.is_visible(cause) && !self.has(cause)).then_some(cause)
    }

    fn stands_alone(&self, event: u32) -> bool {
        let Some(session) = self.session else { return event == self.last };
        session.playback().steps_by_event(self.run.view_options)
            || session.playback().is_landmark(event)
            || self.is_milestone(event)
    }

    /// Whether `event` bounds a step in a long run. One that shows nothing does so only after a
    /// long search for the next change.
    fn is_milestone(&self, event: u32) -> bool {
        let is_long = self.last > 2 * SEARCHED_MAX;
        if !is_long || !event.is_multiple_of(SEARCHED_MAX) {
            return false;
        }
        let searched = event.saturating_sub(SEARCHED_MAX) + 1..event;
        searched.is_empty()
            || self.is_visible(event)
            || !searched.rev().any(|earlier| self.is_visible(earlier))
    }

    pub(super) fn is_visible(&self, event: u32) -> bool {
        let change = self.run.scene_change(event);
        // A crowded scene, or a part's cue, may leave a message out.
        let messages = |event: u32| {
            let Some(session) = self.session.filter(|it| it.live().is_none()) else {
                return self.run.message_items(event);
            };
            let resting = session.clone().without_playback().with_cursor(event).noting_midway();
            session
                .playback()
                .displayed(self.run.view_options, resting.story().scene_options())
                .message_items(event)
        };
        change.changes_items
            || change.moves_labeled_message && messages(event - 1) != messages(event)
    }

    pub(crate) fn before(&self, event: u32) -> Option<u32> {
        (1..event).rfind(|earlier| self.has(*earlier))
    }

    /// Returns the step before `event`, if it passes `test`.
    ///
    /// Finding a step takes several scenes, which would slow down every change of a setting. So
    /// this first checks, without any scene, that a recent event passes at all.
    fn before_if(&self, event: u32, test: &dyn Fn(u32) -> bool) -> Option<u32> {
        if !(1..event).rev().take(2 * SEARCHED_MAX as usize).any(test) {
            return None;
        }
        self.before(event).filter(|step| test(*step))
    }

    /// Whether the step `later` only repeats the step `earlier`, which is the one before it.
    fn repeats(&self, earlier: u32, later: u32) -> bool {
        are_alike(self.run.trace, earlier, later)
            && have_same_values(self.run.trace, earlier, later)
            && !self.stands_alone(earlier)
            && !self.stands_alone(later)
    }

    /// Returns the step before `event`, if the two are taken together. The first of a kind stands
    /// alone, so that takes three in a row. Each has to repeat both others, or else they would
    /// differ in more than one node.
    fn joined_with(&self, event: u32) -> Option<u32> {
        let second = self.before_if(event, &|step| self.repeats(step, event))?;
        let repeats_both = |step: u32| self.repeats(step, second) && self.repeats(step, event);
        self.before_if(second, &repeats_both).map(|_| second)
    }

    /// Returns the events of the step that follows the event `start`.
    pub(crate) fn after(&self, start: u32) -> Vec<u32> {
        let mut later = (start + 1..=self.last).filter(|event| self.has(*event));
        let Some(first) = later.next() else { return vec![self.last] };
        let mut events = vec![first];
        if self.before_if(first, &|step| self.repeats(step, first)).is_some() {
            events.extend(later.take_while(|event| self.joined_with(*event).is_some()));
        }
        events
    }

    /// Returns the events of the step that ends with the event `end`.
    pub(crate) fn ending_at(&self, end: u32) -> Vec<u32> {
        if self.stands_alone(end) {
            return vec![end];
        }
        let mut events: Vec<u32> = successors(Some(end), |it| self.joined_with(*it)).collect();
        if events.len() > 1 && !self.is_visible(end) {
            return vec![end];
        }
        events.reverse();
        events
    }
}
