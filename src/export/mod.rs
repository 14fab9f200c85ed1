//! Text formats for other programs: JSON, CSV, Mermaid and ShiViz. SVG is in [`view`](crate::view).

pub(crate) mod csv;
pub mod json;
pub mod mermaid;
pub mod shiviz;
