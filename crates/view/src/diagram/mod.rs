//! Draws the space-time diagram (Lamport 1978), which shows nodes as lanes (horizontal lines) and
//! messages as arrows. This file sets the order of the layers, and has the text that summarizes the
//! diagram for screen readers.
//!
//! A run can have ten thousand events, but the diagram must stay below [`ELEMENTS_MAX`] SVG
//! elements. So the level of detail falls as more of a run becomes visible. Event descriptions and
//! state labels are dropped first, then individual arrows and events.
//!
//! Every level shows the current event, crashes, partitions, broken guarantees, and the flags for
//! what nodes announce.

mod arrow_labels;
mod arrows;
mod axis_labels;
mod bars;
mod cuts;
mod dense;
mod detail;
pub mod dial;
mod divergence_flag;
mod event_labels;
mod events;
pub mod export;
pub mod fit;
mod focus;
pub mod fold;
mod previous_run;
mod lanes;
pub(super) mod layout;
mod local_clock;
mod options;
mod overlaps;
pub mod part;
mod partitions;
pub(super) mod playhead;
mod pointer;
pub(super) mod routes;
pub mod viewport;
pub(super) mod x_axis;

use crate::label_placement::Placer;
use crate::shapes::{Drawing, Shape};
use dense::draw_dense;
use detail::{Detail, Visible, draw_clocks, draw_full, draw_plain};
use layout::Plot;
use lesson::run::trace::Trace;
use playhead::playhead;
use sim::sorted::SortedSet;
use x_axis::Scale;

pub use detail::ELEMENTS_MAX;
pub use event_labels::is_vector;
pub use options::{Axis, PreviousRun, SpacetimeOptions};
pub use pointer::event_near;

/// Draws the run as a space-time diagram, with the playhead at event `cursor`.
pub fn spacetime(trace: &Trace, cursor: u32, options: &SpacetimeOptions) -> Drawing {
    spacetime_with_labels(trace, cursor, options, None, None)
}

/// Like [`spacetime`], but also labels the messages of an inclusive range of events. With
/// `only`, it leaves out the messages that are not in that set.
pub fn spacetime_with_labels(
    trace: &Trace,
    cursor: u32,
    options: &SpacetimeOptions,
    labeled: Option<(u32, u32)>,
    only: Option<&SortedSet<u32>>,
) -> Drawing {
    let mut plot = Plot::new(trace, cursor, options);
    plot.message_filter = only;
    let mut shapes = axis_labels::axis(&plot);
    let previous_run =
        options.previous_run.as_ref().and_then(|other| previous_run::previous_run(&plot, other));
    shapes.extend(previous_run.map(Shape::Group));
    shapes.extend(partitions::partitions(&plot));
    shapes.extend(fold::folded_nodes_band(&plot));
    shapes.extend(lanes::lanes(&plot));
    shapes.extend(local_clock::ticks(&plot));
    let visible = Visible::new(&plot);
    let (mut placer, mut events) = (Placer::default(), Vec::new());
    divergence_flag::reserve(&plot, &mut placer);
    match visible.detail {
        Detail::Full => draw_full(&plot, &visible, &mut placer, &mut events),
        Detail::Plain => draw_plain(&plot, &visible, &mut placer, &mut events),
        Detail::Dense => draw_dense(&plot, &visible, &mut placer, &mut events),
    }
    // Bars are drawn underneath the events. They are laid out second, so that the events' labels
    // get the first choice of position.
    let bars = bars::visible_bars(&plot);
    shapes.extend(bars::bars(&plot, &bars, &mut placer));
    shapes.extend(overlaps::bands(&plot));
    shapes.extend(focus::causal_chain(&plot));
    shapes.extend(events);
    let dragged =
        options.dragged_arrival.and_then(|(id, time)| arrows::drag_preview(&plot, id, time));
    shapes.extend(dragged.map(Shape::Group));
    shapes.extend(overlaps::labels(&plot, &mut placer));
    bars.iter().for_each(|bar| placer.reserve(bar.bounds(&plot)));
    shapes.extend(local_clock::time_labels(&plot, &mut placer));
    if let Some((first, last)) = labeled {
        shapes.extend(arrow_labels::labels(&plot, &visible, first..=last, &mut placer));
    }
    shapes.extend(divergence_flag::divergence_flag(&plot));
    shapes.extend(playhead(&plot));
    if options.shows_logical_clocks {
        // Draw the clocks over the playhead, which would otherwise strike through one of them.
        draw_clocks(&plot, &visible, &mut placer, &mut shapes);
    }
    shapes.extend(cuts::cut(&plot).map(Shape::Group));
    let when = |before: &str, at: u32| {
        if trace.is_timed() { format!("{before}{}", trace.record(at).time) } else { String::new() }
    };
    Drawing {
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

/// Returns the x-coordinates of `options.from` and `options.to`, the two ends of the visible part
/// of the run.
pub fn window_edges(trace: &Trace, options: &SpacetimeOptions) -> (f64, f64) {
    scale_of(trace, options).window()
}

/// Returns the position of event `at` as a fraction (0 to 1) of the whole axis.
pub fn axis_fraction_of(trace: &Trace, axis: Axis, at: u32) -> f64 {
    x_axis::axis_fraction_of(trace, axis, at)
}

/// Returns the x-axis for these options.
pub fn scale_of(trace: &Trace, options: &SpacetimeOptions) -> Scale {
    let (left, right) = layout::plot_edges(trace, options);
    Scale::new(trace, options.axis, (options.window_start, options.window_end), left, right)
}
