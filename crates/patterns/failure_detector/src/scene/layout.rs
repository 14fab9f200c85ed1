//! The positions of the services and their monitor, and the tracks that their messages follow. Each
//! scene size fits a maximum number of services. With many services, the inset below the monitor is
//! too small for its plot.
//!
//! Requests and heartbeats move from left to right, with one row for each service. In the narrow
//! layout they move downward, with one column for each service.

use crate::engine::message::{FIRST, GATEWAY, MONITOR, ORCHESTRATOR, STANDBY};
use lesson::draw::{Point, Rect, Room, Track};
use sim::NodeId;

/// The height of a brief inset, which has a title and one sentence but no plot.
pub(super) const BRIEF_HEIGHT: f64 = 56.0;
/// The most services that any framing but the overview has room for.
pub(super) const CLOSE_UP_SERVICES_MAX: u16 = 4;
/// The width of the orchestrator, which has room for its name and its state.
const ORCHESTRATOR_WIDTH: f64 = 184.0;

/// The division of the scene between the machines and the monitor.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Framing {
    /// Every service has its clients, and a row in the monitor.
    Overview,
    /// The clients and the gateway are shown, and the monitor has the scene's full height.
    Traffic,
    /// The monitor takes about two thirds of the scene.
    Board,
}

pub(super) struct Layout {
    pub(super) framing: Framing,
    pub(super) room: Room,
    /// The distance from one service's row (or column) to the next.
    pub(super) pitch: f64,
    pub(super) gateway: Rect,
    pub(super) standby: Rect,
    pub(super) orchestrator: Rect,
    pub(super) monitor: Rect,
    pub(super) inset: Rect,
    /// The area for the on-call engineer and the alarm bell.
    pub(super) on_call: Rect,
    first_service: Rect,
}

/// The dimensions of a layout in which services are rows.
struct Rows {
    /// The y of the monitor's top edge. It is also used as the outer margin.
    top: f64,
    first_y: f64,
    /// The maximum y of the last row and the maximum number of rows that leave room for a
    /// full-height inset.
    full: (f64, u16),
    /// Like `full`, but for a brief inset, whose height is `BRIEF_HEIGHT`.
    brief: (f64, u16),
    max_pitch: f64,
    /// The gateway's (x of the left edge, width).
    gateway: (f64, f64),
    /// A service's (x of the left edge, width).
    service: (f64, f64),
    monitor_x: f64,
    inset_x: f64,
}

const WIDE: Rows = Rows {
    top: 8.0,
    first_y: 100.0,
    full: (250.0, 8),
    brief: (354.0, 16),
    max_pitch: 48.0,
    gateway: (146.0, 80.0),
    service: (310.0, 170.0),
    monitor_x: 610.0,
    inset_x: 630.0,
};

const PRESENTING: Rows = Rows {
    top: 3.0,
    first_y: 88.0,
    full: (190.0, 6),
    brief: (264.0, 11),
    max_pitch: 40.0,
    gateway: (126.0, 72.0),
    service: (280.0, 160.0),
    monitor_x: 536.0,
    inset_x: 536.0,
};

impl Layout {
    pub(super) fn new(services: u16, room: Room, framing: Framing) -> Option<Layout> {
        match room {
            _ if framing != Framing::Overview => Some(Layout::close_up(services, room, framing)),
            Room::Wide => Layout::rows(services, room, &WIDE),
            Room::Presenting => Layout::rows(services, room, &PRESENTING),
            Room::Narrow => (services <= 4).then(|| Layout::columns(services)),
        }
    }

