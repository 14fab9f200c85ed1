//! "Before and now": names the settings that the learner changed, and compares the run with the one
//! before that change. A story is compared by its verdicts and metrics, and free play by its
//! scoreboard. The comparison waits while it could answer one of the story's questions.

mod place;

use super::Session;
use crate::kit::words::listed;
use crate::lesson::setting_change::Applied;
use crate::lesson::statement::{Quantity, Unit};
use crate::lesson::text::capitalize;
use crate::lesson::{Group, Metric, Param, Value, Values, format_rounded};
use crate::link::Link;
use crate::live::{Figure, Score, ScoreName, duration};
use crate::run::trace::{PropertyStatus, Source, Trace, Verdict};
use crate::sim::time::{Span, Time};
use course::catalog::Catalog;
use std::rc::Rc;

/// Maximum number of facts in a comparison.
const FACTS_MAX: usize = 2;
/// In free play, changes within this many milliseconds on the screen count as one.
const SAME_CHANGE_MS: u64 = 4_000;

/// The run before a setting was changed.
pub(super) struct Before {
    link: Link,
    values: Values,
    trace: Rc<Trace>,
    /// The interventions right after the latest change, which may have adapted the script.
    acts: Vec<String>,
    /// The names of the settings that the learner changed. The others moved with them.
    typed: Vec<&'static str>,
    /// The descriptions of the learner's actions that no longer apply.
    removed: Vec<String>,
    /// Number of their actions that the latest change replaced by counterparts.
    adapted: usize,
    /// The time on the screen right after the latest change.
    changed_at: Time,
    /// The event right after the latest change, if that change interrupted a question.
    interrupted_at: Option<u32>,
}

/// The effect of changed settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// A sentence that names the change, and one about the settings that moved with it.
    pub title: String,
    /// A sentence about what the changed setting controls. Empty if several were changed.
    pub meaning: String,
    /// One or two sentences about the run before and about the run now, or else a sentence that
    /// says why there are none.
    pub facts: Result<(String, String), &'static str>,
    /// The link to the run before.
    pub undo: Link,
}

/// A statement about the run before, and the matching one about the run now.
type Fact = (String, String);

impl Before {
    /// Says what became of the learner's actions, unless they are unchanged.
    fn actions_sentence(&self) -> Option<String> {
        let adapted = match self.adapted {
            0 => String::new(),
            1 => " One of your actions was adapted to it.".to_string(),
            count => format!(" {count} of your actions were adapted to it."),
        };
        let removed = match &self.removed[..] {
            [] => String::new(),
            [only] => format!(" Your action “{only}” no longer applies, so it was removed."),
            all => format!(" {} of your actions no longer apply, so they were removed.", all.len()),
        };
        Some(adapted + &removed).filter(|it| !it.is_empty())
    }
}

