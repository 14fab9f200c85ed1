//! Course work: exercises and worksheets. The catalog type is here too, because it opens the
//! links of exercises. The list of patterns that fills it is in the crate `patternscope`.

pub mod catalog;
pub mod challenge;
pub mod exercise;
pub mod unknown_fields;
pub mod worksheet;
