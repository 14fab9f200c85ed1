//! Text formats of a run: JSON, CSV, Mermaid, ShiViz and a plain transcript. SVG is in
//! [`view`](crate::view).

pub(crate) mod csv;
pub(crate) mod host_clocks;
pub mod json;
pub mod mermaid;
mod seed_line;
pub mod shiviz;
mod transcript;
