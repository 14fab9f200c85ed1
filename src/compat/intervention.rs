//! Re-exports that keep released paths under `patternscope::link::intervention` working.

pub use crate::lesson::intervention::{parse, understand};
pub use crate::lesson::text::{fate_words, fault_words, words};
