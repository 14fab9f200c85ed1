//! Draws the connections, the splits and the messages. A message shows its type and first field.

use super::values::{cut_to_width, members, shortened};
use super::{SceneContext, client};
use crate::protocol::{MESSAGE_DELAY, Message};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{
    CapsuleContent, Color, Dash, DeliveryProgress, Item, Point, Rect, Scene, Shape, Track,
};
use lesson::run::trace::{MessageOutcome, VerdictStatus};
use sim::NodeId;

/// The part of each end of a track that a message skips, so that it has room for its label from the
/// moment it is sent.
const SKIPPED: f64 = 0.24;

fn track(ctx: &SceneContext<'_>, from: NodeId, to: NodeId) -> Track {
    ctx.layout.track(ctx.place(from), ctx.place(to))
}

/// Adds the connections between up to three servers, to the store, and from each client to the
/// server of its latest request.
pub(super) fn add_connections(ctx: &SceneContext<'_>, scene: &mut Scene) {
    let (challenge, servers) = (ctx.challenge, ctx.layout.servers);
    let mut pairs = Vec::new();
    for first in challenge.servers().filter(|_| servers <= 3) {
        pairs.extend(challenge.servers().filter(|it| *it > first).map(|second| (first, second)));
        pairs.extend(challenge.store_node().filter(|_| first.0 < 2).map(|store| (first, store)));
    }
    for id in challenge.clients() {
        let server = client::requests(ctx, id).next().map(|request| request.server);
        pairs.extend(server.or((servers == 1).then_some(NodeId(0))).map(|server| (server, id)));
    }
    for (from, to) in pairs {
        let key = format!("track-{}-{}", from.0, to.0);
        if ctx.shot.is_cut(from, to) {
            scene.add_cut_link(&key, &track(ctx, from, to));
        } else {
            scene.add(track(ctx, from, to).dotted_item(key));
        }
    }
    scene.items.extend(challenge.servers().filter_map(|id| split_mark(ctx, id)));
}

/// Returns the crack to the left of a server in a row, or the fence around one of nine servers that
/// is cut off from most others. A click on either heals the network.
fn split_mark(ctx: &SceneContext<'_>, id: NodeId) -> Option<Item> {
    let (layout, key) = (&ctx.layout, format!("cut-server-{}", id.0));
    let frame = layout.server(id.index());
    if layout.is_ring() {
        let cuts = ctx.challenge.servers().filter(|other| ctx.shot.is_cut(id, *other)).count();
        let fence = Shape::rect(frame.grown(6.0), 14.0).tinted(Color::Bad).dash(Dash::Dashed);
        let item = Item::new(key, frame.grown(6.0)).shape(fence).into_backdrop();
        return (layout.servers > 3 && 2 * cuts > layout.servers).then_some(item);
    }
    let left = NodeId(id.0.checked_sub(1)?);
    let x = layout.server(left.index()).right().midpoint(frame.x);
    let corner = |step: u8| {
        let side = if step.is_multiple_of(2) { -2.5 } else { 2.5 };
        Point::new(x + side, frame.y - 6.0 + (frame.height + 18.0) * f64::from(step) / 14.0)
    };
    let crack = Shape::line(&(0..=14).map(corner).collect::<Vec<_>>()).stroke(Color::Bad, 2.5);
    let item = Item::new(key, Rect::new(x - 4.0, frame.y, 8.0, frame.height)).shape(crack);
    ctx.shot.is_cut(left, id).then(|| item.into_backdrop())
}

pub(super) fn add_messages(ctx: &SceneContext<'_>, scene: &mut Scene) {
    let (challenge, trace) = (ctx.challenge, ctx.shot.trace);
    let is_wrong = |id: u32| {
        let message = &trace.messages[id as usize];
        let breaks = |status: &VerdictStatus| match status {
            VerdictStatus::Broken(event, _) => message.outcome == MessageOutcome::Arrived(*event),
            _ => false,
        };
        !challenge.is_server(message.name.to) && trace.verdicts.iter().any(|it| breaks(&it.status))
    };
    let flights = ctx.shot.visible_messages();
    let shows_wrong = ctx.violation.is_some() && flights.iter().any(|(it, _)| is_wrong(it.id));
    for (mut flight, sent) in flights {
        let is_internal = challenge.is_server(sent.from) && challenge.is_server(sent.to);
        let mut content = match (is_internal, ctx.layout.is_ring()) {
            // Another label could hide the message that the verdict is about.
            (false, _) if shows_wrong && !is_wrong(flight.id) => CapsuleContent::default(),
            (true, true) if ctx.layout.servers > 3 => CapsuleContent::default(),
            (true, true) => content(sent.message, 70.0),
            (true, false) if sent.from == sent.to => CapsuleContent::default(),
            (true, false) => content(sent.message, 130.0),
            (false, _) if ctx.layout.servers == 1 => content(sent.message, 170.0),
            (false, _) => content(sent.message, 140.0),
        };
        let message = &trace.messages[flight.id as usize];
        if is_wrong(flight.id) {
            content.color = Some(Color::Bad);
        } else if message.sent_at.after(MESSAGE_DELAY) < ctx.shot.now() || sent.message.is_refusal()
        {
            content.color = Some(Color::Warn);
        }
        if let DeliveryProgress::Moving(elapsed) = &mut flight.progress {
            *elapsed = SKIPPED + (1.0 - 2.0 * SKIPPED) * *elapsed;
        }
        scene.add_absorbed_message(flight, track(ctx, sent.from, sent.to), content);
    }
}

/// Returns the longest label of `message` that is at most `max_width` wide.
fn content(message: &Message, max_width: f64) -> CapsuleContent {
    let kind = cut_to_width(&message.kind, MIN_FONT_SIZE, max_width);
    let first = members(&message.fields).into_iter().find(|field| field.path != "id");
    let mut labels = first.into_iter().flat_map(|field| {
        let values = [16, 9].map(|columns| shortened(field.json, columns));
        let named = values.clone().map(|value| format!("{}: {value}", field.path));
        // A number means nothing without its name. An answer can do without its type instead.
        let is_number = field.json.parse::<f64>().is_ok();
        let short = if is_number {
            message.is_answer().then(|| named[0].clone()).into_iter().collect()
        } else {
            values.map(|it| format!("{kind} {it}")).to_vec()
        };
        named.map(|it| format!("{kind} {it}")).into_iter().chain(short)
    });
    let fitting = labels.find(|label| text::width(label, MIN_FONT_SIZE) <= max_width);
    let label = fitting.unwrap_or_else(|| kind.clone());
    CapsuleContent::new(label.clone(), label)
}
