//! Tests **Break it**, the search for a short run that breaks a guarantee.

mod causes;
mod coverage;
mod harm;
mod settings;

use effort::Effort;
use fault_search::{DEFAULT_RUNS, Finding, Scenario, Search, promised_guarantees};
use lesson::algorithm::Rule;
use lesson::link::Link;
use lesson::run::trace::{Verdict, VerdictStatus};
use lesson::{AnyLesson, Group};
use test_catalog::catalog;

fn search(link: &Link, runs: u32) -> Option<Finding> {
    Search::new(catalog().get(&link.pattern).unwrap(), link, &[], runs).finish().found
}

fn is_broken(verdicts: &[Verdict], name: &str) -> bool {
    verdicts.iter().any(|it| it.name == name && matches!(it.status, VerdictStatus::Broken(..)))
}

/// Checks that the link shows the violation under the settings of `asked`, and that it needs each
/// of its faults.
fn check_finding(lesson: &dyn AnyLesson, asked: &Link, found: &Finding) {
    let link = Link::parse(&found.link.to_string());
    let trace = lesson.run(&link);
    assert_eq!(trace.complaints, [], "{link}");
    assert!(is_broken(&trace.verdicts, &found.guarantee), "{link}");
    let recorded = link.run_inputs().with_param("live", None);
    assert_eq!(recorded.params, asked.params, "{link}");
    let is_promised = |verdicts: &[Verdict]| {
        verdicts.iter().any(|it| it.name == found.guarantee && it.promised.is_ok())
    };
    let with_all_rules = recorded.clone().with_param("off", None);
    let run = Scenario::parse(lesson, &link, &trace.cast);
    for (index, text) in link.interventions.iter().enumerate() {
        if run
            .with_interventions(vec![run.interventions[index].clone()])
            .fault_kinds(lesson)
            .is_empty()
        {
            continue;
        }
        let breaks_without = |base: &Link| {
            let mut shorter = base.clone();
            shorter.interventions.remove(index);
            let verdicts = lesson.measure(&shorter).verdicts;
            (is_broken(&verdicts, &found.guarantee), is_promised(&verdicts))
        };
        // A violation does not count if it is excused, or if no switched-off rule is to blame.
        let (breaks, is_still_promised) = breaks_without(&recorded);
        let is_excused = is_promised(&trace.verdicts) && !is_still_promised;
        let is_blameless = asked.param("off").is_some() && breaks_without(&with_all_rules).0;
        assert!(!breaks || is_excused || is_blameless, "{text} is not needed in {link}");
    }
}

#[test]
fn a_read_is_outdated_exactly_when_the_quorums_need_not_overlap() {
    let quorum = catalog().get("quorum").unwrap();
    for n in 2..=effort::by_level(4, 7, 7) {
        for (r, w) in (1..=n).flat_map(|r| (1..=n).map(move |w| (r, w))) {
            let link = Link::parse(&format!("quorum?n={n}&r={r}&w={w}"));
            let runs =
                if r + w <= n { DEFAULT_RUNS } else { effort::by_level(20, 60, DEFAULT_RUNS) };
            let found = search(&link, runs);
            let broken = found.as_ref().map(|it| it.guarantee.as_str());
            assert_eq!(broken, (r + w <= n).then_some("fresh"), "{link}: {found:?}");
            found.inspect(|found| check_finding(quorum, &link, found));
        }
    }
}

#[test]
fn default_settings_break_no_promise() {
    let runs = effort::by_level(40, 400, 20_000);
    let catalog = catalog();
    let links = catalog.iter().map(|lesson| Link::of(lesson.about().name));
    let found: Vec<_> = links.filter_map(|link| search(&link, runs)).collect();
    assert_eq!(found, []);
}

#[test]
fn one_fault_exposes_a_lease_that_never_expires() {
    let link = Link::parse("caching?leases=on&off=lease-expiry");
    let found = search(&link, DEFAULT_RUNS).expect("a failing run");
    assert_eq!((found.guarantee.as_str(), found.faults), ("answered", 1), "{}", found.link);
    check_finding(catalog().get("caching").unwrap(), &link, &found);
}

#[test]
fn the_result_does_not_depend_on_the_time_slices() {
    let link = Link::parse("two-phase-commit?off=log-then-vote");
    let lesson = catalog().get(&link.pattern).unwrap();
    let whole = Search::new(lesson, &link, &[], DEFAULT_RUNS).finish();
    let mut sliced = Search::new(lesson, &link, &[], DEFAULT_RUNS);
    let last = std::iter::repeat_with(|| sliced.advance(&|| false)).find(|it| it.is_over);
    assert!(whole.found.is_some());
    assert_eq!(last, Some(whole));
}

