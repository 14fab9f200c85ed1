//! Checks that the pseudocode listing matches the engine.

use super::{events, run};
use crate::VersionVectors;
use crate::engine::algorithm::RULES;
use testing::listing::{Listing, assert_listed_only};
use testing::rules;

/// Link queries for cases that no experiment covers: equal timestamps at two warehouses, and a
/// duplicated message.
const EXTRA_QUERIES: &[&str] = &[
    "scheme=last-writer-wins&warehouses=2&skip=all&do=10ms.receive.A.20~10ms.ship.B.40~20ms.sync.A",
    "scheme=last-writer-wins&clerks=1&skip=all&do=0.dup.K1-A.1~30ms.in.K1.A.20",
    "clerks=1&skip=all&do=0.dup.K1-A.1~30ms.in.K1.A.20",
];

#[test]
fn every_line_runs_in_a_story_or_an_experiment() {
    let variants = [
        "clerks=1",
        "clerks=1&scheme=dotted&resolve=priority",
        "clerks=1&scheme=last-writer-wins",
        "resolve=keep-highest",
        "resolve=keep-siblings",
    ];
    for query in effort::thin(1, variants) {
        rules::every_line_runs::<VersionVectors>(query, EXTRA_QUERIES);
    }
}

#[test]
fn without_a_rule_its_guarantee_breaks_and_with_it_it_holds() {
    assert!(RULES.len() >= 11);
    rules::every_rule_is_needed::<VersionVectors>(&RULES);
}

#[test]
fn the_shortest_run_without_a_rule_is_found() {
    rules::shortest_runs_are_found::<VersionVectors>(&RULES);
}

#[test]
fn a_mistake_is_a_line_that_is_off() {
    rules::check_legacy_links::<VersionVectors>(
        &RULES,
        &[
            "workload=busy&warehouses=4&latency=exponential&dup=20%",
            "clerks=2&do=30ms.look.K1.A~50ms.in.K1.A.20~52ms.out.K2.A.5~60ms.crash.B",
        ],
    );
}

#[test]
fn an_event_runs_several_lines_and_highlights_one() {
    let trace = run("");
    let at = |fact: &str| rules::highlighted_lines(&trace, events(&trace, fact)[0]);
    let write = [
        "on-movement",
        "say-what-you-read",
        "count-write",
        "number-once",
        "keep-entries",
        "replace-what-was-read",
    ];
    assert_eq!(at("records"), (write.to_vec(), "replace-what-was-read"));
    assert_eq!(at("sends"), (vec!["on-sync"], "on-sync"));
    let (lines, highlighted) = at("finds-concurrent");
    assert_eq!(highlighted, "keep-both");
    let shown = ["movements-once", "same-for-all", "send-merged"];
    assert!(shown.iter().all(|line| lines.contains(line)), "{lines:?}");
    assert_eq!(at("finds-newer").1, "keep-newer");
    assert_eq!(at("finds-same").1, "by-entry");
    assert_eq!(rules::highlighted_lines(&trace, 0), (vec![], ""), "a start runs nothing");
    let rejected = run("skip=all&do=10ms.ship.A.400");
    let lines = rules::highlighted_lines(&rejected, events(&rejected, "rejects")[0]);
    assert_eq!(lines, (vec!["on-movement", "check-stock"], "check-stock"));
    let dotted = run("scheme=dotted");
    assert_eq!(
        rules::highlighted_lines(&dotted, events(&dotted, "finds-concurrent")[0]).1,
        "keep-both"
    );
    let times = run("scheme=last-writer-wins");
    assert_eq!(rules::highlighted_lines(&times, events(&times, "records")[0]).1, "stamp-write");
    assert_eq!(rules::highlighted_lines(&times, events(&times, "finds-later")[0]).1, "later-time");
}

