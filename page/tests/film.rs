//! Runs the unit tests of the film export (GIF and video) natively. It includes the modules that
//! need no browser: the timeline and GIF encoding.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../src/film/encoder.rs"]
mod encoder;
#[path = "../src/film/gif_writer.rs"]
mod gif_writer;
#[path = "../src/film/plan.rs"]
mod plan;
#[path = "film/timeline.rs"]
mod timeline;
