//! Implements `--break`, which searches for a run that breaks a guarantee under a link's settings.

use fault_search::{
    DEFAULT_RUNS, FAULTS_TRIED_TEXT, IGNORED_VIOLATIONS_TEXT, Search, WORK_LIMIT_REACHED_TEXT,
};
use lesson::AnyLesson;
use lesson::link::Link;
use std::io::{self, Write};

/// Searches, and prints the link that was found or says that there is none.
pub(super) fn break_it(
    lesson: &dyn AnyLesson,
    link: &Link,
    out: &mut impl Write,
) -> io::Result<()> {
    let searched = Search::new(lesson, link, &[], DEFAULT_RUNS).finish();
    let Some(found) = &searched.found else {
        writeln!(out, "Found none: {} with faults broke no guarantee.", searched.runs_text())?;
        for (title, reason) in searched.untested_guarantees(lesson, link) {
            writeln!(out, "Not tested: {title}. {reason}")?;
        }
        if searched.runs < DEFAULT_RUNS {
            writeln!(out, "{WORK_LIMIT_REACHED_TEXT}")?;
        }
        writeln!(out, "The faults were {FAULTS_TRIED_TEXT}.")?;
        writeln!(out, "{IGNORED_VIOLATIONS_TEXT}")?;
        writeln!(out, "This is a test, not a proof.")?;
        if let Some(known) = &searched.known {
            writeln!(out, "A prepared run does break a guarantee: {}", known.link)?;
        }
        return Ok(());
    };
    writeln!(out, "{}", found.link)
}
