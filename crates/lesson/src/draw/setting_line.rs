//! `DraggableSettingLine`, a vertical line in a scene that the reader drags sideways to change a
//! setting.

use super::color::Color;
use super::geometry::Point;
use std::rc::Rc;

/// A line that the scene has drawn at the value of a number setting.
#[derive(Clone)]
pub struct DraggableSettingLine {
    /// The setting's name in links.
    pub setting: &'static str,
    /// The key of the item that draws it, as its first dashed shape. The knob follows that shape.
    pub item_key: &'static str,
    /// The line's lower end.
    pub lower_end: Point,
    pub height: f64,
    /// The height above `lower_end` at which the page draws the knob. Lines that can meet need
    /// different ones.
    pub knob_height: f64,
    pub color: Color,
    /// Returns the value that puts the line at this x, in units of the setting's last decimal
    /// place. It may lie outside the setting's range.
    pub value_at_x: Rc<dyn Fn(f64) -> i64>,
}
