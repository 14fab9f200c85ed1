//! Checks that every run linked from the guide shows what the accompanying sentence claims.

mod chapter_lengths;
pub(crate) mod facts;
mod interview;
mod isolation_table;
mod previews;
mod search;
mod settings;
mod text_lessons;
mod ticks;
mod worksheets;

use lesson::link::Link;
use lesson::run::trace::Trace;
use patternscope::guide;
use patternscope::guide::read::{self, ExampleRun};
use patternscope::patterns::catalog;
use std::collections::BTreeMap;

/// Returns the event at which `link` opens its run.
fn opening_event(trace: &Trace, link: &Link) -> u32 {
    link.cursor_event
        .as_deref()
        .and_then(|at| at.split('.').next()?.parse().ok())
        .unwrap_or(trace.opening_event)
}

/// Returns the file name and contents of every guide text that contains links.
fn texts() -> Vec<(&'static str, &'static str)> {
    let others = [
        ("which", guide::WHICH),
        ("comparisons", guide::COMPARISONS),
        ("glossary", guide::GLOSSARY),
        ("designs", guide::designs::TEXT),
    ];
    let lessons = guide::text_lessons::all().iter().map(|lesson| (lesson.name, lesson.text));
    guide::CLOSINGS.iter().copied().chain(others).chain(lessons).collect()
}

#[test]
fn every_example_run_has_the_facts_that_the_guide_claims() {
    let catalog = catalog();
    let mut runs: BTreeMap<String, Trace> = BTreeMap::new();
    let mut problems = Vec::new();
    for (name, text) in texts() {
        let sections = read::sections(text);
        for item in sections.iter().flat_map(|section| &section.items) {
            for ExampleRun { link: text, facts } in &item.shown {
                let link = Link::parse(text);
                let run = || catalog.run(&link).expect("a pattern that is known");
                let trace = runs.entry(link.run_inputs().to_string()).or_insert_with(run);
                let at = opening_event(trace, &link);
                let mut why = facts::false_facts(trace, at, facts);
                why.extend(facts.is_empty().then(|| "nothing to be seen is named".to_string()));
                why.extend((at > trace.last()).then(|| format!("it ends at {}", trace.last())));
                why.extend(trace.complaints.iter().map(ToString::to_string));
                if !why.is_empty() {
                    problems.push(format!(
                        "{name}: {}\n  {text}\n  {}",
                        item.parts[0],
                        why.join("\n  ")
                    ));
                }
            }
        }
    }
    assert!(problems.is_empty(), "\n{}", problems.join("\n\n"));
}
