//! The frames of the scene's items and the tracks between them, in the wide, presenting and narrow
//! layouts. The narrow one folds the four columns into two.

use crate::MessageQueue;
use crate::draw::{Point, Rect, Room, Track};
use crate::engine::message::PackerId;

pub struct Layout {
    pub room: Room,
    pub shop: Rect,
    pub broker: Rect,
    pub dock: Rect,
    pub inset: Rect,
    pub bubble: Rect,
    /// The point where the customer stands, if there is room for the figure.
    pub feet: Option<Point>,
    /// The column that the packers share.
    column: Rect,
    packers: f64,
    has_broker: bool,
}

impl Layout {
    pub fn new(settings: &MessageQueue, room: Room) -> Layout {
        let wide = Layout {
            room,
            shop: Rect::new(12.0, 108.0, 88.0, 324.0),
            broker: Rect::new(200.0, 108.0, 308.0, 324.0),
            dock: Rect::new(926.0, 108.0, 104.0, 324.0),
            inset: Rect::new(200.0, 14.0, 440.0, 76.0),
            bubble: Rect::new(750.0, 18.0, 186.0, 52.0),
            feet: Some(Point::new(978.0, 74.0)),
            column: Rect::new(680.0, 105.0, 146.0, 330.0),
            packers: settings.packer_ids().count() as f64,
            has_broker: settings.queue,
        };
        match room {
            Room::Wide => wide,
            Room::Presenting => Layout {
                shop: Rect::new(6.0, 76.0, 78.0, 270.0),
                broker: Rect::new(176.0, 76.0, 232.0, 270.0),
                dock: Rect::new(780.0, 84.0, 78.0, 262.0),
                inset: Rect::new(176.0, 5.0, 372.0, 62.0),
                bubble: Rect::new(632.0, 8.0, 148.0, 52.0),
                feet: Some(Point::new(819.0, 59.0)),
                column: Rect::new(552.0, 73.0, 136.0, 276.0),
                ..wide
            },
            Room::Narrow => Layout {
                shop: Rect::new(if settings.queue { 260.0 } else { 76.0 }, 3.0, 97.0, 60.0),
                broker: Rect::new(3.0, 3.0, 170.0, 196.0),
                dock: Rect::new(3.0, 203.0, 170.0, 60.0),
                inset: Rect::new(3.0, 267.0, 230.0, 50.0),
                bubble: Rect::new(238.0, 266.0, 109.0, 52.0),
                feet: None,
                column: Rect::new(260.0, 65.0, 97.0, 201.0),
                ..wide
            },
        }
    }

    pub fn is_narrow(&self) -> bool {
        self.room == Room::Narrow
    }

    pub fn packer(&self, packer: PackerId) -> Rect {
        let pitch = self.column.height / self.packers;
        let center = self.column.at(self.column.width / 2.0, pitch * (f64::from(packer.0) - 0.5));
        let most = if self.is_narrow() { 72.0 } else { 100.0 };
        Rect::around(center, self.column.width, (pitch - 5.0).min(most))
    }

    /// Returns the track from the shop to the broker.
    pub fn order_track(&self) -> Track {
        let (shop, y) = (self.shop, self.shop.center().y);
        if self.is_narrow() {
            straight(Point::new(shop.x, y), Point::new(self.broker.right(), y))
        } else {
            straight(Point::new(shop.right(), y), Point::new(self.broker.x, y))
        }
    }

    /// Returns the track on which `packer` gets its orders, from the broker or the shop.
    pub fn supply_track(&self, packer: PackerId) -> Track {
        let source = if self.has_broker { self.broker } else { self.shop };
        let frame = self.packer(packer);
        let end = frame.at(0.0, frame.height / 2.0);
        let y = if self.is_narrow() { (end.y - 24.0).min(source.bottom() - 16.0) } else { end.y };
        straight(Point::new(source.right(), y), end)
    }

    pub fn dock_track(&self, packer: PackerId) -> Track {
        let frame = self.packer(packer);
        if self.is_narrow() {
            let end = self.dock.at(self.dock.width, 15.0 * f64::from(packer.0));
            return straight(frame.at(0.0, frame.height - 10.0), end);
        }
        let start = frame.at(frame.width, frame.height / 2.0);
        straight(start, Point::new(self.dock.x, start.y))
    }
}

fn straight(from: Point, to: Point) -> Track {
    Track::from(from).line_to(to)
}
