//! Grades each hand-in.

pub(crate) mod code;
pub(crate) mod entry;
pub(crate) mod exercise;
pub(crate) mod points;
pub(crate) mod result_row;
pub(crate) mod solution;
pub(crate) mod solutions;
pub(crate) mod ungraded;
