//! The sections of the drawer's tabs Settings, State, Guarantees and Measure.

pub mod contents;
mod costs;
mod faults;
pub mod guarantees;
mod inspector;
mod interventions;
mod message_card;
pub mod model_checks;
mod partition;
pub mod print;
mod settings;
