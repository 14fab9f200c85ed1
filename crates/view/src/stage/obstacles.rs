//! Lists the things in a scene that a message or a sign must not cover: boxes, and the labels,
//! crosses and lines of backdrops.

use lesson::draw::cross::cross_bounds;
use lesson::draw::{Geometry, Item, Point, Rect, Scene, Shape};

/// The occupied places of a scene, apart from its messages.
pub struct Obstacles {
    /// The bounds of the items that are not backdrops.
    pub boxes: Vec<Rect>,
    /// The bounds of the labels and crosses of backdrops.
    pub backdrop_label_bounds: Vec<Rect>,
    /// The vertices of each line of a backdrop, such as a track.
    pub lines: Vec<Vec<Point>>,
}

impl Obstacles {
    /// Collects the obstacles of `scene`.
    pub fn of(scene: &Scene) -> Obstacles {
        let mut all =
            Obstacles { boxes: Vec::new(), backdrop_label_bounds: Vec::new(), lines: Vec::new() };
        for item in &scene.items {
            if item.is_backdrop {
                all.add_backdrop(item);
            } else {
                all.boxes.push(item.bounds);
            }
        }
        all
    }

    fn add_backdrop(&mut self, item: &Item) {
        for shape in &item.shapes {
            self.backdrop_label_bounds.extend(shape.as_text().map(|text| text.bounds()));
            self.backdrop_label_bounds.extend(cross_bounds(shape));
            self.lines.extend(vertices(shape));
        }
        for child in &item.children {
            self.add_backdrop(child);
        }
    }
}

/// Returns the vertices of `shape`, if it was made by `Shape::line`.
pub fn vertices(shape: &Shape) -> Option<Vec<Point>> {
    let Geometry::Path { d, at, scale, .. } = &shape.geometry else { return None };
    let length = |text: &str| Some(f64::from(text.parse::<i32>().ok()?) * scale);
    let point = |pair: &str| {
        let (x, y) = pair.split_once(' ')?;
        Some(at.offset(length(x)?, length(y)?))
    };
    d.strip_prefix('M')?.split('L').map(point).collect()
}

/// Returns whether the line through `points` passes through `rect`.
pub fn crosses(points: &[Point], rect: Rect) -> bool {
    points.windows(2).any(|pair| {
        let (a, b) = (pair[0], pair[1]);
        let is_near = a.x.max(b.x) > rect.x
            && a.x.min(b.x) < rect.right()
            && a.y.max(b.y) > rect.y
            && a.y.min(b.y) < rect.bottom();
        // The corners are on both sides of the line if the center is close enough to it.
        let (center, dx, dy) = (rect.center(), b.x - a.x, b.y - a.y);
        let offset = (dx * (center.y - a.y) - dy * (center.x - a.x)).abs();
        is_near && 2.0 * offset < dx.abs() * rect.height + dy.abs() * rect.width
    })
}

/// Returns the distance between the nearest edges of two rectangles, or zero if they overlap.
pub fn distance(a: Rect, b: Rect) -> f64 {
    let both = a.union(b);
    let gap = Point::new(
        (both.width - a.width - b.width).max(0.0),
        (both.height - a.height - b.height).max(0.0),
    );
    gap.distance(Point::default())
}
