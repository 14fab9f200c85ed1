//! Formats lengths to a tenth of a unit, and builds SVG path data from them.
//!
//! The number formatting is hand-written for two reasons. First, the standard library's
//! floating-point formatting is slower. Second, nothing else in the page needs that library code,
//! so using it here would make the page larger.

use crate::shapes::Point;

/// Formats a length with at most one decimal: `12`, `-0.5`.
pub fn format_length(x: f64) -> String {
    let mut text = String::with_capacity(6);
    push_number(&mut text, x);
    text
}

fn push_number(text: &mut String, x: f64) {
    let tenths = (x * 10.0).round() as i64;
    if tenths < 0 {
        text.push('-');
    }
    let (whole, rest) = (tenths.unsigned_abs() / 10, tenths.unsigned_abs() % 10);
    push_whole(text, whole);
    if rest > 0 {
        text.push('.');
        push_whole(text, rest);
    }
}

fn push_whole(text: &mut String, whole: u64) {
    if whole >= 10 {
        push_whole(text, whole / 10);
    }
    text.push(char::from(b'0' + (whole % 10) as u8));
}

/// A builder for SVG path data.
#[derive(Clone, Debug, Default)]
pub struct PathData {
    d: String,
}

impl PathData {
    /// Returns an empty path with capacity for about `commands` commands.
    pub fn with_capacity(commands: usize) -> PathData {
        PathData { d: String::with_capacity(commands * 12) }
    }

    /// Returns a polyline through `points`.
    pub fn through(points: &[Point]) -> PathData {
        let mut path = PathData::with_capacity(points.len());
        for (k, point) in points.iter().enumerate() {
            path = path.point(if k == 0 { 'M' } else { 'L' }, point.x, point.y);
        }
        path
    }

    /// Adds a cubic Bézier curve to `end`, with the control points `first` and `last`.
    pub fn curve(self, first: Point, last: Point, end: Point) -> PathData {
        self.point('C', first.x, first.y).point(' ', last.x, last.y).point(' ', end.x, end.y)
    }

    /// Starts a new subpath at this point.
    pub fn move_to(self, x: f64, y: f64) -> PathData {
        self.point('M', x, y)
    }

    /// Adds a straight line to this point.
    pub fn line_to(self, x: f64, y: f64) -> PathData {
        self.point('L', x, y)
    }

    /// Adds a horizontal line of length `by` to the right.
    pub fn right(mut self, by: f64) -> PathData {
        self.d.push('h');
        push_number(&mut self.d, by);
        self
    }

    /// Adds a vertical line of length `by` downward.
    pub fn down(mut self, by: f64) -> PathData {
        self.d.push('v');
        push_number(&mut self.d, by);
        self
    }

    /// Closes the current subpath.
    pub fn closed(mut self) -> PathData {
        self.d.push('Z');
        self
    }

    /// Appends another path.
    pub fn append(mut self, other: PathData) -> PathData {
        self.d.push_str(&other.d);
        self
    }

    /// Whether the path has no commands.
    pub fn is_empty(&self) -> bool {
        self.d.is_empty()
    }

    fn point(mut self, command: char, x: f64, y: f64) -> PathData {
        self.d.push(command);
        push_number(&mut self.d, x);
        self.d.push(' ');
        push_number(&mut self.d, y);
        self
    }
}

impl From<PathData> for String {
    fn from(path: PathData) -> String {
        path.d
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_has_at_most_one_decimal() {
        for (x, text) in [
            (0.0, "0"),
            (-0.04, "0"),
            (0.05, "0.1"),
            (12.0, "12"),
            (-12.34, "-12.3"),
            (99.96, "100"),
            (-0.5, "-0.5"),
            (1_234_567.8, "1234567.8"),
            (f64::NAN, "0"),
        ] {
            assert_eq!(format_length(x), text);
        }
    }

    #[test]
    fn a_path_is_written_as_svg_reads_it() {
        let d: String =
            PathData::default().move_to(1.0, -2.5).line_to(3.0, 4.0).right(2.0).down(-1.0).into();
        assert_eq!(d, "M1 -2.5L3 4h2v-1");
        let points = [Point::new(0.0, 0.0), Point::new(5.0, 0.25)];
        assert_eq!(String::from(PathData::through(&points).closed()), "M0 0L5 0.3Z");
    }
}
