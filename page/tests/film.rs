//! What is pure of a film, tried without a browser: when it shows what, and how it becomes a file.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../src/film/encoder.rs"]
mod encoder;
#[path = "../src/film/lines.rs"]
mod lines;
#[path = "../src/film/plan.rs"]
mod plan;
#[path = "../src/film/reel.rs"]
mod reel;
