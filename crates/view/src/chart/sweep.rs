//! Draws the graph of a sweep under "Many runs", which measures runs at each value of one
//! parameter. The graph has axes, a legend, the measured means with their 95% confidence bands, and
//! the curves that theory predicts.
//!
//! The x-axis shows the parameter's values, and the y-axis shows the measured quantity. Either axis
//! can be logarithmic. Measured lines have a marker at each mean, and theoretical curves have none.

use super::line_class;
use super::y_axis::step;
use crate::labels::{FONT_SIZE_MIN, Face, text_width, truncate_to_width};
use crate::shapes::{Anchor, Drawing, Group, Point, Shape};
use crate::svg::path::PathData;
use lesson::run::SampleSummary;
use lesson::{AxisScale, format_number, format_rounded};

const MARGIN_TOP: f64 = 22.0;
/// Height of the bottom margin, which holds the x-axis labels and the parameter's name.
const MARGIN_BOTTOM: f64 = 34.0;
/// Padding between the ends of the x-axis and the outermost values.
const PAD: f64 = 12.0;
/// Minimum distance between labels on the y-axis.
const Y_LABEL_GAP: f64 = 24.0;
const TEXT_SIZE: f64 = FONT_SIZE_MIN;
/// Half the size of a marker.
const MARKER_RADIUS: f64 = 3.4;

/// The data of a sweep's graph.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Graph {
    /// The measured quantity, with its unit.
    pub title: String,
    /// The name of the varied parameter.
    pub varied_param_name: String,
    /// The parameter's values from left to right, as text and, if numeric, as a number.
    pub x_values: Vec<(String, Option<f64>)>,
    /// The scale of the x-axis, if all values are numeric.
    pub x_spacing: AxisScale,
    /// The scale of the y-axis.
    pub y_spacing: AxisScale,
    /// The lines, each with one data point per value.
    pub lines: Vec<GraphLine>,
}

/// A line of a graph.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct GraphLine {
    /// The line's name.
    pub name: String,
    /// For each of the parameter's values: the measurement, and the mean that theory predicts.
    pub data_points: Vec<(Option<SampleSummary>, Option<f64>)>,
}

/// A drawn graph, with the positions of its markers.
#[derive(Clone, Debug, PartialEq)]
pub struct DrawnGraph {
    /// The drawing.
    pub drawing: Drawing,
    /// The line index, value index and position of each marker.
    pub marker_positions: Vec<(usize, usize, Point)>,
}

/// The two axes of a graph.
struct Frame<'g> {
    graph: &'g Graph,
    xs: Vec<f64>,
    left: f64,
    right: f64,
    bottom: f64,
    y_min: f64,
    y_max: f64,
}

/// Draws `graph` at the given size.
pub fn graph(graph: &Graph, width: f64, height: f64) -> DrawnGraph {
    let (width, height) = (width.max(120.0), height.max(90.0));
    let (y_min, y_max) = y_range(graph);
    let bottom = height - MARGIN_BOTTOM;
    let mut frame =
        Frame { graph, xs: Vec::new(), left: 0.0, right: width - 2.0, bottom, y_min, y_max };
    let ticks = frame.ticks();
    let label_widths = ticks.iter().map(|(_, text)| text_width(text, TEXT_SIZE, Face::Sans));
    frame.left = label_widths.fold(0.0, f64::max) + 8.0;
    frame.xs = x_positions(graph, frame.left + PAD, frame.right - PAD);
    let mut shapes = frame.axes(&ticks, height);
    for (at, line) in graph.lines.iter().enumerate() {
        shapes.push(frame.line(at, line));
    }
    let mut marker_positions = Vec::new();
    for (number, line) in graph.lines.iter().enumerate() {
        for (value, (measured, _)) in line.data_points.iter().enumerate() {
            marker_positions.extend(
                measured.map(|measured| (number, value, frame.point(value, measured.mean))),
            );
        }
    }
    DrawnGraph { drawing: Drawing { width, height, label: label(graph), shapes }, marker_positions }
}

/// Draws a legend of the given width, with an entry for each line and optionally one for the
/// theory.
pub fn legend(names: &[&str], theory: Option<&str>, width: f64) -> Drawing {
    let (mut at, mut shapes) = (Point::new(0.0, 0.0), Vec::new());
    let mut entry = |class: String, name: &str, marked: Option<usize>| {
        let entry_width = 26.0 + text_width(name, TEXT_SIZE, Face::Sans) + 14.0;
        if at.x > 0.0 && at.x + entry_width > width {
            at = Point::new(0.0, at.y + 16.0);
        }
        let (y, from) = (at.y + 8.0, at.x);
        let line = [Point::new(from, y), Point::new(from + 22.0, y)];
        let kind = if marked.is_some() { "curve-line" } else { "curve-theory" };
        let mut inner = vec![Shape::path(PathData::through(&line), kind)];
        inner.extend(marked.map(|number| marker(number, Point::new(from + 11.0, y))));
        inner.push(Shape::text(
            Point::new(from + 27.0, y + 3.5),
            Anchor::Start,
            name,
            "legend-text",
        ));
        shapes.push(Shape::Group(Group { class: class.into(), shapes: inner, ..Group::default() }));
        at.x += entry_width;
    };
    for (number, name) in names.iter().enumerate() {
        entry(line_class(number), name, Some(number));
    }
    if let Some(theory) = theory {
        entry("curve".to_string(), theory, None);
    }
    let label = format!("Lines: {}", names.join(", "));
    Drawing { width, height: at.y + 18.0, label, shapes }
}

