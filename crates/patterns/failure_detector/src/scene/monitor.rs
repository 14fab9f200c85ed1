//! Draws the monitor, with a timeline of heartbeats and a gauge of the suspicion level for each
//! service. Covers the gauge's scale, its threshold marks and the value beside it. The limit on the
//! number of heartbeats shown is in `row.rs`.
//!
//! Each heartbeat is a heart that slides along the timeline as it ages. The drawing uses only
//! information that the monitor has.

use super::fleet::Fleet;
use super::labels::{caption, label, seconds};
use super::layout::{Framing, Layout};
use super::row::{MonitorView, Row, monitor_status};
use crate::engine::message::{Level, MONITOR};
use crate::text::format_level;
use crate::{FailureDetector, Model};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Room, Shape, Sign, things};
use sim::Span;

/// The value of φ at the end of a gauge. It is fixed rather than derived from the thresholds, so
/// that changing a threshold visibly moves its mark.
const PHI_MAX: f64 = 17.0;
/// The text that stands for a value of φ that is too large to show.
const PHI_OFF_SCALE: &str = "φ > 99";
/// The position of a timeout's mark on a gauge, as a fraction of the gauge's length.
const TIMEOUT_FRACTION: f64 = 0.8;
/// The distance that a heart slides in one heartbeat interval. The first value applies if each
/// service has a row. The second is for the narrow layout, in which each has a column.
const PERIOD_LENGTH: (f64, f64) = (56.0, 34.0);
/// The thickness of a gauge, which is also the length of an empty one.
const GAUGE_THICKNESS: f64 = 12.0;
/// The length of an upright gauge, and its distance from the monitor's top.
const COLUMN_LENGTH: f64 = 78.0;
const COLUMN_TOP: f64 = 8.0;

/// A threshold on the gauges.
struct ThresholdMark {
    name: &'static str,
    value: String,
    share: f64,
    color: Color,
}

/// Formats a threshold without a trailing zero.
pub(super) fn format_threshold(level: f64) -> String {
    if level.fract() == 0.0 { format!("{level:.0}") } else { format_level(level) }
}

/// Formats the current value of φ, or returns `None` if it is too large to show.
fn phi_value(view: &MonitorView<'_>) -> Option<String> {
    // The absolute value turns a negative zero into zero.
    if view.suspicion >= 99.9 { None } else { Some(format_level(view.suspicion.abs())) }
}

/// Formats the current value of φ for use in a sentence: "φ = 2.5".
pub(super) fn phi_equation(view: &MonitorView<'_>) -> String {
    phi_value(view).map_or_else(|| PHI_OFF_SCALE.to_string(), |value| format!("φ = {value}"))
}

/// Returns the text beside a gauge.
pub(super) fn reading(detector: &FailureDetector, view: &MonitorView<'_>) -> String {
    match view.level() {
        _ if detector.model.is_graded() => match phi_value(view) {
            Some(value) => format!("φ {value}"),
            None => PHI_OFF_SCALE.to_string(),
        },
        Level::Suspected => "dead".to_string(),
        _ if view.was_late => "late".to_string(),
        Level::Trusted | Level::Alerted => "alive".to_string(),
    }
}

fn gauge_fraction(detector: &FailureDetector, suspicion: f64) -> f64 {
    let scale = if detector.model.is_graded() { 1.0 / PHI_MAX } else { TIMEOUT_FRACTION };
    (suspicion * scale).clamp(0.0, 1.0)
}

/// Returns the thresholds, highest first.
fn marks(fleet: &Fleet<'_>) -> Vec<ThresholdMark> {
    let detector = fleet.detector;
    let (name, value) = match detector.model {
        Model::Timeout => ("timeout", detector.timeout.to_string()),
        Model::Adaptive => ("timeout", "(learned)".to_string()),
        _ => (fleet.action(), format!("φ = {}", format_threshold(detector.acting_threshold()))),
    };
    let upper = ThresholdMark {
        name,
        value,
        share: gauge_fraction(detector, detector.acting_threshold()),
        color: Color::Bad,
    };
    let alert = detector.alert_threshold().map(|level| ThresholdMark {
        name: "alert",
        value: format!("φ = {}", format_threshold(level)),
        share: gauge_fraction(detector, level),
        color: Color::Warn,
    });
    [upper].into_iter().chain(alert).collect()
}

