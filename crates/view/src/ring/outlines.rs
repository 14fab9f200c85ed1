//! Draws a rounded outline around each group of nodes, such as a quorum, in the ring view. Each
//! group gets a caption, and so does the intersection of two groups.
//!
//! Below, one group is the nodes A, B and C, and the other is B, C and D. The three texts are the
//! captions:
//!
//! ```text
//!   3 have the write
//! ╭──────────────────╮
//! │  A   ╭───────────┼──────╮
//! │      │  B     C  │      │   B and C are in both groups
//! ╰──────┼───────────╯   D  │
//!        ╰──────────────────╯
//!             3 answered
//! ```

use super::RingContext;
use super::layout::NodeForm;
use crate::label_placement::{BoundingBox, Placer};
use crate::labels::{Face, role_class, text_width};
use crate::shapes::{Anchor, Group, Point, Shape};
use crate::svg::path::PathData;
use lesson::NodeGroupOutline;
use sim::sorted::sort_by_key;
use sim::time::NodeId;

/// Padding of the first and the second outline. The values differ, so that the two outlines do not
/// coincide around nodes that are in both groups.
const PADS: [f64; 2] = [10.5, 6.0];
const CORNER: f64 = 15.0;
const TEXT_SIZE: f64 = 13.0;
/// Maximum number of nodes for outlines in a crowded ring, where nodes are small discs. With more
/// nodes, the groups could not be told apart.
const DISCS_MAX: usize = 24;
/// Minimum length of an outline's edge for a caption to be placed at it.
const EDGE_MIN: f64 = 60.0;
/// Maximum number of nodes that a caption lists by name.
const NAMES_MAX: usize = 3;

/// The shapes and the description of all groups.
#[derive(Default)]
pub struct Outlines {
    /// The outlines, to be drawn below everything else.
    pub areas: Vec<Shape>,
    /// The captions, to be drawn above everything else.
    pub captions: Vec<Shape>,
    /// The captions as sentences, for the accessible label.
    pub description: String,
}

/// Draws the groups at the current event. Only the first two get an outline.
pub fn outlines(stage: &RingContext<'_>, placer: &mut Placer) -> Outlines {
    let all = stage.trace.node_group_outlines(stage.cursor);
    let mut drawn = Outlines::default();
    if all.is_empty() || stage.ring.form == NodeForm::Disc && stage.trace.cast.len() > DISCS_MAX {
        return drawn;
    }
    let hulls: Vec<Vec<Point>> =
        all.iter().zip(PADS).map(|(group, pad)| hull_around(stage, &group.nodes, pad)).collect();
    // Place the intersection's caption first, because it is the most important one.
    if let [one, other] = all.as_slice() {
        let (text, both) = intersection(stage, one, other);
        drawn.description.push_str(&format!(" {text}."));
        let class = if both.is_empty() { "outline-words apart" } else { "outline-words both" };
        drawn.captions.extend(caption_between(stage, &both, placer, &text, class));
    }
    for (group, hull) in all.iter().zip(&hulls) {
        let role = role_class(group.role);
        drawn.description.push_str(&format!(" {}.", group.label));
        drawn.areas.push(Shape::Group(Group {
            class: format!("outline {role}").into(),
            label: Some(group.label.clone()),
            shapes: vec![Shape::path(PathData::through(hull).closed(), "outline-area")],
            ..Group::default()
        }));
        let class = format!("outline-words {role}");
        drawn.captions.extend(caption_beside(stage, hull, placer, &group.label, class));
    }
    drawn
}

/// Returns the caption for the intersection, such as "A and C are in both groups", and its nodes.
fn intersection(
    stage: &RingContext<'_>,
    one: &NodeGroupOutline,
    other: &NodeGroupOutline,
) -> (String, Vec<NodeId>) {
    let both: Vec<NodeId> =
        one.nodes.iter().filter(|node| other.nodes.contains(node)).copied().collect();
    let codes: Vec<&str> =
        both.iter().map(|node| stage.trace.cast[node.index()].code.as_str()).collect();
    let text = match codes.as_slice() {
        [] => "nobody is in both groups".to_string(),
        [one] => format!("{one} is in both groups"),
        [all @ .., last] if codes.len() <= NAMES_MAX => {
            format!("{} and {last} are in both groups", all.join(", "))
        }
        many => format!("{} are in both groups", many.len()),
    };
    (text, both)
}

/// Returns the outline of `nodes`: the convex hull of their rounded boxes.
fn hull_around(stage: &RingContext<'_>, nodes: &[NodeId], pad: f64) -> Vec<Point> {
    const STEPS: u32 = 4;
    let (half_width, half_height) =
        (stage.ring.width / 2.0 + pad - CORNER, stage.ring.height / 2.0 + pad - CORNER);
    let mut points = Vec::with_capacity(nodes.len() * 4 * (STEPS as usize + 1));
    for node in nodes {
        let center = stage.ring.centers[node.index()];
        for (right, down) in [(1.0, 1.0), (-1.0, 1.0), (-1.0, -1.0), (1.0, -1.0)] {
            for step in 0..=STEPS {
                let angle = std::f64::consts::FRAC_PI_2 * f64::from(step) / f64::from(STEPS);
                let (x, y) = (libm::cos(angle) * CORNER, libm::sin(angle) * CORNER);
                points.push(Point::new(
                    (center.x + right * (half_width + x)).clamp(1.5, stage.options.width - 1.5),
                    (center.y + down * (half_height + y)).clamp(1.5, stage.options.height - 1.5),
                ));
            }
        }
    }
    hull(points)
}

