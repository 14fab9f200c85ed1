//! Exercises, worksheet items and notes on a run, as a teacher prepares them (`draft/`) and as a
//! student works through them. Grading is in `crates/course/`.

pub mod code_grading;
pub mod draft;
pub(crate) mod exercise;
pub mod notes;
pub(crate) mod worksheet;
