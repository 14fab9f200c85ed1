//! Draws three clinics, each with its own doctor behind its chart. The tracks run below them, and a
//! lost entry is struck out.

use super::super::history::History;
use super::super::value::Value;
use super::super::{SCENE, network};
use super::{CLINICS, chart, doctor, lost};
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{
    CapsuleContent, Color, DeliveryProgress, Item, Point, Rect, Room, Scene, SceneMessage, Shape,
    Sign, Track,
};
use lesson::run::Trace;
use lesson::{SentMessage, Shot};
use quorum::Quorum;
use quorum::message::Message;
use sim::NodeId;

const PITCH: f64 = 120.0;
const TOP: f64 = 45.0;
const GROUND: f64 = 171.0;

fn middle(clinic: NodeId) -> f64 {
    PITCH * (f64::from(clinic.0) + 0.5)
}

pub(in super::super) fn scene(shot: &Shot<'_, Quorum>, history: &History) -> Scene {
    let mut scene = Scene::new(Room::Narrow);
    let mut sentences = Vec::new();
    let lost = lost(shot, history);
    for id in CLINICS {
        let name = shot.trace.name(id);
        let value = chart(&shot.world.node(id).copy);
        let next = CLINICS[(id.index() + 1) % CLINICS.len()];
        scene.add(track(id, next, None).dotted_item(format!("track-{}", id.0)));
        scene.add(clinic(shot, history, id).child(sheet(id, &value, &lost)));
        scene.items.extend(doctor(id).bubble(history, shot.event, middle(id)));
        sentences.push(format!("{name} has {}.", value.phrase()));
        if CLINICS.iter().all(|other| *other == id || shot.is_cut(id, *other)) {
            sentences.push(format!("{name} is cut off."));
        }
    }
    if let Some(x) = crack_x(shot) {
        scene.add(network::crack("crack", Point::new(x, TOP), Point::new(x, SCENE.height - 3.0)));
    }
    for (flight, sent) in network::messages(shot) {
        if matters(shot, history, flight, &sent) {
            add_message(&mut scene, shot, flight, &sent);
        }
    }
    sentences.extend(lost.iter().map(|entry| format!("The confirmed {entry} is lost.")));
    scene.summary = sentences.join(" ");
    scene
}

fn crack_x(shot: &Shot<'_, Quorum>) -> Option<f64> {
    let pair = CLINICS.windows(2).find(|pair| shot.is_cut(pair[0], pair[1]))?;
    Some(middle(pair[0]) + PITCH / 2.0)
}

fn clinic(shot: &Shot<'_, Quorum>, history: &History, id: NodeId) -> Item {
    let frame = Rect::new(middle(id) - 54.0, TOP, 108.0, GROUND - TOP);
    let doctor = doctor(id);
    let mood = doctor.mood(history, shot.event);
    Item::new(format!("clinic-{}", id.0), frame)
        .shape(Shape::rect(frame.sub_rect(3.0, 25.0, 102.0, 101.0), 0.0).fill(Color::WALL))
        .shape(Shape::path(frame.at(0.0, 25.0), "M0 0l3-18 51-7 51 7 3 18z").fill(Color::ROOF))
        .shape(Shape::centered_label(frame.at(54.0, 15.0), shot.trace.name(id), MIN_FONT_SIZE))
        .shapes(doctor.figure(frame.at(54.0, 80.0), mood, 0.92))
}

/// Draws a clinic's chart, with one row for each entry.
fn sheet(id: NodeId, value: &Value, lost: &[String]) -> Item {
    let frame = Rect::new(middle(id) - 47.0, GROUND - 46.0, 94.0, 42.0);
    let entries = lost.iter().chain(value.entries());
    let mut rows: Vec<Value> = entries.map(|entry| Value::Chart(vec![entry.clone()])).collect();
    if rows.is_empty() {
        rows.push(value.clone());
    }
    let row = |(index, entry): (usize, &Value)| {
        let center =
            frame.center().offset(0.0, 19.0 * (index as f64 + 0.5 - rows.len() as f64 / 2.0));
        let strike = Shape::path(center, "M-43 1h86").stroke(Color::Bad, 1.6);
        Item::new(entry.label(), Rect::around(center, frame.width, 18.0))
            .shapes(entry.shapes(center))
            .shapes((index < lost.len()).then_some(strike))
    };
    Item::new("chart", frame)
        .shape(Shape::rect(frame, 5.0).tinted(value.color()))
        .children(rows.iter().enumerate().map(row))
}

