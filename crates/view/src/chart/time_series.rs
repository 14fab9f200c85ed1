//! Draws the chart below the space-time diagram, such as a failure detector's suspicion over time.
//! It has axes, labeled curves, threshold lines, shaded intervals, and an overlay over the time
//! after the current event. `y_axis.rs` chooses the range of the y-axis.
//!
//! The chart shares its x-axis with the diagram. A data series is a `ChartSeries`, its sampled
//! values are a `SampledSeries`, and a threshold is a `ChartThreshold`.
//!
//! Below the plot area, each series has a row of small marks that show events. If there are many
//! series, they share one row.

use super::line_class;
use super::y_axis::{ROW_HEIGHT, ROWS_MAX, TIME_LABELS_HEIGHT, YAxis, step};
use crate::diagram::layout;
use crate::diagram::playhead;
use crate::diagram::viewport::time_at_scale;
use crate::diagram::x_axis::Scale;
use crate::diagram::{SpacetimeOptions, scale_of};
use crate::label_placement::{BoundingBox, Placer};
use crate::labels::{FONT_SIZE_MIN, Face, text_width, tone_class, truncate_to_width};
use crate::shapes::{Anchor, Drawing, Group, Point, Shape, Target};
use crate::svg::path::PathData;
use lesson::chart::{Chart, ChartSeries, ChartThreshold, SampledSeries};
use lesson::format_number;
use lesson::run::trace::{StateInterval, Trace};
use sim::time::Time;

/// Horizontal distance between the samples of a curve.
const SAMPLE_SPACING: f64 = 2.0;
/// Minimum distance between labels on the y-axis.
const Y_LABEL_GAP: f64 = 26.0;
const TEXT_SIZE: f64 = FONT_SIZE_MIN;
/// Horizontal distance between the candidate positions of a threshold's label.
const LEVEL_LABEL_PITCH: f64 = 24.0;

/// Options for drawing a chart.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ChartOptions {
    /// The chart's index in [`Trace::charts`].
    pub chart_index: usize,
    /// The height, in drawing units.
    pub height: f64,
    /// The index of the highlighted line.
    pub highlighted_line: Option<usize>,
    /// A fixed maximum for the y-axis, used while the user drags a threshold (`ChartThreshold`).
    pub fixed_y_max: Option<f64>,
}

/// Returns the times at which to sample the curves of a chart below a diagram with these options.
pub fn sample_times(trace: &Trace, options: &SpacetimeOptions) -> Vec<Time> {
    let scale = scale_of(trace, options);
    let columns = ((scale.right - scale.left) / SAMPLE_SPACING) as u32;
    let end = trace.record(trace.last()).time;
    let x = |column: u32| scale.left + SAMPLE_SPACING * f64::from(column);
    let mut times: Vec<Time> = (0..=columns)
        .map(|column| time_at_scale(trace, &scale, options.axis, x(column)).min(end))
        .collect();
    times.dedup();
    times
}

/// Returns the index of the line that belongs to `target`.
pub fn line_of_target(chart: &Chart, target: Option<Target>) -> Option<usize> {
    let Some(Target::Node(node)) = target else { return None };
    chart.series.iter().position(|line| line.node == Some(node))
}

/// The data and axes from which one chart is drawn.
struct Frame<'t> {
    trace: &'t Trace,
    chart: &'t Chart,
    scale: Scale,
    y_axis: YAxis,
    options: &'t SpacetimeOptions,
    chart_options: &'t ChartOptions,
    /// The x-coordinate of the playhead.
    playhead_x: f64,
}

/// Draws a chart with the playhead at event `cursor`. The `curves` must be sampled on
/// [`sample_times`].
pub fn chart(
    trace: &Trace,
    cursor: u32,
    options: &SpacetimeOptions,
    chart_options: &ChartOptions,
    curves: &[SampledSeries],
) -> Drawing {
    let scale = scale_of(trace, options);
    let (chart, playhead_x) =
        (&trace.charts[chart_options.chart_index], scale.x_event(trace, cursor));
    let frame = Frame {
        trace,
        chart,
        scale,
        y_axis: YAxis::new(trace, chart_options),
        options,
        chart_options,
        playhead_x,
    };
    let mut placer = frame.placer();
    let mut shapes = frame.axes();
    let lines = || chart.series.iter().zip(curves).enumerate();
    for (at, (line, curve)) in lines() {
        shapes.extend(frame.shades(at, line, curve));
    }
    let chosen = |at: &usize| Some(*at) == chart_options.highlighted_line;
    for (at, (line, curve)) in lines().filter(|(at, _)| !chosen(at)) {
        shapes.push(frame.line(at, line, curve));
    }
    for (at, (line, curve)) in lines().filter(|(at, _)| chosen(at)) {
        shapes.push(frame.line(at, line, curve));
    }
    shapes.extend(frame.future_overlay());
    shapes.extend(chart.thresholds.iter().map(|level| frame.level(level, &mut placer)));
    if !options.hides_future && options.last_revealed.is_none_or(|until| until >= trace.last()) {
        let first = lines().filter(|(at, _)| chosen(at));
        let names = first.chain(lines().filter(|(at, _)| !chosen(at)));
        shapes.extend(
            names.filter_map(|(at, (line, it))| frame.line_label(at, line, it, &mut placer)),
        );
    }
    shapes.extend(frame.playhead(cursor));
    let label = frame.label(cursor);
    Drawing { width: layout::width(options), height: chart_options.height, label, shapes }
}

