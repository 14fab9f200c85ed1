//! Tests that the pseudocode listing matches the engine.

use super::{events, run};
use crate::FailureDetector;
use crate::engine::algorithm::RULES;
use lesson::Lesson;
use lesson::link::Link;
use testing::listing::{Listing, assert_listed_only};
use testing::rules;

#[test]
fn every_line_runs_in_a_story_or_an_experiment() {
    // The line `first-heartbeat` runs when the monitor boots. Its first boot is not a visible step,
    // so one of these runs restarts the monitor.
    let more = [
        "dup=5%",
        "do=0.delay.M-G.1.3s",
        "do=20ms.crash.M~30ms.restart.M",
        "detector=swim",
        "detector=swim&probe=everybody",
    ];
    for query in ["", "model=timeout", "detector=swim", "detector=swim&probe=everybody"] {
        rules::every_line_runs::<FailureDetector>(query, &more);
    }
}

#[test]
fn every_rule_is_needed_for_its_guarantee() {
    assert!(RULES.len() >= 21);
    rules::every_rule_is_needed::<FailureDetector>(&RULES);
}

#[test]
fn the_shortest_run_without_a_rule_is_found() {
    rules::shortest_runs_are_found::<FailureDetector>(&RULES);
}

#[test]
fn a_mistake_is_a_line_that_is_off() {
    let more = ["latency=exponential&delay=200ms&dup=20%", "model=logistic&do=5s.freeze.M.4000"];
    let first_swim_rule =
        RULES.iter().position(|rule| rule.line == "shuffled-round").expect("a rule");
    let (monitor, members) = RULES.split_at(first_swim_rule);
    rules::check_legacy_links::<FailureDetector>(monitor, &more);
    let more = ["detector=swim", "detector=swim&members=5&loss=20%&do=6s.crash.M1"];
    rules::check_legacy_links::<FailureDetector>(members, &more);
}

#[test]
fn monitor_events_run_several_lines_and_highlight_one() {
    let trace = run("");
    let at = |fact: &str| rules::highlighted_lines(&trace, events(&trace, fact)[0]);
    assert_eq!(at("heard"), (vec!["on-heartbeat", "learn-gap", "trust-again"], "trust-again"));
    let alerts = ["while-silent", "sigma-floor", "true-tail", "alert"];
    assert_eq!(at("alerts"), (alerts.to_vec(), "alert"));
    let (lines, highlighted) = at("suspects");
    assert_eq!(highlighted, "replace");
    assert!(lines.contains(&"suspect") && lines.contains(&"fail-over"), "{lines:?}");
    let (lines, highlighted) = at("heard-after-outage");
    assert_eq!(highlighted, "fail-back");
    assert!(lines.contains(&"skip-outage") && !lines.contains(&"learn-gap"), "{lines:?}");
    assert_eq!(at("standby-ready").1, "ask-standby");
    assert_eq!(at("failover").1, "ready-first");
    assert_eq!(at("failback").1, "move-back");
    assert_eq!(at("starts").1, "start-instance");
    assert_eq!(rules::highlighted_lines(&trace, 0), (vec![], ""), "a start runs nothing");
}

#[test]
fn swim_events_run_several_lines_and_highlight_one() {
    let trace = run("detector=swim");
    let at = |fact: &str| rules::highlighted_lines(&trace, events(&trace, fact)[0]);
    assert_eq!(at("pings"), (vec!["probe-period", "shuffled-round"], "probe-period"));
    assert_eq!(at("asks-others"), (vec!["no-ack", "ask-others"], "ask-others"));
    let (lines, highlighted) = at("suspects");
    assert!(lines.starts_with(&["probe-period", "suspect-silent"]), "{lines:?}");
    assert_eq!(highlighted, "time-to-refute");
    assert_eq!(at("declares-dead").1, "declare-dead");
    assert_eq!(at("new-instance").1, "join-again");
    assert_eq!(at("was-paused").1, "blame-no-other");
    assert_eq!(at("refutes").1, "refute");
}

