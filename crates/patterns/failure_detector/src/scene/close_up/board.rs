//! Draws the monitor of the story's scene, and chooses its board: a headline above one picture.
//! Holds the board of the first part, which says what the monitor is for.

use super::{bell, silence};
use crate::engine::message::{MONITOR, name};
use crate::scene::cue;
use crate::scene::fleet::Fleet;
use crate::scene::layout::Framing;
use crate::scene::row::{Row, monitor_status};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Room, Shape, Sign, things};
use sim::Status;

/// The content of the monitor.
pub(super) struct Board {
    /// The subject, which follows the monitor's name in its title bar.
    pub(super) topic: String,
    /// The point of the picture, and its color. It has to fit one line of the narrow layout.
    pub(super) headline: (String, Color),
    pub(super) picture: Item,
}

/// The space for a board's picture.
#[derive(Copy, Clone)]
pub(super) struct Canvas {
    pub(super) area: Rect,
    /// The font size of its labels.
    pub(super) size: f64,
}

impl Canvas {
    /// Returns a bold label that is centered on `center`, or as near to it as the area allows.
    pub(super) fn label(self, center: Point, content: &str, color: Color) -> Shape {
        let half = text::width(content, self.size) / 2.0;
        let x = center.x.min(self.area.right() - half).max(self.area.x + half);
        Shape::centered_label(Point::new(x, center.y), content, self.size).fill(color)
    }

    /// Returns a bold label that starts or ends at `at`.
    pub(super) fn anchored(self, at: Point, content: &str, color: Color, anchor: Anchor) -> Shape {
        Shape::centered_label(at, content, self.size).fill(color).anchor(anchor)
    }

    /// Returns the height of a line of text.
    pub(super) fn line(self) -> f64 {
        self.size * 1.3
    }

    /// Returns a bar that is labeled with the first wording that fits into it. If none does, the
    /// first one follows the bar. A bar that is too short to look like one is left out.
    pub(super) fn bar(self, key: &str, frame: Rect, wordings: &[String], color: Color) -> Item {
        let fits = |it: &&String| text::width(it, self.size) + 28.0 <= frame.width;
        let text = match wordings.iter().find(fits) {
            // A heart may cover the start of the bar.
            Some(text) => self.label(frame.center().offset(0.2 * frame.height, 0.0), text, color),
            None => {
                let after =
                    frame.at(frame.width.max(0.45 * frame.height) + 8.0, frame.height / 2.0);
                self.anchored(after, &wordings[0], color, Anchor::Start)
            }
        };
        // The plate keeps an axis from running through a label that follows the bar.
        let plate = text.as_text().map_or(frame, |it| it.bounds().grown(2.0));
        let plate = Shape::rect(plate, 0.0).flat_fill(Color::Panel);
        let bar = (frame.width > 0.7 * frame.height).then(|| Shape::rect(frame, 5.0).tinted(color));
        Item::new(key, self.area).shape(plate).shapes(bar).shape(text).into_backdrop()
    }
}

/// Returns an arrow with a solid head.
pub(super) fn arrow(from: Point, to: Point, color: Color) -> [Shape; 2] {
    let degrees = libm::atan2(to.y - from.y, to.x - from.x).to_degrees();
    let neck = to.toward(from, 6.0 / from.distance(to).max(6.0));
    [
        Shape::line(&[from, neck]).stroke(color, 2.0),
        Shape::path(to, "M0 0l-9-5v10z").rotated(degrees).flat_fill(color),
    ]
}

/// Returns the monitor's margin, the font size of its headline, and that of its picture.
fn sizes(fleet: &Fleet<'_>) -> (f64, f64, f64) {
    match (fleet.layout.room, fleet.layout.framing) {
        (Room::Wide, Framing::Board) => (24.0, 22.0, 17.0),
        (Room::Wide, _) => (18.0, 19.0, 15.0),
        (Room::Presenting, Framing::Board) => (16.0, 19.0, 15.0),
        (Room::Presenting, _) => (12.0, 16.0, MIN_FONT_SIZE),
        (Room::Narrow, _) => (8.0, 14.0, MIN_FONT_SIZE),
    }
}