    fn rows(services: u16, room: Room, rows: &Rows) -> Option<Layout> {
        let (lowest, _) = [rows.full, rows.brief].into_iter().find(|it| services <= it.1)?;
        let is_brief = services > rows.full.1;
        let gaps = f64::from(services - 1);
        let pitch = ((lowest - rows.first_y) / gaps.max(1.0)).min(rows.max_pitch);
        let last_y = rows.first_y + gaps * pitch;
        let height = (pitch * 0.8).max(16.0);
        let (right, bottom) = (room.area().width - rows.top, room.area().height - rows.top);
        let row_rect =
            |x: f64, width: f64, y: f64, height: f64| Rect::new(x, y - height / 2.0, width, height);
        let (service_x, service_width) = rows.service;
        let below = if is_brief { 28.0 } else { rows.max_pitch + 6.0 };
        let standby = row_rect(service_x, service_width, last_y + below, height.max(22.0));
        let monitor_bottom = last_y + (pitch / 2.0 + 3.0).max(14.0);
        let monitor_width = right - rows.monitor_x;
        let inset_y =
            if is_brief { bottom - BRIEF_HEIGHT } else { monitor_bottom + rows.top + 3.0 };
        let inset = Rect::new(rows.inset_x, inset_y, right - 60.0 - rows.inset_x, bottom - inset_y);
        let orchestrator_x =
            if is_brief { service_x - 110.0 } else { rows.monitor_x - ORCHESTRATOR_WIDTH - 8.0 };
        let gateway_top = rows.first_y - 46.0;
        let gateway_height = standby.bottom() + 4.0 - gateway_top;
        Some(Layout {
            framing: Framing::Overview,
            room,
            pitch,
            gateway: Rect::new(rows.gateway.0, gateway_top, rows.gateway.1, gateway_height),
            standby,
            orchestrator: row_rect(orchestrator_x, ORCHESTRATOR_WIDTH, bottom - 16.0, 30.0),
            monitor: Rect::new(rows.monitor_x, rows.top, monitor_width, monitor_bottom - rows.top),
            inset,
            on_call: Rect::new(right - 54.0, inset_y, 54.0, inset.height.min(140.0)),
            first_service: row_rect(service_x, service_width, rows.first_y, height),
        })
    }

    fn columns(services: u16) -> Layout {
        let pitch = 280.0 / f64::from(services);
        Layout {
            framing: Framing::Overview,
            room: Room::Narrow,
            pitch,
            gateway: Rect::new(4.0, 36.0, 352.0, 36.0),
            standby: Rect::new(289.0, 84.0, 67.0, 36.0),
            orchestrator: Rect::new(264.0, 134.0, 94.0, 36.0),
            monitor: Rect::new(4.0, 184.0, 352.0, 108.0),
            inset: Rect::new(4.0, 294.0, 352.0, 25.0),
            on_call: Rect::new(307.0, 0.0, 52.0, 35.0),
            first_service: Rect::around(Point::new(5.0 + pitch / 2.0, 102.0), 67.0, 36.0),
        }
    }

    /// Returns the layout of the story's scene, which has no inset.
    fn close_up(services: u16, room: Room, framing: Framing) -> Layout {
        let (rows, pitch, first_y, height, board_x) = match room {
            Room::Wide => (&WIDE, 56.0, 112.0, 42.0, 350.0),
            Room::Presenting => (&PRESENTING, 44.0, 92.0, 34.0, 304.0),
            Room::Narrow => return Layout::narrow_close_up(services),
        };
        let area = room.area().grown(-7.0);
        let has_traffic = framing == Framing::Traffic;
        let (x, monitor_x) =
            if has_traffic { (rows.service.0, rows.monitor_x) } else { (area.x, board_x) };
        let blade = |y: f64| Rect::new(x, y - height / 2.0, rows.service.1, height);
        let standby = blade(first_y + pitch * f64::from(services));
        let (gateway, orchestrator) = if has_traffic {
            let (top, left) = (first_y - 52.0, monitor_x - 200.0 - ORCHESTRATOR_WIDTH);
            (
                Rect::new(rows.gateway.0, top, rows.gateway.1, standby.bottom() + 4.0 - top),
                Rect::new(left, area.bottom() - 30.0, ORCHESTRATOR_WIDTH, 30.0),
            )
        } else {
            (blade(first_y - pitch), blade(standby.center().y + pitch))
        };
        Layout {
            framing,
            room,
            pitch,
            gateway,
            standby,
            orchestrator,
            monitor: Rect::new(monitor_x, area.y, area.right() - monitor_x, area.height),
            inset: Rect::default(),
            on_call: Rect::new(monitor_x - 78.0, area.bottom() - 116.0, 54.0, 116.0),
            first_service: blade(first_y),
        }
    }

    fn narrow_close_up(services: u16) -> Layout {
        let columns = Layout::columns(services);
        Layout {
            framing: Framing::Board,
            gateway: Rect::new(289.0, 2.0, 67.0, 19.0),
            standby: Rect::new(289.0, 23.0, 67.0, 19.0),
            orchestrator: Rect::new(262.0, 44.0, 94.0, 19.0),
            monitor: Rect::new(4.0, 102.0, 352.0, 215.0),
            inset: Rect::default(),
            on_call: Rect::new(304.0, 65.0, 52.0, 35.0),
            first_service: Rect { y: 4.0, ..columns.first_service },
            ..columns
        }
    }

    pub(super) fn is_narrow(&self) -> bool {
        self.room == Room::Narrow
    }

