//! Draws the shapes that several parts of the scene share: an order's slip, the skull of a poison
//! message, and figures of any size.

use super::{customer_color, packer_color};
use crate::engine::message::{Order, PackerId};
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting};
use lesson::draw::things::{self, Mood, Outfit};
use lesson::draw::{Color, Geometry, Item, Point, Rect, Shape, Sign};

const HELMET: &str = "M-16-42c0-17 32-17 32 0h3v3h-38v-3z";
const SKULL: &str = "M-5 9V5a9 8 0 1 1 10 0v4h-2.4V6H1.2v3h-2.4V6h-1.4v3z\
                     M-6.4-1.5a2.6 2.6 0 0 0 5.2 0a2.6 2.6 0 0 0-5.2 0\
                     M1.2-1.5a2.6 2.6 0 0 0 5.2 0a2.6 2.6 0 0 0-5.2 0";

/// The state of the order on a slip.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum Stamp {
    Open,
    Committed,
    /// Committed, although it will never ship.
    Lost,
}

pub(crate) fn skull(center: Point, color: Color, scale: f64) -> Shape {
    Shape::path(center, SKULL).flat_fill(color).scaled(scale)
}

/// Returns a person without a name, 56 units high at scale 1.
pub(crate) fn figure(feet: Point, color: Color, mood: Mood, scale: f64) -> Vec<Shape> {
    let resize = |mut shape: Shape| {
        if let Geometry::Rect(head, radius) = shape.geometry {
            let center = feet.toward(head.center(), scale);
            shape.geometry = Shape::circle(center, radius * scale).geometry;
        }
        shape.stroke_width *= scale;
        shape.scaled(scale)
    };
    let shapes = things::person("", feet, "", (color, Outfit::Casual), mood).shapes;
    shapes.into_iter().filter(|shape| shape.as_text().is_none()).map(resize).collect()
}

pub(crate) fn worker(feet: Point, packer: PackerId, mood: Mood, scale: f64) -> Vec<Shape> {
    let mut shapes = figure(feet, packer_color(packer), mood, scale);
    let helmet = Shape::path(feet, HELMET).fill(Color::GOLD).stroke(Color::Ink, 1.5 * scale);
    shapes.push(helmet.scaled(scale));
    shapes
}

/// Returns an order's name, or only its number if the name is wider than `width`.
pub(crate) fn name(order: Order, center: Point, width: f64) -> Shape {
    let wordings = [order.to_string(), format!("#{}", order.nth)];
    Shape::centered_label(center, first_fitting(&wordings, MIN_FONT_SIZE, width), MIN_FONT_SIZE)
}

/// Draws an order as a slip of paper. A low slip has only the name, and any skull on its corner.
pub(crate) fn slip(order: Order, stamp: Stamp, frame: Rect) -> Item {
    let (paper, ink) = paper(order, stamp, frame);
    let item = Item::new(format!("order-{}", order.number), frame).shape(paper);
    let name = name(order, frame.at(frame.width / 2.0, frame.height - 10.5), frame.width);
    let item = item.shape(name.fill(ink));
    if frame.height >= 36.0 {
        let area = frame.sub_rect(0.0, 3.0, frame.width, frame.height - 22.0);
        return item.child(emblem(order, stamp, area, ink));
    }
    if !order.is_poison {
        return item;
    }
    let corner = frame.at(9.0, frame.height - 25.0);
    item.shapes([
        Shape::circle(corner, 9.0).flat_fill(Color::Bad),
        skull(corner, Color::TextOnFill, 0.7),
    ])
}

/// Draws a slip without its name, 24 × 30 units.
pub(crate) fn small_slip(order: Order, stamp: Stamp, center: Point) -> Item {
    let frame = Rect::around(center, 24.0, 30.0);
    let (paper, ink) = paper(order, stamp, frame);
    let emblem = emblem(order, stamp, frame.sub_rect(0.0, 5.0, 24.0, 22.0), ink);
    Item::new(format!("order-{}", order.number), frame).shape(paper).child(emblem)
}

/// Returns a slip's outline, and the color of what is written on it.
fn paper(order: Order, stamp: Stamp, frame: Rect) -> (Shape, Color) {
    let Rect { width, height, .. } = frame;
    let corners = [(0.0, 0.0), (width - 7.0, 0.0), (width, 7.0), (width, height), (0.0, height)];
    let sheet = Shape::polygon(&corners.map(|(x, y)| frame.at(x, y)));
    let color = customer_color(order.customer);
    match stamp {
        Stamp::Open if order.is_poison => {
            (sheet.tinted(Color::Bad).fill(Color::Bad), Color::TextOnFill)
        }
        Stamp::Open => (sheet.tinted(color), color),
        Stamp::Committed if !order.is_poison => {
            (sheet.tinted(Color::ThinLine).fill(Color::WALL), Color::MutedText)
        }
        Stamp::Committed | Stamp::Lost => (sheet.tinted(Color::Bad), Color::Bad),
    }
}

fn emblem(order: Order, stamp: Stamp, area: Rect, ink: Color) -> Item {
    let scale = (area.height / 22.0).min(1.5);
    if order.is_poison {
        Item::new("skull", area).shape(skull(area.center(), ink, scale))
    } else if stamp == Stamp::Open {
        let feet = area.at(area.width / 2.0, area.height);
        Item::new("customer", area).shapes(figure(feet, ink, Mood::Plain, area.height / 56.0))
    } else {
        Item::new("check", area).shape(Sign::Check.shape(area.center(), ink, scale * 0.8))
    }
}
