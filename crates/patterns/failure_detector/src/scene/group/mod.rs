//! Assembles the scene of a SWIM group, and draws each member as a numbered disc. Chooses the
//! member that the inset (detail panel) describes. Also chooses which messages get a label.
//!
//! The members sit on an ellipse. They monitor each other with SWIM or with all-to-all heartbeats.
//! The inset shows what the others believe about one member. If a ping to that member went
//! unanswered, arrows show the indirect probe that followed.

mod beliefs;
mod connections;
mod decision;
mod probe;
mod ring;
mod status_line;

use super::labels::label;
use super::{DetectorShot, Outage, cue, latest_outage};
use crate::FailureDetector;
use crate::engine::message;
use crate::engine::protocol::Node;
use crate::engine::swim::member::Phase;
use crate::engine::swim::member_status::State;
use crate::engine::swim::{Member, Message, Note};
use crate::text::swim::{message_name, message_title};
use lesson::draw::{
    Capsule, CapsuleContent, CapsuleDetail, Color, Dash, DeliveryProgress, Item, Point, Rect, Room,
    Scene, Shape, Sign, things,
};
use probe::Probe;
use ring::Ring;
use sim::{NodeId, Status};

/// The text, color and optional pictogram of a chip (a small status label).
type Chip<'w> = (&'w str, Color, Option<Sign>);

/// The drawing context for a SWIM group: one moment of the run, with its layout.
struct Group<'s> {
    detector: &'s FailureDetector,
    shot: &'s DetectorShot<'s>,
    ring: Ring,
}

pub(super) fn draw(
    detector: &FailureDetector,
    shot: &DetectorShot<'_>,
    room: Room,
) -> Option<Scene> {
    let group = Group { detector, shot, ring: Ring::new(detector.swim.members, room)? };
    let subject = group.subject();
    let decided = group.latest_decision();
    // If a member has just made a decision, such as suspecting a peer, show only that member's
    // probe. Another member's probe would distract from the decision.
    let probe = Probe::in_progress(&group, subject)
        .filter(|probe| decided.as_ref().is_none_or(|(id, _)| *id == probe.prober));
    let mut scene = Scene::new(room);
    for (id, member) in group.members() {
        let is_prober = probe.as_ref().is_some_and(|probe| probe.prober == id);
        scene.add(group.member(id, member, if is_prober { Color::Request } else { Color::Ink }));
    }
    scene.add(beliefs::inset(&group, subject).with_click_node(subject));
    let is_introduction = shot.has_cue(cue::OBJECTION);
    // In the narrow layout, some groups have a member where the heading would be.
    let is_free = |heading: &Item| {
        room != Room::Narrow || scene.items.iter().all(|it| !it.bounds.overlaps(heading.bounds))
    };
    let heading = is_introduction.then(|| group.heading()).filter(is_free);
    scene.add(heading.unwrap_or_else(|| connections::recent_traffic(&group)));
    connections::add_cuts(&group, &mut scene);
    if let Some((id, decision)) = decided {
        group.add_decision(id, decision, &mut scene);
    }
    let mut busy = Vec::new();
    for (flight, sent) in shot.visible_messages() {
        let message::Message::Swim(message) = sent.message else { continue };
        let ends = (sent.from, sent.to);
        let is_probe = probe.as_ref().is_some_and(|it| it.includes(sent.send_event, ends, message));
        // In free play, events follow too quickly for a label that lasts for one event.
        let is_current = !group.is_live()
            && (sent.send_event == shot.event
                || shot.trace.record(shot.event).message == Some(flight.id));
        let is_labeled = match message {
            Message::Heartbeat { .. } => false,
            Message::Ping { .. } | Message::Ack { .. } | Message::PingReq { .. } => {
                is_current || (is_probe && flight.is_in_transit())
            }
            Message::Join { .. } | Message::Welcome { .. } | Message::Leave { .. } => true,
        };
        let track = group.ring.track(sent.from, sent.to);
        if is_labeled || flight.progress == DeliveryProgress::Held {
            busy.push(ends);
            scene.send(
                flight,
                track,
                CapsuleContent::new(message_title(message), message_name(message)),
            );
        } else if !(is_introduction || is_probe && flight.progress == DeliveryProgress::Lost) {
            scene.add_absorbed_message(flight, track, CapsuleContent::default());
        }
    }
    if let Some(probe) = &probe {
        // Place the messages first, so that the labels of the probe's arrows can avoid them.
        scene.place_capsules();
        probe.add_trail(&group, &busy, &mut scene);
    }
    scene.summary = group.summary(subject);
    scene.verdict_line = Some(group.verdict());
    Some(scene)
}

fn swim_note(note: &message::Note) -> Option<&Note> {
    match note {
        message::Note::Swim(note) => Some(note),
        _ => None,
    }
}

