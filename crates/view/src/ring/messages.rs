//! The messages in the ring view, with their labels. A message is drawn while it is in flight, and
//! just after it arrives or is lost. The numbers of messages and labels drawn are limited.
//!
//! The drawing does not reveal the future. A message that will be lost looks like any other message
//! until the moment of the loss. Its animation simply ends at that point.

use super::RingContext;
use super::layout::{LOOP_MARGIN, NodeForm, Ring};
use crate::label_placement::{BoundingBox, Placer};
use crate::labels::{self, FONT_SIZE_MIN, Face, text_width, truncate_to_width};
use crate::shapes::{Anchor, Group, Motion, Point, Shape, Target};
use crate::svg::path::PathData;
use crate::symbols;
use lesson::run::trace::{Message, MessageOutcome};
use sim::simulation::LossReason;
use sim::sorted::{SortedMap, sort_by_key};
use sim::time::{Span, Time};

/// Maximum number of in-flight messages drawn at once.
const MESSAGES_MAX: usize = 400;
/// With more messages than this, none gets a label, because the labels would hide the movement.
const LABELS_MAX: usize = 24;
const LABEL_SIZE: f64 = FONT_SIZE_MIN;
const LABEL_WIDTH_MAX: f64 = 166.0;
/// Half the width of the loop for a message that a node sends to itself.
const LOOP_HALF_WIDTH: f64 = 20.0;
/// Distance of that loop from the node's border.
const LOOP_DISTANCE: f64 = 13.0;

/// A message's position and state at the cursor.
struct Marker<'t> {
    id: u32,
    message: &'t Message,
    motion: Motion,
    at: Point,
    state: State,
}

#[derive(Copy, Clone, Debug, PartialEq, Eq)]
enum State {
    InFlight,
    Held,
    Waiting,
    Arrived,
    Lost,
}

/// The shapes of all messages, in two layers.
pub struct MessageLayers {
    /// The layer below the cards, so that messages leave and arrive behind a card's border.
    pub below: Vec<Shape>,
    /// The layer above the cards, for messages that a third node's card would hide.
    pub above: Vec<Shape>,
}

/// Draws the messages in flight at the cursor, and those that arrived or were lost in that event.
/// `mean_latency` is assumed for a message that has no end time.
pub fn draw(stage: &RingContext<'_>, mean_latency: Span, placer: &mut Placer) -> MessageLayers {
    let trace = stage.trace;
    let mut markers: Vec<Marker<'_>> = trace
        .in_flight(stage.cursor)
        .filter(|(_, message)| stage.shows_message(message.name))
        .take(MESSAGES_MAX)
        .map(|(id, message)| place(stage, id, message, mean_latency))
        .collect();
    // Scan all messages instead of using the event's `message`, because an intervention can end a
    // message that the event does not refer to.
    for (id, message) in (0..).zip(&trace.messages) {
        let state = match message.outcome {
            MessageOutcome::Arrived(event) if event == stage.cursor => State::Arrived,
            MessageOutcome::Lost(event, _) if event == stage.cursor => State::Lost,
            _ => continue,
        };
        if !stage.shows_message(message.name) {
            continue;
        }
        let at = end_point(stage, message);
        let marker = place(stage, id, message, mean_latency);
        markers.push(Marker { state, at, ..marker });
    }
    let labels = labels(stage, &markers, placer);
    let mut layers = MessageLayers { below: Vec::new(), above: Vec::new() };
    let mut looping: Vec<u16> = Vec::new();
    for marker in &markers {
        let name = marker.message.name;
        if name.from == name.to && !looping.contains(&name.from.0) {
            looping.push(name.from.0);
            layers.below.push(loop_path(&stage.ring, name.from.index()));
        }
    }
    for (marker, label) in markers.iter().zip(labels) {
        let name = marker.message.name;
        let hidden = name.from != name.to
            && stage.ring.passes_behind_node(name.from.index(), name.to.index());
        let group = Shape::Group(group(stage, marker, label));
        if hidden { layers.above.push(group) } else { layers.below.push(group) }
    }
    layers
}

fn place<'t>(
    stage: &RingContext<'_>,
    id: u32,
    message: &'t Message,
    mean_latency: Span,
) -> Marker<'t> {
    let (start, end) = endpoints(stage, message);
    let now = stage.now();
    let motion =
        |to: Point, until: Time| Motion { from: start, to, start: message.sent_at, end: until };
    let end_time = stage.trace.message_end_time(message);
    let (motion, state) = match (message.held_at, end_time) {
        (Some(held), _) => {
            let motion = motion(start.toward(end, 0.4), held);
            let state = if held <= now { State::Held } else { State::InFlight };
            (motion, state)
        }
        (None, Some(time)) => (motion(end_point(stage, message), time), State::InFlight),
        (None, None) => {
            let motion = motion(end, message.sent_at.after(mean_latency));
            let state = if motion.end <= now { State::Waiting } else { State::InFlight };
            (motion, state)
        }
    };
    Marker { id, message, at: motion.at(now), motion, state }
}

