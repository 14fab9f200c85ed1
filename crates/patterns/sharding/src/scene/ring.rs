//! Draws the hash ring, with its title and captions such as "The next point after cart 12 is B".
//! The numbers of carts, points and arcs that it shows are limited. The narrow layout unrolls the
//! ring into a straight line.
//!
//! Each node has points on the ring (virtual nodes), and owns the arc of hashes that ends at each
//! of them. A cart is drawn at its hash.

use super::cart::{Cart, Size, Style};
use super::{TRACE_KEY, View, color, fitting_label};
use crate::engine::placement::{Hashing, Key, letter, name};
use crate::engine::protocol::moving_carts;
use crate::settings::Hashes;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Item, Point, Rect, Room, Shape};
use lesson::pluralize;
use sim::NodeId;
use sim::sorted::sort_by_key;

/// Maximum numbers of carts and of points that are drawn one by one.
const CARTS_MAX: usize = 12;
const POINTS_MAX: usize = 24;
/// Minimum distance between two points with a letter. Their circles shrink so as not to overlap.
const LETTER_SPACING: f64 = 15.5;
/// Maximum number of arcs. A ring with more points is drawn as this many arcs of equal length.
const ARCS_MAX: usize = 200;

/// The geometry of the ring. Positions are turns: fractions of the way around, from 0 to 1.
#[derive(Copy, Clone)]
pub(super) enum RingGeometry {
    Round { center: Point, radius: f64 },
    Flat { start: Point, length: f64 },
}

impl RingGeometry {
    /// Returns a point on the ring. A positive `depth` moves it inward, or below the flat line.
    fn at(self, turn: f64, depth: f64) -> Point {
        match self {
            RingGeometry::Round { center, radius } => {
                center.polar_offset(radius - depth, 360.0 * turn)
            }
            RingGeometry::Flat { start, length } => start.offset(length * turn, depth),
        }
    }

    /// Returns the arc between two turns. If `from` is negative, the arc crosses the top of the
    /// ring.
    fn arc(self, from: f64, to: f64) -> Vec<Shape> {
        let line = |from, to| Shape::line(&[self.at(from, 0.0), self.at(to, 0.0)]);
        match self {
            RingGeometry::Round { center, radius } => {
                vec![Shape::arc(center, radius, (360.0 * from, 360.0 * to))]
            }
            RingGeometry::Flat { .. } if from < 0.0 => vec![line(1.0 + from, 1.0), line(0.0, to)],
            RingGeometry::Flat { .. } => vec![line(from, to)],
        }
    }
}

pub(super) fn inset(view: &View<'_>) -> (Item, String) {
    let frame = view.layout.inset;
    let middle = frame.width / 2.0;
    let geometry = match view.layout.room {
        Room::Wide => RingGeometry::Round { center: frame.at(middle, 184.0), radius: 124.0 },
        Room::Presenting => RingGeometry::Round { center: frame.at(middle, 150.0), radius: 102.0 },
        Room::Narrow => {
            RingGeometry::Flat { start: frame.at(12.0, 15.0), length: frame.width - 24.0 }
        }
    };
    let (mut panel, conclusion) = panel(view);
    if let RingGeometry::Round { center, radius } = geometry {
        panel = panel.shapes(clockwise_arrow(center, radius * 0.33));
        if view.shot.has_cue(TRACE_KEY) && view.store.settings.hashes == Hashes::Story {
            let end =
                |turn, hash| Shape::centered_label(geometry.at(turn, -20.0), hash, MIN_FONT_SIZE);
            panel = panel
                .shapes([end(0.99, "99"), end(0.015, "0")].map(|it| it.fill(Color::MutedText)));
        }
    }
    let hashing = &view.store.hashing;
    let parts =
        [arcs(view, hashing, geometry), points(view, hashing, geometry), carts(view, geometry)]
            .concat();
    (panel.children(parts.into_iter().map(Item::into_backdrop)), conclusion)
}

