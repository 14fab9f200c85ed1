//! Tests that the pseudocode matches the engine.

use super::run;
use crate::Lease;
use crate::engine::algorithm::RULES;
use lesson::Lesson;
use lesson::run::Trace;
use testing::listing::{Listing, assert_listed_only};
use testing::rules;

#[test]
fn every_line_runs_in_a_story_or_an_experiment() {
    let more = &[
        "latency=constant&skip=all&do=1s.release.A",
        "renew=3s&retry=2.7s&latency=constant&skip=all&do=0.delay.A-L.2.2.5s~0.drop.A-L.3",
    ];
    for listing in ["", "coordinator=durable", "coordinator=replicated", "coordination=none"] {
        rules::every_line_runs::<Lease>(listing, more);
    }
}

#[test]
fn every_rule_is_needed_for_its_guarantee() {
    assert!(RULES.len() >= 12);
    rules::every_rule_is_needed::<Lease>(&RULES);
}

#[test]
fn the_shortest_run_without_a_rule_is_found() {
    rules::shortest_runs_are_found::<Lease>(&RULES);
}

/// Older links break a rule with `mistake=` instead of `off=`. Both forms must give the same run.
#[test]
fn a_mistake_is_a_line_that_is_off() {
    rules::check_legacy_links::<Lease>(
        &RULES,
        &[
            "latency=exponential&loss=5%&do=1s.crash.L~2s.restart.L",
            "coordinator=replicated&skew=-20%&do=1s.crash.L1~2s.restart.L1",
        ],
    );
}

/// Finds the first event that announces `fact`. Returns the pseudocode lines that the event
/// executed, and the one among them that is highlighted.
fn lines_of<'t>(trace: &'t Trace, fact: &str) -> (Vec<&'t str>, &'t str) {
    let has_fact = |at: &u32| trace.record(*at).notes.iter().any(|note| note.fact_id == fact);
    rules::highlighted_lines(trace, (0..=trace.last()).find(has_fact).expect("it happens"))
}

#[test]
fn an_event_runs_several_lines_and_highlights_one() {
    let trace = run("latency=constant");
    let grants = vec!["on-acquire", "growing-token", "grant"];
    assert_eq!(lines_of(&trace, "grants"), (grants, "grant"));
    let holds = vec!["on-grant", "own-clock", "margin", "show-new-token"];
    assert_eq!(lines_of(&trace, "holds"), (holds, "show-new-token"));
    assert_eq!(lines_of(&trace, "is-renewed").1, "own-clock", "the margin only accompanies it");
    assert_eq!(
        lines_of(&trace, "rejects-request"),
        (vec!["on-acquire", "one-at-a-time"], "one-at-a-time")
    );
    assert_eq!(lines_of(&trace, "starts-update").1, "send-write");
    assert_eq!(lines_of(&trace, "has-no-lease"), (vec!["on-update", "check-first"], "check-first"));
    assert_eq!(lines_of(&trace, "accepts"), (vec!["set-price"], "set-price"));
    let cut = run("latency=constant&skip=all&do=1s.cut.A-L");
    let stops = vec!["count-from-request", "ask", "step-down"];
    assert_eq!(lines_of(&cut, "stops"), (stops, "step-down"));
    assert_eq!(rules::highlighted_lines(&trace, 0), (vec![], ""), "a start runs nothing");
}

#[test]
fn the_listing_follows_the_settings() {
    let listing = Listing::of::<Lease>;
    assert!(listing("lease=8s").shows("grant", "8s"));
    assert!(listing("off=margin").replacement("margin").is_some_and(|code| code.contains("5s")));
    assert_eq!(listing("off=margin").is_switched_on("margin"), Some(false));
    assert!(listing("off=margin").shows("margin", "3.3s"));
    assert!(listing("").has("margin") && !listing("deadline=5s").has("margin"));
    assert_eq!(listing("mistake=lower-tokens").is_switched_on("reject-lower"), Some(false));
    assert!(listing("").has("reject-lower") && !listing("fencing=off").has("reject-lower"));
    assert!(
        listing("coordinator=durable").has("keep-after-crash")
            && !listing("").has("keep-after-crash")
    );
    assert!(
        listing("").has("wait-after-crash")
            && !listing("coordinator=durable").has("wait-after-crash")
    );
    let three = listing("coordinator=replicated");
    assert!(three.position("on-promise") < three.position("growing-token"));
    assert!(three.position("growing-token") < three.position("send-confirm"));
    assert_listed_only::<Lease>(&["change-copy"], "coordination=none", "");
    assert_listed_only::<Lease>(&["grant"], "", "coordination=none");
    assert_eq!(["", "coordination=none"].map(|query| listing(query).role_count()), [3, 2]);
    assert_listed_only::<Lease>(&["on-promise", "send-confirm"], "coordinator=replicated", "");
    let names: Vec<&str> = RULES.iter().map(|rule| rule.line).collect();
    let listed = Lease::new(&Lease::params().resolve(&[]).0).algorithm();
    let rules: Vec<&str> =
        listed.lines().filter(|line| line.rule.is_some()).map(|line| line.id).collect();
    assert_eq!(names, rules, "in the order of the listing");
}

#[test]
fn every_variant_lists_its_lines_and_fits_the_column() {
    let single = "count-from-request ask renew on-grant own-clock margin show-new-token step-down \
                  give-back on-update check-first send-write show-copy fetch on-acquire \
                  one-at-a-time growing-token grant on-renew no-late-renewal expire \
                  wait-after-crash token-survives remember-token reject-lower set-price";
    let replicated = single
        .replace("on-grant", "on-promise send-confirm on-grant")
        .replace("on-renew", "on-confirm on-renew");
    let all_off = format!("off={}", RULES.each_ref().map(|rule| rule.line).join("~"));
    for (query, ids) in [
        ("", single),
        (&all_off, single),
        ("fencing=off", &single.replace("remember-token reject-lower", "")),
        ("deadline=5s", &single.replace("margin", "")),
        ("coordinator=durable", &single.replace("wait-after-crash", "keep-after-crash")),
        ("coordinator=replicated", &replicated),
        ("coordination=none", "change-copy tell-store show-own-copy take-price"),
    ] {
        rules::assert_lines::<Lease>(query, ids);
    }
}
