//! Tests what **Break it** finds and reports for changed settings, and its limit of work.

use super::{is_broken, search};
use fault_search::{
    DEFAULT_RUNS, Finding, Search, SearchProgress, guarantees_given_up, link_to_search,
};
use lesson::AnyLesson;
use lesson::link::Link;
use session::Session;
use test_catalog::catalog;

fn parse(text: &str) -> (&'static dyn AnyLesson, Link) {
    let link = catalog().normalize(Link::parse(text));
    (catalog().get(&link.pattern).unwrap(), link)
}

fn searched(text: &str, runs: u32) -> SearchProgress {
    let (lesson, link) = parse(text);
    Search::new(lesson, &link, &[], runs).finish()
}

/// Returns the finding for `text`, after checking that its link shows the violation.
fn found(text: &str) -> Finding {
    let (lesson, link) = parse(text);
    let found = search(&link, DEFAULT_RUNS).unwrap_or_else(|| panic!("nothing found for {text}"));
    assert!(is_broken(&lesson.run(&found.link).verdicts, &found.guarantee), "{}", found.link);
    found
}

#[test]
fn a_fault_that_the_defaults_tolerate_counts_against_the_setting() {
    for text in [
        "idempotency?key_ttl=1s",
        "idempotency?attempts=1",
        "idempotency?attempts=2",
        "lease?skew=-50%",
        "lease?deadline=5s",
    ] {
        let lesson = parse(text).0;
        let session = Session::open(&catalog(), found(text).link).unwrap();
        assert!(session.story().found_time().is_some(), "{}", session.link);
        let (_, remedy) =
            session.story().fix_by_resetting(lesson).unwrap_or_else(|| panic!("{}", session.link));
        assert_eq!(Session::open(&catalog(), remedy).unwrap().story().found_time(), None, "{text}");
    }
}

#[test]
fn one_attempt_fails_without_a_rush() {
    let link = found("idempotency?attempts=1").link;
    assert!(link.interventions.iter().all(|intervention| !intervention.contains("rush")), "{link}");
}

#[test]
fn a_saga_gives_up_isolation_and_an_audit_shows_it() {
    let (lesson, saga) = parse("two-phase-commit?protocol=saga");
    let lost = guarantees_given_up(lesson, &Link::of("two-phase-commit"), &saga);
    assert_eq!(lost.iter().map(|it| it.name).collect::<Vec<_>>(), ["isolated"]);
    for query in ["", "&delay=40ms&force=20ms&retry=200ms&vote_timeout=300ms"] {
        let found = found(&format!("two-phase-commit?protocol=saga{query}"));
        assert_eq!((found.guarantee.as_str(), found.faults), ("isolated", 0), "{}", found.link);
        assert!(
            found.link.interventions.iter().any(|intervention| intervention.ends_with("audit.C")),
            "{}",
            found.link
        );
    }
}

#[test]
fn a_setting_that_only_shifts_the_timing_is_not_blamed() {
    for text in [
        "lease?lease=4s",
        "lease?deadline=3s",
        "idempotency?attempts=6",
        "idempotency?work=600ms",
        "idempotency?customers=2",
        "sharding?nodes=4",
        "sharding?carts=13",
        "leader-follower?lag=400ms",
    ] {
        assert_eq!(
            searched(text, effort::by_level(500, 1_000, DEFAULT_RUNS)).found,
            None,
            "{text}"
        );
    }
}

#[test]
fn the_story_is_tried_if_no_random_run_fails() {
    let (lesson, link) = parse("idempotency?keys=off");
    let found = search(&link, 0).unwrap();
    assert!(
        found.link.skipped_lines.is_empty() && found.link.interventions.is_empty(),
        "{}",
        found.link
    );
    let session = Session::open(&catalog(), found.link).unwrap();
    assert_eq!(session.story().found_run(lesson).unwrap().title, "The story breaks it");
}

#[test]
fn costly_settings_get_fewer_runs_however_the_work_is_sliced() {
    for text in ["swim?members=50", "raft?delay=200ms", "sql?rows=10000"] {
        let ((lesson, link), whole) = (parse(text), searched(text, 100));
        assert!(whole.is_over && (1..25).contains(&whole.runs), "{text}: {whole:?}");
        let mut sliced = Search::new(lesson, &link, &[], 100);
        let last = std::iter::repeat_with(|| sliced.advance(&|| false)).find(|it| it.is_over);
        assert_eq!(last, Some(whole), "{text}");
    }
}

#[test]
fn a_final_guarantee_is_untested_if_no_run_comes_to_its_end() {
    let (lesson, link) = parse("swim?members=50");
    let searched = searched("swim?members=50", 50);
    let all = lesson.guarantees(&lesson.params().resolve(&link.params).0);
    let mut checked = all.iter().filter(|it| searched.checked.iter().any(|name| name == it.name));
    assert!(searched.is_cut_short && checked.all(|it| it.when == "always"));
}

#[test]
fn a_run_that_needs_the_rule_is_preferred_to_one_that_the_settings_explain() {
    for text in ["quorum?w=2&off=count-once", "raft?nodes=3&off=own-term"] {
        let found = found(text);
        let verdicts = parse(text).0.run(&found.link.clone().with_param("off", None)).verdicts;
        assert!(!is_broken(&verdicts, &found.guarantee), "{}", found.link);
    }
}

#[test]
fn a_lost_entry_is_found_for_a_link_with_an_add_or_on_request() {
    let (lesson, live) = parse("quorum?workload=empty&live=on&do=1.5ms.add.@writer.lab.anemia");
    let plain = parse("quorum?do=5ms.write.A.add").1;
    assert_eq!(link_to_search(lesson, &plain), parse("quorum").1);
    for (link, wanted) in
        [(link_to_search(lesson, &live), vec![]), (plain, vec!["complete".into()])]
    {
        let found = Search::new(lesson, &link, &wanted, 500).finish().found.expect("a lost entry");
        assert_eq!(found.guarantee, "complete");
        assert_eq!(found.link.interventions.iter().filter(|it| it.contains(".add.")).count(), 2);
    }
}

#[test]
fn a_found_run_has_few_interventions() {
    for (text, most) in [("raft?check_quorum=off", 1), ("quorum?n=9&r=4&w=5", 3)] {
        let link = found(text).link;
        assert!(link.interventions.len() <= most, "{link}");
    }
}

#[test]
fn a_failure_is_called_allowed_only_with_every_rule_on() {
    for (text, guarantee, is_allowed) in [
        ("failure-detector?phi=1", "(accuracy)", true),
        ("failure-detector", "(accuracy)", true),
        ("two-phase-commit", "(termination)", true),
        ("two-phase-commit?off=check-money", "overdrawn", false),
    ] {
        let (lesson, link) = parse(text);
        let verdicts = lesson.run(&link).verdicts;
        let name = verdicts.iter().find(|it| it.title.contains(guarantee)).expect(text).name;
        let searched = Search::new(lesson, &link, &[name.to_string()], DEFAULT_RUNS).finish();
        assert!(searched.has_failed, "{text}");
        let session = Session::open(&catalog(), searched.found.expect(text).link).unwrap();
        let found = session.story().found_run(lesson).unwrap();
        let title = found.title;
        assert_eq!(title == "A known limit, not a bug", is_allowed, "{text}: {title}");
        assert!(is_allowed || found.text.contains("requests alone are enough"), "{}", found.text);
    }
}
