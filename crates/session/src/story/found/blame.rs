//! Finds the switched-off rules that a found failure needs, by repeating its run with them on.

use super::Failure;
use crate::measure::found_run::violation_time;
use fault_search::rules_off;
use lesson::Group;
use lesson::algorithm::Rule;
use lesson::link::Link;
use lesson::run::Trace;
use what_if::{RULE_SEPARATOR, first_difference};

/// A rule that is to blame.
pub(super) struct Culprit {
    pub rule: &'static Rule,
    /// The first event that would be different with the rule on.
    pub first_difference: Option<u32>,
    /// The run with the rule on.
    corrected: Trace,
}

impl Culprit {
    fn new(failure: &Failure<'_>, rule: &'static Rule) -> Culprit {
        let corrected = failure.lesson.run(&with_only_rule_on(failure, rule));
        Culprit { rule, first_difference: first_difference(failure.trace, &corrected), corrected }
    }

    /// Whether the run keeps `guarantee` with the rule on.
    pub fn prevents(&self, guarantee: &str) -> bool {
        violation_time(&self.corrected, guarantee).is_none()
    }

    /// Whether the rule may prevent the failure by its timing alone: it is about another guarantee,
    /// and the settings do not promise this one with the rule on either.
    pub fn may_help_by_chance(&self, guarantee: &str) -> bool {
        let verdict = self.corrected.verdicts.iter().find(|it| it.name == guarantee);
        self.rule.protected_guarantee != guarantee && verdict.is_some_and(|it| it.promised.is_err())
    }

    /// Whether the rule protects the failure's guarantee, which breaks only later with it on. For
    /// example, time to object delays the verdict about a member that never wakes up.
    fn delays(&self, failure: &Failure<'_>) -> bool {
        let name = failure.verdict.name;
        self.rule.protected_guarantee == name
            && failure.verdict.when == "always"
            && violation_time(&self.corrected, name) > violation_time(failure.trace, name)
    }
}

/// Returns the rules that prevent the failure by themselves. If only all rules together do, returns
/// those that change an event before it.
pub(super) fn culprits(failure: &Failure<'_>) -> Vec<Culprit> {
    let Failure { lesson, link, verdict, .. } = *failure;
    let protects = |rule: &Rule| rule.protected_guarantee == verdict.name;
    let off = rules_off(lesson, link);
    // A rule that an ordinary setting switches off, such as PreVote, may change only the timing.
    let suspects = off.iter().filter(|rule| protects(rule) || is_chosen(failure, rule));
    let (mut cures, mut others): (Vec<_>, Vec<_>) = suspects
        .map(|rule| Culprit::new(failure, rule))
        .partition(|it| it.prevents(verdict.name) || it.delays(failure));
    prefer(&mut cures, &protects);
    prefer(&mut cures, &|rule| is_chosen(failure, rule));
    if !cures.is_empty() || off.len() < 2 {
        return cures;
    }
    let with_all_rules = lesson.run(&off.iter().copied().fold(link.clone(), with_rule_on));
    let is_cured = violation_time(&with_all_rules, verdict.name).is_none();
    let has_effect = |it: &Culprit| it.first_difference.is_some_and(|at| at <= failure.event);
    others.retain(|it| is_cured && has_effect(it));
    prefer(&mut others, &protects);
    others
}

/// Keeps only the preferred `culprits`, if there are any.
fn prefer(culprits: &mut Vec<Culprit>, is_preferred: &dyn Fn(&Rule) -> bool) {
    if culprits.iter().any(|it| is_preferred(it.rule)) {
        culprits.retain(|it| is_preferred(it.rule));
    }
}

/// Whether the link switches `rule` off by its id, or by choosing a broken variant.
fn is_chosen(failure: &Failure<'_>, rule: &Rule) -> bool {
    let params = failure.lesson.params();
    let setting = rule.off.and_then(|(name, _)| params.get(name));
    named_rules(failure.link).contains(&rule.line)
        || setting.is_some_and(|it| it.group == Group::Mistake)
}

fn named_rules(link: &Link) -> Vec<&str> {
    link.param("off").map(|ids| ids.split(RULE_SEPARATOR).collect()).unwrap_or_default()
}

/// Returns the failure's link with `rule` on. One setting may switch off several rules, so the
/// others are then switched off by their ids.
fn with_only_rule_on(failure: &Failure<'_>, rule: &Rule) -> Link {
    let corrected = with_rule_on(failure.link.clone(), rule);
    let still_off = rules_off(failure.lesson, &corrected);
    let mut others = rules_off(failure.lesson, failure.link);
    others.retain(|it| *it != rule && !still_off.contains(it));
    let mut named = named_rules(&corrected);
    named.extend(others.iter().map(|it| it.line));
    let named = named.join(&RULE_SEPARATOR.to_string());
    corrected.with_param("off", Some(named.as_str()).filter(|it| !it.is_empty()))
}

fn with_rule_on(link: Link, rule: &Rule) -> Link {
    let mut named = named_rules(&link);
    if named.contains(&rule.line) {
        named.retain(|id| *id != rule.line);
        let rest = named.join(&RULE_SEPARATOR.to_string());
        return link.with_param("off", Some(rest.as_str()).filter(|it| !it.is_empty()));
    }
    match (rule.enabling_setting, rule.off) {
        (Some((name, value)), _) => link.with_param(name, Some(value)),
        (None, Some((name, _))) => link.with_param(name, None),
        (None, None) => link,
    }
}
