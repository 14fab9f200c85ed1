//! The visible range of the diagram's time axis. The range scrolls to follow the playhead, and
//! zooms in on the current part of the story. This file also sets the default zoom, and whether
//! events are spaced evenly or by time.
//!
//! After the user pans or zooms, the range stops zooming to story parts until playback resumes. It
//! still scrolls when the playhead moves out of view.

use course::exercise::assignment::{is_assignment, student_of};
use lesson::run::Trace;
use session::Session;
use sim::NodeId;
use std::cell::Cell;
use std::rc::Rc;
use view::diagram::fit;
use view::{Axis, Target, axis_fraction_of, min_window_width, panned, zoomed};

/// Approximate number of events that are visible at the default zoom.
const PAGE_EVENTS: u32 = 40;
/// The least width for each event on such a page, in drawing units.
const EVENT_WIDTH: f64 = 20.0;
/// The earlier events stay in view of a story part while each has this much width for its labels.
const LABELED_WIDTH: f64 = 48.0;
/// A diagram below this width has no room for the default number of events.
const NARROW_WIDTH: f64 = 520.0;
/// A delay is read off the time axis, so its exercise keeps that axis although the events are this
/// many times closer than usual.
const DELAY_CROWDING: f64 = 4.0;

/// The visible range of the axis, as fractions of its length.
#[derive(Copy, Clone, Debug, PartialEq)]
pub struct Viewport {
    pub axis: Axis,
    pub from: f64,
    pub to: f64,
    /// The cursor and the trace at the last update, for detecting that either has changed.
    cursor: u32,
    trace: *const Trace,
    /// The first and last event of the current story part, while the viewport is fitted to that
    /// part.
    part: Option<(u32, u32)>,
    /// Whether the user has taken control of the viewport. Resuming playback clears this flag.
    is_pinned: bool,
    /// The axis to which the viewport returns when it follows the playhead again.
    usual_axis: Axis,
    /// Whether the user has chosen the axis, so that it does not change by itself.
    is_axis_chosen: bool,
}

thread_local! {
    /// The viewport that the diagram last drew.
    static SHOWN: Cell<Option<Viewport>> = const { Cell::new(None) };
}

impl Viewport {
    /// Returns the viewport on the screen, or the initial one if no diagram shows this run.
    pub fn shown(session: &Session) -> Viewport {
        let shown = SHOWN.get().filter(|shown| shown.trace == Rc::as_ptr(&session.trace));
        shown.map_or_else(|| Viewport::initial(session), |shown| shown.following(session))
    }

    /// Records this viewport as the one on the screen.
    pub(super) fn mark_shown(self) {
        SHOWN.set(Some(self));
    }

    /// Returns the initial viewport.
    pub fn initial(session: &Session) -> Viewport {
        // Space the events evenly, instead of by time, in imported logs and in a student's variant
        // of an exercise. Both are easier to read that way: a log's events come in bursts, and a
        // variant may begin after a long wait.
        let id = session.exercise().map_or("", |exercise| &exercise.id);
        let is_variant = is_assignment(id) || student_of(id).is_some();
        let axis = if session.trace.is_imported() || is_variant { Axis::Steps } else { Axis::Time };
        let to = default_width(&session.trace, axis);
        let viewport = Viewport {
            axis,
            from: 0.0,
            to,
            cursor: session.cursor(),
            trace: Rc::as_ptr(&session.trace),
            part: None,
            is_pinned: false,
            usual_axis: axis,
            is_axis_chosen: false,
        };
        viewport.keep_in_view(session)
    }

    /// Returns the viewport updated to keep the playhead in view, or fitted to a new story part. It
    /// stays the same unless the cursor or the run has changed.
    pub fn following(self, session: &Session) -> Viewport {
        let run = Rc::as_ptr(&session.trace);
        let same = (self.cursor, self.trace) == (session.cursor(), run);
        if same {
            return self;
        }
        let is_pinned = self.is_pinned && !session.is_playing();
        let mut next = Viewport { cursor: session.cursor(), trace: run, is_pinned, ..self };
        let has_left_part = self.part.is_some() && part_to_follow(session).is_none();
        if !is_pinned && (has_left_part || self.axis != self.usual_axis) {
            let (axis, to) = (self.usual_axis, default_width(&session.trace, self.usual_axis));
            next = Viewport { axis, from: 0.0, to, part: None, ..next };
        }
        if self.trace != run || self.is_pinned && !is_pinned {
            next.part = None;
        }
        if self.trace != run && next.to - next.from > default_width(&session.trace, next.axis) {
            // The run has changed. Limit the width to the default, because the same fraction of a
            // longer run could hold thousands of events.
            next.to = next.from + default_width(&session.trace, next.axis);
        }
        next.keep_in_view(session)
    }

