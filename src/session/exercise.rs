//! Implements the session's methods for solving an exercise. They say which interventions are
//! allowed, evaluate the current attempt, and record a solution in the learner's progress.

use super::progress::Progress;
use super::target_text::message_name;
use super::{NodeId, Session};
use crate::exercise::altered::goal_without_record;
use crate::exercise::{Allowed, Attempt, Exercise, Goal, Vocabulary, assignment};
use crate::lesson::{Catalog, Param, Value};
use crate::link::Link;
use crate::run::trace::{PropertyStatus, RecordKind, Source};

/// The origin of the interventions and settings in an exercise.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum Authorship {
    /// They came with a link, which anyone may have made.
    Opened,
    /// They are the learner's own work: the learner started from a run that did not solve the
    /// exercise.
    Own,
    /// The learner has edited a solution that came with a link. Holds the number of interventions
    /// that the original solution used.
    Adapted(u32),
}

impl Session {
    /// Evaluates the current attempt, if the run belongs to an exercise.
    pub fn attempt(&self) -> Option<Attempt> {
        let exercise = self.exercise.as_ref()?;
        let (params, commands) = (&self.declared.params, &self.declared.commands);
        let vocabulary = Vocabulary { params, commands, cast: &self.trace.cast };
        Some(exercise.judge(&self.link, &self.trace, &vocabulary))
    }

    /// Records the exercise in `progress` if the learner has solved it in this session. Opening a
    /// link to a solution does not count.
    ///
    /// If the learner edited a solution that came with a link, the result may not count. It counts
    /// only if `progress` already holds a solution that uses no more interventions than the link's.
    pub fn record_solution(&self, progress: &mut Progress) {
        let Some((name, used)) = self.progress_key().zip(self.solution_cost()) else { return };
        let is_own = match self.authorship {
            Authorship::Opened => false,
            Authorship::Own => true,
            Authorship::Adapted(opened) => progress.exercise(&name).is_some_and(|it| it <= opened),
        };
        if is_own {
            progress.solved(&name, used);
        }
    }

    /// Whether the run is a solution that came from a link, for an exercise that the learner has
    /// not yet solved independently.
    pub fn is_borrowed_solution(&self, progress: &Progress) -> bool {
        self.authorship != Authorship::Own
            && self.progress_key().is_some_and(|name| progress.exercise(&name).is_none())
            && self.solution_cost().is_some()
    }

    /// Returns the exercise's key in [`Progress`], or `None` for a custom exercise that a link
    /// defines. A per-student variant has the same key as the exercise that it was made from.
    fn progress_key(&self) -> Option<String> {
        let exercise = self.exercise.as_ref().filter(|it| !it.is_custom())?;
        let id = exercise.id.as_str();
        let name = assignment::student_of(id).map_or(id, |_| assignment::base_name(id));
        Some(format!("{}.{name}", self.link.pattern))
    }

    fn solution_cost(&self) -> Option<u32> {
        self.attempt().filter(Attempt::is_solved).map(|attempt| attempt.spent.count)
    }

    /// Returns the authorship of `next`, which the learner has made by editing this session.
    pub(super) fn authorship_of(&self, next: &Session) -> Authorship {
        let is_untouched = || next.attempt().is_none_or(|attempt| attempt.spent.count == 0);
        match self.authorship {
            _ if next.link.acts.is_empty() && is_untouched() => Authorship::Own,
            Authorship::Opened => self.solution_cost().map_or(Authorship::Own, Authorship::Adapted),
            known => known,
        }
    }

    /// Returns the value of `param` at the start of the exercise, or `None` outside an exercise. A
    /// form resets `param` to this value, because the pattern's default often gives away the
    /// answer.
    pub fn starting_value(&self, param: &Param) -> Option<Value> {
        let (values, _) = self.declared.params.resolve(&self.exercise.as_ref()?.start.params);
        Some(values.get(param.name))
    }

    /// Returns the initial value of a number field in a command's form. Normally this is `usual`.
    /// In a built-in exercise it is the field's minimum, `least`, because `usual` may give away the
    /// answer.
    pub fn suggested_number(&self, least: i64, usual: i64) -> i64 {
        if self.progress_key().is_some() { least } else { usual }
    }

