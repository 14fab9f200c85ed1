//! The coordinates of a server and its phone, users, speech bubble and comments. This file has the
//! arrangements for presentation mode, for two servers on a wide screen, and for five or six
//! servers on a narrow one. The other arrangements are in `layout.rs`.

use lesson::draw::{Point, Rect, Track};

/// The positions of one server and its related items.
pub(super) struct ServerLayout {
    pub(super) server: Rect,
    pub(super) phone: Rect,
    /// The connection from the phone to the server.
    pub(super) link: Track,
    /// The positions of the users' feet, from front to back.
    pub(super) user_positions: Vec<Point>,
    /// The center of the name tag that replaces a user if there is no room to draw one.
    pub(super) name_tag: Option<Point>,
    /// The area for the speech bubble of the user in front.
    pub(super) speech: Option<Rect>,
    pub(super) comments: Option<Rect>,
}

impl ServerLayout {
    pub(super) fn new(server: Rect, phone: Rect, from: Point, to: Point) -> ServerLayout {
        let link = Track::from(from).line_to(to);
        ServerLayout {
            server,
            phone,
            link,
            user_positions: vec![],
            name_tag: None,
            speech: None,
            comments: None,
        }
    }
}

/// Optionally mirrors positions from left to right. `Some(width)` maps `x` to `width - x`, and
/// `None` leaves positions unchanged.
#[derive(Copy, Clone)]
pub(super) struct Mirror(pub(super) Option<f64>);

impl Mirror {
    pub(super) fn point(self, x: f64, y: f64) -> Point {
        Point::new(self.0.map_or(x, |width| width - x), y)
    }

    pub(super) fn rect(self, x: f64, y: f64, width: f64, height: f64) -> Rect {
        Rect::around(self.point(x + width / 2.0, y + height / 2.0), width, height)
    }
}

pub(super) fn pair(m: Mirror) -> ServerLayout {
    let seats = [(66.0, 406.0), (98.0, 263.0), (40.0, 263.0), (98.0, 184.0), (40.0, 184.0)];
    let (server, phone) = (m.rect(87.0, 12.0, 240.0, 108.0), m.rect(140.0, 214.0, 134.0, 214.0));
    ServerLayout {
        user_positions: seats.map(|(x, y)| m.point(x, y)).to_vec(),
        speech: Some(m.rect(8.0, 286.0, 116.0, 52.0)),
        comments: Some(m.rect(225.0, 130.0, 104.0, 78.0)),
        ..ServerLayout::new(server, phone, m.point(207.0, 210.0), m.point(207.0, 122.0))
    }
}

pub(super) fn presented_pair(m: Mirror) -> ServerLayout {
    let seats = [(52.0, 328.0), (76.0, 171.0), (26.0, 171.0)];
    let (server, phone) = (m.rect(4.0, 4.0, 232.0, 108.0), m.rect(104.0, 134.0, 134.0, 214.0));
    ServerLayout {
        user_positions: seats.map(|(x, y)| m.point(x, y)).to_vec(),
        speech: Some(m.rect(1.0, 213.0, 102.0, 52.0)),
        ..ServerLayout::new(server, phone, m.point(171.0, 132.0), m.point(171.0, 114.0))
    }
}

pub(super) fn presented_square(m: Mirror, row: u16) -> ServerLayout {
    let (top, comments) = if row == 0 { (4.0, 104.0) } else { (256.0, 179.0) };
    let (server, phone) = (m.rect(58.0, top, 168.0, 92.0), m.rect(6.0, top, 44.0, 68.0));
    ServerLayout {
        name_tag: Some(m.point(28.0, top + 81.0)),
        comments: Some(m.rect(2.0, comments, 108.0, 69.0)),
        ..ServerLayout::new(server, phone, m.point(51.0, top + 42.0), m.point(57.0, top + 42.0))
    }
}

pub(super) fn presented_rows(column: u16, row: u16) -> ServerLayout {
    let x = 4.0 + 174.0 * f64::from(column);
    let (phone, server, link) = if row == 0 { (3.0, 34.0, 29.0) } else { (323.0, 236.0, 318.0) };
    let (server, phone) =
        (Rect::new(x, server, 164.0, 82.0), Rect::new(x + 78.0, phone, 58.0, 26.0));
    let start = Point::new(phone.center().x, link);
    ServerLayout {
        name_tag: Some(phone.at(-32.0, 13.0)),
        ..ServerLayout::new(server, phone, start, start.offset(0.0, 5.0))
    }
}

pub(super) fn narrow_columns(column: u16, row: u16) -> ServerLayout {
    let server =
        Rect::new(2.0 + 212.0 * f64::from(column), 1.0 + 107.0 * f64::from(row), 144.0, 77.0);
    let phone = server.sub_rect(0.0, 79.0, 52.0, 24.0);
    ServerLayout {
        comments: Some(server.sub_rect(54.0, 80.0, 90.0, 23.5)),
        ..ServerLayout::new(server, phone, phone.at(26.0, 0.0), phone.at(26.0, -2.0))
    }
}
