//! Draws the dock: its parcels on shelves, and an outline for each order that has not shipped. It
//! has six places, or three in the narrow layout. Lost and repeated parcels get theirs first.

use super::{View, customer_color, icons};
use crate::checks::guarantees::missing;
use crate::engine::message::Order;
use crate::engine::protocol::Cluster;
use lesson::draw::text::{self, MIN_FONT_SIZE, first_fitting};
use lesson::draw::{Color, Dash, Item, Rect, Shape, Sign, Track, things};
use lesson::pluralize;
use pieces::scene::{Grid, casing, parcel};
use sim::SortedSet;
use sim::sorted::sort_by_key;

/// The content of a place on a shelf.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum Place {
    Shipped,
    Again,
    Skipped,
    Lost,
    Waiting,
}

pub(crate) fn item(view: &View<'_>) -> Item {
    let frame = view.layout.dock;
    let node = view.settings.dock();
    let status = view.shot.status(node);
    let (columns, rows, eaves) = if view.layout.is_narrow() { (3, 1, 22.0) } else { (2, 3, 40.0) };
    let walls = frame.sub_rect(2.0, eaves, frame.width - 4.0, frame.height - eaves);
    let grid =
        Grid::new(walls.sub_rect(1.0, 0.0, walls.width - 2.0, walls.height), columns, rows, 0.0);
    let shelf = |row: usize| {
        let board = Rect { y: grid.cell(row * columns).bottom() - 6.0, height: 6.0, ..frame };
        Shape::rect(board, 2.0).fill(Color::WALL)
    };
    let stand = |(slot, (index, order, content)): (usize, (usize, Order, Place))| {
        let cell = grid.cell(slot);
        let item = place(order, content, Rect { height: cell.height - 7.0, ..cell });
        // An order can have several extra parcels.
        if content == Place::Again { Item { key: format!("again-{index}"), ..item } } else { item }
    };
    let title = title(view, columns * rows);
    let title = Shape::centered_label(frame.at(frame.width / 2.0, eaves * 0.62), title, 15.0);
    Item::new("dock", frame)
        .node(node)
        .shape(casing(Shape::rect(walls, 0.0), status))
        .shape(casing(roof(Rect { height: eaves, ..frame }), status))
        .shape(title.fit_text(frame.width - 60.0))
        .shapes((0..rows).map(shelf))
        .children(places(view, columns * rows).into_iter().enumerate().map(stand))
}

fn roof(frame: Rect) -> Shape {
    let at = |x: f64, y: f64| frame.at(x * frame.width, y * frame.height);
    let arch = Track::from(at(0.0, 1.0)).curve_to(at(0.15, -0.33), at(0.85, -0.33), at(1.0, 1.0));
    arch.line_to(at(0.0, 1.0)).trail(1.0, Color::Ink).stroke(Color::Ink, 1.5).fill(Color::ROOF)
}

/// Names the dock with its outage, or with its number of parcels once some may be out of view.
fn title(view: &View<'_>, places: usize) -> String {
    if let Some((word, ..)) = things::outage_label(view.shot.status(view.settings.dock())) {
        return format!("Dock: {word}");
    }
    let count = view.shot.world.dock().parcels.len();
    if count + missing(view.shot.world).count() <= places {
        return "Dock".to_string();
    }
    let wordings = [pluralize(count as u64, "parcel"), count.to_string()];
    format!("Dock: {}", first_fitting(&wordings, MIN_FONT_SIZE, view.layout.dock.width - 90.0))
}

/// Returns the `most` important places in their order, each with its index among all places.
fn places(view: &View<'_>, most: usize) -> Vec<(usize, Order, Place)> {
    let mut all = Vec::new();
    let mut seen = SortedSet::new();
    for order in &view.shot.world.dock().parcels {
        let content = if seen.insert(*order) { Place::Shipped } else { Place::Again };
        all.push((all.len(), *order, content));
    }
    if let Some(repeat) = view.repeat.as_ref().filter(|repeat| repeat.is_skipped) {
        all.push((all.len(), repeat.order, Place::Skipped));
    }
    let arrivals = all.len();
    for order in missing(view.shot.world) {
        let content = if view.lost.contains(&order) { Place::Lost } else { Place::Waiting };
        all.push((all.len(), order, content));
    }
    let count = all.len();
    let repeated = view.repeat.as_ref().map(|repeat| repeat.order);
    sort_by_key(&mut all, |&(index, order, content)| match content {
        _ if index + 1 == arrivals || Some(order) == repeated => (0, count - index),
        Place::Again | Place::Skipped | Place::Lost => (1, count - index),
        Place::Shipped => (2, arrivals - index),
        // About two recent parcels stay for each order that comes next.
        Place::Waiting => (2, 2 * (index + 1 - arrivals)),
    });
    all.truncate(most);
    sort_by_key(&mut all, |(index, ..)| *index);
    all
}

/// Draws a parcel or its outline, which stands on the bottom of `cell`.
pub(crate) fn place(order: Order, content: Place, cell: Rect) -> Item {
    let scale = cell.width * 0.88 / 30.0;
    let center = cell.at(cell.width / 2.0, cell.height - 12.0 * scale);
    let frame = Rect::around(center, 30.0 * scale, 24.0 * scale);
    let sticker = Rect::around(center.offset(0.0, 5.5 * scale), frame.width.min(54.0) - 4.0, 17.0);
    let name = icons::name(order, sticker.center(), sticker.width + 1.0);
    let emblem = center.offset(0.0, -5.0 * scale);
    let outline = Shape::rect(frame, 3.0).dash(Dash::Dashed);
    let boxed = |edge| {
        let color = customer_color(order.customer);
        let label = [Shape::rect(sticker, 3.0).flat_fill(color.tint()), name.clone().fill(color)];
        [parcel(center, scale, edge), label].concat()
    };
    let marked =
        |sign| if order.is_poison { icons::skull(emblem, Color::Bad, scale / 2.2) } else { sign };
    let item = |kind: &str| Item::new(format!("{kind}-{}", order.number), cell);
    match content {
        Place::Shipped => item("parcel").shapes(boxed(Color::Ink)),
        Place::Again => {
            item("again").shapes(boxed(Color::Bad)).shapes(tag(frame, "again", Color::Bad))
        }
        Place::Skipped => item("skipped")
            .shapes([outline.tinted(Color::Answer), name.fill(Color::Answer)])
            .shapes(tag(frame, "skipped", Color::Answer)),
        Place::Lost => item("lost").shapes([
            outline.tinted(Color::Bad).stroke(Color::Bad, 2.2),
            marked(Shape::centered_label(emblem, "?", 10.0 * scale).fill(Color::Bad)),
            name.fill(Color::Bad),
        ]),
        Place::Waiting => item("waiting").shapes([
            outline.stroke(Color::ThinLine, 1.5),
            marked(Sign::Wait.shape(emblem, Color::MutedText, scale / 2.3)),
            name.fill(Color::MutedText),
        ]),
    }
}

/// Returns a word on the top edge of a parcel.
fn tag(parcel: Rect, word: &str, color: Color) -> [Shape; 2] {
    let center = parcel.at(parcel.width / 2.0, -1.0);
    let frame = Rect::around(center, text::width(word, MIN_FONT_SIZE) + 8.0, 18.0);
    [
        Shape::rect(frame, 5.0).flat_fill(color),
        Shape::centered_label(center, word, MIN_FONT_SIZE).fill(Color::TextOnFill),
    ]
}
