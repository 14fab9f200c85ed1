//! Shared helpers that keep boilerplate out of the patterns.

pub mod cards;
pub mod faults;
pub mod guarantees;
pub mod history;
mod linearizability;
mod model_checks;
pub mod names;
pub mod settings;
pub mod story;
pub mod tables;
pub mod trade_offs;
pub mod words;
