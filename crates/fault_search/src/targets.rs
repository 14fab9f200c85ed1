//! Decides which guarantees a search tests, and with which settings it compares the link's own.
//!
//! Some guarantees are never promised, or need a setting that is off by default. Any run may break
//! those, so they are tested only on request. Using a command that the search draws only on request
//! counts as asking for the guarantee about that command.

use lesson::algorithm::Rule;
use lesson::link::Link;
use lesson::link::intervention::SearchSubstitute;
use lesson::run::trace::Verdict;
use lesson::{AnyLesson, Group};
use std::cell::Cell;

/// Returns the guarantees of a run with the settings of `link`, before its first event.
pub(super) fn all_guarantees(lesson: &dyn AnyLesson, link: &Link) -> Vec<Verdict> {
    lesson.guarantees(&lesson.params().resolve(&link.params).0)
}

/// Like `all_guarantees`, but only those that a run can break.
fn guarantees(lesson: &dyn AnyLesson, link: &Link) -> Vec<Verdict> {
    let mut all = all_guarantees(lesson, link);
    all.retain(|verdict| verdict.when != "sometimes");
    all
}

/// Returns the names of the guarantees that the settings of `link` promise.
pub fn promised_guarantees(lesson: &dyn AnyLesson, link: &Link) -> Vec<&'static str> {
    let all = guarantees(lesson, link).into_iter();
    all.filter(|verdict| verdict.promised.is_ok()).map(|verdict| verdict.name).collect()
}

/// Returns the guarantees that the settings of `before` promise, and those of `now` do not.
pub fn guarantees_given_up(lesson: &dyn AnyLesson, before: &Link, now: &Link) -> Vec<Verdict> {
    let (promised, mut all) = (promised_guarantees(lesson, before), guarantees(lesson, now));
    all.retain(|verdict| verdict.promised.is_err() && promised.contains(&verdict.name));
    all
}

/// Returns the pattern's optional command, if `link` uses it.
pub(super) fn used_option(lesson: &dyn AnyLesson, link: &Link) -> Option<SearchSubstitute> {
    lesson.optional_command().filter(|command| command.is_used_in(link))
}

/// Returns the link that the page's button searches from: the settings of `link`, or all of it if
/// its interventions change which commands are drawn.
pub fn link_to_search(lesson: &dyn AnyLesson, link: &Link) -> Link {
    match used_option(lesson, link) {
        Some(_) => Link { cursor_event: None, ..link.clone() },
        None => Link { params: link.params.clone(), ..Link::of(&link.pattern) },
    }
}

/// Returns the rules that `link` switches off. An optional rule that is off by default is not one.
pub fn rules_off(lesson: &dyn AnyLesson, link: &Link) -> Vec<&'static Rule> {
    let algorithm = lesson.algorithm(&lesson.params().resolve(&link.params).0);
    let off = algorithm.lines().filter(|line| algorithm.is_off(line)).filter_map(|it| it.rule);
    let is_default =
        |rule: &&Rule| rule.enabling_setting.is_some_and(|(name, _)| link.param(name).is_none());
    off.filter(|rule| !is_default(rule)).collect()
}

/// Returns the rules whose harm a search should show: those that `link` names in `off=`, or else
/// those that its other settings switch off.
pub(super) fn rules_to_expose(lesson: &dyn AnyLesson, link: &Link) -> Vec<&'static Rule> {
    let mut rules = rules_off(lesson, link);
    let is_named = |rule: &&Rule| {
        link.param("off").is_some_and(|ids| ids.split('~').any(|id| id == rule.line))
    };
    if rules.iter().any(is_named) {
        rules.retain(is_named);
    }
    rules
}

/// Whether `link` switches no rule off, and chooses no broken variant.
pub fn keeps_every_rule(lesson: &dyn AnyLesson, link: &Link) -> bool {
    let params = lesson.params();
    let own = params.non_default_pairs(&params.resolve(&link.params).0);
    let mut changed = own.iter().filter_map(|it| params.get(&it.0));
    changed.all(|param| param.group != Group::Mistake) && rules_off(lesson, link).is_empty()
}

/// A guarantee that the search tests.
pub(super) struct Target {
    pub(super) name: &'static str,
    /// Whether it is judged only at the end of a run.
    pub(super) is_final: bool,
    /// Whether the settings promise it.
    pub(super) is_promised: bool,
    /// Whether the defaults promise it, and the settings would not even with every rule on.
    pub(super) is_given_up: bool,
    /// Whether a switched-off rule protects another of the targets, and none protects this one.
    pub(super) is_indirect: bool,
    /// The settings closer to the defaults that promise it.
    pub(super) references: Vec<Link>,
    /// Number of runs so far that broke it with an excuse, and of those that a reference tolerates.
    pub(super) evidence: Cell<(u32, u32)>,
}

