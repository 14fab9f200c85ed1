//! Draws the inset: a face for each transaction, and an arrow from each to those that have to come
//! after it, or that it waits for. The reasons stand beside them, except on a phone.

use super::order::{Order, ends};
use super::{View, figures, reasons};
use crate::checks::dependencies::{Dependency, Reason};
use crate::engine::message::TxId;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::things::{self, Mood};
use lesson::draw::{Color, Dash, Item, Point, Rect, Shape, Sign, Track};

pub(super) fn item(view: &View<'_>, order: &Order) -> Item {
    let frame = view.layout.inset;
    let border = if order.color == Color::Bad { Color::Bad } else { Color::ThinLine };
    let key = format!("verdict: {}", order.verdict);
    if view.layout.is_narrow() {
        let center = frame.at(frame.width / 2.0, frame.height - 11.0);
        let verdict =
            Shape::centered_label(center, order.anomaly.unwrap_or(&order.verdict), MIN_FONT_SIZE);
        let ring = Ring::new(order, frame.sub_rect(8.0, 2.0, frame.width - 16.0, 37.0));
        let inset = Item::new("order", frame).shape(Shape::rect(frame, 8.0).stroke(border, 1.5));
        return inset.children(ring.items()).child(Item::of_text(key, verdict.fill(order.color)));
    }
    let sign = match order.color {
        Color::Answer => Some(Sign::Check),
        Color::Bad | Color::Warn => Some(Sign::Alert),
        _ => None,
    };
    let chip_width = things::chip_width(&order.verdict, sign);
    let center = frame.at(frame.width - 8.0 - chip_width / 2.0, 20.0);
    let titles = [&order.title, order.anomaly.unwrap_or(&order.title)];
    let title = text::first_fitting(&titles, MIN_FONT_SIZE, frame.width - chip_width - 24.0);
    let chip = things::chip(&key, center, &order.verdict, order.color, sign);
    let mut inset = things::titled_panel("order", frame, title, border).child(chip);
    let mut body = frame.sub_rect(6.0, 35.0, frame.width - 10.0, frame.height - 41.0);
    if order.arrows.len() <= reasons::ARROWS_MAX {
        let area = body.sub_rect(body.width - reasons::WIDTH, 0.0, reasons::WIDTH, body.height);
        inset.children.extend(reasons::items(order, view.history, area));
        body.width -= reasons::WIDTH + 6.0;
    }
    inset.children(Ring::new(order, body).items())
}

/// The faces of an order on an ellipse.
struct Ring<'o> {
    order: &'o Order,
    area: Rect,
    /// The scale of a face.
    scale: f64,
}

