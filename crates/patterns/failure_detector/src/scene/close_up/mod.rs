//! The scene of the story's chapters. It follows only the services that the current part is about,
//! and gives the monitor one large picture, the *board*. All other nodes are plain outlines.
//!
//! Clients and the monitor's orders appear only with `cue::TRAFFIC`. Every run outside the chapters
//! gets the overview in `fleet.rs`, which shows everything.

mod bell;
mod board;
mod silence;

pub(super) use bell::{ALERT, FAILOVER, plot};

use super::fleet::Fleet;
use super::labels::{label, seconds};
use super::layout::Framing;
use super::row::Row;
use super::{DetectorShot, cue, machines, messages, traffic};
use crate::engine::message::{
    FIRST, GATEWAY, LinkQuality, MONITOR, Message, ORCHESTRATOR, STANDBY, Site, name,
};
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Anchor, CapsuleContent, Color, Item, Point, Rect, Scene, Shape, things};
use sim::{NodeId, Span, Status};

/// Maximum height of a node that the part is not about.
const OUTLINE_HEIGHT: f64 = 26.0;

/// Adds the items and messages. `subject` is the service that the story follows.
pub(super) fn add(fleet: &Fleet<'_>, subject: &Row<'_>, scene: &mut Scene) {
    let Fleet { shot, layout, rows, .. } = fleet;
    let is_followed = |id| follows(shot, subject.id, id);
    let followed: Vec<&Row<'_>> = rows.iter().filter(|row| is_followed(row.id)).collect();
    if layout.framing == Framing::Traffic {
        add_traffic(fleet, &followed, scene);
    } else {
        scene.add(outline(fleet, "gateway", layout.gateway, GATEWAY));
        if followed.len() == 1 && fleet.detector.model.is_graded() && !is_teaching(fleet, subject) {
            scene.add(machines::on_call(fleet, subject.alarm()));
        }
    }
    for row in rows {
        let (key, frame) = (row.key("service"), layout.service(row.id));
        if !is_followed(row.id) {
            scene.add(outline(fleet, &key, frame, row.id));
            continue;
        }
        scene
            .add(machines::blade(&key, frame, &name(row.id), row.color(), row.outage).node(row.id));
        add_heartbeat_track(fleet, row, scene);
    }
    add_helpers(fleet, &followed, scene);
    scene.add(board::monitor(fleet, subject, &followed));
    add_messages(fleet, &followed, scene);
}

/// Returns whether the service `id` is drawn in full.
pub(super) fn follows(shot: &DetectorShot<'_>, subject: NodeId, id: NodeId) -> bool {
    if shot.has_cue(cue::PAIR) {
        (FIRST + 1..=FIRST + 2).contains(&id.0)
    } else {
        id == subject || shot.has_cue(cue::ROLES)
    }
}

/// Returns whether the part explains the curve itself, before the story has introduced alerts.
fn is_teaching(fleet: &Fleet<'_>, subject: &Row<'_>) -> bool {
    subject.alarm().is_none() && [cue::LEARNING, cue::SCALE].iter().any(|it| fleet.shot.has_cue(it))
}

/// Returns a node that the part is not about: its name in an outline, which an outage colors.
fn outline(fleet: &Fleet<'_>, key: &str, frame: Rect, id: NodeId) -> Item {
    let frame = Rect::around(frame.center(), frame.width, frame.height.min(OUTLINE_HEIGHT));
    let name = Shape::text(
        frame.center().offset(0.0, 0.36 * MIN_FONT_SIZE),
        fleet.shot.trace.name(id),
        MIN_FONT_SIZE,
    );
    let plate = Shape::rect(frame, 8.0);
    let (plate, ink) = match things::outage_label(fleet.shot.status(id)) {
        Some((_, color, _)) => (plate.tinted(color), color),
        None => (plate.stroke(Color::ThinLine, 1.0), Color::MutedText),
    };
    Item::new(key, frame).shape(plate).shape(name.anchor(Anchor::Middle).fill(ink)).node(id)
}

/// Adds the gateway, and the clients of the followed services with their requests.
fn add_traffic(fleet: &Fleet<'_>, followed: &[&Row<'_>], scene: &mut Scene) {
    scene.add(machines::gateway_background(fleet));
    if followed.iter().any(|row| row.alarm() == Some(Color::Bad)) || fleet.shot.has_cue(cue::OUTAGE)
    {
        for id in [GATEWAY, ORCHESTRATOR] {
            scene.add(
                fleet
                    .layout
                    .track(MONITOR, id)
                    .dotted_item(format!("track-{}-{}", MONITOR.0, id.0)),
            );
        }
    }
    for row in followed {
        let client = traffic::client(&fleet.layout, row);
        scene.add(traffic::pipe(fleet, row));
        scene.items.extend(client_note(fleet, row, client.bounds));
        scene.add(client);
    }
    if let Some(last) = followed.last() {
        let feet = traffic::client(&fleet.layout, last).bounds;
        let name =
            label(Point::new(feet.center().x, feet.bottom() + 11.0), "Clients", Color::MutedText);
        scene.add(Item::of_text("clients", name));
    }
    scene.add(machines::gateway(fleet));
}

