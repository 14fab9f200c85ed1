//! Draws the message arrows of the space-time diagram, with their draggable heads, the drag
//! preview, and the labels "held" and "×2". For "Check a snapshot", it marks the messages that make
//! the snapshot inconsistent. `routes.rs` computes each arrow's path.
//!
//! An arrow is solid up to the playhead (the current playback position), and faint after it.

use super::layout::Plot;
use super::routes::{self, clip, route};
use crate::labels;
use crate::shapes::{Anchor, DragHandle, Group, Point, Shape, Target};
use crate::svg::path::PathData;
use crate::symbols;
use lesson::run::trace::{Message, MessageOutcome, MessageRole};
use sim::time::Time;

/// Distance from an arrowhead's tip to the center of its target event.
const HEAD_STOP: f64 = 5.0;
const HEAD_LENGTH: f64 = 8.0;
const HEAD_WIDTH: f64 = 3.6;
/// Hit radius of an arrowhead.
const HIT_RADIUS: f64 = 9.0;

/// An arrow's level of detail.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum ArrowDetail {
    /// A line with an accessible label, a wide invisible hit area and a separate, draggable
    /// arrowhead.
    Full,
    /// A single path for the line and its arrowhead.
    Plain,
}

/// Whether the story has revealed the arrival or loss of `message`. If the message is still in
/// flight at the end of the run, the whole run must be revealed.
pub fn is_end_revealed(plot: &Plot<'_>, message: &Message) -> bool {
    match message.outcome {
        MessageOutcome::Arrived(event) | MessageOutcome::Lost(event, _) => {
            event <= plot.last_revealed
        }
        MessageOutcome::InFlight(_) => plot.is_fully_revealed(),
    }
}

/// Draws the arrow of message `id`, or returns `None` if it is outside the window.
pub fn arrow(plot: &Plot<'_>, id: u32, detail: ArrowDetail) -> Option<Group> {
    let message = &plot.trace.messages[id as usize];
    let route = route(plot, message);
    let sent = message.send_event <= plot.last_past_event;
    let ended = match message.outcome {
        MessageOutcome::Arrived(event) | MessageOutcome::Lost(event, _) => {
            event <= plot.last_past_event
        }
        MessageOutcome::InFlight(_) => false,
    };
    // The x-coordinate at which the arrow turns faint. Event order decides this, not time: an event
    // can have the same time as the playhead and still be in the future.
    let faint_from_x = match (sent, ended) {
        (false, _) => f64::NEG_INFINITY,
        (true, false) => plot.now_x,
        (true, true) => f64::INFINITY,
    };
    let is_revealed = is_end_revealed(plot, message);
    let mut pen = Pen::new(plot, faint_from_x, detail);
    if !is_revealed {
        pen.until = plot.revealed_x;
    }
    for path in &route.paths {
        pen.line(path, "arrow");
    }
    if let Some(wait) = &route.wait_segment {
        pen.line(wait, "arrow wait");
    }
    if let (MessageOutcome::Arrived(_), Some(last), true) =
        (message.outcome, route.paths.last(), is_revealed)
    {
        pen.head(last, message.role, Some(id));
    }
    if let (MessageOutcome::Lost(event, _), Some(last), true) =
        (message.outcome, route.paths.last(), is_revealed)
    {
        // If the loss is an event of its own, that event draws the cross. Draw a cross here only
        // for a message that the user dropped.
        let is_dropped_by_user = plot.trace.record(event).message != Some(id);
        if is_dropped_by_user {
            pen.cross(last);
        }
    }
    let mut shapes = pen.shapes;
    if shapes.is_empty() {
        return None;
    }
    if detail == ArrowDetail::Full {
        shapes.insert(0, Shape::path(pen.hit_path, "hit"));
    }
    if plot.highlight_state.is_orphan(id) {
        shapes.extend(route.paths.last().and_then(|path| orphan_mark(plot, path)));
    }
    let target = Target::Message(id);
    Some(Group {
        class: class(plot, id, message).into(),
        target: Some(target),
        label: (detail == ArrowDetail::Full).then(|| {
            if is_revealed {
                labels::message_label(plot.trace, message)
            } else {
                let now = plot.trace.record(plot.last_revealed).time;
                labels::message_label_so_far(plot.trace, message, now, false)
            }
        }),
        shapes,
        ..Group::default()
    })
}