/// Returns the y of the headline's line with this index, relative to the monitor.
fn headline_y(fleet: &Fleet<'_>, line: f64) -> f64 {
    let (margin, headline_size, _) = sizes(fleet);
    things::TITLE_HEIGHT + margin / 2.0 + 1.3 * headline_size * line
}

/// Returns the space below the headline.
pub(super) fn canvas(fleet: &Fleet<'_>) -> Canvas {
    let (frame, (margin, _, size)) = (fleet.layout.monitor, sizes(fleet));
    let lines = if fleet.layout.framing == Framing::Board { 1.0 } else { 2.0 };
    let (below, width) = (headline_y(fleet, lines) + margin / 2.0, frame.width - 2.0 * margin);
    Canvas {
        area: frame.sub_rect(margin, below, width, frame.height - below - 0.75 * margin),
        size,
    }
}

pub(super) fn monitor(fleet: &Fleet<'_>, subject: &Row<'_>, followed: &[&Row<'_>]) -> Item {
    let (frame, has) = (fleet.layout.monitor, |cue: &str| fleet.shot.has_cue(cue));
    let (margin, headline_size, _) = sizes(fleet);
    let canvas = canvas(fleet);
    let width = canvas.area.width;
    // A monitor that is down rates no silence, so its curve would be untrue.
    let lacks_curve = has(cue::CURVE) && fleet.shot.status(MONITOR) == Status::Down;
    let board = if has(cue::ROLES) {
        Some(roles(fleet, canvas))
    } else if has(cue::TIMELINE) || lacks_curve || !fleet.detector.model.is_graded() {
        Some(silence::board(fleet, followed, canvas))
    } else {
        bell::board(fleet, subject, canvas)
    };
    let server = |title: &str| {
        things::server("monitor", frame, title, Color::Ink, monitor_status(fleet.shot))
    };
    let Some(Board { topic, headline: (headline, color), picture }) = board else {
        return server("Monitor").node(MONITOR);
    };
    let lines = (0_u8..).zip(text::wrap(&headline, headline_size, width)).map(|(index, line)| {
        let at = frame.at(margin, headline_y(fleet, f64::from(index) + 0.5));
        Shape::centered_label(at, line, headline_size).anchor(Anchor::Start).fill(color)
    });
    let titles = [format!("Monitor: {topic}"), "Monitor".to_string()];
    server(text::first_fitting(&titles, 15.0, frame.width - 40.0))
        .child(Item::new("headline", frame).shapes(lines).into_backdrop())
        .child(picture.into_backdrop())
        .node(MONITOR)
}

/// Returns the monitor's opinion of each service, above the three steps of a failover.
fn roles(fleet: &Fleet<'_>, canvas: Canvas) -> Board {
    let (area, mut picture) = (canvas.area, Item::new("roles", fleet.layout.monitor));
    for row in fleet.rows.iter().filter(|row| row.alarm().is_none()) {
        let at = Point::new(area.x + 8.0, fleet.layout.service(row.id).center().y);
        let text = format!("{} is alive", name(row.id));
        picture = picture.shapes([
            Sign::Check.shape(at, Color::Answer, 1.0),
            canvas.anchored(at.offset(16.0, 0.0), &text, Color::MutedText, Anchor::Start),
        ]);
    }
    let steps = [
        ("If a service crashes,", Color::Bad, Sign::Bolt),
        ("the monitor has to notice,", Color::Warn, Sign::Alert),
        ("so the standby can take over.", Color::Answer, Sign::Check),
    ];
    let pitch = 2.0 * canvas.line() - 2.0;
    for (index, (text, color, sign)) in (0_u8..).zip(steps) {
        let y = area.bottom() - pitch * f64::from(3 - index);
        let frame = Rect::new(area.x, y + 5.0, area.width, pitch - 5.0);
        let at = frame.at(18.0, frame.height / 2.0);
        picture = picture.shapes([
            Shape::rect(frame, 8.0).tinted(color).stroke(color, 1.0),
            sign.shape(at, color, 0.9),
            canvas.anchored(at.offset(18.0, 0.0), text, color, Anchor::Start),
        ]);
    }
    let headline = ("Is every service still running?".to_string(), Color::Ink);
    Board { topic: "watches the services".to_string(), headline, picture }
}
