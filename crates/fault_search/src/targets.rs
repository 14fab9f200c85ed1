//! Decides which violations a search is looking for.
//!
//! Some guarantees are never promised, or need a setting that is off by default. Any run may break
//! those, so they count only on request. If rules are switched off, a violation counts only where
//! they are to blame, unless the other settings give up that guarantee anyway.

use crate::lesson::AnyLesson;
use crate::lesson::algorithm::Rule;
use crate::link::Link;
use crate::run::trace::{PropertyStatus, Verdict};
use crate::run::trial::Breach;

/// Returns the guarantees of a run with the settings of `link`, before its first event.
fn guarantees(lesson: &dyn AnyLesson, link: &Link) -> Vec<Verdict> {
    let mut all = lesson.guarantees(&lesson.params().resolve(&link.params).0);
    all.retain(|verdict| verdict.when != "sometimes");
    all
}

/// Returns the names of the guarantees that the settings of `link` promise.
pub fn promised_by(lesson: &dyn AnyLesson, link: &Link) -> Vec<&'static str> {
    let all = guarantees(lesson, link).into_iter();
    all.filter(|verdict| verdict.promised.is_ok()).map(|verdict| verdict.name).collect()
}

/// Returns the guarantees that the settings of `before` promise, and those of `now` do not.
pub fn given_up(lesson: &dyn AnyLesson, before: &Link, now: &Link) -> Vec<Verdict> {
    let (promised, mut all) = (promised_by(lesson, before), guarantees(lesson, now));
    all.retain(|verdict| verdict.promised.is_err() && promised.contains(&verdict.name));
    all
}

/// The violations that count, in order of importance.
pub(super) struct Targets<'l> {
    lesson: &'l dyn AnyLesson,
    /// Each guarantee, and whether it counts only if it holds with all rules on.
    all: Vec<(&'static str, bool)>,
    /// The rules that are switched off.
    off: Vec<&'static Rule>,
}

impl<'l> Targets<'l> {
    pub(super) fn new(lesson: &'l dyn AnyLesson, base: &Link, wanted: &[String]) -> Self {
        let algorithm = lesson.algorithm(&lesson.params().resolve(&base.params).0);
        let off = algorithm.lines().filter(|line| algorithm.is_off(line)).filter_map(|it| it.rule);
        let is_default = |rule: &&Rule| rule.on.is_some_and(|(name, _)| base.param(name).is_none());
        let off: Vec<&'static Rule> = off.filter(|rule| !is_default(rule)).collect();
        let by_default = promised_by(lesson, &Link::of(&base.pattern));
        let with_rules = promised_by(lesson, &with_rules_on(base, &off));
        let mut verdicts = guarantees(lesson, base);
        // Only free play shows a violation as it happens, and it has no end.
        let statements = lesson.statements();
        crate::sim::sorted::sort_by_key(&mut verdicts, |verdict| {
            (verdict.when == "finally", statements.rank(verdict.name))
        });
        let target = |verdict: &Verdict| {
            let name = verdict.name;
            let is_expected = verdict.promised.is_ok() || by_default.contains(&name);
            let is_exposed = off.iter().any(|rule| rule.breaks == name);
            let is_wanted = match wanted {
                [] => is_expected || is_exposed,
                wanted => wanted.iter().any(|it| it == name),
            };
            let is_given_up = by_default.contains(&name) && !with_rules.contains(&name);
            is_wanted.then_some((name, !off.is_empty() && !is_given_up))
        };
        Targets { lesson, all: verdicts.iter().filter_map(target).collect(), off }
    }

    /// Returns the names of the guarantees.
    pub(super) fn guarantees(&self) -> Vec<&'static str> {
        self.all.iter().map(|(name, _)| *name).collect()
    }

    /// Returns the most important of the `breaches` in the run of `link` that counts.
    pub(super) fn most_important(&self, link: &Link, breaches: &[Breach]) -> Option<Breach> {
        let breach = |(name, _): &(&str, bool)| breaches.iter().find(|it| it.guarantee == *name);
        self.all.iter().filter_map(breach).find(|it| self.counts(link, it.guarantee)).cloned()
    }

    /// Whether it counts that the run of `link` breaks `guarantee`, which is one of the targets.
    pub(super) fn counts(&self, link: &Link, guarantee: &str) -> bool {
        if !self.all.contains(&(guarantee, true)) {
            return true;
        }
        let verdicts = self.lesson.measure(&with_rules_on(link, &self.off)).verdicts;
        let is_broken = |it: &Verdict| matches!(it.standing, PropertyStatus::Broken(..));
        !verdicts.iter().any(|it| it.name == guarantee && is_broken(it))
    }
}

/// Returns `link` without the settings that switch off the rules `off`.
fn with_rules_on(link: &Link, off: &[&Rule]) -> Link {
    let switch_on = |link: Link, rule: &&Rule| match rule.off {
        Some((name, _)) => link.with_param(name, None),
        None => link,
    };
    off.iter().fold(link.clone().with_param("off", None), switch_on)
}