/// Returns the endpoints of a message's full path, from the sender's border to the receiver's.
fn endpoints(stage: &RingContext<'_>, message: &Message) -> (Point, Point) {
    let (from, to) = (message.name.from.index(), message.name.to.index());
    let ring = &stage.ring;
    if from != to {
        return ring.endpoints(from, to, mark_radius(ring) + 3.0);
    }
    let center = ring.centers[from];
    let y = center.y + outward(ring, from) * (ring.height / 2.0 + LOOP_DISTANCE);
    let half_width = LOOP_HALF_WIDTH.min(ring.width * 0.6);
    (Point::new(center.x - half_width, y), Point::new(center.x + half_width, y))
}

/// Returns the point where a message ends: at the receiver's border, or where it is lost.
fn end_point(stage: &RingContext<'_>, message: &Message) -> Point {
    let (start, end) = endpoints(stage, message);
    match message.outcome {
        MessageOutcome::Lost(_, LossReason::Random | LossReason::LinkCut | LossReason::Dropped) => {
            match message.held_at {
                Some(_) => start.toward(end, 0.4),
                None => start.toward(end, 0.5),
            }
        }
        _ => end,
    }
}

/// Returns −1 if the outside of the ring is above this node, and 1 if it is below.
fn outward(ring: &Ring, node: usize) -> f64 {
    if ring.centers[node].y > ring.center.y + 1.0 { 1.0 } else { -1.0 }
}

fn loop_path(ring: &Ring, node: usize) -> Shape {
    let (center, out) = (ring.centers[node], outward(ring, node));
    let border = center.y + out * ring.height / 2.0;
    let half_width = LOOP_HALF_WIDTH.min(ring.width * 0.6);
    let (left, right) = (center.x - half_width, center.x + half_width);
    let top = border + out * LOOP_DISTANCE;
    let path = PathData::default().move_to(left, border).line_to(left, top).line_to(right, top);
    Shape::path(path.line_to(right, border), "loop")
}

fn mark_radius(ring: &Ring) -> f64 {
    match ring.form {
        NodeForm::Card => 7.0,
        NodeForm::Tag => 6.0,
        NodeForm::Disc => (ring.width * 0.35).clamp(1.5, 5.0),
    }
}

fn group(stage: &RingContext<'_>, marker: &Marker<'_>, label: Option<Shape>) -> Group {
    let message = marker.message;
    let role_class = labels::role_class(message.role);
    let mut class = match marker.state {
        State::InFlight => format!("letter {role_class}"),
        State::Held => format!("letter {role_class} held"),
        State::Waiting => format!("letter {role_class} waiting"),
        State::Arrived => format!("letter landed {role_class}"),
        State::Lost => format!("letter landed {role_class} lost"),
    };
    if message.copy_of.is_some() {
        class.push_str(" copy");
    }
    if message.is_routine {
        class.push_str(" routine");
    }
    let target = Target::Message(marker.id);
    stage.push_selection_classes(&mut class, target);
    let r = mark_radius(&stage.ring);
    let mut shapes = Vec::new();
    if message.name.from != message.name.to {
        let from = marker.motion.from;
        let back = Point::new(from.x - marker.at.x, from.y - marker.at.y);
        shapes.push(Shape::line(back, Point::default(), "trail"));
    }
    shapes.push(symbols::role_mark(message.role, r));
    if marker.state == State::Lost {
        shapes.push(symbols::cross(Point::default(), r * 1.3, "cross"));
    }
    shapes.extend(label);
    if marker.state == State::Held && stage.ring.form != NodeForm::Disc {
        let at = Point::new(0.0, r + 12.0);
        shapes.push(Shape::text(at, Anchor::Middle, "held", "held-label"));
    }
    let ended = matches!(marker.state, State::Arrived | State::Lost);
    let text = if ended {
        labels::message_label(stage.trace, message)
    } else {
        let is_waiting = marker.state == State::Waiting;
        labels::message_label_so_far(stage.trace, message, stage.now(), is_waiting)
    };
    // A message that has just ended keeps its motion, so that single-stepping shows it arriving.
    let moving = !matches!(marker.state, State::Held | State::Waiting);
    Group {
        at: marker.at,
        class: class.into(),
        target: Some(target),
        label: Some(text),
        motion: moving.then_some(marker.motion),
        drag_handle: None,
        shapes,
    }
}

