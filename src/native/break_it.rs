//! Implements `--break`, which searches for a run that breaks a guarantee under a link's settings.

use crate::lesson::{AnyLesson, with_thousands_separators};
use crate::link::Link;
use fault_search::{FAULTS_TRIED, RUNS, Search};
use std::io::{self, Write};

/// Searches, and prints the link that was found or says that there is none.
pub(super) fn break_it(
    lesson: &dyn AnyLesson,
    link: &Link,
    out: &mut impl Write,
) -> io::Result<()> {
    let searched = Search::new(lesson, link, &[], RUNS).finish();
    let runs = with_thousands_separators(searched.runs as usize);
    let Some(found) = searched.found else {
        writeln!(out, "Found none: {runs} runs with faults broke no guarantee.")?;
        writeln!(out, "The faults were {FAULTS_TRIED}.")?;
        return writeln!(out, "This is a test, not a proof.");
    };
    writeln!(out, "{}", found.link)
}