    fn keep_in_view(self, session: &Session) -> Viewport {
        let part = part_to_follow(session).filter(|_| !self.is_pinned);
        if let Some(part) = part.filter(|part| self.part != Some(*part)) {
            return self.fitted_to(&session.trace, part);
        }
        let (at, width) = (self.playhead(session), self.to - self.from);
        let hidden = at < self.from || at > self.to - width * 0.02 && self.to < 1.0;
        if !hidden {
            return self;
        }
        // A chart shows how the values came about, so it needs room before the playhead.
        let past = if session.trace.charts.is_empty() { 0.15 } else { 0.75 };
        let from = (at - width * past).clamp(0.0, 1.0 - width);
        Viewport { from, to: from + width, ..self }
    }

    /// Returns the viewport zoomed so that the events from `first` to `last` fill most of the
    /// width.
    fn fitted_to(self, trace: &Trace, events: fit::EventBounds) -> Viewport {
        let (from, to) = fit::window_around(trace, self.axis, events);
        Viewport { from, to, part: Some(events), ..self }
    }

    /// Returns the viewport as a diagram of this `width` draws it, unless the user controls it. It
    /// holds all of a short run, ends with the present of a live run, and has no piles of events.
    pub(super) fn fitted_into(self, session: &Session, width: f64, end: Option<u32>) -> Viewport {
        if self.is_pinned {
            return self;
        }
        let (trace, cursor) = (&session.trace, session.cursor());
        let last =
            end.or(session.story().last_revealed_event()).unwrap_or(trace.last()).max(cursor);
        let size = ((width / EVENT_WIDTH) as u32).clamp(8, PAGE_EVENTS);
        let is_growing = session.live().is_some() && end.is_none();
        let events = match self.part {
            _ if is_growing => {
                let (first, last) = fit::page_around_cursor(cursor, last, size);
                Some((recent_action(session).map_or(first, |action| action.min(first)), last))
            }
            Some((_, to)) => (f64::from(to) * LABELED_WIDTH <= width).then_some((0, to)),
            None if width < NARROW_WIDTH && last > size && !is_studied(session) => {
                Some(fit::page_around_cursor(cursor, last, size))
            }
            None => None,
        };
        let on = |axis, events| {
            let window = if is_growing { fit::growing_window } else { fit::window_around };
            let (from, to) = window(trace, axis, events);
            Viewport { axis, from, to, ..self }
        };
        // A part is judged with the events that it has yet to reveal, so that it stays in place.
        let last = self.part.map_or(last, |(_, to)| to.max(last));
        let width = if asks_for_delay(session) { width * DELAY_CROWDING } else { width };
        let is_piled = |it: &Viewport| {
            it.axis == Axis::Time && fit::are_events_squeezed(trace, it.window(), last, width)
        };
        let next = events.map_or(self, |events| on(self.axis, events));
        let shown = events.or(self.part);
        let shown = shown.or_else(|| fit::events_in(trace, next.axis, next.window(), last));
        let Some(shown) = shown.filter(|_| is_piled(&next)) else { return next };
        // Only the time axis can show what the nodes' own clocks read.
        let has_clocks =
            (0..).map(NodeId).take(trace.cast.len()).any(|it| trace.clocks.is_relevant(it));
        match on(Axis::Time, shown) {
            tight if !is_piled(&tight) => tight,
            _ if has_clocks || self.is_axis_chosen => next,
            _ => on(Axis::Steps, shown),
        }
    }

    /// Returns the viewport that keeps the axis of `drawn` from now on. A live run would otherwise
    /// switch back and forth as its events come in.
    pub(super) fn with_axis_of(self, drawn: Viewport) -> Viewport {
        if self.axis == drawn.axis { self } else { Viewport { usual_axis: drawn.axis, ..drawn } }
    }

    fn window(&self) -> (f64, f64) {
        (self.from, self.to)
    }

    /// Returns the viewport zoomed in on the rest of its story part, from event `first`. It stays
    /// the same until the playhead has reached that event.
    pub(super) fn starting_at(self, trace: &Trace, first: u32) -> Viewport {
        let part = self.part.filter(|(from, _)| *from < first && first <= self.cursor);
        part.map_or(self, |(_, to)| Viewport { part, ..self.fitted_to(trace, (first, to)) })
    }

    /// Returns the viewport fitted to a run that ends with event `last`, unless the user controls
    /// it. Of a long run, it shows the page of events with the playhead.
    pub(super) fn ending_at(self, session: &Session, last: u32) -> Viewport {
        let page = 2 * PAGE_EVENTS;
        let end = last - last.saturating_sub(session.cursor()) / page * page;
        let [from, to] = [end.saturating_sub(page), end.max(session.cursor())]
            .map(|event| axis_fraction_of(&session.trace, self.axis, event));
        if self.is_pinned || to <= from { self } else { Viewport { from, to, ..self } }
    }