fn class(plot: &Plot<'_>, id: u32, message: &Message) -> String {
    let mut class = format!("letter {}", labels::role_class(message.role));
    if matches!(message.outcome, MessageOutcome::Lost(..)) && is_end_revealed(plot, message) {
        class.push_str(" lost");
    }
    if message.held_at.is_some() {
        class.push_str(" held");
    } else if message.outcome == MessageOutcome::InFlight(None) && plot.is_fully_revealed() {
        class.push_str(" waiting");
    }
    if message.copy_of.is_some() {
        class.push_str(" copy");
    }
    if message.is_routine {
        class.push_str(" routine");
    }
    if plot.options.dragged_arrival.is_some_and(|(dragged, _)| dragged == id) {
        class.push_str(" leaving");
    }
    plot.highlight_state.push_message_classes(&mut class, id, message);
    let relation = plot.message_relation(message);
    plot.push_state_classes(&mut class, Target::Message(id), message.send_event, relation);
    class
}

/// Draws a crossed ring on an orphan message, which is received inside the cut but sent outside it.
fn orphan_mark(plot: &Plot<'_>, path: &[Point]) -> Option<Shape> {
    let shown = clip(path, plot.scale.left, plot.scale.right);
    let at = shown.first()?.toward(*shown.last()?, 0.5);
    let ring = Shape::Circle { at: Point::default(), r: 6.0, class: "orphan-ring".into() };
    Some(Shape::Group(Group {
        at,
        class: "orphan-mark".into(),
        label: Some("arrives before it is sent, says the cut".into()),
        shapes: vec![ring, symbols::cross(Point::default(), 3.2, "cross")],
        ..Group::default()
    }))
}

/// Draws the preview of message `id` arriving at `time`, while its arrowhead is dragged.
pub fn drag_preview(plot: &Plot<'_>, id: u32, time: Time) -> Option<Group> {
    let message = plot.trace.messages.get(id as usize)?;
    let time = time.max(message.sent_at);
    let scale = &plot.scale;
    let start = Point::new(routes::x_extent(plot, message).0, plot.lane_y(message.name.from));
    let x = scale.x_time(plot.trace, time).max(start.x);
    let end = Point::new(x, plot.lane_y(message.name.to));
    let path = if message.name.from == message.name.to {
        routes::arc(plot, start, end, routes::Extent::Whole)
    } else {
        vec![start, end]
    };
    let mut pen = Pen::new(plot, f64::INFINITY, ArrowDetail::Full);
    pen.line(&path, "arrow");
    pen.head(&path, message.role, None);
    let mut shapes = pen.shapes;
    let text = labels::rounded(time).to_string();
    let width = labels::text_width(&text, labels::FONT_SIZE_MIN, labels::Face::Mono);
    // Put the time label on the side of the receiver's lane that faces away from the sender, so
    // that the arrow does not cross it.
    let offset_y = if start.y > end.y { -8.0 } else { 16.0 };
    let middle = end.x.min(scale.right - width / 2.0).max(scale.left + width / 2.0);
    let at = Point::new(middle, end.y + offset_y);
    shapes.push(Shape::text(at, Anchor::Middle, text, "dragged-time"));
    Some(Group {
        class: format!("letter dragged {}", labels::role_class(message.role)).into(),
        label: Some(format!("{} would arrive at {time}", plot.trace.message_title(message))),
        shapes,
        ..Group::default()
    })
}

/// Returns the position, shape and width of the note beside an arrow: "held" or "×2".
pub fn note(plot: &Plot<'_>, message: &Message) -> Option<(Point, Shape, f64)> {
    let route = route(plot, message);
    let (at, text, class) =
        if let (Some(_), Some([from, to])) = (message.held_at, route.wait_segment) {
            let shown = |x: f64| x.clamp(plot.scale.left, plot.scale.right);
            let x = (shown(from.x) + shown(to.x)) / 2.0;
            (Point::new(x, from.y - 5.0), "held", "held-label")
        } else if message.copy_of.is_some() {
            let path = route.paths.last()?;
            let at = path.first()?.toward(*path.last()?, 0.72);
            (Point::new(at.x, at.y - 5.0), "×2", "copy-label")
        } else {
            return None;
        };
    let width = labels::text_width(text, labels::FONT_SIZE_MIN, labels::Face::Mono);
    let fits = plot.scale.contains(at.x - width) && at.x + width <= plot.revealed_x;
    fits.then(|| (at, Shape::text(at, Anchor::Middle, text, class), width))
}

