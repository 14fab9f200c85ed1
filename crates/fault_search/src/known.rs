//! Finds a run that the lab has prepared, and that breaks a guarantee which the search could not.
//!
//! It is the example of a rule that is off, or an experiment about a guarantee that the settings do
//! not promise. A promised guarantee has none, because a run that breaks it has other settings.

use super::finding::FINDING_NOTE_PREFIX;
use super::targets::{all_guarantees, rules_off};
use lesson::algorithm::Rule;
use lesson::link::Link;
use lesson::link::intervention::split_time;
use lesson::run::trace::VerdictStatus;
use lesson::{AnyLesson, ExperimentPurpose};
use serde::{Deserialize, Serialize};
use sim::sorted::sort_by_key;

/// A prepared run that breaks a guarantee. It may have other settings than the search.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct KnownRun {
    /// The run, which opens as a story.
    pub link: Link,
    /// The guarantee's name.
    pub guarantee: String,
}

impl KnownRun {
    /// Returns the example of `rule`, which is told like a finding.
    pub(super) fn without_rule(base: &Link, rule: &Rule) -> KnownRun {
        let notes = vec![format!("{FINDING_NOTE_PREFIX}{}", rule.protected_guarantee)];
        let link = Link { cursor_event: None, notes, origin: None, ..example(base, rule) };
        KnownRun { link, guarantee: rule.protected_guarantee.to_string() }
    }

    /// Returns an experiment that breaks `guarantee`, which the settings `base` do not promise.
    pub(super) fn experiment(
        lesson: &dyn AnyLesson,
        base: &Link,
        guarantee: &str,
    ) -> Option<KnownRun> {
        let link = closest_experiment(lesson, base, guarantee)?;
        Some(KnownRun { link, guarantee: guarantee.to_string() })
    }
}

/// Returns the run that a pattern declares to show why `rule` is needed, with that rule off.
pub(super) fn example(base: &Link, rule: &Rule) -> Link {
    Link::parse(&format!("{}?{}&off={}", base.pattern, rule.run, rule.line))
}

/// Returns an experiment that breaks `guarantee` although the rules that protect it are on. It
/// prefers one that gives up the guarantee for the same reason as `base`, then one that needs no
/// wrong clock, and then one with similar settings.
fn closest_experiment(lesson: &dyn AnyLesson, base: &Link, guarantee: &str) -> Option<Link> {
    let reason = |link: &Link| {
        let all = all_guarantees(lesson, link);
        all.into_iter().find(|verdict| verdict.name == guarantee)?.promised.err()
    };
    let own_reason = reason(base);
    let claims = lesson
        .tables()
        .experiments
        .iter()
        .filter(|experiment| experiment.purpose != ExperimentPurpose::Mistake);
    let mut links: Vec<Link> =
        claims.map(|experiment| experiment.opening_link(&base.pattern)).collect();
    let lacks_rule =
        |link: &Link| rules_off(lesson, link).iter().any(|it| it.protected_guarantee == guarantee);
    links.retain(|link| reason(link).is_some() && !lacks_rule(link));
    sort_by_key(&mut links, |link| {
        let distance = differences(base, link) + differences(link, base);
        (reason(link) != own_reason, has_wrong_clock(link), distance)
    });
    links.into_iter().find(|link| {
        let verdicts = lesson.measure(link).verdicts;
        let verdict = verdicts.iter().find(|verdict| verdict.name == guarantee);
        verdict.is_some_and(|it| matches!(it.status, VerdictStatus::Broken(..)))
    })
}

/// Returns the number of settings of `link` that `other` does not share.
fn differences(link: &Link, other: &Link) -> usize {
    link.params.iter().filter(|setting| !other.params.contains(setting)).count()
}

fn has_wrong_clock(link: &Link) -> bool {
    link.interventions.iter().any(|intervention| {
        split_time(intervention).is_some_and(|(_, verb)| verb.starts_with("clock."))
    })
}