/// Returns the range of the y-axis.
fn y_range(graph: &Graph) -> (f64, f64) {
    let dots = || graph.lines.iter().flat_map(|line| &line.data_points);
    let measured = || dots().filter_map(|(measured, _)| *measured);
    let theory = || dots().filter_map(|(_, theory)| *theory);
    let tops = measured().map(|measured| measured.confidence_interval.1).chain(theory());
    let max = tops.fold(1e-9, f64::max);
    let lows =
        measured().map(|measured| measured.mean).chain(theory()).filter(|value| *value > 0.0);
    match graph.y_spacing {
        AxisScale::Linear => (0.0, max * 1.04),
        AxisScale::Log => {
            let min = lows.fold(max, f64::min);
            (
                power_of_ten(libm::log10(min).floor()),
                power_of_ten(libm::log10(max).ceil()).max(min * 10.0),
            )
        }
    }
}

fn power_of_ten(exponent: f64) -> f64 {
    libm::pow(10.0, exponent)
}

/// Returns the x-coordinate of each value.
fn x_positions(graph: &Graph, left: f64, right: f64) -> Vec<f64> {
    let amounts: Option<Vec<f64>> = graph.x_values.iter().map(|(_, amount)| *amount).collect();
    let logarithms = |all: Vec<f64>| -> Option<Vec<f64>> {
        all.into_iter().map(|it| (it > 0.0).then(|| libm::log10(it))).collect()
    };
    let spaced = match graph.x_spacing {
        AxisScale::Linear => amounts,
        AxisScale::Log => amounts.and_then(logarithms),
    };
    let even = || (0..graph.x_values.len()).map(|at| at as f64).collect();
    let spaced: Vec<f64> = spaced.unwrap_or_else(even);
    let min = spaced.iter().copied().fold(f64::INFINITY, f64::min);
    let max = spaced.iter().copied().fold(f64::NEG_INFINITY, f64::max);
    if max - min < 1e-9 {
        return spaced.iter().map(|_| (left + right) / 2.0).collect();
    }
    spaced.iter().map(|it| left + (right - left) * (it - min) / (max - min)).collect()
}

