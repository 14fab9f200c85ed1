//! Finds a line that the reader can drag in a frame of an animation, so that its knob moves with
//! it.

use super::obstacles::vertices;
use lesson::draw::{Dash, DraggableSettingLine, Item, Point, Scene};

/// Returns the foot and the opacity of `line` in `picture`, if that draws it.
pub fn foot_and_opacity(picture: &Scene, line: &DraggableSettingLine) -> Option<(Point, f64)> {
    find(&picture.items, line.item_key)
}

fn find(items: &[Item], key: &str) -> Option<(Point, f64)> {
    items.iter().find_map(|item| {
        let (foot, opacity) =
            if item.key == key { (foot(item)?, 1.0) } else { find(&item.children, key)? };
        Some((foot, opacity * item.opacity))
    })
}

fn foot(item: &Item) -> Option<Point> {
    let ends = vertices(item.shapes.iter().find(|shape| shape.dash == Dash::Dashed)?)?;
    ends.into_iter().reduce(|lowest, end| if end.y > lowest.y { end } else { lowest })
}
