//! Draws each service's clients, and their requests as dots in a pipe through the gateway. A label
//! says how long the clients have waited for an answer. It omits a past wait that was very short.
//!
//! The engine does not simulate individual requests. A pipe's path is derived from the gateway's
//! route, and the pipe's color shows whether the destination currently answers.

use super::fleet::Fleet;
use super::labels::{caption, label, seconds};
use super::layout::Layout;
use super::row::Row;
use crate::engine::message::{GATEWAY, Site};
use lesson::draw::things::{self, Mood, Outfit};
use lesson::draw::{Anchor, Color, Geometry, Item, Point, Rect, Scene, Shape, Sign, Track};
use sim::{Span, Status};

/// The distance between two requests in a pipe.
const SPACING: f64 = 15.0;
/// The x of the clients in the layouts that have one row per service.
const CLIENT_X: f64 = 27.0;

pub(super) fn add(fleet: &Fleet<'_>, scene: &mut Scene) {
    if !fleet.layout.is_narrow() {
        let at = Point::new(CLIENT_X, fleet.layout.gateway.y + 13.0);
        scene.add(Item::of_text("clients", caption(at, "Clients").anchor(Anchor::Middle)));
    }
    // A pipe that is rerouted to the standby crosses other pipes, so draw it last, on top of them.
    for site in [Site::Own, Site::Standby] {
        let rows = fleet.rows.iter().filter(|row| row.site == site);
        scene.items.extend(rows.map(|row| pipe(fleet, row)));
    }
    for row in &fleet.rows {
        scene.add(client(&fleet.layout, row));
        // In free play, the total of all past waits would contradict the feed's latest wait.
        if row.current_downtime.is_some() || !fleet.shot.has_cue(lesson::live::LIVE_SCENE_CUE) {
            scene.items.extend(downtime_label(&fleet.layout, row));
        }
    }
}

pub(super) fn client(layout: &Layout, row: &Row<'_>) -> Item {
    let service = layout.service(row.id).center();
    let (center, scale) = if layout.is_narrow() {
        (Point::new(service.x, 17.0), 0.5)
    } else {
        (Point::new(CLIENT_X, service.y), (layout.pitch / 60.0).min(0.72))
    };
    let mood = if row.current_downtime.is_some() { Mood::Sad } else { Mood::Glad };
    let feet = center.offset(0.0, 28.0 * scale);
    Item::new(row.key("client"), Rect::around(center, 44.0 * scale, 56.0 * scale)).shapes(figure(
        feet,
        scale,
        row.color(),
        mood,
    ))
}

/// Returns the shapes of a person without a name, at a smaller scale.
pub(super) fn figure(feet: Point, scale: f64, color: Color, mood: Mood) -> Vec<Shape> {
    let mut shapes = things::person("", feet, "", (color, Outfit::Casual), mood).shapes;
    shapes.retain(|shape| shape.as_text().is_none());
    for shape in &mut shapes {
        shape.stroke_width *= scale.max(0.6);
        match &mut shape.geometry {
            Geometry::Path { scale: own, .. } => *own *= scale,
            Geometry::Rect(rect, radius) => {
                *rect = Rect::around(feet, 0.0, 0.0).toward(*rect, scale);
                *radius *= scale;
            }
            Geometry::Arc { .. } | Geometry::Text(_) => {}
        }
    }
    shapes
}

/// Returns the path of a service's requests. If they are rerouted, also returns the point in the
/// gateway where they turn toward the standby.
fn route(fleet: &Fleet<'_>, row: &Row<'_>) -> (Track, Option<Point>) {
    let Layout { gateway, standby, .. } = fleet.layout;
    let (service, at) = (fleet.layout.service(row.id), Point::new);
    let (start, entry, own) = if fleet.layout.is_narrow() {
        let x = service.center().x;
        (at(x, 33.0), at(x, gateway.y + 4.0), at(x, service.y - 6.0))
    } else {
        let y = service.center().y;
        (at(CLIENT_X + 24.0, y), at(gateway.x - 6.0, y), at(service.x - 7.0, y))
    };
    let track = Track::from(start);
    if fleet.shot.status(GATEWAY) != Status::Up {
        return (track.line_to(entry), None);
    }
    if row.site == Site::Own {
        return (track.line_to(own), None);
    }
    let (first, second, end) = if fleet.layout.is_narrow() {
        let (x, y) = (standby.center().x, gateway.bottom() - 10.0);
        (at(start.x, y), at(x, y), at(x, standby.y - 7.0))
    } else {
        let (x, y) = (gateway.center().x, standby.center().y);
        (at(x, start.y), at(x, y), at(standby.x - 9.0, y))
    };
    let near = |corner: Point, other: Point| corner.toward(other, 14.0 / corner.distance(other));
    let mut track = track;
    for (before, corner, after) in [(start, first, second), (first, second, end)] {
        track = track.line_to(near(corner, before)).curve_to(corner, corner, near(corner, after));
    }
    (track.line_to(end), Some(first))
}

