//! Draws the connections and messages of the leader-follower scene. Chooses each message's label,
//! such as "You lead", and its color, such as red for a stale reply. A read that cannot be answered
//! yet is drawn waiting at its replica. The paths are in `layout.rs`.

use super::{CAP_CHOICE, FENCING, LOSS_AFTER_RELOAD, ROLES, SECOND_COPY, View, icons};
use crate::LeaderFollower;
use crate::engine::cast::{ANA, USERS, letter};
use crate::engine::message::Message;
use crate::engine::position::Position;
use crate::engine::protocol::replicas;
use crate::settings::{Reads, Replication};
use lesson::SentMessage;
use lesson::draw::{CapsuleContent, Color, DeliveryProgress, Scene, SceneMessage};
use sim::NodeId;

/// Draws the connections to the replicas. A connection is shown if it is cut, if it joins a leader
/// to another replica, or if it belongs to the user who acted last.
pub(super) fn add_tracks(view: &View<'_>, scene: &mut Scene) {
    let (shot, world) = (view.shot, view.shot.world);
    let mut actors = shot.notes().iter().map(|(_, actor, _)| *actor);
    let active_user = actors.rfind(|actor| USERS.contains(actor)).unwrap_or(ANA);
    let leads = |id| replicas(world).any(|(it, node)| it == id && node.is_leader);
    let is_replica = |id| view.config.replicas().any(|it| it == id);
    for replica in view.config.replicas() {
        // Skip replicas with a higher id, so that each pair is drawn once.
        let others = world.nodes().map(|(id, _)| id).filter(|id| *id < replica || !is_replica(*id));
        for other in others {
            let key = format!("track-{}-{}", other.0, replica.0);
            let is_stream = is_replica(other) && (leads(other) || leads(replica));
            if shot.is_cut(other, replica) {
                scene.add_cut_link(&key, &view.layout.track(other, replica));
            } else if shot.has_cue(ROLES) && (is_stream || other == active_user) {
                let color =
                    if leads(other) || leads(replica) { Color::Request } else { Color::Answer };
                scene.add(view.layout.track(other, replica).solid_item(key, color));
            } else if is_stream || other == active_user {
                scene.add(view.layout.track(other, replica).dotted_item(key));
            }
        }
    }
}

pub(super) fn add_capsules(view: &View<'_>, scene: &mut Scene) {
    let held = held_reads(view);
    let is_held = |delivery: &SceneMessage| held.iter().any(|(it, _)| it.id == delivery.id);
    let moving: Vec<_> =
        view.shot.visible_messages().into_iter().filter(|it| !is_held(&it.0)).collect();
    let has_held_read = !held.is_empty();
    for (delivery, sent) in moving.into_iter().chain(held) {
        // Hide the leader's `Replicate` messages while the story explains fencing, which a lost one
        // could be mistaken for, and behind a cut, where its resends would pile up.
        let hides_copies = view.shot.has_cue(FENCING) || view.shot.has_cue(CAP_CHOICE);
        if hides_copies && matches!(sent.message, Message::Replicate { .. }) {
            continue;
        }
        // The part about the second copy shows the outcome, long after the messages were lost.
        if view.shot.has_cue(SECOND_COPY) && delivery.progress == DeliveryProgress::Lost {
            continue;
        }
        // The chapter about the failover never mentions ACKs, so their dots would be unexplained.
        if view.shot.has_cue(LOSS_AFTER_RELOAD) && matches!(sent.message, Message::Ack { .. }) {
            continue;
        }
        // In the narrow layout, hide a `NewEpoch` message that was lost at an earlier event.
        // Otherwise it would jump around to make room for each later message of the failover.
        let is_current = view.shot.trace.record(view.shot.event).message == Some(delivery.id);
        let was_lost_earlier = delivery.progress == DeliveryProgress::Lost && !is_current;
        let is_new_epoch = matches!(sent.message, Message::NewEpoch { .. });
        if view.layout.is_narrow() && is_new_epoch && was_lost_earlier {
            continue;
        }
        let track = match sent.message {
            Message::Read { .. } | Message::Value { .. }
                if has_held_read && delivery.is_in_transit() =>
            {
                view.layout.passing_track(sent.from, sent.to)
            }
            Message::Replicate { .. } => view.layout.replication_track(sent.from, sent.to),
            _ => view.layout.track(sent.from, sent.to),
        };
        let content = capsule_content(view, delivery, &sent);
        // A reply stays visible as it arrives, to show which node the user heard from.
        if matches!(sent.message, Message::Value { .. } | Message::Saved { .. }) {
            scene.send(delivery, track, content);
        } else {
            scene.add_absorbed_message(delivery, track, content);
        }
    }
}

