//! Enlarges a group of items, so that it fills an area of the scene.

use lesson::draw::{Geometry, Item, Point, Rect, Shape};

/// Returns `items`, centered in `area` and enlarged as far as it allows, but by at most `max_zoom`.
/// Never shrinks them, because their text may already have the minimum size.
pub(super) fn magnified(mut items: Vec<Item>, area: Rect, max_zoom: f64) -> Vec<Item> {
    let Some(all) = items.iter().filter_map(extent).reduce(Rect::union) else { return items };
    let zoom = (area.width / all.width).min(area.height / all.height).clamp(1.0, max_zoom);
    let (from, to) = (all.center(), area.center());
    let map = |at: Point| to.offset((at.x - from.x) * zoom, (at.y - from.y) * zoom);
    items.iter_mut().for_each(|item| transform(item, &map, zoom));
    items
}

/// Returns the box around an item. The bounds of a backdrop may be its whole panel, so only its
/// rectangles and texts count.
fn extent(item: &Item) -> Option<Rect> {
    let bounds = |shape: &Shape| match &shape.geometry {
        Geometry::Rect(rect, _) => Some(*rect),
        Geometry::Text(text) => Some(text.bounds()),
        Geometry::Path { .. } | Geometry::Arc { .. } => None,
    };
    let frame = (!item.is_backdrop).then_some(item.bounds);
    let own = item.shapes.iter().filter_map(bounds).chain(frame);
    own.chain(item.children.iter().filter_map(extent)).reduce(Rect::union)
}

fn transform(item: &mut Item, map: &dyn Fn(Point) -> Point, zoom: f64) {
    let scaled =
        |rect: Rect| Rect::around(map(rect.center()), rect.width * zoom, rect.height * zoom);
    item.bounds = scaled(item.bounds);
    for shape in &mut item.shapes {
        match &mut shape.geometry {
            Geometry::Rect(rect, radius) => (*rect, *radius) = (scaled(*rect), *radius * zoom),
            Geometry::Path { at, scale, .. } => (*at, *scale) = (map(*at), *scale * zoom),
            Geometry::Arc { center, radius, .. } => {
                (*center, *radius) = (map(*center), *radius * zoom)
            }
            Geometry::Text(text) => (text.at, text.size) = (map(text.at), text.size * zoom),
        }
    }
    item.children.iter_mut().for_each(|child| transform(child, map, zoom));
}