fn panel(view: &View<'_>) -> (Item, String) {
    let View { store, map, layout, .. } = view;
    let (hashing, key) = (&store.hashing, example_cart(view));
    let is_random = store.settings.hashes == Hashes::Random;
    let ring = if is_random { "Random hashes" } else { "The hash ring" };
    let title = match (map.joined(), map.left()) {
        (Some(node), _) => format!("{ring}, with {}", name(node)),
        (_, Some(node)) => format!("{ring}, without {}", name(node)),
        _ => ring.to_string(),
    };
    let (conclusion, ink) = conclusion(view);
    if layout.is_narrow() {
        let text = match (is_random, map.version) {
            (true, _) => format!("Random hashes: {conclusion}"),
            (false, 1) => format!("Ring unrolled clockwise: {conclusion}"),
            (false, _) => conclusion,
        };
        return view.panel(&title, text, ink);
    }
    let (panel, conclusion) = view.panel(&title, conclusion, ink);
    let owner = letter(hashing.owner(map.nodes, key));
    let text = match hashing.transfer(*map, key) {
        Some((from, _)) => format!("Cart {key} goes from {} to {owner}", letter(from)),
        None => format!("The next point after cart {key} is {owner}"),
    };
    let frame = layout.inset;
    let line = |rise: f64, text: &str| {
        let center = frame.at(frame.width / 2.0, frame.height * 0.865 - rise);
        fitting_label(center, &[text], frame.width, Color::MutedText)
    };
    let note = is_random.then(|| line(18.0, "Cart numbers are IDs, not hashes"));
    (panel.shape(line(0.0, &text)).shapes(note), conclusion)
}

/// Returns the cart that the inset uses as its example of finding an owner.
fn example_cart(view: &View<'_>) -> Key {
    view.highlighted_cart().unwrap_or(view.ana_cart)
}

fn conclusion(view: &View<'_>) -> (String, Color) {
    let View { store, map, layout, .. } = view;
    if map.version > 1 {
        let (moving, all) = moving_carts(store, view.shot.world, *map);
        let verb = if moving == 1 { "moves" } else { "move" };
        (format!("{moving} of {all} {verb}"), map.joined().map_or(Color::Ink, color))
    } else if layout.is_narrow() || view.shot.has_cue(TRACE_KEY) {
        let key = example_cart(view);
        (format!("{} owns cart {key}", name(store.hashing.owner(map.nodes, key))), Color::Ink)
    } else {
        (format!("{} for each node", pluralize(store.settings.vnodes, "point")), Color::Ink)
    }
}

/// Returns the carts that the ring shows. If there are more than `CARTS_MAX`, it shows only the
/// example cart (see `example_cart`).
fn shown_carts(view: &View<'_>) -> Vec<Key> {
    let (carts, key) = (&view.store.hashing.carts, example_cart(view));
    let mut keys = if carts.len() <= CARTS_MAX { carts.clone() } else { Vec::new() };
    keys.extend((!keys.contains(&key)).then_some(key));
    keys
}

/// Returns the arrow in the middle of the ring. It shows that a cart's owner is found by going
/// clockwise.
fn clockwise_arrow(center: Point, radius: f64) -> [Shape; 4] {
    let head = Shape::path(center.polar_offset(radius, 70.0), "M-3-6L8 0-3 6z").rotated(70.0);
    [
        Shape::arc(center, radius, (-70.0, 70.0)).stroke(Color::ThinLine, 2.0),
        head.flat_fill(Color::ThinLine),
        Shape::centered_label(center.offset(0.0, -8.0), "next", MIN_FONT_SIZE)
            .fill(Color::MutedText),
        Shape::centered_label(center.offset(0.0, 9.0), "clockwise", MIN_FONT_SIZE)
            .fill(Color::MutedText),
    ]
}

/// Returns the arc before each point, in its owner's color. Arcs with a new owner are thick.
pub(super) fn arcs(view: &View<'_>, hashing: &Hashing, geometry: RingGeometry) -> Vec<Item> {
    let (map, frame) = (view.map, view.layout.inset);
    let mut ends: Vec<u64> = hashing.points(map.involved()).iter().map(|it| it.0).collect();
    if ends.len() > ARCS_MAX {
        ends = (1..=ARCS_MAX as u64).map(|n| n * u64::from(u32::MAX) / ARCS_MAX as u64).collect();
    }
    let mut from = ends.last().map_or(0.0, |end| hashing.ring_position(*end) - 1.0);
    let mut arcs = Vec::new();
    for (index, &end) in ends.iter().enumerate() {
        let [old_owner, new_owner] =
            [map.previous, map.nodes].map(|nodes| hashing.successor(nodes, end).1);
        let width = if old_owner == new_owner { 4.0 } else { 10.0 };
        let to = hashing.ring_position(end);
        let shapes =
            geometry.arc(from, to).into_iter().map(|it| it.stroke(color(new_owner), width));
        let key = format!("arc-{}-{index}", map.version);
        arcs.push(Item { opacity: 0.5 + width / 20.0, ..Item::new(key, frame).shapes(shapes) });
        from = to;
    }
    if view.shot.has_cue(TRACE_KEY) {
        let hash = hashing.hash(view.ana_cart);
        let (end, owner) = hashing.successor(map.nodes, hash);
        let start = hashing.ring_position(hash) - if end < hash { 1.0 } else { 0.0 };
        let highlight = geometry.arc(start, hashing.ring_position(end)).into_iter();
        arcs.push(
            Item::new("way", frame).shapes(highlight.map(|it| it.stroke(color(owner), 10.0))),
        );
    }
    arcs
}

