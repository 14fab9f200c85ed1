//! Draws the table "The owner of each cart" for placement by hash mod N. It lists a limited number
//! of carts, with their owners before and after the latest join or leave, and says how many carts
//! move.

use super::{View, color};
use crate::engine::algorithm::Line;
use crate::engine::placement::{Key, NodeSet, letter};
use crate::engine::protocol::moving_carts;
use crate::settings::Hashes;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Item, Point, Rect, Shape, Sign};
use lesson::pluralize;

/// Maximum number of carts in the table.
const ROWS: usize = 12;

/// Returns the center of a cell. Row 0 is the heading, and the columns are the cart, its old owner,
/// its new owner and a sign that says whether the cart moves. The narrow layout swaps rows and
/// columns.
fn cell(view: &View<'_>, row: usize, column: usize) -> Point {
    let (frame, row) = (view.layout.inset, row as f64);
    if view.layout.is_narrow() {
        let x = if row == 0.0 { 28.0 } else { 42.0 + 24.8 * row };
        return frame.at(x, 11.0 + 17.5 * column as f64);
    }
    let pitch = (frame.height - 92.0) / (ROWS as f64 + 0.5);
    frame.at(frame.width * [0.14, 0.38, 0.68, 0.88][column], 44.0 + pitch * row)
}

pub(super) fn inset(view: &View<'_>) -> (Item, String) {
    let (store, map) = (view.store, view.map);
    let (moving, all) = moving_carts(store, view.shot.world, map);
    let (conclusion, ink) = match (store.is_on(Line::HandOff), moving) {
        _ if map.version == 1 => {
            (format!("{all} on {}", pluralize(map.nodes.len(), "node")), Color::Ink)
        }
        (true, 1) => (format!("1 of {all} moves"), Color::Bad),
        (true, _) => (format!("{moving} of {all} move"), Color::Bad),
        (false, _) => (format!("New owner for {moving} of {all}"), Color::Bad),
    };
    let shows_all = store.hashing.carts.len() <= ROWS;
    let title = if shows_all { "The owner of each cart" } else { "The owners of the first carts" };
    let (panel, conclusion) = view.panel(title, conclusion, ink);
    let heading = |column: usize, text: String| {
        Item::of_text(
            text.clone(),
            Shape::centered_label(cell(view, 0, column), text, MIN_FONT_SIZE),
        )
    };
    let first = if store.settings.hashes == Hashes::Story { "Hash" } else { "Cart" };
    let owners = columns(view).map(|(at, nodes)| heading(at, format!("mod {}", nodes.len())));
    let rows = (1..=ROWS).zip(&store.hashing.carts).map(|(at, key)| row(view, at, *key));
    (panel.child(heading(0, first.to_string())).children(owners).children(rows), conclusion)
}

/// Returns the table's owner columns, each as its index and the nodes that share the carts. At
/// first there is one column. Once a node has joined or left, there are two: before and after the
/// latest such change.
fn columns(view: &View<'_>) -> impl Iterator<Item = (usize, NodeSet)> {
    let changed = (view.map.version > 1).then_some((2, view.map.nodes));
    [(1, view.map.previous)].into_iter().chain(changed)
}

fn row(view: &View<'_>, row: usize, key: Key) -> Item {
    let (hashing, is_narrow) = (&view.store.hashing, view.layout.is_narrow());
    let at = |column| cell(view, row, column);
    let pitch = cell(view, 2, 0).distance(cell(view, 1, 0));
    let (frame, width, height) = if is_narrow {
        (Rect::around(at(1), pitch, 54.0), 20.0, 15.0)
    } else {
        let inset = view.layout.inset;
        (
            Rect::new(inset.x + 8.0, at(0).y - pitch / 2.0, inset.width - 16.0, pitch),
            40.0,
            pitch - 4.0,
        )
    };
    let moves = hashing.transfer(view.map, key).is_some();
    let mut item = Item::new(format!("row-{key}"), frame);
    if view.highlighted_cart() == Some(key) {
        let mark = if moves { Color::Bad } else { Color::Request };
        item = item.shape(Shape::rect(frame, 6.0).tinted(mark).stroke(mark, 1.2));
    }
    let ink = if moves && is_narrow { Color::Bad } else { Color::Ink };
    item = item.shape(Shape::centered_label(at(0), key.to_string(), MIN_FONT_SIZE).fill(ink));
    for (column, nodes) in columns(view) {
        let owner = hashing.owner(nodes, key);
        let tag = Rect::around(at(column), width, height);
        item = item.child(Item::new(format!("owner-{column}"), tag).shapes([
            Shape::rect(tag, 5.0).tinted(color(owner)).stroke(color(owner), 1.0),
            Shape::centered_label(at(column), letter(owner), MIN_FONT_SIZE).fill(color(owner)),
        ]));
    }
    if view.map.version == 1 || is_narrow {
        return item;
    }
    let (relation, sign, ink) = if moves {
        ("M-10 0h20m-5-4l5 4-5 4", Sign::Cross, Color::Bad)
    } else {
        ("M-5-2h10M-5 2h10", Sign::Check, Color::Answer)
    };
    let relation = Shape::path(at(1).toward(at(2), 0.5), relation).stroke(ink, 1.5);
    item.child(
        Item::new("change", frame).shapes([relation, sign.shape(at(3), ink, 0.8)]).into_backdrop(),
    )
}
