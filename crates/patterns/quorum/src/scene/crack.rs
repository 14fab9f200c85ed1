//! Draws a network partition in free play, as a crack between neighboring clinics. The tracks show
//! only the cuts of the latest request, and free play can split the network before any request.

use super::SceneContext;
use crate::draw::{Color, Item, Point, Rect, Room, Shape, things};
use crate::sim::NodeId;

/// Returns the cracks, and a label above the first one. A click on any of them heals the network.
pub(super) fn items(ctx: &SceneContext<'_>) -> Vec<Item> {
    let mut items = Vec::new();
    for right in ctx.nodes().skip(1) {
        let left = NodeId(right.0 - 1);
        if !ctx.shot.is_cut(left, right) {
            continue;
        }
        let frame = ctx.layout.clinic(left);
        let x = (frame.right() + ctx.layout.clinic(right).x) / 2.0;
        if items.is_empty() && ctx.layout.room != Room::Presenting {
            let center = Point::new(x, frame.y - 16.0);
            items.push(things::chip("cut-label", center, "Heal", Color::Answer, None));
        }
        let corner = |step: u8| {
            let side = if step.is_multiple_of(2) { -2.5 } else { 2.5 };
            Point::new(x + side, frame.y + frame.height * f64::from(step) / 8.0)
        };
        let line = Shape::line(&(0..=8).map(corner).collect::<Vec<_>>()).stroke(Color::Bad, 2.5);
        let bounds = Rect::new(x - 4.0, frame.y, 8.0, frame.height);
        items.push(Item::new(format!("cut-crack-{}", right.0), bounds).shape(line).backdrop());
    }
    items
}
