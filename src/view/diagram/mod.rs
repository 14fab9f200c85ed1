//! Draws the space-time diagram, which has a lane (a horizontal line) for each node and an arrow
//! for each message (Lamport 1978).
//!
//! A run can have ten thousand events, but the diagram must stay below [`ELEMENTS_MAX`] SVG
//! elements. So the level of detail falls as more of a run becomes visible. The first step omits
//! the descriptions and the chips (labels that show a node's new state). The second step omits
//! individual arrows and events.
//!
//! Every level still draws the current event and the playhead, the line that marks it. Every level
//! also draws crashes, partitions, violated properties and flags (labels for what a node
//! announces).

mod arrow_labels;
mod arrows;
mod bars;
mod cuts;
mod dense;
#[doc(hidden)]
pub mod dial;
mod events;
pub mod export;
mod focus;
#[doc(hidden)]
pub mod fold;
mod ghosts;
mod lanes;
pub(super) mod layout;
mod local_clock;
mod overlaps;
pub(super) mod playhead;
pub(super) mod routes;
pub(super) mod tags;
#[doc(hidden)]
pub mod viewport;
pub(super) mod x_axis;

use crate::run::cut::Cut;
use crate::run::trace::{Message, RecordKind, Trace};
use crate::sim::sorted::sort_by_key;
use crate::sim::time::{NodeId, Time};
use crate::view::labels;
use crate::view::shapes::{Point, Scene, Shape, Target};
use arrows::ArrowDetail;
use events::FaultTransitions;
use layout::Plot;
use playhead::playhead;
use std::fmt;
use std::rc::Rc;
use tags::{BoundingBox, Placer};
use x_axis::Scale;

/// Maximum number of elements in a diagram; see [`Scene::elements`].
pub const ELEMENTS_MAX: usize = 4_500;
/// Number of SVG elements at full detail: (per event, per message, per event with a chip or flag).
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
const SINGLES_MAX: usize = 60;

/// The unit of the x-axis.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub enum Axis {
    /// Simulated time, to scale.
    #[default]
    Time,
    /// One step per event.
    Steps,
}

/// Options for drawing the diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct SpacetimeOptions {
    /// The width, in drawing units.
    pub width: f64,
    /// Distance between lanes; the height of the drawing follows from it.
    pub lane_height: f64,
    /// The nodes that get a lane, or `None` for all. The others are folded into a band.
    pub lanes: Option<Rc<[NodeId]>>,
    /// The unit of the x-axis.
    pub axis: Axis,
    /// Left end of the visible window, as a fraction (0 to 1) of the whole axis.
    pub from: f64,
    /// Right end of the visible window, as a fraction (0 to 1) of the whole axis.
    pub to: f64,
    /// The selected item. Selecting an event shades its causal past, its causal future and the
    /// concurrent events.
    pub selected: Option<Target>,
    /// The hovered item.
    pub hovered: Option<Target>,
    /// The last event to draw, or `None` for the whole run.
    pub until: Option<u32>,
    /// Whether to hide the chips and flags of events after the cursor. This is set while the story
    /// asks a question, so that the diagram does not give away the answer.
    pub discreet: bool,
    /// Whether to show each event's logical clock beside it, where there is room.
    pub clocks: bool,
    /// A second event to compare with the selected one. The causal chain between them is
    /// highlighted if there is one.
    pub compared: Option<u32>,
    /// A cut to draw: a line across all lanes that defines a global state.
    pub cut: Option<Cut>,
    /// Another run of the same cluster, drawn behind this one.
    pub ghost: Option<Ghost>,
    /// The id of a message that is being dragged, and the arrival time to preview.
    pub dragged: Option<(u32, Time)>,
    /// The event at which this run first differs from another.
    pub differs: Option<u32>,
}

/// Another run to draw in the background, and the first event to show of it.
#[derive(Clone)]
pub struct Ghost {
    /// The other run.
    pub trace: Rc<Trace>,
    /// The first event at which the two runs differ.
    pub from: u32,
}

impl PartialEq for Ghost {
    fn eq(&self, other: &Ghost) -> bool {
        Rc::ptr_eq(&self.trace, &other.trace) && self.from == other.from
    }
}

impl fmt::Debug for Ghost {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let events = self.trace.records.len();
        write!(f, "Ghost {{ from event {} of {events} }}", self.from)
    }
}

