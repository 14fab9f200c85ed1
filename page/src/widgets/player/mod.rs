//! Plays a session: it reports the end of each clip, and animates the diagram, the chart and the
//! ring of cards. Scenes are animated separately, by `stage/animation.rs`.
//!
//! `clock.rs` keeps the time, `movers.rs` positions the elements, and `viewing.rs` knows how the
//! reader views the run.

mod clock;
mod movers;
mod viewing;

use crate::schedule::frames::{Frame, Ticker};
use crate::schedule::redraw;
use clock::{Clock, Progress};
use movers::Movers;
use session::{Action, Session, ViewOptions};
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};
use yew::Callback;

pub use movers::{Animation, Layer, Mover};
pub use viewing::reduced_motion;

struct Inner {
    clock: RefCell<Clock>,
    movers: RefCell<Movers>,
    viewing: Cell<ViewOptions>,
    ticker: Ticker,
    tick: Callback<Action>,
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
                clock: RefCell::default(),
                movers: RefCell::default(),
                viewing: Cell::default(),
                ticker: Ticker::new(move |frame| {
                    if let Some(inner) = me.upgrade() {
                        inner.on_frame(frame);
                    }
                }),
                tick,
            }
        }))
    }

    /// Replaces the animated elements of `layer`.
    pub fn set_movers(&self, layer: Layer, movers: Vec<Mover>) {
        self.0.movers.borrow_mut().set(layer, movers);
    }

    /// Stops all animation.
    pub fn stop(&self) {
        self.0.clock.take();
        self.0.movers.take();
    }

    /// Starts, continues or stops the animation after the session has changed.
    pub fn show(&self, session: &Session) {
        self.0.clock.borrow_mut().follow(session);
        self.0.draw();
    }
}

impl Inner {
    /// Shows the clock's time, and asks for another frame if the clock is running.
    fn draw(&self) {
        let clock = self.clock.borrow();
        self.movers.borrow_mut().place(clock.now());
        if clock.is_running() {
            self.ticker.request_frame();
        }
    }

    fn on_frame(&self, frame: Frame) {
        let progress = self.clock.borrow_mut().advance(frame);
        self.draw();
        match progress {
            Progress::Resting | Progress::Waiting => redraw::all_regions(),
            Progress::Moving => redraw::next_region(),
            Progress::Ended(advance) => {
                redraw::skip_frame();
                if let Some(action) = advance {
                    self.tick.emit(action);
                }
            }
        }
    }
}