/// Returns the convex hull of `points` in order, by the monotone chain algorithm (Andrew 1979).
fn hull(mut points: Vec<Point>) -> Vec<Point> {
    // Sorting by hundredths is precise enough, because coordinates are drawn to a tenth.
    sort_by_key(&mut points, |at| ((at.x * 100.0) as i64, (at.y * 100.0) as i64));
    points.dedup();
    let turns_left =
        |a: Point, b: Point, c: Point| (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x) > 1e-9;
    let half = |points: &mut dyn Iterator<Item = Point>| {
        let mut line: Vec<Point> = Vec::new();
        for point in points {
            while let [.., a, b] = line.as_slice()
                && !turns_left(*a, *b, point)
            {
                line.pop();
            }
            line.push(point);
        }
        line.pop();
        line
    };
    let mut all = half(&mut points.iter().copied());
    all.extend(half(&mut points.iter().rev().copied()));
    all
}

/// Places a caption at one of an outline's long edges: outside if there is room, or else inside.
fn caption_beside(
    stage: &RingContext<'_>,
    hull: &[Point],
    placer: &mut Placer,
    text: &str,
    class: String,
) -> Option<Shape> {
    let count = hull.len();
    let mut sides: Vec<(Point, Point)> =
        (0..count).map(|at| (hull[at], hull[(at + 1) % count])).collect();
    sides.retain(|(from, to)| from.distance(*to) >= EDGE_MIN);
    // Prefer the edges that face away from the center of the stage, because messages travel inside
    // the ring and a caption there would be in their way.
    let middle = stage.ring.center;
    sort_by_key(&mut sides, |(from, to)| {
        let at = from.toward(*to, 0.5);
        let out = (to.y - from.y) * (at.x - middle.x) + (from.x - to.x) * (at.y - middle.y);
        -(out / from.distance(*to)) as i64
    });
    let half = text_width(text, TEXT_SIZE, Face::Sans) / 2.0;
    let mut candidates = Vec::new();
    for out in [1.0, -1.0] {
        for (from, to) in sides.iter().take(5) {
            let length = from.distance(*to).max(0.01);
            // The outward normal points to the left of the edge's direction.
            let (x, y) = ((to.y - from.y) / length, (from.x - to.x) / length);
            let distance = out * (half * x.abs() + 9.0 * y.abs() + 5.0);
            for fraction in [0.5, 0.3, 0.7] {
                let on = from.toward(*to, fraction);
                candidates.push(Point::new(on.x + x * distance, on.y + y * distance));
            }
        }
    }
    place_caption(stage, &candidates, placer, text, class)
}

/// Places a caption near the centroid of `nodes`, or else near the center of the stage.
fn caption_between(
    stage: &RingContext<'_>,
    nodes: &[NodeId],
    placer: &mut Placer,
    text: &str,
    class: &'static str,
) -> Option<Shape> {
    let middle = stage.ring.center;
    let count = nodes.len().max(1) as f64;
    let centers = nodes.iter().map(|node| stage.ring.centers[node.index()]);
    let sum = centers.fold(Point::default(), |a, b| Point::new(a.x + b.x, a.y + b.y));
    let centroid = if nodes.is_empty() { middle } else { Point::new(sum.x / count, sum.y / count) };
    let near = [centroid, centroid.toward(middle, 0.5), middle];
    let offsets = [0.0, 18.0, -18.0, 36.0, -36.0, 54.0, -54.0];
    let candidates: Vec<Point> =
        near.into_iter().flat_map(|at| offsets.map(|by| Point::new(at.x, at.y + by))).collect();
    place_caption(stage, &candidates, placer, text, class.to_string())
}

/// Places `text` at the first of `candidates` that is free and inside the stage.
fn place_caption(
    stage: &RingContext<'_>,
    candidates: &[Point],
    placer: &mut Placer,
    text: &str,
    class: String,
) -> Option<Shape> {
    let width = text_width(text, TEXT_SIZE, Face::Sans);
    let bounds = |at: &Point| BoundingBox::around(*at, width + 6.0, TEXT_SIZE + 5.0);
    let inside = |at: &&Point| {
        let bounds = bounds(at);
        bounds.left >= 0.0
            && bounds.right <= stage.options.width
            && bounds.top >= 0.0
            && bounds.bottom <= stage.options.height
    };
    let candidates: Vec<&Point> = candidates.iter().filter(inside).collect();
    let at = candidates[placer.place(candidates.iter().map(|at| bounds(at)))?];
    Some(Shape::text(Point::new(at.x, at.y + 4.5), Anchor::Middle, text, class))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hull_is_the_outermost_points() {
        let point = |(x, y): (f64, f64)| Point::new(x, y);
        let inner = [(2.0, 2.0), (1.0, 1.0), (2.0, 0.0)];
        let corners = [(0.0, 0.0), (4.0, 0.0), (4.0, 3.0), (0.0, 3.0)];
        let all = inner.into_iter().chain(corners).map(point).collect();
        assert_eq!(hull(all), corners.map(point));
        assert_eq!(hull(vec![]), []);
    }
}
