//! Finds sequences of events, for the stops of experiments and the cause templates.
//!
//! `clause.rs` parses what these add to a [selector](lesson::select), and `search.rs` matches a
//! list of clauses. `template.rs` adds the sentence of a cause.

mod clause;
mod search;
mod template;

pub use clause::Clause;
pub(crate) use search::Search;
pub use template::{CauseTemplate, Told};

/// Returns the lines of `text` below `[heading]`, without comments and empty lines.
pub fn section(text: &'static str, heading: &str) -> impl Iterator<Item = &'static str> + use<> {
    let heading = format!("[{heading}]");
    let lines = text.lines().map(str::trim).filter(|it| !it.is_empty() && !it.starts_with('#'));
    lines.skip_while(move |line| *line != heading).skip(1).take_while(|line| !line.starts_with('['))
}