impl Frame<'_> {
    /// Returns a placer that keeps labels off the title, the playhead and the thresholds' lines.
    fn placer(&self) -> Placer {
        let (mut placer, right) = (Placer::default(), self.scale.right);
        placer.reserve(BoundingBox { left: 0.0, top: 0.0, right, bottom: 14.0 });
        let playhead = Point::new(self.playhead_x, self.y_axis.bottom_y);
        placer.reserve(BoundingBox::around(playhead, 6.0, 2.0 * self.y_axis.bottom_y));
        for y in self.chart.thresholds.iter().map(|level| self.y_axis.y(level.value)) {
            placer.reserve(BoundingBox { left: 0.0, top: y, right, bottom: y });
        }
        placer
    }

    fn axes(&self) -> Vec<Shape> {
        let (left, right, y_axis) = (self.scale.left, self.scale.right, &self.y_axis);
        let unit = if self.chart.unit.is_empty() { "" } else { ", " };
        let title = format!("{}{unit}{}", self.chart.title, self.chart.unit);
        let title = truncate_to_width(&title, right, TEXT_SIZE, Face::Sans);
        let mut shapes =
            vec![Shape::text(Point::new(2.0, 11.0), Anchor::Start, title, "axis-name")];
        let step = step(y_axis.max_value * Y_LABEL_GAP / (y_axis.bottom_y - y_axis.top_y).max(1.0));
        let values = (0..64).map(|k| f64::from(k) * step);
        for value in values.take_while(|value| *value <= y_axis.max_value * 1.000_001) {
            let y = y_axis.y(value);
            let class = if value == 0.0 { "rail" } else { "grid" };
            shapes.push(Shape::line(Point::new(left, y), Point::new(right, y), class));
            let at = Point::new(left - 12.0, y + 4.2);
            shapes.push(Shape::text(at, Anchor::End, format_number(Some(value)), "tick"));
        }
        for (x, text) in self.scale.ticks() {
            let (top, low) = (Point::new(x, y_axis.top_y), Point::new(x, y_axis.bottom_y));
            shapes.push(Shape::line(top, low, "grid"));
            let half = text_width(&text, TEXT_SIZE, Face::Sans) / 2.0;
            let at = Point::new(x.clamp(left, right + 8.0 - half), self.chart_options.height - 3.0);
            shapes.push(Shape::text(at, Anchor::Middle, text, "tick"));
        }
        shapes
    }

    /// Splits a curve into polylines at the points where it has no value.
    fn polylines(&self, curve: &SampledSeries) -> Vec<Vec<Point>> {
        let mut pieces = vec![Vec::new()];
        for sample in &curve.samples {
            let Some(value) = sample.value else {
                pieces.push(Vec::new());
                continue;
            };
            let x = self.scale.x_time_after_event(self.trace, sample.after_event, sample.time);
            let point = Point::new(x, self.y_axis.y(value));
            if let Some(piece) = pieces.last_mut()
                && piece.last() != Some(&point)
            {
                piece.push(point);
            }
        }
        let (left, right) = (self.scale.left, self.scale.right);
        let pieces = pieces.iter().map(|piece| clip(piece, left, right));
        pieces.filter(|piece| !piece.is_empty()).collect()
    }

    fn line(&self, at: usize, line: &ChartSeries, curve: &SampledSeries) -> Shape {
        let mut class = line_class(at);
        class.push_str(match self.chart_options.highlighted_line {
            Some(chosen) if chosen == at => " chosen",
            Some(_) => " aside",
            None => "",
        });
        let pieces = self.polylines(curve);
        let path =
            pieces.iter().fold(PathData::default(), |path, it| path.append(PathData::through(it)));
        let mut shapes = vec![Shape::path(path, "curve-line")];
        shapes.extend(self.row(at).map(|y| self.event_marks(curve, y)));
        Shape::Group(Group {
            class: class.into(),
            target: line.node.map(Target::Node),
            label: Some(line.name.clone()),
            shapes,
            ..Group::default()
        })
    }

    /// Returns the y-coordinate of the top of the row of event marks for line `at`. Returns `None`
    /// if the lines share one row and another line is highlighted.
    fn row(&self, at: usize) -> Option<f64> {
        let row = if self.chart.series.len() <= ROWS_MAX {
            at
        } else if self.chart_options.highlighted_line.is_none_or(|chosen| chosen == at) {
            0
        } else {
            return None;
        };
        Some(self.y_axis.bottom_y + 1.0 + ROW_HEIGHT * row as f64)
    }

    fn event_marks(&self, curve: &SampledSeries, y: f64) -> Shape {
        let mut path = PathData::default();
        let mut last = f64::NEG_INFINITY;
        for at in &curve.tick_events {
            let x = self.scale.x_event(self.trace, *at);
            if x - last >= 1.0 {
                path = path.move_to(x, y).down(ROW_HEIGHT - 1.5);
                last = x;
            }
        }
        Shape::path(path, "curve-ticks")
    }

    /// Shades the intervals in which a node is in one of the states that `line.shades` lists. The
    /// shading is drawn under the line's curve and in its row of event marks.
    fn shades(&self, at: usize, line: &ChartSeries, curve: &SampledSeries) -> Vec<Shape> {
        let shaded = |bar: &&StateInterval| {
            let same = |shade: &&lesson::chart::ShadedState| {
                shade.node == bar.node && shade.state_label == bar.state.words
            };
            line.shaded_states.iter().find(same).is_some()
        };
        let pieces = self.polylines(curve);
        let x = |event: u32| self.scale.x_event(self.trace, event);
        let mut shapes = Vec::new();
        for bar in self.trace.state_intervals.iter().filter(shaded) {
            let left = x(bar.start_event).max(self.scale.left);
            let right = bar.end_event.map_or(x(self.trace.last()), x).min(self.scale.right);
            if right <= left {
                continue;
            }
            let areas = pieces.iter().map(|piece| self.area(piece, left, right));
            let path = areas.fold(PathData::default(), PathData::append);
            let mut inner = vec![Shape::path(path, "shade-area")];
            inner.extend(self.row(at).map(|y| Shape::Rect {
                at: Point::new(left, y),
                width: (right - left).max(1.0),
                height: ROW_HEIGHT - 1.5,
                r: 1.0,
                class: "bar-box".into(),
            }));
            let name = self.trace.name(bar.node);
            shapes.push(Shape::Group(Group {
                class: format!("bar shade {}", tone_class(bar.state.tone)).into(),
                target: Some(Target::Event(bar.start_event)),
                label: Some(format!("{name}: {}", bar.state.words)),
                shapes: inner,
                ..Group::default()
            }));
        }
        shapes
    }

    /// Returns the area under a polyline between `left` and `right`.
    fn area(&self, piece: &[Point], left: f64, right: f64) -> PathData {
        let points = clip(piece, left, right);
        let (Some(first), Some(last)) = (points.first(), points.last()) else {
            return PathData::default();
        };
        let path = PathData::default().move_to(first.x, self.y_axis.bottom_y);
        let path = points.iter().fold(path, |path, point| path.line_to(point.x, point.y));
        path.line_to(last.x, self.y_axis.bottom_y).closed()
    }

    /// Draws a translucent overlay over the time after the playhead. The overlay is opaque where
    /// the run is not revealed yet, and everywhere while the story asks a question.
    fn future_overlay(&self) -> Vec<Shape> {
        let left = self.playhead_x.max(self.scale.left) + 0.7;
        let revealed_x = match self.options.last_revealed.filter(|until| *until < self.trace.last())
        {
            _ if self.options.hides_future => left,
            Some(until) => self.scale.x_event(self.trace, until).max(left),
            None => f64::INFINITY,
        };
        let end = self.scale.right + 2.0;
        let overlay = |(from, to, class): (f64, f64, &'static str)| {
            (from + 2.0 < to).then(|| Shape::Rect {
                at: Point::new(from, self.y_axis.top_y - 2.0),
                width: to - from,
                height: self.chart_options.height - TIME_LABELS_HEIGHT - self.y_axis.top_y + 2.0,
                r: 0.0,
                class: class.into(),
            })
        };
        let overlays = [(left, revealed_x.min(end), "veil"), (revealed_x, end, "veil discreet")];
        overlays.into_iter().filter_map(overlay).collect()
    }

    /// Draws a threshold. Its label takes the leftmost free place above the line, or else below it.
    /// The other two rows lie beyond a second threshold that is too close.
    fn level(&self, level: &ChartThreshold, placer: &mut Placer) -> Shape {
        let (y, Scale { left, right, .. }) = (self.y_axis.y(level.value), &self.scale);
        let text = format!("{} {}", level.label, format_number(Some(level.value)));
        let width = text_width(&text, TEXT_SIZE, Face::Sans);
        let space = |at: &Point| {
            let center = Point::new(at.x + width / 2.0, at.y - 3.5);
            BoundingBox::around(center, width + 8.0, TEXT_SIZE + 1.0)
        };
        let mut candidates = Vec::new();
        for baseline in [y - 4.0, y + 12.0, y - 18.0, y + 26.0] {
            let column = |index: u8| left + 10.0 + LEVEL_LABEL_PITCH * f64::from(index);
            candidates.extend((0..16).map(|index| Point::new(column(index), baseline)));
        }
        candidates.retain(|at| at.x + width <= *right && at.y < self.y_axis.bottom_y);
        let line = Shape::line(Point::new(*left, y), Point::new(*right, y), "level-line");
        let mut shapes = vec![line];
        if let Some(index) = placer.place(candidates.iter().map(space)) {
            shapes.push(Shape::text(candidates[index], Anchor::Start, text, "level-text"));
        }
        let class = format!("level {}", tone_class(level.tone)).into();
        Shape::Group(Group { class, shapes, ..Group::default() })
    }

    /// Labels a line at its right end, if there is room.
    fn line_label(
        &self,
        at: usize,
        line: &ChartSeries,
        curve: &SampledSeries,
        placer: &mut Placer,
    ) -> Option<Shape> {
        let point = *self.polylines(curve).last()?.last()?;
        let width = text_width(&line.name, TEXT_SIZE, Face::Sans);
        let x = (point.x - 4.0).min(self.scale.right - 2.0);
        let candidates = [-4.0, 7.0, -15.0, 18.0, -26.0].map(|by| point.y + by);
        let spaces = candidates.map(|y| {
            BoundingBox::around(Point::new(x - width / 2.0, y - 3.5), width, TEXT_SIZE + 1.0)
        });
        let fits = |space: &BoundingBox| {
            space.left > self.scale.left && space.bottom < self.y_axis.bottom_y + 1.0
        };
        let in_plot: Vec<BoundingBox> = spaces.into_iter().filter(fits).collect();
        let chosen = in_plot[placer.place(in_plot.iter().copied())?];
        let class = format!("{} end", line_class(at));
        let text = Shape::text(
            Point::new(chosen.right, chosen.bottom - 2.0),
            Anchor::End,
            line.name.clone(),
            "curve-name",
        );
        Some(Shape::Group(Group { class: class.into(), shapes: vec![text], ..Group::default() }))
    }

    fn playhead(&self, cursor: u32) -> Option<Shape> {
        let line = Shape::line(
            Point::new(0.0, self.y_axis.top_y - 4.0),
            Point::new(0.0, self.chart_options.height - TIME_LABELS_HEIGHT),
            "playhead-line",
        );
        self.scale.contains(self.playhead_x).then(|| {
            Shape::Group(Group {
                at: Point::new(self.playhead_x, 0.0),
                class: "playhead".into(),
                motion: playhead::motion(self.trace, &self.scale, self.options.axis, cursor),
                shapes: vec![line],
                ..Group::default()
            })
        })
    }

    fn label(&self, cursor: u32) -> String {
        let values = self.trace.chart_values_at_event(self.chart_options.chart_index, cursor);
        let now = self.trace.record(cursor).time;
        let value = |(line, value): (&ChartSeries, Option<f64>)| {
            format!("{} {}", line.name, self.y_axis.format_value(value))
        };
        let values: Vec<String> = self.chart.series.iter().zip(values).map(value).collect();
        let level = |level: &ChartThreshold| {
            format!("; {} at {}", level.label, format_number(Some(level.value)))
        };
        let levels: String = self.chart.thresholds.iter().map(level).collect();
        format!("{} over time. At {now}: {}{levels}.", self.chart.title, values.join(", "))
    }
}

/// Clips a polyline to the range from `left` to `right`.
fn clip(piece: &[Point], left: f64, right: f64) -> Vec<Point> {
    let cut = |x: f64| {
        let after = piece.partition_point(|point| point.x < x);
        let (a, b) = (piece.get(after.checked_sub(1)?)?, piece.get(after)?);
        (b.x > x).then(|| a.toward(*b, (x - a.x) / (b.x - a.x)))
    };
    let mut points: Vec<Point> = cut(left).into_iter().collect();
    points.extend(piece.iter().filter(|point| (left..=right).contains(&point.x)));
    points.extend(cut(right));
    points
}
