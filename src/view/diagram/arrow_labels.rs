//! Labels on the arrows of the story's current part in the space-time diagram.

use super::layout::Plot;
use super::routes::{between, route};
use super::tags::{Placer, Space};
use crate::view::labels::{Face, look_class, text_width};
use crate::view::shapes::{Anchor, Group, Shape};
use std::ops::RangeInclusive;

const SIZE: f64 = 12.0;
/// Candidate label positions, as fractions of the arrow's length, best first.
const SHARES: [f64; 5] = [0.5, 0.7, 0.3, 0.85, 0.15];

/// Labels the messages that these events sent, where there is room. Copies of one broadcast share
/// a label.
pub fn labels(plot: &Plot<'_>, events: RangeInclusive<u32>, placer: &mut Placer) -> Vec<Shape> {
    let mut labeled: Vec<(u32, &str)> = Vec::new();
    let mut shapes = Vec::new();
    let sent = plot.trace.letters.iter().filter(|message| events.contains(&message.sent_by));
    for message in sent.filter(|message| message.sent_by <= plot.cursor) {
        let title = plot.trace.message_title(message);
        let broadcast = (message.sent_by, title);
        let ways = route(plot, message).ways;
        let shown = between(&ways[0], plot.scale.left, plot.edge.min(plot.now));
        let (Some(from), Some(to)) = (shown.first(), shown.last()) else { continue };
        let width = text_width(title, SIZE, Face::Mono);
        if labeled.contains(&broadcast) || to.x - from.x < 30.0 {
            continue;
        }
        let centers = SHARES.map(|share| {
            let mut at = from.toward(*to, share);
            at.x = at.x.min(plot.scale.right - width / 2.0).max(plot.scale.left + width / 2.0);
            at
        });
        let Some(place) =
            placer.place(centers.map(|at| Space::around(at, width + 4.0, SIZE + 2.0)))
        else {
            continue;
        };
        labeled.push(broadcast);
        let at = centers[place].offset(0.0, 4.0);
        shapes.push(Shape::Group(Group {
            class: look_class(message.look).into(),
            shapes: vec![Shape::text(at, Anchor::Middle, title, "arrow-label")],
            ..Group::default()
        }));
    }
    shapes
}