impl Frame<'_> {
    fn y(&self, value: f64) -> f64 {
        let fraction = match self.graph.y_spacing {
            AxisScale::Linear => value / self.y_max,
            AxisScale::Log if value <= 0.0 => 0.0,
            AxisScale::Log => {
                libm::log10(value / self.y_min) / libm::log10(self.y_max / self.y_min)
            }
        };
        self.bottom - (self.bottom - MARGIN_TOP) * fraction.clamp(0.0, 1.0)
    }

    fn point(&self, at: usize, value: f64) -> Point {
        Point::new(self.xs[at], self.y(value))
    }

    /// Returns the round values on the y-axis, with their labels.
    fn ticks(&self) -> Vec<(f64, String)> {
        let text = |value: f64| (value, format_number(Some(value)));
        match self.graph.y_spacing {
            AxisScale::Linear => {
                let step = step(self.y_max * Y_LABEL_GAP / (self.bottom - MARGIN_TOP));
                let values = (0..32).map(|k| f64::from(k) * step);
                values.take_while(|value| *value <= self.y_max).map(text).collect()
            }
            AxisScale::Log => {
                let decades = libm::log10(self.y_max / self.y_min).round().max(1.0);
                // Skip decades if the labels would not fit otherwise.
                let decades_per_tick =
                    (decades * Y_LABEL_GAP / (self.bottom - MARGIN_TOP)).ceil().max(1.0);
                let values =
                    (0..32).map(|k| self.y_min * power_of_ten(f64::from(k) * decades_per_tick));
                values.take_while(|value| *value <= self.y_max * 1.001).map(text).collect()
            }
        }
    }

    fn axes(&self, ticks: &[(f64, String)], height: f64) -> Vec<Shape> {
        let title = truncate_to_width(&self.graph.title, self.right, TEXT_SIZE, Face::Sans);
        let mut shapes =
            vec![Shape::text(Point::new(0.0, 11.0), Anchor::Start, title, "axis-name")];
        for (value, text) in ticks {
            let y = self.y(*value);
            let class = if y >= self.bottom - 0.01 { "rail" } else { "grid" };
            shapes.push(Shape::line(Point::new(self.left, y), Point::new(self.right, y), class));
            let at = Point::new(self.left - 6.0, y + 3.5);
            shapes.push(Shape::text(at, Anchor::End, text.clone(), "tick"));
        }
        let mut min_label_x = 0.0;
        for (x, (text, _)) in self.xs.iter().zip(&self.graph.x_values) {
            let (foot, low) = (Point::new(*x, self.bottom), Point::new(*x, self.bottom + 3.0));
            shapes.push(Shape::line(foot, low, "rail"));
            let half = text_width(text, TEXT_SIZE, Face::Sans) / 2.0;
            let middle = x.clamp(half, self.right - half);
            if middle - half >= min_label_x {
                let at = Point::new(middle, self.bottom + 13.0);
                shapes.push(Shape::text(at, Anchor::Middle, text.clone(), "tick"));
                min_label_x = middle + half + 5.0;
            }
        }
        let at = Point::new((self.left + self.right) / 2.0, height - 4.0);
        let over = truncate_to_width(
            &self.graph.varied_param_name,
            self.right - self.left,
            TEXT_SIZE,
            Face::Sans,
        );
        shapes.push(Shape::text(at, Anchor::Middle, over, "axis-name"));
        shapes
    }

    fn line(&self, number: usize, line: &GraphLine) -> Shape {
        let measured = || {
            let measured = |(at, (measured, _)): (usize, &(Option<SampleSummary>, _))| {
                Some((at, (*measured)?))
            };
            line.data_points.iter().enumerate().filter_map(measured)
        };
        let theory = line.data_points.iter().enumerate();
        let theory: Vec<Point> =
            theory.filter_map(|(at, (_, mean))| Some(self.point(at, (*mean)?))).collect();
        let high: Vec<Point> =
            measured().map(|(at, one)| self.point(at, one.confidence_interval.1)).collect();
        let low: Vec<Point> =
            measured().map(|(at, one)| self.point(at, one.confidence_interval.0)).collect();
        let means: Vec<Point> = measured().map(|(at, one)| self.point(at, one.mean)).collect();
        let around: Vec<Point> = high.iter().chain(low.iter().rev()).copied().collect();
        let band = if around.is_empty() {
            PathData::default()
        } else {
            PathData::through(&around).closed()
        };
        let whiskers = high.iter().zip(&low);
        let whiskers = whiskers.fold(PathData::default(), |stroke, (high, low)| {
            stroke.move_to(high.x, high.y).down(low.y - high.y)
        });
        let mut shapes = vec![
            Shape::path(band, "band"),
            Shape::path(PathData::through(&theory), "curve-theory"),
            Shape::path(PathData::through(&means), "curve-line"),
            Shape::path(whiskers, "whiskers"),
        ];
        shapes.extend(means.iter().map(|at| marker(number, *at)));
        Shape::Group(Group {
            class: line_class(number).into(),
            label: Some(line.name.clone()).filter(|name| !name.is_empty()),
            shapes,
            ..Group::default()
        })
    }
}

/// Draws a line's marker: a disc, square, triangle or diamond.
fn marker(number: usize, at: Point) -> Shape {
    let corners = |all: &[(f64, f64)]| {
        let to_point =
            |(x, y): &(f64, f64)| Point::new(at.x + x * MARKER_RADIUS, at.y + y * MARKER_RADIUS);
        let all: Vec<Point> = all.iter().map(to_point).collect();
        Shape::path(PathData::through(&all).closed(), "dot")
    };
    match number % 4 {
        0 => Shape::Circle { at, r: MARKER_RADIUS, class: "dot".into() },
        1 => corners(&[(-0.9, -0.9), (0.9, -0.9), (0.9, 0.9), (-0.9, 0.9)]),
        2 => corners(&[(0.0, -1.2), (1.15, 0.85), (-1.15, 0.85)]),
        _ => corners(&[(0.0, -1.3), (1.3, 0.0), (0.0, 1.3), (-1.3, 0.0)]),
    }
}

/// Returns the graph's accessible label, with one sentence per line.
fn label(graph: &Graph) -> String {
    let mut text = format!("{} over {}.", graph.title, graph.varied_param_name);
    for line in &graph.lines {
        let readings = graph.x_values.iter().zip(&line.data_points).filter_map(
            |((value, _), (measured, _))| {
                Some(format!("{value}: {}", format_rounded((*measured)?.mean)))
            },
        );
        let readings: Vec<String> = readings.collect();
        let name = if line.name.is_empty() { "Measured" } else { &line.name };
        text.push_str(&format!(" {name}: {}.", readings.join("; ")));
    }
    text
}

#[cfg(test)]
mod tests;
