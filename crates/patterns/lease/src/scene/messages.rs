//! Draws the lease scene's messages with their short labels, colors and fencing tokens, and the
//! tracks that they travel on. Hides distracting messages and unused tracks. Highlights how a price
//! reached a trader, and the path of a former holder's late write. The messages' full names are in
//! `text/names.rs`.

use super::layout::Layout;
use super::{SceneContext, cue};
use crate::engine::message::{Message, Note};
use crate::text::{message_name, message_title, message_token, price};
use lesson::draw::{CapsuleContent, Color, DeliveryProgress, Room, Scene};
use sim::NodeId;

fn is_for_trade(message: &Message) -> bool {
    use Message::{Ask, Fetch, Fetched, Price};
    matches!(message, Ask { .. } | Fetch { .. } | Fetched { .. } | Price { .. })
}

pub(super) fn add(ctx: &SceneContext<'_>, scene: &mut Scene) {
    let mut deliveries = ctx.shot.visible_messages();
    let hides_trades = ctx.shot.has_cue(cue::WAITING);
    deliveries.retain(|(_, sent)| !(hides_trades && is_for_trade(sent.message)));
    let ends: Vec<_> =
        deliveries.iter().map(|(_, it)| (it.from.min(it.to), it.from.max(it.to))).collect();
    add_tracks(ctx, scene, &ends);
    if !hides_trades {
        add_sources(ctx, scene);
    }

    let is_rejected = ctx.current_notes().any(|(.., note)| matches!(note, Note::Rejected { .. }));
    let is_late = |message: &Message| match message {
        Message::Write { token, .. } => {
            ctx.shot.world.history().holders.newer_than(*token).is_some()
        }
        _ => false,
    };
    let has_late_write = deliveries.iter().any(|(_, sent)| is_late(sent.message));
    let mut labels = Vec::new();
    for (mut delivery, sent) in deliveries {
        let track = ctx.layout.track(sent.from, sent.to);
        let mut content = capsule_content(sent.message, &ctx.layout);
        let is_write = matches!(sent.message, Message::Write { .. });
        if is_write && is_rejected && delivery.progress == DeliveryProgress::Arrived {
            delivery.progress = DeliveryProgress::Lost;
        }
        // Hide the store's reply during the event that sends it. It would cover the write that has
        // just arrived, and the store already shows its decision.
        let is_decision = matches!(sent.message, Message::Wrote { .. } | Message::Reject { .. });
        if is_decision && sent.send_event == ctx.shot.event && !ctx.is_live() {
            continue;
        }
        // Messages between nodes and coordinators would distract from a late write. Nodes and
        // coordinators have lower ids than the store.
        let is_distraction = has_late_write && sent.from.max(sent.to) < ctx.lease.store();
        if is_distraction && ctx.shot.has_cue(cue::ONLY_WRITE) {
            continue;
        }
        let label = (sent.from.min(sent.to), content.label.clone());
        if matches!(delivery.progress, DeliveryProgress::Moving(_)) {
            if is_distraction || labels.contains(&label) {
                content = CapsuleContent::default();
            }
            labels.push(label);
        }
        match sent.message {
            Message::Grant { .. } | Message::Refuse { .. } if ctx.lease.coordinators() == 1 => {
                scene.add_absorbed_message(delivery, track, content);
            }
            Message::Acquire { .. }
            | Message::Renew { .. }
            | Message::Confirm { .. }
            | Message::Ask { .. }
            | Message::Fetch { .. }
            | Message::Fetched { .. }
            | Message::Price { .. }
            | Message::Loaded { .. } => scene.add_absorbed_message(delivery, track, content),
            _ => scene.send(delivery, track, content),
        }
    }
}

