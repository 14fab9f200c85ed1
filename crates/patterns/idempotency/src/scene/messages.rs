//! Draws the payment scene's messages and their tracks. Adds labels such as "Retry, same key",
//! "crash, no reply" and "never told". Identical messages are merged, as in "3 × Charge".
//!
//! Ana, the main customer, may try a payment several times. The scene shows her first and her
//! latest attempt, or only the latest if space is short. Each attempt has a lane: one track for the
//! request and one for its reply. These messages stay there after they have arrived or been lost,
//! so that the picture shows the whole exchange.

use super::exchanges::Exchange;
use super::layout::TrackPair;
use super::{EXPIRY, ONLY_CHARGES, OUTBOX, View};
use crate::engine::message::{Answer, Message, PRICE, Request};
use crate::engine::protocol::{ANA, CROWD, SERVICE, WAREHOUSE};
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::{
    CapsuleContent, Color, DeliveryProgress, Item, Point, Scene, SceneMessage, Shape, Sign, Track,
    things,
};
use lesson::run::trace::{self, MessageOutcome};
use pieces::scene::merge;
use sim::NodeId;

impl<'s> View<'s> {
    /// Returns every message sent so far, with its index in the trace.
    pub(super) fn sent(&self) -> impl Iterator<Item = (u32, &'s trace::Message, &'s Message)> {
        let (shot, event) = (self.shot, self.shot.event);
        let all = (0..).zip(&shot.trace.messages).zip(shot.payloads);
        all.map(|((id, traced), message)| (id, traced, message))
            .take_while(move |it| it.1.send_event <= event)
    }
}

pub(super) fn add(view: &View<'_>, scene: &mut Scene) {
    add_exchanges(view, scene);
    if view.settings.has_crowd() {
        add_traffic(view, scene, view.layout.crowd_tracks(), [CROWD, SERVICE]);
    }
    let orders = view.layout.order_tracks();
    if view.is_parcel_missing() {
        let (service, warehouse) = (view.layout.service, view.layout.warehouse);
        let center = if view.layout.is_narrow() {
            Point::new(service.center().x, (service.bottom() + warehouse.y) / 2.0)
        } else {
            Point::new((service.right() + warehouse.x) / 2.0, orders[0].at(0.0).y)
        };
        scene.add(things::chip("no-order", center, "never told", Color::Bad, Some(Sign::Cross)));
    }
    add_traffic(view, scene, orders, [SERVICE, WAREHOUSE]);
}

fn add_track(view: &View<'_>, scene: &mut Scene, lane: &str, track: &Track, ends: [NodeId; 2]) {
    let key = format!("{lane}track-{}-{}", ends[0].0, ends[1].0);
    if view.shot.world.is_link_intact(ends[0], ends[1]) {
        scene.add(track.dotted_item(key));
    } else {
        scene.add_cut_link(&key, track);
    }
}

/// Draws the messages in flight between two nodes. Messages with the same title share one capsule,
/// which shows their number.
fn add_traffic(view: &View<'_>, scene: &mut Scene, pair: TrackPair, [a, b]: [NodeId; 2]) {
    let flights = view.shot.visible_messages();
    for (track, [from, to]) in pair.into_iter().zip([[a, b], [b, a]]) {
        if from == WAREHOUSE && (view.shot.has_cue(ONLY_CHARGES) || view.shot.has_cue(EXPIRY)) {
            continue;
        }
        add_track(view, scene, "", &track, [from, to]);
        let here = || flights.iter().filter(|(_, sent)| (sent.from, sent.to) == (from, to));
        // Beside its repeat, a lost ACK would shrink to a dot that the story does not explain.
        let is_hidden = |flight: &SceneMessage| {
            let is_repeated = here().any(|(other, _)| other.id > flight.id);
            flight.progress == DeliveryProgress::Lost && is_repeated && view.shot.has_cue(OUTBOX)
        };
        let groups = merge(here().filter(|it| !is_hidden(&it.0)), |one, other| {
            can_share_capsule([one.0, other.0]) && one.1.message.title() == other.1.message.title()
        });
        for ((flight, sent), count) in groups {
            let mut content = capsule_content(sent.message);
            if count > 1 {
                content.label = format!("{count} × {}", content.short_label);
            }
            scene.add_absorbed_message(*flight, track.clone(), content);
        }
    }
}