/// Returns the highlighted band that connects a service to its row in the monitor, or `None` unless
/// the service has reached the alert or failover threshold.
pub(super) fn highlight(fleet: &Fleet<'_>, row: &Row<'_>) -> Option<Item> {
    let (color, layout) = (row.alarm()?, &fleet.layout);
    let service = layout.service(row.id);
    let band = if layout.is_narrow() {
        service.sub_rect(0.0, 0.0, service.width, layout.monitor.y + 16.0 - service.y)
    } else {
        let (y, width) = (service.center().y, layout.monitor.x + 24.0 - service.x);
        Rect::new(service.x - 6.0, y - layout.pitch / 2.0, width, layout.pitch)
    };
    let item = Item::new(row.key("spot"), band).shape(Shape::rect(band, 12.0).flat_fill(color));
    Some(Item { opacity: 0.15, ..item.into_backdrop() })
}

pub(super) fn monitor(fleet: &Fleet<'_>) -> Item {
    let item = if fleet.layout.is_narrow() { column_monitor(fleet) } else { row_monitor(fleet) };
    item.node(MONITOR)
}

/// Converts `age` to a number of heartbeat intervals (periods).
fn periods(fleet: &Fleet<'_>, age: Span) -> f64 {
    age.0 as f64 / fleet.detector.heartbeat.0 as f64
}

/// Returns a heart for each heartbeat whose age does not exceed `max_periods`. A heart starts at
/// the point `now` and moves by `step` per period.
fn hearts(
    fleet: &Fleet<'_>,
    view: &MonitorView<'_>,
    now: Point,
    step: Point,
    max_periods: f64,
) -> Vec<Item> {
    let scale = (fleet.layout.pitch / 24.0).min(1.0);
    let aged = view.hearts.iter().map(|(index, age)| (index, periods(fleet, *age)));
    let heart = |(index, age): (&usize, f64)| {
        let at = now.offset(step.x * age, step.y * age);
        let shape = Sign::Heart.shape(at, Color::Request, scale);
        Item::new(format!("heart-{index}"), Rect::around(at, 16.0, 16.0))
            .shape(shape)
            .into_backdrop()
    };
    aged.filter(|(_, age)| *age <= max_periods).map(heart).collect()
}

/// Returns the tinted background of a row or column with an alarm.
fn band(frame: Rect, color: Color) -> Item {
    let band = Item::new("band", frame).shape(Shape::rect(frame, 8.0).flat_fill(color));
    Item { opacity: 0.15, ..band.into_backdrop() }
}

fn gauge(frame: Rect, filled: Rect, view: &MonitorView<'_>) -> Item {
    let bar =
        Shape::rect(filled, GAUGE_THICKNESS / 2.0).flat_fill(view.alarm().unwrap_or(Color::Answer));
    Item::new("gauge", frame)
        .shapes([Shape::rect(frame, GAUGE_THICKNESS / 2.0).flat_fill(Color::WALL), bar])
}

fn reading_at(fleet: &Fleet<'_>, view: &MonitorView<'_>, at: Point, anchor: Anchor) -> Item {
    let value = reading(fleet.detector, view);
    let text = match view.alarm() {
        Some(color) => label(at, value, color),
        None => caption(at, value),
    };
    Item::of_text("reading", text.anchor(anchor))
}

/// Returns the number of heartbeat intervals that a row's timeline covers.
fn periods_shown(layout: &Layout) -> u32 {
    if layout.room == Room::Wide { 3 } else { 2 }
}

/// Returns the left end and the width of the gauge in a row.
fn gauge_extent(layout: &Layout) -> (f64, f64) {
    let x = layout.monitor.x + 18.0 + PERIOD_LENGTH.0 * f64::from(periods_shown(layout)) + 28.0;
    (x, layout.monitor.right() - 58.0 - x)
}

/// Returns the value of φ whose mark lies at the point `at`.
pub(crate) fn phi_at(detector: &FailureDetector, room: Room, at: Point) -> Option<f64> {
    let layout = Layout::new(detector.services, room, Framing::Overview)?;
    let (along, length) = if layout.is_narrow() {
        (layout.monitor.y + COLUMN_TOP + COLUMN_LENGTH - at.y, COLUMN_LENGTH)
    } else {
        let (x, width) = gauge_extent(&layout);
        (at.x - x, width)
    };
    Some((along - GAUGE_THICKNESS) / (length - GAUGE_THICKNESS) * PHI_MAX)
}

