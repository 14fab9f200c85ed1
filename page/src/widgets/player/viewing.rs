//! The way in which the reader views the run: the scene's room, the open views, and the preference
//! for reduced motion. It decides the steps and the pace of playback.

use super::Player;
use crate::browser::matches_media;
use lesson::draw::Room;
use session::ViewOptions;

impl Player {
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
}

/// Returns whether the user asks for less motion.
pub fn reduced_motion() -> bool {
    matches_media("(prefers-reduced-motion: reduce)")
}
