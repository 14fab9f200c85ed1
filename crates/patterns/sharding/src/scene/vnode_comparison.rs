//! Draws the panel "Two possible rings", which shows that virtual nodes spread the carts more
//! evenly. One hash ring has a single point per node. The other has as many as the current run.

use super::ring::{RingGeometry, arcs, points};
use super::{View, color};
use crate::engine::placement::{Hashing, letter};
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Item, Point, Shape};
use lesson::pluralize;

pub(super) fn inset(view: &View<'_>) -> (Item, String) {
    let store = view.store;
    let single = store.hashing.with_one_point(&store.settings);
    let most = |hashing: &Hashing| hashing.fullest(view.map.nodes).0;
    let (conclusion, ink) = if most(&store.hashing) < most(&single) {
        ("More points, fairer shares", Color::Answer)
    } else {
        ("No fairer for these carts", Color::Ink)
    };
    let (panel, conclusion) = view.panel("Two possible rings", conclusion.to_string(), ink);
    let rings = [ring(view, 0, &single, 1), ring(view, 1, &store.hashing, store.settings.vnodes)];
    (panel.children(rings), conclusion)
}

/// Returns the ring in `row`, with the number of carts that each node owns if there is room.
fn ring(view: &View<'_>, row: u16, hashing: &Hashing, vnodes: u16) -> Item {
    let (frame, title) = (view.layout.inset, pluralize(vnodes, "point"));
    let item = Item::new(format!("ring-{row}"), frame).into_backdrop();
    let (geometry, labels) = if view.layout.is_narrow() {
        let start = frame.at(76.0, 15.0 + 25.0 * f64::from(row));
        let label = Shape::centered_label(start.offset(-38.0, 0.0), title, MIN_FONT_SIZE);
        (RingGeometry::Flat { start, length: frame.width - 90.0 }, vec![label])
    } else {
        let height = (frame.height - 76.0) / 2.0;
        let radius = height / 2.0 - 16.0;
        let center = frame.at(radius + 22.0, 34.0 + height * (f64::from(row) + 0.5));
        let top = center.offset((frame.width - 14.0) / 2.0, -33.0);
        let mut labels = vec![Shape::centered_label(top, format!("{title} each"), MIN_FONT_SIZE)];
        labels.extend(cart_counts(view, hashing, top));
        (RingGeometry::Round { center, radius }, labels)
    };
    let parts = [arcs(view, hashing, geometry), points(view, hashing, geometry)].concat();
    item.shapes(labels).children(parts.into_iter().map(Item::into_backdrop))
}

/// Returns each node's number of carts, below `top`. More than four nodes take two columns.
fn cart_counts(view: &View<'_>, hashing: &Hashing, top: Point) -> Vec<Shape> {
    let nodes = view.map.nodes;
    let mut labels = Vec::new();
    for (index, node) in (0..).zip(nodes.iter()) {
        let count = hashing.owned(nodes, node).count() as u64;
        let (x, line, carts) = if nodes.len() <= 4 {
            (0.0, index, pluralize(count, "cart"))
        } else {
            (56.0 * f64::from(index % 2) - 28.0, index / 2, count.to_string())
        };
        let at = top.offset(x, 22.0 * f64::from(line + 1));
        labels.push(
            Shape::centered_label(at, format!("{}: {carts}", letter(node)), 15.0).fill(color(node)),
        );
    }
    labels
}
