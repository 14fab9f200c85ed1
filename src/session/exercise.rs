//! The session's exercise: allowed interventions, the current attempt, and whether it is solved.

use super::progress::Progress;
use super::{NodeId, Session};
use crate::exercise::altered::goal_without_record;
use crate::exercise::{Allowed, Attempt, Exercise, Words, assignment};
use crate::lesson::{Catalog, Param, Value};
use crate::link::Link;
use crate::run::trace::{RecordKind, Source};

/// The origin of the interventions and settings in an exercise.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum Authorship {
    /// They came with a link, which anyone may have made.
    Opened,
    /// The learner has changed a run that did not solve the exercise yet.
    Own,
    /// The learner has changed a solution that came with a link and used this many interventions.
    Adapted(u32),
}

impl Session {
    /// Evaluates the current attempt, if the run belongs to an exercise.
    pub fn attempt(&self) -> Option<Attempt> {
        let exercise = self.exercise.as_ref()?;
        let (params, commands) = (&self.declared.params, &self.declared.commands);
        let words = Words { params, commands, cast: &self.trace.cast };
        Some(exercise.judge(&self.link, &self.trace, &words))
    }

    /// Records the exercise in `progress` if the learner has solved it here. Opening a solution
    /// does not count, and neither does editing one that is better than the learner's own best.
    pub fn record_solution(&self, progress: &mut Progress) {
        let Some((name, used)) = self.progress_name().zip(self.solved_with()) else { return };
        let is_own = match self.authorship {
            Authorship::Opened => false,
            Authorship::Own => true,
            Authorship::Adapted(opened) => progress.exercise(&name).is_some_and(|it| it <= opened),
        };
        if is_own {
            progress.solved(&name, used);
        }
    }

    /// Whether the run solves an exercise that the learner has yet to solve without help.
    pub fn is_borrowed_solution(&self, progress: &Progress) -> bool {
        self.authorship != Authorship::Own
            && self.progress_name().is_some_and(|name| progress.exercise(&name).is_none())
            && self.solved_with().is_some()
    }

    /// Returns the exercise's key in [`Progress`]. An exercise described by a link has none, and a
    /// student's variant counts as the exercise itself.
    fn progress_name(&self) -> Option<String> {
        let exercise = self.exercise.as_ref().filter(|it| !it.is_own())?;
        let id = exercise.id.as_str();
        let name = assignment::student_of(id).map_or(id, |_| assignment::base_name(id));
        Some(format!("{}.{name}", self.link.pattern))
    }

    fn solved_with(&self) -> Option<u32> {
        self.attempt().filter(Attempt::is_solved).map(|attempt| attempt.spent.count)
    }

    /// Returns the authorship of `next`, which the learner has made by editing this session.
    pub(super) fn authorship_of(&self, next: &Session) -> Authorship {
        let is_untouched = || next.attempt().is_none_or(|attempt| attempt.spent.count == 0);
        match self.authorship {
            _ if next.link.acts.is_empty() && is_untouched() => Authorship::Own,
            Authorship::Opened => self.solved_with().map_or(Authorship::Own, Authorship::Adapted),
            known => known,
        }
    }

    /// Returns the value with which the exercise starts, if the run belongs to one. A form resets
    /// `param` to this value, because the pattern's default is often the answer.
    pub fn starting_value(&self, param: &Param) -> Option<Value> {
        let (values, _) = self.declared.params.resolve(&self.exercise.as_ref()?.start.params);
        Some(values.get(param.name))
    }

    /// Returns the initial value of a number field in a command's form. In a built-in exercise it
    /// is `least`, because `usual` may be the answer.
    pub fn suggested_number(&self, least: i64, usual: i64) -> i64 {
        if self.progress_name().is_some() { least } else { usual }
    }

