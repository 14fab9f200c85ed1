//! Reading the log of somebody's own system, so that it is drawn as a run of the lab is.
//!
//! ```text
//! bytes ─▶ text ─▶ Input::of ─┬─ a document of the lab ─────────────┐
//!                             ├─ a table, objects ─▶ entries ─▶ order, arrows ─▶ Execution
//!                             └─ Search ─▶ Found ──▶ entries ──────┘               └─ Trace
//! ```
//!
//! ShiViz's expressions are those of JavaScript, so somebody else searches by them: a browser in
//! the page, a library in tests. A [`Search`] says what for, and makes a log of what was found.

mod clocks;
mod columns;
pub mod compare;
mod document;
mod entry;
mod execution;
mod input;
mod messages;
mod notes;
mod objects;
mod order;
pub mod search;
mod table;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod times;
pub mod write;

pub use columns::{Columns, Meaning};
pub use entry::Entry;
pub use execution::{Execution, Told};
pub use input::{Answer, Expressions, Found, Input, Match, Part, Search, guessed};
pub use notes::Note;

/// A larger file is not read.
pub const BYTES_MAX: u64 = 20 * 1024 * 1024;
/// So many events of an execution are drawn at most, the first ones.
pub const EVENTS_MAX: usize = 50_000;
/// A log has so many hosts at most.
pub const HOSTS_MAX: usize = 10_000;
/// Fields with different names; more than these are left out.
const FIELDS_MAX: usize = 200;
/// In a log of more hosts, no clock is written beside an event.
pub const CLOCKS_MAX: usize = 64;

/// A log: one execution of a system, or several.
#[derive(Clone, Debug)]
pub struct Log {
    /// Every execution that has an event, in order.
    pub executions: Vec<Execution>,
    /// What was taken from which column, where it has columns or fields.
    pub columns: Option<Columns>,
}

/// The text of a file, however an editor or a spreadsheet has saved it, with `\n` between lines.
pub fn text_of(bytes: &[u8]) -> String {
    lines_of(crate::encoding::text_of(bytes))
}

/// A text with `\n` between lines, whatever was there.
pub fn lines_of(text: String) -> String {
    match text.contains('\r') {
        true => text.replace("\r\n", "\n").replace('\r', "\n"),
        false => text,
    }
}

/// Why a file of so many bytes is not read; `None` when it is.
pub fn refusal(name: &str, bytes: u64) -> Option<String> {
    let size = |bytes: u64| bytes.div_ceil(1024 * 1024);
    (bytes > BYTES_MAX).then(|| {
        format!(
            "{name} has {} MB, and this page reads up to {} MB. Cut out the part that matters, \
             then open that.",
            size(bytes),
            size(BYTES_MAX),
        )
    })
}
