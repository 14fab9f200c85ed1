//! Draws Ana and Ben with their phones, above the leader and its follower. Log positions appear
//! only where the part asks for them and the run has sessions.

use super::super::history::{History, Kind};
use super::super::value::Value;
use super::super::{SCENE, network};
use super::{FOLLOWER, LEADER, USERS, shopper};
use crate::guide::text_lessons::Part;
use leader_follower::LeaderFollower;
use leader_follower::guide::{self, Address, Message, Note};
use lesson::Shot;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{
    Anchor, CapsuleContent, Color, DeliveryProgress, Item, Point, Rect, Room, Scene, SceneMessage,
    Shape, Sign, Track, things,
};
use sim::NodeId;

const PHONE_BOTTOM: f64 = 104.0;
const NODE_TOP: f64 = 172.0;

struct View<'s> {
    shot: &'s Shot<'s, LeaderFollower>,
    history: &'s History,
    shows_positions: bool,
}

/// Returns a point for Ana or the leader, or its mirror image for Ben or the follower.
fn at(node: NodeId, x: f64, y: f64) -> Point {
    Point::new(if node == USERS[0] || node == LEADER { x } else { SCENE.width - x }, y)
}

pub(in super::super) fn scene(
    lesson: &LeaderFollower,
    shot: &Shot<'_, LeaderFollower>,
    history: &History,
    part: &Part,
) -> Scene {
    let shows_positions = part.shows("positions") && guide::has_sessions(lesson);
    let view = View { shot, history, shows_positions };
    let mut scene = Scene::new(Room::Narrow);
    let mut sentences = Vec::new();
    scene.add(track(LEADER, FOLLOWER).dotted_item("copies"));
    for (user, node, name) in [(USERS[0], LEADER, "Leader A"), (USERS[1], FOLLOWER, "Follower B")] {
        scene.add(track(user, node).dotted_item(format!("track-{}", user.0)));
        view.add_user(&mut scene, user);
        scene.add(view.replica(node, name));
        sentences.push(format!("{name} has {}.", guide::state(shot.world, node).0));
    }
    if shot.is_cut(LEADER, FOLLOWER) {
        let corner = Point::new(226.0, NODE_TOP - 9.0);
        scene.add(network::crack("crack-top", Point::new(4.0, corner.y), corner.offset(-4.0, 0.0)));
        scene.add(network::crack("crack", corner, Point::new(corner.x, SCENE.height - 3.0)));
        sentences.push("Leader A is cut off.".to_string());
    }
    view.add_messages(&mut scene);
    if scene.capsules.iter().any(|it| it.message.progress == DeliveryProgress::Lost) {
        sentences.push("A message is lost.".to_string());
    }
    scene.summary = sentences.join(" ");
    scene
}

fn track(from: NodeId, to: NodeId) -> Track {
    if from > to {
        return track(to, from).reversed();
    }
    if from == LEADER {
        let port = |node| at(node, 118.0, NODE_TOP + 38.0);
        return Track::from(port(from)).line_to(port(to));
    }
    let start = at(from, 92.0, PHONE_BOTTOM);
    let end = at(to, 92.0, NODE_TOP);
    let track = Track::from(start).curve_to(start.offset(0.0, 50.0), end.offset(0.0, -50.0), end);
    let half = track.length() / 2.0;
    track.pin_messages_before_end(half)
}

