//! Draws the histogram beside a chart, such as that of the gaps between heartbeats: a fixed number
//! of bins, and a fitted probability density curve with a shaded tail.
//!
//! The tail is the area under the curve to the right of `Distribution::tail_start`, if that field
//! is set.

use crate::labels::{FONT_SIZE_MIN, Face, text_width};
use crate::shapes::{Anchor, Drawing, Point, Shape};
use crate::svg::path::PathData;
use lesson::chart::Distribution;
use lesson::format_number;

/// Number of bins.
const BINS: usize = 32;
const MARGIN_TOP: f64 = 6.0;
const MARGIN_BOTTOM: f64 = 15.0;
const MARGIN_SIDE: f64 = 3.0;

/// Draws the distribution at the given size.
pub fn histogram(distribution: &Distribution, width: f64, height: f64) -> Drawing {
    let (width, height) = (width.max(40.0), height.max(40.0));
    let (from, to) = distribution.x_range;
    let (baseline, bin_width) = (height - MARGIN_BOTTOM, (to - from) / BINS as f64);
    let heights = densities(distribution, bin_width);
    let fitted = distribution.fitted_density.iter().map(|(_, density)| *density);
    let max_density = heights.iter().copied().chain(fitted).fold(0.0, f64::max).max(1e-12);
    let x = |value: f64| {
        MARGIN_SIDE + (width - 2.0 * MARGIN_SIDE) * ((value - from) / (to - from)).clamp(0.0, 1.0)
    };
    let y =
        |density: f64| baseline - (baseline - MARGIN_TOP) * (density / max_density).clamp(0.0, 1.0);
    let mut path = PathData::with_capacity(5 * BINS);
    for (at, high) in (0..).zip(&heights).filter(|(_, high)| **high > 0.0) {
        let (left, right) =
            (x(from + bin_width * f64::from(at)), x(from + bin_width * f64::from(at + 1)));
        let (bar_width, up) = (right - left - 0.6, baseline - y(*high));
        path = path.move_to(left + 0.3, baseline).down(-up).right(bar_width).down(up).closed();
    }
    let to_point = |(value, density): &(f64, f64)| Point::new(x(*value), y(*density));
    let inside = |(value, _): &&(f64, f64)| (from..=to).contains(value);
    let curve: Vec<Point> =
        distribution.fitted_density.iter().filter(inside).map(to_point).collect();
    let mut shapes = vec![Shape::path(path, "bins")];
    if let Some(tail) = distribution.tail_start {
        shapes.push(Shape::path(area(&curve, x(tail), baseline), "tail"));
    }
    shapes.push(Shape::path(PathData::through(&curve), "fit"));
    shapes.push(Shape::line(Point::new(0.0, baseline), Point::new(width, baseline), "rail"));
    let axis_label = |at: f64, anchor: Anchor, text: String| {
        Shape::text(Point::new(at, height - 3.0), anchor, text, "tick")
    };
    let ends = [from, to].map(|end| format!("{}{}", format_number(Some(end)), distribution.unit));
    if let Some(tail) = distribution.tail_start {
        let at = x(tail);
        let (head, low) = (Point::new(at, 0.0), Point::new(at, baseline));
        shapes.push(Shape::line(head, low, "tail-line"));
        // Round the label to about 1/500 of the axis range. The axis cannot be read more precisely.
        let resolution = crate::diagram::x_axis::nice_ceil((to - from) * 1e6 / 500.0) / 1e6;
        let text = format!(
            "{}{}",
            format_number(Some((tail / resolution).round() * resolution)),
            distribution.unit
        );
        let half = text_width(&text, FONT_SIZE_MIN, Face::Sans) / 2.0;
        let used = ends.each_ref().map(|end| text_width(end, FONT_SIZE_MIN, Face::Sans) + 5.0);
        if at - half > used[0] && at + half < width - used[1] {
            shapes.push(axis_label(at, Anchor::Middle, text));
        }
    }
    let [left, right] = ends;
    shapes.push(axis_label(0.0, Anchor::Start, left));
    shapes.push(axis_label(width, Anchor::End, right));
    let description = if heights.is_empty() {
        "nothing observed yet"
    } else {
        "bars for what was observed, a line for what was fitted to it"
    };
    let label = format!("{}: {description}. {}", distribution.title, distribution.tail_caption);
    Drawing { width, height, label, shapes }
}

