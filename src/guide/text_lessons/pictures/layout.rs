//! Divides a side between its scene and its strip, so that their text is as large as possible.

use super::SCENE;
use lesson::draw::Rect;

/// The widths at which the fullest strip fits, without and with icons and full names.
const NARROW: f64 = 380.0;
const WIDE: f64 = 478.0;
/// The heights of a lane.
const TIGHT: f64 = 46.0;
const ROOMY: f64 = 58.0;
/// The space above and below the lanes.
const HEAD: f64 = 4.0;
const FOOT: f64 = 28.0;

/// The size and the place of a strip. The scene gets the remaining space.
pub struct Layout {
    /// The strip's area in its own units.
    pub area: Rect,
    /// CSS pixels per unit.
    pub scale: f64,
    /// Whether the strip is beside the scene, and not below it.
    pub is_beside: bool,
    pub(super) pitch: f64,
}

impl Layout {
    pub(super) fn new((width, height): (f64, f64), lanes: usize) -> Layout {
        let strip_height = |pitch: f64| HEAD + pitch * lanes as f64 + FOOT;
        let below = (width / NARROW).min(height / (SCENE.height + strip_height(TIGHT)));
        let beside = (width / (SCENE.width + NARROW)).min(height / SCENE.height);
        let is_beside = beside > below;
        // Icons are worth more than text above its natural size.
        let scale = below.max(beside).min((width / WIDE).max(1.0));
        let has_room = is_beside || height / scale - strip_height(ROOMY) >= 1.15 * SCENE.height;
        let pitch = if has_room { ROOMY } else { TIGHT };
        let taken = if is_beside { SCENE.width } else { 0.0 };
        let area = Rect::new(0.0, 0.0, (width / scale - taken).round(), strip_height(pitch));
        Layout { area, scale, is_beside, pitch }
    }

    pub(super) fn is_wide(&self) -> bool {
        self.area.width >= WIDE
    }

    /// Returns the space for the bars of the lane with this index.
    pub(super) fn lane(&self, index: usize) -> Rect {
        let left = if self.is_wide() { 78.0 } else { 46.0 };
        let height = if self.pitch == ROOMY { 44.0 } else { 37.0 };
        let top = HEAD + self.pitch * (index as f64 + 0.5) - height / 2.0;
        Rect::new(left, top, self.area.width - left - 12.0, height)
    }

    pub(super) fn axis_y(&self) -> f64 {
        self.area.height - FOOT + 4.0
    }
}
