//! Decides who completed a task of free play. A task is ticked unless the story or **Break it**
//! completed it. It is saved only if the learner did, and not the author of a link.

use crate::{ActingView, Action, Edit, Session};
use lesson::link::Link;
use lesson::live::TryThisTask;
use lesson::run::trace::InterventionSource;

/// Maximum number of runs whose author is remembered.
const RUNS_MAX: usize = 100;

/// The parts of a live link's actions, each given as the index of its first action.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub struct AuthorBoundaries {
    /// The actions of any person. Those before them come from the story or from the search.
    pub first_human_action: usize,
    /// The actions of this learner, if they have changed the run.
    pub first_learner_action: Option<usize>,
}

/// Remembers which runs the learner made, and which the search found. A run is known by the first
/// action of that author, because later actions, Undo and most settings leave it as it is.
#[derive(Debug, Default)]
pub struct AuthorshipTracker {
    own: Vec<String>,
    found: Vec<String>,
}

impl AuthorshipTracker {
    /// Records that `next` has another run than `before`. `action` is `None` for a visit.
    pub fn record_run_change(
        &mut self,
        before: Option<&Session>,
        next: &Session,
        action: Option<&Action>,
    ) {
        if next.live().is_none() {
            return;
        }
        let link = &next.link;
        if next.story().found_verdict().is_some() {
            remember(&mut self.found, link, link.interventions.first().cloned());
        }
        let Some(before) = before.filter(|_| self.first_own(link).is_none()) else { return };
        let mark = if let None | Some(Action::Open(_)) = action {
            next.acting().before_branch_from(before).and(link.interventions.last().cloned())
        } else if let Some(Action::Edit(Edit::Add(_) | Edit::AddTimed(_))) = action {
            link.interventions.last().cloned()
        } else if link.interventions.is_empty() {
            Some(link.run_inputs().to_string())
        } else {
            self.first_own(&before.link).and_then(|it| link.interventions.get(it).cloned())
        };
        remember(&mut self.own, link, mark);
    }

    /// Returns the authors of the run of `session`.
    pub fn authors(&self, session: &Session) -> AuthorBoundaries {
        let (interventions, first_learner_action) =
            (&session.link.interventions, self.first_own(&session.link));
        let is_found =
            interventions.first().is_some_and(|it| self.found.contains(&key(&session.link, it)));
        let others =
            if is_found { interventions.len() } else { session.free_play.inherited().unwrap_or(0) };
        let is_prepared = is_found || session.free_play.is_branch();
        AuthorBoundaries {
            first_human_action: first_learner_action.filter(|_| is_prepared).unwrap_or(others),
            first_learner_action,
        }
    }

    fn first_own(&self, link: &Link) -> Option<usize> {
        if link.interventions.is_empty() {
            return self.own.contains(&key(link, &link.run_inputs().to_string())).then_some(0);
        }
        link.interventions
            .iter()
            .position(|intervention| self.own.contains(&key(link, intervention)))
    }

    /// Returns the text that [`read`](Self::read) reads.
    pub fn text(&self) -> String {
        format!("{}\n{}", self.own.join("\t"), self.found.join("\t"))
    }

    /// Reads the result of [`text`](Self::text).
    pub fn read(text: &str) -> AuthorshipTracker {
        let (own, found) = text.split_once('\n').unwrap_or_default();
        let list = |line: &str| line.split_terminator('\t').map(str::to_string).collect();
        AuthorshipTracker { own: list(own), found: list(found) }
    }
}

/// Returns the text under which `mark` is remembered. It has no tabs or line breaks.
fn key(link: &Link, mark: &str) -> String {
    format!("{} {}", link.pattern, mark.escape_default())
}

fn remember(list: &mut Vec<String>, link: &Link, mark: Option<String>) {
    list.extend(mark.map(|mark| key(link, &mark)).filter(|key| !list.contains(key)));
    list.drain(..list.len().saturating_sub(RUNS_MAX));
}

impl ActingView<'_> {
    /// Returns the tasks that the run has completed so far, whoever caused it.
    pub fn completed_tasks(self) -> Vec<TryThisTask> {
        let run = self.trace().live().filter(|_| self.story().found_verdict().is_none());
        let Some(run) = run else { return Vec::new() };
        let is_done = |it: &TryThisTask| {
            run.journal.completion_event(*it).is_some_and(|at| at <= self.cursor())
        };
        run.setup.tasks.iter().copied().filter(is_done).collect()
    }

    /// Returns the completed tasks that the run would not complete without the actions from the
    /// index `first` on. This may simulate the run again.
    pub fn tasks_completed_from(self, first: usize) -> Vec<TryThisTask> {
        let mut tasks = self.completed_tasks();
        let mut planned = self.trace().interventions.iter();
        let has_script =
            planned.any(|it| matches!(it.source, InterventionSource::Script(_)) && !it.skipped);
        if tasks.is_empty() || first == 0 && !has_script {
            return tasks;
        }
        let mut link = self.link().clone();
        link.interventions.truncate(first);
        let trace = self.lesson().map(|lesson| lesson.run(&link));
        if let Some(run) = trace.as_ref().and_then(|trace| trace.live()) {
            tasks.retain(|task| run.journal.completion_event(*task).is_none());
        }
        tasks
    }
}
