//! Draws the shop with its latest orders, and the dock with its latest parcels.

use super::{View, customer_color, order_tile};
use crate::draw::text::MIN_SIZE;
use crate::draw::{Color, Item, Rect, Shape, things};
use crate::engine::message::Order;
use crate::engine::note::Note;
use crate::engine::protocol::{Cluster, SHOP};
use crate::sim::NodeId;
use pieces::scene::{Grid, Tile};

/// Returns an empty list, and the cells for its entries: a column, or one row on a phone.
fn list(view: &View<'_>, node: NodeId, frame: Rect, heading: &str) -> (Item, Grid) {
    let (name, status) = (view.shot.trace.name(node), view.shot.status(node));
    let item = things::server(&name.to_lowercase(), frame, name, Color::Ink, status).node(node);
    if view.layout.is_narrow() {
        let area = frame.part(4.0, 35.0, frame.width - 8.0, 22.0);
        return (item, Grid::new(area, (area.width / 52.0) as usize, 1, 3.0));
    }
    let (heading, color) = things::outage(status).map_or((heading, Color::Soft), |it| (it.0, it.1));
    let heading = Shape::label(frame.at(frame.width / 2.0, 47.0), heading, MIN_SIZE).fill(color);
    let area = frame.part(6.0, 62.0, frame.width - 12.0, frame.height - 68.0);
    (item.shape(heading), Grid::new(area, 1, (area.height / 39.0) as usize, 4.0))
}

pub fn shop(view: &View<'_>) -> Item {
    let (item, grid) = list(view, SHOP, view.layout.shop, "Ordered");
    let entry = |(cell, order): (Rect, &Order)| {
        let tile = if view.lost.contains(order) {
            order_tile(*order, Color::Bad).dashed()
        } else {
            order_tile(*order, customer_color(order.customer))
        };
        tile.item("order", Rect::around(cell.center(), cell.width, cell.height.min(26.0)))
    };
    item.children(grid.latest(&view.shot.world.shop().orders).map(entry))
}

pub fn dock(view: &View<'_>) -> Item {
    let node = view.settings.dock();
    let parcels = &view.shot.world.dock().parcels;
    let heading = if parcels.is_empty() { "Empty" } else { "Shipped" };
    let (item, grid) = list(view, node, view.layout.dock, heading);
    // A repeat that the dock has just skipped takes the last cell.
    let latest = view.shot.latest_note(|at, note| (at == node).then_some(*note));
    let count = parcels.len() + usize::from(matches!(latest, Some(Note::Skipped(_))));
    let indices: Vec<usize> = (0..count).collect();
    let entry = |(cell, at): (Rect, &usize)| {
        let entry = match (parcels.get(*at), latest) {
            (Some(order), _) if !parcels[..*at].contains(order) => parcel(*order, cell),
            (Some(order), _) => {
                let wordings = [" again", "\nagain", ""].map(|end| format!("{order}{end}"));
                Tile::text(&wordings.each_ref().map(String::as_str), Color::Bad).item("", cell)
            }
            (None, Some(Note::Skipped(order))) => {
                let tile = Tile::text(&[&format!("{order}\nskipped"), "repeat"], Color::Answer);
                return Some(tile.dashed().item("repeat", cell));
            }
            (None, _) => return None,
        };
        Some(Item { key: format!("parcel-{at}"), ..entry })
    };
    item.children(grid.latest(&indices).filter_map(entry))
}

/// Draws a cardboard box, with a strip of tape if it is high enough.
fn parcel(order: Order, frame: Rect) -> Item {
    let tape = (frame.height > 30.0).then(|| frame.part(frame.width / 2.0 - 6.0, 0.0, 12.0, 9.0));
    let top = tape.map_or(0.0, |tape| tape.height);
    let label = order_tile(order, Color::Ink)
        .item("", frame.part(0.0, top, frame.width, frame.height - top));
    Item::new("", frame)
        .shape(Shape::rect(frame, 2.0).fill(Color::WOOD).stroke(Color::Ink, 1.3))
        .shapes(tape.map(|tape| Shape::rect(tape, 0.0).stroke(Color::Ink, 1.0)))
        .shapes(label.shapes.into_iter().filter(|shape| shape.as_text().is_some()))
}
