//! Tests that the guide's texts are complete and consistent.

use super::home::entries;
use super::read::sections;
use super::write::strip_citations;
use super::*;
use crate::patterns::catalog;
use session::page_names::COMPARISON_IDS;

/// Returns every text of the guide, with the name of its pattern or page for failure messages.
fn texts() -> Vec<(&'static str, &'static str)> {
    let others =
        [("home", HOME), ("which", WHICH), ("comparisons", COMPARISONS), ("glossary", GLOSSARY)];
    CLOSINGS.iter().copied().chain(others).chain([(designs::TOPIC, designs::TEXT)]).collect()
}

#[test]
fn every_pattern_is_on_the_learning_path() {
    let catalog = catalog();
    let mut names: Vec<&str> = catalog.listed().iter().map(|listed| listed.about.name).collect();
    let mut path: Vec<&str> = entries().iter().map(|entry| entry.pattern).collect();
    let closings: Vec<&str> = CLOSINGS.iter().map(|(name, _)| *name).collect();
    assert_eq!(path, closings, "the order of the home page and of the path");
    names.sort_unstable();
    path.sort_unstable();
    assert_eq!(path, names);
}

#[test]
fn every_comparison_is_a_page() {
    let all = sections(COMPARISONS).into_iter().filter(|section| section.kind == "compare");
    assert_eq!(all.map(|section| section.id).collect::<Vec<_>>(), COMPARISON_IDS);
}

/// No page name is the name or an alias of a pattern.
#[test]
fn page_names_do_not_collide_with_patterns() {
    let catalog = catalog();
    for page in Page::all() {
        assert!(catalog.get(page.name()).is_none(), "{} is a pattern", page.name());
        assert!(!page.title().is_empty() && page.description().len() > 40, "{}", page.name());
        assert_eq!(Page::named(page.name()), Some(page));
    }
    assert_eq!(Page::named(""), None);
}

#[test]
fn the_closing_of_a_complete_pattern_has_every_section() {
    for (name, text) in CLOSINGS.iter().filter(|(name, _)| test_catalog::is_complete(name)) {
        let all = sections(text);
        let count = |kind: &str| all.iter().filter(|section| section.kind == kind).count();
        let of = |kind: &str| all.iter().find(|section| section.kind == kind);
        for (kind, least) in [
            ("definition", 1),
            ("advantages", 1),
            ("limits", 1),
            ("seen", 1),
            ("ask", 3),
            ("senior", 1),
            ("use", 1),
            ("instead", 1),
            ("wrong", 1),
            ("figures", 1),
        ] {
            assert!(count(kind) >= least, "{name}: {} of {kind}", count(kind));
        }
        let moments = closing::key_moments(name);
        assert_eq!((moments.len(), of("seen").map_or(0, |it| it.items.len())), (3, 3), "{name}");
    }
}

#[test]
fn every_section_of_a_closing_is_well_formed() {
    for (name, text) in CLOSINGS {
        let all = sections(text);
        let known = [
            "definition",
            "table",
            "seen",
            "ask",
            "senior",
            "advantages",
            "limits",
            "use",
            "instead",
            "wrong",
            "figures",
        ];
        for section in &all {
            assert!(known.contains(&section.kind), "{name}: {}", section.kind);
            assert!(!section.items.is_empty(), "{name}: nothing below {}", section.title);
            let is_question = matches!(section.kind, "ask" | "senior");
            assert_eq!(is_question, !section.id.is_empty(), "{name}: {}", section.title);
        }
        let mut ids: Vec<&str> = all.iter().map(|it| it.id).filter(|id| !id.is_empty()).collect();
        let id_count = ids.len();
        ids.sort_unstable();
        ids.dedup();
        assert_eq!(ids.len(), id_count, "{name}: an id twice");
    }
}

#[test]
fn every_summary_has_a_definition_and_three_or_four_short_advantages_and_limits() {
    for (name, _) in CLOSINGS.iter().filter(|(_, text)| !text.is_empty()) {
        assert_eq!(summary::lines(name, "definition").len(), 1, "{name}");
        for kind in ["advantages", "limits"] {
            let lines = summary::lines(name, kind);
            assert!((3..=4).contains(&lines.len()), "{name}: {} {kind}", lines.len());
            for line in &lines {
                assert!(line.part(0).split(' ').count() <= 16, "{name}: {}", line.part(0));
                assert!(line.shown.len() <= 1, "{name}: {}", line.part(0));
            }
        }
    }
}

/// The answer to an interview question should take about a minute to say aloud.
#[test]
fn answers_take_a_minute() {
    for (name, text) in texts() {
        for section in sections(text).iter().filter(|section| section.kind == "ask") {
            let spoken = section.items.iter().filter(|it| designs::diagram_line(it).is_none());
            let words = spoken.map(|item| item.parts[0].split_whitespace().count());
            let words: usize = words.sum();
            let most = if name == designs::TOPIC { 200 } else { 170 };
            assert!((25..=most).contains(&words), "{name}: {} takes {words} words", section.id);
        }
    }
}

#[test]
fn answers_use_the_terms_that_interviewers_listen_for() {
    for (topic, terms) in [
        ("vector-clock", ["CRDT", "eventual consistency", "happened before"]),
        ("version-vector", ["siblings", "lost update", "eventual consistency"]),
        ("quorum", ["linearizability", "hinted handoff", "read repair"]),
        ("leader-follower", ["read-your-writes", "split brain", "linearizability"]),
        ("lease", ["fencing token", "distributed lock", "clock drift"]),
        ("failure-detector", ["failure detector", "false positive", "gossip"]),
        ("idempotency", ["idempotency key", "exponential backoff", "at-least-once"]),
        ("sharding", ["consistent hashing", "hot partition", "rebalancing"]),
        ("two-phase-commit", ["write-ahead log", "blocking", "compensating transaction"]),
        ("state-machine-replication", ["consensus", "quorum", "linearizable"]),
        ("federated-query", ["scatter-gather", "pushdown", "snapshot"]),
        (designs::TOPIC, ["CRDT", "saga", "eventual consistency"]),
    ] {
        let (_, text) = texts().into_iter().find(|(name, _)| *name == topic).expect(topic);
        let answers = sections(text).into_iter().filter(|it| matches!(it.kind, "ask" | "senior"));
        let said: String = answers.flat_map(|it| it.items).map(|item| item.part(0)).collect();
        for term in terms {
            assert!(said.to_lowercase().contains(&term.to_lowercase()), "{topic}: {term}");
        }
    }
}

#[test]
fn every_citation_key_has_a_source() {
    assert_eq!(strip_citations("Riak [riak], Syncthing [syncthing-bep]"), "Riak, Syncthing");
    assert_eq!(
        strip_citations("here [1, 0] met [0, 1]"),
        "here [1, 0] met [0, 1]",
        "a vector is no key"
    );
    for (name, text) in texts() {
        for section in sections(text) {
            for part in section.items.iter().flat_map(|item| &item.parts) {
                let left = strip_citations(part);
                let key = left.split('[').skip(1).find_map(|rest| rest.split_once(']'));
                let is_word = |(key, _): &(&str, &str)| key.chars().any(|c| c.is_ascii_lowercase());
                assert!(
                    !key.is_some_and(|key| is_word(&key)),
                    "{name}: no such document in {part}"
                );
            }
        }
    }
}
