//! The views: they turn a trace and a cursor (the current event) into shapes, and shapes into SVG.
//!
//! | Module | Draws |
//! |---|---|
//! | [`stage`] | A pattern's own scene, with highlighting and motion |
//! | [`ring`] | Nodes as cards on a ring, for patterns without a scene and for large clusters |
//! | [`diagram`] | The space-time diagram |
//! | [`chart`] | Time series, histograms and sweeps |
//! | [`mod@svg`] | Any of these as a standalone SVG file |
//!
//! Nothing here depends on a pattern or on the browser. [`shapes`] lists the CSS classes in use.

#[cfg(test)]
use test_catalog as patterns;

pub mod chart;
mod css_classes;
pub mod diagram;
#[doc(hidden)]
pub mod diff;
#[doc(hidden)]
pub mod handout;
#[doc(hidden)]
pub mod icons;
mod label_placement;
#[doc(hidden)]
pub mod labels;
#[doc(hidden)]
pub mod narration;
pub mod ring;
pub mod shapes;
pub mod stage;
pub mod svg;
mod symbols;
mod text_width;
#[doc(hidden)]
pub mod tree;
#[doc(hidden)]
pub mod wrap;

pub use chart::ChartOptions;
pub use diagram::export::diagram_with_charts;
pub use diagram::{Axis, PreviousRun, SpacetimeOptions, spacetime};
pub use ring::{TopologyOptions, topology};
pub use shapes::{Anchor, Dial, DragHandle, Drawing, Group, Motion, Point, Shape, Target, Track};
pub use svg::{DrawingKind, svg};

// Used by the page to turn pointer positions into actions, and to animate.
pub use {
    chart::y_axis::YAxis,
    diagram::layout::lane_height,
    diagram::viewport::{
        axis_fraction_at, last_node_event_at, min_window_width, panned, time_at, zoomed,
    },
    diagram::{axis_fraction_of, event_near, window_edges},
    ring::log_strip::group_class,
    ring::thumbnail::thumbnail,
    ring::{max_zoom, sides_of_line},
    svg::path::format_length,
};

#[cfg(test)]
mod tests;
