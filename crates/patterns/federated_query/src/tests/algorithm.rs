//! Tests that the pseudocode matches the engine's behavior.

use super::run;
use crate::Federation;
use crate::engine::algorithm::RULES;
use lesson::Lesson;
use lesson::run::Trace;
use testing::listing::Listing;
use testing::rules;

#[test]
fn every_line_runs_in_a_story_or_an_experiment() {
    rules::every_line_runs::<Federation>("freshness=3s&cache=10s&hedge=p95&join=bind", &[]);
}

/// Some pseudocode lines appear only under certain settings, so each is tested with those settings.
#[test]
fn setting_specific_lines_run_under_their_settings() {
    for (query, lines) in [
        ("centralised=on&skip=all&do=14s.ask.M", &["copy-tables", "read-copy"][..]),
        ("query=sectors&sector=banks&skip=all&do=2s.ask.M", &["filter-above-left-join"]),
        ("query=largest&sources=5&skip=all&do=2s.ask.M", &["limit-again"]),
        ("query=movers&skip=all&do=2s.ask.M", &["limit-again", "one-moment"]),
        ("query=crowded&sources=5&skip=all&do=2s.ask.M", &["sum-and-count"]),
    ] {
        let trace = run(query);
        let ran: Vec<&str> = (0..=trace.last())
            .flat_map(|event| rules::highlighted_lines(&trace, event).0)
            .collect();
        assert!(lines.iter().all(|line| ran.contains(line)), "{query}: {ran:?}");
    }
}

#[test]
fn each_rule_is_needed_for_its_guarantee() {
    assert!(RULES.len() >= 13);
    rules::every_rule_is_needed::<Federation>(&RULES);
}

#[test]
fn the_shortest_run_without_a_rule_is_found() {
    rules::shortest_runs_are_found::<Federation>(&RULES);
}

#[test]
fn a_mistake_is_a_line_that_is_off() {
    rules::check_legacy_links::<Federation>(
        &RULES,
        &[
            "freshness=3s&cache=5s&catalog=stale&hedge=p95&service=tail&dup=10%",
            "query=crowded&sources=5&catalog=stale&do=1.9s.crash.PA2",
            "query=movers&replicas=1&do=1.9s.crash.FB1",
        ],
    );
}

/// Returns the first event that emits the note `fact`.
fn first_event_with(trace: &Trace, fact: &str) -> u32 {
    let has_fact = |at: &u32| trace.record(*at).notes.iter().any(|note| note.fact_id == fact);
    (0..=trace.last()).find(has_fact).unwrap_or_else(|| panic!("no note {fact}"))
}

#[test]
fn an_event_runs_several_lines_and_highlights_one() {
    let trace = run("freshness=3s&latency=constant");
    let highlighted = |fact: &str| rules::highlighted_lines(&trace, first_event_with(&trace, fact));
    let plans = ["split", "prove-first", "push-down", "send-query"];
    assert_eq!(highlighted("plans"), (plans.to_vec(), "send-query"));
    assert_eq!(highlighted("gets-rows"), (vec!["count-once"], "count-once"));
    let last = ["count-once", "join-rows", "age-of-data", "one-moment", "send-answer"];
    assert_eq!(highlighted("has-result"), (last.to_vec(), "send-answer"));
    assert_eq!(highlighted("rejects"), (vec!["on-query", "reject-old"], "reject-old"));
    assert_eq!(highlighted("asks-for-newer"), (vec!["no-rows", "next-replica"], "next-replica"));
    assert_eq!(highlighted("has-new-prices").1, "new-prices");
    assert_eq!(rules::highlighted_lines(&trace, 0), (vec![], ""), "a start runs nothing");
}

#[test]
fn every_variant_lists_its_lines_and_fits_the_column() {
    let result = "join-rows say-missing age-of-data one-moment send-answer on-query";
    rules::assert_lines::<Federation>(
        "cache=10s&hedge=p95&join=bind&moment=common&off=age-of-data,sell-once,prove-first",
        &format!(
            "split prove-first push-down wait-for-keys use-cache send-query ask-one-more no-rows \
             next-replica is-missing count-once {result} reject-old time-at-source new-prices \
             sell-once only-forward"
        ),
    );
    rules::assert_lines::<Federation>(
        "centralised=on&replicas=1&query=sectors&off=time-at-source",
        &format!("copy-tables read-copy {result} time-at-source new-prices"),
    );
}

#[test]
fn the_listing_follows_the_settings() {
    let (text, listing) = (rules::listing::<Federation>, Listing::of::<Federation>);
    assert_eq!(listing("").is_switched_on("reject-old"), Some(false));
    assert_eq!(listing("freshness=3s").is_switched_on("reject-old"), Some(true));
    assert!(listing("freshness=3s").shows("reject-old", "3s"));
    assert!(
        listing("query=crowded&sources=5").has("sum-and-count")
            && !listing("").has("sum-and-count")
    );
    assert!(listing("query=movers&top=3").has("limit-again") && !listing("").has("limit-again"));
    assert!(listing("query=movers&top=3").shows("limit-again", "3"));
    assert!(listing("").has("push-down") && !listing("pushdown=off").has("push-down"));
    assert!(text("execution=sequential").contains("for sub in subs, one by one:"));
    assert!(listing("moment=common").shows("split", "2.3\u{a0}s"));
    assert!(listing("cache=10s").shows("use-cache", "10s"));
    assert!(listing("centralised=on").shows("copy-tables", "10\u{a0}s"));
    assert!(listing("").has("prove-first") && !listing("centralised=on").has("prove-first"));
    assert!(listing("").has("only-forward") && !listing("replicas=1").has("only-forward"));
    let listed = Federation::new(&Federation::params().resolve(&[]).0).algorithm();
    let rules: Vec<&str> =
        listed.lines().filter(|line| line.rule.is_some()).map(|line| line.id).collect();
    let in_order: Vec<&str> =
        RULES.iter().map(|rule| rule.line).filter(|line| rules.contains(line)).collect();
    assert_eq!(in_order, rules, "in the order of the listing");
}
