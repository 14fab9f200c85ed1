//! The clock of playback, which reports the end of each clip, and waits while a dialog is open. It
//! also animates the diagram, the chart and the ring of cards, unless the user prefers reduced
//! motion. Scenes are animated separately, by `stage/animation.rs`.
//!
//! Between two events, nothing changes except the simulated time, so no component needs to render
//! again. A drawing renders once per event and registers its moving elements with the `Player`. One
//! `requestAnimationFrame` loop then positions them by setting their attributes directly.

use crate::browser::{find, is_dialog_open, window};
use crate::deferred_redraw;
use crate::widgets::dom;
use crate::widgets::elapsed::Elapsed;
use lesson::draw::Room;
use lesson::run::Trace;
use session::clip::Clip;
use session::{Action, Session, ViewOptions};
use sim::Time;
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};
use view::{Dial, Motion, format_length};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::Element;
use yew::Callback;

/// Duration of the animation when the cursor moves by one event without a clip, in ms.
const STEP_MS: f64 = 300.0;

/// The drawings that have animated elements. The player keeps a separate list for each.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Layer {
    Stage,
    Diagram,
    Chart,
}

/// The kind of animation.
pub enum Animation {
    /// Movement between two points, with an optional trail: a line from the starting point to the
    /// current position.
    Motion(Motion, Option<Element>),
    /// A countdown: a shrinking arc or line.
    Dial(Dial),
}

/// An animated element.
pub struct Mover {
    element: Element,
    animation: Animation,
    /// The attribute value that was last written. Writing it again would make the browser repaint.
    written: String,
}

impl Mover {
    pub fn new(element: Element, animation: Animation) -> Mover {
        Mover { element, animation, written: String::new() }
    }

    fn place(&mut self, now: Time) {
        let (name, value) = match &self.animation {
            Animation::Motion(motion, _) => {
                let at = motion.at(now);
                ("transform", format!("translate({} {})", format_length(at.x), format_length(at.y)))
            }
            Animation::Dial(dial) => ("stroke-dashoffset", format_length(dial.elapsed_length(now))),
        };
        if value == self.written {
            return;
        }
        dom::set_text(&self.element, name, &value);
        self.written = value;
        if let Animation::Motion(motion, Some(trail)) = &self.animation {
            let (from, at) = (motion.from, motion.at(now));
            dom::set_length(trail, "x1", from.x - at.x);
            dom::set_length(trail, "y1", from.y - at.y);
        }
    }
}

/// An interpolation between two simulated times.
struct Tween {
    from_us: f64,
    to_us: f64,
    elapsed: Elapsed,
    /// The action that advances playback at the end, if any.
    advance: Option<Action>,
    /// Whether the elements stay in place until the end, because the user prefers reduced motion.
    is_frozen: bool,
}

#[derive(Default)]
struct State {
    movers: [Vec<Mover>; 3],
    now_us: f64,
    tween: Option<Tween>,
    /// The trace and the cursor at the last call of `Player::show`.
    last_position: Option<(Rc<Trace>, u32)>,
    /// The clip at that call.
    last_clip: Option<Rc<Clip>>,
}

struct Inner {
    state: RefCell<State>,
    frame: Closure<dyn FnMut(f64)>,
    /// Whether an animation frame is pending. A second request would start a second loop.
    is_requested: Cell<bool>,
    /// Whether the latest frame has waited for a dialog.
    is_waiting: Cell<bool>,
    tick: Callback<Action>,
    viewing: Cell<ViewOptions>,
}

/// Animates the registered elements, and reports when a clip has ended.
#[derive(Clone)]
pub struct Player(Rc<Inner>);

