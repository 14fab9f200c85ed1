//! The network of a plain scene: the messages to draw, and the crack of a partition.

use lesson::draw::{Color, DeliveryProgress, Item, Point, Rect, SceneMessage, Shape};
use lesson::run::trace::{Message, MessageOutcome};
use lesson::{SentMessage, Shot};
use sim::Protocol;

/// Returns the messages between different nodes. A lost one explains what follows, so it stays
/// until its connection is used again.
pub(super) fn messages<'s, P: Protocol>(
    shot: &Shot<'s, P>,
) -> Vec<(SceneMessage, SentMessage<'s, P>)> {
    let letters = &shot.trace.messages;
    let sent = &letters[..letters.partition_point(|it| it.send_event <= shot.event)];
    let mut all = shot.visible_messages();
    for (id, &Message { name, send_event, outcome, .. }) in sent.iter().enumerate() {
        let ends = [name.from, name.to];
        let is_parallel =
            |it: &Message| ends.iter().all(|end| [it.name.from, it.name.to].contains(end));
        let was_lost = matches!(outcome, MessageOutcome::Lost(event, _) if event < shot.event);
        if was_lost && !sent[id + 1..].iter().any(is_parallel) {
            let flight =
                SceneMessage { id: id as u32, is_reply: false, progress: DeliveryProgress::Lost };
            let message = &shot.payloads[id];
            all.push((flight, SentMessage { from: name.from, to: name.to, message, send_event }));
        }
    }
    all.retain(|(_, sent)| sent.from != sent.to);
    all
}

/// Returns a zigzag that leads right or down. Messages keep clear of it.
pub(super) fn crack(key: &str, from: Point, to: Point) -> Item {
    let length = from.distance(to);
    let swing = Point::new(3.5 * (to.y - from.y) / length, 3.5 * (to.x - from.x) / length);
    let steps = (length / 10.0) as u32;
    let corner = |step: u32| {
        let side = if step.is_multiple_of(2) { -1.0 } else { 1.0 };
        from.toward(to, f64::from(step) / f64::from(steps)).offset(side * swing.x, side * swing.y)
    };
    let corners: Vec<Point> = (0..=steps).map(corner).collect();
    let around = |end| Rect::around(end, 2.0 * swing.x, 2.0 * swing.y);
    Item::new(key, around(from).union(around(to)))
        .shape(Shape::line(&corners).stroke(Color::Bad, 3.0))
}
