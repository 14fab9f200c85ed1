//! Native tests of the browser-independent film code: the timeline, word wrapping and GIF encoding.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../src/film/encoder.rs"]
mod encoder;
#[path = "../src/film/lines.rs"]
mod lines;
#[path = "../src/film/plan.rs"]
mod plan;
#[path = "../src/film/reel.rs"]
mod reel;
