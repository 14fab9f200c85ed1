//! The two pictures of a side: a plain scene, and a strip with each person's reads and writes as
//! bars in time. Runs of three clinics, or of a leader with one follower, have them.
//!
//! `clinics/` and `shoppers/` each read one pattern's run into the operations of `history.rs`, and
//! draw its scene. They are not in the patterns, so that a story does not download them.

mod axis;
mod bar;
mod clinics;
mod history;
mod layout;
mod network;
mod people;
mod shoppers;
mod strip;
mod value;
mod words;

use super::Part;
use history::History;
pub use layout::Layout;
use lesson::draw::{Rect, Scene};
use lesson::run::Trace;
use session::trade_offs::{CustomPicture, DemonstrationRun};
use std::rc::Rc;

/// The area of a scene.
pub const SCENE: Rect = Rect::new(0.0, 0.0, 360.0, 236.0);

/// The pictures of one run, up to its stop.
pub struct Pictures {
    trace: Rc<Trace>,
    part: &'static Part,
    history: History,
}

impl Pictures {
    /// Returns `None` if only the pattern's own scene can show the run.
    pub fn of(side: &DemonstrationRun, part: &'static Part) -> Option<Pictures> {
        let trace = side.trace.clone();
        let stop = side.outcome.event;
        let history = trace.with_shot(stop, clinics::history);
        let mut history = history.or_else(|| trace.with_shot(stop, shoppers::history))??;
        if part.shows("durations") {
            history.note_durations(&trace);
        }
        history.scale = part.scale();
        Some(Pictures { trace, part, history })
    }

    /// Divides a box of this size, in CSS pixels, between the pictures.
    pub fn layout(&self, size: (f64, f64)) -> Layout {
        Layout::new(size, self.history.people().len())
    }

    /// Draws the scene after `event`.
    pub fn scene(&self, event: u32) -> Scene {
        let Pictures { trace, part, history } = self;
        let clinics = trace.with_shot(event, |_, shot| clinics::scene(shot, history));
        let shoppers =
            || trace.with_shot(event, |lesson, shot| shoppers::scene(lesson, shot, history, part));
        let mut scene = clinics.or_else(shoppers).expect("the pattern that gave the history");
        scene.place_capsules();
        scene
    }

    /// Returns the scene as playback moves it.
    pub fn played(self) -> CustomPicture {
        let drawn = Rc::new(self);
        let named = drawn.clone();
        CustomPicture {
            painter: Rc::new(move |event| Some(drawn.scene(event))),
            rewording: Some(Rc::new(move |event, text| named.in_own_words(event, text))),
        }
    }

    /// Draws the operations that have begun by `event`.
    pub fn strip(&self, event: u32, layout: &Layout) -> Scene {
        strip::draw(&self.trace, &self.history, event, layout)
    }
}