impl Session {
    /// Returns this session, which resulted from changing a setting in `earlier`. Changes in quick
    /// succession, as when a slider is dragged, are all compared with the run before the first.
    pub(super) fn with_change_from(
        mut self,
        catalog: &Catalog,
        earlier: &Session,
        names: &[&'static str],
        applied: &Applied,
    ) -> Session {
        if self.declared.values == earlier.declared.values || self.exercise.is_some() {
            return self;
        }
        self = self.with_place_of(catalog, earlier);
        let is_interrupted = earlier.is_asking() || earlier.withholds_outcome();
        let interrupted_at = is_interrupted.then_some(self.cursor);
        let slack = self.trace.live().map_or(Span(0), |run| run.setup.screen_ms(SAME_CHANGE_MS));
        let first = earlier.before().filter(|before| {
            let is_recent =
                (before.changed_at..=before.changed_at.after(slack)).contains(&earlier.act_time());
            is_recent && before.values != self.declared.values
        });
        let (link, values, trace) = match first {
            Some(first) => (first.link.clone(), first.values.clone(), first.trace.clone()),
            None => (earlier.link.clone(), earlier.declared.values.clone(), earlier.trace.clone()),
        };
        let (mut typed, mut removed) =
            first.map(|it| (it.typed.clone(), it.removed.clone())).unwrap_or_default();
        typed.extend(names);
        let is_removed =
            |source| applied.removed.iter().any(|it| source == Source::Link(*it as u32));
        let gone = earlier.trace.acts.iter().filter(|it| is_removed(it.source));
        removed.extend(gone.map(|it| it.text.clone()));
        let is_adapted = self.has_other_script(&link) || self.has_other_script(&earlier.link);
        let comparable = is_adapted.then(|| self.with_own_script(catalog, &link));
        let trace = comparable.flatten().unwrap_or(trace);
        let (acts, changed_at) = (self.link.acts.clone(), self.act_time());
        let adapted = applied.adapted;
        let before = Before {
            link,
            values,
            trace,
            acts,
            typed,
            removed,
            adapted,
            changed_at,
            interrupted_at,
        };
        self.before = Some(Rc::new(before));
        self
    }

    /// Whether a change of settings adapted the script, which was that of `earlier`.
    fn has_other_script(&self, earlier: &Link) -> bool {
        let is_same = earlier.acts == self.link.acts && earlier.skips == self.link.skips;
        self.live.is_none() && !is_same
    }

    /// Runs this run's adapted script under the settings of `earlier`, so that a comparison shows
    /// the effect of the settings alone. Returns `None` if the script does not fit them.
    fn with_own_script(&self, catalog: &Catalog, earlier: &Link) -> Option<Rc<Trace>> {
        let (acts, skips) = (self.link.acts.clone(), self.link.skips.clone());
        let link = Link { acts, skips, ..earlier.clone() };
        catalog.run(&link).filter(|trace| trace.complaints.is_empty()).map(Rc::new)
    }

    fn before(&self) -> Option<&Before> {
        self.before.as_deref().filter(|before| before.acts == self.link.acts)
    }

    /// Whether the latest edit of the run was a change of settings.
    pub fn has_changed_setting(&self) -> bool {
        self.before().is_some()
    }

    /// Whether the outcome of the run must not be told yet, because it could answer a question that
    /// is pending, or that was pending at this event when a setting changed.
    #[doc(hidden)]
    pub fn withholds_outcome(&self) -> bool {
        let interrupted_at = self.before().and_then(|before| before.interrupted_at);
        self.cursor < self.trace.last()
            && (self.is_asking() || interrupted_at.is_some_and(|at| self.cursor <= at))
    }

    /// Returns the effect of the latest change of settings.
    pub fn change(&self) -> Option<Change> {
        let before = self.before()?;
        let mut facts = self.changed_verdicts(before);
        if self.live.is_some() {
            facts.extend(self.changed_scores(before));
        } else {
            facts.extend(changed_metrics(&before.trace, &self.trace));
        }
        facts.truncate(FACTS_MAX);
        let sentence = |fact: &String| format!("{}.", capitalize(fact));
        let (then, now): (Vec<_>, Vec<_>) =
            facts.iter().map(|(then, now)| (sentence(then), sentence(now))).unzip();
        let facts = if self.withholds_outcome() {
            Err("Play on to see what it changed. Saying it now would give away an answer.")
        } else if !before.removed.is_empty() {
            Err("The two runs have different actions, so they are not compared.")
        } else if !facts.is_empty() {
            Ok((then.join(" "), now.join(" ")))
        } else if self.live.is_some() && self.link.acts.is_empty() {
            Err("Nothing has changed yet. Press a button under the scene to try it.")
        } else if self.live.is_some() {
            Err("The lab replayed your actions with the new setting. The scoreboard is the same.")
        } else if before.trace.digest() == self.trace.digest() {
            Err("Nothing changed in this run.")
        } else {
            Err("The details differ, but the outcome of this run is the same.")
        };
        let undo = Link { run: None, ..before.link.clone() };
        let (typed, moved) = self.changed_settings(before);
        let meaning = match typed[..] {
            [param] => self.meaning(param),
            _ => String::new(),
        };
        let mut title = self.change_title(before, &typed, &moved);
        match before.actions_sentence() {
            Some(sentence) => title.push_str(&sentence),
            None if self.has_other_script(&before.link) => {
                title.push_str(" The chapter's requests and faults were adjusted to fit.");
            }
            None => {}
        }
        Some(Change { title, meaning, facts, undo })
    }

    /// Returns the figures on the scoreboard of the run before, if they differed at the time of
    /// the change. The others are `None`.
    pub fn scores_before(&self) -> Vec<Option<String>> {
        let Some(before @ Before { changed_at, .. }) = self.before() else { return Vec::new() };
        let pairs = self.score_pairs(before).map(|(_, pair)| pair);
        let was = |(then, now): (Score, Score)| {
            let text = then.text(*changed_at).0;
            (then.figure != Figure::None && text != now.text(*changed_at).0).then_some(text)
        };
        pairs.map(was).collect()
    }

    /// Whether this run lacks a promise that the default settings make, or that the settings before
    /// the latest change made.
    pub fn lacks_promise(&self) -> bool {
        let earlier = self.before().map_or(&[][..], |before| &before.trace.verdicts[..]);
        let is_lost = |now: &Verdict| {
            now.promised.is_err()
                && now.when != "sometimes"
                && earlier.iter().any(|then| then.name == now.name && then.promised.is_ok())
        };
        self.lacks_promise || self.trace.verdicts.iter().any(is_lost)
    }

    /// Names the settings in which the link query `query` differs from this run, as in "N = 3".
    /// Returns `None` if it differs only in its timing and workload.
    pub fn other_settings(&self, query: &str) -> Option<String> {
        let link = Link::parse(&format!("{}?{query}", self.link.pattern));
        let (own, params) = (&self.declared.values, &self.declared.params);
        let theirs = params.resolve(&link.params).0;
        let matters =
            |it: &&Param| it.group != Group::Network && !["seed", "workload"].contains(&it.name);
        let differing = params.applying(&theirs).filter(matters);
        let differing = differing.filter(|it| theirs.get(it.name) != own.get(it.name));
        let text = |it: &Param| {
            format!("{} = {}", self.setting_label(it), self.value_name(it, theirs.get(it.name)))
        };
        let all: Vec<String> = differing.map(text).collect();
        (!all.is_empty()).then(|| listed(&all))
    }

    /// Returns the settings that the learner changed, and those that moved with them.
    fn changed_settings(&self, before: &Before) -> (Vec<&Param>, Vec<&Param>) {
        let values = &self.declared.values;
        let differs = |it: &&Param| before.values.get(it.name) != values.get(it.name);
        let changed = self.declared.params.iter().filter(differs);
        // A setting that has only begun to apply is news if the link had to move it.
        let is_written = |it: &Param| before.link.param(it.name) != self.link.param(it.name);
        let changed = changed
            .filter(|it| it.applies(values) && (it.applies(&before.values) || is_written(it)));
        changed.partition(|it| before.typed.contains(&it.name))
    }

    /// Turns the help of a setting into a sentence: "R sets how many answers a read waits for."
    fn meaning(&self, param: &Param) -> String {
        let (label, about) = (self.setting_label(param), param.about.trim_end_matches('.'));
        match about.split_once(' ') {
            Some((word @ ("How" | "Whether" | "What" | "Which" | "When" | "Where"), rest)) => {
                format!("{label} sets {} {rest}.", word.to_ascii_lowercase())
            }
            _ if about.is_empty() => String::new(),
            _ => format!("{about}."),
        }
    }

    fn change_title(&self, before: &Before, typed: &[&Param], moved: &[&Param]) -> String {
        let moves = |params: &[&Param]| self.moves(params, &before.values);
        match (typed.is_empty(), moved.is_empty()) {
            (true, true) => "You changed a setting.".to_string(),
            (true, false) => format!("You changed {}.", moves(moved)),
            (false, true) => format!("You changed {}.", moves(typed)),
            (false, false) => {
                format!("You changed {}. That moved {}.", moves(typed), moves(moved))
            }
        }
    }

    /// Lists changes, as in "R and W from 3 to 1".
    fn moves(&self, params: &[&Param], before: &Values) -> String {
        let mut groups: Vec<(Vec<&str>, String)> = Vec::new();
        for param in params {
            let [from, to] = [before, &self.declared.values].map(|it| it.get(param.name));
            let how =
                format!("from {} to {}", self.value_name(param, from), self.value_name(param, to));
            match groups.iter_mut().find(|(_, other)| *other == how) {
                Some((labels, _)) => labels.push(self.setting_label(param)),
                None => groups.push((vec![self.setting_label(param)], how)),
            }
        }
        let group = |(labels, how): &(Vec<&str>, String)| format!("{} {how}", listed(labels));
        listed(&groups.iter().map(group).collect::<Vec<_>>())
    }

    /// Returns the label of a setting: the short one, if it is shown above the scene.
    pub(super) fn setting_label(&self, param: &Param) -> &'static str {
        let all = self.storyboard.map_or(&[][..], |storyboard| storyboard.settings);
        let short = all.iter().find(|(name, _)| *name == param.name);
        // A label may end in a unit, as in "Amount, $".
        short.map_or(param.label, |(_, label)| label).trim_end_matches(", $")
    }

