//! Reads each chapter under each design choice, and checks that it has whole sentences and makes no
//! general claim that the choice makes false.

use std::assert_matches;

use super::open;
use super::walk::{set, values_to_try};
use lesson::Kind;
use lesson::link::Link;
use lesson::run::trace::VerdictStatus;
use patternscope::guide::settings::entries;
use test_catalog::catalog;
use testing::wording::{assert_only_in, empty_clause};

fn story(link: &str) -> String {
    open(Link::parse(link)).story().printed_story().replace('\u{a0}', " ")
}

#[test]
fn no_choice_leaves_a_sentence_with_an_empty_clause() {
    let mut garbled = Vec::new();
    for lesson in catalog().iter() {
        let pattern = lesson.about().name;
        let is_listed = |name| entries(pattern).iter().any(|it| it.is_choice && it.setting == name);
        for chapter in lesson.storyboard().unwrap().chapters {
            let start = open(chapter.link(pattern));
            let values = &start.declared.values;
            for param in start.declared.params.applicable(values) {
                let is_menu = matches!(param.kind, Kind::Choice(_)) && param.name != "workload";
                if !is_menu && !is_listed(param.name) {
                    continue;
                }
                for text in values_to_try(param, values) {
                    let session = set(&start, param.name, &text);
                    let story = session.story().printed_story();
                    let lines = story.lines().filter(|line| empty_clause(line).is_some());
                    garbled.extend(lines.map(|line| format!("{}: {line}", session.link)));
                }
            }
        }
    }
    assert!(garbled.is_empty(), "{garbled:#?}");
}

#[test]
fn a_claim_goes_with_the_choice_that_makes_it_false() {
    for (link, choice, claim) in [
        ("quorum?chapter=1&r=3&w=3", "handoff=sloppy", "at least one of the five clinics"),
        ("quorum?chapter=2", "handoff=sloppy", "This holds whenever R + W > N"),
        ("quorum?chapter=2&w=2", "handoff=sloppy", "Only R + W > N guarantees"),
        ("quorum?chapter=2&do=0.split.A", "handoff=sloppy", "A write needs three clinics"),
        ("quorum?chapter=3&r=4&w=2", "handoff=sloppy", "every read quorum includes a clinic"),
        ("version-vector?chapter=2", "prune=2", "it grows with the number of replicas"),
    ] {
        assert_only_in(claim, &story(link), &story(&format!("{link}&{choice}")));
    }
}

#[test]
fn a_sloppy_quorum_offers_a_stale_read_with_overlapping_sizes() {
    let session = open(Link::parse("quorum?chapter=2&handoff=sloppy"));
    let (_, chapter) = session.chapter().unwrap();
    let part = chapter.parts.iter().find(|part| part.id == "quorums-overlap").unwrap();
    assert!(part.text.contains("does not guarantee an overlap"), "{}", part.text);
    let stale = open(Link::parse(&format!("quorum?{}", part.run_buttons[0].1)));
    assert_eq!(["n", "r", "w"].map(|name| stale.declared.values.count(name)), [5, 3, 3]);
    let fresh = stale.trace.verdicts.iter().find(|verdict| verdict.name == "fresh").unwrap();
    assert_matches!(fresh.status, VerdictStatus::Broken(..));
}

#[test]
fn a_request_to_only_a_quorum_explains_the_clinics_that_it_left_out() {
    let reads = story("quorum?chapter=3&contact=quorum");
    assert_eq!(reads.matches("asks only three clinics, chosen at random").count(), 2, "{reads}");
    let write = story("quorum?chapter=2&contact=quorum");
    assert!(write.contains("The write was not sent to Clinic C"), "{write}");
}