/// Adds a chip at the first of the `candidates` where it fits into the scene and covers nothing. If
/// there is no such position, the chip is omitted.
fn add_chip(scene: &mut Scene, key: &str, candidates: &[Point], (text, color, icon): Chip<'_>) {
    let is_free = |chip: &Item| {
        let solid = scene.items.iter().filter(|item| !item.is_backdrop).map(|item| item.bounds);
        let labeled =
            scene.visible_capsules().filter(|capsule| capsule.detail != CapsuleDetail::Dot);
        let mut occupied = solid.chain(labeled.map(Capsule::bounds));
        scene.room.area().contains(chip.bounds)
            && !occupied.any(|bounds| bounds.grown(2.0).overlaps(chip.bounds))
    };
    let chip = candidates.iter().map(|at| things::chip(key, *at, text, color, icon)).find(is_free);
    scene.items.extend(chip);
}

impl<'s> Group<'s> {
    fn is_live(&self) -> bool {
        self.shot.has_cue(lesson::live::LIVE_SCENE_CUE)
    }

    /// Returns the protocol's name and idea, for the top right corner.
    fn heading(&self) -> Item {
        let (x, y, size) = match self.ring.room {
            Room::Narrow => (290.0, 12.0, 14.0),
            Room::Presenting => (self.ring.inset.center().x, 18.0, 17.0),
            Room::Wide => (self.ring.inset.center().x, 40.0, 20.0),
        };
        let line = |index: f64, text: &str| {
            let at = Point::new(x, y + 1.3 * size * index);
            Item::of_text(text, Shape::centered_label(at, text, size).fill(Color::Ink))
        };
        let lines = [line(0.0, "SWIM: members"), line(1.0, "ping each other")];
        let frame = Rect::around(Point::new(x, y + 0.65 * size), 9.5 * size, 2.8 * size);
        Item::new("heading", frame).children(lines)
    }

    fn members(&self) -> impl Iterator<Item = (NodeId, &'s Member)> + use<'s> {
        self.shot.world.nodes().filter_map(|(id, node)| match node {
            Node::Member(member) => Some((id, member)),
            _ => None,
        })
    }

    /// Returns the members that are in the group and have not crashed. The scene shows only what
    /// these members believe.
    fn active_members(&self) -> impl Iterator<Item = (NodeId, &'s Member)> {
        let is_down = |id: NodeId| self.shot.status(id) == Status::Down;
        self.members().filter(move |(id, member)| member.phase == Phase::In && !is_down(*id))
    }

    /// Returns the member that the inset describes. This is the member involved in the latest
    /// notable event, such as a crash, failed ping or refutation. Until then, it is the member with
    /// the highest id.
    fn subject(&self) -> NodeId {
        let noted = self.shot.notes().iter().rev().find_map(|(event, node, note)| {
            let id = match swim_note(note)? {
                // In free play, the inset would otherwise jump to every member whose ack is late.
                Note::AsksOthers { .. } if self.is_live() => return None,
                Note::AsksOthers { target, .. } => *target,
                Note::Learns { about, is, .. } if is.state != State::Alive => *about,
                Note::Misses { about, .. } | Note::Confirmed { about, .. } => *about,
                Note::Accused { .. }
                | Note::Refutes { .. }
                | Note::Leaves { .. }
                | Note::Begins { .. } => *node,
                _ => return None,
            };
            Some((*event, id))
        });
        let last = NodeId(self.detector.swim.members - 1);
        noted.max(latest_outage(self.shot, 0)).map_or(last, |(_, id)| id)
    }

    fn outage(&self, id: NodeId, member: &Member) -> Option<Outage> {
        things::outage_label(self.shot.status(id)).or(match member.phase {
            Phase::In => None,
            Phase::Starting | Phase::Joining(_) => Some(("joining", Color::Request, Sign::Wait)),
            Phase::Out => Some(("left", Color::MutedText, Sign::Cross)),
        })
    }

    /// Returns a disc with the member's number. If the member is crashed, paused, joining or has
    /// left, returns a wider box that also names that state.
    fn member(&self, id: NodeId, member: &Member, color: Color) -> Item {
        let (center, radius) = (self.ring.position(id), self.ring.radius);
        let (key, number) = (format!("member-{}", id.0 + 1), (id.0 + 1).to_string());
        let Some((word, color, _)) = self.outage(id, member) else {
            let disc = Shape::circle(center, radius).tinted(color);
            let disc = if color == Color::Ink { disc.fill(Color::METAL) } else { disc };
            return Item::new(key, Rect::around(center, 2.0 * radius, 2.0 * radius))
                .shapes([
                    disc,
                    Shape::centered_label(center, number, radius / 2.0 + 7.0).fill(color),
                ])
                .node(id);
        };
        let frame = Rect::around(center, 58.0, 2.0 * radius);
        let state = label(center.offset(0.0, 7.5), word, color);
        Item::new(key, frame)
            .shape(Shape::rect(frame, 12.0).tinted(color).dash(Dash::Dashed))
            .shape(label(center.offset(0.0, -7.5), number, color))
            .child(Item::of_text(word, state))
            .node(id)
    }
}
