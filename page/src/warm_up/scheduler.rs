//! Runs the warm-up one short step at a time. It waits after every action, and while anything
//! plays, moves, loads or is pressed. A click begins with a press, so it finds the page free.
//!
//! It uses timers, because Safari has no idle callbacks.

use super::offscreen::Offscreen;
use super::{Props, chapter_key};
use crate::app::redraw_all;
use crate::browser::{find, is_present, is_visible};
use gloo_timers::callback::Timeout;
use patternscope::patterns::catalog;
use session::Session;
use session::rehearsal::{SettingsWarmUp, WarmUpStep};
use std::cell::RefCell;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Time without an action after which the page counts as idle, in ms.
const QUIET_MS: u32 = 250;
/// The pause between two steps, in ms.
const PAUSE_MS: u32 = 4;
/// The time slice of a simulation, in ms.
const SLICE_MS: f64 = 4.0;
/// Number of times that the changes are rehearsed. A browser optimizes a function once it has run
/// for a while. After a single round, that would begin with the first click, and compete with it.
const ROUNDS: u32 = 4;
/// The signs of something that the warm-up must not delay.
const BUSY: &str = ":active, [data-moving], [aria-busy=true], .coming, dialog[open], .tab-measure";

thread_local! {
    /// The keys of the chapters whose warm-up has finished. Their code stays compiled.
    static FINISHED: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

pub enum Msg {
    Step,
    /// Render the offscreen drawing again.
    Redraw,
}

pub struct Scheduler {
    rehearsal: SettingsWarmUp,
    /// The number of that rehearsal, from 1 to `ROUNDS`.
    round: u32,
    offscreen: Offscreen,
    /// Whether the page has been rendered again, which compiles the code that updates its views.
    has_redrawn: bool,
    /// The timer of the next step, or `None` after the last.
    timer: Option<Timeout>,
}

impl Component for Scheduler {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Scheduler {
        Scheduler {
            rehearsal: new_rehearsal(ctx),
            round: 1,
            offscreen: Offscreen::new(),
            has_redrawn: false,
            timer: Some(step_in(ctx, QUIET_MS)),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        if self.timer.is_some() {
            self.timer = Some(step_in(ctx, QUIET_MS));
        }
        false
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Step => self.step(ctx),
            Msg::Redraw => true,
        }
    }

    fn view(&self, _: &Context<Self>) -> Html {
        self.offscreen.view()
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        if self.offscreen.finish_card() {
            ctx.link().send_message(Msg::Redraw);
        }
    }
}

impl Scheduler {
    /// Takes the next step if the page is idle. Returns whether to re-render.
    fn step(&mut self, ctx: &Context<Self>) -> bool {
        let Some(stage) = idle_stage(&ctx.props().session) else {
            self.timer = Some(step_in(ctx, QUIET_MS));
            return false;
        };
        let key = chapter_key(&ctx.props().session);
        if FINISHED.with_borrow(|all| all.contains(&key)) {
            self.timer = None;
            // For tests to wait on.
            let _ = stage.set_attribute("data-warm", ctx.props().session.trace.pattern);
            return false;
        }
        self.timer = Some(step_in(ctx, PAUSE_MS));
        // A render could reset text that is being typed.
        if !self.has_redrawn && !is_present("input:focus, textarea:focus, select:focus") {
            self.has_redrawn = true;
            redraw_all();
            return false;
        }
        if self.offscreen.step(&stage) {
            return true;
        }
        let until = js_sys::Date::now() + SLICE_MS;
        match self.rehearsal.step(|| js_sys::Date::now() < until) {
            WarmUpStep::Working => {}
            WarmUpStep::Precomputed(session) => self.offscreen.start(session),
            WarmUpStep::Done if self.round < ROUNDS => {
                self.rehearsal = new_rehearsal(ctx);
                self.round += 1;
            }
            WarmUpStep::Done => FINISHED.with_borrow_mut(|all| all.push(key)),
        }
        false
    }
}

fn new_rehearsal(ctx: &Context<Scheduler>) -> SettingsWarmUp {
    SettingsWarmUp::new(ctx.props().session.clone(), catalog())
}

fn step_in(ctx: &Context<Scheduler>, delay_ms: u32) -> Timeout {
    let link = ctx.link().clone();
    Timeout::new(delay_ms, move || link.send_message(Msg::Step))
}

/// Returns the stage, if it is shown and the page is idle.
fn idle_stage(session: &Session) -> Option<HtmlElement> {
    if session.is_playing()
        || session.settings().demonstration_spec().is_some()
        || !is_visible()
        || is_present(BUSY)
    {
        return None;
    }
    find(".stage")
}
