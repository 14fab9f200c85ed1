//! Draws an indirect probe as a trail of arrows. When a SWIM member's ping gets no ack, the member
//! asks other members (relays) to ping the target. One arrow stands for the unanswered ping. Each
//! later message to or from a relay gets another arrow.

use super::{Group, swim_note};
use crate::engine::message;
use crate::engine::swim::{Message, Note};
use lesson::draw::{Color, Dash, Item, Point, Scene, Shape, Sign, Track};
use lesson::run::trace::MessageOutcome;
use sim::NodeId;

/// Candidate positions for an arrow's label, as fractions of the arrow's length.
const LABEL_POSITIONS: [f64; 7] = [0.5, 0.38, 0.62, 0.28, 0.72, 0.2, 0.8];

/// An indirect probe.
pub(super) struct Probe<'s> {
    /// The event at which the prober asked the relays to ping the target (`PingReq`).
    event: u32,
    pub(super) prober: NodeId,
    target: NodeId,
    relays: &'s [NodeId],
}

/// One arrow of the trail: a message of the probe that has arrived or has gone unanswered.
struct Hop {
    from: NodeId,
    to: NodeId,
    label: &'static str,
    color: Color,
}

impl<'s> Probe<'s> {
    /// Returns the oldest indirect probe of `target` that is still in progress, which means that
    /// the prober's protocol period has not ended.
    pub(super) fn in_progress(group: &Group<'s>, target: NodeId) -> Option<Probe<'s>> {
        let (shot, config) = (group.shot, &group.detector.swim);
        let max_age_us = config.period.0 - config.ping_timeout().0 + config.period.0 / 100;
        let is_recent =
            |event: u32| shot.now().since(shot.trace.record(event).time).0 <= max_age_us;
        let recent = shot.notes().iter().rev().take_while(|(event, ..)| is_recent(*event));
        let probes = recent.filter_map(|(event, prober, note)| match swim_note(note)? {
            Note::AsksOthers { target: probed, relays } if *probed == target => {
                Some(Probe { event: *event, prober: *prober, target, relays })
            }
            _ => None,
        });
        probes.last()
    }

    /// Returns whether a message that was sent at event `sent_by` belongs to the probe.
    pub(super) fn includes(&self, sent_by: u32, ends: (NodeId, NodeId), message: &Message) -> bool {
        let is_relay = |id: NodeId| self.relays.contains(&id);
        match message {
            _ if sent_by < self.event => false,
            Message::PingReq { .. } => sent_by == self.event,
            Message::Ping { .. } => is_relay(ends.0) && ends.1 == self.target,
            Message::Ack { by, .. } => {
                *by == self.target && (is_relay(ends.1) || ends.1 == self.prober)
            }
            _ => false,
        }
    }

    fn hops(&self, group: &Group<'_>) -> Vec<Hop> {
        let shot = group.shot;
        let hop = |from, to, text, color| Hop { from, to, label: text, color };
        let mut hops = vec![hop(self.prober, self.target, "Ping: no ack", Color::Bad)];
        let mut add = |new: Hop| {
            // Remove any earlier hop between the same two members, so that an ack replaces the
            // request that it answers.
            let ends = [(new.from, new.to), (new.to, new.from)];
            hops.retain(|old| !ends.contains(&(old.from, old.to)));
            hops.push(new);
        };
        let deliveries: Vec<_> =
            shot.deliveries().rev().take_while(|it| it.0 > self.event).collect();
        for (event, sent) in deliveries.iter().rev() {
            let message::Message::Swim(message) = sent.message else { continue };
            if !self.includes(sent.send_event, (sent.from, sent.to), message) {
                continue;
            }
            let color =
                if matches!(message, Message::Ack { .. }) { Color::Answer } else { Color::Request };
            add(hop(sent.from, sent.to, super::message_name(message), color));
            let is_lost = |id: &u32| {
                let ending = shot.trace.messages[*id as usize].outcome;
                matches!(ending, MessageOutcome::Lost(at, _) if at <= shot.event)
            };
            // A relay received the request, but its own ping to the target was lost.
            if sent.send_event == self.event && shot.trace.record(*event).sent.iter().any(is_lost) {
                add(hop(sent.to, self.target, "Ping", Color::Bad));
            }
        }
        hops
    }

    /// Draws an arrow for each hop, with a label if there is room for one. `busy` lists the pairs
    /// of members that already have a labeled message between them. A hop between such a pair gets
    /// no label.
    pub(super) fn add_trail(
        &self,
        group: &Group<'_>,
        busy: &[(NodeId, NodeId)],
        scene: &mut Scene,
    ) {
        for Hop { from, to, label: text, color } in self.hops(group) {
            let track = group.ring.track(from, to);
            let key = format!("hop-{}-{}", from.0, to.0);
            scene.add(arrow(&key, &track, color));
            if !busy.contains(&(from, to)) && !busy.contains(&(to, from)) {
                let candidates = LABEL_POSITIONS.map(|share| track.at(share));
                super::add_chip(scene, &format!("{key}-label"), &candidates, (text, color, None));
            }
        }
    }
}

/// Returns the arrow of a hop. A failed hop (`Color::Bad`) is dashed and ends in a cross instead of
/// an arrowhead.
fn arrow(key: &str, track: &Track, color: Color) -> Item {
    let before_end = |distance: f64| 1.0 - distance / track.length();
    let shapes = if color == Color::Bad {
        let line = track.trail(before_end(32.0), color).dash(Dash::Dashed);
        [line.stroke(color, 2.0), Sign::Cross.shape(track.at(before_end(20.0)), color, 1.0)]
    } else {
        let (tip, along) = (track.at(1.0), track.direction(1.0));
        let corner = |side: f64| -> Point {
            tip.offset(-10.0 * along.x - side * along.y, -10.0 * along.y + side * along.x)
        };
        let head = Shape::polygon(&[tip, corner(6.0), corner(-6.0)]).flat_fill(color);
        [track.trail(before_end(8.0), color).stroke(color, 2.0), head]
    };
    Item { shapes: shapes.into(), ..track.dotted_item(key) }
}