impl Default for SpacetimeOptions {
    fn default() -> Self {
        SpacetimeOptions {
            width: 760.0,
            lane_height: 42.0,
            lanes: None,
            axis: Axis::Time,
            from: 0.0,
            to: 1.0,
            selected: None,
            hovered: None,
            until: None,
            discreet: false,
            clocks: false,
            compared: None,
            cut: None,
            ghost: None,
            dragged: None,
            differs: None,
        }
    }
}

/// Draws the run as a space-time diagram, with the playhead at event `cursor`.
pub fn spacetime(trace: &Trace, cursor: u32, options: &SpacetimeOptions) -> Scene {
    with_labels(trace, cursor, options, None)
}

/// Like [`spacetime`], but also labels the messages sent in an inclusive range of events.
pub fn with_labels(
    trace: &Trace,
    cursor: u32,
    options: &SpacetimeOptions,
    labeled: Option<(u32, u32)>,
) -> Scene {
    let plot = Plot::new(trace, cursor, options);
    let mut shapes = lanes::axis(&plot);
    let ghost = options.ghost.as_ref().and_then(|other| ghosts::ghost(&plot, other));
    shapes.extend(ghost.map(Shape::Group));
    shapes.extend(lanes::partitions(&plot));
    shapes.extend(fold::band(&plot));
    shapes.extend(lanes::lanes(&plot));
    shapes.extend(local_clock::ticks(&plot));
    let visible = Visible::new(&plot);
    let (mut placer, mut events) = (Placer::default(), Vec::new());
    match visible.detail {
        Detail::Full => draw_full(&plot, &visible, &mut placer, &mut events),
        Detail::Plain => draw_plain(&plot, &visible, &mut placer, &mut events),
        Detail::Dense => draw_dense(&plot, &visible, &mut placer, &mut events),
    }
    // Bars lie underneath the events, so the bars' shapes are added first. But the bars are
    // computed after the flags, so that the flags get the first choice of label positions.
    let bars = bars::visible_bars(&plot);
    shapes.extend(bars::bars(&plot, &bars, &mut placer));
    shapes.extend(overlaps::bands(&plot));
    shapes.extend(focus::chain(&plot));
    shapes.extend(events);
    let dragged = options.dragged.and_then(|(id, time)| arrows::dragged(&plot, id, time));
    shapes.extend(dragged.map(Shape::Group));
    shapes.extend(overlaps::labels(&plot, &mut placer));
    bars.iter().for_each(|bar| placer.reserve(bar.bounds(&plot)));
    shapes.extend(local_clock::time_labels(&plot, &mut placer));
    if let Some((first, last)) = labeled {
        shapes.extend(arrow_labels::labels(&plot, first..=last, &mut placer));
    }
    shapes.extend(lanes::divergence_flag(&plot));
    shapes.extend(playhead(&plot));
    if options.clocks {
        // Draw the clocks over the playhead, which would otherwise strike through one of them.
        draw_clocks(&plot, &visible, &mut placer, &mut shapes);
    }
    shapes.extend(cuts::cut(&plot).map(Shape::Group));
    let when = |before: &str, at: u32| match trace.is_timed() {
        true => format!("{before}{}", trace.record(at).time),
        false => String::new(),
    };
    Scene {
        width: layout::width(options),
        height: plot.height(),
        label: format!(
            "Space-time diagram: {} nodes and {} events{}. The playhead is at event {}{}.",
            trace.cast.len(),
            // An imported log's start event is synthetic, so it is not counted.
            trace.records.len() - usize::from(trace.is_imported()),
            when(" until ", trace.last()),
            plot.cursor,
            when(", ", plot.cursor),
        ),
        shapes,
    }
}

/// Returns the event nearest to `point` along the axis. Of several events at one position, returns
/// the last.
pub fn event_near(trace: &Trace, options: &SpacetimeOptions, point: Point) -> u32 {
    let scale = scale_of(trace, options);
    let value = scale.value(point.x.clamp(scale.left, scale.right)).max(0.0);
    match options.axis {
        Axis::Steps => (value.round() as u32).min(trace.last()),
        Axis::Time => {
            let time = |at: usize| trace.records[at].time.0 as f64;
            let last = trace.records.len() - 1;
            let after = trace.records.partition_point(|r| (r.time.0 as f64) < value);
            let before = after.saturating_sub(1);
            let after = after.min(last);
            let nearest = match value - time(before) <= time(after) - value {
                true => before,
                false => after,
            };
            trace.event_at(trace.records[nearest].time)
        }
    }
}

