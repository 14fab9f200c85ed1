//! Checks that every run linked from the guide shows what the accompanying sentence claims.

mod chapter_lengths;
pub(crate) mod facts;
mod interview;
mod isolation_table;
mod needs;
mod previews;
mod search;
mod settings;
mod text_lessons;
mod ticks;
mod worksheets;

use crate::selectors::vocabulary::Vocabulary;
use crate::selectors::{Layout, placed_lines};
use crate::tidy::paths;
use lesson::link::Link;
use lesson::run::trace::Trace;
use patternscope::guide;
use patternscope::guide::read::{self, ExampleRun};
use patternscope::patterns::catalog;
use session::trade_offs::split_assumptions;
use session::{Session, SharedView};
use std::collections::BTreeMap;
use std::path::Path;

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

/// A claim that something never happens would hold with any mistyped name.
#[test]
fn the_facts_use_the_names_of_their_patterns() {
    let catalog = catalog();
    let mut claims: BTreeMap<String, Vec<(String, Link, &str)>> = BTreeMap::new();
    let mut files = ["src/guide/texts", "crates/patterns"].map(|it| paths(it, "txt")).concat();
    let is_guide = |path: &Path| path.parent().is_some_and(|it| it.ends_with("src/guide"));
    let texts = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/guide/texts");
    files.retain(|it| {
        it.starts_with(&texts) || is_guide(it) || it.ends_with("worksheet_claims.txt")
    });
    for path in files {
        let lines: Vec<_> = placed_lines(&path).collect();
        for section in lines.chunk_by(|_, (_, line)| !line.starts_with("# ")) {
            let rows = |start: &'static str| {
                section.iter().filter_map(move |(place, line)| {
                    let (first, second) = line.strip_prefix(start)?.split_once(" | ")?;
                    Some((place, first, second))
                })
            };
            // An option is about the side that its question names.
            let side = usize::from(rows("predict | ").any(|(.., side)| side == "b"));
            let options = rows("option | ")
                .map(|(place, _, facts)| (place, rows("> ").nth(side).expect(place).1, facts));
            for (place, run, facts) in rows("> ").chain(options) {
                let link = catalog.normalize(Link::parse(run));
                claims.entry(link.pattern.clone()).or_default().push((place.clone(), link, facts));
            }
        }
    }
    assert!(claims.len() >= catalog.listed().len(), "{:?}", claims.keys());
    let mut errors = Vec::new();
    for (pattern, claims) in claims {
        let links = claims.iter().map(|(_, link, _)| link.clone()).collect();
        let mut vocabulary = Vocabulary::of(catalog.get(&pattern).expect(&pattern), links);
        for (place, _, facts) in claims {
            let error = Layout::Guide.check(facts, &mut vocabulary).err();
            errors.extend(error.map(|why| format!("{place}: {why}")));
        }
    }
    assert!(errors.is_empty(), "\n{}", errors.join("\n"));
}

#[test]
fn every_chart_link_opens_its_chart_with_its_assumptions() {
    let sections = texts().into_iter().flat_map(|(_, text)| read::sections(text));
    let charts: Vec<_> = sections.flat_map(|it| it.items).filter_map(|item| item.chart).collect();
    assert!(!charts.is_empty());
    for chart in charts {
        let (link, view) = SharedView::split(chart.address);
        let session = Session::open(&catalog(), Link::parse(&link)).expect("a pattern");
        let tab = view.tab.expect("a tab");
        let (name, assumed) = split_assumptions(tab.strip_prefix("measure.values-").expect(&tab));
        let declared = patternscope::patterns::trade_offs(session.trace.pattern);
        let sheet = session.trade_offs().setting_chart(None, declared, name, &assumed);
        assert_eq!(sheet.map(|it| it.changed_assumptions), Some(assumed), "{}", chart.address);
        assert_eq!(session.complaints().count(), 0, "{}", chart.address);
    }
}
