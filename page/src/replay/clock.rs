//! The position in a playback, which moves with the browser's animation frames. It waits while a
//! dialog is open.

use super::Shared;
use crate::browser::{is_dialog_open, window};
use crate::by_address::ByAddress;
use crate::widgets::player::reduced_motion;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

/// A frame counts for at most this long, in ms. So no time passes while the tab is hidden.
const FRAME_MAX_MS: f64 = 100.0;

#[derive(Copy, Clone)]
pub enum Opening {
    Start,
    /// It plays from the start. With reduced motion, it opens at the stop instead.
    Playing,
    Stop,
}

pub enum Msg {
    /// An animation frame, with its time in ms, and the speed in percent.
    Frame(f64, u16),
    Open(Opening),
    Toggle,
    Replay,
    /// Pause at this position.
    Seek(f64),
    /// Play the next step, and pause.
    Next,
    Previous,
    /// A presenter's "next": play, or skip to the outcomes.
    NextPart,
}

/// A playback at one position.
#[derive(Clone, PartialEq)]
pub struct Clock {
    /// During and after a step, it shows only that step.
    pub playback: Shared,
    pub position: f64,
    /// Whether it plays on its own, and not for a single step.
    pub is_playing: bool,
    /// In percent.
    pub speed: u16,
    pub send: Callback<Msg>,
}

struct State {
    playback: Shared,
    /// The playback of the latest step, until the reader plays or seeks.
    stepped: Option<Shared>,
    position: f64,
    /// The position at which it pauses, while it plays.
    target: Option<f64>,
    /// Whether that is the end of a single step.
    is_step: bool,
    last_frame_ms: Option<f64>,
}

impl State {
    fn new(playback: &Shared, opening: Opening) -> State {
        let playback = playback.clone();
        let mut state = State {
            playback,
            stepped: None,
            position: 0.0,
            target: None,
            is_step: false,
            last_frame_ms: None,
        };
        state.update(Msg::Open(opening));
        state
    }

    /// Goes on with `playback`, which has the same runs in other pictures.
    fn restage(&mut self, playback: &Shared) {
        let earlier = std::mem::replace(&mut self.playback, playback.clone());
        let like = |position: f64| playback.0.equivalent_position(&earlier.0, position);
        (self.position, self.target) = (like(self.position), self.target.map(like));
        self.stepped = None;
    }

    fn shown(&self) -> Shared {
        self.stepped.as_ref().unwrap_or(&self.playback).clone()
    }

    /// Shows the step that follows the position `from`, and returns the position of its end.
    fn show_step(&mut self, from: f64) -> f64 {
        let shown = self.shown();
        self.stepped = Some(ByAddress(Rc::new(shown.0.single_step(from))));
        shown.0.next_step_end(from)
    }

    /// Plays the next step. One that is still moving ends first.
    fn step_forward(&mut self) {
        let stepping = self.target.filter(|_| self.is_step);
        let from = stepping.unwrap_or(self.position.max(self.playback.0.motion_start()));
        if from >= self.playback.0.end_position {
            return;
        }
        let to = self.show_step(from);
        self.is_step = true;
        (self.position, self.target) = if reduced_motion() { (to, None) } else { (from, Some(to)) };
    }

    fn step_back(&mut self) {
        let playback = self.playback.0.clone();
        self.position = playback.previous_step_end(self.position);
        self.target = None;
        self.stepped = None;
        if self.position > 0.0 {
            self.show_step(playback.previous_step_end(self.position));
        }
    }

    fn update(&mut self, msg: Msg) {
        match msg {
            Msg::Next => self.step_forward(),
            Msg::Previous => self.step_back(),
            _ => self.play(msg),
        }
        if self.target.is_none() {
            self.last_frame_ms = None;
        }
    }

    fn play(&mut self, msg: Msg) {
        let playing = self.target.filter(|_| !self.is_step);
        if !matches!(msg, Msg::Frame(..)) {
            self.is_step = false;
            self.stepped = None;
        }
        let playback = self.shown().0;
        let (position, is_over) = (self.position, self.position >= playback.end_position);
        let goal = if position < playback.stop_position {
            playback.stop_position
        } else {
            playback.end_position
        };
        // Only a playback that starts by itself waits for its title to be read.
        let start = position.max(playback.motion_start());
        (self.position, self.target) = match (msg, playing) {
            (Msg::Frame(now_ms, _), _) if is_dialog_open() => {
                self.last_frame_ms = Some(now_ms);
                (position, self.target)
            }
            (Msg::Frame(now_ms, speed), _) => {
                let target = self.target;
                let last_ms = self.last_frame_ms.replace(now_ms).unwrap_or(now_ms - 16.0);
                let elapsed_ms = (now_ms - last_ms).clamp(0.0, FRAME_MAX_MS);
                let next =
                    position + playback.distance_per_ms() * elapsed_ms * f64::from(speed) / 100.0;
                (target.map_or(position, |it| it.min(next)), target.filter(|it| next < *it))
            }
            (Msg::Open(Opening::Start), _) => (0.0, None),
            (Msg::Open(Opening::Playing), _) if !reduced_motion() => {
                (0.0, Some(playback.stop_position))
            }
            (Msg::Open(_), _) => (playback.stop_position, None),
            (Msg::Toggle, Some(_)) => (position, None),
            (Msg::NextPart, Some(target)) => (target, None),
            (Msg::Toggle | Msg::NextPart, None) if !is_over => (start, Some(goal)),
            (Msg::Toggle | Msg::NextPart | Msg::Replay, _) => {
                (playback.motion_start(), Some(playback.stop_position))
            }
            (Msg::Seek(position), _) => (position.clamp(0.0, playback.end_position), None),
            (Msg::Next | Msg::Previous, _) => (position, self.target),
        };
    }
}

/// Returns the clock of `playback`. Each new demonstration begins at `opening`. `speed` is in
/// percent.
#[hook]
pub fn use_clock(playback: &Shared, opening: Opening, speed: u16) -> Clock {
    let state = use_mut_ref(|| State::new(playback, opening));
    if !Rc::ptr_eq(&state.borrow().playback.0.demonstration, &playback.0.demonstration) {
        state.replace(State::new(playback, opening));
    } else if state.borrow().playback != *playback {
        state.borrow_mut().restage(playback);
    }
    let (position, is_moving) = (state.borrow().position, state.borrow().target.is_some());
    let is_playing = is_moving && !state.borrow().is_step;
    let playback = state.borrow().shown();
    let redraw = use_force_update();
    let send = use_callback((), move |msg, ()| {
        state.borrow_mut().update(msg);
        redraw.force_update();
    });
    let on_frame = use_memo(speed, |&speed| {
        let send = send.clone();
        Closure::<dyn FnMut(f64)>::new(move |now_ms| send.emit(Msg::Frame(now_ms, speed)))
    });
    use_effect(move || {
        let request = || window().request_animation_frame((*on_frame).as_ref().unchecked_ref());
        let pending = is_moving.then(request).and_then(Result::ok);
        move || {
            let _ = pending.map(|id| window().cancel_animation_frame(id));
            drop(on_frame);
        }
    });
    Clock { playback, position, is_playing, speed, send }
}
