//! Computes a long run in short time slices, so that the page stays responsive. Meanwhile, the page
//! shows the previous run and "Working out the run…", and queues further changes to the run.
//!
//! When an action leads to a different run, that run is computed first. If the computation finishes
//! within one slice, the action is applied at once. Otherwise the progress bar appears, and the
//! action is applied after the last slice. If it turns out to need another long run, such as the
//! one without the reader's faults, that is computed in the same way.

use crate::app::{App, Msg};
use crate::schedule::slices::{self, time_slice};
use course::catalog::Catalog;
use gloo_timers::callback::Timeout;
use lesson::link::Link;
use lesson::run::{IncrementalRun, Trace};
use session::{Action, LongRuns, Route, Set};
use view::format_length;
use yew::prelude::*;

/// The first slice after an action, in ms. It is longer than the others, so that the run of a story
/// is ready before the browser draws another frame of the old one.
const FIRST_SLICE_MS: f64 = 30.0;
/// Interval between progress bar updates, in ms. Rendering also takes time.
const BAR_MS: f64 = 100.0;

/// A run being computed, and the action to apply when it is done.
pub struct PendingRun {
    link: Link,
    run: IncrementalRun,
    /// Whether an attempt has lacked this run.
    was_missing: bool,
    action: Action,
    /// Actions that arrived during the computation and also need a new run. They are sent again
    /// when this run is done.
    queue: Vec<Action>,
    /// Time of the last progress bar update, in ms.
    drawn_at: f64,
    timer: Option<Timeout>,
}

/// Stores the run that a session is about to show, where the next attempt finds it.
pub(super) fn provide(catalog: &Catalog, runs: &mut LongRuns, link: &Link, trace: Trace) {
    if LongRuns::is_long(&trace) { runs.add(link, trace) } else { catalog.cache_trace(link, trace) }
}

impl PendingRun {
    /// Whether the run results from a change, and not from opening a link.
    pub(super) fn is_change(&self) -> bool {
        !matches!(self.action, Action::Open(_))
    }
}

impl App {
    /// Returns whether `action` can be applied now: it needs no new run, or its run took only one
    /// slice. Otherwise the action is stored, and applied once its run is computed.
    pub(super) fn is_ready(&mut self, ctx: &Context<App>, action: &Action) -> bool {
        let Route::Lesson(session) = &self.route else { return true };
        let (link, was_missing) = match self.long_runs.attempt(|| session.rerun_link(action)) {
            Ok(None) => return true,
            Ok(Some(link)) => (link, false),
            Err(missing) => (*missing, true),
        };
        self.compute(ctx, (link, was_missing), action)
    }

    /// Starts on the run of `link` for `action`, and returns whether it is done already.
    pub(super) fn compute(
        &mut self,
        ctx: &Context<App>,
        (link, was_missing): (Link, bool),
        action: &Action,
    ) -> bool {
        let mut queue = Vec::new();
        if let Some(pending) = self.pending.as_mut() {
            if !is_same_param(&pending.action, action) || !pending.queue.is_empty() {
                pending.queue.retain(|waiting| !is_same_param(waiting, action));
                pending.queue.push(action.clone());
                return false;
            }
            // The same parameter has changed again, so abandon the run for its previous value.
            queue = std::mem::take(&mut pending.queue);
        }
        self.pending = None;
        let Some(lesson) = self.catalog.get(&link.pattern) else { return true };
        let (run, action, drawn_at) = (lesson.derive(&link), action.clone(), js_sys::Date::now());
        let pending = PendingRun { link, run, was_missing, action, queue, drawn_at, timer: None };
        self.advance_run(ctx, pending, FIRST_SLICE_MS).is_some()
    }

    /// Computes one slice. Returns the pending action if the run is complete.
    fn advance_run(
        &mut self,
        ctx: &Context<App>,
        mut pending: PendingRun,
        slice_ms: f64,
    ) -> Option<Action> {
        if let Some(trace) = pending.run.advance(time_slice(slice_ms)) {
            if pending.was_missing {
                self.long_runs.add(&pending.link, trace);
            } else {
                provide(&self.catalog, &mut self.long_runs, &pending.link, trace);
            }
            for next in pending.queue {
                ctx.link().send_message(Msg::Do(next));
            }
            return Some(pending.action);
        }
        let next_slice = ctx.link().clone();
        pending.timer = Some(Timeout::new(0, move || next_slice.send_message(Msg::NextSlice)));
        self.pending = Some(pending);
        None
    }

    /// Computes the next slice, and applies the pending action after the last one. Returns whether
    /// to re-render.
    pub(super) fn next_slice(&mut self, ctx: &Context<Self>) -> bool {
        let Some(mut pending) = self.pending.take() else { return false };
        let now = js_sys::Date::now();
        let should_redraw = now > pending.drawn_at + BAR_MS;
        if should_redraw {
            pending.drawn_at = now;
        }
        match self.advance_run(ctx, pending, slices::RUN.length_ms) {
            Some(action) => {
                self.apply(ctx, action);
                true
            }
            None => should_redraw,
        }
    }

    /// The progress bar of the run being computed.
    pub(super) fn progress_bar(&self) -> Html {
        let Some(pending) = &self.pending else { return Html::default() };
        let percent = format_length(100.0 * pending.run.progress());
        html! {
            <div class="coming" role="status" data-test="coming">
                <span>{ "Working out the run…" }</span>
                <progress max="100" value={percent} aria-label="Working out the run"></progress>
            </div>
        }
    }
}

/// Whether both actions set the same parameter.
fn is_same_param(one: &Action, other: &Action) -> bool {
    let (Action::Set(one), Action::Set(other)) = (one, other) else { return false };
    match one {
        Set::Param(one, _) => matches!(other, Set::Param(other, _) if one == other),
        Set::Params(_) => matches!(other, Set::Params(_)),
    }
}
