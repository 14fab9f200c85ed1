//! The inset: a detail panel that shows how the monitor judges one service. It has a picture and a
//! conclusion, such as "Timed out, declared dead". The picture is a bell curve, which
//! `curve.rs` draws, or bars that grow toward a timeout.

use super::fleet::Fleet;
use super::labels::{caption, label, seconds};
use super::layout::BRIEF_HEIGHT;
use super::monitor::phi_equation;
use super::row::{MonitorView, Row};
use super::{INSET, cue, curve};
use crate::engine::message::{GapHandling, Level, Note, name};
use crate::text::odds;
use lesson::draw::text::{MIN_FONT_SIZE, first_fitting};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Shape, Sign, things};
use sim::Span;

/// From this φ on, the inset says "Under 1 gap in a billion" instead of writing out the odds.
pub(super) const ODDS_PHI_MAX: f64 = 9.5;

/// The sentence at the bottom of the inset: (alternative wordings from long to short, text color).
/// The first wording that fits is shown.
type Conclusion = (Vec<String>, Color);

/// Returns the inset for the service in `row`. In the narrow layout it is a single line.
pub(super) fn inset(fleet: &Fleet<'_>, row: &Row<'_>) -> Item {
    let (frame, service) = (fleet.layout.inset, name(row.id));
    let plot = frame.sub_rect(14.0, 30.0, frame.width - 28.0, frame.height - 60.0);
    let title = format!("Heartbeat gaps of {service}");
    let (picture, (wordings, color)) = match &row.view {
        None => (None, (vec!["Not being watched".to_string()], Color::Bad)),
        Some(view) if fleet.detector.model.is_graded() => {
            (Some(curve::curve(fleet, view, plot)), phi_conclusion(fleet, view))
        }
        Some(view) => {
            let gap = last_gap(fleet, row, view);
            (Some(timeout_bars(fleet, view, gap, plot)), timeout_conclusion(fleet, view, gap))
        }
    };
    if fleet.layout.is_narrow() {
        let plate = Shape::rect(frame, 8.0).stroke(Color::ThinLine, 1.0);
        let has_curve = fleet.detector.model.is_graded();
        let view = row.view.as_ref().filter(|_| has_curve);
        let sketch =
            view.map(|view| curve::bare_plot(fleet, view, frame.sub_rect(7.0, 2.0, 84.0, 20.0)));
        let sketch_width = if sketch.is_some() { 92.0 } else { 0.0 };
        let text_area = frame.sub_rect(sketch_width, 0.0, frame.width - sketch_width, frame.height);
        let wordings: Vec<String> =
            wordings.iter().map(|text| format!("{service}: {text}")).collect();
        let text = first_fitting(&wordings, MIN_FONT_SIZE, text_area.width - 4.0);
        return Item::new(INSET, frame)
            .shapes([plate, label(text_area.center(), text, color)])
            .children(sketch);
    }
    let text = first_fitting(&wordings, MIN_FONT_SIZE, plot.width);
    let result = Shape::text(frame.at(12.0, frame.height - 11.0), text, 16.0).bold();
    things::titled_panel(INSET, frame, &title, Color::ThinLine)
        .shape(result.fit_text(plot.width).fill(color))
        .children(picture.filter(|_| frame.height > BRIEF_HEIGHT))
}

fn phi_conclusion(fleet: &Fleet<'_>, view: &MonitorView<'_>) -> Conclusion {
    let phi = phi_equation(view);
    let gaps = &view.watch.gaps;
    let bootstrapped = curve::bootstrap_count(fleet.detector, gaps);
    let wordings = match view.suspicion {
        _ if fleet.shot.has_cue(cue::OUTAGE) => {
            vec!["An outage is not a normal gap".to_string(), "outage gap ignored".to_string()]
        }
        ..0.3 if bootstrapped > 0 && bootstrapped == gaps.iter().len() => {
            vec!["Only guesses, no gap measured".to_string(), "only guesses so far".to_string()]
        }
        ..0.3 => {
            let limit =
                fleet.detector.crossing(&view.watch.gaps, fleet.detector.acting_threshold());
            let short = format!("{} after {}", fleet.action(), seconds(limit));
            let long = (!fleet.layout.is_narrow()).then(|| match unusual_gap(fleet, view) {
                Some(gap) => format!("A gap of {} ends, so {phi}", seconds(gap)),
                None => format!("A normal silence, so {phi}"),
            });
            long.into_iter().chain([short]).collect()
        }
        ..ODDS_PHI_MAX => {
            // Compute the odds from φ rounded as it is displayed, so that the two numbers agree.
            let odds = odds(libm::round(view.suspicion * 10.0) / 10.0);
            vec![format!("1 gap in {odds}, so {phi}"), format!("1 in {odds}, {phi}")]
        }
        _ => vec![format!("Under 1 gap in a billion, so {phi}"), format!("far too long, {phi}")],
    };
    (wordings, view.alarm().unwrap_or(Color::Answer))
}