/// Returns the items of a threshold. In free play they can be clicked, so each of its `texts` and
/// its `line` has bounds of its own.
fn mark_items(
    fleet: &Fleet<'_>,
    name: &str,
    line: Option<(Rect, [Shape; 2])>,
    texts: Vec<Shape>,
) -> Vec<Item> {
    if !fleet.shot.has_cue(lesson::live::LIVE_SCENE_CUE) {
        let shapes = line.into_iter().flat_map(|(_, shapes)| shapes).chain(texts);
        return vec![Item::new(name, fleet.layout.monitor).shapes(shapes).into_backdrop()];
    }
    let line = line.map(|(grip, shapes)| Item::new(name, grip).shapes(shapes));
    let texts = (1..).zip(texts).map(|(at, text)| Item::of_text(format!("{name}-{at}"), text));
    line.into_iter().chain(texts).map(Item::into_backdrop).collect()
}

fn row_monitor(fleet: &Fleet<'_>) -> Item {
    let Fleet { layout, detector, .. } = fleet;
    let frame = layout.monitor;
    let periods_shown = periods_shown(layout);
    let (now_x, timeline_length) = (frame.x + 18.0, PERIOD_LENGTH.0 * f64::from(periods_shown));
    let (gauge_x, gauge_width) = gauge_extent(layout);
    let along = |share: f64| GAUGE_THICKNESS + share * (gauge_width - GAUGE_THICKNESS);
    let mut item =
        things::server("monitor", frame, "Monitor", Color::Ink, monitor_status(fleet.shot));
    for row in &fleet.rows {
        let Some(view) = &row.view else { continue };
        let now = Point::new(now_x, layout.service(row.id).center().y);
        let bounds = Rect::around(Point::new(frame.center().x, now.y), frame.width, layout.pitch);
        let line = Shape::line(&[now.offset(-8.0, 0.0), now.offset(timeline_length + 8.0, 0.0)]);
        let track = Rect::new(gauge_x, now.y - GAUGE_THICKNESS / 2.0, gauge_width, GAUGE_THICKNESS);
        let filled = Rect { width: along(gauge_fraction(detector, view.suspicion)), ..track };
        let end = Point::new(frame.right() - 8.0, now.y);
        let row = Item::new(row.key("row"), bounds)
            .shape(line.stroke(Color::WALL, 2.0))
            .children(view.alarm().map(|color| band(bounds.grown(-1.0), color)))
            .children(silence(fleet, view, now, timeline_length))
            .children(hearts(
                fleet,
                view,
                now,
                Point::new(PERIOD_LENGTH.0, 0.0),
                f64::from(periods_shown) + 0.15,
            ))
            .child(gauge(track, filled, view))
            .child(reading_at(fleet, view, end, Anchor::End));
        item = item.child(row.into_backdrop());
    }
    let axis_y = frame.y + if layout.room == Room::Wide { 63.0 } else { 59.0 };
    for age in 0..=periods_shown {
        let time = detector.heartbeat.times(age.into()).to_string();
        let text_label = match age {
            0 => "now".to_string(),
            _ if age == periods_shown && time.chars().count() <= 3 => format!("{time} ago"),
            _ => time,
        };
        let at = Point::new(now_x + PERIOD_LENGTH.0 * f64::from(age), axis_y);
        item = item.shape(caption(at, text_label).anchor(Anchor::Middle));
    }
    let mut right = frame.right() - 8.0;
    let separator = if detector.model.is_graded() { " at " } else { " " };
    for mark in marks(fleet) {
        let x = gauge_x + along(mark.share);
        let text_label = format!("{}{separator}{}", mark.name, mark.value);
        let width = text::width(&text_label, MIN_FONT_SIZE);
        let (top, height) = (Point::new(x, axis_y), frame.bottom() - 5.0 - axis_y);
        let line = Shape::path(top, format!("M0 0v{}", height as u32)).stroke(mark.color, 1.3);
        let overhang = if mark.color == Color::Bad { width - 14.0 } else { 14.0 };
        right = right.min(x + overhang);
        let title =
            label(Point::new(right, axis_y - 16.0), text_label, mark.color).anchor(Anchor::End);
        right -= width + 8.0;
        let pointer = Shape::path(top, "M-6-6h12L0 3z").flat_fill(mark.color);
        let grip = Rect::new(x - 8.0, axis_y - 6.0, 16.0, height + 6.0);
        let line = Some((grip, [line.dash(Dash::Dashed), pointer]));
        item = item.children(mark_items(fleet, mark.name, line, vec![title]));
    }
    item
}

