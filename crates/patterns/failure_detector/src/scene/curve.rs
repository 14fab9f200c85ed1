//! Draws the bell curve of the gaps that the monitor expects between a service's heartbeats. It
//! appears in the scene's inset, with a dot for each recent gap. Lines mark the threshold and the
//! time since the last heartbeat. A magnifying lens shows the tail if it is too thin to see.
//!
//! The *silence* is the time since the last heartbeat. The *tail* is the area under the curve to
//! the right of the silence: the probability that a gap is at least that long.

use super::fleet::Fleet;
use super::labels::{caption, label, seconds};
use super::row::MonitorView;
use crate::engine::gaps::Gaps;
use crate::engine::phi;
use crate::engine::suspicion_level::Fit;
use crate::{FailureDetector, Model};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape};
use sim::Span;

/// The key of the item whose bounds are the frame of the inset's plot.
pub(super) const SKETCH: &str = "sketch";
/// Number of line segments in the curve.
const SEGMENTS: u32 = 48;
/// Number of recent gaps that are drawn as dots.
const DOTS: usize = 24;
/// From this suspicion level (φ) on, the tail is too thin to see, so a magnifying lens is drawn.
const LENS_PHI: f64 = 2.0;
const LENS_RADIUS: f64 = 25.0;
/// Maximum height of the curve. A taller curve would look like a spike.
const PEAK_MAX: f64 = 150.0;

/// The geometry of one service's curve. It is drawn in `frame`, whose bottom edge is the time axis.
#[derive(Copy, Clone)]
pub(super) struct Plot {
    model: Model,
    fit: Fit,
    frame: Rect,
    /// The gap at the right end of the axis, in microseconds.
    end: f64,
    /// The height of the tallest possible curve.
    peak: f64,
    /// The silence at which the failover threshold is reached.
    limit: Span,
}

impl Plot {
    pub(super) fn new(detector: &FailureDetector, view: &MonitorView<'_>, frame: Rect) -> Plot {
        let gaps = &view.watch.gaps;
        let limit = detector.crossing(gaps, detector.acting_threshold());
        // Extend the axis only by doubling. If the axis grew in proportion to the limit, it would
        // cancel out any widening of the curve, and the viewer would not see the change.
        let mut end = 2.8 * detector.heartbeat.0 as f64;
        while end < limit.0 as f64 {
            end *= 2.0;
        }
        let peak = frame.height.min(PEAK_MAX);
        Plot { model: detector.model, fit: detector.fit(gaps), frame, end, peak, limit }
    }

    /// Returns the plot of `gaps` that may fill all of `frame`, with an axis that ends at `end`.
    pub(super) fn up_to(detector: &FailureDetector, gaps: &Gaps, frame: Rect, end: Span) -> Plot {
        let (fit, limit) =
            (detector.fit(gaps), detector.crossing(gaps, detector.acting_threshold()));
        Plot { model: detector.model, fit, frame, end: end.0 as f64, peak: frame.height, limit }
    }

    pub(super) fn on_axis(&self, us: f64) -> Point {
        self.frame.at(self.frame.width * (us / self.end).clamp(0.0, 1.0), self.frame.height)
    }

    pub(super) fn frame(&self) -> Rect {
        self.frame
    }

    /// Returns the gap at this x on the axis, in microseconds.
    pub(super) fn gap_at(&self, x: f64) -> f64 {
        self.end * ((x - self.frame.x) / self.frame.width).clamp(0.0, 1.0)
    }

    /// Returns the height of the curve at a gap of `us` microseconds, as a fraction of the maximum
    /// height that a curve may have.
    fn height(&self, us: f64) -> f64 {
        let y = (us - self.fit.mean_us) / self.fit.sigma_us;
        let peak = (0.06 * self.end / self.fit.sigma_us).clamp(0.3, 1.0);
        match self.model {
            Model::Exponential => libm::exp(-us / self.fit.mean_us),
            Model::Logistic => peak * phi::logistic_density(y) / phi::logistic_density(0.0),
            _ => peak * phi::normal_density(y) / phi::normal_density(0.0),
        }
    }

    /// Returns the area under the curve for gaps longer than `from` microseconds.
    pub(super) fn area(&self, from: f64) -> Shape {
        let Fit { mean_us, sigma_us, .. } = self.fit;
        let reach = if self.model == Model::Exponential { self.end } else { 4.0 * sigma_us };
        let to = (mean_us + reach).min(self.end);
        let from = from.max(mean_us - reach).min(to);
        let gap = |step: u32| from + (to - from) * f64::from(step) / f64::from(SEGMENTS);
        let top = |us: f64| self.on_axis(us).offset(0.0, -self.peak * self.height(us));
        let mut points = vec![self.on_axis(from)];
        points.extend((0..=SEGMENTS).map(gap).map(top));
        points.push(self.on_axis(to));
        Shape::polygon(&points)
    }

    fn vertical_line(&self, span: Span, height: f64) -> Shape {
        Shape::path(self.on_axis(span.0 as f64), format!("M0 2V-{}", height as u32))
    }
}

/// Returns how many of the oldest gaps are bootstrap estimates: the two guesses with which the
/// monitor starts, before it has measured a gap.
pub(super) fn bootstrap_count(detector: &FailureDetector, gaps: &Gaps) -> usize {
    let first = Gaps::around(detector.heartbeat);
    gaps.iter().take(2).take_while(|gap| first.iter().any(|guess| guess == *gap)).count()
}

