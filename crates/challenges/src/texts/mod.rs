//! The texts of the challenges: the cards of the ladder, the tasks with their hints and starters,
//! and the help for the API. Backticks mark code.
//!
//! Cards and tasks are separate tables, so that pages that only list the challenges load no task.

mod api;
mod cards;
pub(crate) mod phrases;
mod tasks;
#[cfg(test)]
mod tests;

pub use api::{API, ApiEntry, BASIC_API_COUNT};
pub use cards::{CARDS, Card, GROUP_HEADINGS, card};
pub use tasks::{TaskTexts, task_texts};