/// Returns the reads that replicas cannot answer yet, as messages that wait at their receivers.
fn held_reads<'s>(view: &View<'s>) -> Vec<(SceneMessage, SentMessage<'s, LeaderFollower>)> {
    let shot = view.shot;
    let find = |replica: NodeId, user: NodeId, number: u32| {
        let (event, sent) = shot.deliveries().rfind(|(_, sent)| {
            let is_match =
                matches!(sent.message, Message::Read { request, .. } if *request == number);
            is_match && (sent.from, sent.to) == (user, replica)
        })?;
        let id = shot.trace.record(event).message?;
        Some((
            SceneMessage { id, is_reply: false, progress: DeliveryProgress::QueuedAtPausedNode },
            sent,
        ))
    };
    let running = replicas(shot.world).filter(|(id, _)| shot.world.is_up(*id));
    // Each user waits for at most one read, the latest.
    let latest = running.flat_map(|(id, replica)| {
        USERS.map(|user| {
            let read = replica.reads.iter().rfind(|read| read.user == user)?;
            find(id, user, read.request)
        })
    });
    latest.flatten().collect()
}

/// Whether a user's read returned a stale address in the current event. The address is stale if it
/// is older than a confirmed save, or than an address that the user has already seen.
fn has_loaded_stale_page(view: &View<'_>) -> bool {
    let earlier = view.shot.before.history().pages.len();
    let page = view.shot.world.history().pages.get(earlier);
    page.is_some_and(|page| page.missed.is_some() || page.went_back_from.is_some())
}

fn capsule_content(
    view: &View<'_>,
    delivery: SceneMessage,
    sent: &SentMessage<'_, LeaderFollower>,
) -> CapsuleContent {
    let street = |address| icons::label(address, 52.0);
    let plain = |label: &str| CapsuleContent::new(label, label);
    let with_position = |content: CapsuleContent, position: &Position| {
        let cell = view.shows_positions().then(|| (position.length.to_string(), Color::Warn));
        CapsuleContent { trailing_cells: cell.into_iter().collect(), ..content }
    };
    match sent.message {
        Message::Write { address, .. } => {
            CapsuleContent::new(format!("Save {}", street(address)), street(address))
        }
        Message::Saved { position, .. } => with_position(plain("Saved"), position),
        Message::Read { .. } if view.config.reads == Reads::Any => plain("Read"),
        Message::Read { session, .. } => with_position(
            CapsuleContent::new("Read, needs", format!("Needs {}", session.length)),
            session,
        ),
        // Replies are usually green, but that would make an outdated address look like a success.
        Message::Value { address, .. } => {
            let is_stale =
                delivery.progress == DeliveryProgress::Arrived && has_loaded_stale_page(view);
            let color = if is_stale { Color::Bad } else { icons::color(address) };
            plain(&street(address)).colored(color)
        }
        // In the narrow layout, the label names the receiver, because the tracks run too close
        // together to show where the log is going.
        Message::Replicate { log, .. } if view.layout.is_narrow() => {
            let (newest, to) = (icons::label(&log[log.len() - 1], 40.0), letter(sent.to));
            CapsuleContent::new(format!("{newest} to {to}"), format!("to {to}"))
        }
        Message::Replicate { end, log, .. } => {
            let newest = &log[log.len() - 1];
            with_position(CapsuleContent::new(street(newest), icons::label(newest, 40.0)), end)
        }
        // With asynchronous replication, no user waits for an ACK, so it is drawn as an unlabeled
        // dot.
        Message::Ack { .. } if view.config.replication == Replication::Async => {
            CapsuleContent::default()
        }
        Message::Ack { end } => with_position(plain("ACK"), end),
        Message::Fenced { .. } => plain("Old epoch").colored(Color::Bad),
        Message::NewEpoch { epoch } => plain(&format!("Epoch {epoch}")),
        Message::Report { end, .. } => {
            with_position(CapsuleContent::new("I have", format!("At {}", end.length)), end)
        }
        Message::Promote { .. } => plain("You lead"),
        Message::NewLeader { leader, .. } => plain(&format!("{} leads", letter(*leader))),
        Message::WhoLeads => plain("Who leads?"),
    }
}