/// Returns the density of each bin, or nothing if there are no samples. Samples beyond the axis
/// count toward the total, but are in no bin.
fn densities(distribution: &Distribution, bin_width: f64) -> Vec<f64> {
    if distribution.samples.is_empty() {
        return Vec::new();
    }
    let mut counts = [0_u32; BINS];
    for sample in &distribution.samples {
        let at = (sample - distribution.x_range.0) / bin_width;
        // The upper end of the axis belongs to the last bin.
        let at = if *sample == distribution.x_range.1 { at - 0.5 } else { at };
        if at >= 0.0
            && let Some(count) = counts.get_mut(at as usize)
        {
            *count += 1;
        }
    }
    let whole = distribution.samples.len() as f64 * bin_width;
    counts.iter().map(|count| f64::from(*count) / whole).collect()
}

/// Returns the area under `curve` to the right of `left`.
fn area(curve: &[Point], left: f64, baseline: f64) -> PathData {
    let after = curve.partition_point(|point| point.x < left);
    let Some(last) = curve.last().filter(|_| after < curve.len()) else {
        return PathData::default();
    };
    let mut path = PathData::default().move_to(left.max(curve[0].x), baseline);
    if let Some(before) = after.checked_sub(1) {
        let (a, b) = (curve[before], curve[after]);
        let cut = a.toward(b, (left - a.x) / (b.x - a.x));
        path = path.line_to(cut.x, cut.y);
    }
    path = curve[after..].iter().fold(path, |path, point| path.line_to(point.x, point.y));
    path.line_to(last.x, baseline).closed()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn gaps(samples: &[f64], tail: f64) -> Distribution {
        Distribution {
            x_range: (0.0, 32.0),
            samples: samples.to_vec(),
            fitted_density: vec![(0.0, 0.0), (16.0, 0.1), (32.0, 0.0)],
            tail_start: Some(tail),
            ..Distribution::default()
        }
    }

    fn path(scene: &Drawing, wanted: &str) -> String {
        let found = scene.shapes.iter().find_map(|shape| match shape {
            Shape::Path { d, class } if class == wanted => Some(d.clone()),
            _ => None,
        });
        found.expect("it is drawn")
    }

    /// Every sample is in its bin, and the bars sum to the fraction of samples on the axis.
    #[test]
    fn bars_are_densities() {
        let it = gaps(&[0.0, 0.5, 3.0, 31.9, 32.0, 40.0, -1.0, 1e300], 8.0);
        let bars = densities(&it, 1.0);
        let share = |count: f64| count / 8.0;
        assert_eq!((bars[0], bars[3], bars[31]), (share(2.0), share(1.0), share(2.0)));
        assert_eq!(bars.iter().sum::<f64>(), share(5.0));
    }

    #[test]
    fn the_tail_is_cut_where_it_begins() {
        let drawn = |tail: f64| histogram(&gaps(&[5.0], tail), 70.0, 115.0);
        // The x-axis runs from x = 3 to 67, so the value 24 is at x = 51. The baseline is at y
        // = 100. The only bar has density 1 and is 94 high. The curve's peak has density 0.1, so it
        // is 9.4 high. At the value 24, the curve is half as high as its peak.
        assert_eq!(path(&drawn(24.0), "tail"), "M51 100L51 95.3L67 100L67 100Z");
        assert_eq!(path(&drawn(0.0), "tail"), "M3 100L3 100L35 90.6L67 100L67 100Z");
        assert_eq!(path(&drawn(99.0), "tail"), "M67 100L67 100L67 100L67 100Z");
        assert_eq!(path(&histogram(&gaps(&[], 24.0), 70.0, 115.0), "bins"), "");
    }
}
