//! The two boards about what could be done against false alarms: a higher threshold, and two
//! precautions. Neither happens in the run, and their titles say so.

use super::board::{Board, Canvas, arrow};
use crate::draw::text;
use crate::draw::{Anchor, Color, Dash, Item, Point, Rect, Shape, Sign};
use crate::message::{Note, name};
use crate::scene::fleet::Fleet;
use crate::scene::labels::seconds;
use crate::scene::monitor::format_threshold;
use crate::sim::{NodeId, Span, Status};

/// A high failover threshold, which is compared with the configured one.
const HIGH_THRESHOLD: f64 = 16.0;

/// Returns the service that last paused, and the silence after which it would have been heard
/// again if it had not been replaced.
fn pause(fleet: &Fleet<'_>) -> Option<(NodeId, Span)> {
    let (notes, time) = (fleet.shot.notes(), |event: u32| fleet.shot.trace.record(event).time);
    let (began, node, span) = notes.iter().rev().find_map(|(event, node, note)| match note {
        Note::Collecting { span } => Some((*event, *node, *span)),
        _ => None,
    })?;
    let (heard, ..) = notes.iter().rfind(|(event, _, note)| {
        *event < began && matches!(note, Note::Heard { service, .. } if *service == node)
    })?;
    Some((node, time(began).after(span).after(fleet.detector.delay).since(time(*heard))))
}

/// Returns the effects of two thresholds on a paused and on a crashed service.
pub(super) fn thresholds(fleet: &Fleet<'_>, canvas: Canvas) -> Option<Board> {
    let (detector, area) = (fleet.detector, canvas.area);
    let (paused, back) = pause(fleet)?;
    let crashed = fleet.rows.iter().find(|row| fleet.shot.status(row.id) == Status::Down)?;
    let limit = |id: NodeId, phi: f64| {
        let view = fleet.rows.iter().find(|row| row.id == id)?.view.as_ref()?;
        Some(detector.crossing(&view.watch.gaps, phi))
    };
    let (pitch, left) = (area.height / 6.0, area.x + 4.0 * canvas.size);
    let longest = limit(paused, HIGH_THRESHOLD)?.max(back);
    let full = area.right() - 6.4 * canvas.size - left;
    let width = |span: Span| full * span.0 as f64 / longest.0 as f64;
    let y = |index: f64| area.y + pitch * (index + 0.5);
    let start = |at: Point, text: &str, color| canvas.anchored(at, text, color, Anchor::Start);
    let row = |index: f64, phi: f64, span: Span, text: String, (verdict, color): (&str, Color)| {
        let frame = Rect::new(left, y(index) - 0.4 * pitch, width(span), 0.8 * pitch);
        let threshold = format!("φ = {}", format_threshold(phi));
        canvas.bar(&format!("row-{index:.0}"), frame, &[text], color).shapes([
            start(Point::new(area.x, y(index)), &threshold, Color::Ink),
            start(Point::new(left + full + 8.0, y(index)), verdict, color),
        ])
    };
    let titles = [
        format!("{} would be back after {}", name(paused), seconds(back)),
        format!("Clients of crashed {}", name(crashed.id)),
    ];
    let mut picture = Item::new("thresholds", area)
        .shape(start(Point::new(area.x, y(0.0)), &titles[0], Color::Ink))
        .shape(start(Point::new(area.x, y(3.1)), &titles[1], Color::Ink));
    let configured = limit(crashed.id, detector.threshold())?;
    for (index, phi, wait) in [
        (1.0, detector.threshold(), ("this run", Color::Soft)),
        (2.0, HIGH_THRESHOLD, ("longer", Color::Bad)),
    ] {
        let allowed = limit(paused, phi)?;
        let verdict =
            if allowed < back { ("false alarm", Color::Bad) } else { ("spared", Color::Answer) };
        let waited = Span(
            (crashed.past_downtime.0 + limit(crashed.id, phi)?.0).saturating_sub(configured.0),
        );
        picture = picture
            .child(row(index, phi, allowed, format!("allows {}", seconds(allowed)), verdict))
            .child(row(index + 3.0, phi, waited, format!("wait {}", seconds(waited)), wait));
    }
    let ends = [y(1.0), y(2.5)].map(|y| Point::new(left + width(back), y));
    let heartbeat = Item::new("back", area).backdrop().shapes([
        Shape::line(&ends).stroke(Color::Request, 2.0).dash(Dash::Dashed),
        Sign::Heart.shape(ends[0], Color::Request, pitch / 32.0),
    ]);
    Some(Board {
        topic: "what if it waited longer?".to_string(),
        headline: ("Fewer false alarms, but longer outages".to_string(), Color::Ink),
        picture: picture.child(heartbeat),
    })
}