/// The listing shows the parameter values and changes with the settings.
#[test]
fn the_listing_follows_the_settings() {
    let (text, listing) = (rules::listing::<FailureDetector>, Listing::of::<FailureDetector>);
    assert!(listing("phi=9").shows("suspect", "9"));
    assert!(text("model=exponential").contains("exp(-silence / average(s.gaps))"));
    assert!(listing("model=timeout").shows("limit", "5s"));
    assert!(listing("").has("alert") && !listing("model=timeout").has("alert"));
    assert!(listing("model=adaptive").shows("limit", "50%"));
    assert!(!listing("").has("limit"));
    assert_listed_only::<FailureDetector>(&["latest-order", "move-back"], "", "action=restart");
    assert_listed_only::<FailureDetector>(&["replace", "start-instance"], "", "action=alert");
    let roles = ["", "action=restart", "action=alert"].map(|query| listing(query).role_count());
    assert_eq!(roles, [4, 3, 2], "first the gateway is left out, then the orchestrator");
    assert_eq!(is_switched_on("", "true-tail"), Some(true));
    assert_eq!(is_switched_on("off=true-tail", "true-tail"), Some(false));
    assert_eq!(is_switched_on("model=logistic", "true-tail"), None, "no rule of this model");
    assert_eq!(is_switched_on("sigma_min=1ms", "sigma-floor"), Some(false));
    let names: Vec<&str> = RULES.iter().map(|rule| rule.line).collect();
    let listed = ["", "detector=swim"].map(|query| run(query).algorithm);
    let lines = listed.iter().flat_map(|listed| listed.lines());
    let rules: Vec<&str> = lines.filter(|line| line.rule.is_some()).map(|line| line.id).collect();
    assert_eq!(names, rules, "in the order of the listings");
}

#[test]
fn members_have_a_listing_of_their_own() {
    let text = |query: &str| rules::listing::<FailureDetector>(&format!("detector=swim&{query}"));
    let (swim, all_to_all) = ("detector=swim", "detector=swim&probe=everybody");
    assert_eq!(Listing::of::<FailureDetector>(swim).role_count(), 1);
    assert_listed_only::<FailureDetector>(&["send-heartbeat", "on-heartbeat"], "", swim);
    assert!(Listing::of::<FailureDetector>("detector=swim&k=2").shows("ask-others", "2"));
    for (query, id) in [
        ("k=0", "ask-others"),
        ("off=ask-others", "ask-others"),
        ("probe=random", "shuffled-round"),
        ("gossip=0", "spread-news"),
    ] {
        assert_eq!(is_switched_on("detector=swim", id), Some(true));
        assert_eq!(is_switched_on(&format!("detector=swim&{query}"), id), Some(false));
    }
    assert!(text("suspicion=0").contains("view[target] = dead"));
    assert!(text("off=time-to-refute").contains("view[target] = dead"));
    assert_listed_only::<FailureDetector>(&["heartbeat-all"], all_to_all, swim);
    let pings = ["suspect-silent", "ask-others", "send-ack", "on-ping-req"];
    assert_listed_only::<FailureDetector>(&pings, swim, all_to_all);
}

/// Returns whether a listed line is switched on, or `None` if it has no switch.
fn is_switched_on(query: &str, id: &str) -> Option<bool> {
    let link = Link::parse(&format!("failure-detector?{query}"));
    let values = FailureDetector::params().resolve(&link.params).0;
    let algorithm = FailureDetector::new(&values).algorithm();
    let line = algorithm.line(id).expect("a listed line");
    line.rule.map(|_| !algorithm.is_off(line))
}

#[test]
fn every_variant_lists_its_own_lines_within_the_column() {
    let heartbeat_lines = "every-period send-heartbeat first-heartbeat on-heartbeat newer-only \
                skip-outage learn-gap trust-again while-silent";
    let failover = "two-thresholds fail-over replace repeat-orders fail-back latest-order \
                    ask-standby ready-first move-back start-instance";
    for (model, model_lines) in [
        ("normal", "sigma-floor true-tail alert"),
        ("logistic", "sigma-floor true-tail alert"),
        ("exponential", "true-tail alert"),
        ("timeout", "limit"),
        ("adaptive", "limit"),
    ] {
        for (action, action_lines) in [
            ("failover", failover),
            ("restart", "two-thresholds replace repeat-orders start-instance"),
            ("alert", ""),
        ] {
            let ids = format!("{heartbeat_lines} {model_lines} suspect own-pause {action_lines}");
            rules::assert_lines::<FailureDetector>(&format!("model={model}&action={action}"), &ids);
        }
    }
    rules::assert_lines::<FailureDetector>(
        "detector=swim",
        "probe-period suspect-silent shuffled-round look-again no-ack ask-others send-ack \
         on-ping-req spread-news tell-the-suspect later-wins time-to-refute declare-dead \
         blame-no-other own-incarnation refute was-down new-instance join-again",
    );
    rules::assert_lines::<FailureDetector>(
        "detector=swim&probe=everybody",
        "probe-period heartbeat-all declare-missing blame-no-other",
    );
}