    /// Returns the viewport marked as user-controlled, so that it no longer zooms to each story
    /// part.
    pub fn pinned(self) -> Viewport {
        Viewport { is_pinned: true, ..self }
    }

    /// Whether the user has taken control of the viewport.
    pub fn is_pinned(&self) -> bool {
        self.is_pinned
    }

    /// Returns the first and last event of the story part that the viewport is fitted to, if any.
    pub fn part(&self) -> Option<(u32, u32)> {
        self.part
    }

    /// Returns the playhead's position as a fraction of the axis.
    pub fn playhead(&self, session: &Session) -> f64 {
        axis_fraction_of(&session.trace, self.axis, session.cursor())
    }

    /// Scales the width by `factor`. The point `around`, a fraction of the axis, stays in place.
    pub fn zoomed(self, trace: &Trace, factor: f64, around: f64) -> Viewport {
        let min_width = min_window_width(trace, self.axis);
        let factor = factor.max(min_width / (self.to - self.from).max(1e-9));
        let (from, to) = zoomed((self.from, self.to), factor, around);
        Viewport { from, to, ..self }
    }

    /// Pans by a fraction of the axis.
    pub fn panned(self, by: f64) -> Viewport {
        let (from, to) = panned((self.from, self.to), by);
        Viewport { from, to, ..self }
    }

    /// Zooms out to the whole run.
    pub fn whole(self, session: &Session) -> Viewport {
        let axis = self.usual_axis;
        // The trace of a live run reaches beyond its present.
        let last = session.story().last_revealed_event().filter(|_| session.live().is_some());
        let to = last.map_or(1.0, |last| fit::growing_window(&session.trace, axis, (0, last)).1);
        Viewport { axis, from: 0.0, to, part: None, ..self }
    }

    /// Switches between the time axis and the step axis, centering the playhead.
    pub fn with_other_axis(self, session: &Session) -> Viewport {
        let axis = match self.axis {
            Axis::Time => Axis::Steps,
            Axis::Steps => Axis::Time,
        };
        let at = axis_fraction_of(&session.trace, axis, session.cursor());
        let width = self.to - self.from;
        let from = (at - width / 2.0).clamp(0.0, 1.0 - width);
        Viewport { axis, from, to: from + width, usual_axis: axis, is_axis_chosen: true, ..self }
    }
}

/// Returns the event range of the story part to zoom in on. An exercise has no parts.
///
/// Returns `None` before the first step, and while the user studies an event or a cut across the
/// lanes. Also returns `None` if the run has charts, which share the axis and must show earlier
/// values.
fn part_to_follow(session: &Session) -> Option<(u32, u32)> {
    let has_begun = session.cursor() > session.trace.opening_event;
    let can_zoom = has_begun && !is_studied(session) && session.trace.charts.is_empty();
    // A reader who has seen all of a prepared run gets an overview.
    let has_own_faults =
        !session.story().is_unchanged_original() && !session.link.interventions.is_empty();
    let is_reading = session.story().last_revealed_event().is_some()
        || session.story().is_changed()
        || has_own_faults;
    // The ending sums up the whole run.
    let has_ended = session.cursor() == session.trace.last();
    session.story().part_range().filter(|_| can_zoom && is_reading && !has_ended)
}

/// Returns the event of a presenter's latest action, while it can be shown with its consequences.
fn recent_action(session: &Session) -> Option<u32> {
    let events = session.trace.interventions.iter().filter_map(|intervention| intervention.event);
    let latest = events.filter(|event| *event <= session.cursor()).max()?;
    (session.transport.is_presented() && session.cursor() - latest <= 2 * PAGE_EVENTS)
        .then_some(latest)
}

/// Whether an exercise lets the user delay a message.
pub fn asks_for_delay(session: &Session) -> bool {
    session
        .exercise()
        .into_iter()
        .flat_map(|exercise| &exercise.budget)
        .any(|it| it.verb == "delay")
}

/// Whether the user studies an event or a cut across the lanes.
pub fn is_studied(session: &Session) -> bool {
    session.selection.cut().is_some() || matches!(session.selected(), Some(Target::Event(_)))
}

/// Returns the default viewport width as a fraction of the axis.
fn default_width(trace: &Trace, axis: Axis) -> f64 {
    match trace.last() {
        last if last <= PAGE_EVENTS + PAGE_EVENTS / 2 => 1.0,
        _ => axis_fraction_of(trace, axis, PAGE_EVENTS).clamp(0.01, 1.0),
    }
}
