//! Places the names of messages on or beside their arrows in the space-time diagram. Only the
//! messages in the current part of the story get a label, and those of one broadcast share it.
//!
//! A label covers no other label, no event, no other message's arrow and not the playhead. A label
//! that finds no such place is shortened, or else omitted.

use super::detail::{Detail, Visible};
use super::layout::{Plot, RAIL_Y};
use super::routes::{clip, route};
use crate::label_placement::{BoundingBox, Placer};
use crate::labels::{Face, role_class, text_width};
use crate::shapes::{Anchor, Group, Point, Shape};
use lesson::run::trace::Message;
use std::ops::RangeInclusive;

const TEXT_SIZE: f64 = 12.0;
/// The width of the outline that a label paints around its text, on each side.
const HALO: f64 = 4.0;
/// Candidate label positions, as fractions of the arrow's length, best first.
const POSITIONS: [f64; 7] = [0.5, 0.7, 0.3, 0.85, 0.15, 0.0, 1.0];
/// Maximum number of labels in a crowded diagram.
const CROWDED_LABELS_MAX: usize = 3;
/// Maximum number of messages for which a place is sought. Each is compared with every arrow.
const ATTEMPTS_MAX: usize = 40;
/// The size of the box around an event's marker.
const MARKER_SIZE: f64 = 10.0;

/// A message with the visible part of its arrow.
struct Arrow<'t> {
    id: u32,
    message: &'t Message,
    /// Messages with the same key share a label.
    key: (u32, &'t str),
    paths: Vec<Vec<Point>>,
}

/// Labels the messages that were sent in `events`, and then those that arrived there from earlier
/// events, where there is room.
///
/// A crowded diagram gets at most `CROWDED_LABELS_MAX` labels. The most recent messages are labeled
/// first there, and no title is shown twice.
pub(super) fn labels(
    plot: &Plot<'_>,
    visible: &Visible,
    events: RangeInclusive<u32>,
    placer: &mut Placer,
) -> Vec<Shape> {
    if visible.detail == Detail::Dense {
        return Vec::new();
    }
    let arrows: Vec<Arrow<'_>> = visible.messages.iter().map(|id| arrow(plot, *id)).collect();
    let marker = |at: &u32| BoundingBox::around(plot.position(*at), MARKER_SIZE, MARKER_SIZE);
    let markers: Vec<BoundingBox> = visible.events.iter().map(marker).collect();
    let is_wanted = |it: &&Arrow<'_>| {
        events.contains(&it.message.send_event) && it.message.send_event <= plot.cursor
    };
    let mut wanted: Vec<&Arrow<'_>> = arrows.iter().filter(is_wanted).collect();
    if plot.is_crowded() {
        wanted.reverse();
    }
    let arrivals = (events.start() + 1..=plot.cursor.min(*events.end())).rev().take(ATTEMPTS_MAX);
    let arrived = arrivals.filter_map(|event| plot.trace.record(event).message);
    let arrived = arrived.filter_map(|id| arrows.iter().find(|arrow| arrow.id == id));
    wanted.extend(arrived.filter(|arrow| !is_wanted(arrow)));
    let (mut labeled, mut shapes) = (Vec::new(), Vec::new());
    for arrow in wanted.into_iter().take(ATTEMPTS_MAX) {
        let is_full = plot.is_crowded() && labeled.len() == CROWDED_LABELS_MAX;
        if is_full || labeled.contains(&arrow.key) {
            continue;
        }
        let others = arrows.iter().filter(|other| other.key != arrow.key);
        let lines = others.flat_map(|other| &other.paths).flat_map(|path| path.windows(2));
        let is_clear = |bounds: &BoundingBox| {
            !markers.iter().any(|marker| marker.overlaps(bounds))
                && !lines.clone().any(|line| crosses(line[0], line[1], bounds))
        };
        let placed = wordings(arrow.key.1).find_map(|text| {
            let mut boxes = candidates(plot, arrow, text);
            boxes.retain(is_clear);
            Some((text, boxes[placer.place(boxes.iter().copied())?]))
        });
        if let Some((text, bounds)) = placed {
            labeled.push(arrow.key);
            shapes.push(label(arrow.message, text, bounds));
        }
    }
    shapes
}