/// Returns sketches of two precautions: asking a silent service, and fencing its old instance.
pub(super) fn remedies(canvas: Canvas) -> Board {
    let (area, line) = (canvas.area, canvas.line());
    let half =
        |index: f64| area.part(0.0, index * area.height / 2.0, area.width, area.height / 2.0);
    let (ask, from, to) =
        sketch(canvas, half(0.0), "1. Ask before replacing a service", ["Monitor", "Service"]);
    let (apart, middle) = (0.3 * line, from.toward(to, 0.5));
    let ask = ask
        .shapes(arrow(from.offset(0.0, -apart), to.offset(0.0, -apart), Color::Request))
        .shapes(arrow(to.offset(0.0, apart), from.offset(0.0, apart), Color::Answer))
        .shape(canvas.label(middle.offset(0.0, -0.9 * line), "Are you alive?", Color::Request))
        .shape(canvas.label(middle.offset(0.0, 0.9 * line), "Yes, only slow", Color::Answer));
    let title = "2. Block the old copy’s writes (fencing)";
    let (fence, from, to) = sketch(canvas, half(1.0), title, ["Old copy", "Database"]);
    let (wall, middle) = (to.offset(-6.0, 0.0), from.toward(to, 0.45));
    let fence = fence
        .shapes(arrow(from, wall.offset(-24.0, 0.0), Color::Bad))
        .shape(Sign::Cross.shape(wall.offset(-14.0, 0.0), Color::Bad, 1.2))
        .shape(Shape::rect(Rect::around(wall, 5.0, 2.4 * line), 2.0).solid(Color::Bad))
        .shape(canvas.label(middle.offset(0.0, -0.7 * line), "late write", Color::Bad))
        .shape(canvas.label(middle.offset(0.0, 0.7 * line), "rejected", Color::Bad));
    Board {
        topic: "what could be added".to_string(),
        headline: ("False alarms will happen, so plan for them".to_string(), Color::Ink),
        picture: Item::new("remedies", area).child(ask).child(fence),
    }
}

/// Returns a title above two named boxes, and the two ends of the space between the boxes.
fn sketch(canvas: Canvas, area: Rect, title: &str, names: [&str; 2]) -> (Item, Point, Point) {
    let line = canvas.line();
    let (width, y) = (text::width("Database", canvas.size) * 1.4, (area.height + line) / 2.0);
    let margin = (area.width - 2.0 * width - 16.0 * canvas.size).max(0.0) / 2.0;
    let boxes = [margin + width / 2.0, area.width - margin - width / 2.0]
        .map(|x| Rect::around(area.at(x, y), width, 2.2 * line));
    let heading = canvas.anchored(area.at(0.0, line / 2.0), title, Color::Ink, Anchor::Start);
    let mut item = Item::new(names[0], area).shape(heading).backdrop();
    for (frame, name) in boxes.into_iter().zip(names) {
        item = item
            .shape(Shape::rect(frame, 9.0).fill(Color::METAL).dash(Dash::Dashed))
            .shape(canvas.label(frame.center(), name, Color::Ink));
    }
    let y = boxes[0].center().y;
    (item, Point::new(boxes[0].right() + 4.0, y), Point::new(boxes[1].x - 4.0, y))
}