impl PartialEq for Player {
    fn eq(&self, other: &Player) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Player {
    /// Creates a player that calls `tick` whenever a clip has ended.
    pub fn new(tick: Callback<Action>) -> Player {
        Player(Rc::new_cyclic(|me: &Weak<Inner>| {
            let me = me.clone();
            Inner {
                state: RefCell::default(),
                frame: Closure::new(move |now_ms| {
                    if let Some(inner) = me.upgrade() {
                        inner.frame(now_ms);
                    }
                }),
                is_requested: Cell::new(false),
                is_waiting: Cell::new(false),
                tick,
                viewing: Cell::default(),
            }
        }))
    }

    /// Replaces the animated elements of `layer`.
    pub fn set_movers(&self, layer: Layer, movers: Vec<Mover>) {
        let mut state = self.0.state.borrow_mut();
        state.movers[layer as usize] = movers;
        state.place();
    }

    /// Returns the way in which the page shows the run, which decides its steps and its pace.
    pub fn viewing(&self) -> ViewOptions {
        ViewOptions { reduces_motion: reduced_motion(), ..self.0.viewing.get() }
    }

    /// Records the room of the stage's scene, if it has one.
    pub fn set_room(&self, room: Option<Room>) {
        self.0.viewing.update(|viewing| ViewOptions { room, ..viewing });
    }

    /// Records whether a view is open that shows every event.
    pub fn set_shows_events(&self, shows_events: bool) {
        self.0.viewing.update(|viewing| ViewOptions { shows_events, ..viewing });
    }

    /// Stops all animation.
    pub fn stop(&self) {
        *self.0.state.borrow_mut() = State::default();
    }

    /// Starts, continues or stops the animation after the session has changed.
    pub fn show(&self, session: &Session) {
        let mut state = self.0.state.borrow_mut();
        let (trace, cursor) = (&session.trace, session.cursor());
        let previous_cursor = match &state.last_position {
            Some((seen, at)) if Rc::ptr_eq(seen, trace) => Some(*at),
            _ => None,
        };
        let here_us = trace.record(cursor).time.0 as f64;
        let is_same_event = previous_cursor == Some(cursor);
        state.last_position = Some((trace.clone(), cursor));
        let last_clip = std::mem::replace(&mut state.last_clip, session.clip().cloned());
        if let Some(clip) = session.clip() {
            if last_clip.is_some_and(|last| Rc::ptr_eq(&last, clip)) {
                // The speed may have changed.
                if let Some(tween) = &mut state.tween {
                    tween.elapsed.duration_ms = session.transport.clip_ms();
                }
                return;
            }
            let advance = Some(session.transport.action_after_clip());
            let from_us = clip.time(trace, 0.0).0 as f64;
            state.start(
                from_us,
                clip.time(trace, 1.0).0 as f64,
                session.transport.clip_ms(),
                advance,
            );
        } else if session.is_playing() && session.live().is_none() {
            // A link has opened playing, and its way is not planned yet.
            state.start(here_us, here_us, 0.0, Some(Action::Tick));
        } else if is_same_event {
            if state.tween.take_if(|tween| tween.advance.is_some()).is_some() {
                state.now_us = here_us;
            }
            state.place();
            return;
        } else if previous_cursor.is_some_and(|at| at.abs_diff(cursor) == 1) && !reduced_motion() {
            let from_us = state.now_us;
            state.start(from_us, here_us, STEP_MS, None);
        } else {
            state.tween = None;
            state.now_us = here_us;
        }
        state.place();
        if state.tween.is_some() {
            self.0.request();
        }
    }
}

impl Inner {
    fn request(&self) {
        if !self.is_requested.replace(true) {
            let _ = window().request_animation_frame(self.frame.as_ref().unchecked_ref());
        }
    }

    /// Sets `data-waiting` on the root element, which pauses the line in the Next button.
    fn mark_waiting(&self, is_waiting: bool) {
        if self.is_waiting.replace(is_waiting) != is_waiting
            && let Some(root) = find("html")
        {
            let _ = root.toggle_attribute_with_force("data-waiting", is_waiting);
        }
    }

    fn frame(&self, now_ms: f64) {
        self.is_requested.set(false);
        let mut state = self.state.borrow_mut();
        let Some(tween) = &mut state.tween else {
            drop(state);
            return deferred_redraw::flush();
        };
        let is_waiting = tween.advance.is_some() && is_dialog_open();
        self.mark_waiting(is_waiting);
        if is_waiting {
            tween.elapsed.wait(now_ms);
            drop(state);
            self.request();
            return deferred_redraw::flush();
        }
        let fraction = tween.elapsed.advance(now_ms);
        if fraction < 1.0 {
            let now_us = tween.from_us + (tween.to_us - tween.from_us) * fraction;
            if !tween.is_frozen {
                state.now_us = now_us;
                state.place();
            }
            drop(state);
            self.request();
            return deferred_redraw::redraw_next();
        }
        let advance = tween.advance.take();
        state.now_us = tween.to_us;
        state.tween = None;
        state.place();
        drop(state);
        deferred_redraw::skip_frame();
        if let Some(action) = advance {
            self.tick.emit(action);
        }
    }
}

impl State {
    fn start(&mut self, from_us: f64, to_us: f64, duration_ms: f64, advance: Option<Action>) {
        let is_frozen = advance.is_some() && reduced_motion();
        self.now_us = if is_frozen { to_us } else { from_us };
        let elapsed = Elapsed::of(duration_ms);
        self.tween = Some(Tween { from_us, to_us, elapsed, advance, is_frozen });
    }

    /// Positions every element at the current time.
    fn place(&mut self) {
        let now = Time(self.now_us as u64);
        for mover in self.movers.iter_mut().flatten() {
            mover.place(now);
        }
    }
}

/// Returns whether the user asks for less motion.
pub fn reduced_motion() -> bool {
    let query = window().match_media("(prefers-reduced-motion: reduce)");
    query.ok().flatten().is_some_and(|query| query.matches())
}