/// Returns the path between two clinics, which ends early at a `crack`.
fn track(from: NodeId, to: NodeId, crack: Option<f64>) -> Track {
    let ahead = if from < to { 1.0 } else { -1.0 };
    let is_outer = from.0.abs_diff(to.0) > 1;
    let y = GROUND + if is_outer { 49.0 } else { 18.0 };
    let inset = |clinic: NodeId| match clinic.0 {
        1 => 8.0,
        _ if is_outer => -36.0,
        _ => -8.0,
    };
    let first = Point::new(middle(from) + ahead * inset(from), y);
    let second = Point::new(middle(to) - ahead * inset(to), y);
    let down = Track::from(Point::new(first.x, GROUND)).line_to(first.offset(0.0, -10.0)).curve_to(
        first,
        first,
        first.offset(10.0 * ahead, 0.0),
    );
    if let Some(x) = crack {
        return down.line_to(Point::new(x, y));
    }
    down.line_to(second.offset(-10.0 * ahead, 0.0))
        .curve_to(second, second, second.offset(0.0, -10.0))
        .line_to(Point::new(second.x, GROUND))
}

/// Whether a message can still change a chart or a result, or explains the latest result.
fn matters(
    shot: &Shot<'_, Quorum>,
    history: &History,
    flight: SceneMessage,
    sent: &SentMessage<'_, Quorum>,
) -> bool {
    if flight.progress == DeliveryProgress::Lost {
        return shot.is_cut(sent.from, sent.to);
    }
    let (Message::Read { op, .. } | Message::Has { op, .. } | Message::Ack { op, .. }) =
        sent.message
    else {
        return true;
    };
    let ended_by = if flight.is_in_transit() { shot.event } else { shot.event - 1 };
    history.latest(op.node, sent.send_event).is_some_and(|it| !it.has_ended(ended_by))
}

fn add_message(
    scene: &mut Scene,
    shot: &Shot<'_, Quorum>,
    flight: SceneMessage,
    sent: &SentMessage<'_, Quorum>,
) {
    let plain = |label: &str| CapsuleContent::new(label, label);
    let mut content = match sent.message {
        Message::Read { .. } => plain("read"),
        Message::Ack { .. } | Message::Replayed { .. } => plain("ACK"),
        Message::Write { copy, .. }
        | Message::Has { copy, .. }
        | Message::Hint { copy, .. }
        | Message::Repair { copy }
        | Message::Replay { copy }
        | Message::Sync { copy, .. } => {
            let value = chart(copy);
            plain(&value.label()).colored(value.color())
        }
    };
    if is_slow(shot.trace, flight) {
        content = CapsuleContent {
            leading_sign: Some(Sign::Wait),
            color: content.color,
            ..plain("slow")
        };
    }
    let track =
        track(sent.from, sent.to, crack_x(shot).filter(|_| shot.is_cut(sent.from, sent.to)));
    if flight.is_reply {
        let half = track.length() / 2.0;
        scene.send(flight, track.pin_messages_before_end(half), content);
    } else {
        scene.add_absorbed_message(flight, track, content);
    }
}

/// Whether a message takes many times as long as the quickest.
fn is_slow(trace: &Trace, flight: SceneMessage) -> bool {
    let delay = |id: usize| {
        Some(trace.message_end_time(&trace.messages[id])?.since(trace.messages[id].sent_at).0)
    };
    let quickest = (0..trace.messages.len()).filter_map(delay).min();
    delay(flight.id as usize) > quickest.map(|it| 5 * it)
}
