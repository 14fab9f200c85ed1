//! Checks that the pseudocode listing matches the engine.

use super::{events, run};
use crate::VectorClocks;
use crate::engine::algorithm::RULES;
use testing::listing::{Listing, assert_listed_only};
use testing::rules;
use testing::wording::assert_only_in;

#[test]
fn every_line_runs_in_a_story_or_an_experiment() {
    rules::every_line_runs::<VectorClocks>(
        "disk=lost",
        &["skip=all&do=5ms.like.S1.B~10ms.unlike.S1.B"],
    );
}

#[test]
fn without_a_rule_its_guarantee_breaks_and_with_it_it_holds() {
    assert!(RULES.len() >= 10);
    rules::every_rule_is_needed::<VectorClocks>(&RULES);
}

#[test]
fn the_shortest_run_without_a_rule_is_found() {
    rules::shortest_runs_are_found::<VectorClocks>(&RULES);
}

#[test]
fn a_mistake_is_a_line_that_is_off() {
    rules::check_legacy_links::<VectorClocks>(
        &RULES,
        &["servers=4&users=6&latency=exponential&dup=20%", "disk=lost&do=50ms.crash.S1"],
    );
}

#[test]
fn an_event_runs_several_lines_and_highlights_one() {
    let trace = run("");
    let at = |fact: &str| rules::highlighted_lines(&trace, events(&trace, fact)[0]);
    let like = ["count-events", "on-like", "own-entry", "add-one", "show-likes"];
    assert_eq!(at("likes"), (like.to_vec(), "add-one"));
    assert_eq!(at("sends").1, "on-sync");
    let (lines, highlighted) = at("finds-concurrent");
    assert_eq!(highlighted, "keep-larger");
    assert!(lines.contains(&"merge-clock") && lines.contains(&"send-ack"), "{lines:?}");
    assert_eq!(at("finds-same").1, "by-entry");
    assert_eq!(rules::highlighted_lines(&trace, 0), (vec![], ""), "a start runs nothing");
}

#[test]
fn the_listing_follows_the_settings() {
    let (text, listing) = (rules::listing::<VectorClocks>, Listing::of::<VectorClocks>);
    assert!(listing("gossip=200ms").shows("send-again", "200ms"));
    assert!(text("merge=set-of-users").contains("show likes.size"));
    assert_only_in("unlikes", &text(""), &text("merge=set-of-users"));
    assert_listed_only::<VectorClocks>(&["new-entry"], "disk=lost", "");
    assert_only_in("Restart", &text("disk=lost"), &text(""));
    assert_eq!(listing("disk=lost").is_switched_on("new-entry"), Some(true));
    assert!(text("merge=add").contains("likes += msg.likes"));
}

#[test]
fn every_variant_lists_its_lines_and_fits_the_column() {
    let all = "merge-clock count-events send-clock on-like own-entry add-one count-apart \
               show-likes on-sync send-again on-state by-entry if-news keep-larger send-ack \
               ack-this-state new-entry on-comment show-in-order";
    let kept = all.replace("new-entry", "");
    rules::assert_lines::<VectorClocks>("disk=lost&gossip=off&servers=4&topology=ring", all);
    rules::assert_lines::<VectorClocks>("off=own-entry~count-apart~by-entry~keep-larger", &kept);
    for merge in ["set-of-users", "last-writer-wins", "add"] {
        rules::assert_lines::<VectorClocks>(
            &format!("merge={merge}"),
            &kept.replace("count-apart", ""),
        );
    }
}
