//! The options for drawing the space-time diagram, and their defaults.

use crate::shapes::Target;
use lesson::run::cut::Cut;
use lesson::run::trace::Trace;
use sim::time::{NodeId, Time};
use std::fmt;
use std::rc::Rc;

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
    pub nodes_with_lane: Option<Rc<[NodeId]>>,
    /// The unit of the x-axis.
    pub axis: Axis,
    /// Left end of the visible window, as a fraction (0 to 1) of the whole axis.
    pub window_start: f64,
    /// Right end of the visible window, as a fraction (0 to 1) of the whole axis.
    pub window_end: f64,
    /// The selected item. Selecting an event shades its causal past, its causal future and the
    /// concurrent events.
    pub selected: Option<Target>,
    /// The hovered item.
    pub hovered: Option<Target>,
    /// The last event to draw, or `None` for the whole run.
    pub last_revealed: Option<u32>,
    /// Whether to hide the event labels, bars, violations and chart curves after the cursor. This
    /// is set while the story asks a question, so that the diagram does not give away the answer.
    pub hides_future: bool,
    /// Whether to show each event's logical clock beside it, where there is room.
    pub shows_logical_clocks: bool,
    /// A second event to compare with the selected one. The causal chain between them is
    /// highlighted if there is one.
    pub compared_event: Option<u32>,
    /// A cut to draw: a line across all lanes that defines a global state.
    pub cut: Option<Cut>,
    /// Another run of the same cluster, drawn behind this one.
    pub previous_run: Option<PreviousRun>,
    /// The id of a message that is being dragged, and the arrival time to preview.
    pub dragged_arrival: Option<(u32, Time)>,
    /// The event at which this run first differs from another.
    pub divergence_event: Option<u32>,
}

/// Another run to draw in the background, and the first event to show of it.
#[derive(Clone)]
pub struct PreviousRun {
    /// The other run.
    pub trace: Rc<Trace>,
    /// The first event at which the two runs differ.
    pub divergence_event: u32,
}

impl PartialEq for PreviousRun {
    fn eq(&self, other: &PreviousRun) -> bool {
        Rc::ptr_eq(&self.trace, &other.trace) && self.divergence_event == other.divergence_event
    }
}

impl fmt::Debug for PreviousRun {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let events = self.trace.records.len();
        write!(f, "Ghost {{ from event {} of {events} }}", self.divergence_event)
    }
}

impl Default for SpacetimeOptions {
    fn default() -> Self {
        SpacetimeOptions {
            width: 760.0,
            lane_height: 42.0,
            nodes_with_lane: None,
            axis: Axis::Time,
            window_start: 0.0,
            window_end: 1.0,
            selected: None,
            hovered: None,
            last_revealed: None,
            hides_future: false,
            shows_logical_clocks: false,
            compared_event: None,
            cut: None,
            previous_run: None,
            dragged_arrival: None,
            divergence_event: None,
        }
    }
}
