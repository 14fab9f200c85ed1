//! The latest change of settings: what the learner changed, what moved with it, and the run before
//! it. `trade_offs/` says what the change buys and costs.

mod older;

use crate::{Session, SettingsView};
use course::catalog::Catalog;
use lesson::kit::words::english_list;
use lesson::link::Link;
use lesson::live::{Figure, Score};
use lesson::run::trace::{InterventionSource, Trace, Verdict};
use lesson::setting_change::AppliedChange;
use lesson::storyboard::Storyboard;
use lesson::{Group, Kind, Param, Value, Values};
use sim::time::Time;
use std::rc::Rc;

/// In free play, the run before a change reaches this many milliseconds on the screen beyond it.
pub(crate) const REACH_MS: u64 = 1_000;

/// The run before a setting was changed.
#[derive(Clone)]
pub(crate) struct Before {
    pub(crate) link: Link,
    pub(crate) values: Values,
    pub(crate) trace: Rc<Trace>,
    /// The run right after the latest change. The change is shown only while that run is open.
    after: Link,
    /// The names of the settings that the learner changed. The others moved with them.
    typed: Vec<&'static str>,
    /// The descriptions of the learner's actions that no longer apply.
    pub(crate) removed: Vec<String>,
    /// Number of their actions that the latest change replaced by counterparts.
    pub(crate) adapted: usize,
    /// Whether any change of the series did that.
    pub(crate) has_adapted: bool,
    /// The time on the screen right after the latest change.
    pub(crate) changed_at: Time,
    /// The event right after the latest change, if that change interrupted a question.
    interrupted_at: Option<u32>,
    /// Whether the reader has edited the faults since.
    is_older: bool,
    /// Whether the change was restored from a link, and not made with a control.
    is_restored: bool,
    /// Whether the next change begins a new series: this one came from a typed link, or led back to
    /// the value at which its series began.
    ends_series: bool,
}

/// A change of settings, in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// The settings that the learner changed.
    pub settings: Vec<ChangedSetting>,
    /// The names of the settings that moved with them.
    pub side_effect_settings: Vec<&'static str>,
    /// A sentence that names the change, followed by `aside`.
    pub title: String,
    /// Sentences about the settings that moved and the actions that were adapted. Often empty.
    pub side_effects_text: String,
    /// The link to the run before.
    pub undo: Link,
}

/// One changed setting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangedSetting {
    /// Its name in links.
    pub name: &'static str,
    pub label: &'static str,
    /// The display names of its values.
    pub from: String,
    pub to: String,
    /// Whether it is one of several options.
    pub is_choice: bool,
}

