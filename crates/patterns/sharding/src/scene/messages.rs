//! Draws the messages in flight: their labels, such as "No such cart" and "New map", their paths
//! (tracks), and where they pause on the way. The track to an overloaded node is thick and red.

use super::load::Load;
use super::{EVEN, NO_MOVE, SHOW_ANSWER, View};
use crate::engine::message::{Message, contents, describe_carts, keys};
use crate::engine::placement::{APP, COORDINATOR, letter};
use crate::engine::protocol::{coordinator, shards};
use lesson::draw::{CapsuleContent, Color, DeliveryProgress, Scene};
use lesson::kit::words::capitalize;
use sim::NodeId;

pub(super) fn add(view: &View<'_>, scene: &mut Scene) {
    add_tracks(view, scene);
    let flights = view.shot.visible_messages();
    let is_row_full = view.layout.is_narrow()
        && flights.iter().any(|(flight, sent)| {
            matches!(
                (flight.progress, sent.message),
                (DeliveryProgress::Moving(_), Message::NewMap(_))
            ) && sent.to != APP
        });
    let mut losses = Vec::new();
    for (flight, sent) in flights {
        // One lost message stands for all its resends, whose labels would crowd each other out.
        if flight.progress == DeliveryProgress::Lost && sent.message.request().is_none() {
            let loss = (sent.from, sent.to, std::mem::discriminant(sent.message));
            if losses.contains(&loss) {
                continue;
            }
            losses.push(loss);
        }
        if matches!(sent.message, Message::Done { .. }) && view.shot.has_cue(NO_MOVE) {
            continue;
        }
        let (track, mut content) =
            (view.layout.track(sent.from, sent.to), capsule_content(view, sent.message));
        let is_map = matches!(sent.message, Message::NewMap(_));
        if is_map && flight.progress == DeliveryProgress::Lost {
            if sent.to != APP {
                // The label may stand above another node, so it names its receiver.
                content.label = format!("To {}", letter(sent.to));
            }
            content.label.push_str(": lost");
        }
        // The narrow layout has room for one row of labels, which the maps for the nodes fill.
        if is_map && sent.to == APP && is_row_full && flight.progress != DeliveryProgress::Held {
            continue;
        }
        let is_empty_answer = content.color == Some(Color::Bad) && !content.label.is_empty();
        let is_answer = matches!(sent.message, Message::Cart { .. });
        if is_empty_answer || (is_answer && view.shot.has_cue(SHOW_ANSWER)) {
            // The answer stays in view after it arrives, because it explains what the shopper's
            // phone shows.
            let middle = track.length() / 2.0;
            scene.send(flight, track.pin_messages_before_end(middle), content);
        } else if is_map && sent.to != APP && !view.shot.is_cut(sent.from, sent.to) {
            scene.add_absorbed_message(flight, view.layout.map_track(sent.to), content);
        } else if matches!(sent.message, Message::Handoff { .. } | Message::Ack { .. }) {
            // Handoffs and their ACKs share one line below the nodes. Draw each below its sender,
            // so that their left-to-right order stays that of the nodes.
            let distance = track.length() - if view.layout.is_narrow() { 32.0 } else { 56.0 };
            scene.add_absorbed_message(flight, track.pin_messages_before_end(distance), content);
        } else {
            scene.add_absorbed_message(flight, track, content);
        }
    }
}

/// Adds the tracks on which messages travel:
///
/// - From the app server to each node in the map.
/// - Between nodes with an unfinished handoff.
/// - From the coordinator, but only to show a cut connection that it needs.
fn add_tracks(view: &View<'_>, scene: &mut Scene) {
    let world = view.shot.world;
    let mut pairs: Vec<(NodeId, NodeId)> = view.map.nodes.iter().map(|id| (APP, id)).collect();
    let pending = coordinator(world).pending.iter().map(|id| (COORDINATOR, id));
    pairs.extend(pending.chain([(APP, COORDINATOR)]).filter(|(a, b)| view.shot.is_cut(*a, *b)));
    for (id, shard) in shards(world) {
        for &(to, _) in shard.outgoing.keys() {
            let pair = (id.min(to), id.max(to));
            pairs.extend((!pairs.contains(&pair)).then_some(pair));
        }
    }
    for (from, to) in pairs {
        let (key, track) = (format!("track-{}-{}", from.0, to.0), view.layout.track(from, to));
        if view.shot.is_cut(from, to) {
            scene.add_cut_link(&key, &track);
        } else if from == APP && !view.shot.has_cue(EVEN) && Load::of(view, to).is_overloaded() {
            let mut busy = track.solid_item(format!("busy-{key}"), Color::Bad);
            busy.shapes[0].stroke_width = 6.0;
            scene.add(busy);
        } else {
            scene.add(track.dotted_item(key));
        }
    }
}

fn capsule_content(view: &View<'_>, message: &Message) -> CapsuleContent {
    match message {
        _ if message.describe().is_routine => CapsuleContent::default(),
        Message::Ask { request, .. } => match &request.item {
            Some(item) => CapsuleContent::new(format!("Add {item}"), "Add"),
            None => CapsuleContent::new(format!("Get cart {}", request.key), "Get"),
        },
        Message::Cart { items, .. } if items.is_empty() => {
            CapsuleContent::new("No such cart", "None").colored(Color::Bad)
        }
        Message::Cart { items, .. } => CapsuleContent::new(capitalize(&contents(items)), "Cart"),
        Message::Moved { request, map } => {
            let owner = view.store.hashing.owner(map.nodes, request.key);
            CapsuleContent::new(format!("Moved: ask {}", letter(owner)), "Moved")
        }
        Message::NewMap(map) if view.shot.has_cue(NO_MOVE) => {
            CapsuleContent::new(format!("{} nodes", map.nodes.len()), map.nodes.len().to_string())
        }
        Message::NewMap(_) if view.layout.is_narrow() => CapsuleContent::new("Map", "Map"),
        Message::NewMap(_) => CapsuleContent::new("New map", "Map"),
        Message::GetMap => CapsuleContent::new("Get map", "Map?"),
        Message::Done { .. } => CapsuleContent::new("Done", "Done"),
        Message::Handoff { carts: all, .. } if all.is_empty() => {
            CapsuleContent::new("Empty handoff", "Empty")
        }
        Message::Handoff { carts: all, .. } => {
            let label = describe_carts(&keys(all));
            CapsuleContent::new(format!("Handoff: {label}"), label)
        }
        Message::Ack { .. } => CapsuleContent::new("ACK", "ACK"),
    }
}
