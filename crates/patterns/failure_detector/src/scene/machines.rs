//! Draws the services, the gateway, the standby and the orchestrator. Also draws the on-call
//! engineer, the engineer's alarm bell, and the wavy line that marks a slow or jittery connection.
//!
//! The gateway routes client traffic, and the standby can take over for a service. The orchestrator
//! replaces suspected services.

use super::Outage;
use super::fleet::Fleet;
use super::labels::{caption, label};
use super::layout::Layout;
use super::row::Row;
use super::traffic::figure;
use crate::Action;
use crate::engine::message::{GATEWAY, LinkQuality, MONITOR, ORCHESTRATOR, STANDBY, Site, name};
use crate::engine::protocol::Node;
use crate::text::card;
use lesson::draw::things::{self, Mood};
use lesson::draw::{Anchor, Color, Dash, Item, Point, Rect, Scene, Shape};

pub(super) fn add(fleet: &Fleet<'_>, scene: &mut Scene) {
    let Fleet { layout, shot, rows, .. } = fleet;
    scene.add(gateway(fleet));
    for row in rows {
        let frame = layout.service(row.id);
        let service = blade(&row.key("service"), frame, &name(row.id), row.color(), row.outage);
        scene.add(service.node(row.id));
        scene.items.extend(connection_marks(fleet, row));
    }
    let is_serving = rows.iter().any(|row| row.site == Site::Standby);
    let is_replacing = matches!(shot.world.node(ORCHESTRATOR),
        Node::Orchestrator(it) if rows.iter().any(|row| !it.is_reconciled(row.id)));
    for (id, key, frame, is_busy) in [
        (STANDBY, "standby", layout.standby, is_serving),
        (ORCHESTRATOR, "orchestrator", layout.orchestrator, is_replacing),
    ] {
        let color = if is_busy { Color::Ink } else { Color::MutedText };
        let outage = things::outage_label(shot.status(id));
        scene.add(blade(key, frame, shot.trace.name(id), color, outage).node(id));
    }
    if !layout.is_narrow() {
        let middle = (layout.standby.right() + layout.monitor.x) / 2.0;
        let title = caption(Point::new(middle, layout.gateway.y + 4.0), "Heartbeats");
        scene.add(Item::of_text("heartbeats", title.anchor(Anchor::Middle)));
    }
    if fleet.detector.model.is_graded() || fleet.detector.action == Action::Alert {
        scene.add(on_call(fleet, rows.iter().find_map(Row::alarm)));
    }
}

/// Returns a machine, drawn as a blade server. Passing [`Color::MutedText`] as `color` draws it
/// as idle.
pub(super) fn blade(
    key: &str,
    frame: Rect,
    name: &str,
    color: Color,
    outage: Option<Outage>,
) -> Item {
    let hull = Shape::rect(frame, (frame.height / 3.0).min(9.0));
    let (hull, light) = match outage {
        Some((_, Color::Bad, _)) => (hull.tinted(Color::Bad).dash(Dash::Dashed), Color::Bad),
        Some((_, tone, _)) => (hull.tinted(tone), tone),
        None if color == Color::MutedText => (hull.stroke(Color::ThinLine, 1.5), Color::ThinLine),
        None => (hull.fill(Color::METAL), Color::Answer),
    };
    let ink = outage.map_or(color, |it| it.1);
    let state = Item::new(outage.map_or("running", |it| it.0), frame).into_backdrop();
    let middle = frame.height / 2.0;
    let (title, state) = if frame.width < 100.0 {
        let below = frame.center().offset(0.0, 8.0);
        let mark = match outage {
            Some((word, ..)) => label(below, word, ink),
            None => Shape::circle(below, 4.0).flat_fill(light),
        };
        (label(frame.center().offset(0.0, -8.0), name, ink), state.shape(mark))
    } else {
        let end = frame.at(frame.width, middle);
        let marks = match outage {
            Some((word, _, sign)) => [
                sign.shape(end.offset(-70.0, 0.0), ink, (frame.height / 24.0).min(0.85)),
                label(end.offset(-7.0, 0.0), word, ink).anchor(Anchor::End),
            ],
            None => [
                Shape::path(end, "M-54-3h22M-54 3h22").stroke(Color::ThinLine, 2.0),
                Shape::circle(end.offset(-16.0, 0.0), 4.5).flat_fill(light),
            ],
        };
        let title = Shape::centered_label(frame.at(10.0, middle), name, 15.0).anchor(Anchor::Start);
        (title.fit_text(frame.width - 90.0).fill(ink), state.shapes(marks))
    };
    Item::new(key, frame).shapes([hull, title]).child(state)
}

