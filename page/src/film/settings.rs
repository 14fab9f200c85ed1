//! The settings of a GIF or video export (extent, layout, speed and format), and the error message
//! for a failed export.
//!
//! The defaults are in `mod.rs`, the pixel sizes in `frame.rs`, and the duration limit in
//! `plan.rs`.

use super::frame::Layout;
use super::plan::{GIF_FRAME_MS, Plan, VIDEO_FRAME_MS};
use patternscope::patterns::catalog;
use session::Session;
use session::footage::FilmExtent;
use std::cell::Cell;
use std::rc::Rc;

/// The file format of a film.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Format {
    Gif,
    Video,
}

impl Format {
    /// Returns the message shown when a film in this format could not be made.
    pub fn failure(self) -> &'static str {
        match self {
            Format::Gif => "The browser could not make the GIF. Try again, or choose fewer events.",
            Format::Video => "The browser could not record the video. Try again, or choose GIF.",
        }
    }
}

/// The settings of a film to export.
#[derive(Clone, PartialEq)]
pub struct Settings {
    pub session: Rc<Session>,
    pub extent: FilmExtent,
    pub layout: Layout,
    /// The speed, in percent.
    pub speed: u16,
    pub format: Format,
}

impl Settings {
    /// Returns the film's frames.
    pub fn plan(&self) -> Plan {
        let room = self.layout.room(&self.session);
        let frame_ms = if self.format == Format::Gif { GIF_FRAME_MS } else { VIDEO_FRAME_MS };
        Plan::new(
            self.session.playback().film_segments(&catalog(), self.extent, room),
            self.speed,
            frame_ms,
        )
    }
}

/// A cancellation flag.
pub type CancelFlag = Rc<Cell<bool>>;