/// Returns the hollow dot that marks an estimated (bootstrap) gap.
pub(super) fn bootstrap_dot(at: Point, radius: f64) -> Shape {
    Shape::circle(at, radius).fill(Color::Panel).stroke(Color::Request, 1.2)
}

/// Returns the plot without any text, filling `frame`: the curve, a dot for each recent gap, and
/// lines at the current silence and at the failover threshold.
pub(super) fn bare_plot(fleet: &Fleet<'_>, view: &MonitorView<'_>, frame: Rect) -> Item {
    let (plot, gaps) = (Plot::new(fleet.detector, view, frame), &view.watch.gaps);
    let (silence, color) = (view.silence.0 as f64, view.alarm().unwrap_or(Color::Answer));
    // Highlight the tail only once the silence exceeds the mean gap. Before that, the highlight
    // would cover most of the curve.
    let tail = if silence > plot.fit.mean_us { silence } else { plot.end };
    let start = plot.on_axis(tail);
    let underline = Rect::new(start.x, start.y - 1.5, frame.right() - start.x, 3.0);
    let radius = (frame.height / 12.0).min(2.8);
    let older = gaps.iter().len().saturating_sub(DOTS);
    let bootstrapped = bootstrap_count(fleet.detector, gaps);
    let dots = gaps.iter().enumerate().skip(older).map(|(index, gap)| {
        let at = plot.on_axis(gap.0 as f64).offset(0.0, -2.0 * radius * (1 + index % 3) as f64);
        let dot = if index < bootstrapped {
            bootstrap_dot(at, 1.2 * radius)
        } else {
            Shape::circle(at, radius).flat_fill(Color::Request)
        };
        Item::new(format!("gap-{index}"), Rect::around(at, 6.0, 6.0)).shape(dot).into_backdrop()
    });
    let limit = plot.vertical_line(plot.limit, frame.height.min(16.0));
    Item::new(SKETCH, frame)
        .shapes([
            Shape::line(&[plot.on_axis(0.0), plot.on_axis(plot.end)]).stroke(Color::ThinLine, 1.5),
            plot.area(0.0).tinted(Color::Request),
            plot.area(tail).flat_fill(color),
            Shape::rect(underline, 0.0).flat_fill(color),
            limit.stroke(Color::Bad, 1.5).dash(Dash::Dashed),
            plot.vertical_line(view.silence, frame.height).stroke(color, 2.2),
        ])
        .children(dots)
        .into_backdrop()
}

/// Returns the plot that `bare_plot` draws, with labels added. Once the tail is too thin to see, a
/// magnifying lens is added too.
pub(super) fn curve(fleet: &Fleet<'_>, view: &MonitorView<'_>, space: Rect) -> Item {
    let detector = fleet.detector;
    let frame = space.sub_rect(0.0, 16.0, space.width, space.height - 34.0);
    let plot = Plot::new(detector, view, frame);
    let (silence_point, color) =
        (plot.on_axis(view.silence.0 as f64), view.alarm().unwrap_or(Color::Answer));
    let clamp_x = |x: f64, wording: &str, right: f64| {
        let half = text::width(wording, MIN_FONT_SIZE) / 2.0;
        x.min(right - half).max(space.x + half)
    };
    let has_lens = view.suspicion >= LENS_PHI;
    let wording = format!("silent {}", seconds(view.silence));
    let right_edge = space.right() - if has_lens { 2.0 * LENS_RADIUS + 2.0 } else { 0.0 };
    let silence = label(
        Point::new(clamp_x(silence_point.x, &wording, right_edge), space.y + 7.0),
        wording,
        color,
    );
    let wording = format!("{} at {}", fleet.action(), seconds(plot.limit));
    let x = clamp_x(plot.on_axis(plot.limit.0 as f64).x + 20.0, &wording, space.right());
    let limit =
        Item::of_text("limit", label(Point::new(x, silence_point.y + 11.0), wording, Color::Bad));
    let below = plot.on_axis(detector.heartbeat.0 as f64).offset(0.0, 11.0);
    let period = caption(below, detector.heartbeat.to_string()).anchor(Anchor::Middle);
    let period = Item::of_text("period", period);
    let has_room =
        space.contains(period.bounds) && !period.bounds.grown(3.0).overlaps(limit.bounds);
    Item::new("curve", space)
        .shape(silence)
        .child(bare_plot(fleet, view, frame))
        .child(limit)
        .children(has_room.then_some(period))
        .children(has_lens.then(|| lens(space, silence_point, color)))
}

/// Draws the magnifying lens, with a line to the current silence on the axis. The tail inside the
/// lens is a fixed drawing.
fn lens(frame: Rect, silence_point: Point, color: Color) -> Item {
    let center = frame.at(frame.width - LENS_RADIUS, LENS_RADIUS);
    let part = |d: &'static str| Shape::path(center, d);
    Item::new("lens", Rect::around(center, 2.0 * LENS_RADIUS, 2.0 * LENS_RADIUS))
        .shapes([
            Shape::line(&[silence_point.offset(4.0, -2.0), center]).stroke(Color::MutedText, 1.2),
            Shape::circle(center, LENS_RADIUS).stroke(Color::MutedText, 1.5),
            part("M-11-3Q-2 10 20 11v2h-31z").flat_fill(color),
            part("M-18-16Q-15-9-11-3-2 10 20 11M-21 13h42").stroke(Color::Request, 1.5),
            part("M-11 13v-30").stroke(color, 2.2),
            label(center.offset(7.0, -7.0), "rare", color),
        ])
        .into_backdrop()
}