    /// Returns the name under which a value is shown above the scene.
    pub(super) fn value_name(&self, param: &Param, value: Value) -> String {
        let (text, all) = (param.text(value), self.storyboard.map(|it| it.value_names));
        let name = all.unwrap_or_default().iter().find(|(typed, _)| *typed == text);
        name.map_or(text, |(_, name)| name.to_string())
    }

    /// Compares the most important guarantee that only one of the two runs breaks.
    fn changed_verdicts(&self, before: &Before) -> Vec<Fact> {
        let is_broken = |trace: &Trace, name: &str| {
            let until =
                if self.live.is_some() { trace.event_at(before.changed_at) } else { u32::MAX };
            let verdict = trace.verdicts.iter().find(|verdict| verdict.name == name);
            verdict.is_some_and(
                |it| matches!(it.standing, PropertyStatus::Broken(at, _) if at <= until),
            )
        };
        let differs =
            |it: &&Verdict| is_broken(&before.trace, it.name) != is_broken(&self.trace, it.name);
        let statements = self.trace.statements();
        let all = self.trace.verdicts.iter().chain(&before.trace.verdicts);
        let Some(verdict) = statements.most_important(all.filter(differs)) else {
            return Vec::new();
        };
        let broken = statements.violation(verdict.name, verdict.title);
        let kept = statements.absent(verdict.name).unwrap_or("that guarantee held").to_string();
        vec![if is_broken(&self.trace, verdict.name) { (kept, broken) } else { (broken, kept) }]
    }