/// Returns whether two messages may share a capsule if they are alike.
fn can_share_capsule(pair: [SceneMessage; 2]) -> bool {
    pair.iter().all(|it| {
        matches!(it.progress, DeliveryProgress::Moving(_) | DeliveryProgress::QueuedAtPausedNode)
    })
}

fn capsule_content(message: &Message) -> CapsuleContent {
    let short = match message {
        Message::Charge(_) => "Charge",
        Message::Reply(_, Answer::InProgress) => "Running",
        Message::OrderPaid(_) => "Order",
        _ => message.title(),
    };
    let label = if matches!(message, Message::Ack(_)) { "ACK: got it" } else { message.title() };
    let is_rejection = matches!(message, Message::Reply(_, Answer::InProgress | Answer::Busy));
    CapsuleContent {
        color: is_rejection.then_some(Color::Warn),
        ..CapsuleContent::new(label, short)
    }
}

fn belongs_to_ana(message: &Message) -> bool {
    matches!(message, Message::Charge(it) | Message::Reply(it, _) if it.key.purchase.node == ANA)
}

fn add_exchanges(view: &View<'_>, scene: &mut Scene) {
    // The first request keeps its tracks, so that no capsule has to jump when a retry is sent.
    let shown: Vec<&Exchange> = match &view.exchanges[..] {
        [first, .., last] if view.layout.lanes.len() > 1 => vec![first, last],
        all => all.last().into_iter().collect(),
    };
    let last_lane = shown.len().saturating_sub(1);
    for lane in 0..=last_lane {
        let [request, reply] = view.layout.lane(lane);
        add_track(view, scene, &format!("request-{lane}-"), &request, [ANA, SERVICE]);
        add_track(view, scene, &format!("reply-{lane}-"), &reply, [SERVICE, ANA]);
    }
    // A late message of an exchange that is no longer shown travels on the last pair of tracks.
    let lane_of = |id: u32| shown.iter().position(|it| it.contains(id)).unwrap_or(last_lane);
    // In a rush, the messages of many purchases travel side by side.
    let is_rush = view.rush().is_some();
    let sent_at = |flight: &SceneMessage| view.shot.trace.messages[flight.id as usize].sent_at;
    let lane = |flight: &SceneMessage| if is_rush { last_lane } else { lane_of(flight.id) };
    let mut flights = view.shot.visible_messages();
    flights.retain(|(flight, sent)| flight.is_in_transit() && belongs_to_ana(sent.message));
    let groups = merge(flights, |(one, first), (other, second)| {
        let is_alike = is_rush
            && sent_at(one) == sent_at(other)
            && first.message.title() == second.message.title();
        lane(one) == lane(other)
            && (is_alike || first.message == second.message)
            && can_share_capsule([*one, *other])
    });
    for ((flight, sent), count) in groups {
        add_capsule(view, scene, lane(&flight), flight, (sent.message, count));
    }
    for (lane, exchange) in shown.into_iter().enumerate() {
        scene.add(heading(view, lane, exchange));
        add_outcome(view, scene, lane, exchange);
    }
}

