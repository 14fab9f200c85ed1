//! Rehearses the likeliest changes of a story's settings in short steps, on copies of its session.
//! A browser compiles each function at its first call, so the page does this while it is idle.
//!
//! Each setting above the scene moves one step down and up, or to each of its other options.
//! Exercises, free play and long runs are not rehearsed.

use crate::{Action, AuthorshipTracker, Session, UndoHistory};
use course::catalog::Catalog;
use lesson::link::Link;
use lesson::run::IncrementalRun;
use lesson::{Kind, Param, Value, Values};
use measure::variants::values;
use std::hint::black_box;
use std::rc::Rc;

/// Maximum length of a rehearsed run. Telling its story cannot be divided into steps.
const EVENTS_MAX: u32 = 2_000;

/// The result of one step.
pub enum WarmUpStep {
    Working,
    /// The session to which one change would lead.
    Precomputed(Rc<Session>),
    Done,
}

/// The next thing to do for the current change.
enum Phase {
    Choose,
    Simulate(Action, Box<Link>, IncrementalRun),
    Apply(Action),
}

pub struct SettingsWarmUp {
    session: Rc<Session>,
    /// Its own catalog, so that it never displaces a run that the page has cached.
    catalog: Catalog,
    changes: std::vec::IntoIter<Action>,
    phase: Phase,
}

impl SettingsWarmUp {
    pub fn new(session: Rc<Session>, catalog: Catalog) -> SettingsWarmUp {
        let changes = likely_changes(&session).into_iter();
        SettingsWarmUp { session, catalog, changes, phase: Phase::Choose }
    }

    /// Takes one step. A simulation goes on while `has_time` returns true.
    pub fn step(&mut self, has_time: impl FnMut() -> bool) -> WarmUpStep {
        match std::mem::replace(&mut self.phase, Phase::Choose) {
            Phase::Choose => {
                let Some(action) = self.changes.next() else { return WarmUpStep::Done };
                if let Some((lesson, link)) =
                    self.session.lesson().zip(self.session.rerun_link(&action))
                {
                    let run = lesson.derive(&link);
                    self.phase = Phase::Simulate(action, link.into(), run);
                }
            }
            Phase::Simulate(action, link, mut run) => match run.advance(has_time) {
                None => self.phase = Phase::Simulate(action, link, run),
                Some(trace) if trace.last() > EVENTS_MAX => {}
                Some(trace) => {
                    self.catalog.cache_trace(&link, trace);
                    self.phase = Phase::Apply(action);
                }
            },
            Phase::Apply(action) => return WarmUpStep::Precomputed(self.apply(&action).into()),
        }
        WarmUpStep::Working
    }

    /// Applies `action`, and records it in a history that is thrown away.
    fn apply(&self, action: &Action) -> Session {
        let before = &*self.session;
        let next = before.update(&self.catalog, action.clone());
        let mut undo = UndoHistory::read("");
        undo.record_visit(None, before, None);
        undo.record_action((before, &next), action, 0.0);
        let mut credit = AuthorshipTracker::read("");
        credit.record_run_change(Some(before), &next, Some(action));
        black_box((undo.can_undo(&next), credit));
        next
    }
}

/// Returns the changes to rehearse. Numbers come first, because a drag suffers most from a delay.
fn likely_changes(session: &Session) -> Vec<Action> {
    if session.live().is_some() || session.exercise().is_some() || session.trace.last() > EVENTS_MAX
    {
        return Vec::new();
    }
    let present = &session.declared.values;
    let (options, numbers): (Vec<_>, Vec<_>) = session
        .settings()
        .key_settings()
        .iter()
        .filter_map(|(name, _)| session.declared.params.get(name))
        .filter(|param| param.applies(present))
        .partition(|param| matches!(param.kind, Kind::Choice(_)));
    let mut changes = Vec::new();
    for param in numbers.into_iter().chain(options) {
        for value in neighbors(param, present) {
            changes.push(Action::SetParam(param.name, Some(param.text(value))));
        }
    }
    changes
}

fn neighbors(param: &Param, present: &Values) -> Vec<Value> {
    let now = present.get(param.name);
    if let Value::Number(number) = now {
        let (least, most) = param.range_for(present);
        let steps = [number.saturating_sub(1), number.saturating_add(1)].into_iter();
        return steps.filter(|it| (least..=most).contains(it)).map(Value::Number).collect();
    }
    let all = values::values_to_compare(param, present);
    let place = all.iter().position(|value| *value == now).unwrap_or(0);
    let reach = if matches!(param.kind, Kind::Choice(_)) { all.len() } else { 1 };
    let near = (0..all.len()).filter(|index| (1..=reach).contains(&index.abs_diff(place)));
    near.map(|index| all[index]).collect()
}