#[test]
fn a_guarantee_that_is_not_promised_counts_only_on_request() {
    let link = Link::of("leader-follower");
    let lesson = catalog().get(&link.pattern).unwrap();
    assert_eq!(search(&link, 100), None);
    let found =
        Search::new(lesson, &link, &["durable".into()], DEFAULT_RUNS).finish().found.unwrap();
    assert_eq!(found.guarantee, "durable");
    check_finding(lesson, &link, &found);
}

/// Returns each rule of a pattern with a link that switches it off. The link has the settings under
/// which the rule exists and matters, but not the rule's prepared run or its seed.
pub fn without_each_rule(lesson: &dyn AnyLesson) -> Vec<(&'static Rule, Link)> {
    let (name, params) = (lesson.about().name, lesson.params());
    let mut rules: Vec<&'static Rule> = Vec::new();
    let Some(lesson::Kind::Subset(declared)) = params.get("off").map(|it| it.kind) else {
        return Vec::new();
    };
    // A line may be listed only under a combination of settings that no story has.
    let stories = testing::support::stories(lesson).into_iter();
    let drawn = (0..2_000).map(|number| params.draw(&mut testing::support::seeded_rng(1, number)));
    let mut settings = stories.map(|story| params.resolve(&story.params).0).chain(drawn);
    while rules.len() < declared.len() {
        let values = settings.next().unwrap_or_else(|| panic!("{name} never lists some rule"));
        for rule in lesson.algorithm(&values).lines().filter_map(|line| line.rule) {
            if !rules.contains(&rule) {
                rules.push(rule);
            }
        }
    }
    let link = |rule: &'static Rule| {
        let mut settings = Link::parse(&format!("{name}?{}", rule.run)).params;
        settings.retain(|(name, _)| {
            let is_network = params.get(name).is_some_and(|it| it.group == Group::Network);
            !is_network && !["seed", "workload"].contains(&name.as_str())
        });
        let link = Link { params: settings, ..Link::of(name) };
        (rule, link.with_param("off", Some(rule.line)))
    };
    rules.into_iter().map(link).collect()
}

/// Searches for a run that fails only because `rule` is off.
fn search_without(lesson: &dyn AnyLesson, rule: &Rule, link: &Link, runs: u32) -> Option<Finding> {
    let with_rule = link.clone().with_param("off", None);
    let guarantees =
        promised_guarantees(lesson, &with_rule).into_iter().chain([rule.protected_guarantee]);
    let guarantees: Vec<String> = guarantees.map(String::from).collect();
    let found = Search::new(lesson, link, &guarantees, runs).finish().found?;
    let verdicts = lesson.run(&found.link.clone().with_param("off", None)).verdicts;
    (!is_broken(&verdicts, &found.guarantee)).then_some(found)
}

/// The rules whose absence the search does not expose in its usual number of runs.
const MISSED: &[&str] = &[
    "paxos/raise-promise",
    "paxos/save-ballot",
    "state-machine-replication/commit-first",
    "state-machine-replication/lease-margin",
    "state-machine-replication/own-term",
    "state-machine-replication/wait-after-restart",
];

#[test]
fn a_short_failing_run_is_found_for_nearly_every_rule() {
    let (mut faults, mut missed, mut rules) = (Vec::new(), Vec::new(), 0);
    for lesson in catalog().iter() {
        for (rule, link) in without_each_rule(lesson) {
            rules += 1;
            let name = format!("{}/{}", link.pattern, rule.line);
            if MISSED.contains(&name.as_str()) || rules % effort::by_level(12, 3, 1) != 0 {
                continue;
            }
            let Some(found) = search_without(lesson, rule, &link, DEFAULT_RUNS) else {
                missed.push(name);
                continue;
            };
            check_finding(lesson, &link, &found);
            faults.push(found.faults);
        }
    }
    assert_eq!(missed, [""; 0]);
    assert!(MISSED.len() * 20 <= rules, "{} of {rules} are missed", MISSED.len());
    faults.sort_unstable();
    assert!(faults[faults.len() / 2] <= 3, "{faults:?}");
}

/// A search that finds nothing takes all its runs, so the quick level only checks the names.
#[test]
fn every_rule_that_is_listed_as_missed_is_still_missed() {
    let stale = crate::parallel_map(MISSED, |name| {
        let (pattern, line) = name.split_once('/').expect(name);
        let lesson = catalog().get(pattern).expect(name);
        let rules = without_each_rule(lesson);
        let is_missed = rules.iter().filter(|(rule, _)| rule.line == line).any(|(rule, link)| {
            effort::level() == Effort::Quick
                || search_without(lesson, rule, link, DEFAULT_RUNS).is_none()
        });
        (!is_missed).then_some(*name)
    });
    let stale: Vec<&str> = stale.into_iter().flatten().collect();
    assert!(stale.is_empty(), "remove from MISSED and docs/lab-reference.md: {stale:?}");
}