/// Returns the box that marks a silence once it has raised an alarm. The box reaches from the
/// timeline's start, `now`, to the newest heart.
fn silence(
    fleet: &Fleet<'_>,
    view: &MonitorView<'_>,
    now: Point,
    timeline_length: f64,
) -> Option<Item> {
    let color = view.alarm()?;
    let width =
        (periods(fleet, view.silence) * PERIOD_LENGTH.0 - 3.0).clamp(4.0, timeline_length + 16.0);
    let height = (fleet.layout.pitch - 2.0).min(22.0);
    let frame = Rect::new(now.x - 8.0, now.y - height / 2.0, width, height);
    let text = (width >= 50.0).then(|| label(frame.center(), seconds(view.silence), color));
    Some(Item::new("silence", frame).shape(Shape::rect(frame, 5.0).tinted(color)).shapes(text))
}

fn column_monitor(fleet: &Fleet<'_>) -> Item {
    let frame = fleet.layout.monitor;
    let outage = things::outage_label(monitor_status(fleet.shot));
    let (ink, dash) = outage.map_or((Color::Ink, Dash::Solid), |it| (it.1, Dash::Dashed));
    let side = |y: f64| frame.at(frame.width - 37.0, y);
    let along = |share: f64| GAUGE_THICKNESS + share * (COLUMN_LENGTH - GAUGE_THICKNESS);
    let mut item = Item::new("monitor", frame)
        .shape(Shape::rect(frame, 12.0).tinted(ink).dash(dash))
        .shape(label(side(13.0), "Monitor", ink))
        .children(outage.map(|(word, ..)| Item::of_text(word, label(side(28.0), word, ink))));
    let marks = marks(fleet);
    for row in &fleet.rows {
        let Some(view) = &row.view else { continue };
        let x = fleet.layout.service(row.id).center().x;
        let bounds = Rect::new(x - 33.0, frame.y, 66.0, frame.height);
        let (now, track) = (
            bounds.at(21.0, 14.0),
            bounds.sub_rect(39.0, COLUMN_TOP, GAUGE_THICKNESS, COLUMN_LENGTH),
        );
        let filled = along(gauge_fraction(fleet.detector, view.suspicion));
        let tick = |mark: &ThresholdMark| {
            let at = track.at(-4.0, COLUMN_LENGTH - along(mark.share));
            Shape::path(at, "M0 0h20").stroke(mark.color, 2.0)
        };
        let silence = view.alarm().map(|color| {
            let length =
                (periods(fleet, view.silence) * PERIOD_LENGTH.1 - 3.0).clamp(4.0, COLUMN_LENGTH);
            let frame = Rect::new(now.x - 8.0, track.y, 16.0, length);
            Item::new("silence", frame).shape(Shape::rect(frame, 4.0).tinted(color))
        });
        let column = Item::new(row.key("row"), bounds)
            .shape(Shape::path(now, "M0-6v78").stroke(Color::WALL, 2.0))
            .children(view.alarm().map(|color| band(bounds.grown(-2.0), color)))
            .children(silence)
            .children(hearts(fleet, view, now, Point::new(0.0, PERIOD_LENGTH.1), 2.05))
            .child(
                gauge(
                    track,
                    track.sub_rect(0.0, COLUMN_LENGTH - filled, GAUGE_THICKNESS, filled),
                    view,
                )
                .shapes(marks.iter().map(tick)),
            )
            .child(reading_at(fleet, view, bounds.at(33.0, 97.0), Anchor::Middle));
        item = item.child(column.into_backdrop());
    }
    // In free play, the last gauge has a handle for each threshold.
    let last = fleet.rows.last().filter(|_| fleet.shot.has_cue(lesson::live::LIVE_SCENE_CUE));
    for (mark, y) in marks.iter().zip([46.0, 80.0]) {
        let lines =
            [label(side(y), mark.name, mark.color), label(side(y + 14.0), &mark.value, mark.color)];
        let handle = last.map(|row| {
            let x = fleet.layout.service(row.id).center().x + 22.0;
            let tip = Point::new(x, frame.y + COLUMN_TOP + COLUMN_LENGTH - along(mark.share));
            let tick = Shape::path(tip, "M0 0h-20").stroke(mark.color, 2.0);
            let pointer = Shape::path(tip, "M-1 0l9-6v12z").flat_fill(mark.color);
            (Rect::new(x - 20.0, tip.y - 9.0, 30.0, 18.0), [tick, pointer])
        });
        item = item.children(mark_items(fleet, mark.name, handle, lines.into()));
    }
    item
}
