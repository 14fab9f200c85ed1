//! The diagram's keyboard shortcuts. The keys + and − zoom by one step, and 0 shows the whole run.
//! T switches between spacing the events by time and spacing them evenly. The keys for the snapshot
//! cut and the logical clocks are in `page/src/shortcuts.rs`.

use super::Render;
use super::viewport::Viewport;
use crate::shortcuts::use_keys;
use std::cell::RefCell;
use yew::prelude::*;

/// The factor by which one key press or button click zooms.
pub(super) const ZOOM_STEP: f64 = 2.0;

/// The change of the viewport that a key asks for.
#[derive(Copy, Clone)]
pub enum Shortcut {
    ZoomIn,
    ZoomOut,
    WholeRun,
    OtherAxis,
}

thread_local! {
    /// The shortcuts that wait for a diagram, oldest first.
    static POSTPONED: RefCell<Vec<Shortcut>> = const { RefCell::new(Vec::new()) };
}

impl Shortcut {
    pub fn of(key: &str) -> Option<Shortcut> {
        match key {
            "+" | "=" => Some(Shortcut::ZoomIn),
            "-" | "_" => Some(Shortcut::ZoomOut),
            "0" => Some(Shortcut::WholeRun),
            "t" | "T" => Some(Shortcut::OtherAxis),
            _ => None,
        }
    }

    /// Leaves the shortcut to the next diagram that is drawn.
    pub fn postpone(self) {
        POSTPONED.with_borrow_mut(|all| all.push(self));
    }
}

/// Applies the shortcuts. It takes one postponed shortcut per render, because each builds on the
/// viewport that the one before has set.
#[hook]
pub(super) fn use_shortcuts(render: &Render) {
    let me = render.clone();
    use_keys(Callback::from(move |key: String| Shortcut::of(&key).is_some_and(|it| me.apply(it))));
    let me = render.clone();
    use_effect(move || {
        if me.options.width > 0.0 && POSTPONED.with_borrow(|all| !all.is_empty()) {
            me.apply(POSTPONED.with_borrow_mut(|all| all.remove(0)));
        }
    });
}

impl Render {
    /// Returns whether the shortcut applies to this run.
    fn apply(&self, shortcut: Shortcut) -> bool {
        let session = &self.props.session;
        self.set_viewport.emit(match shortcut {
            Shortcut::ZoomIn => self.zoomed(1.0 / ZOOM_STEP),
            Shortcut::ZoomOut => self.zoomed(ZOOM_STEP),
            Shortcut::WholeRun => self.viewport.whole(session),
            Shortcut::OtherAxis if !self.trace().is_timed() => return false,
            Shortcut::OtherAxis => self.viewport.with_other_axis(session),
        });
        true
    }

    /// Returns the viewport zoomed around the playhead.
    pub(super) fn zoomed(&self, factor: f64) -> Viewport {
        let here = self.viewport.playhead(&self.props.session);
        self.viewport.zoomed(self.trace(), factor, here)
    }
}
