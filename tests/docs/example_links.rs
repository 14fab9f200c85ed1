//! Checks that every example link in the manual opens in the lab without complaints.

use crate::docs::assert_no_problems;
use crate::docs::manual::{Page, pages};
use crate::docs::tutorial::names_the_example;
use course::catalog::Catalog;
use course::exercise::Goal;
use lesson::link::Link;
use lesson::run::digest::DigestMatch;
use lesson::run::trace::InterventionSource;
use patternscope::guide::text_lessons;
use patternscope::patterns::catalog;
use regex::Regex;
use session::{Route, Session};

/// Returns the links in inline code, code blocks and link destinations. A link is either `#/name`
/// with an optional query, or `name?key=value` at the start of a word.
fn examples(page: &Page) -> Vec<String> {
    let link = Regex::new(r#"(#/[\w-]+[^\s'"]*)|(?:^|[\s'"])([\w-]+\?[\w-]+=[^\s'"]*)"#);
    let link = link.expect("a valid expression");
    let blocks = page.blocks.iter().map(|block| &block.text);
    let texts = page.spans.iter().chain(&page.destinations).chain(blocks);
    let found = texts.flat_map(|text| link.captures_iter(text));
    found.filter_map(|groups| Some(groups.get(1).or(groups.get(2))?.as_str().to_owned())).collect()
}

fn problems_of(catalog: &Catalog, text: &str) -> Vec<String> {
    let link = Link::parse(text);
    if let Some(lesson) = text_lessons::named(&link.pattern) {
        return lesson.number_in(&link).err().into_iter().collect();
    }
    let session = match Route::open(catalog, link) {
        Route::Home(_, complaint) => return complaint.iter().map(ToString::to_string).collect(),
        Route::Lesson(session) => session,
    };
    let mut problems: Vec<String> = session.complaints().map(ToString::to_string).collect();
    let shared = session.report.digest_match().filter(|shared| *shared != DigestMatch::Same);
    problems.extend(shared.map(|shared| format!("the digest does not match: {shared:?}")));
    let own = session
        .trace
        .interventions
        .iter()
        .filter(|intervention| !matches!(intervention.source, InterventionSource::Script(_)));
    problems.extend(own.filter_map(|intervention| {
        Some(format!("{} has no effect: {}", intervention.text, intervention.no_effect?))
    }));
    problems.extend(exercise_problems(&session));
    problems
}

fn exercise_problems(session: &Session) -> Vec<String> {
    let Some(exercise) = session.exercise() else { return Vec::new() };
    let trace = &session.trace;
    let is_known = |goal: &&Goal| match goal {
        Goal::Break(id) | Goal::Keep(id) => trace.verdicts.iter().any(|it| it.id == Some(id)),
        Goal::MetricAtLeast(name, _) | Goal::MetricAtMost(name, _) => {
            trace.metrics.iter().any(|it| it.name == name)
        }
    };
    // The goals of built-in exercises are checked by tests/exercises.
    let unknown = exercise.goals.iter().filter(|goal| exercise.is_custom() && !is_known(goal));
    unknown
        .map(|goal| format!("unknown goal {goal}"))
        .chain(exercise.definition_errors.clone())
        .collect()
}

#[test]
fn every_example_link_opens_without_complaints() {
    let catalog = catalog();
    let mut problems = Vec::new();
    for page in pages() {
        for link in examples(&page).into_iter().filter(|link| !names_the_example(link)) {
            let found = problems_of(&catalog, &link).into_iter();
            problems.extend(found.map(|problem| format!("{}: {link}: {problem}", page.path)));
        }
    }
    assert_no_problems(&problems);
}

#[test]
fn the_readme_has_an_example_of_every_complete_pattern() {
    let catalog = catalog();
    let links = examples(&Page::open("README.md"));
    let shown: Vec<String> =
        links.iter().map(|it| catalog.normalize(Link::parse(it)).pattern).collect();
    let names = test_catalog::COMPLETE.into_iter().map(str::to_owned);
    assert_no_problems(&names.filter(|name| !shown.contains(name)).collect::<Vec<_>>());
}

#[test]
fn the_readme_names_trunk_serve_right_below_its_first_command() {
    let readme = super::manual::read("README.md");
    let (_, rest) = readme.split_once("cargo xtask serve").expect("the first command");
    assert!(rest.lines().take(5).any(|line| line.contains("`trunk serve`")));
}

#[test]
fn links_are_found_in_spans_destinations_and_blocks() {
    let markdown = "`raft?nodes=3` `seed=2` [a](http://host/#/lease) [b](http://host/x?y=1)\n\
                    ```sh\npatternscope 'quorum?r=1&w=1'\n```";
    let found = examples(&Page::parse("a.md", markdown));
    assert_eq!(found, ["raft?nodes=3", "#/lease", "quorum?r=1&w=1"]);
}

#[test]
fn a_faulty_example_is_reported() {
    let catalog = catalog();
    for link in [
        "#/no-such-page",
        "quorum?r=99",
        "quorum?at=9999",
        "quorum?do=1ms.restart.A",
        "quorum?exercise=no-such-exercise",
        "quorum?goal=break.no-such-guarantee",
        "quorum?run=f27-AAAAAAAA",
    ] {
        assert!(!problems_of(&catalog, link).is_empty(), "{link}");
    }
}
