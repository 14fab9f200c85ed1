//! Long runs are derived ahead, a slice a frame: meanwhile the page shows the run before, and a bar
//! how far the next one is.
//!
//! ```text
//! action ─ leads to another run ─▶ derive ─┬─ done within a slice ─▶ act at once, as ever
//!                                          └─ bar ─ slice ─ slice … ─▶ act then
//! ```

use super::{App, Msg};
use gloo_timers::callback::Timeout;
use patternscope::link::Link;
use patternscope::run::{Deriving, Trace};
use patternscope::session::{Action, Place};
use yew::prelude::*;

/// So long a page works on a run before it looks up, in milliseconds: half a frame.
pub(super) const SLICE_MS: f64 = 8.0;
/// So often the bar moves, in milliseconds: drawing takes time, too.
const BAR_MS: f64 = 100.0;

/// A run that is being derived, and what is done when it is there.
pub struct Ahead {
    link: Link,
    run: Deriving,
    action: Action,
    /// Actions that lead to runs after that one.
    queue: Vec<Action>,
    /// When the bar was drawn last.
    drawn: f64,
    timer: Option<Timeout>,
}

impl App {
    /// Whether the run that an action leads to is there, or none is needed. If not, the action is
    /// done when it is.
    pub(super) fn is_ready(&mut self, ctx: &Context<App>, action: &Action) -> bool {
        let Place::Lesson(session) = &self.place else { return true };
        let Some(link) = session.leads_to(action) else { return true };
        let mut queue = Vec::new();
        if let Some(ahead) = self.ahead.as_mut() {
            if !same_slider(&ahead.action, action) || !ahead.queue.is_empty() {
                ahead.queue.retain(|waiting| !same_slider(waiting, action));
                ahead.queue.push(action.clone());
                return false;
            }
            // A slider has gone on: nobody waits for where it was.
            queue = std::mem::take(&mut ahead.queue);
        }
        self.ahead = None;
        let Some(lesson) = self.catalog.get(&link.pattern) else { return true };
        let (run, link, action) = (lesson.derive(&link), link.clone(), action.clone());
        let ahead = Ahead { link, run, action, queue, drawn: js_sys::Date::now(), timer: None };
        self.go_on(ctx, ahead).is_some()
    }

    /// One slice more; the action, when that was the last one.
    fn go_on(&mut self, ctx: &Context<App>, mut ahead: Ahead) -> Option<Action> {
        let until = js_sys::Date::now() + SLICE_MS;
        if let Some(trace) = ahead.run.advance(|| js_sys::Date::now() < until) {
            self.catalog.keep(&ahead.link, trace);
            for next in ahead.queue {
                ctx.link().send_message(Msg::Do(next));
            }
            return Some(ahead.action);
        }
        let more = ctx.link().clone();
        ahead.timer = Some(Timeout::new(0, move || more.send_message(Msg::More)));
        self.ahead = Some(ahead);
        None
    }

    /// The next slice of the run that is being derived; at its end what it was derived for.
    pub(super) fn more(&mut self, ctx: &Context<Self>) -> bool {
        let Some(mut ahead) = self.ahead.take() else { return false };
        let now = js_sys::Date::now();
        let moves = now > ahead.drawn + BAR_MS;
        if moves {
            ahead.drawn = now;
        }
        match self.go_on(ctx, ahead) {
            Some(action) => {
                self.done(action);
                true
            }
            None => moves,
        }
    }

    /// How far the next run is, while it is being derived.
    pub(super) fn coming(&self) -> Html {
        let Some(ahead) = &self.ahead else { return Html::default() };
        html! {
            <div class="coming" role="status" data-test="coming">
                <span>{ "Working out the run…" }</span>
                <progress max="1" value={format!("{:.3}", ahead.run.share())}
                    aria-label="Working out the run"></progress>
            </div>
        }
    }
}

/// Derives a run for a page that shows another one, or none yet, and calls `told` with it.
pub(super) fn derive(mut run: Deriving, told: impl FnOnce(Trace) + 'static) {
    let until = js_sys::Date::now() + SLICE_MS;
    match run.advance(|| js_sys::Date::now() < until) {
        Some(trace) => told(trace),
        None => {
            Timeout::new(0, move || derive(run, told)).forget();
        }
    }
}

/// Whether both set the same parameter.
fn same_slider(one: &Action, other: &Action) -> bool {
    match (one, other) {
        (Action::SetParam(one, _), Action::SetParam(other, _)) => one == other,
        _ => false,
    }
}
