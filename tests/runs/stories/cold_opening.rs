//! Checks that chapter 2's first part works for a reader who has not seen chapter 1.

use super::open;
use super::walk::{set, values_to_try};
use lesson::AnyLesson;
use regex::Regex;
use session::Session;
use test_catalog::{catalog, is_example};

/// Words that lean on an earlier chapter.
const LOOKS_BACK: &str = r"(?i)\b(now|this time|again|as before|back to|chapter|no longer)\b";

/// For each pattern, expressions for who acts and for what is at stake.
const INTRODUCTIONS: [(&str, [&str; 2]); 15] = [
    ("caching", ["Ana.*Ben.*shop", "price"]),
    ("failure-detector", ["Clients|members", "crashed"]),
    ("federated-query", ["manager", "money"]),
    ("idempotency", ["Ana.*buys", "pay twice"]),
    ("isolation", ["Ana.*Ben.*tickets", "overbook"]),
    ("leader-follower", ["Ana.*Ben", "address"]),
    ("lease", ["Traders", "money"]),
    ("message-queue", ["Ana.*packer", "must ship"]),
    ("paxos", ["Mia.*Tom.*car", "color"]),
    ("quorum", ["Doctors", "allergy"]),
    ("sharding", ["store.*Ana", "carts"]),
    ("state-machine-replication", ["factory machine", "stop"]),
    ("two-phase-commit", ["bank.*customer", "money"]),
    ("vector-clock", ["Users.*post", "must count"]),
    ("version-vector", ["Warehouses.*stock", "lost"]),
];

/// Returns chapter 2 as written, and after each change of a setting above the scene.
fn variants(lesson: &dyn AnyLesson) -> Vec<Session> {
    let storyboard = lesson.storyboard().expect("a storyboard");
    let start = open(storyboard.chapters[1].link(lesson.about().name));
    let values = &start.declared.values;
    let params =
        storyboard.shown_settings.iter().filter_map(|(name, _)| start.declared.params.get(name));
    let mut all = vec![start.clone()];
    for param in params.filter(|it| it.applies(values)) {
        all.extend(values_to_try(param, values).iter().map(|text| set(&start, param.name, text)));
    }
    all
}

#[test]
fn the_first_part_names_the_people_and_the_stakes_and_does_not_look_back() {
    let compile = |text| Regex::new(text).expect("an expression");
    let looks_back = compile(LOOKS_BACK);
    let mut faults = Vec::new();
    for lesson in catalog().iter().filter(|it| !is_example(it.about().name)) {
        let listed = INTRODUCTIONS.iter().filter(|(name, _)| *name == lesson.about().name);
        let needed: Vec<Regex> = listed.flat_map(|(_, texts)| texts.map(compile)).collect();
        for session in variants(lesson) {
            let part = &session.chapter().expect("chapter 2").1.parts[0];
            let text = format!("{}. {}", part.title, part.text);
            if looks_back.is_match(&text) || !needed.iter().all(|it| it.is_match(&text)) {
                faults.push(format!("{}\n    {text}", session.link));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