/// Each scheme and each resolution rule has its own lines. The clerks' lines are listed only if
/// there are clerks.
#[test]
fn the_listing_follows_the_settings() {
    let (text, listing) = (rules::listing::<VersionVectors>, Listing::of::<VersionVectors>);
    let has = |query: &str, lines: &[&str]| {
        let listing = text(query);
        for line in lines {
            assert!(listing.contains(line), "{query} has no “{line}”:\n{listing}");
        }
    };
    assert!(listing("sync=200ms").shows("send-again", "200ms"));
    assert!(listing("sync=200ms").has("by-entry"));
    assert_eq!(listing("sync=off").is_switched_on("send-again"), Some(false));
    has("sync=off", &["periodically:"]);
    assert_eq!(listing("").is_switched_on("say-what-you-read"), Some(true));
    assert_eq!(listing("").is_switched_on("movements-once"), Some(true));
    has("scheme=dotted", &["dot = (me, vector[me])", "vector = max(vector, theirs.vector)"]);
    has("scheme=last-writer-wins", &["now()", "if equal:"]);
    assert_eq!(listing("scheme=last-writer-wins").is_switched_on("keep-both"), Some(false));
    assert!(listing("resolve=priority").has("first-warehouse"));
    assert!(listing("resolve=keep-siblings").has("show-all"));
    assert_eq!(listing("clerks=1").is_switched_on("book-once"), Some(true));
    let listed_only = assert_listed_only::<VersionVectors>;
    listed_only(&["on-look", "on-book"], "clerks=1", "");
    listed_only(&["stamp-write", "break-ties"], "scheme=last-writer-wins", "");
    listed_only(&["movements-once"], "", "resolve=priority");
    listed_only(&["movements-once"], "", "scheme=last-writer-wins");
    // With `movements-once` off, the stocks are summed whatever `resolve` says. So the listing
    // shows that disabled line in place of the line for the chosen resolution rule.
    assert_eq!(
        listing("resolve=priority&off=movements-once").is_switched_on("movements-once"),
        Some(false)
    );
    assert!(listing("resolve=priority&off=movements-once").replacement("movements-once").is_some());
    assert!(!listing("resolve=priority&mistake=sum-stocks").has("first-warehouse"));
}

#[test]
fn every_variant_lists_its_own_lines_and_fits_the_column() {
    let lists = rules::assert_lines::<VersionVectors>;
    let start = "on-movement check-stock say-what-you-read";
    let (write, sync) = ("keep-entries replace-what-was-read", "on-sync send-again on-record");
    let end = "keep-both send-merged send-ack";
    let vectors =
        format!("{start} count-write number-once {write} {sync} by-entry keep-newer {end}");
    let all_off = RULES.iter().map(|rule| rule.line).filter(|line| *line != "keep-both");
    let all_off = format!("off={}", all_off.collect::<Vec<_>>().join("~"));
    for (query, rule) in [
        ("", "movements-once"),
        (all_off.as_str(), "movements-once"),
        ("resolve=priority", "first-warehouse"),
        ("resolve=keep-highest", "highest-stock"),
        ("resolve=keep-siblings", "show-all"),
    ] {
        lists(query, &format!("{vectors} {rule} same-for-all"));
    }
    let dots = format!("{start} count-write {write} {sync} larger-entries drop-replaced {end}");
    lists(
        "scheme=dotted&clerks=1",
        &format!("{dots} movements-once same-for-all on-look on-book book-once"),
    );
    let times = format!("{start} stamp-write {sync} later-time break-ties {end}");
    lists("scheme=last-writer-wins&context=omit", &times);
}

/// If the settings leave a line out of the listing, naming it in `off=` does not change the run.
#[test]
fn an_unlisted_line_cannot_be_switched_off() {
    for (query, off) in [
        ("", "book-once"),
        ("scheme=dotted", "by-entry~number-once"),
        (
            "scheme=last-writer-wins",
            "movements-once~same-for-all~by-entry~number-once~keep-entries",
        ),
        ("scheme=last-writer-wins&clerks=1", "replace-what-was-read"),
    ] {
        let more = "dup=30%&do=30ms.crash.A~32ms.restart.A~120ms.receive.A.5";
        let [with, without] =
            [format!("{query}&{more}"), format!("{query}&{more}&off={off}")].map(|it| run(&it));
        assert_eq!(with.digest(), without.digest(), "{query} {off}");
        assert_eq!(with.algorithm.off, without.algorithm.off, "{query} {off}");
    }
}
