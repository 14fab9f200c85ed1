//! The notes that the saved charts of Measure share. Each chart has a `handout.rs` of its own.

use crate::text::{time, with_period};
use lesson::pluralize;
use lesson::run::Trace;
use view::narration::is_intervention;

/// Maximum number of requests and faults that a note lists.
const INTERVENTIONS_MAX: usize = 8;

/// Lists the requests and faults of the run that a chart repeats, or returns `""` if it has none.
pub fn interventions_note(trace: &Trace) -> String {
    let all: Vec<_> = trace.records.iter().filter(|record| is_intervention(record)).collect();
    let mut note = String::new();
    for record in all.iter().take(INTERVENTIONS_MAX) {
        note += &format!(" At {}: {}", time(record.time), with_period(&record.text));
    }
    if all.len() > INTERVENTIONS_MAX {
        let rest = (all.len() - INTERVENTIONS_MAX) as u32;
        note += &format!(" The link has {}.", pluralize(rest, "more intervention"));
    }
    if all.is_empty() { note } else { format!("The run that is repeated.{note}") }
}