    /// Like [`suggested_number`](Self::suggested_number), but limited to the largest number that
    /// `node` would accept for the command `verb` at the current event.
    pub fn suggested_number_at(&self, node: NodeId, verb: &str, (least, usual): (i64, i64)) -> i64 {
        let largest = self.trace.stage().largest_number(self.cursor, node, verb);
        self.suggested_number(least, largest.map_or(usual, |it| usual.min(it).max(least)))
    }

    /// Returns the reason why the exercise forbids changing this session into `next`, or `None` if
    /// it allows the change. If the current link already has a change that the exercise forbids,
    /// every change is allowed, so that the user can undo it.
    pub(super) fn refusal(&self, next: &Session) -> Option<String> {
        let refused = |session: &Session| {
            let attempt = session.attempt()?;
            attempt.spent.refused.into_iter().next()
        };
        // A custom exercise takes its starting settings from its own link. The exercise of `next`
        // would therefore treat a changed setting as its starting value and not notice the change.
        // So check `next` against this session's exercise instead.
        let changes_lock = || {
            let exercise = self.exercise.as_ref().filter(|it| it.is_custom())?;
            let (params, commands) = (&next.declared.params, &next.declared.commands);
            let vocabulary = Vocabulary { params, commands, cast: &next.trace.cast };
            let is_repair = self.trace.complaints.len() > next.trace.complaints.len();
            exercise
                .spent(&next.link, &vocabulary)
                .refused
                .into_iter()
                .next()
                .filter(|_| !is_repair)
        };
        refused(next).or_else(changes_lock).filter(|_| refused(self).is_none())
    }

    /// Whether the page should offer interventions with this verb. An exercise may forbid them.
    pub fn offers(&self, verb: &str) -> bool {
        self.exercise.as_ref().is_none_or(|exercise| exercise.allows(verb))
    }

    /// Whether the exercise's budget has room for `act`, such as `crash.B` or `dup.A-B.1`. Outside
    /// an exercise, every intervention is accepted.
    pub fn accepts(&self, act: &str) -> bool {
        let Some(exercise) = &self.exercise else { return true };
        // Adjusting a clock or a delay replaces the earlier intervention, which costs nothing.
        let is_adjustable = act.starts_with("clock.") || act.starts_with("delay.");
        if is_adjustable && self.link.acts.iter().any(|it| it.contains(&format!(".{act}."))) {
            return true;
        }
        let (params, commands) = (&self.declared.params, &self.declared.commands);
        let vocabulary = Vocabulary { params, commands, cast: &self.trace.cast };
        let refusals = |link: &Link| exercise.spent(link, &vocabulary).refused.len();
        refusals(&self.with_appended_act(self.intervention(act).1)) <= refusals(&self.link)
    }

    /// Whether this is an exercise that allows no further intervention, except repairs.
    pub fn is_budget_spent(&self) -> bool {
        self.exercise.as_ref().zip(self.attempt()).is_some_and(|(exercise, attempt)| {
            let mut entries = exercise.may.iter().zip(attempt.spent.each);
            entries.all(|(allowed, used)| allowed.most.is_some_and(|most| used >= most))
        })
    }

    /// Whether the cursor has yet to reach the result that the exercise asks for. A broken
    /// guarantee shows at its event, and any other goal at the end of the run.
    pub fn is_before_result(&self) -> bool {
        let is_past = |goal: &Goal| {
            let Goal::Break(name) = goal else { return false };
            self.trace.verdicts.iter().any(|it| {
                (it.id == Some(name.as_str()) || it.name == name.as_str())
                    && matches!(it.standing, PropertyStatus::Broken(event, _)
                        if event <= self.cursor)
            })
        };
        self.cursor < self.trace.last()
            && self.exercise.as_ref().is_some_and(|it| !it.goals.iter().all(is_past))
    }

    /// Returns the link for the address bar, without anything that the exercise itself defines.
    pub fn address(&self) -> Link {
        match &self.exercise {
            Some(exercise) => exercise.brief(&self.link),
            None => self.link.clone(),
        }
    }

    /// Returns the link that a student hands in. It holds only the exercise and the student's
    /// changes.
    pub fn hand_in(&self) -> Link {
        let Link { pattern, exercise, params, given, acts, skips, goal, may, task, .. } =
            self.address();
        let rest = Link::default();
        Link { pattern, exercise, params, given, acts, skips, goal, may, task, ..rest }
    }

