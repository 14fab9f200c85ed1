//! Moves a [`Playhead`] with the animation frames. It waits while a dialog is open.

use super::Shared;
use crate::by_address::ByAddress;
use crate::schedule::frames::Ticker;
use crate::widgets::elapsed::Stopwatch;
use crate::widgets::player::reduced_motion;
use session::ViewOptions;
use session::trade_offs::FirstPlayPhase;
use session::trade_offs::playhead::{Msg, Playhead};
use std::cell::RefCell;
use yew::prelude::*;

/// A playback at one position.
#[derive(Clone, PartialEq)]
pub struct Clock {
    /// During and after a step, it shows only that step.
    pub playback: Shared,
    pub position: f64,
    pub phase: FirstPlayPhase,
    /// Whether it plays on its own, and not for a single step.
    pub is_playing: bool,
    /// In percent.
    pub speed: u16,
    pub send: Callback<Msg>,
}

/// Returns the clock of `playback`. Each new demonstration opens in `phase`. `speed` is in percent.
#[hook]
pub fn use_clock(playback: &Shared, phase: FirstPlayPhase, speed: u16) -> Clock {
    let playhead = use_mut_ref(|| Playhead::new(playback.0.clone(), phase, viewing()));
    playhead.borrow_mut().follow(&playback.0, phase, viewing());
    let redraw = use_force_update();
    let send = {
        let (playhead, redraw) = (playhead.clone(), redraw.clone());
        use_callback((), move |msg, ()| {
            playhead.borrow_mut().update(msg, viewing());
            redraw.force_update();
        })
    };
    let is_moving = playhead.borrow().is_moving();
    // Each movement has its own stopwatch, so that the rest before it does not count.
    let ticker = use_memo((is_moving, speed), |_| {
        let (playhead, stopwatch) = (playhead.clone(), RefCell::new(Stopwatch::default()));
        Ticker::new(move |frame| {
            let ms = stopwatch.borrow_mut().limited_lap_ms(frame.now_ms);
            if !frame.is_dialog_open {
                playhead.borrow_mut().advance(ms * f64::from(speed) / 100.0);
            }
            redraw.force_update();
        })
    });
    use_effect(move || {
        if is_moving {
            ticker.request_frame();
        }
    });
    let playhead = playhead.borrow();
    Clock {
        playback: ByAddress(playhead.shown().clone()),
        position: playhead.position(),
        phase: playhead.phase(),
        is_playing: playhead.is_playing(),
        speed,
        send,
    }
}

fn viewing() -> ViewOptions {
    ViewOptions { reduces_motion: reduced_motion(), ..ViewOptions::default() }
}
