//! The board with the large bell curve of one service's heartbeat gaps. The part's cue decides what
//! is marked on it: the dots, the scale of φ, the effect of a long gap, an outage, or else the
//! current silence and the two thresholds.

use super::board::{self, Board, Canvas, arrow};
use super::is_teaching;
use crate::engine::gaps::Gaps;
use crate::engine::message::{Level, Note, name};
use crate::scene::cue;
use crate::scene::curve::{self, Plot};
use crate::scene::fleet::Fleet;
use crate::scene::inset::ODDS_PHI_MAX;
use crate::scene::labels::seconds;
use crate::scene::monitor::{format_threshold, phi_equation};
use crate::scene::row::{MonitorView, Row};
use crate::text::odds;
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape, Sign, text};
use sim::Span;

// The keys of the two thresholds' marks.
pub(in crate::scene) const FAILOVER: &str = "failover";
pub(in crate::scene) const ALERT: &str = "alert";

/// The length of the axis, in steps between its ticks.
const STEPS: u8 = 3;

/// The chart's inputs and geometry.
struct Chart<'s> {
    fleet: &'s Fleet<'s>,
    view: &'s MonitorView<'s>,
    canvas: Canvas,
    /// The space for the curve. Two lines of labels fit above it.
    frame: Rect,
    /// The time between two ticks of the axis.
    step: Span,
}

/// The marks on a chart, and the headline that they support.
type Marks = (Vec<Item>, String, Color);

pub(super) fn board(fleet: &Fleet<'_>, row: &Row<'_>, canvas: Canvas) -> Option<Board> {
    let (view, area, frame) = (row.view.as_ref()?, canvas.area, frame(canvas));
    let chart = Chart { fleet, view, canvas, frame, step: step(fleet, &view.watch.gaps) };
    let has = |cue: &str| fleet.shot.has_cue(cue);
    let (marks, headline, color) = if has(cue::LEARNING) && !has(cue::SCALE) {
        chart.learning()
    } else if is_teaching(fleet, row) {
        chart.scale()
    } else if has(cue::WIDENED) {
        chart.widening()
    } else if has(cue::OUTAGE) {
        chart.outage(row)
    } else {
        chart.suspicion()
    };
    let picture = Item::new(row.key("bell"), area)
        .shape(chart.plot(&view.watch.gaps).area(0.0).tinted(Color::Request))
        .shapes(chart.axis())
        .children(marks)
        .children(chart.dots());
    let topic = format!("heartbeat gaps of {}", name(row.id));
    Some(Board { topic, headline: (headline, color), picture })
}

fn frame(canvas: Canvas) -> Rect {
    let (area, line) = (canvas.area, canvas.line());
    area.sub_rect(0.0, 2.0 * line + 10.0, area.width, area.height - 4.4 * line - 12.0)
}

/// Returns the geometry of the curve of `gaps` on the monitor's board.
pub(in crate::scene) fn plot(fleet: &Fleet<'_>, gaps: &Gaps) -> Plot {
    let (detector, frame) = (fleet.detector, frame(board::canvas(fleet)));
    Plot::up_to(detector, gaps, frame, step(fleet, gaps).times(STEPS.into()))
}

/// Returns the time between two ticks: the heartbeat interval, doubled while the failover lies more
/// than a step beyond the axis. A smaller excess does not justify a jump of the whole picture.
fn step(fleet: &Fleet<'_>, gaps: &Gaps) -> Span {
    let limit = fleet.detector.crossing(gaps, fleet.detector.acting_threshold());
    let mut step = fleet.detector.heartbeat;
    while step.times(u64::from(STEPS) + 1) < limit {
        step = step.times(2);
    }
    step
}

