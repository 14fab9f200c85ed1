//! Pure layout: a trace and a cursor become shapes. No yew, no kernel generics, no pattern.
//!
//! The classes that the shapes carry are listed in [`scene`].

mod arrow_labels;
mod arrows;
pub mod aside;
mod bars;
mod cards;
pub mod chart;
mod crowd;
mod cuts;
mod dense;
pub mod dial;
mod dress;
mod events;
mod flights;
mod focus;
pub mod fold;
mod ghosts;
pub mod graph;
pub mod histogram;
pub mod keepsake;
mod lanes;
mod local;
mod marks;
mod outlines;
mod overlaps;
mod pictures;
pub mod pixels;
mod playhead;
mod plot;
mod ring;
mod rise;
mod routes;
mod scale;
pub mod scene;
mod small;
pub mod spacetime;
pub mod stage;
mod strip;
mod stroke;
pub mod svg;
pub mod tableau;
mod tags;
pub mod topology;
pub mod tree;
pub mod window;
pub mod words;

pub use chart::ChartOptions;
pub use keepsake::keepsake;
pub use plot::lane_height;
pub use rise::Rise;
pub use scene::{Anchor, Dial, Grip, Group, Motion, Point, Scene, Shape, Target, Track};
pub use spacetime::{Axis, Ghost, SpacetimeOptions, event_near, share_of, sides, spacetime};
pub use strip::group_class;
pub use stroke::number;
pub use svg::{Sheet, svg};
pub use tableau::tableau;
pub use topology::{TopologyOptions, enlarged, sides_of_line, topology};
pub use window::{frontier_at, least_width, panned, share_at, time_at, zoomed};

#[cfg(test)]
mod tests;