    /// Compares the figures of the scoreboard, first those whose tone changed.
    fn changed_scores(&self, before: &Before) -> Vec<Fact> {
        let time = before.changed_at;
        let mut all: Vec<_> = self.score_pairs(before).map(|(it, pair)| (it.label, pair)).collect();
        all.retain(|(_, (then, now))| then.text(time).0 != now.text(time).0);
        crate::sim::sorted::sort_by_key(&mut all, |(_, (then, now))| then.tone == now.tone);
        let state = |label: &str, score: &Score| match score.text(time) {
            (value, remark) if !remark.is_empty() => format!("{label}: {value} ({remark})"),
            (value, _) => format!("{label}: {value}"),
        };
        all.iter().map(|(label, (then, now))| (state(label, then), state(label, now))).collect()
    }

    /// Returns each figure of the scoreboard at the time of the change, before it and now.
    fn score_pairs(&self, before: &Before) -> impl Iterator<Item = (ScoreName, (Score, Score))> {
        let score = |trace: &Trace, name| {
            Some(trace.live()?.journal.score_at(name, trace.event_at(before.changed_at)))
        };
        let names = self.trace.live().map_or(&[][..], |run| run.setup.scores).iter();
        names.filter_map(move |it| {
            Some((*it, score(&before.trace, *it).zip(score(&self.trace, *it))?))
        })
    }
}

/// Compares the metrics that have a statement. If those are all the same, compares the others.
fn changed_metrics(before: &Trace, now: &Trace) -> Vec<Fact> {
    let value = |trace: &Trace, name: &str| trace.metrics.iter().find(|it| it.name == name)?.value;
    let state = |quantity: &Quantity, trace: &Trace| match value(trace, quantity.metric) {
        Some(value) => Some(describe(quantity, value)),
        None => quantity.unmeasured().map(String::from),
    };
    let (mut facts, mut seen): (Vec<Fact>, Vec<&str>) = (Vec::new(), Vec::new());
    for quantity in now.statements().effects().into_iter().flatten() {
        let fact = state(quantity, before).zip(state(quantity, now));
        if !seen.contains(&quantity.metric) && fact.as_ref().is_some_and(|(a, b)| a != b) {
            facts.extend(fact);
            seen.push(quantity.metric);
        }
    }
    let labeled = |metric: &Metric| {
        let state = |value| format!("{}: {}", metric.label, format_rounded(value));
        Some((state(value(before, metric.name)?), state(metric.value?))).filter(|(a, b)| a != b)
    };
    if facts.is_empty() {
        facts.extend(now.metrics.iter().find_map(labeled));
    }
    facts
}

/// Returns the statement that a metric has `value`, rounded for prose.
fn describe(quantity: &Quantity, value: f64) -> String {
    match quantity.unit {
        Unit::Millis if value >= 0.0 => {
            quantity.template.replace("{}", &duration(Span((value * 1_000.0) as u64)))
        }
        _ => {
            let scale = if value.abs() < 10.0 { 10.0 } else { 1.0 };
            quantity.describe((value * scale).round() / scale)
        }
    }
}