/// Returns the gap that a heartbeat ends in this instant, if it is off by over half an interval.
fn unusual_gap(fleet: &Fleet<'_>, view: &MonitorView<'_>) -> Option<Span> {
    let interval = fleet.detector.heartbeat.0;
    // The gaps within a backlog are 0.
    view.gap
        .filter(|gap| view.silence.0 == 0 && gap.0 > 0 && gap.0.abs_diff(interval) > interval / 2)
}

/// Returns the gap between the service's last two heartbeats. Returns `None` if the monitor has
/// received fewer than two since it started, or if the last heartbeat was the first since the
/// service restarted.
fn last_gap(fleet: &Fleet<'_>, row: &Row<'_>, view: &MonitorView<'_>) -> Option<Span> {
    let latest = fleet.shot.notes().iter().rev().find_map(|(.., note)| match note {
        Note::Heard { service, gap, learning: handling, newest, .. } if *service == row.id => {
            Some((*handling != GapHandling::Invents && newest.1 > 1).then_some(*gap))
        }
        _ => None,
    });
    latest.flatten().filter(|_| view.watch.is_heard())
}

fn timeout_conclusion(fleet: &Fleet<'_>, view: &MonitorView<'_>, gap: Option<Span>) -> Conclusion {
    let limit = fleet.detector.crossing(&view.watch.gaps, 1.0);
    match (view.level(), gap) {
        (Level::Suspected, _) => (vec!["Timed out, declared dead".to_string()], Color::Bad),
        (_, Some(gap)) if gap > limit => {
            let late = format!("{} too late", seconds(Span(gap.0 - limit.0)));
            (vec![format!("Heartbeat came {late}"), late], Color::Bad)
        }
        _ => {
            let left = seconds(Span(limit.0.saturating_sub(view.silence.0)));
            (vec![format!("{left} until the timeout")], Color::Answer)
        }
    }
}

/// Returns a bar of the given `width` that extends to the right from `start`. It is labeled with
/// the duration `span`, inside the bar if that is wide enough and beside it otherwise.
fn bar(key: &str, start: Point, width: f64, span: Span, color: Color) -> Item {
    let frame = Rect::new(start.x, start.y - 10.0, width.max(2.0), 20.0);
    let at = start.offset(if width < 56.0 { width + 6.0 } else { 8.0 }, 0.0);
    Item::new(key, Rect { width: width.max(112.0), ..frame })
        .shape(Shape::rect(frame, 4.0).tinted(color).stroke(color, 1.2))
        .shape(label(at, seconds(span), color).anchor(Anchor::Start))
        .into_backdrop()
}

/// Returns the last gap and the current silence as bars that grow toward the timeout.
fn timeout_bars(fleet: &Fleet<'_>, view: &MonitorView<'_>, gap: Option<Span>, plot: Rect) -> Item {
    let limit = fleet.detector.crossing(&view.watch.gaps, 1.0);
    let (left, full) = (plot.x + 60.0, plot.width - 110.0);
    let width = |span: Span| (span.0 as f64 / limit.0.max(1) as f64).min(1.15) * full;
    let row = |index: f64| Point::new(left, plot.center().y - 24.0 + 27.0 * index);
    let name = |index: f64, text: &str| caption(Point::new(plot.x, row(index).y), text);
    let color = view.alarm().unwrap_or(Color::Answer);
    let last = gap.map(|gap| {
        let color = if gap > limit { Color::Bad } else { Color::Request };
        let heart = row(0.0).offset(width(gap) + if width(gap) < 56.0 { 66.0 } else { 11.0 }, 0.0);
        bar("gap", row(0.0), width(gap), gap, color).shape(Sign::Heart.shape(
            heart,
            Color::Request,
            1.0,
        ))
    });
    let top = row(0.0).offset(full, -14.0);
    let line = Shape::path(top, "M0 0v56").stroke(Color::Bad, 2.2);
    let text = label(top.offset(0.0, 66.0), format!("timeout {}", seconds(limit)), Color::Bad);
    Item::new("timeout", plot)
        .shapes([name(0.0, "last gap"), name(1.0, "silence")])
        .children(last)
        .child(bar("silence", row(1.0), width(view.silence), view.silence, color))
        .child(Item::new("limit", plot).shapes([line, text]).into_backdrop())
}
