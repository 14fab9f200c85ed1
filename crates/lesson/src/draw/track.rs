//! Defines `Track`, the straight or curved path along which a message travels in a scene. An idle
//! track is drawn as a dotted line. A track that is in use is drawn as a solid line, and so is a
//! message's trail.

use super::color::Color;
use super::geometry::{Point, Rect};
use super::item::Item;
use super::shape::{Dash, Shape};

/// Number of straight segments that approximate one curve.
const SEGMENTS: u32 = 20;

/// A path from a sender to a receiver.
#[derive(Clone, Debug, PartialEq)]
pub struct Track {
    points: Vec<Point>,
    /// The distance of each point from the start, along the track.
    distances: Vec<f64>,
    /// If set, the fixed position at which messages on this track are drawn, as a fraction of its
    /// length.
    fixed_position: Option<f64>,
}

impl Track {
    /// Starts a track at `point`.
    pub fn from(point: Point) -> Track {
        Track { points: vec![point], distances: vec![0.0], fixed_position: None }
    }

    /// Continues in a straight line.
    pub fn line_to(mut self, end: Point) -> Track {
        self.distances.push(self.length() + self.points[self.points.len() - 1].distance(end));
        self.points.push(end);
        self
    }

    /// Continues with a cubic Bézier curve.
    pub fn curve_to(mut self, first: Point, second: Point, end: Point) -> Track {
        let start = self.points[self.points.len() - 1];
        for step in 1..=SEGMENTS {
            let t = f64::from(step) / f64::from(SEGMENTS);
            let middle = first.toward(second, t);
            let (left, right) = (start.toward(first, t), second.toward(end, t));
            self = self.line_to(left.toward(middle, t).toward(middle.toward(right, t), t));
        }
        self
    }

    /// Draws messages at this fixed distance from the end of the track, however far they have
    /// traveled. On tracks that fan out from one sender, the messages then line up side by side.
    pub fn pin_messages_before_end(mut self, distance: f64) -> Track {
        self.fixed_position = Some(1.0 - distance / self.length());
        self
    }

    /// Returns the fraction of the length at which in-flight messages are placed, if one is set.
    pub fn pinned_message_fraction(&self) -> Option<f64> {
        self.fixed_position
    }

    /// Returns the same path in the other direction.
    pub fn reversed(mut self) -> Track {
        let length = self.length();
        self.points.reverse();
        self.distances = self.distances.iter().rev().map(|distance| length - distance).collect();
        self.fixed_position = self.fixed_position.map(|fraction| 1.0 - fraction);
        self
    }

    /// Returns its length.
    pub fn length(&self) -> f64 {
        self.distances[self.distances.len() - 1]
    }

    /// Returns the point at this fraction of the track's length.
    pub fn at(&self, fraction: f64) -> Point {
        self.locate(fraction).1
    }

    /// Returns the unit tangent at this fraction of the track's length.
    pub fn direction(&self, fraction: f64) -> Point {
        let (from, to) = (self.at(fraction - 0.02), self.at(fraction + 0.02));
        let length = from.distance(to).max(1e-6);
        Point::new((to.x - from.x) / length, (to.y - from.y) / length)
    }

    /// Returns a solid line from the start to this fraction of the track's length.
    pub fn trail(&self, fraction: f64, color: Color) -> Shape {
        let (passed, end) = self.locate(fraction);
        Shape::line(&[&self.points[..passed], &[end]].concat()).stroke(color, 2.5)
    }

    /// Returns the track as a dotted line.
    pub fn dotted_item(&self, key: impl Into<String>) -> Item {
        self.item(key, Shape::line(&self.points).stroke(Color::ThinLine, 2.0).dash(Dash::Dotted))
    }

    /// Returns the track as a solid line, to show that it was used.
    pub fn solid_item(&self, key: impl Into<String>, color: Color) -> Item {
        self.item(key, Shape::line(&self.points).stroke(color, 2.5))
    }

    fn item(&self, key: impl Into<String>, shape: Shape) -> Item {
        let dots = self.points.iter().map(|point| Rect::around(*point, 0.0, 0.0));
        Item::new(key, dots.reduce(Rect::union).unwrap_or_default()).shape(shape).into_backdrop()
    }

    /// Returns the number of vertices before this fraction of the length, and the point there.
    fn locate(&self, fraction: f64) -> (usize, Point) {
        let distance = self.length() * fraction.clamp(0.0, 1.0);
        let passed = self.distances.partition_point(|before| *before <= distance);
        let Some(next) = self.points.get(passed) else { return (passed, self.points[passed - 1]) };
        let (from, to) = (self.distances[passed - 1], self.distances[passed]);
        (passed, self.points[passed - 1].toward(*next, (distance - from) / (to - from)))
    }
}
