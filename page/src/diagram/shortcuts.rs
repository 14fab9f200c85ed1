//! The diagram's keyboard shortcuts. The keys + and − zoom by one step, and 0 shows the whole run.
//! T switches between spacing the events by time and spacing them evenly. The keys for the snapshot
//! cut and the logical clocks are in `page/src/shortcuts.rs`.

use super::Render;
use super::viewport::Viewport;
use yew::prelude::*;

/// The factor by which one key press or button click zooms.
pub(super) const ZOOM_STEP: f64 = 2.0;

impl Render {
    pub(super) fn shortcuts(&self) -> Callback<String, bool> {
        let me = self.clone();
        Callback::from(move |key: String| {
            let next = match key.as_str() {
                "+" | "=" => me.zoomed(1.0 / ZOOM_STEP),
                "-" | "_" => me.zoomed(ZOOM_STEP),
                "0" => me.viewport.whole(&me.props.session),
                "t" | "T" if me.trace().is_timed() => {
                    me.viewport.with_other_axis(&me.props.session)
                }
                _ => return false,
            };
            me.set_viewport.emit(next);
            true
        })
    }

    /// Returns the viewport zoomed around the playhead.
    pub(super) fn zoomed(&self, factor: f64) -> Viewport {
        let here = self.viewport.playhead(&self.props.session);
        self.viewport.zoomed(self.trace(), factor, here)
    }
}
