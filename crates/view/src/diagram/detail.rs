//! The space-time diagram's levels of detail, which keep the number of SVG elements within a limit.
//! The level determines which events get labels, and how many messages, faults and notes
//! are drawn individually.
//!
//! There are three levels. *Full* draws everything. *Plain* has simpler arrows and fewer labels.
//! *Dense* has tick marks and histograms, and is drawn by `dense.rs`.

use super::arrows::{self, ArrowDetail};
use super::events::{self, FaultTransitions};
use super::layout::Plot;
use super::{bars, dense, event_labels, fold, local_clock, overlaps, part, routes};
use crate::label_placement::{BoundingBox, Placer};
use crate::labels;
use crate::shapes::{Point, Shape, Target};
use lesson::run::trace::Message;
use sim::sorted::sort_by_key;

/// Maximum number of elements in a diagram; see
/// [`Drawing::element_count`](crate::Drawing::element_count).
pub const ELEMENTS_MAX: usize = 4_500;
/// Number of SVG elements at full detail: (per event, per message, per event with a chip or flag).
/// A chip is a label with a node's new state. A flag is a label with what a node announces.
const COST_FULL: (usize, usize, usize) = (4, 9, 3);
/// Like `COST_FULL`, at plain detail.
const COST_PLAIN: (usize, usize, usize) = (2, 2, 0);
/// Number of elements per logical clock, at any level of detail.
const COST_CLOCK: usize = 2;
/// The budget of SVG elements. The diagram is drawn at the highest level of detail whose estimated
/// number of elements fits into this budget. The rest of `ELEMENTS_MAX` is a reserve for shapes
/// that the estimate omits, such as the axis and the playhead.
const ELEMENT_BUDGET: usize = 3_600;
/// Maximum number of messages, faults or flags that are drawn individually at reduced detail. The
/// limit applies to each of the three separately.
pub(super) const SINGLES_MAX: usize = 60;

/// A diagram's level of detail.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum Detail {
    Full,
    Plain,
    Dense,
}

/// The part of a run that is within the window (the range of the x-axis that is on screen).
pub(super) struct Visible {
    pub(super) events: Vec<u32>,
    pub(super) messages: Vec<u32>,
    pub(super) transitions: FaultTransitions,
    pub(super) detail: Detail,
}

impl Visible {
    pub(super) fn new(plot: &Plot<'_>) -> Visible {
        let trace = plot.trace;
        // The current and the selected event come last, so that they are drawn on top.
        let all = plot
            .scale
            .visible_events(trace)
            .filter(|at| *at <= plot.last_revealed && fold::is_drawn_individually(plot, *at));
        let all = all.filter(|at| part::has_event(plot, *at));
        let (above, mut events): (Vec<u32>, Vec<u32>) =
            all.partition(|at| dense::is_emphasized(plot, *at));
        events.extend(above);
        let is_shown = |id: u32, message: &Message| {
            fold::is_message_shown(plot, message) && part::has_message(plot, id)
                || plot.highlight_state.is_highlighted(Target::Message(id))
        };
        let messages =
            routes::messages_near_window(plot).map(|id| (id, &trace.messages[id as usize]));
        let messages = messages.filter(|(id, message)| {
            message.send_event <= plot.last_revealed
                && is_shown(*id, message)
                && routes::is_in_window(plot, message)
        });
        let messages: Vec<u32> = messages.map(|(id, _)| id).collect();
        let tagged = |event: &&u32| {
            let record = trace.record(**event);
            record.badge.is_some() || record.notes.iter().any(|note| note.flag_label.is_some())
        };
        let tags = events.iter().filter(tagged).count();
        let bars: usize =
            trace.state_intervals.iter().take(bars::BARS_MAX).map(bars::shape_count).sum();
        let interval_cost = bars + overlaps::shape_count(trace) + local_clock::shape_count(plot);
        let fixed_cost = interval_cost
            + 4 * plot.lanes.row_count
            + 4 * trace.fault_intervals.len().min(SINGLES_MAX);
        let clocked = |event: &&u32| {
            plot.options.shows_logical_clocks && trace.record(**event).clock.is_some()
        };
        let clocks = COST_CLOCK * events.iter().filter(clocked).count();
        let budget = ELEMENT_BUDGET.saturating_sub(fixed_cost);
        let fits = |(event, message, tag): (usize, usize, usize)| {
            event * events.len() + message * messages.len() + tag * tags + clocks <= budget
        };
        let detail = match (fits(COST_FULL), fits(COST_PLAIN)) {
            (true, _) => Detail::Full,
            (false, true) => Detail::Plain,
            (false, false) => Detail::Dense,
        };
        Visible { events, messages, transitions: events::fault_transitions(plot), detail }
    }
}