/// Adds the tracks from each node to the coordinators, the store and the traders. `busy` lists the
/// pairs with a message in flight. A trader gets only its usual track and any cut or busy ones.
fn add_tracks(ctx: &SceneContext<'_>, scene: &mut Scene, busy: &[(NodeId, NodeId)]) {
    let (lease, store) = (ctx.lease, ctx.lease.store());
    for node in lease.clients() {
        for other in (lease.nodes..=lease.trader_id(2).0).map(NodeId) {
            let is_usual = match other.0.checked_sub(store.0 + 1) {
                // A trader's usual track leads to the node of its last trade or, before its first
                // trade, to the nearest node.
                Some(trader) => {
                    let nearest = NodeId(trader * (lease.nodes - 1));
                    node == ctx.trades[usize::from(trader)].map_or(nearest, |trade| trade.at)
                }
                None => true,
            };
            let key = format!("track-{}-{}", node.0, other.0);
            if ctx.shot.is_cut(node, other) {
                scene.add_cut_link(&key, &ctx.layout.track(node, other));
            } else if is_usual || busy.contains(&(node, other)) {
                scene.add(ctx.layout.track(node, other).dotted_item(key));
            }
        }
    }
    if let Some(late) = ctx.late_write.filter(|late| !ctx.shot.is_cut(late.by, store)) {
        scene.add(ctx.layout.track(late.by, store).solid_item("late-write", Color::Bad));
    }
}

/// Highlights where a trade's price came from. Normally, only the trade of the current event is
/// highlighted. With the `BOTH_TRADES` cue, each trader's last trade is highlighted.
fn add_sources(ctx: &SceneContext<'_>, scene: &mut Scene) {
    let is_cued = ctx.shot.has_cue(cue::BOTH_TRADES);
    for trader in [1, 2].map(|number| ctx.lease.trader_id(number)) {
        let notes = ctx.shot.notes().iter().rev();
        let mut notes = notes.take_while(|(event, ..)| is_cued || *event == ctx.shot.event);
        let trade =
            notes.find(|(_, by, note)| *by == trader && matches!(note, Note::Traded { .. }));
        if let Some((.., note)) = trade {
            add_source(ctx, scene, trader, note);
        }
    }
}

/// Highlights the tracks along which the price of a trade traveled.
fn add_source(ctx: &SceneContext<'_>, scene: &mut Scene, trader: NodeId, trade: &Note) {
    let Note::Traded { op, at, .. } = trade else { return };
    let key = |name: &str| format!("{name}-{}", trader.0);
    let color = if ctx.has_misled(*at) { Color::Bad } else { Color::Answer };
    scene.add(ctx.layout.track(*at, trader).solid_item(key("answered"), color));
    let mut earlier = ctx.shot.deliveries().rev().map(|(_, sent)| (sent.from, sent.message));
    let is_from_store = earlier.find_map(|(from, message)| match *message {
        Message::Fetched { trader, number, .. } if (trader, number) == (op.node, op.number) => {
            Some(true)
        }
        Message::Ask { number } if (from, number) == (op.node, op.number) => Some(false),
        _ => None,
    });
    if is_from_store == Some(true) {
        scene.add(ctx.layout.track(*at, ctx.lease.store()).solid_item(key("fetched"), color));
    }
}

fn capsule_content(message: &Message, layout: &Layout) -> CapsuleContent {
    let name = message_name(message);
    let mut content = match message {
        Message::Reject { .. } => {
            CapsuleContent::new(message_title(message), name).colored(Color::Bad)
        }
        Message::Refuse { .. } => CapsuleContent::new(&name, &name).colored(Color::Warn),
        Message::Load { .. } => CapsuleContent::new(format!("{name} price"), name),
        Message::Ask { .. } => CapsuleContent::new(name, "Price?"),
        Message::Write { price: it, .. }
        | Message::Loaded { price: it, .. }
        | Message::Fetched { price: it, .. }
        | Message::Price { price: it, .. } => CapsuleContent::new(name, price(*it)),
        _ => CapsuleContent::new(&name, &name),
    };
    if let Some(token) = message_token(message) {
        let text =
            if layout.room == Room::Wide { format!("token {token}") } else { token.to_string() };
        content.trailing_cells.push((text, Color::Warn));
        // Writes and loads travel between the two nodes, where only the wide room has space.
        let is_to_store = matches!(message, Message::Write { .. } | Message::Load { .. });
        let is_tight = layout.room == Room::Presenting;
        if layout.room == Room::Narrow || (is_to_store && is_tight && layout.is_pair) {
            content.label = content.short_label.clone();
        }
    }
    content
}