impl View<'_> {
    fn add_user(&self, scene: &mut Scene, id: NodeId) {
        let View { shot, history, .. } = *self;
        let person = shopper(shot.trace, id);
        let mood = person.mood(history, shot.event);
        let key = |name: &str| format!("{name}-{}", id.0);
        scene.add(things::person(
            &key("user"),
            at(id, 32.0, 100.0),
            &person.name,
            person.appearance,
            mood,
        ));
        scene.items.extend(person.bubble(history, shot.event, at(id, 62.0, 0.0).x));
        let (address, position) = guide::state(shot.world, id);
        let frame = Rect::around(at(id, 92.0, PHONE_BOTTOM - 29.0), 42.0, 58.0);
        let phone = Item::new(key("phone"), frame)
            .shape(Shape::rect(frame, 7.0).fill(Color::METAL))
            .shape(Shape::rect(frame.sub_rect(4.0, 7.0, 34.0, 46.0), 3.0).flat_fill(Color::Panel));
        scene.add(phone.shapes(self.screen(id, address, frame.center())));
        if self.shows_positions {
            let center = at(id, 144.0, 74.0);
            let label = Shape::text(center.offset(0.0, -6.0), "session", MIN_FONT_SIZE);
            let session = Item::new(key("session"), Rect::around(center, 54.0, 48.0))
                .shape(label.anchor(Anchor::Middle).fill(Color::MutedText))
                .shapes(guide::coin(center.offset(-11.0, 11.0), position));
            scene.add(session);
        }
    }

    fn screen(&self, user: NodeId, address: &Address, center: Point) -> Vec<Shape> {
        let sign = match self.history.latest(user, self.shot.event) {
            Some(it) if !it.has_ended(self.shot.event) => Sign::Wait,
            Some(it) if it.value.is_none() => Sign::Alert,
            _ => return guide::building(address, center.offset(0.0, 15.0), 0.68).into(),
        };
        vec![sign.shape(center, Color::Warn, 1.2)]
    }

    fn replica(&self, id: NodeId, name: &str) -> Item {
        let (address, position) = guide::state(self.shot.world, id);
        let value = Value::Address(address.clone(), position);
        let frame = Rect::around(at(id, 61.0, NODE_TOP + 31.0), 114.0, 62.0);
        let record = frame.sub_rect(6.0, 27.0, 102.0, 29.0);
        let title = frame.at(if self.shows_positions { 45.0 } else { 57.0 }, 14.0);
        let coin = self.shows_positions.then(|| guide::coin(frame.at(86.0, 14.0), position));
        Item::new(format!("replica-{}", id.0), frame)
            .shape(Shape::rect(frame, 10.0).fill(Color::METAL))
            .shape(Shape::centered_label(title, name, MIN_FONT_SIZE))
            .shape(Shape::rect(record, 6.0).tinted(value.color()))
            .shapes(value.shapes(record.center()))
            .shapes(coin.into_iter().flatten())
    }

    fn add_messages(&self, scene: &mut Scene) {
        let held: Vec<u32> = USERS.iter().filter_map(|user| self.held_read(*user)).collect();
        for &id in &held {
            let name = self.shot.trace.messages[id as usize].name;
            let flight = SceneMessage {
                id,
                is_reply: false,
                progress: DeliveryProgress::QueuedAtPausedNode,
            };
            let content = self.content(&self.shot.payloads[id as usize]);
            scene.send(flight, track(name.from, name.to), content);
        }
        for (flight, sent) in network::messages(self.shot) {
            if held.contains(&flight.id) || sent.from.max(sent.to) > FOLLOWER {
                continue;
            }
            let track = track(sent.from, sent.to);
            let content = self.content(sent.message);
            if USERS.contains(&sent.to) {
                scene.send(flight, track, content);
            } else {
                scene.add_absorbed_message(flight, track, content);
            }
        }
    }

    /// Returns the message of `user`'s read, while a replica is too far behind to answer it.
    fn held_read(&self, user: NodeId) -> Option<u32> {
        let shot = self.shot;
        let read = self.history.latest(user, shot.event).filter(|it| it.kind == Kind::Read)?;
        shot.notes().iter().find_map(|(event, replica, note)| match note {
            Note::HoldsRead { user: reader, needs, .. }
                if *reader == user && *event > read.start =>
            {
                let is_behind = guide::state(shot.world, *replica).1 < needs.length;
                shot.trace.record(*event).message.filter(|_| is_behind)
            }
            _ => None,
        })
    }

    fn content(&self, message: &Message) -> CapsuleContent {
        let plain = |label: &str| CapsuleContent::new(label, label);
        let carrying = |it: &Address| plain(&it.to_string()).colored(guide::color(it));
        match message {
            Message::Write { address, .. } | Message::Value { address, .. } => carrying(address),
            Message::Replicate { log, .. } => log.last().map(carrying).unwrap_or_default(),
            Message::Read { session, .. } if self.shows_positions => {
                plain(&format!("needs {}", session.length))
            }
            Message::Read { .. } => plain("read"),
            Message::Saved { .. } => plain("saved"),
            Message::Ack { .. } => plain("ACK"),
            _ => CapsuleContent::default(),
        }
    }
}