    /// Like [`suggested_number`](Self::suggested_number), but no more than `node` would accept
    /// with the command `verb` at the current event.
    pub fn suggested_number_at(&self, node: NodeId, verb: &str, (least, usual): (i64, i64)) -> i64 {
        let largest = self.trace.stage().largest_number(self.cursor, node, verb);
        self.suggested_number(least, largest.map_or(usual, |it| usual.min(it).max(least)))
    }

    /// Returns the reason why the exercise forbids changing this session into `next`. If the
    /// current link already breaks the rules, every change is allowed, so that the user can undo
    /// the violation.
    pub(super) fn refuses(&self, next: &Session) -> Option<String> {
        let refused = |session: &Session| {
            let attempt = session.attempt()?;
            attempt.spent.refused.into_iter().next()
        };
        // Check the locked settings of a custom exercise against this session's exercise. The
        // exercise of `next` starts from the already changed settings, so it would not notice the
        // change.
        let changes_lock = || {
            let exercise = self.exercise.as_ref().filter(|it| it.is_own())?;
            let (params, commands) = (&next.declared.params, &next.declared.commands);
            let words = Words { params, commands, cast: &next.trace.cast };
            let is_repair = self.trace.complaints.len() > next.trace.complaints.len();
            exercise.spent(&next.link, &words).refused.into_iter().next().filter(|_| !is_repair)
        };
        refused(next).or_else(changes_lock).filter(|_| refused(self).is_none())
    }

    /// Whether to offer an intervention with this verb. An exercise may have locked it.
    pub fn offers(&self, verb: &str) -> bool {
        self.exercise.as_ref().is_none_or(|exercise| exercise.allows(verb))
    }

    /// Returns the link for the address bar, without anything that the exercise itself defines.
    pub fn address(&self) -> Link {
        match &self.exercise {
            Some(exercise) => exercise.brief(&self.link),
            None => self.link.clone(),
        }
    }

    /// Returns the hand-in link, which holds only the exercise and the learner's changes.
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

    /// Undoes all changes in the exercise, and rewinds to its opening.
    pub(super) fn restarted(&self, catalog: &Catalog) -> Session {
        let Some(link) = self.starting_link() else { return self.clone() };
        let next = self.rerun(catalog, link);
        let opening = next.opening();
        next.moved(opening)
    }

    /// Returns the event that this link shows if it has no `at`.
    ///
    /// An unmodified exercise opens after its setup. A hand-in does not skip the setup, so that
    /// stored hand-ins open where they always did. Nor does a link with notes, which may be at
    /// earlier events.
    pub(super) fn opening(&self) -> u32 {
        let is_untouched = |exercise: &&Exercise| {
            self.link.same_experiment(&exercise.start) && self.link.notes.is_empty()
        };
        let setup = self.exercise.as_deref().filter(is_untouched).map(|it| self.end_of_setup(it));
        setup.unwrap_or(0).max(if self.hides_story() { 0 } else { self.trace.opening })
    }

    /// Returns the last event of the exercise's setup: its given interventions, and the messages
    /// and disk writes that they cause. If the learner may inject faults, the setup ends before the
    /// first given command, so that a fault can still affect that command.
    fn end_of_setup(&self, exercise: &Exercise) -> u32 {
        let trace = &self.trace;
        let is_fault = |allowed: &Allowed| {
            allowed.verb != "set" && self.declared.commands.iter().all(|it| it.verb != allowed.verb)
        };
        let may_interfere = exercise.may.iter().any(is_fault);
        let is_given = |act: u32| matches!(trace.acts[act as usize].source, Source::Given(_));
        let mut setup: Vec<u32> = Vec::new();
        for (event, record) in (0..).zip(&trace.records) {
            let belongs = match record.kind {
                RecordKind::Command if may_interfere => break,
                RecordKind::Deliver | RecordKind::Lost | RecordKind::Forced => {
                    record.cause.is_some_and(|cause| setup.binary_search(&cause).is_ok())
                }
                // A message fault takes effect later, and shows nothing by itself.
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