/// Returns what the clients of a service experience, as text above their requests.
fn client_note(fleet: &Fleet<'_>, row: &Row<'_>, client: Rect) -> Option<Item> {
    let (lines, color) = match row.current_downtime {
        Some(Span(0)) => (["get no".to_string(), "answers".to_string()], Color::Bad),
        Some(span) => (["no answer".to_string(), format!("for {}", seconds(span))], Color::Bad),
        None if row.site == Site::Standby && row.past_downtime >= traffic::MIN_SHOWN_DOWNTIME => {
            (["waited".to_string(), seconds(row.past_downtime)], Color::MutedText)
        }
        None if row.alarm().is_some() && row.outage.is_none() => {
            let verb = if row.past_downtime < traffic::MIN_SHOWN_DOWNTIME {
                "still get"
            } else {
                "now get"
            };
            ([verb.to_string(), "answers".to_string()], Color::Answer)
        }
        None if fleet.shot.has_cue(cue::OUTAGE) => {
            (["back on".to_string(), name(row.id)], Color::Answer)
        }
        None => return None,
    };
    let x = (client.right() + fleet.layout.gateway.x) / 2.0;
    let center = Point::new(x, client.center().y - 29.0);
    let [upper, lower] = lines;
    let shapes = [
        label(center.offset(0.0, -8.0), upper, color),
        label(center.offset(0.0, 8.0), lower, color),
    ];
    Some(Item::new(row.key("wait"), Rect::around(center, 80.0, 32.0)).shapes(shapes))
}

/// Adds the standby and the orchestrator. They are outlines unless they work for one of the
/// `followed` services.
fn add_helpers(fleet: &Fleet<'_>, followed: &[&Row<'_>], scene: &mut Scene) {
    let Fleet { shot, layout, .. } = fleet;
    let is_serving =
        shot.status(STANDBY) == Status::Up && followed.iter().any(|row| row.site == Site::Standby);
    let is_replacing = followed.iter().any(|row| row.alarm() == Some(Color::Bad));
    let is_starting = followed.iter().any(|row| row.is_starting());
    let role = if is_serving {
        Some(("has taken over", Color::Answer))
    } else {
        shot.has_cue(cue::ROLES).then_some(("a spare machine", Color::MutedText))
    };
    for (id, key, frame, is_active) in [
        (STANDBY, "standby", layout.standby, role.is_some()),
        (ORCHESTRATOR, "orchestrator", layout.orchestrator, is_replacing || is_starting),
    ] {
        scene.add(if is_active && layout.framing == Framing::Traffic {
            let outage = things::outage_label(shot.status(id));
            machines::blade(key, frame, shot.trace.name(id), Color::Ink, outage).node(id)
        } else {
            outline(fleet, key, frame, id)
        });
    }
    if let Some((text, color)) = role.filter(|_| layout.framing == Framing::Traffic) {
        let at = layout.standby.at(layout.standby.width / 2.0, layout.standby.height + 12.0);
        scene.add(Item::of_text(text, label(at, text, color)));
    }
}

/// Adds the track from a service to the monitor, with a note on whatever holds its heartbeats up.
fn add_heartbeat_track(fleet: &Fleet<'_>, row: &Row<'_>, scene: &mut Scene) {
    let track = fleet.layout.track(row.id, MONITOR);
    let is_slow = row.link_quality != LinkQuality::Calm;
    if is_slow {
        let mut band = track.dotted_item(row.key("slow"));
        band.shapes = vec![track.trail(1.0, Color::Warn).stroke(Color::Warn.tint(), 16.0)];
        scene.add(band);
    }
    let key = format!("track-{}-{}", row.id.0, MONITOR.0);
    if fleet.shot.is_cut(row.id, MONITOR) {
        scene.add_cut_link(&key, &track);
        return;
    }
    scene.add(track.dotted_item(key));
    let is_second = row.id.0 == FIRST + 1;
    let (text, color) = match row.outage {
        _ if is_slow => ("slow network", Color::Warn),
        Some((_, color, _)) if fleet.layout.framing == Framing::Board => ("no heartbeats", color),
        None if fleet.shot.has_cue(cue::PREVIEW) && is_second => ("will crash", Color::Bad),
        None if fleet.shot.has_cue(cue::PREVIEW) => ("will only pause", Color::Warn),
        _ => return,
    };
    let note = if !fleet.layout.is_narrow() {
        label(track.at(0.5).offset(0.0, -23.0), text, color)
    } else if is_second {
        label(track.at(1.0).offset(-11.0, -9.0), text, color).anchor(Anchor::End)
    } else {
        label(track.at(1.0).offset(11.0, -9.0), text, color).anchor(Anchor::Start)
    };
    scene.add(Item::of_text(row.key(text), note));
}

/// Adds the heartbeats of the followed services and, with the traffic, the orders about them.
fn add_messages(fleet: &Fleet<'_>, followed: &[&Row<'_>], scene: &mut Scene) {
    let layout = &fleet.layout;
    for (flight, sent) in fleet.shot.visible_messages() {
        let track = || layout.track(sent.from, sent.to);
        let content = || messages::capsule_content(layout, sent.message);
        let service = match *sent.message {
            Message::Route { service, .. }
            | Message::Serve { service, .. }
            | Message::Ready { service, .. }
            | Message::Replace { service, .. } => service,
            Message::Start { .. } => sent.to,
            _ => sent.from,
        };
        match sent.message {
            _ if followed.iter().all(|row| row.id != service) => {}
            Message::Heartbeat { .. } => {
                scene.add_absorbed_message(flight, track(), CapsuleContent::new("Heartbeat", "♥"));
            }
            Message::Routed { .. } | Message::Started { .. } => {}
            _ if layout.framing == Framing::Board => {}
            // At the end of its track, the arrowhead of this order would point into the bend.
            Message::Route { .. } => {
                let middle = track().length() / 2.0;
                scene.send(flight, track().pin_messages_before_end(middle), content());
            }
            _ => scene.add_absorbed_message(flight, track(), content()),
        }
    }
}