/// Draws the parts of an arrow, clipped to the visible window.
struct Pen<'p> {
    plot: &'p Plot<'p>,
    faint_from_x: f64,
    /// The x-coordinate at which the arrow is clipped on the right.
    until: f64,
    detail: ArrowDetail,
    shapes: Vec<Shape>,
    hit_path: String,
}

impl<'p> Pen<'p> {
    fn new(plot: &'p Plot<'p>, faint_from_x: f64, detail: ArrowDetail) -> Pen<'p> {
        let until = plot.scale.right;
        Pen { plot, faint_from_x, until, detail, shapes: Vec::new(), hit_path: String::new() }
    }

    /// Whether the whole arrow is in the past.
    fn has_ended(&self) -> bool {
        self.faint_from_x == f64::INFINITY
    }

    fn line(&mut self, points: &[Point], class: &'static str) {
        let (left, right) = (self.plot.scale.left, self.until);
        let before = clip(points, left, right.min(self.faint_from_x));
        let after = clip(points, left.max(self.faint_from_x), right);
        let later = match class {
            "arrow wait" => "arrow wait future",
            _ => "arrow future",
        };
        // A vertical line exactly at the playhead ends up in both `before` and `after`. Draw it
        // only once, as part of the past.
        let after = if before == after { Vec::new() } else { after };
        for (points, class) in [(after, later), (before, class)] {
            if points.len() > 1 {
                let d: String = PathData::through(&points).into();
                if self.detail == ArrowDetail::Full {
                    self.hit_path.push_str(&d);
                }
                self.shapes.push(Shape::path(d, class));
            }
        }
    }

    /// Returns the line to which the arrowhead is appended: the arrow's faint future part if there
    /// is one, or else the last shape drawn.
    fn last_line(&mut self) -> Option<&mut Shape> {
        let future = self.shapes.iter().position(
            |shape| matches!(shape, Shape::Path { class, .. } if class == "arrow future"),
        );
        let at = future.unwrap_or(self.shapes.len().wrapping_sub(1));
        self.shapes.get_mut(at)
    }

    fn cross(&mut self, path: &[Point]) {
        if let Some(end) = path.last().filter(|end| self.plot.scale.contains(end.x)) {
            let class = if self.has_ended() { "cross" } else { "cross future" };
            self.shapes.push(symbols::cross(*end, 4.0, class));
        }
    }

    /// Draws an arrowhead. With a message `id`, it is draggable.
    fn head(&mut self, path: &[Point], role: MessageRole, id: Option<u32>) {
        let [.., before, tip] = path else { return };
        if !self.plot.scale.contains(tip.x) {
            return;
        }
        let length = before.distance(*tip);
        let (dx, dy) = if length > 0.01 {
            ((tip.x - before.x) / length, (tip.y - before.y) / length)
        } else {
            (1.0, 0.0)
        };
        let along = |back: f64, aside: f64| {
            let x = tip.x - dx * back - dy * aside;
            Point::new(x, tip.y - dy * back + dx * aside)
        };
        let back = HEAD_STOP + HEAD_LENGTH;
        let corners = [along(back, HEAD_WIDTH), along(HEAD_STOP, 0.0), along(back, -HEAD_WIDTH)];
        let mut d: String = PathData::through(&corners).into();
        if let (ArrowDetail::Plain, Some(Shape::Path { d: line, .. })) =
            (self.detail, self.last_line())
        {
            line.push_str(&d);
            return;
        }
        if role != MessageRole::Answer {
            d.push('Z');
        }
        let head = Shape::path(d, if self.has_ended() { "head" } else { "head future" });
        let Some(id) = id else {
            self.shapes.push(head);
            return;
        };
        let middle = along(HEAD_STOP + HEAD_LENGTH / 2.0, 0.0);
        let hit_area = Shape::Circle { at: middle, r: HIT_RADIUS, class: "catch".into() };
        self.shapes.push(Shape::Group(Group {
            class: "grip".into(),
            target: Some(Target::Message(id)),
            drag_handle: Some(DragHandle::Arrowhead(id)),
            shapes: vec![hit_area, head],
            ..Group::default()
        }));
    }
}
