//! Runs of every pattern through the public API: random links, fuzzed links, model checks and
//! sweeps. They form one binary, so that no core idles during the longest test of a file.
#![cfg(not(target_arch = "wasm32"))]

mod bad_links;
mod checker;
mod checks;
mod command;
mod compat;
mod cuts;
mod denials;
mod event_clock;
mod exports;
mod logs;
mod nemesis;
mod pasted;
mod patterns;
mod questions;
mod released;
#[cfg(unix)]
mod serve;
#[path = "../support/mod.rs"]
mod support;
mod sweeps;
mod titles;
