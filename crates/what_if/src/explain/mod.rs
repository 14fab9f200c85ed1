//! Words what a fault of the reader is, what it meets, and why it may change no result.

mod clock_texts;
pub(crate) mod fault_texts;
pub(crate) mod impact;
pub(crate) mod no_change;
pub(crate) mod script_clashes;
mod substitutes;
