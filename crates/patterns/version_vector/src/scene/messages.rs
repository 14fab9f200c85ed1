//! Chooses what the scene shows on a message in flight: a label, and the entries of its vector. The
//! label is, for example, "Sync 130" for a stock of 130, or "2 siblings" for two concurrent
//! versions. An ACK has no label.

use super::labels::amount;
use super::{SceneContext, color};
use crate::engine::message::Message;
use crate::engine::record::Tag;
use crate::engine::version::{Value, Vector, signed};
use crate::text::message_name;
use lesson::draw::{CapsuleContent, Color, Room};
use sim::NodeId;

pub(super) fn capsule_content(
    ctx: &SceneContext<'_>,
    from: NodeId,
    message: &Message,
) -> CapsuleContent {
    let name = message_name(message);
    let stock = |value: Option<&Value>, versions: usize| {
        value.map_or_else(|| format!("{versions} siblings"), |it| amount(it.stock, 48.0))
    };
    match message {
        Message::Sync { record, .. } | Message::Back { record, .. } => {
            let versions = record.versions();
            let value = ctx.lesson.value(from, &versions).filter(|_| versions.len() < 2);
            let figure = stock(value.as_ref(), versions.len());
            // Prefix a single-digit stock with "stock". On its own it would look like one more
            // entry of the vector.
            let is_digit = value.is_some_and(|it| it.stock.unsigned_abs() < 10);
            let short = if is_digit { format!("stock {figure}") } else { figure.clone() };
            let has_room = ctx.layout.room == Room::Wide && ctx.layout.is_large();
            let is_named = has_room && !is_digit && matches!(message, Message::Sync { .. });
            let label = if is_named { format!("{name} {figure}") } else { short.clone() };
            match record.record_tag() {
                Some(Tag::Vector(vector)) => {
                    with_vector(CapsuleContent::new(label, short), &vector)
                }
                Some(time) => CapsuleContent::new(format!("{label}, {time}"), short),
                None => CapsuleContent::new(label, short),
            }
        }
        Message::Have { .. } => CapsuleContent::default().colored(Color::MutedText),
        Message::Look { .. } | Message::Booked { .. } => CapsuleContent::new(name, name),
        Message::Stock { versions, value, context, .. } => {
            let short = stock(value.as_ref(), versions.len());
            with_vector(CapsuleContent::new(format!("{name} {short}"), short), context)
        }
        Message::Book { delta, context, .. } => {
            let content = CapsuleContent::new(format!("{name} {}", signed(*delta)), signed(*delta));
            match context {
                Some(context) => with_vector(content, context),
                None => {
                    CapsuleContent { label: format!("{}, no vector", content.label), ..content }
                }
            }
        }
    }
}

fn with_vector(content: CapsuleContent, vector: &Vector) -> CapsuleContent {
    let entries = (0..).map(NodeId).zip(vector.entries());
    CapsuleContent {
        trailing_cells: entries.map(|(id, count)| (count.to_string(), color(id))).collect(),
        ..content
    }
}