/// Returns a title, and then the title without its details: "ReadReply" for "ReadReply: v2".
fn wordings(title: &str) -> impl Iterator<Item = &str> {
    let short = title.split_once([':', '(']).map(|(name, _)| name.trim_end());
    [title].into_iter().chain(short.filter(|name| !name.is_empty()))
}

fn label(message: &Message, text: &str, bounds: BoundingBox) -> Shape {
    let BoundingBox { left, top, right, bottom } = bounds;
    let at = Point::new((left + right) / 2.0, (top + bottom) / 2.0 + 4.0);
    Shape::Group(Group {
        class: role_class(message.role).into(),
        shapes: vec![Shape::text(at, Anchor::Middle, text, "arrow-label")],
        ..Group::default()
    })
}

fn arrow<'t>(plot: &Plot<'t>, id: u32) -> Arrow<'t> {
    let message = &plot.trace.messages[id as usize];
    // A crowded diagram ignores the sending event, so that each title appears only once.
    let event = if plot.is_crowded() { 0 } else { message.send_event };
    let route = route(plot, message);
    let paths = route.paths.into_iter().chain(route.wait_segment.map(Vec::from));
    let paths = paths.map(|path| clip(&path, plot.scale.left, plot.revealed_x)).collect();
    Arrow { id, message, key: (event, plot.trace.message_title(message)), paths }
}

/// Returns the boxes that a label may take, best first: between two lanes, and on the part of the
/// arrow that has been played or directly beside it.
fn candidates(plot: &Plot<'_>, arrow: &Arrow<'_>, text: &str) -> Vec<BoundingBox> {
    let played = clip(&arrow.paths[0], plot.scale.left, plot.now_x);
    let (Some(from), Some(to)) = (played.first(), played.last()) else { return Vec::new() };
    let width = text_width(text, TEXT_SIZE, Face::Mono) + 2.0 * HALO;
    let aside = (width + MARKER_SIZE) / 2.0 + 1.0;
    // A label on an arrow that is flat or short would hide all of it.
    let is_long = (to.y - from.y).abs() >= 2.0 * TEXT_SIZE;
    // A long label may fit only with one of its ends on the arrow.
    let end = width / 3.0;
    let shifts = [0.0, -aside, aside, -end, end].into_iter();
    let shifts = shifts.filter(|shift| is_long || shift.abs() >= aside);
    let points = POSITIONS.iter().flat_map(|fraction| off_lanes(plot, from.toward(*to, *fraction)));
    let centers = shifts.flat_map(|shift| points.clone().map(move |at| at.offset(shift, 0.0)));
    let is_inside = |it: &BoundingBox| {
        let covers_playhead = (it.left..=it.right).contains(&plot.now_x);
        let is_in_plot = plot.scale.left <= it.left && it.right <= plot.scale.right;
        is_in_plot && it.top >= RAIL_Y && !covers_playhead
    };
    centers.map(|center| BoundingBox::around(center, width, TEXT_SIZE)).filter(is_inside).collect()
}

/// Returns `point`, or the places above and below it if a label around it would be on a lane.
fn off_lanes(plot: &Plot<'_>, point: Point) -> Vec<Point> {
    let clearance = TEXT_SIZE.min(plot.lane_spacing / 2.0);
    let mut lanes = plot.lanes.nodes_with_lane().map(|node| plot.lane_y(node));
    let Some(lane) = lanes.find(|lane| (point.y - lane).abs() < clearance) else {
        return vec![point];
    };
    let nearer = if point.y <= lane { -clearance } else { clearance };
    vec![Point::new(point.x, lane + nearer), Point::new(point.x, lane - nearer)]
}

/// Whether a line that runs from left to right passes through `bounds`.
fn crosses(from: Point, to: Point, bounds: &BoundingBox) -> bool {
    if to.x < bounds.left || from.x > bounds.right {
        return false;
    }
    let inside = clip(&[from, to], bounds.left, bounds.right);
    inside.iter().any(|end| end.y > bounds.top) && inside.iter().any(|end| end.y < bounds.bottom)
}