/// Returns the gateway's background. It is separate from the gateway's outline, so that the lines
/// that show client traffic can be drawn on top of it.
pub(super) fn gateway_background(fleet: &Fleet<'_>) -> Item {
    let frame = fleet.layout.gateway;
    let outage = things::outage_label(fleet.shot.status(GATEWAY));
    let head = outage.map_or(Color::METAL, |it| it.1.tint());
    let floor = Item::new("gateway-floor", frame).into_backdrop();
    if fleet.layout.is_narrow() {
        return floor.shape(Shape::rect(frame, 12.0).flat_fill(head));
    }
    floor.shapes([
        Shape::rect(frame, 12.0).flat_fill(outage.map_or(Color::Panel, |_| head)),
        Shape::rect(frame.sub_rect(0.0, 0.0, frame.width, 26.0), 12.0).flat_fill(head),
        Shape::rect(frame.sub_rect(0.0, 13.0, frame.width, 13.0), 0.0).flat_fill(head),
        Shape::line(&[frame.at(0.0, 26.0), frame.at(frame.width, 26.0)]).stroke(Color::Ink, 1.0),
    ])
}

pub(super) fn gateway(fleet: &Fleet<'_>) -> Item {
    let frame = fleet.layout.gateway;
    let outage = things::outage_label(fleet.shot.status(GATEWAY));
    let (ink, dash) = outage.map_or((Color::Ink, Dash::Solid), |it| (it.1, Dash::Dashed));
    let (title, state) = if fleet.layout.is_narrow() {
        (frame.at(frame.width - 38.0, 10.0), frame.at(frame.width - 38.0, 26.0))
    } else {
        (frame.at(frame.width / 2.0, 13.0), frame.center())
    };
    Item::new("gateway", frame)
        .shape(Shape::rect(frame, 12.0).hollow().stroke(ink, 1.5).dash(dash))
        .shape(label(title, "Gateway", ink))
        .children(outage.map(|(word, ..)| Item::of_text(word, label(state, word, ink))))
        .node(GATEWAY)
}

/// Returns the wavy line and the label of a slow or jittery connection.
fn connection_marks(fleet: &Fleet<'_>, row: &Row<'_>) -> Vec<Item> {
    if row.link_quality == LinkQuality::Calm {
        return Vec::new();
    }
    let Fleet { layout, shot, .. } = fleet;
    let track = layout.track(row.id, MONITOR);
    let (start, word) = (track.at(0.0), card::connection(row.link_quality));
    let wave = format!("M0 0q4-11 8 0{}", "t8 0".repeat((track.length() / 8.0) as usize - 1));
    let (degrees, text) = if layout.is_narrow() {
        (90.0, label(start.offset(8.0, 6.5), word, Color::Warn).anchor(Anchor::Start))
    } else {
        let above = -(layout.pitch / 2.0).min(13.0);
        (0.0, label(start.offset(3.0, above), word, Color::Warn).anchor(Anchor::Start))
    };
    let text = Item::of_text(row.key(word), text);
    let wave = Shape::path(start, wave).rotated(degrees).stroke(Color::Warn, 2.0);
    let wave = Item::new(row.key("wave"), text.bounds).shape(wave).into_backdrop();
    let wave = (!shot.is_cut(row.id, MONITOR)).then_some(wave);
    wave.into_iter().chain([text]).collect()
}

/// Returns the on-call engineer, whose bell rings if there is an `alarm`.
pub(super) fn on_call(fleet: &Fleet<'_>, alarm: Option<Color>) -> Item {
    let Layout { on_call: frame, .. } = fleet.layout;
    let is_ringing = alarm.is_some();
    let has_person = frame.height > 110.0;
    let (x, scale) = (frame.width / 2.0, if fleet.layout.is_narrow() { 0.75 } else { 1.0 });
    let bell = frame.at(x, if has_person { frame.height - 96.0 } else { 14.0 * scale });
    let part = |d: &'static str| Shape::path(bell, d).scaled(scale);
    let (metal, edge, mood) = if is_ringing {
        (Color::GOLD, Color::Ink, Mood::Plain)
    } else {
        (Color::Panel, Color::ThinLine, Mood::Glad)
    };
    let body = part("M-11 7c3-3 3-6 3-10a8 8 0 0 1 16 0c0 4 0 7 3 10zM-3 11q3 3 6 0");
    let sound = part("M-15-8q-4 6-2 11M15-8q4 6 2 11").stroke(Color::Warn, 2.0);
    let below = frame.at(x, frame.height - 8.0);
    let name = if is_ringing {
        label(below, "Alerted", Color::Warn)
    } else {
        caption(below, "On call").anchor(Anchor::Middle)
    };
    let feet = frame.at(x, frame.height - 20.0);
    Item::new("on-call", frame)
        .shapes([body.fill(metal).stroke(edge, 1.5), name])
        .shapes(if has_person { figure(feet, 1.0, Color::Id(4), mood) } else { Vec::new() })
        .children(is_ringing.then(|| Item::new("ringing", frame).shape(sound).into_backdrop()))
}