pub(super) fn draw_full(
    plot: &Plot<'_>,
    visible: &Visible,
    placer: &mut Placer,
    shapes: &mut Vec<Shape>,
) {
    let arrow = |id: &u32| arrows::arrow(plot, *id, ArrowDetail::Full);
    shapes.extend(visible.messages.iter().filter_map(arrow).map(Shape::Group));
    for at in &visible.events {
        let label = labels::event_label(plot.trace, *at);
        shapes.push(Shape::Group(events::event(plot, *at, &visible.transitions, Some(label))));
    }
    draw_labels(plot, visible, placer, shapes, |_| true);
    for id in &visible.messages {
        let message = &plot.trace.messages[*id as usize];
        let Some((at, text, width)) = arrows::note(plot, message) else {
            continue;
        };
        let bounds = BoundingBox::around(Point::new(at.x, at.y - 3.5), width, 11.0);
        if placer.place([bounds]).is_some() {
            shapes.push(text);
        }
    }
}

pub(super) fn draw_plain(
    plot: &Plot<'_>,
    visible: &Visible,
    placer: &mut Placer,
    shapes: &mut Vec<Shape>,
) {
    let arrow = |id: &u32| arrows::arrow(plot, *id, ArrowDetail::Plain);
    shapes.extend(visible.messages.iter().filter_map(arrow).map(Shape::Group));
    for at in &visible.events {
        let label = dense::is_emphasized(plot, *at).then(|| labels::event_label(plot.trace, *at));
        shapes.push(Shape::Group(events::event(plot, *at, &visible.transitions, label)));
    }
    draw_labels(plot, visible, placer, shapes, |at| has_flag(plot, at));
}

/// Whether event `at` keeps its labels at reduced detail: it has a flag, or it is the current or
/// the selected event.
pub(super) fn has_flag(plot: &Plot<'_>, at: u32) -> bool {
    let notes = &plot.trace.record(at).notes;
    dense::is_emphasized(plot, at) || notes.iter().any(|note| note.flag_label.is_some())
}

/// Draws the markers of violated guarantees, and the chips and flags of the events for which
/// `wanted` is true. The current and the selected event get the first choice of positions.
pub(super) fn draw_labels(
    plot: &Plot<'_>,
    visible: &Visible,
    placer: &mut Placer,
    shapes: &mut Vec<Shape>,
    wanted: impl Fn(u32) -> bool,
) {
    let is_shown = |at: &&u32| !plot.options.hides_future || **at <= plot.cursor;
    let events = || visible.events.iter().filter(is_shown);
    shapes.extend(events().filter_map(|at| events::violation_line(plot, *at)).map(Shape::Group));
    let (first, mut rest): (Vec<u32>, Vec<u32>) =
        events().filter(|at| wanted(**at)).partition(|at| dense::is_emphasized(plot, **at));
    if visible.detail != Detail::Full && rest.len() > SINGLES_MAX {
        // If there are too many, keep those nearest to the playhead.
        sort_by_key(&mut rest, |at| (at.abs_diff(plot.cursor), *at));
        rest.truncate(SINGLES_MAX);
    }
    for at in first.into_iter().chain(rest) {
        event_labels::draw_chip_and_flags(plot, at, placer, shapes);
    }
}

/// Draws the events' logical clocks in the space that other labels have left free. The clocks of
/// the current, selected and compared events are placed first. A dense diagram shows no other
/// clocks.
pub(super) fn draw_clocks(
    plot: &Plot<'_>,
    visible: &Visible,
    placer: &mut Placer,
    shapes: &mut Vec<Shape>,
) {
    let is_focused =
        |at: u32| dense::is_emphasized(plot, at) || plot.highlight_state.is_compared(at);
    let is_shown = |at: &u32| !plot.options.hides_future || *at <= plot.cursor;
    let events = visible.events.iter().copied().filter(is_shown);
    let (first, mut rest): (Vec<u32>, Vec<u32>) = events.partition(|at| is_focused(*at));
    if visible.detail == Detail::Dense {
        rest.clear();
    }
    shapes.extend(
        first
            .into_iter()
            .chain(rest)
            .filter_map(|at| event_labels::logical_clock_label(plot, at, placer)),
    );
}
