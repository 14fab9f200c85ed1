//! Draws the inset: a face for each transaction, and an arrow from each to those that have to come
//! after it, or that wait for it. Up to two arrows get a sentence, except on a phone.

use super::figures;
use super::layout::Layout;
use super::order::{Order, WHO_FIRST};
use crate::checks::dependencies::{Dependency, Reason};
use crate::draw::text::{self, MIN_SIZE};
use crate::draw::things::{self, Mood};
use crate::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape, Sign, Track};
use crate::engine::message::TxId;
use crate::engine::protocol::{ANA, name};

/// The height of the two lines that explain an arrow.
const SENTENCE_HEIGHT: f64 = 38.0;

pub(super) fn item(order: &Order, layout: &Layout) -> Item {
    let frame = layout.inset;
    let border = if order.color == Color::Bad { Color::Bad } else { Color::Edge };
    let key = format!("verdict: {}", order.verdict);
    if layout.is_narrow() {
        let center = frame.at(frame.width / 2.0, frame.height - 14.0);
        let verdict = Shape::label(center, &order.verdict, MIN_SIZE).fill(order.color);
        let ring = Ring::new(order, frame.part(6.0, 4.0, frame.width - 12.0, 72.0));
        let inset = things::inset("order", frame, "", border);
        return inset.children(ring.items()).child(Item::of_text(key, verdict));
    }
    let sign = match order.color {
        Color::Answer => Some(Sign::Check),
        Color::Bad | Color::Warn => Some(Sign::Alert),
        _ => None,
    };
    let center = frame.at(frame.width / 2.0, frame.height - 23.0);
    let mut inset = things::inset("order", frame, order.title, border).child(things::chip(
        &key,
        center,
        &order.verdict,
        order.color,
        sign,
    ));
    let mut body = frame.part(8.0, 34.0, frame.width - 16.0, frame.height - 76.0);
    if order.arrows.len() <= 2 {
        inset.children.extend(sentences(order, body));
        body = body.part(0.0, SENTENCE_HEIGHT, body.width, body.height - 2.0 * SENTENCE_HEIGHT);
    }
    inset.children(Ring::new(order, body).items())
}

/// An arrow from the left bends upward, so its sentence stands at the top.
fn sentences(order: &Order, body: Rect) -> Vec<Item> {
    let top = Rect { height: SENTENCE_HEIGHT, ..body };
    let bottom = Rect { y: body.bottom() - SENTENCE_HEIGHT, ..top };
    if order.arrows.is_empty() {
        let hint = ["An arrow will show who", "has to go first, and why."];
        return vec![two_lines(hint.map(String::from), top, Color::Soft)];
    }
    let starts_left = order.arrows.first().is_some_and(|it| it.first == order.members[0]);
    let frames = if starts_left { [top, bottom] } else { [bottom, top] };
    order.arrows.iter().zip(frames).map(|(arrow, frame)| sentence(order, arrow, frame)).collect()
}

/// Returns the reason for `arrow`, worded to follow the inset's title.
fn sentence(order: &Order, arrow: &Dependency, frame: Rect) -> Item {
    let Dependency { first, then, row, reason } = *arrow;
    // Among three, one arrow does not decide who is first.
    let names_first = order.title == WHO_FIRST && order.members.len() == 2;
    let claim = |who: &str, verb| {
        if !names_first {
            return format!("{who} {verb}");
        }
        let wordings =
            ["goes first", "first"].map(|words| format!("{first} {words}: {who} {verb}"));
        text::first_fitting(&wordings, MIN_SIZE, frame.width).to_string()
    };
    let write_of = |writer| format!("{writer}'s write to {row}");
    let pronoun = if first.clerk == ANA { "she" } else { "he" };
    let lines = match reason {
        Reason::Replaced => [claim(name(then.clerk), "replaced"), write_of(first)],
        Reason::Saw => [claim(name(then.clerk), "saw"), write_of(first)],
        Reason::Missed if names_first => [claim(pronoun, "missed"), write_of(then)],
        Reason::Missed => [format!("{first} missed"), write_of(then)],
        Reason::Locked => [format!("{then} needs {first}'s"), format!("lock on {row}")],
    };
    two_lines(lines, frame, Color::Ink)
}

fn two_lines(lines: [String; 2], frame: Rect, color: Color) -> Item {
    let line = |(words, y)| {
        Shape::text(frame.at(frame.width / 2.0, y), words, MIN_SIZE)
            .anchor(Anchor::Middle)
            .fill(color)
    };
    Item::new(lines.join(" "), frame).shapes(lines.into_iter().zip([14.0, 32.0]).map(line))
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
            2 => 1.4,
            3 | 4 => 1.1,
            _ => 0.7,
        };
        Ring { order, area, scale: largest * area.width / 188.0 }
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
            count => Point::default().polar(1.0, 270.0 + 360.0 * index as f64 / count as f64),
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
        let bend = if self.order.members.len() == 2 { 25.0 } else { 14.0 };
        let end = point(length - gap, 8.0);
        Track::from(point(gap, 8.0)).curve_to(
            point(0.4 * length, bend),
            point(0.6 * length, bend),
            end,
        )
    }

    fn arrow(&self, arrow: &Dependency) -> Item {
        let Dependency { first: from, then: to, .. } = *arrow;
        let curve = self.curve(self.place(from), self.place(to));
        let along = curve.direction(1.0);
        let corner = |ahead: f64, aside: f64| {
            curve
                .at(1.0)
                .offset(along.x * ahead - along.y * aside, along.y * ahead + along.x * aside)
        };
        let tip = Shape::polygon(&[corner(3.0, 0.0), corner(-8.0, 5.5), corner(-8.0, -5.5)]);
        let is_void = self.order.undone.contains(&from) || self.order.undone.contains(&to);
        let dash = if is_void { Dash::Dashed } else { Dash::Solid };
        let color = self.order.color;
        let key = format!("arrow-{}-{}: {arrow}", self.index(from), self.index(to));
        let line = curve.trail(0.95, color).dash(dash);
        let mut item = Item::new(key, self.area).shapes([line, tip.solid(color)]).backdrop();
        if curve.length() > 50.0 && self.scale > 0.8 {
            let middle = curve.at(0.47);
            item.shapes.push(Shape::circle(middle, 12.5).stroke(color, 1.5));
            item.shapes.extend(icon(arrow.reason, middle));
        }
        item
    }
}

fn icon(reason: Reason, center: Point) -> Vec<Shape> {
    let [lid, pupil] = figures::eye(center, Color::Ink);
    match reason {
        Reason::Saw => vec![lid, pupil],
        Reason::Missed => {
            vec![lid, pupil, Shape::path(center, "M-7 7L7-7").stroke(Color::Bad, 2.2)]
        }
        Reason::Replaced => vec![Shape::path(center, "M-7 7l1-5 9-9 4 4-9 9z").fill(Color::GOLD)],
        Reason::Locked => things::padlock("lock", center, 0.8).shapes,
    }
}