pub(super) fn pipe(fleet: &Fleet<'_>, row: &Row<'_>) -> Item {
    let (track, switch) = route(fleet, row);
    let (color, state) = match row.current_downtime {
        Some(_) => (Color::Bad, "failing"),
        None => (Color::Answer, "served"),
    };
    // If requests go unanswered, stop them short of their destination.
    let reach = track.length() - if row.current_downtime.is_some() { 16.0 } else { 0.0 };
    let share = reach.max(0.0) / track.length();
    let mut dots = String::new();
    for step in 0..=(reach / SPACING) as u32 {
        let at = track.at(f64::from(step) * SPACING / track.length());
        dots.push_str(&format!("M{} {}h.1", at.x.round() as i64, at.y.round() as i64));
    }
    let tube = |color: Color, width: f64| track.trail(share, color).stroke(color, width);
    let kind = if switch.is_some() { "detour" } else { "pipe" };
    Item::new(format!("{}-{state}", row.key(kind)), fleet.layout.room.area())
        .shapes(switch.map(|_| tube(color, 15.0)))
        .shape(tube(color.tint(), 12.0))
        .shape(Shape::path(Point::default(), dots).stroke(color, 5.0))
        .shapes(row.current_downtime.map(|_| Sign::Cross.shape(track.at(1.0), color, 1.0)))
        .shapes(switch.map(|at| Shape::circle(at, 7.0).fill(Color::GOLD)))
        .into_backdrop()
}

/// Minimum total wait that is still shown after a failover. Clients would not notice a shorter one.
pub(crate) const MIN_SHOWN_DOWNTIME: Span = Span(100_000);

/// Returns the label that says how long a service's clients have been waiting for answers. While
/// the standby serves them, the label shows the total of their past waits, if there is room.
fn downtime_label(layout: &Layout, row: &Row<'_>) -> Option<Item> {
    let (text, span, color) = match row.current_downtime {
        Some(span) if layout.is_narrow() => ("waits", span, Color::Bad),
        Some(span) => ("no answer", span, Color::Bad),
        None if row.site == Site::Standby && row.past_downtime >= MIN_SHOWN_DOWNTIME => {
            ("waited", row.past_downtime, Color::MutedText)
        }
        None => return None,
    };
    let (service, time) = (layout.service(row.id).center(), seconds(span));
    let item = |bounds: Rect| Item::new(row.key("wait"), bounds);
    let lines = |center: Point, apart: f64, time: String| {
        let (upper, lower) = (center.offset(0.0, -apart), center.offset(0.0, apart));
        [label(upper, text, color), label(lower, time, color)]
    };
    let has_just_begun = row.current_downtime == Some(Span(0));
    if layout.is_narrow() {
        let center = Point::new(service.x + 34.0, 17.0);
        let time = if has_just_begun { "now".to_string() } else { time };
        return Some(item(Rect::around(center, 46.5, 32.0)).shapes(lines(center, 7.5, time)));
    }
    let center = Point::new((CLIENT_X + 17.0 + layout.gateway.x) / 2.0, service.y);
    let plate = |bounds: Rect| Shape::rect(bounds, 6.0).tinted(color).stroke(color, 1.0);
    let time = match row.current_downtime {
        Some(_) if has_just_begun => "any more".to_string(),
        Some(_) => format!("for {time}"),
        None => time,
    };
    let bounds = |height: f64| Rect::around(center, 78.0, height);
    Some(match layout.pitch {
        46.0.. => item(bounds(46.0)).shapes(lines(center, 15.0, time)),
        32.0.. => item(bounds(31.0)).shape(plate(bounds(31.0))).shapes(lines(center, 7.0, time)),
        _ if row.current_downtime.is_none() => return None,
        _ => item(bounds(16.0)).shapes([plate(bounds(16.0)), label(center, text, color)]),
    })
}