/// Returns the nodes' points. If there are too many to tell apart, it returns only those that
/// decide the owner of a cart on display.
pub(super) fn points(view: &View<'_>, hashing: &Hashing, geometry: RingGeometry) -> Vec<Item> {
    let next = |key: Key| hashing.successor(view.map.nodes, hashing.hash(key));
    let mut points = hashing.points(view.map.nodes);
    if points.len() > POINTS_MAX {
        let deciding: Vec<_> = shown_carts(view).into_iter().map(next).collect();
        points.retain(|point| deciding.contains(point));
    }
    // The inset's caption names the point that owns the example cart. Put that point first, so that
    // it is labeled with its node's letter even if other points crowd it.
    let named = next(example_cart(view));
    sort_by_key(&mut points, |point| *point != named);
    let place = |hash: u64| geometry.at(hashing.ring_position(hash), 0.0);
    let mut lettered: Vec<(u64, NodeId)> = Vec::new();
    for point in &points {
        if lettered.iter().all(|it| place(it.0).distance(place(point.0)) >= LETTER_SPACING) {
            lettered.push(*point);
        }
    }
    let largest = if view.layout.room == Room::Wide { 11.0 } else { 9.0 };
    let item = |point: &(u64, NodeId)| {
        let (hash, node) = *point;
        let (center, color) = (place(hash), color(node));
        let others = lettered.iter().filter(|it| *it != point);
        let nearest = others.map(|it| place(it.0).distance(center)).fold(f64::INFINITY, f64::min);
        let bounds = Rect::around(center, 2.0 * largest, 2.0 * largest);
        let item = Item::new(format!("point-{}-{hash}", node.0), bounds);
        // A point that is too close to a letter is a dot, unless the letter's circle would hide it.
        if !lettered.contains(point) {
            let dot = Shape::circle(center, 3.0).flat_fill(color);
            return (nearest >= largest + 3.0).then(|| item.shape(dot));
        }
        let is_new = view.map.joined() == Some(node);
        let (fill, ink) = if is_new { (color, Color::TextOnFill) } else { (color.tint(), color) };
        Some(item.shapes([
            Shape::circle(center, (nearest / 2.0 - 0.75).min(largest)).tinted(color).fill(fill),
            Shape::centered_label(center, letter(node), MIN_FONT_SIZE).fill(ink),
        ]))
    };
    points.iter().filter_map(item).collect()
}

/// Returns the carts, each tied to its place on the ring by a thin line.
fn carts(view: &View<'_>, geometry: RingGeometry) -> Vec<Item> {
    let hashing = &view.store.hashing;
    let mut keys = shown_carts(view);
    sort_by_key(&mut keys, |key| hashing.hash(*key));
    let turns: Vec<f64> =
        keys.iter().map(|key| hashing.ring_position(hashing.hash(*key))).collect();
    let (size, depth) = match view.layout.room {
        Room::Wide => (Size::Full, 36.0),
        Room::Presenting | Room::Narrow => (Size::Tag, 27.0),
    };
    let mut items = Vec::new();
    for ((key, turn), position) in keys.into_iter().zip(&turns).zip(spread(&turns, 0.07)) {
        let color = color(hashing.owner(view.map.nodes, key));
        let is_filled =
            view.highlighted_cart() == Some(key) || hashing.transfer(view.map, key).is_some();
        let style = if is_filled { Style::Filled } else { Style::Plain };
        let center = geometry.at(position, depth);
        let mut item = Cart { key, color, style }.item(center, size);
        item.shapes.insert(0, Shape::line(&[geometry.at(*turn, 5.0), center]).stroke(color, 1.0));
        items.push(item);
    }
    items
}

/// Spreads out `turns`, which must be ascending, until neighbors are at least `gap` apart. The last
/// and the first count as neighbors too.
fn spread(turns: &[f64], gap: f64) -> Vec<f64> {
    let mut positions = turns.to_vec();
    let mut limit = gap / 2.0;
    for position in &mut positions {
        *position = position.max(limit);
        limit = *position + gap;
    }
    limit = 1.0 - gap / 2.0;
    for position in positions.iter_mut().rev() {
        *position = position.min(limit);
        limit = *position - gap;
    }
    positions
}
