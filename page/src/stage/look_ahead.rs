//! Classifies the coming events in short slices while the reader reads, so that **Next part** and
//! **Step** start to move at once.

use crate::widgets::player::Player;
use gloo_timers::callback::Timeout;
use session::Session;
use std::rc::{Rc, Weak};
use yew::prelude::*;

/// Time without a change of the stage before the work starts, in ms.
const QUIET_MS: u32 = 450;
/// The same once a setting has changed. It outlasts the pause between repeated clicks, each of
/// which would wait for a slice and then make the work useless.
const CHANGED_QUIET_MS: u32 = 800;
/// The length of a slice, and of the pause after it, in ms.
const SLICE_MS: u32 = 4;

/// Prepares the playback that follows a resting `session`, until the component renders again.
#[hook]
pub fn use_look_ahead(session: &Rc<Session>, player: &Player) {
    let job = Rc::new((session.clone(), player.clone()));
    if session.live().is_none()
        && (session.clip().is_none() || session.transport.is_in_reading_pause())
    {
        let quiet_ms =
            if session.settings().has_changed_setting() { CHANGED_QUIET_MS } else { QUIET_MS };
        continue_in(quiet_ms, Rc::downgrade(&job));
    }
    use_mut_ref(|| job.clone()).replace(job);
}

fn continue_in(delay_ms: u32, job: Weak<(Rc<Session>, Player)>) {
    let slice = move || {
        let Some(current) = job.upgrade() else { return };
        let (session, player) = &*current;
        let until = js_sys::Date::now() + f64::from(SLICE_MS);
        if !session.playback().prepare_playback(player.viewing(), &|| js_sys::Date::now() < until) {
            continue_in(SLICE_MS, job);
        }
    };
    Timeout::new(delay_ms, slice).forget();
}
