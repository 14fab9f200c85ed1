//! Tests that the pseudocode matches the engine.

use super::run;
use crate::TwoPhaseCommit;
use crate::engine::algorithm::RULES;
use lesson::run::Trace;
use testing::listing::{Listing, assert_listed_only};
use testing::rules;

#[test]
fn every_line_runs_in_a_story_or_an_experiment() {
    for (protocol, more) in [
        ("basic", &["amount=3000&skip=all&do=5ms.audit.C"][..]),
        ("presumed-abort", &[]),
        ("cooperative", &[]),
        ("three-phase", &["protocol=three-phase&latency=constant&do=80ms.crash.C.0"]),
        ("basic&coordinators=3", &["amount=3000&skip=all&do=5ms.audit.C"]),
        ("none", &["protocol=none&amount=3000", "protocol=none&do=0.drop.C-N1.1"]),
        (
            "saga",
            &[
                "protocol=saga&amount=3000",
                "protocol=saga&latency=constant&do=50ms.crash.N2~1s.restart.N2~0.dup.C-N1.2",
            ],
        ),
    ] {
        rules::every_line_runs::<TwoPhaseCommit>(&format!("protocol={protocol}"), more);
    }
}

#[test]
fn without_a_rule_its_guarantee_breaks_and_with_it_it_holds() {
    assert!(RULES.len() >= 15);
    rules::every_rule_is_needed::<TwoPhaseCommit>(&RULES);
}

#[test]
fn the_shortest_run_without_a_rule_is_found() {
    rules::shortest_runs_are_found::<TwoPhaseCommit>(&RULES);
}

#[test]
fn a_mistake_is_equivalent_to_a_disabled_line() {
    rules::check_legacy_links::<TwoPhaseCommit>(
        &RULES,
        &[
            "participants=4&concurrent=3&latency=exponential&loss=10%&dup=20%&do=60ms.crash.N2~\
             300ms.restart.N2",
            "protocol=cooperative&do=40ms.crash.C~400ms.restart.C",
        ],
    );
}

/// Returns the ids of the pseudocode lines that an event ran, and of the highlighted line. Uses the
/// first event at the given time in microseconds.
fn lines_at(trace: &Trace, us: u64) -> (Vec<&str>, &str) {
    let at = trace.records.partition_point(|record| record.time.0 < us) as u32;
    assert_eq!(trace.record(at).time.0, us);
    rules::highlighted_lines(trace, at)
}

#[test]
fn an_event_runs_several_lines_and_highlights_one() {
    let trace = run("latency=constant");
    assert_eq!(rules::highlighted_lines(&trace, 0), (vec![], ""), "a start runs nothing");
    for (us, lines, highlighted) in [
        (5_000, &["on-transfer", "send-prepare"][..], "send-prepare"),
        (15_000, &["on-prepare", "lock", "write-prepared"], "write-prepared"),
        (25_000, &["log-then-vote", "send-yes"], "send-yes"),
        (35_000, &["all-votes"], "all-votes"),
        (45_000, &["commit-point", "send-decision"], "send-decision"),
        (55_000, &["on-decision", "carry-out"], "carry-out"),
        (65_000, &["log-then-ack"], "log-then-ack"),
        (75_000, &["send-again"], "send-again"),
    ] {
        assert_eq!(lines_at(&trace, us), (lines.to_vec(), highlighted), "at {us} us");
    }
    let last_yes = trace.records.partition_point(|record| record.time.0 <= 35_000) as u32 - 1;
    assert_eq!(rules::highlighted_lines(&trace, last_yes).1, "write-decision");
    // A node that restarts in doubt locks its account again and asks for the decision.
    let restarted = run("latency=constant&do=30ms.crash.N2~300ms.restart.N2");
    assert_eq!(lines_at(&restarted, 300_000), (vec!["never-guess", "lock-again"], "never-guess"));
    let refused = run("latency=constant&amount=3000");
    assert_eq!(lines_at(&refused, 15_000), (vec!["on-prepare", "check-money"], "check-money"));
    assert_eq!(lines_at(&refused, 25_000), (vec!["check-money"], "check-money"));
}

/// Every protocol has its own pseudocode, which reflects the settings.
#[test]
fn the_listing_follows_the_settings() {
    let (text, listing) = (rules::listing::<TwoPhaseCommit>, Listing::of::<TwoPhaseCommit>);
    assert!(listing("").shows("send-prepare", "300ms"));
    assert_eq!(listing("off=lock").is_switched_on("lock"), Some(false));
    assert_eq!(listing("mistake=no-locks").is_switched_on("lock"), Some(false));
    assert!(listing("off=never-guess").replacement("never-guess").is_some());
    let listed_only = assert_listed_only::<TwoPhaseCommit>;
    listed_only(&["ask-peers", "answer-peers"], "protocol=cooperative", "");
    listed_only(&["take-over"], "protocol=three-phase", "");
    listed_only(&["send-debit", "change-once"], "protocol=none", "");
    listed_only(&["send-step", "do-step"], "protocol=saga", "");
    assert!(text("protocol=presumed-abort").contains("log.append(ABORT)  // no fsync"));
    assert!(listing("protocol=cooperative").shows("ask-peers", "300ms"));
    assert!(listing("protocol=cooperative&retry=1s").shows("ask-peers", " 1s"));
    let three = listing("protocol=three-phase");
    assert!(three.shows("take-over", "400ms") && three.has("refuse-first"));
    let none = listing("protocol=none");
    assert_eq!(none.role_count(), 2);
    assert!(none.position("send-debit") < none.position("change-once"), "the coordinator is first");
    for query in ["protocol=none", "protocol=saga"] {
        listed_only(&["send-prepare", "on-prepare"], "", query);
    }
    assert!(listing("protocol=saga").shows("turn-back", "300ms"));
    assert!(listing("protocol=saga").shows("send-undo", "for each step that may be done:"));
}

#[test]
fn every_protocol_lists_its_lines_and_fits_the_column() {
    let lists = rules::assert_lines::<TwoPhaseCommit>;
    let basic = "on-transfer send-prepare all-votes vote-timeout write-decision commit-point \
                 send-decision send-again on-question presume-abort read-log on-prepare \
                 wait-for-lock check-money lock write-prepared log-then-vote send-yes never-guess \
                 on-decision only-once carry-out log-then-ack lock-again";
    let peers = "answer-peers refuse-first on-decision";
    let cooperative = basic.replace("on-decision", &format!("ask-peers {peers}"));
    let three = basic
        .replace("all-votes", "all-votes all-ready")
        .replace("never-guess", "on-precommit never-guess take-over")
        .replace("on-decision", &format!("one-precommitted none-precommitted {peers}"));
    let replicated = basic.replace("commit-point", "").replace("presume-abort", "")
        + " send-accept by-majority keep-decision take-lead ask-majority propose-found";
    lists("off=all-votes~never-guess", basic);
    lists("protocol=presumed-abort", basic);
    lists("protocol=cooperative", &cooperative);
    lists("protocol=three-phase", &three);
    lists("coordinators=3&off=ask-majority", &replicated);
    lists("coordinators=3&protocol=presumed-abort", &replicated);
    lists("protocol=none", "send-debit send-credit repeat-move reject-debit change-once send-done");
    lists(
        "protocol=saga&off=turn-back",
        "plan log-then-step send-step all-done turn-back send-undo repeat-undo go-on reject-step \
         do-step pending step-done on-compensate undo-done undo-once on-release",
    );
}