/// The guarantees that a search tests.
pub(super) struct Targets {
    /// The guarantees in order of importance.
    pub(super) all: Vec<Target>,
    /// The settings with every rule on, if one is off.
    pub(super) with_rules_on: Option<Link>,
}

impl Targets {
    /// Creates the targets for the settings `base`. `used` is the link's optional command.
    pub(super) fn new(
        lesson: &dyn AnyLesson,
        base: &Link,
        used: Option<SearchSubstitute>,
        wanted: &[String],
    ) -> Self {
        let off = rules_off(lesson, base);
        let to_expose = rules_to_expose(lesson, base);
        let by_default = promised_guarantees(lesson, &Link::of(&base.pattern));
        let with_rules = promised_guarantees(lesson, &with_rules_on(base, &off));
        let references = references(lesson, base);
        let promises: Vec<_> =
            references.iter().map(|it| promised_guarantees(lesson, it)).collect();
        let mut verdicts = guarantees(lesson, base);
        // Only free play shows a violation as it happens, and it has no end.
        let statements = lesson.tables().statements;
        sim::sorted::sort_by_key(&mut verdicts, |verdict| {
            (verdict.when == "finally", statements.importance_rank(verdict.name))
        });
        let target = |verdict: &Verdict| {
            let name = verdict.name;
            let is_expected = verdict.promised.is_ok() || by_default.contains(&name);
            let is_exposed = off.iter().any(|rule| rule.protected_guarantee == name);
            let is_optional = lesson.optional_command().is_some_and(|it| it.guarantee == name);
            let is_wanted = match wanted {
                // Without its command, a guarantee has nothing to judge.
                _ if is_optional && used.is_none() => false,
                [] if is_optional => true,
                [] => is_expected || is_exposed,
                wanted => wanted.iter().any(|it| it == name),
            };
            let promising = references.iter().zip(&promises).filter(|it| it.1.contains(&name));
            is_wanted.then(|| Target {
                name,
                is_final: verdict.when == "finally",
                is_promised: verdict.promised.is_ok(),
                is_given_up: by_default.contains(&name) && !with_rules.contains(&name),
                is_indirect: !to_expose.iter().any(|rule| rule.protected_guarantee == name),
                references: promising.map(|(link, _)| link.clone()).collect(),
                evidence: Cell::default(),
            })
        };
        let mut all: Vec<Target> = verdicts.iter().filter_map(target).collect();
        if all.iter().all(|target| target.is_indirect) {
            all.iter_mut().for_each(|target| target.is_indirect = false);
        }
        Targets { all, with_rules_on: (!off.is_empty()).then(|| with_rules_on(base, &off)) }
    }

    /// Whether a rule is off, or the settings do not promise one of the guarantees.
    pub(super) fn is_at_risk(&self) -> bool {
        self.with_rules_on.is_some() || self.all.iter().any(|target| !target.is_promised)
    }

    /// Returns the names of the guarantees.
    pub(super) fn guarantees(&self) -> Vec<&'static str> {
        self.all.iter().map(|target| target.name).collect()
    }
}

/// Returns `base` with all its changed settings reset, and with each one reset by itself. The
/// network and the seed stay, because they are the conditions of the test. So do broken rules.
fn references(lesson: &dyn AnyLesson, base: &Link) -> Vec<Link> {
    let params = lesson.params();
    let own =
        Link { params: params.non_default_pairs(&params.resolve(&base.params).0), ..base.clone() };
    let is_choice = |name: &&str| {
        params.get(name).is_some_and(|it| matches!(it.group, Group::Pattern | Group::More))
    };
    let changed: Vec<&str> = own.params.iter().map(|it| &*it.0).filter(is_choice).collect();
    let reset =
        |names: &[&str]| names.iter().fold(own.clone(), |it, name| it.with_param(name, None));
    let all = (changed.len() > 1).then(|| reset(&changed));
    all.into_iter().chain(changed.chunks(1).map(reset)).collect()
}

/// Returns `link` without the settings that switch off the rules `off`.
fn with_rules_on(link: &Link, off: &[&Rule]) -> Link {
    let switch_on = |link: Link, rule: &&Rule| match rule.off {
        Some((name, _)) => link.with_param(name, None),
        None => link,
    };
    off.iter().fold(link.clone().with_param("off", None), switch_on)
}
