//! Draws the strip: a lane of bars for each person, the arrow between the marked pair, and the
//! verdict.

use super::axis::Axis;
use super::bar::Bar;
use super::history::{History, Operation, Pair};
use super::layout::Layout;
use super::people::Person;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::things::Mood;
use lesson::draw::{Anchor, Color, Item, Point, Rect, Room, Scene, Shape, Sign};
use lesson::run::Trace;

/// The distance between a marked bar and the ring around it.
const RING: f64 = 3.5;
const ARROWHEAD: &str = "M-6-4.5L0 0l-6 4.5";

struct Strip<'s> {
    history: &'s History,
    layout: &'s Layout,
    axis: Axis,
    event: u32,
}

pub(super) fn draw(trace: &Trace, history: &History, event: u32, layout: &Layout) -> Scene {
    let strip = Strip { history, layout, axis: Axis::new(trace, history, layout), event };
    let mut scene = Scene::new(Room::Narrow);
    for (index, person) in history.people().into_iter().enumerate() {
        scene.add(lane(layout, index, person));
    }
    scene.add(time_arrow(layout, history));
    scene.items.extend(strip.overlap());
    scene.items.extend(history.begun(event).iter().flat_map(|it| strip.bar(it)));
    scene.items.extend(history.pair(event).map(|pair| strip.mark(&pair)));
    scene.verdict_line = history.verdict(event);
    if let Some((text, color)) = scene.verdict_line.clone() {
        let at = Point::new(layout.lane(0).x, layout.axis_y() + 18.0);
        scene.add(Item::of_text("verdict", Shape::text(at, text, 14.5).bold().fill(color)));
    }
    scene.summary = history.description(event);
    scene
}

fn lane(layout: &Layout, index: usize, person: &Person) -> Item {
    let frame = layout.lane(index);
    let start = frame.at(0.0, frame.height / 2.0);
    let line = Shape::line(&[start, start.offset(frame.width, 0.0)]);
    let feet = Point::new(frame.x / 2.0 - 1.0, start.y + 7.0);
    let short = person.name.rsplit(' ').next().filter(|_| !layout.is_wide());
    let name = Shape::text(feet.offset(0.0, 13.0), short.unwrap_or(&person.name), MIN_FONT_SIZE);
    Item::new(format!("lane-{index}"), Rect::around(feet, frame.x, layout.pitch))
        .shape(line.stroke(Color::Material("--line"), 1.5))
        .shapes(person.figure(feet, Mood::Plain, layout.pitch / 92.0))
        .shape(name.anchor(Anchor::Middle).fill(Color::MutedText))
        .into_backdrop()
}

fn time_arrow(layout: &Layout, history: &History) -> Item {
    let text = if history.scale.is_some() { "time, to scale" } else { "time, not to scale" };
    let lane = layout.lane(0);
    let end = Point::new(lane.right(), layout.axis_y());
    let label = Shape::text(end.offset(0.0, 18.0), text, MIN_FONT_SIZE);
    let arrow = [Shape::line(&[end.offset(-lane.width, 0.0), end]), Shape::path(end, ARROWHEAD)];
    Item::of_text("time", label.anchor(Anchor::End).fill(Color::MutedText))
        .shapes(arrow.map(|shape| shape.stroke(Color::MutedText, 1.2)))
}

impl Strip<'_> {
    /// Returns the box of the operation's bar at the stop.
    fn frame(&self, operation: &Operation) -> Rect {
        let index = self.history.people().iter().position(|it| **it == operation.person);
        let x = self.axis.x(operation.start);
        let width = self.axis.x(operation.end.unwrap_or(u32::MAX)) - x;
        Rect { x, width, ..self.layout.lane(index.unwrap_or(0)) }
    }

    fn bar(&self, operation: &Operation) -> Vec<Item> {
        let bar = Bar::new(operation, self.event, self.layout);
        let full = self.frame(operation);
        let now = if self.event < self.history.stop { self.event } else { u32::MAX };
        let width = (self.axis.x(now) - full.x).max(bar.width()).min(full.width);
        let key = format!("bar-{}", operation.start);
        let needed = Bar::new(operation, self.history.stop, self.layout).width();
        if self.history.scale.is_some() && needed > full.width {
            return bar.short_items(key, full, self.beside(full, needed)).into();
        }
        vec![bar.item(key, Rect { width, ..full })]
    }

    /// Returns the place for the texts of a short bar: after all bars and the arrow between them,
    /// or else before the bar.
    fn beside(&self, bar: Rect, width: f64) -> Rect {
        let after = self.axis.x(u32::MAX) + 2.0 * RING;
        let fits = after + width <= self.layout.lane(0).right();
        Rect { x: if fits { after } else { bar.x - RING - width }, width, ..bar }
    }

    fn overlap(&self) -> Option<Item> {
        let (write, read) = self.history.overlapping_adds(self.event)?;
        let [write, read] = [write, read].map(|it| self.frame(it));
        let both = write.union(read);
        let band = Rect::new(read.x, both.y - 6.0, write.right() - read.x, both.height + 29.0);
        let center = Point::new(band.center().x, both.bottom() + 12.0);
        let label =
            Shape::centered_label(center, "the two adds overlap", MIN_FONT_SIZE).fill(Color::Warn);
        let shapes = [Shape::rect(band, 6.0).flat_fill(Color::Warn.tint()), label];
        Some(Item::new("overlap", band).shapes(shapes).into_backdrop())
    }

    /// Returns the arrow's start, corner and end, and its final direction in degrees. It follows
    /// the lane of the earlier operation, unless another bar is in the way.
    fn route(&self, from: Rect, to: Rect) -> ([Point; 3], f64) {
        let exit = Point::new(from.right(), from.center().y);
        let entry = Point::new(to.x - 1.0, to.center().y);
        if from.y == to.y {
            return ([exit, exit.toward(entry, 0.5).offset(-4.0, 0.0), entry], 0.0);
        }
        let down = if to.y > from.y { 1.0 } else { -1.0 };
        let way = Rect::new(exit.x + 1.0, from.y, to.center().x - exit.x, from.height).grown(-RING);
        if self.history.operations.iter().any(|it| self.frame(it).overlaps(way)) {
            let start = from.center().offset(0.0, down * from.height / 2.0);
            return ([start, Point::new(start.x, entry.y), entry], 0.0);
        }
        let end = to.center().offset(0.0, -down * (to.height / 2.0 + 1.0));
        ([exit, Point::new(end.x, exit.y), end], 90.0 * down)
    }

    fn mark(&self, pair: &Pair<'_>) -> Item {
        let color = pair.color();
        let margin = if pair.is_stale { RING } else { 1.0 };
        let frames = [pair.earlier, pair.read].map(|it| self.frame(it).grown(margin));
        let (points @ [_, corner, end], degrees) = self.route(frames[0], frames[1]);
        let mut lines = vec![Shape::line(&points), Shape::path(end, ARROWHEAD).rotated(degrees)];
        if pair.is_stale {
            lines.extend(frames.map(|frame| Shape::rect(frame, 9.0).hollow()));
        }
        let sign = if pair.is_stale { Sign::Cross } else { Sign::Check };
        Item::new("pair", Rect::around(corner, 22.0, 22.0))
            .shapes(lines.into_iter().map(|line| line.stroke(color, 2.6)))
            .shapes([
                Shape::circle(corner, 11.0).flat_fill(color),
                sign.shape(corner, Color::TextOnFill, 0.85),
            ])
    }
}
