//! Tests that **Break it** either tests a guarantee or names it with a true reason, in every
//! pattern, experiment and option.

use fault_search::{DEFAULT_RUNS, EVENTS_PER_RUN_MAX, Nemesis, Search, SearchProgress};
use lesson::link::Link;
use lesson::link::intervention::AnyIntervention;
use lesson::run::trace::{Verdict, VerdictStatus};
use lesson::{AnyLesson, Kind};
use std::collections::BTreeSet;
use test_catalog::catalog;

/// The search must use each command and judge each guarantee within this many runs.
const FIRST_RUNS: u64 = 200;

/// Returns the story, the experiments, and the story with each option of each setting.
fn links(lesson: &dyn AnyLesson) -> Vec<Link> {
    let mut all = testing::support::stories(lesson);
    for param in lesson.params().iter() {
        if let Kind::Choice(options) = param.kind {
            let with = |(word, _): &(&str, _)| all[0].clone().with_param(param.name, Some(word));
            all.extend(options.iter().map(with).collect::<Vec<_>>());
        }
    }
    all
}

fn guarantees(lesson: &dyn AnyLesson, link: &Link) -> Vec<Verdict> {
    lesson.guarantees(&lesson.params().resolve(&link.params).0)
}

fn after_one_run(lesson: &dyn AnyLesson, link: &Link, wanted: &[String]) -> SearchProgress {
    Search::new(lesson, link, wanted, DEFAULT_RUNS).advance(&|| false)
}

fn lacks_its_command(lesson: &dyn AnyLesson, link: &Link, guarantee: &str) -> bool {
    lesson.optional_command().is_some_and(|it| it.guarantee == guarantee && !it.is_used_in(link))
}

fn check_reasons(lesson: &dyn AnyLesson, link: &Link) {
    let searched = after_one_run(lesson, link, &[]);
    let untested = searched.untested_guarantees(lesson, link);
    for verdict in guarantees(lesson, link) {
        let name = verdict.name;
        let is_checked = searched.checked.iter().any(|it| it == name);
        let reason = untested.iter().find(|(title, _)| *title == verdict.title).map(|it| &it.1);
        let is_true = match reason {
            None => is_checked && !lacks_its_command(lesson, link, name),
            Some(_) if is_checked => false,
            Some(it) if it.starts_with("Not guaranteed") => verdict.promised.is_err(),
            Some(it) if it.starts_with("Not judged") => {
                let verdicts = lesson.run_within(link, EVENTS_PER_RUN_MAX).verdicts;
                let verdict = verdicts.iter().find(|it| it.name == name).expect(name);
                matches!(verdict.status, VerdictStatus::Unjudged(_))
            }
            Some(it) if it.contains("goal") => verdict.when == "sometimes",
            Some(it) if it.contains("command") => lacks_its_command(lesson, link, name),
            Some(it) => it.contains("event limit") && searched.is_cut_short,
        };
        assert!(is_true, "{link}: {name}: {reason:?}");
    }
}

#[test]
fn only_a_protocol_with_leases_is_tested_for_one_holder() {
    let lease = catalog().get("lease").expect("a pattern");
    for (text, is_tested) in [("lease", true), ("lease?coordination=none", false)] {
        let checked = after_one_run(lease, &Link::parse(text), &[]).checked;
        assert_eq!(checked.iter().any(|name| name == "one"), is_tested, "{text}");
    }
}

#[test]
fn each_guarantee_is_tested_or_named_with_a_true_reason() {
    for lesson in catalog().iter() {
        for link in effort::sample(200, links(lesson)) {
            check_reasons(lesson, &link);
        }
    }
}

/// Returns the commands that the first runs of a search never use, and the tested guarantees that
/// they never judge.
fn never_exercised(lesson: &dyn AnyLesson, link: &Link) -> BTreeSet<String> {
    let base = Link { params: link.params.clone(), ..Link::of(&link.pattern) };
    let base = Link { skipped_lines: vec!["all".to_string()], ..base };
    let mut unjudged = after_one_run(lesson, &base, &[]).checked;
    let mut unused = lesson.commands(&lesson.params().resolve(&base.params).0);
    let optional = lesson.optional_command().map(|it| it.verb);
    unused.retain(|it| Some(it.verb) != optional && !lesson.bulk_commands().contains(&it.verb));
    lesson.with_trial(&base, EVENTS_PER_RUN_MAX, &mut |trial| {
        let nemesis = Nemesis::new(lesson, &base, trial);
        unused.retain(|spec| trial.cast().iter().any(|info| info.kind == spec.to));
        for number in 0..FIRST_RUNS {
            if unused.is_empty() && unjudged.is_empty() {
                return;
            }
            let run = nemesis.run(trial, &base, number);
            for (_, intervention) in &run.interventions {
                if let AnyIntervention::Command(_, verb, _) = intervention {
                    unused.retain(|it| *verb != it.verb);
                }
            }
            if !unjudged.is_empty() {
                let mut verdicts = lesson.run_within(&run.link(), EVENTS_PER_RUN_MAX).verdicts;
                verdicts.retain(|it| !matches!(it.status, VerdictStatus::Unjudged(_)));
                unjudged.retain(|name| verdicts.iter().all(|it| it.name != name));
            }
        }
    });
    unused.iter().map(|it| it.verb.to_string()).chain(unjudged).collect()
}

#[test]
fn the_search_uses_every_command_and_judges_every_guarantee_that_it_calls_tested() {
    let mut gaps = Vec::new();
    for lesson in catalog().iter() {
        for link in effort::sample(60, links(lesson)) {
            gaps.extend(never_exercised(lesson, &link).iter().map(|it| format!("{link}: {it}")));
        }
    }
    assert!(gaps.is_empty(), "{gaps:#?}");
}

#[test]
fn a_guarantee_is_not_called_tested_without_its_command() {
    let lesson = catalog().get("quorum").unwrap();
    let both = ["fresh".to_string(), "complete".to_string()];
    for (text, wanted) in [("quorum", &[][..]), ("quorum?conflict=siblings", &both)] {
        let link = Link::parse(text);
        let untested = after_one_run(lesson, &link, wanted).untested_guarantees(lesson, &link);
        let complete = guarantees(lesson, &link).into_iter().find(|it| it.name == "complete");
        let title = complete.unwrap().title;
        assert!(untested.iter().any(|it| it.0 == title), "{text}");
    }
}