impl Before {
    /// Whether changing the settings `names` is a further step of this change.
    fn is_continued_by(&self, names: &[&'static str]) -> bool {
        !self.ends_series && names.iter().any(|name| self.typed.contains(name))
    }

    /// Whether `next` has the earlier value of `names`, and of all else that the learner changed.
    fn is_restored_by(&self, names: &[&'static str], next: SettingsView) -> bool {
        let (typed, moved) = next.changed_settings(self);
        typed.is_empty() && moved.iter().all(|param| !names.contains(&param.name))
    }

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

impl<'s> SettingsView<'s> {
    /// Returns the change that made this session of `earlier`. Consecutive
    /// changes of one setting are all compared with the run before the first. One that
    /// returns to that run ends the series, so that the next is compared with it too.
    pub(crate) fn change_from(
        self,
        catalog: &Catalog,
        earlier: &Session,
        names: &[&'static str],
        applied: &AppliedChange,
    ) -> Option<Before> {
        if self.declared().values == earlier.declared.values {
            return Some(Before {
                after: self.link().run_inputs(),
                ..earlier.settings().before()?.clone()
            });
        }
        let is_interrupted = earlier.story().is_asking() || earlier.settings().withholds_outcome();
        let interrupted_at = is_interrupted.then_some(self.cursor());
        let series = earlier.settings().before().filter(|before| before.is_continued_by(names));
        let has_returned = series.is_some_and(|it| it.is_restored_by(names, self));
        let first = series.filter(|_| !has_returned);
        let (mut link, values, mut trace) = match first {
            Some(first) => (first.link.clone(), first.values.clone(), first.trace.clone()),
            None => (earlier.link.clone(), earlier.declared.values.clone(), earlier.trace.clone()),
        };
        link.with = None;
        if let Some(run) = trace.live() {
            link.cursor_event.clone_from(&self.link().cursor_event);
            if self.intervention_time().after(run.setup.span_of_screen_ms(REACH_MS))
                > run.simulated_until
            {
                trace = trace
                    .extend_live_run(&link)
                    .or_else(|| catalog.run(&link))
                    .map_or(trace, Rc::new);
            }
        }
        let (mut typed, mut removed) =
            first.map(|it| (it.typed.clone(), it.removed.clone())).unwrap_or_default();
        typed.extend(names);
        let is_removed = |source| {
            applied.removed_indexes.iter().any(|it| source == InterventionSource::Link(*it as u32))
        };
        let gone = earlier.trace.interventions.iter().filter(|it| is_removed(it.source));
        removed.extend(gone.map(|it| it.text.clone()));
        let (after, changed_at) = (self.link().run_inputs(), self.intervention_time());
        let adapted = applied.adapted_interventions;
        Some(Before {
            link,
            values,
            trace,
            after,
            typed,
            removed,
            adapted,
            has_adapted: adapted > 0 || first.is_some_and(|it| it.has_adapted),
            changed_at,
            interrupted_at,
            is_older: false,
            is_restored: false,
            ends_series: has_returned,
        })
    }

    /// Returns the change of the settings `typed` that leads from the run of `link` to this one.
    pub(crate) fn restored_change(
        self,
        mut link: Link,
        typed: Vec<&'static str>,
    ) -> Option<Before> {
        let lesson = self.lesson()?;
        let params = &self.declared().params;
        let values = params.resolve(&link.params).0;
        link.params = params.canonicalize(&link.params);
        if let Some(scope) = lesson.scope(&values).filter(|_| self.live().is_none()) {
            scope.retain_valid(&mut link);
        }
        let trace = what_if::runs::run(lesson, &link);
        if self.live().is_none() {
            // That run has other events and messages, so only the time carries over.
            link.cursor_event =
                link.cursor_event.map(|_| trace.event_at(self.intervention_time()).to_string());
            link.select = None;
        }
        Some(Before {
            trace,
            link,
            values,
            after: self.link().run_inputs(),
            typed,
            removed: Vec::new(),
            adapted: 0,
            has_adapted: false,
            changed_at: self.intervention_time(),
            interrupted_at: None,
            is_older: false,
            is_restored: true,
            ends_series: false,
        })
    }

    /// Whether a change of settings adapted the script, which was that of `earlier`.
    fn has_other_script(self, earlier: &Link) -> bool {
        let is_same = earlier.interventions == self.link().interventions
            && earlier.skipped_lines == self.link().skipped_lines;
        self.live().is_none() && !is_same
    }

    /// Returns the run to compare this one with. If the change has adapted the script, that script
    /// runs under the earlier settings, so that the comparison shows the effect of the settings
    /// alone. Only the card calls this, so the extra run does not delay the scene.
    pub(crate) fn comparable_run(self, before: &Before) -> Rc<Trace> {
        let lesson = self.lesson().filter(|_| self.has_other_script(&before.link));
        let (interventions, skipped_lines) =
            (self.link().interventions.clone(), self.link().skipped_lines.clone());
        let run = lesson.map(|lesson| {
            lesson.run(&Link { interventions, skipped_lines, ..before.link.clone() })
        });
        let fitting = run.filter(|trace| trace.complaints.is_empty());
        fitting.map_or_else(|| before.trace.clone(), Rc::new)
    }

    pub(crate) fn before(self) -> Option<&'s Before> {
        self.changes().before.as_deref().filter(|before| before.after.same_run(self.link()))
    }

    /// Returns the change that this newly opened run shows: its own, or else that of `earlier`, so
    /// that Redo or Back shows it again. A prepared run explains itself.
    pub(crate) fn change_kept_from(self, earlier: &Session) -> Option<Rc<Before>> {
        let is_prepared = self.story().is_unchanged_original();
        let is_hidden = |it: &Rc<Before>| is_prepared && it.after.same_run(self.link());
        let kept =
            earlier.changes.before.clone().filter(|it| self.exercise().is_none() && !is_hidden(it));
        self.changes().before.clone().or(kept)
    }

    /// Whether both sessions have the same settings, and show the same change of them or none.
    pub fn has_same_change(self, other: &Session) -> bool {
        let [ours, theirs] = [self, other.settings()].map(|it| it.before().map(std::ptr::from_ref));
        Rc::ptr_eq(self.declared(), &other.declared) && ours == theirs
    }

    /// Whether the latest edit of the run was a change of settings.
    pub fn has_changed_setting(self) -> bool {
        self.before().is_some()
    }

    /// Whether the change of settings came with a link, and not from a control.
    pub fn is_change_from_link(self) -> bool {
        self.before().is_some_and(|before| before.is_restored)
    }

    /// Whether the outcome of the run must not be told yet, because it could answer a question that
    /// is pending, or that was pending at this event when a setting changed.
    pub fn withholds_outcome(self) -> bool {
        let interrupted_at = self.before().and_then(|before| before.interrupted_at);
        self.cursor() < self.trace().last()
            && (self.story().is_asking() || interrupted_at.is_some_and(|at| self.cursor() <= at))
    }

    /// Describes the latest change of settings.
    pub fn settings_change(self) -> Option<Change> {
        let before = self.before()?;
        let (typed, moved) = self.changed_settings(before);
        let moves = |params: &[&Param]| self.moves(params, &before.values);
        let (typed, moved) = if typed.is_empty() { (moved, typed) } else { (typed, moved) };
        let mut aside = String::new();
        if !moved.is_empty() {
            aside = format!(" That moved {}.", moves(&moved));
        }
        aside.extend(before.actions_sentence());
        let what = if typed.is_empty() { "a setting".to_string() } else { moves(&typed) };
        let changed = |param: &&Param| ChangedSetting {
            name: param.name,
            label: self.declared().setting_label(param),
            from: self.declared().value_name(param, before.values.get(param.name)),
            to: self.declared().value_name(param, self.declared().values.get(param.name)),
            is_choice: matches!(param.kind, Kind::Choice(_)),
        };
        Some(Change {
            settings: typed.iter().map(changed).collect(),
            side_effect_settings: moved.iter().map(|param| param.name).collect(),
            title: format!("You changed {what}.{aside}"),
            side_effects_text: aside.trim_start().to_string(),
            undo: Link { run: None, ..before.link.clone() },
        })
    }

    /// Returns the figures on the scoreboard of the run before, if they differed at the time of
    /// the change. The others are `None`.
    pub fn scores_before(self) -> Vec<Option<String>> {
        let Some(before @ Before { changed_at, .. }) = self.before() else { return Vec::new() };
        let pairs = self.score_pairs(before);
        let was = |(then, now): (Score, Score)| {
            let text = then.text_and_remark(*changed_at).0;
            (then.value != Figure::None && text != now.text_and_remark(*changed_at).0)
                .then_some(text)
        };
        pairs.map(was).collect()
    }

    /// Whether this run lacks a promise that the default settings make, or that the settings before
    /// the latest change made.
    pub fn lacks_earlier_guarantee(self) -> bool {
        let earlier = self.before().map_or(&[][..], |before| &before.trace.verdicts[..]);
        let is_lost = |now: &Verdict| {
            now.promised.is_err()
                && now.when != "sometimes"
                && earlier.iter().any(|then| then.name == now.name && then.promised.is_ok())
        };
        self.declared().lacks_promise || self.trace().verdicts.iter().any(is_lost)
    }

    /// Names the settings in which the link query `query` differs from this run, as in "N = 3".
    /// Returns `None` if it differs only in its timing and workload.
    pub fn differing_settings(self, query: &str) -> Option<String> {
        let link = Link::parse(&format!("{}?{query}", self.link().pattern));
        let (own, params) = (&self.declared().values, &self.declared().params);
        let theirs = params.resolve(&link.params).0;
        let matters =
            |it: &&Param| it.group != Group::Network && !["seed", "workload"].contains(&it.name);
        let differing = params.applicable(&theirs).filter(matters);
        let differing = differing.filter(|it| theirs.get(it.name) != own.get(it.name));
        let is_rule = |it: &&Param| it.group == Group::Mistake;
        let is_default = |it: &Param| theirs.get(it.name) == it.default_for(&theirs);
        let (restored, others): (Vec<_>, Vec<_>) =
            differing.partition(|it| is_rule(it) && is_default(it));
        let text = |it: &Param| {
            format!(
                "{} = {}",
                self.declared().setting_label(it),
                self.declared().value_name(it, theirs.get(it.name))
            )
        };
        let mut all: Vec<String> = others.into_iter().map(text).collect();
        if !restored.is_empty() {
            let has_all = params.applicable(&theirs).filter(is_rule).all(is_default);
            all.push(if has_all { "every rule on" } else { "every other rule on" }.to_string());
        }
        (!all.is_empty()).then(|| english_list(&all))
    }

    /// Returns the settings that the learner changed, and those that moved with them.
    pub(crate) fn changed_settings(self, before: &Before) -> (Vec<&'s Param>, Vec<&'s Param>) {
        let values = &self.declared().values;
        let differs = |it: &&Param| before.values.get(it.name) != values.get(it.name);
        let changed = self.declared().params.iter().filter(differs);
        // A setting that has only begun to apply is news if the link had to move it.
        let is_written = |it: &Param| before.link.param(it.name) != self.link().param(it.name);
        let changed = changed
            .filter(|it| it.applies(values) && (it.applies(&before.values) || is_written(it)));
        changed.partition(|it| before.typed.contains(&it.name))
    }

    /// Lists changes, as in "R and W from 3 to 1".
    fn moves(self, params: &[&Param], before: &Values) -> String {
        let mut groups: Vec<(Vec<&str>, String)> = Vec::new();
        for param in params {
            let [from, to] = [before, &self.declared().values].map(|it| it.get(param.name));
            let how = format!(
                "from {} to {}",
                self.declared().value_name(param, from),
                self.declared().value_name(param, to)
            );
            match groups.iter_mut().find(|(_, other)| *other == how) {
                Some((labels, _)) => labels.push(self.declared().setting_label(param)),
                None => groups.push((vec![self.declared().setting_label(param)], how)),
            }
        }
        let group = |(labels, how): &(Vec<&str>, String)| format!("{} {how}", english_list(labels));
        english_list(&groups.iter().map(group).collect::<Vec<_>>())
    }

    /// Returns each figure of the scoreboard at the time of the change, before it and now.
    fn score_pairs(self, before: &Before) -> impl Iterator<Item = (Score, Score)> {
        let score = |trace: &Trace, name| {
            Some(trace.live()?.journal.score_at(name, trace.event_at(before.changed_at)))
        };
        let names = self.trace().live().map_or(&[][..], |run| run.setup.scores).iter();
        names.filter_map(move |it| score(&before.trace, *it).zip(score(self.trace(), *it)))
    }
}

/// Returns the label of a setting: the short one, if it is shown above the scene.
pub fn setting_label(storyboard: Option<&Storyboard>, param: &Param) -> &'static str {
    let all = storyboard.map_or(&[][..], |storyboard| storyboard.shown_settings);
    let short = all.iter().find(|(name, _)| *name == param.name);
    // A label may end in a unit, as in "Amount, $".
    short.map_or(param.label, |(_, label)| label).trim_end_matches(", $")
}

/// Returns the name under which a value is shown. A name for this setting outranks one for any.
pub fn value_name(storyboard: Option<&Storyboard>, param: &Param, value: Value) -> String {
    param.value_name(storyboard.map_or(&[], |it| it.value_names), value)
}