    pub(super) fn service(&self, id: NodeId) -> Rect {
        let shift = f64::from(id.0 - FIRST) * self.pitch;
        let (dx, dy) = if self.is_narrow() { (shift, 0.0) } else { (0.0, shift) };
        self.first_service.sub_rect(dx, dy, self.first_service.width, self.first_service.height)
    }

    /// Returns the track between two nodes that talk to each other.
    pub(super) fn track(&self, from: NodeId, to: NodeId) -> Track {
        if from > to {
            return self.track(to, from).reversed();
        }
        if self.is_narrow() { self.column_track(from, to) } else { self.row_track(from, to) }
    }

    fn row_track(&self, from: NodeId, to: NodeId) -> Track {
        let Layout { monitor, gateway, orchestrator, standby, .. } = *self;
        let (hub, at) = (gateway.center().x, Point::new);
        // Without a tall inset beside it, the orchestrator lies to the left of the services.
        let is_brief = self.inset.height <= BRIEF_HEIGHT;
        let orchestrator_edge = at(orchestrator.right(), orchestrator.center().y);
        match (from, to) {
            (MONITOR, GATEWAY) => {
                let y = monitor.y + 16.0;
                let start = Track::from(at(monitor.x, y)).line_to(at(hub + 20.0, y));
                start.curve_to(at(hub, y), at(hub, y), at(hub, gateway.y))
            }
            (MONITOR, ORCHESTRATOR) if self.framing != Framing::Overview => {
                Track::from(at(monitor.x, orchestrator_edge.y)).line_to(orchestrator_edge)
            }
            (MONITOR, ORCHESTRATOR) => {
                let start = at(monitor.x, monitor.bottom() - 8.0);
                let (x, track) = (monitor.x - 80.0, Track::from(start));
                if is_brief {
                    let bend = (start.offset(-30.0, 0.0), at(start.x - 10.0, orchestrator_edge.y));
                    return track
                        .curve_to(bend.0, bend.1, at(x, orchestrator_edge.y))
                        .line_to(orchestrator_edge);
                }
                track
                    .curve_to(at(x + 24.0, start.y), at(x, start.y + 20.0), at(x, start.y + 52.0))
                    .line_to(at(x, orchestrator.y))
            }
            (GATEWAY, STANDBY) => {
                let y = standby.center().y;
                Track::from(at(hub, y)).line_to(at(standby.x, y))
            }
            (ORCHESTRATOR, _) => {
                let service = self.service(to);
                let end = at(service.right(), service.center().y + 5.0);
                let x = end.x + 44.0;
                let (low, high) = (at(x, orchestrator_edge.y), at(x, end.y));
                let start = if is_brief {
                    let along = Track::from(orchestrator_edge).line_to(low.offset(-20.0, 0.0));
                    along.curve_to(low, low, low.offset(0.0, -20.0))
                } else {
                    Track::from(at(x, orchestrator.y))
                };
                start.line_to(high.offset(0.0, 20.0)).curve_to(high, high, end)
            }
            _ => {
                let service = self.service(to);
                let y = service.center().y;
                Track::from(at(monitor.x, y)).line_to(at(service.right(), y))
            }
        }
    }

    fn column_track(&self, from: NodeId, to: NodeId) -> Track {
        let (top, at) = (self.monitor.y, Point::new);
        let entrance = at(self.orchestrator.x, self.orchestrator.center().y);
        match (from, to) {
            (MONITOR, GATEWAY) => Track::from(at(62.0, top))
                .curve_to(at(62.0, 144.0), at(2.0, 160.0), at(2.0, 120.0))
                .line_to(at(2.0, 92.0))
                .curve_to(at(2.0, 80.0), at(6.0, 80.0), at(12.0, self.gateway.bottom())),
            (MONITOR, ORCHESTRATOR) => Track::from(at(166.0, top)).curve_to(
                at(166.0, entrance.y),
                at(190.0, entrance.y),
                entrance,
            ),
            (GATEWAY, STANDBY) => {
                let bend = at(self.standby.center().x, 66.0);
                Track::from(at(250.0, 66.0)).curve_to(bend, bend, at(bend.x, self.standby.y))
            }
            (ORCHESTRATOR, _) => {
                let service = self.service(to);
                let bend = at(service.center().x - 14.0, entrance.y);
                let start = Track::from(self.orchestrator.center());
                start.curve_to(bend, bend, at(bend.x, service.bottom()))
            }
            _ => {
                let service = self.service(to);
                let x = service.center().x;
                Track::from(at(x, top)).line_to(at(x, service.bottom()))
            }
        }
    }
}
