//! Draws a server in a scene, with its title bar and its status: running, paused or crashed.

use crate::draw::color::Color;
use crate::draw::geometry::{Anchor, Point, Rect};
use crate::draw::item::Item;
use crate::draw::shape::{Dash, Shape};
use crate::draw::sign::Sign;
use crate::draw::text::{self, MIN_FONT_SIZE};
use sim::Status;

/// The height of a server's title bar.
pub const TITLE_HEIGHT: f64 = 32.0;

/// Returns the word, color and sign of a node that is not running.
pub fn outage_label(status: Status) -> Option<(&'static str, Color, Sign)> {
    match status {
        Status::Up => None,
        Status::Paused => Some(("paused", Color::Warn, Sign::Pause)),
        Status::Down => Some(("crashed", Color::Bad, Sign::Bolt)),
    }
}

/// Returns a computer: a title bar with its name and status, and room below for its state.
///
/// The status is spelled out if it fits beside the name. Otherwise only its sign is shown, and the
/// caller should add the word below.
pub fn server(key: &str, frame: Rect, name: &str, color: Color, status: Status) -> Item {
    let outage = outage_label(status);
    let (edge, dash) = outage.map_or((Color::Ink, Dash::Solid), |(_, it, _)| (it, Dash::Dashed));
    let title_fill = match color {
        _ if outage.is_some() => edge.tint(),
        Color::Ink => Color::METAL,
        _ => color.tint(),
    };
    let body = if status == Status::Down { edge.tint() } else { Color::Panel };
    let title = Shape::text(frame.at(12.0, 21.5), name, 15.0).bold().fit_text(frame.width - 40.0);
    let free = frame.width - 12.0 - title.as_text().map_or(0.0, |text| text.bounds().width);
    let divider = [frame.at(0.0, TITLE_HEIGHT), frame.at(frame.width, TITLE_HEIGHT)];
    Item::new(key, frame)
        .shapes([
            Shape::rect(frame, 12.0).flat_fill(body),
            Shape::rect(frame.sub_rect(0.0, 0.0, frame.width, TITLE_HEIGHT), 12.0)
                .flat_fill(title_fill),
            Shape::rect(frame.sub_rect(0.0, 16.0, frame.width, TITLE_HEIGHT - 16.0), 0.0)
                .flat_fill(title_fill),
            Shape::line(&divider).stroke(edge, 1.0),
            Shape::rect(frame, 12.0).hollow().stroke(edge, 1.5).dash(dash),
            title.fill(if outage.is_some() { edge } else { color }),
        ])
        .child(status_light(frame.at(frame.width, TITLE_HEIGHT / 2.0), free, status))
}

/// Returns the status indicator at the right end of a title bar. It takes at most `max_width` units
/// to the left of `end`.
fn status_light(end: Point, max_width: f64, status: Status) -> Item {
    let frame = |width: f64| Rect::new(end.x - width, end.y - 11.0, width, 22.0);
    let Some((word, color, sign)) = outage_label(status) else {
        let light = Shape::circle(end.offset(-17.0, 0.0), 4.5).flat_fill(Color::Answer);
        let vents = Shape::path(end, "M-54-4h22M-54 4h22").stroke(Color::ThinLine, 2.0);
        return Item::new("running", frame(26.0))
            .shape(light)
            .shapes((max_width > 64.0).then_some(vents));
    };
    let width = text::width(word, MIN_FONT_SIZE) + 28.0;
    if max_width < width + 2.0 {
        return Item::new(word, frame(26.0)).shape(sign.shape(end.offset(-16.0, 0.0), color, 0.85));
    }
    Item::new(word, frame(width)).shapes([
        sign.shape(end.offset(8.0 - width, 0.0), color, 0.85),
        Shape::centered_label(end.offset(-10.0, 0.0), word, MIN_FONT_SIZE)
            .anchor(Anchor::End)
            .fill(color),
    ])
}