/// Returns the x-coordinates of the window's two ends, `options.from` and `options.to`.
pub fn sides(trace: &Trace, options: &SpacetimeOptions) -> (f64, f64) {
    scale_of(trace, options).window()
}

/// Returns the position of event `at` as a fraction (0 to 1) of the whole axis.
pub fn share_of(trace: &Trace, axis: Axis, at: u32) -> f64 {
    x_axis::share_of(trace, axis, at)
}

/// Returns the x-axis for these options.
pub fn scale_of(trace: &Trace, options: &SpacetimeOptions) -> Scale {
    let (left, right) = layout::sides(trace, options);
    Scale::new(trace, options.axis, (options.from, options.to), left, right)
}

/// A diagram's level of detail.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
enum Detail {
    Full,
    Plain,
    Dense,
}

/// The part of a run that is within the window.
struct Visible {
    events: Vec<u32>,
    messages: Vec<u32>,
    transitions: FaultTransitions,
    detail: Detail,
}

impl Visible {
    fn new(plot: &Plot<'_>) -> Visible {
        let trace = plot.trace;
        // The current and the selected event come last, so that they are drawn on top.
        let all = plot
            .scale
            .events(trace)
            .filter(|at| *at <= plot.last_revealed && fold::is_drawn_individually(plot, *at));
        let (above, mut events): (Vec<u32>, Vec<u32>) =
            all.partition(|at| dense::is_emphasized(plot, *at));
        events.extend(above);
        let is_in_window = |message: &Message| {
            let (begin, end) = routes::span(plot, message);
            begin <= plot.scale.right && end >= plot.scale.left
        };
        let is_shown = |id: u32, message: &Message| {
            fold::is_message_shown(plot, message) || plot.focus.is_highlighted(Target::Letter(id))
        };
        let messages = routes::near_window(plot).map(|id| (id, &trace.letters[id as usize]));
        let messages = messages.filter(|(id, message)| {
            message.sent_by <= plot.last_revealed && is_shown(*id, message) && is_in_window(message)
        });
        let messages: Vec<u32> = messages.map(|(id, _)| id).collect();
        let tagged = |event: &&u32| {
            let record = trace.record(**event);
            record.chip.is_some() || record.notes.iter().any(|note| note.flag.is_some())
        };
        let tags = events.iter().filter(tagged).count();
        let bars: usize = trace.bars.iter().take(bars::BARS_MAX).map(bars::shape_count).sum();
        let interval_cost = bars + overlaps::shape_count(trace) + local_clock::shape_count(plot);
        let fixed_cost =
            interval_cost + 4 * plot.lanes.shown + 4 * trace.stretches.len().min(SINGLES_MAX);
        let clocked = |event: &&u32| plot.options.clocks && trace.record(**event).clock.is_some();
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

fn draw_full(plot: &Plot<'_>, visible: &Visible, placer: &mut Placer, shapes: &mut Vec<Shape>) {
    let arrow = |id: &u32| arrows::arrow(plot, *id, ArrowDetail::Full);
    shapes.extend(visible.messages.iter().filter_map(arrow).map(Shape::Group));
    for at in &visible.events {
        let label = labels::event(plot.trace, *at);
        shapes.push(Shape::Group(events::event(plot, *at, &visible.transitions, Some(label))));
    }
    draw_labels(plot, visible, placer, shapes, |_| true);
    for id in &visible.messages {
        let message = &plot.trace.letters[*id as usize];
        let Some((at, text, width)) = arrows::note(plot, message) else {
            continue;
        };
        let bounds = BoundingBox::around(Point::new(at.x, at.y - 3.5), width, 11.0);
        if placer.place([bounds]).is_some() {
            shapes.push(text);
        }
    }
}

fn draw_plain(plot: &Plot<'_>, visible: &Visible, placer: &mut Placer, shapes: &mut Vec<Shape>) {
    let arrow = |id: &u32| arrows::arrow(plot, *id, ArrowDetail::Plain);
    shapes.extend(visible.messages.iter().filter_map(arrow).map(Shape::Group));
    for at in &visible.events {
        let label = dense::is_emphasized(plot, *at).then(|| labels::event(plot.trace, *at));
        shapes.push(Shape::Group(events::event(plot, *at, &visible.transitions, label)));
    }
    draw_labels(plot, visible, placer, shapes, |at| has_flag(plot, at));
}

fn draw_dense(plot: &Plot<'_>, visible: &Visible, placer: &mut Placer, shapes: &mut Vec<Shape>) {
    let trace = plot.trace;
    let messages = visible.messages.iter().map(|id| &trace.letters[*id as usize]);
    shapes.extend(dense::density(
        plot,
        messages.filter(|message| arrows::is_end_revealed(plot, message)),
    ));
    let singles = individual_messages(plot, visible);
    let arrow = |id: &u32| arrows::arrow(plot, *id, ArrowDetail::Full);
    shapes.extend(singles.iter().filter_map(arrow).map(Shape::Group));
    shapes.extend(dense::ticks(plot, &visible.events));
    let fault = |at: u32| trace.record(at).kind == RecordKind::Fault;
    let is_focused = |at: &&u32| {
        dense::is_emphasized(plot, **at) || plot.focus.is_highlighted(Target::Event(**at))
    };
    let faults = visible.events.iter().filter(|at| fault(**at) && !is_focused(at));
    let singles = faults.take(SINGLES_MAX);
    for at in singles.chain(visible.events.iter().filter(is_focused)) {
        let label = labels::event(trace, *at);
        shapes.push(Shape::Group(events::event(plot, *at, &visible.transitions, Some(label))));
    }
    draw_labels(plot, visible, placer, shapes, |at| has_flag(plot, at));
}

/// Returns the messages that a dense diagram draws individually, the most important last.
fn individual_messages(plot: &Plot<'_>, visible: &Visible) -> Vec<u32> {
    let trace = plot.trace;
    let current = trace.record(plot.cursor);
    let is_current = |id: u32, message: &Message| {
        current.message == Some(id)
            || message.sent_by == plot.cursor
            || dense::is_emphasized(plot, message.sent_by)
    };
    let is_important = |id: u32, message: &Message| {
        plot.focus.is_highlighted(Target::Letter(id))
            || plot.focus.is_in_chain(message)
            || plot.focus.is_orphan(id)
    };
    let (mut important, mut others) = (Vec::new(), Vec::new());
    for id in &visible.messages {
        let message = &trace.letters[*id as usize];
        if is_important(*id, message) {
            important.push(*id);
        } else if is_current(*id, message) {
            others.push(*id);
        }
    }
    important.truncate(SINGLES_MAX);
    others.truncate(SINGLES_MAX - important.len());
    others.extend(important);
    others
}

fn has_flag(plot: &Plot<'_>, at: u32) -> bool {
    let notes = &plot.trace.record(at).notes;
    dense::is_emphasized(plot, at) || notes.iter().any(|note| note.flag.is_some())
}

/// Draws the markers of violated properties, and the chips and flags of the events for which
/// `wanted` is true. The current and the selected event get the first choice of positions.
fn draw_labels(
    plot: &Plot<'_>,
    visible: &Visible,
    placer: &mut Placer,
    shapes: &mut Vec<Shape>,
    wanted: impl Fn(u32) -> bool,
) {
    let is_shown = |at: &&u32| !plot.options.discreet || **at <= plot.cursor;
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
        tags::tags(plot, at, placer, shapes);
    }
}

/// Draws the events' logical clocks in the space that other labels have left free. The clocks of
/// the current, selected and compared events are placed first. A dense diagram shows no other
/// clocks.
fn draw_clocks(plot: &Plot<'_>, visible: &Visible, placer: &mut Placer, shapes: &mut Vec<Shape>) {
    let is_focused = |at: u32| dense::is_emphasized(plot, at) || plot.focus.is_compared(at);
    let is_shown = |at: &u32| !plot.options.discreet || *at <= plot.cursor;
    let events = visible.events.iter().copied().filter(is_shown);
    let (first, mut rest): (Vec<u32>, Vec<u32>) = events.partition(|at| is_focused(*at));
    if visible.detail == Detail::Dense {
        rest.clear();
    }
    shapes.extend(first.into_iter().chain(rest).filter_map(|at| tags::clock(plot, at, placer)));
}
