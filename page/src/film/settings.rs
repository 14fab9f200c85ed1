//! The settings of a GIF or video export (range of events, size and format), and the error message
//! for a failed export.
//!
//! The defaults are in `mod.rs`, the pixel sizes in `frame.rs`, and the duration limit in
//! `plan.rs`.

use super::frame::Size;
use super::plan::{self, Plan};
use patternscope::session::Session;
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
    pub from: u32,
    pub to: u32,
    pub size: Size,
    pub format: Format,
}

impl Settings {
    /// Returns the film's frames and captions.
    pub fn plan(&self) -> Plan {
        plan::plan(&self.session, self.from, self.to, self.size.room(&self.session))
    }
}

/// A cancellation flag.
pub type CancelFlag = Rc<Cell<bool>>;
