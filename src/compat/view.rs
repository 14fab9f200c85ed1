//! Re-exports items that have moved out of `patternscope::view`, so that code written for earlier
//! releases still compiles.

pub use crate::view::chart::{histogram, sweep as graph};
pub use crate::view::diagram::{dial, export as keepsake, fold, viewport as window};
pub use crate::view::ring::{overlay as aside, thumbnail as tableau};
pub use crate::view::svg::raster as pixels;
pub use crate::view::{
    YAxis as Rise, diagram_with_charts as keepsake, max_zoom as enlarged, thumbnail as tableau,
};
pub use crate::view::{diagram as spacetime, labels as words, ring as topology, shapes as scene};