    /// Returns the link with a setting changed or reset to its default. In an exercise, an omitted
    /// setting takes the exercise's value, so the default is written explicitly.
    pub(super) fn with_setting(&self, name: &str, text: Option<&str>) -> Link {
        let declared = &self.declared;
        let param = declared.params.get(name).filter(|_| self.exercise.is_some());
        let default = param.map(|param| param.text(param.default_for(&declared.values)));
        self.link.clone().with_param(name, text.or(default.as_deref()))
    }

    /// Returns the link to the exercise's starting state.
    pub(super) fn starting_link(&self) -> Option<Link> {
        let exercise = self.exercise.as_ref()?;
        let (params, acts, skips) = (Vec::new(), Vec::new(), Vec::new());
        let (at, goal) = (None, goal_without_record(&self.link));
        Some(exercise.run(&Link { params, acts, skips, at, goal, ..self.link.clone() }))
    }

    /// Undoes all of the learner's changes in the exercise, and moves to the event at which the
    /// exercise opens.
    pub(super) fn restarted(&self, catalog: &Catalog) -> Session {
        let Some(link) = self.starting_link() else { return self.clone() };
        let next = self.rerun(catalog, link);
        let opening = next.opening();
        next.seek(opening)
    }

    /// Returns the event that this link shows if it has no `at`.
    ///
    /// An unmodified exercise opens at the end of its setup (see `end_of_setup`). Two kinds of link
    /// do not skip the setup. One is a hand-in, so that stored hand-ins still open where they
    /// always did. The other is a link with notes, because a note may be at an event within the
    /// setup.
    pub(super) fn opening(&self) -> u32 {
        let is_untouched = |exercise: &&Exercise| {
            self.link.same_experiment(&exercise.start) && self.link.notes.is_empty()
        };
        let setup = self.exercise.as_deref().filter(is_untouched).map(|it| self.end_of_setup(it));
        setup.unwrap_or(0).max(if self.hides_story() { 0 } else { self.trace.opening })
    }

    /// Returns the last event of the exercise's setup: its given interventions, and the messages
    /// and disk writes that they cause. If the learner may inject faults, the setup ends before the
    /// first given command, so that a fault can still affect that command. It also ends before a
    /// delayed message arrives, because the learner is meant to act during that delay.
    fn end_of_setup(&self, exercise: &Exercise) -> u32 {
        let trace = &self.trace;
        let is_fault = |allowed: &Allowed| {
            allowed.verb != "set" && self.declared.commands.iter().all(|it| it.verb != allowed.verb)
        };
        let may_interfere = exercise.may.iter().any(is_fault);
        let is_given = |act: u32| matches!(trace.acts[act as usize].source, Source::Given(_));
        let is_delayed = |message: u32| {
            let delay =
                format!(".delay.{}.", message_name(trace, &trace.letters[message as usize]));
            exercise.start.given.iter().any(|act| act.contains(&delay))
        };
        let mut setup: Vec<u32> = Vec::new();
        for (event, record) in (0..).zip(&trace.records) {
            let belongs = match record.kind {
                RecordKind::Command if may_interfere => break,
                RecordKind::Deliver if record.message.is_some_and(is_delayed) => break,
                RecordKind::Deliver | RecordKind::Lost | RecordKind::Forced => {
                    record.cause.is_some_and(|cause| setup.binary_search(&cause).is_ok())
                }
                // Injecting a message fault shows nothing by itself, so it does not extend the
                // setup. Its effect comes in a later event.
                RecordKind::Fate => false,
                _ => record.act.is_some_and(is_given),
            };
            if belongs {
                setup.push(event);
            }
        }
        setup.last().copied().unwrap_or(0)
    }

    /// Returns the same run without its exercise, for free play.
    pub(super) fn without_exercise(&self) -> Link {
        let Link { given, acts, .. } = self.link.clone();
        let acts = given.into_iter().chain(acts).collect();
        let (exercise, goal, may, task) = (None, None, None, None);
        let at = (self.cursor != self.trace.opening).then(|| self.cursor.to_string());
        Link { acts, given: Vec::new(), at, exercise, goal, may, task, ..self.link.clone() }
    }
}
