//! The small symbols that the diagram and the ring view share. A disc, diamond or triangle marks a
//! kind of message, and a cross marks a crash or loss. Others stand for a pause, a recovery, a
//! clock, a disk, an fsync, a user's intervention and a timer's countdown.
//!
//! A symbol has the same meaning in every view.

use super::shapes::{Dial, Group, Point, Shape, Track};
use super::svg::path::PathData;
use lesson::run::trace::{MessageRole, Trace};
use sim::time::NodeId;

/// Draws a message's marker: a disc, a hollow diamond or a triangle.
pub fn role_mark(role: MessageRole, r: f64) -> Shape {
    match role {
        MessageRole::Request => disc(r, "mark"),
        MessageRole::Answer => {
            let r = r * 1.25;
            let d = PathData::default()
                .move_to(0.0, -r)
                .line_to(r, 0.0)
                .line_to(0.0, r)
                .line_to(-r, 0.0);
            Shape::path(d.closed(), "mark")
        }
        MessageRole::Question => {
            let (half_width, low) = (r * 1.15, r * 0.85);
            let d = PathData::default()
                .move_to(0.0, -r * 1.2)
                .line_to(half_width, low)
                .line_to(-half_width, low);
            Shape::path(d.closed(), "mark")
        }
    }
}

/// Draws a circle around the origin.
pub fn disc(r: f64, class: &'static str) -> Shape {
    Shape::Circle { at: Point::default(), r, class: class.into() }
}

/// Draws a dial that counts down the timer that `node` is waiting for at event `cursor`. Returns
/// `None` if there is no such timer.
pub fn dial(trace: &Trace, node: NodeId, cursor: u32, at: Point, r: f64) -> Option<Shape> {
    let (wait, now) = (trace.countdown(node, cursor)?, trace.record(cursor).time);
    let (start, due, class) = (wait.start, wait.due, "dial-left".into());
    Some(Shape::Group(Group {
        class: "dial".into(),
        label: Some(wait.describe(now)),
        shapes: vec![
            Shape::Circle { at, r, class: "dial-track".into() },
            Shape::Dial(Dial { track: Track::Circle, at, r, start, due, now, class }),
        ],
        ..Group::default()
    }))
}

/// Draws a cross, which means broken, lost or cut.
pub fn cross(at: Point, r: f64, class: &'static str) -> Shape {
    Shape::path(append_cross(PathData::default(), at, r), class)
}

/// Appends a cross to a path.
pub fn append_cross(stroke: PathData, at: Point, r: f64) -> PathData {
    let (left, right, top, bottom) = (at.x - r, at.x + r, at.y - r, at.y + r);
    stroke.move_to(left, top).line_to(right, bottom).move_to(right, top).line_to(left, bottom)
}

/// Draws the pause symbol.
pub fn pause(at: Point, r: f64, class: &'static str) -> Shape {
    let (left, right, top) = (at.x - r * 0.45, at.x + r * 0.45, at.y - r);
    let height = 2.0 * r;
    Shape::path(
        PathData::default().move_to(left, top).down(height).move_to(right, top).down(height),
        class,
    )
}

/// Draws a clock: an octagon with two hands.
pub fn clock(r: f64, class: &'static str) -> Shape {
    let near = r * 0.42;
    let d =
        PathData::default().move_to(near, -r).line_to(r, -near).line_to(r, near).line_to(near, r);
    let d = d.line_to(-near, r).line_to(-r, near).line_to(-r, -near).line_to(-near, -r).closed();
    Shape::path(d.move_to(0.0, -r * 0.6).line_to(0.0, 0.0).line_to(r * 0.5, 0.0), class)
}

/// Draws a disk: a cylinder with a rim.
pub fn disk(r: f64, class: &'static str) -> Shape {
    let (half_width, rim) = (r * 0.9, r * 0.35);
    let d = PathData::default()
        .move_to(-half_width, -r + rim)
        .line_to(0.0, -r)
        .line_to(half_width, -r + rim);
    let d = d.line_to(half_width, r - rim).line_to(0.0, r).line_to(-half_width, r - rim).closed();
    let rim_low = -r + 2.0 * rim;
    Shape::path(
        d.move_to(-half_width, -r + rim).line_to(0.0, rim_low).line_to(half_width, -r + rim),
        class,
    )
}

/// Draws a check mark, which means restarted, resumed or healed.
pub fn check_mark(r: f64, class: &'static str) -> Shape {
    Shape::path(
        PathData::default().move_to(-r, 0.0).line_to(-r * 0.2, r * 0.8).line_to(r, -r),
        class,
    )
}

/// Draws a square frame around the origin.
pub fn frame(r: f64, class: &'static str) -> Shape {
    let side = 2.0 * r;
    let d = PathData::default().move_to(-r, -r).right(side).down(side).right(-side);
    Shape::path(d.closed(), class)
}

/// Draws the marker for a user's intervention, such as a command: a square with a stem on top.
pub fn intervention_marker(r: f64, class: &'static str) -> Shape {
    let side = 2.0 * r;
    let d = PathData::default().move_to(-r, -r).right(side).down(side).right(-side).closed();
    Shape::path(d.move_to(0.0, -r).down(-r), class)
}

/// Draws the marker for a completed fsync: a flat bar.
pub fn fsync_marker(r: f64, class: &'static str) -> Shape {
    let (width, height) = (2.4 * r, 1.2 * r);
    let d = PathData::default()
        .move_to(-width / 2.0, -height / 2.0)
        .right(width)
        .down(height)
        .right(-width);
    Shape::path(d.closed(), class)
}
