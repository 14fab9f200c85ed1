//! The positions and sizes of the scene's items and of the tracks along which messages move, in the
//! wide, presenting and narrow layouts. The rows inside the payment service are placed in
//! `service.rs`.

use crate::Idempotency;
use lesson::draw::{Point, Rect, Room, Track};

/// The track of a request and the track of its reply, each from sender to receiver.
pub(super) type TrackPair = [Track; 2];

pub(super) struct Layout {
    pub(crate) room: Room,
    /// The point where Ana, the customer, stands.
    pub(crate) feet: Point,
    pub(crate) bubble: Rect,
    pub(crate) phone: Rect,
    /// The frame of Ana's payment card. If there are other customers (the crowd), they are drawn
    /// here instead.
    pub(crate) card: Rect,
    pub(crate) service: Rect,
    pub(crate) inset: Rect,
    pub(crate) warehouse: Rect,
    /// For each request that is shown, the y coordinates of its track and of its reply's track.
    pub(crate) lanes: &'static [(f64, f64)],
}

impl Layout {
    pub(crate) fn new(settings: &Idempotency, room: Room) -> Layout {
        match room {
            Room::Wide => Layout {
                room,
                feet: Point::new(50.0, 76.0),
                bubble: Rect::new(92.0, 18.0, 200.0, 52.0),
                phone: Rect::new(24.0, 112.0, 144.0, 212.0),
                card: Rect::new(24.0, 344.0, 144.0, 82.0),
                service: Rect::new(410.0, 92.0, 270.0, 334.0),
                inset: Rect::new(730.0, 14.0, 296.0, 190.0),
                warehouse: Rect::new(818.0, 252.0, 208.0, 174.0),
                lanes: &[(152.0, 192.0), (262.0, 302.0)],
            },
            Room::Presenting => Layout {
                room,
                feet: Point::new(36.0, 62.0),
                bubble: Rect::new(74.0, 8.0, 190.0, 52.0),
                phone: Rect::new(8.0, 88.0, 124.0, 182.0),
                card: Rect::new(8.0, 278.0, 124.0, 66.0),
                service: Rect::new(340.0, 44.0, 250.0, 300.0),
                inset: Rect::new(606.0, 6.0, 250.0, 170.0),
                warehouse: Rect::new(716.0, 196.0, 142.0, 148.0),
                lanes: &[(124.0, 158.0), (214.0, 248.0)],
            },
            Room::Narrow => Layout {
                room,
                feet: Point::new(26.0, 57.0),
                bubble: Rect::new(60.0, 1.0, 154.0, 52.0),
                phone: Rect::new(2.0, 79.0, 88.0, 131.0),
                card: Rect::new(2.0, 214.0, if settings.has_crowd() { 88.0 } else { 212.0 }, 28.0),
                service: Rect::new(225.0, 3.0, 133.0, 208.0),
                inset: Rect::new(2.0, 245.0, 212.0, 74.0),
                warehouse: Rect::new(220.0, 268.0, 138.0, 51.0),
                // If there is a crowd, its tracks take the place of the tracks for Ana's retry.
                lanes: if settings.has_crowd() {
                    &[(100.0, 130.0)]
                } else {
                    &[(87.0, 117.0), (168.0, 198.0)]
                },
            },
        }
    }

    pub(crate) fn is_narrow(&self) -> bool {
        self.room == Room::Narrow
    }

    /// Returns the free area between the phone and the service while there is no retry.
    pub(crate) fn below_first_lane(&self) -> Rect {
        let (x, y) = (self.phone.right() + 14.0, self.lanes[0].1 + 32.0);
        Rect::new(x, y, self.service.x - 14.0 - x, self.service.bottom() - y)
    }

    pub(crate) fn lane(&self, index: usize) -> TrackPair {
        let (request, reply) = self.lanes[index];
        horizontal_tracks(self.phone.right(), self.service.x, [request, reply])
    }

    pub(crate) fn crowd_tracks(&self) -> TrackPair {
        let Layout { card, service, .. } = self;
        if !self.is_narrow() {
            let middle = card.center().y;
            return horizontal_tracks(card.right(), service.x, [middle - 17.0, middle + 17.0]);
        }
        let track = |from: f64, to: f64| {
            let (start, end) = (Point::new(card.right(), from), Point::new(service.x, to));
            Track::from(start).curve_to(start.offset(24.0, 0.0), end.offset(-130.0, 0.0), end)
        };
        [track(220.0, 164.0), track(234.0, 196.0).reversed()]
    }

    pub(crate) fn order_tracks(&self) -> TrackPair {
        let Layout { service, warehouse, .. } = self;
        if !self.is_narrow() {
            let heights = [warehouse.bottom() - 76.0, warehouse.bottom() - 36.0];
            return horizontal_tracks(service.right(), warehouse.x + 8.0, heights);
        }
        let down = |x: f64| {
            Track::from(Point::new(x, service.bottom())).line_to(Point::new(x, warehouse.y + 14.0))
        };
        [down(service.x + 43.0), down(service.right() - 23.0).reversed()]
    }
}

fn horizontal_tracks(left: f64, right: f64, [request, reply]: [f64; 2]) -> TrackPair {
    let track = |y: f64| Track::from(Point::new(left, y)).line_to(Point::new(right, y));
    [track(request), track(reply).reversed()]
}
