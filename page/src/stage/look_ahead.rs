//! Classifies the coming events in short slices while the reader reads, so that **Next part** and
//! **Step** start to move at once.

use crate::schedule::slices::Slices;
use crate::widgets::player::Player;
use session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// Time without a change of the stage before the work starts, in ms.
const QUIET_MS: u32 = 450;
/// The same once a setting has changed. It outlasts the pause between repeated clicks, each of
/// which would wait for a slice and then make the work useless.
const CHANGED_QUIET_MS: u32 = 800;
/// Nobody waits for this work, so it leaves half of the time free.
const SLICES: Slices = Slices { length_ms: 4.0, pause_ms: 4 };

/// Prepares the playback that follows a resting `session`, until the component renders again.
#[hook]
pub fn use_look_ahead(session: &Rc<Session>, player: &Player) {
    let job = Rc::new((session.clone(), player.clone()));
    if session.live().is_none()
        && (session.clip().is_none() || session.transport.is_in_reading_pause())
    {
        let quiet_ms =
            if session.settings().has_changed_setting() { CHANGED_QUIET_MS } else { QUIET_MS };
        let job = Rc::downgrade(&job);
        let prepare = move |has_time: &dyn Fn() -> bool| {
            let Some(current) = job.upgrade() else { return true };
            let (session, player) = &*current;
            session.playback().prepare_playback(player.viewing(), has_time)
        };
        SLICES.run_after(quiet_ms, Box::new(prepare));
    }
    use_mut_ref(|| job.clone()).replace(job);
}
