//! Points and rectangles in a scene's own units, which the page scales to pixels. Rectangles count
//! as overlapping only beyond a small tolerance.

/// A position in a drawing.
#[derive(Copy, Clone, Debug, Default, PartialEq)]
pub struct Point {
    /// Distance from the left edge.
    pub x: f64,
    /// Distance from the top edge.
    pub y: f64,
}

impl Point {
    /// Creates a point.
    pub const fn new(x: f64, y: f64) -> Point {
        Point { x, y }
    }

    /// Interpolates linearly: a fraction of 0 gives this point and 1 gives `other`.
    pub fn toward(self, other: Point, fraction: f64) -> Point {
        Point {
            x: self.x + (other.x - self.x) * fraction,
            y: self.y + (other.y - self.y) * fraction,
        }
    }

    /// Returns the Euclidean distance to `other`.
    pub fn distance(self, other: Point) -> f64 {
        let (x, y) = (other.x - self.x, other.y - self.y);
        (x * x + y * y).sqrt()
    }

    /// Returns the point at `distance` from this one, at an angle clockwise from straight up.
    pub fn polar_offset(self, distance: f64, degrees: f64) -> Point {
        let (sin, cos) = libm::sincos(degrees.to_radians());
        self.offset(distance * sin, -distance * cos)
    }

    /// Returns this point moved right by `dx` and down by `dy`.
    pub const fn offset(self, dx: f64, dy: f64) -> Point {
        Point::new(self.x + dx, self.y + dy)
    }
}

/// Horizontal alignment of a text at its position.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// The left end.
    Start,
    /// The middle.
    Middle,
    /// The right end.
    End,
}

/// An axis-aligned rectangle.
#[derive(Copy, Clone, Debug, Default, PartialEq)]
pub struct Rect {
    /// The left edge.
    pub x: f64,
    /// The top edge.
    pub y: f64,
    /// The width.
    pub width: f64,
    /// The height.
    pub height: f64,
}

/// Rectangles that overlap by less than this count as merely touching.
const TOLERANCE: f64 = 0.5;

impl Rect {
    /// Creates a rectangle from its top left corner and its size.
    pub const fn new(x: f64, y: f64, width: f64, height: f64) -> Rect {
        Rect { x, y, width, height }
    }

    /// Creates a rectangle from its center and its size.
    pub const fn around(center: Point, width: f64, height: f64) -> Rect {
        Rect::new(center.x - width / 2.0, center.y - height / 2.0, width, height)
    }

    /// Returns the right edge.
    pub const fn right(self) -> f64 {
        self.x + self.width
    }

    /// Returns the bottom edge.
    pub const fn bottom(self) -> f64 {
        self.y + self.height
    }

    /// Returns the center.
    pub const fn center(self) -> Point {
        self.at(self.width / 2.0, self.height / 2.0)
    }

    /// Returns the point at this offset from the top left corner.
    pub const fn at(self, dx: f64, dy: f64) -> Point {
        Point::new(self.x + dx, self.y + dy)
    }

    /// Returns a rectangle of this size at this offset from the top left corner.
    pub const fn sub_rect(self, dx: f64, dy: f64, width: f64, height: f64) -> Rect {
        Rect::new(self.x + dx, self.y + dy, width, height)
    }

    /// Returns this rectangle with every edge moved outward by `margin`.
    pub const fn grown(self, margin: f64) -> Rect {
        self.sub_rect(-margin, -margin, self.width + 2.0 * margin, self.height + 2.0 * margin)
    }

    /// Returns the smallest rectangle that contains both.
    pub fn union(self, other: Rect) -> Rect {
        let (x, y) = (self.x.min(other.x), self.y.min(other.y));
        Rect::new(x, y, self.right().max(other.right()) - x, self.bottom().max(other.bottom()) - y)
    }

    /// Returns the area of the intersection with `other`, or 0 if the two merely touch.
    pub fn overlap_area(self, other: Rect) -> f64 {
        let width = self.right().min(other.right()) - self.x.max(other.x);
        let height = self.bottom().min(other.bottom()) - self.y.max(other.y);
        if width > TOLERANCE && height > TOLERANCE { width * height } else { 0.0 }
    }

    /// Returns whether this rectangle intersects `other` by more than merely touching it.
    pub fn overlaps(self, other: Rect) -> bool {
        self.overlap_area(other) > 0.0
    }

    /// Returns whether `other` lies entirely inside.
    pub fn contains(self, other: Rect) -> bool {
        let outer = self.grown(TOLERANCE);
        let wide_enough = other.x >= outer.x && other.right() <= outer.right();
        wide_enough && other.y >= outer.y && other.bottom() <= outer.bottom()
    }

    /// Interpolates position and size linearly.
    pub fn toward(self, other: Rect, fraction: f64) -> Rect {
        let corner = self.at(0.0, 0.0).toward(other.at(0.0, 0.0), fraction);
        let size = Point::new(self.width, self.height);
        let size = size.toward(Point::new(other.width, other.height), fraction);
        Rect::new(corner.x, corner.y, size.x, size.y)
    }
}