impl Chart<'_> {
    /// Returns the plot of `gaps` on the chart's axis.
    fn plot(&self, gaps: &Gaps) -> Plot {
        Plot::up_to(self.fleet.detector, gaps, self.frame, self.step.times(STEPS.into()))
    }

    fn at(&self, span: Span) -> Point {
        self.plot(&self.view.watch.gaps).on_axis(span.0 as f64)
    }

    fn crossing(&self, phi: f64) -> Span {
        self.fleet.detector.crossing(&self.view.watch.gaps, phi)
    }

    fn item(&self, key: impl Into<String>) -> Item {
        Item::new(key, self.canvas.area).into_backdrop()
    }

    /// Returns the y of a line of labels, counted from the top.
    fn label_y(&self, index: f64) -> f64 {
        self.canvas.area.y + self.canvas.line() * (index + 0.5)
    }

    /// Returns the y of the line below the axis's numbers.
    fn footer_y(&self) -> f64 {
        self.canvas.area.bottom() - 0.6 * self.canvas.line()
    }

    fn axis(&self) -> Vec<Shape> {
        let (frame, canvas) = (self.frame, self.canvas);
        let ends = [frame.at(0.0, frame.height), frame.at(frame.width, frame.height)];
        let mut shapes = vec![Shape::line(&ends).stroke(Color::MutedText, 1.5)];
        for count in 0..=STEPS {
            let span = self.step.times(count.into());
            let text = if count == 0 { "0".to_string() } else { span.to_string() };
            let below = self.at(span).offset(0.0, 0.5 * canvas.line() + 4.0);
            shapes.push(Shape::path(self.at(span), "M0 0v4").stroke(Color::MutedText, 1.5));
            shapes.push(canvas.label(below, &text, Color::MutedText));
        }
        shapes
    }

    fn radius(&self) -> f64 {
        (self.frame.height / 32.0).clamp(3.0, 6.5)
    }

    /// Returns a dot for each gap. Dots that would overlap are stacked.
    fn dots(&self) -> Vec<Item> {
        let (gaps, radius) = (&self.view.watch.gaps, self.radius());
        let guesses = curve::bootstrap_count(self.fleet.detector, gaps);
        let mut centers: Vec<Point> = Vec::new();
        for gap in gaps.iter() {
            let mut at = self.at(gap).offset(0.0, -radius - 2.0);
            while centers.iter().any(|other| other.distance(at) < 2.0 * radius) {
                at.y -= 2.0 * radius + 1.0;
            }
            centers.push(at);
        }
        let dot = |(index, at): (usize, Point)| {
            let dot = if index < guesses {
                curve::bootstrap_dot(at, radius)
            } else {
                Shape::circle(at, radius).flat_fill(Color::Request)
            };
            self.item(format!("gap-{index}")).shape(dot)
        };
        centers.into_iter().enumerate().filter(|(_, at)| at.y > self.frame.y).map(dot).collect()
    }

    /// Returns a dashed line from the axis up to `y`.
    fn post(&self, span: Span, y: f64, color: Color) -> Shape {
        let foot = self.at(span);
        Shape::line(&[foot, Point::new(foot.x, y)]).stroke(color, 2.0).dash(Dash::Dashed)
    }

    /// Returns the mark at the silence that causes a failover. Its label begins with `prefix`.
    fn failover(&self, prefix: &str) -> Item {
        let limit = self.crossing(self.fleet.detector.acting_threshold());
        let text = format!("{prefix}{} after {}", self.fleet.action(), seconds(limit));
        let at = Point::new(self.at(limit).x, self.label_y(0.0));
        self.item(FAILOVER)
            .shape(self.post(limit, self.label_y(0.5), Color::Bad))
            .shape(self.canvas.label(at, &text, Color::Bad))
    }

    /// Returns the curve and the failover mark that `gaps` gave, labeled with `when`.
    fn earlier(&self, gaps: &Gaps, when: &str) -> Item {
        let (detector, y) = (self.fleet.detector, self.label_y(1.5));
        let old = detector.crossing(gaps, detector.acting_threshold());
        let (from, to) = (self.at(old).x, self.at(self.crossing(detector.acting_threshold())).x);
        let outline =
            self.plot(gaps).area(0.0).hollow().stroke(Color::MutedText, 1.5).dash(Dash::Dashed);
        let item = self.item("earlier").shape(outline);
        let text = format!("{when} {}", seconds(old));
        let (anchor, side) = if from < to { (Anchor::End, -6.0) } else { (Anchor::Start, 6.0) };
        let fits = |text: &&str| {
            from < to || from + text::width(text, self.canvas.size) + 6.0 <= self.frame.right()
        };
        let at = Point::new(from + side, y);
        let text = [text.as_str(), when].into_iter().find(fits);
        item.shape(self.post(old, self.label_y(1.0), Color::MutedText))
            .shapes(arrow(Point::new(from, y), Point::new(to, y), Color::Bad))
            .shapes(text.map(|text| self.canvas.anchored(at, text, Color::MutedText, anchor)))
    }

    fn footer(&self, text: &str) -> Item {
        let at = Point::new(self.frame.center().x, self.footer_y());
        self.item("footer").shape(self.canvas.label(at, text, Color::MutedText))
    }

    fn learning(&self) -> Marks {
        let (detector, canvas) = (self.fleet.detector, self.canvas);
        let gaps = &self.view.watch.gaps;
        let has_measured = gaps.iter().len() > curve::bootstrap_count(detector, gaps);
        let key = |index: f64, text: &str| {
            let at = Point::new(self.frame.x + self.radius(), self.label_y(index));
            (at, canvas.anchored(at.offset(12.0, 0.0), text, Color::Request, Anchor::Start))
        };
        let ((hollow, guessed), (filled, measured)) = (key(0.0, "guess"), key(1.0, "measured gap"));
        let mut marks = vec![
            self.item("guess").shapes([curve::bootstrap_dot(hollow, self.radius()), guessed]),
            self.failover(""),
            self.footer("time between two heartbeats (the gap)"),
        ];
        if !has_measured {
            return (marks, "No fixed timeout: it learns the usual gap".to_string(), Color::Ink);
        }
        let dot = Shape::circle(filled, self.radius()).flat_fill(Color::Request);
        marks.push(self.item("measured").shapes([dot, measured]));
        marks.push(self.earlier(&Gaps::around(detector.heartbeat), "at first"));
        (marks, "Steady gaps make the curve narrower".to_string(), Color::Ink)
    }

    fn scale(&self) -> Marks {
        let (canvas, plot) = (self.canvas, self.plot(&self.view.watch.gaps));
        let mut marks = vec![self.footer("time since the last heartbeat (the silence)")];
        for (phi, color) in [(1.0, Color::Warn), (2.0, Color::Bad)] {
            let span = self.crossing(phi);
            let y = self.frame.y + self.frame.height * (0.45 * phi - 0.4);
            let at = Point::new(self.at(span).x + 8.0, y);
            let (level, odds) = (format_threshold(phi), odds(phi));
            let wordings = [format!(" is over {}", seconds(span)), String::new()]
                .map(|length| format!("1 gap in {odds}{length}, so φ = {level}"));
            let text = text::first_fitting(&wordings, canvas.size, self.frame.right() - at.x);
            marks.push(self.item(format!("phi-{level}")).shapes([
                plot.area(span.0 as f64).flat_fill(color),
                self.post(span, y - canvas.line() / 2.0, color),
                canvas.anchored(at, text, color, Anchor::Start),
            ]));
        }
        (marks, "The rarer the silence, the higher φ".to_string(), Color::Ink)
    }

    fn widening(&self) -> Marks {
        let (gaps, mut before) = (&self.view.watch.gaps, Gaps::default());
        for gap in gaps.iter().take(gaps.iter().len().saturating_sub(1)) {
            before.push(gap, self.fleet.detector.window);
        }
        let newest = self.view.gap.map(|gap| {
            let (dot, y) = (self.at(gap), self.footer_y());
            let tail = Point::new(dot.x, y - self.canvas.line() / 2.0);
            let text = format!("new gap: {}", seconds(gap));
            self.item("newest")
                .shapes(arrow(tail, dot.offset(0.0, 2.0), Color::Warn))
                .shape(self.canvas.label(Point::new(dot.x, y), &text, Color::Warn))
        });
        let marks = [self.earlier(&before, "before:"), self.failover("")].into_iter().chain(newest);
        (
            marks.collect(),
            format!("{}, and the long gap widens the curve", phi_equation(self.view)),
            Color::Ink,
        )
    }

    fn outage(&self, row: &Row<'_>) -> Marks {
        let gap = self.fleet.shot.notes().iter().rev().find_map(|(.., note)| match note {
            Note::Heard { service, gap, was: Level::Suspected, .. } if *service == row.id => {
                Some(*gap)
            }
            _ => None,
        });
        let ignored = gap.map(|gap| {
            let (at, line) = (self.at(gap).offset(0.0, -12.0), self.canvas.line());
            // The outage may be longer than the axis.
            let at = Point::new(at.x.min(self.frame.right() - 10.0), at.y);
            let text = |up: f64, text: &str| {
                self.canvas.anchored(at.offset(8.0, -up * line), text, Color::Warn, Anchor::End)
            };
            self.item("ignored").shapes([
                Sign::Cross.shape(at, Color::Warn, 1.3),
                text(2.2, &format!("outage of {}:", seconds(gap))),
                text(1.2, "ignored"),
            ])
        });
        let marks = ignored.into_iter().chain([self.footer("time between two heartbeats")]);
        let headline = format!("{} is back. Its outage\nstays out of the curve.", name(row.id));
        (marks.collect(), headline, Color::Answer)
    }

    fn suspicion(&self) -> Marks {
        let (detector, view, canvas) = (self.fleet.detector, self.view, self.canvas);
        let color = view.alarm().unwrap_or(Color::Answer);
        let alert = detector.alert_threshold().map(|phi| {
            let (span, text) =
                (self.crossing(phi), format!("φ = {}: alert", format_threshold(phi)));
            let x = self.at(span).x;
            let fits_left = x - 6.0 - text::width(&text, canvas.size) >= canvas.area.x;
            let (side, anchor) = if fits_left { (-6.0, Anchor::End) } else { (6.0, Anchor::Start) };
            let at = Point::new(x + side, self.label_y(1.1));
            self.item(ALERT)
                .shape(self.post(span, self.label_y(0.7), Color::Warn))
                .shape(canvas.anchored(at, &text, Color::Warn, anchor))
        });
        let (end, height) = (self.at(view.silence), 1.2 * canvas.line());
        let width = (end.x - self.frame.x).max(2.0);
        let bar = Rect::new(self.frame.x, self.footer_y() - height / 2.0, width, height);
        let reach = Shape::line(&[end, Point::new(end.x, bar.y)]).stroke(color, 2.0);
        let silence = [format!("silent {}", seconds(view.silence))];
        let marks = [
            self.failover(&format!("φ = {}: ", format_threshold(detector.acting_threshold()))),
            canvas.bar("silence", bar, &silence, color),
        ];
        let reach = view.alarm().map(|_| self.item("reach").shape(reach));
        let phi = phi_equation(view);
        let headline = if view.suspicion < 0.3 {
            format!("A normal silence so far: {phi}")
        } else if view.suspicion < ODDS_PHI_MAX {
            // Compute the odds from φ as it is displayed, so that the two numbers agree.
            let odds = odds(libm::round(view.suspicion * 10.0) / 10.0);
            format!("Only 1 gap in {odds} is this long: {phi}").replace("φ = ", "φ\u{a0}=\u{a0}")
        } else {
            format!("Far too long a silence: {phi}")
        };
        // Where both thresholds meet, the failover is the one that counts, so it lies on top.
        (alert.into_iter().chain(marks).chain(reach).collect(), headline, color)
    }
}
