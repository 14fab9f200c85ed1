//! Draws the panel "Two possible rings", which shows that virtual nodes spread the carts more
//! evenly. One hash ring has a single point per node. The other has as many as the current run.

use super::ring::{RingGeometry, arcs, points};
use super::{View, color};
use crate::draw::text::MIN_SIZE;
use crate::draw::{Color, Item, Shape};
use crate::engine::placement::{Hashing, letter};
use crate::lesson::pluralize;
use crate::settings::Settings;

pub(super) fn inset(view: &View<'_>) -> (Item, String) {
    let store = view.store;
    // The seed (0) is unused: only the story shows this inset, and the story uses fixed hashes.
    let single = Hashing::new(&Settings { vnodes: 1, ..store.settings }, 0);
    let conclusion = "More points, fairer shares".to_string();
    let (panel, conclusion) = view.panel("Two possible rings", conclusion, Color::Answer);
    let rings = [ring(view, 0, &single, 1), ring(view, 1, &store.hashing, store.settings.vnodes)];
    (panel.children(rings), conclusion)
}

/// Returns the ring in `row`, with the number of carts that each node owns if there is room.
fn ring(view: &View<'_>, row: u16, hashing: &Hashing, vnodes: u16) -> Item {
    let (frame, title) = (view.layout.inset, pluralize(vnodes, "point"));
    let item = Item::new(format!("ring-{row}"), frame).backdrop();
    let (geometry, labels) = if view.layout.is_narrow() {
        let start = frame.at(76.0, 15.0 + 25.0 * f64::from(row));
        let label = Shape::label(start.offset(-38.0, 0.0), title, MIN_SIZE);
        (RingGeometry::Flat { start, length: frame.width - 90.0 }, vec![label])
    } else {
        let height = (frame.height - 76.0) / 2.0;
        let radius = height / 2.0 - 16.0;
        let center = frame.at(radius + 22.0, 34.0 + height * (f64::from(row) + 0.5));
        let top = center.offset((frame.width - 14.0) / 2.0, -33.0);
        let mut labels = vec![Shape::label(top, format!("{title} each"), MIN_SIZE)];
        for (line, node) in (1..).zip(view.map.nodes.iter()) {
            let carts = pluralize(hashing.owned(view.map.nodes, node).count() as u64, "cart");
            let at = top.offset(0.0, 22.0 * f64::from(line));
            let text = format!("{}: {carts}", letter(node));
            labels.push(Shape::label(at, text, 15.0).fill(color(node)));
        }
        (RingGeometry::Round { center, radius }, labels)
    };
    let parts = [arcs(view, hashing, geometry), points(view, hashing, geometry)].concat();
    item.shapes(labels).children(parts.into_iter().map(Item::backdrop))
}
