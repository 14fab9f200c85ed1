//! Tests the story that is told alongside a run: its texts, its parts and its questions. No text
//! may be too long, and every story part must occur in some run.
//!
//! If the learner answers a question wrongly, the page can offer another run in which the learner's
//! answer is correct. The tests check each such run.

use super::{observe, run};
use crate::engine::message::{Note, Tenure};
use crate::text::about;
use crate::{Lease, text};
use lesson::Lesson;
use std::collections::BTreeSet;
use testing::support::{link, stories};

#[test]
fn the_default_story_is_the_scenario() {
    let trace = run("");
    let occurred = trace.parts.iter().filter(|part| part.trigger_event.is_some());
    let ids: Vec<&str> = occurred.map(|part| part.name).collect();
    assert_eq!(
        ids,
        [
            "price", "asks", "holds", "update", "trade", "renewal", "no-lease", "crash", "expiry",
            "takeover", "ending"
        ]
    );
}

#[test]
fn each_new_token_of_a_returning_holder_is_told_before_its_write() {
    let trace = run("latency=constant&skip=all&do=0.crash.B~1s.pause.A~8s.resume.A~9s.update.A.95");
    let write = trace.parts.iter().find(|part| part.name == "update").expect("a write");
    let leases: Vec<_> = trace.parts.iter().filter(|part| part.name == "new-lease").collect();
    let [first, second] = leases[..] else { panic!("{leases:?}") };
    assert!(first.text.contains("new lease, with token 34"), "{}", first.text);
    assert!(second.text.contains("second time") && second.text.contains("token 35"));
    assert!(second.trigger_event < write.trigger_event);
}

/// Extra runs, needed because some story parts occur in no experiment.
const EXTRA_RUNS: &[&str] = &[
    "coordinator=replicated",
    "coordination=none",
    "off=step-down",
    "off=margin",
    "latency=constant&skip=all&do=30ms.crash.A",
    "lease=500ms&deadline=30ms&latency=constant&skip=all",
    "off=check-first&fencing=off",
    "off=show-new-token",
    "skip=all&do=0.cut.L-B~1s.crash.A",
    "work=1s&do=1s.update.A.95~1.1s.release.A",
    "skip=all&do=0.crash.B~1s.pause.A~8s.resume.A",
];

#[test]
fn every_part_occurs_in_some_run_and_no_text_is_too_long() {
    let mut lengths = testing::lengths::Lengths::of::<Lease>(text::SETTINGS, 75);
    lengths.check("the card", about::ABOUT.idea, 240);
    let lease = crate::tests::lesson();
    let mut occurred = BTreeSet::new();
    for link in stories(lease).into_iter().chain(EXTRA_RUNS.iter().map(|query| link(lease, query)))
    {
        let trace = lease.run(&link);
        lengths.check_story(&trace);
        occurred
            .extend(trace.parts.iter().filter_map(|part| part.trigger_event.map(|_| part.name)));
        for record in &trace.records {
            let notes: usize = record.notes.iter().map(|note| note.text.chars().count() + 1).sum();
            lengths.check("event", &format!("{}{}", record.text, " ".repeat(notes)), 190);
        }
    }
    lengths.assert_all_fit();
    let untold =
        Lease::TABLES.phrases.parts.iter().map(|part| part.id).filter(|id| !occurred.contains(id));
    assert_eq!(untold.collect::<Vec<&str>>(), [""; 0], "never told");
}

/// A learner who picked a wrong answer can open a run in which that answer is correct.
#[test]
fn alternative_answers_are_correct_in_their_runs() {
    testing::check_alternative_answers::<Lease>();
}

/// A caption must change when a rule that it describes is switched off.
#[test]
fn captions_follow_the_active_rules() {
    let caption = |query: &str, id: &str| {
        let trace = run(query);
        let part = trace.parts.iter().find(|part| part.name == id && part.trigger_event.is_some());
        part.map(|part| part.text.clone()).unwrap_or_else(|| panic!("{query}: no {id}"))
    };
    let usual = caption("", "holds");
    for query in
        ["off=step-down", "off=margin", "off=own-clock", "off=count-from-request", "deadline=5s"]
    {
        assert_ne!(caption(query, "holds"), usual, "{query}");
    }
    assert_ne!(caption("fencing=off", "update"), caption("", "update"));
    assert_ne!(caption("off=show-new-token", "takeover"), caption("", "takeover"));
    assert_ne!(caption("coordinator=replicated", "expiry"), caption("", "expiry"));
}

/// A holder's badge is its token, and the store's badge is the highest token that it has seen.
#[test]
fn tokens_are_badges() {
    let observed = observe("latency=constant&skip=all&do=1s.update.A.95");
    assert_eq!(first!(observed, "A", Note::Holds { token: 33, tenure: Tenure::New, .. }), 40_000);
    let cards = observed.state_queries().cards(observed.last());
    let badges: Vec<&str> = cards.iter().map(|card| card.badge.as_str()).collect();
    assert_eq!(badges, ["#33", "", "#33", "#33", "", ""]);
}

/// The store's card says how it treats lower tokens, but only once it has seen a token. Before that
/// it says "none yet".
#[test]
fn the_store_card_reflects_the_token_policy() {
    let highest = |query: &str, at: u32| {
        let observed = observe(&format!("latency=constant&skip=all&{query}"));
        let card = observed.state_queries().cards(at.min(observed.last())).swap_remove(3);
        let row = card.rows.into_iter().find(|row| row.name == text::cards::wording::HIGHEST);
        row.expect("the store tells it").value
    };
    assert_eq!(highest("do=1s.update.A.95", u32::MAX), "33, rejects lower ones");
    assert_eq!(
        highest("off=reject-lower&do=1s.update.A.95", u32::MAX),
        "33, takes lower ones, too"
    );
    assert_eq!(highest("do=1s.update.A.95", 0), "none yet");
}
