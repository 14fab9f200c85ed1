//! The scoreboard's figures and the tasks, and which of them each combination of settings has.

use super::has_copy;
use crate::Federation;
use lesson::Switch;
use lesson::live::{ScoreSpec, TryThisTask};

pub(super) const RESULTS: ScoreSpec = ScoreSpec { id: "results", label: "Results" };
pub(super) const PARTIAL: ScoreSpec = ScoreSpec { id: "partial", label: "Partial" };
pub(super) const STALE: ScoreSpec = ScoreSpec { id: "stale", label: "Stale results" };
pub(super) const WRONG: ScoreSpec = ScoreSpec { id: "wrong", label: "Wrong results" };
pub(super) const WAIT: ScoreSpec = ScoreSpec { id: "wait", label: "Typical wait" };
pub(super) const AGE: ScoreSpec = ScoreSpec { id: "age", label: "Age of the oldest data" };
pub(super) const ROWS: ScoreSpec = ScoreSpec { id: "rows", label: "Rows fetched" };
pub(super) const COPY: ScoreSpec = ScoreSpec { id: "copy", label: "Time to copy" };

pub(super) const FAIL_OVER: TryThisTask = TryThisTask {
    id: "failover",
    title: "Make the engine ask another node",
    hint: "Press “Crash a feed” once, then send the query. The engine still tries the crashed \
        replica first.",
};
pub(super) const LOSE_PART: TryThisTask = TryThisTask {
    id: "partial",
    title: "Get a result with a part missing",
    hint: "Press “Crash a feed” until none of its nodes is left, then send the query.",
};
pub(super) const LOSE_MONEY: TryThisTask = TryThisTask {
    id: "loss",
    title: "Click the total to sell at a price that is gone",
    hint: "Send the query and wait for its result. Then drop the prices, and click the total on \
        the manager's screen.",
};
pub(super) const SURVIVE: TryThisTask = TryThisTask {
    id: "survive",
    title: "Get a complete result while a source is down",
    hint: "Wait for the first copy. Press “Crash a feed” until none of its nodes is left, then \
        send the query.",
};

pub(super) const SCORES: &[ScoreSpec] = &[RESULTS, PARTIAL, WAIT, AGE, ROWS];
pub(super) const TASKS: &[TryThisTask] = &[FAIL_OVER, LOSE_PART, LOSE_MONEY];

pub(super) fn scores(lesson: &Federation) -> &'static [ScoreSpec] {
    match (lesson.centralised, lesson.freshness) {
        (_, None) if lesson.misread_feed().is_some() => &[WRONG, RESULTS, PARTIAL, WAIT, AGE],
        (_, Some(_)) if lesson.misread_feed().is_some() => &[WRONG, STALE, PARTIAL, WAIT, AGE],
        (Switch::Off, None) => SCORES,
        (Switch::Off, Some(_)) => &[STALE, PARTIAL, WAIT, AGE, ROWS],
        (Switch::On, None) => &[COPY, PARTIAL, WAIT, AGE, ROWS],
        (Switch::On, Some(_)) => &[COPY, STALE, WAIT, AGE, ROWS],
    }
}

pub(super) fn tasks(lesson: &Federation) -> &'static [TryThisTask] {
    let all: &[TryThisTask] = match lesson.replicas {
        _ if has_copy(lesson) => &[SURVIVE, LOSE_MONEY],
        1 => &[LOSE_PART, LOSE_MONEY],
        _ => TASKS,
    };
    &all[..all.len() - usize::from(!lesson.is_sellable())]
}