impl Ring<'_> {
    fn new(order: &Order, area: Rect) -> Ring<'_> {
        let largest = match order.members.len() {
            2 => 1.35,
            3 => 1.05,
            4 => 0.8,
            _ => 0.55,
        };
        let share = (area.width / 188.0).min(area.height / 72.0).min(1.0);
        Ring { order, area, scale: largest * share }
    }

    fn items(&self) -> Vec<Item> {
        let arrows = self.order.arrows.iter().map(|arrow| self.arrow(arrow));
        arrows.chain(self.order.members.iter().map(|tx| self.face(*tx))).collect()
    }

    fn index(&self, tx: TxId) -> usize {
        self.order.members.iter().position(|member| *member == tx).unwrap_or(0)
    }

    fn place(&self, tx: TxId) -> Point {
        const TRIANGLE: [Point; 3] =
            [Point::new(-1.0, 0.75), Point::new(0.0, -1.0), Point::new(1.0, 0.75)];
        let index = self.index(tx);
        let unit = match self.order.members.len() {
            3 => TRIANGLE[index],
            count => {
                Point::default().polar_offset(1.0, 270.0 + 360.0 * index as f64 / count as f64)
            }
        };
        let inner = self.area.grown(-18.0 * self.scale);
        let height = inner.height.min(inner.width);
        inner.center().offset(unit.x * inner.width / 2.0, unit.y * height / 2.0)
    }

    fn face(&self, tx: TxId) -> Item {
        let center = self.place(tx);
        let mood = if self.order.color == Color::Bad { Mood::Sad } else { Mood::Plain };
        let key = format!("face-{}-{tx}", self.index(tx));
        let face = figures::face(&key, center, self.scale, tx.clerk, mood);
        let corner = center.offset(10.0 * self.scale, 10.0 * self.scale);
        let cross = Item::new("undone", face.bounds).shapes([
            Shape::circle(corner, 7.5 * self.scale).tinted(Color::Bad),
            Sign::Cross.shape(corner, Color::Bad, 0.6 * self.scale),
        ]);
        face.children(self.order.undone.contains(&tx).then_some(cross))
    }

    /// Returns a curve between two faces that bends to its left, so opposite arrows stay apart.
    fn curve(&self, from: Point, to: Point) -> Track {
        let length = from.distance(to);
        let point = |ahead: f64, left: f64| {
            let share = left * self.scale / length;
            from.toward(to, ahead / length).offset((to.y - from.y) * share, (from.x - to.x) * share)
        };
        let gap = 17.0 * self.scale;
        let is_pair = self.order.members.len() == 2;
        let bend = if is_pair { 25.0 } else { 10.0 };
        let aside = if is_pair { 8.0 } else { 5.0 };
        let end = point(length - gap, aside);
        Track::from(point(gap, aside)).curve_to(
            point(0.4 * length, bend),
            point(0.6 * length, bend),
            end,
        )
    }

    fn arrow(&self, arrow: &Dependency) -> Item {
        let [from, to] = ends(arrow);
        let curve = self.curve(self.place(from), self.place(to));
        let along = curve.direction(1.0);
        let corner = |ahead: f64, aside: f64| {
            curve
                .at(1.0)
                .offset(along.x * ahead - along.y * aside, along.y * ahead + along.x * aside)
        };
        let tip = Shape::polygon(&[corner(3.0, 0.0), corner(-8.0, 5.5), corner(-8.0, -5.5)]);
        let has_no_effect = self.order.undone.contains(&from) || self.order.undone.contains(&to);
        let dash = if has_no_effect && arrow.reason != Reason::Locked {
            Dash::Dashed
        } else {
            Dash::Solid
        };
        let color = self.order.color;
        let key = format!("arrow-{}-{}: {arrow}", self.index(from), self.index(to));
        let line = curve.trail(0.95, color).dash(dash);
        let mut item =
            Item::new(key, self.area).shapes([line, tip.flat_fill(color)]).into_backdrop();
        if self.order.members.len() == 2 && self.scale > 0.8 && !self.order.is_past {
            item.shapes.extend(badge(arrow.reason, curve.at(0.47), color, curve.length()));
        }
        item
    }
}

/// Returns the badge in the middle of an arrow of this length.
fn badge(reason: Reason, center: Point, color: Color, length: f64) -> Vec<Shape> {
    let disc = Shape::circle(center, 12.5).stroke(color, 1.5);
    let [lid, pupil] = figures::eye(center, Color::Ink);
    match reason {
        Reason::Saw => vec![disc, lid, pupil],
        Reason::Missed => {
            vec![disc, lid, pupil, Shape::path(center, "M-7 7L7-7").stroke(Color::Bad, 2.2)]
        }
        Reason::Replaced => {
            vec![disc, Shape::path(center, "M-7 7l1-5 9-9 4 4-9 9z").fill(Color::GOLD)]
        }
        Reason::Locked if length < 80.0 => vec![disc, Sign::Wait.shape(center, color, 0.9)],
        Reason::Locked => {
            let words = text::first_fitting(&["waits for", "waits"], MIN_FONT_SIZE, length / 2.0);
            let frame = Rect::around(center, text::width(words, MIN_FONT_SIZE) + 12.0, 22.0);
            let label = Shape::centered_label(center, words, MIN_FONT_SIZE).fill(color);
            vec![Shape::rect(frame, 11.0).stroke(color, 1.5), label]
        }
    }
}