/// Labels each message where there is room, except routine messages. Identical labels at the same
/// position are merged into one, with "×2".
fn labels(
    stage: &RingContext<'_>,
    markers: &[Marker<'_>],
    placer: &mut Placer,
) -> Vec<Option<Shape>> {
    let mut labels = vec![None; markers.len()];
    if stage.ring.form == NodeForm::Disc || markers.len() > LABELS_MAX {
        return labels;
    }
    let r = mark_radius(&stage.ring);
    for marker in markers {
        placer.reserve(BoundingBox::around(marker.at, 2.0 * r, 2.0 * r));
    }
    // Group the messages that would look the same. The key is (sender, receiver, approximate
    // distance traveled, title).
    let mut alike: SortedMap<(u16, u16, i64, &str), Vec<usize>> = SortedMap::new();
    for (number, marker) in markers.iter().enumerate().filter(|(_, it)| !it.message.is_routine) {
        let name = marker.message.name;
        let traveled = marker.motion.from.distance(marker.at);
        let distance_bucket = (traveled / 24.0).floor() as i64;
        let label = stage.trace.message_title(marker.message);
        let key = (name.from.0, name.to.0, distance_bucket, label);
        alike.entry(key).or_default().push(number);
    }
    let mut groups: Vec<&Vec<usize>> = alike.values().collect();
    // Messages that have just ended get the first choice of label positions.
    sort_by_key(&mut groups, |group| {
        let state = markers[group[group.len() - 1]].state;
        (!matches!(state, State::Arrived | State::Lost), group[0])
    });
    for group in groups {
        let last = group[group.len() - 1];
        let title = stage.trace.message_title(markers[last].message);
        let text = truncate_to_width(title, LABEL_WIDTH_MAX, LABEL_SIZE, Face::Mono);
        let text = match group.len() {
            1 => text,
            many => format!("{text} ×{many}"),
        };
        labels[last] = label(stage, &markers[last], text, placer);
    }
    labels
}

/// Places a label at the first free position around its message. On a flat path, positions above
/// and below the message are preferred. On a steep path, positions beside it are preferred.
///
/// The label moves with the message, so a card may cover it at the previous or the next event.
/// Positions where that would happen are tried last.
fn label(
    stage: &RingContext<'_>,
    marker: &Marker<'_>,
    text: String,
    placer: &mut Placer,
) -> Option<Shape> {
    let width = text_width(&text, LABEL_SIZE, Face::Mono);
    let r = mark_radius(&stage.ring);
    let side = r + 6.0;
    let (up, down) = (-r - 6.0, r + 14.0);
    let above = (Point::new(0.0, up), Anchor::Middle);
    let below = (Point::new(0.0, down), Anchor::Middle);
    let right = (Point::new(side, 4.2), Anchor::Start);
    let left = (Point::new(-side, 4.2), Anchor::End);
    let (from, to) = (marker.motion.from, marker.motion.to);
    let loops = marker.message.name.from == marker.message.name.to;
    let is_steep = (to.y - from.y).abs() > (to.x - from.x).abs() * 0.8;
    // These two positions extend back toward the sender, and stay clear of a flat path.
    let (back, behind) = if to.x > from.x { (2.0, Anchor::End) } else { (-2.0, Anchor::Start) };
    let (above_back, below_back) =
        ((Point::new(back, up), behind), (Point::new(back, down), behind));
    let order = match (loops, is_steep) {
        (true, _) if to.y > stage.ring.center.y => {
            [below, right, left, above, below_back, above_back]
        }
        (true, _) => [above, right, left, below, above_back, below_back],
        (false, true) => [right, left, above, below, above_back, below_back],
        (false, false) => [above, below, above_back, below_back, right, left],
    };
    let bounds_at = |here: Point, (offset, anchor): &(Point, Anchor)| {
        let middle = match anchor {
            Anchor::Start => offset.x + width / 2.0,
            Anchor::Middle => offset.x,
            Anchor::End => offset.x - width / 2.0,
        };
        let at = Point::new(here.x + middle, here.y + offset.y - 4.2);
        BoundingBox::around(at, width + 4.0, 14.0)
    };
    let bounds = |candidate: &(Point, Anchor)| bounds_at(marker.at, candidate);
    let inside = |bounds: &BoundingBox| {
        bounds.left > 0.0
            && bounds.right < stage.options.width
            && bounds.top > 0.0
            && bounds.bottom < stage.options.height
    };
    let positions = adjacent_positions(stage, marker);
    let clear = |candidate: &(Point, Anchor)| {
        positions.iter().all(|spot| !stage.overlaps_any_card(&bounds_at(*spot, candidate)))
    };
    let candidates = order.into_iter().filter(|candidate| inside(&bounds(candidate)));
    let (mut ranked, rest): (Vec<_>, Vec<_>) = candidates.partition(clear);
    ranked.extend(rest);
    let (at, anchor) = ranked[placer.place(ranked.iter().map(bounds))?];
    Some(Shape::text(at, anchor, text, "letter-label"))
}

/// Returns a message's positions at the previous and the next event.
fn adjacent_positions(stage: &RingContext<'_>, marker: &Marker<'_>) -> Vec<Point> {
    if matches!(marker.state, State::Held | State::Waiting) {
        return Vec::new();
    }
    let time = |at: u32| stage.trace.record(at).time;
    let around = [stage.cursor.saturating_sub(1), stage.cursor + 1];
    around.into_iter().map(|at| marker.motion.at(time(at))).collect()
}

const _: () = assert!(LOOP_DISTANCE + 7.0 + 14.0 < LOOP_MARGIN, "a loop and its label fit");
