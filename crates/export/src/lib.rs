//! Text formats of a run: JSON, CSV, Mermaid, ShiViz and a plain transcript. SVG is in
//! `view`. Also has the narrator that adds to every story, in these formats and on the page, and
//! the decoder for the text files that users open.

#[cfg(test)]
use patternscope::patterns;

pub mod csv;
pub mod encoding;
pub mod host_clocks;
pub mod json;
mod key_order;
pub mod mermaid;
pub mod narrator;
mod questions;
mod seed_line;
pub mod shiviz;
mod transcript;