fn heading(view: &View<'_>, lane: usize, exchange: &Exchange) -> Item {
    let Request { key, attempt } = exchange.request;
    let name = match attempt {
        1 => "First attempt".to_string(),
        2 => "Retry".to_string(),
        attempt => format!("Retry {}", attempt - 1),
    };
    let key = match key.created_for {
        _ if attempt == 1 || !view.settings.keys => "",
        1 => ", same key",
        _ => ", new key",
    };
    let candidates = match view.retry_delay().filter(|_| attempt > 1) {
        _ if exchange.is_copy => ["Duplicated by the network", "Duplicate"].map(String::from),
        Some(delay) => [format!("Retry, {delay} later"), format!("{delay} later")],
        None => [format!("{name}{key}"), name],
    };
    let track = &view.layout.lane(lane)[0];
    let (indent, lift) = if view.layout.is_narrow() { (9.0, 20.0) } else { (14.0, 22.0) };
    let label = text::first_fitting(&candidates, MIN_FONT_SIZE, track.length() - indent - 2.0);
    let text = Shape::text(track.at(0.0).offset(indent, -lift), label, MIN_FONT_SIZE);
    Item::of_text(format!("lane-{lane}: {label}"), text.bold().fill(Color::MutedText))
}

/// Draws the outcome of a request and of its reply, on the tracks that have nothing in flight.
fn add_outcome(view: &View<'_>, scene: &mut Scene, lane: usize, exchange: &Exchange) {
    let outcome = |id: &u32| match view.shot.trace.messages[*id as usize].outcome {
        MessageOutcome::Arrived(event) if event <= view.shot.event => {
            Some((*id, DeliveryProgress::Arrived))
        }
        MessageOutcome::Lost(event, _) if event <= view.shot.event => {
            Some((*id, DeliveryProgress::Lost))
        }
        _ => None,
    };
    for copies in [&[exchange.id][..], &exchange.replies] {
        let Some(ended) = copies.iter().map(outcome).collect::<Option<Vec<_>>>() else { continue };
        // If the network duplicated the reply, prefer a copy that arrived to a lost one.
        let arrived = ended.iter().find(|it| it.1 == DeliveryProgress::Arrived);
        let Some(&(id, progress)) = arrived.or(ended.first()) else { continue };
        let message = view.shot.payloads[id as usize];
        // An arrived request gets the outline style of a reply, so that it stands out less.
        let is_reply =
            progress == DeliveryProgress::Arrived || matches!(message, Message::Reply(..));
        let count = ended.iter().filter(|it| it.1 == progress).count();
        add_capsule(view, scene, lane, SceneMessage { id, is_reply, progress }, (&message, count));
    }
    if exchange.was_interrupted(view) {
        let label = if view.layout.is_narrow() { "no reply" } else { "crash, no reply" };
        let (key, center) =
            (format!("no-reply-{}", exchange.id), view.layout.lane(lane)[1].at(0.5));
        scene.add(things::chip(&key, center, label, Color::Bad, Some(Sign::Bolt)));
    }
}

/// Puts one capsule for `count` copies of one of Ana's messages on its track.
fn add_capsule(
    view: &View<'_>,
    scene: &mut Scene,
    lane: usize,
    flight: SceneMessage,
    (message, count): (&Message, usize),
) {
    let ([outward, back], mut content) = (view.layout.lane(lane), capsule_content(message));
    if count > 1 {
        let short = match message {
            Message::Reply(_, Answer::Paid(_) | Answer::Stored(_)) => "Paid",
            _ => &content.short_label,
        };
        content.short_label = format!("{count} × {short}");
        content.label = format!("{count} × {}", content.label);
    }
    let Message::Charge(request) = message else {
        scene.send(flight, back, content);
        if let (DeliveryProgress::Lost, Some(capsule)) =
            (flight.progress, scene.capsules.last_mut())
        {
            capsule.track_fraction = 0.45;
        }
        return;
    };
    if view.settings.keys && (count == 1 || view.rush().is_none()) {
        content.carried_key = Some(request.key.to_string());
        content.short_label = if count == 1 { format!("${PRICE}") } else { format!("{count} ×") };
    }
    content.color = (flight.progress == DeliveryProgress::Arrived).then_some(Color::MutedText);
    scene.send(flight, outward, content);
}
