//! Tests every pattern through the public API: random links, fuzzed links, model checks and sweeps.
//! The tests share one binary, so that no core sits idle while one file's longest test finishes.

mod answering;
mod bad_links;
mod broken_guarantees;
mod changed_settings;
mod checker;
mod checks;
mod chunks;
mod coming_part;
mod command;
mod compat;
mod controls;
mod cuts;
mod endings;
mod event_clock;
mod experiments;
mod exports;
mod logs;
mod fault_search;
mod mid_step_crashes;
mod narrator;
mod nemesis;
mod declared_symmetry;
mod replay;
mod memoized_search;
mod statements;
mod measuring;
mod cut_verdicts;
mod json_story;
mod legend;
mod mangled_links;
mod patterns;
mod presenting;
mod questions;
mod released;
mod run_end;
mod screen_reader;
mod sentences;
#[cfg(unix)]
mod serve;
mod shared_view;
mod stories;
mod story_wording;
mod sweeps;
mod message_titles;
mod trade_offs;
