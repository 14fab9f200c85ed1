//! Places the names of messages on their arrows in the space-time diagram. Only the messages in the
//! current part of the story get a label. The messages of one broadcast share a label. If the
//! diagram has many lanes and little height, only the latest few messages get a label.

use super::layout::Plot;
use super::part;
use super::routes::{self, clip, route};
use crate::label_placement::{BoundingBox, Placer};
use crate::labels::{Face, look_class, text_width};
use crate::shapes::{Anchor, Group, Shape};
use std::ops::RangeInclusive;

const TEXT_SIZE: f64 = 12.0;
/// Candidate label positions, as fractions of the arrow's length, best first.
const POSITIONS: [f64; 5] = [0.5, 0.7, 0.3, 0.85, 0.15];
/// Maximum number of labels in a crowded diagram.
const CROWDED_LABELS_MAX: usize = 3;

/// Labels the messages that were sent in `events`, where there is room. The messages of one
/// broadcast share a label.
///
/// A crowded diagram gets at most `CROWDED_LABELS_MAX` labels, with more space around each. The
/// most recent messages are labeled first, and no title is shown twice.
pub fn labels(plot: &Plot<'_>, events: RangeInclusive<u32>, placer: &mut Placer) -> Vec<Shape> {
    let mut labeled: Vec<(u32, &str)> = Vec::new();
    let mut shapes = Vec::new();
    let near = routes::near_window(plot).filter(|id| part::has_message(plot, *id));
    let near = near.map(|id| &plot.trace.letters[id as usize]);
    let sent = near.filter(|message| events.contains(&message.sent_by));
    let mut sent: Vec<_> = sent.filter(|message| message.sent_by <= plot.cursor).collect();
    let is_crowded = plot.is_crowded();
    let (mut right, mut padding) = (plot.scale.right, (4.0, 2.0));
    if is_crowded {
        sent.reverse();
        (right, padding) = (right.min(plot.now_x - 10.0), (16.0, 12.0));
    }
    for message in sent {
        if is_crowded && labeled.len() == CROWDED_LABELS_MAX {
            break;
        }
        let title = plot.trace.message_title(message);
        // Messages with the same sending event and title share a label. A crowded diagram ignores
        // the event, so that each title appears only once.
        let broadcast = (if is_crowded { 0 } else { message.sent_by }, title);
        let paths = route(plot, message).paths;
        let shown = clip(&paths[0], plot.scale.left, plot.revealed_x.min(plot.now_x));
        let (Some(from), Some(to)) = (shown.first(), shown.last()) else { continue };
        let width = text_width(title, TEXT_SIZE, Face::Mono);
        if labeled.contains(&broadcast) || to.x - from.x < 30.0 {
            continue;
        }
        let centers = POSITIONS.map(|fraction| {
            let mut at = from.toward(*to, fraction);
            at.x = at.x.min(right - width / 2.0).max(plot.scale.left + width / 2.0);
            at
        });
        let Some(index) = placer.place(
            centers.map(|at| BoundingBox::around(at, width + padding.0, TEXT_SIZE + padding.1)),
        ) else {
            continue;
        };
        labeled.push(broadcast);
        let at = centers[index].offset(0.0, 4.0);
        shapes.push(Shape::Group(Group {
            class: look_class(message.look).into(),
            shapes: vec![Shape::text(at, Anchor::Middle, title, "arrow-label")],
            ..Group::default()
        }));
    }
    shapes
}
