//! Draws the tracks and their messages. A chute leads from each belt to its owner, and carries that
//! partition's records and commits. A former owner keeps a dashed track.

use super::{View, customer_color, packer_color};
use crate::engine::algorithm::Line;
use crate::engine::broker::Broker;
use crate::engine::message::{Message, PackerId};
use crate::engine::note::Note;
use crate::engine::protocol::{BROKER, Cluster, SHOP};
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{
    CapsuleContent, Color, Dash, DeliveryProgress, Item, Point, Rect, Scene, Shape, Sign, Track,
};
use pieces::scene::Connection;
use sim::NodeId;

const RIBS: u32 = 14;

pub(crate) fn add(view: &View<'_>, scene: &mut Scene) {
    for packer in view.settings.packer_ids() {
        add_dock_track(view, scene, packer);
    }
    let Some(broker) = view.shot.world.broker() else {
        let ends = [SHOP, view.settings.node_of(PackerId(1))];
        let track = view.layout.direct_track(view.layout.shop, PackerId(1));
        Connection::new(ends, track).draw(scene, view.shot, |message| capsule(view, message));
        return;
    };
    let entrances = if view.layout.is_narrow() { 1 } else { broker.partitions.len() };
    for index in 0..entrances {
        let track = view.layout.order_track(index);
        add_line(
            view,
            scene,
            [SHOP, BROKER],
            &track,
            track.dotted_item(format!("entrance-{index}")),
        );
    }
    add_messages(view, scene, [SHOP, BROKER], &|index| view.layout.order_track(index.unwrap_or(0)));
    for packer in view.settings.packer_ids() {
        add_supply(view, scene, broker, packer);
    }
    for (index, partition) in broker.partitions.iter().enumerate() {
        let Some(owner) = partition.owner else { continue };
        let track = view.layout.chute(index, owner);
        let chute = chute(view, index, &track, packer_color(owner));
        add_line(view, scene, [BROKER, view.settings.node_of(owner)], &track, chute);
    }
}

/// Adds `line`, or a cut along its `track`.
fn add_line(view: &View<'_>, scene: &mut Scene, ends: [NodeId; 2], track: &Track, mut line: Item) {
    line.key = format!("{}-track-{}-{}", line.key, ends[0].0, ends[1].0);
    if view.shot.is_cut(ends[0], ends[1]) {
        scene.add_cut_link(&line.key, track);
    } else {
        scene.add(line);
    }
}

/// Adds the messages between `ends`, each on the track that `route` returns for its partition. A
/// rejected commit stops short of the broker, like a lost message.
fn add_messages(
    view: &View<'_>,
    scene: &mut Scene,
    ends: [NodeId; 2],
    route: &dyn Fn(Option<usize>) -> Track,
) {
    let mut unrouted = Scene::new(scene.room);
    Connection::new(ends, route(None)).draw(&mut unrouted, view.shot, |it| capsule(view, it));
    for mut capsule in unrouted.capsules {
        let track = route(partition_of(view, capsule.message.id));
        let sender = view.shot.trace.messages[capsule.message.id as usize].name.from;
        capsule.track = if sender == ends[0] { track } else { track.reversed() };
        if capsule.message.progress == DeliveryProgress::Arrived && rejection(view).is_some() {
            capsule.message.progress = DeliveryProgress::Lost;
        }
        scene.capsules.push(capsule);
    }
}

/// Returns the partition that a message is about. A reply has that of its request.
fn partition_of(view: &View<'_>, id: u32) -> Option<usize> {
    let trace = view.shot.trace;
    match view.shot.payloads[id as usize] {
        Message::Order(order) => {
            let is_keyed = view.settings.is_on(Line::ByKey);
            let key = if is_keyed { order.customer as usize } else { order.number as usize - 1 };
            Some(key % usize::from(view.settings.partitions))
        }
        Message::Record { position, .. } | Message::Commit { position, .. } => {
            Some(position.partition as usize)
        }
        Message::Stored(_) | Message::Result { .. } => {
            let message = &trace.messages[id as usize];
            let original = message.copy_of.map_or(message, |id| &trace.messages[id as usize]);
            let request =
                trace.record(original.send_event).message.filter(|request| *request < id)?;
            partition_of(view, request)
        }
        _ => None,
    }
}

/// Adds the messages between the broker and `packer`, and their track unless it is a chute.
fn add_supply(view: &View<'_>, scene: &mut Scene, broker: &Broker, packer: PackerId) {
    let layout = &view.layout;
    let node = view.settings.node_of(packer);
    let owned = broker.partitions.iter().position(|it| it.owner == Some(packer));
    let former = former_partition(view, broker, packer);
    let route = |partition: Option<usize>| match partition.or(owned).or(former) {
        Some(index) => layout.chute(index, packer),
        None => layout.direct_track(layout.broker, packer),
    };
    let track = route(former);
    if former.is_some() {
        let mut line = track.dotted_item(format!("former-{}", packer.0));
        line.shapes[0] = line.shapes[0].clone().stroke(Color::Bad, 2.0).dash(Dash::Dashed);
        let is_silent = !view.shot.world.is_up(node);
        let cross = is_silent.then(|| Sign::Cross.shape(track.at(0.75), Color::Bad, 1.3));
        add_line(view, scene, [BROKER, node], &track, line.shapes(cross));
    } else if owned.is_none() {
        add_line(
            view,
            scene,
            [BROKER, node],
            &track,
            track.dotted_item(format!("spare-{}", packer.0)),
        );
    }
    add_messages(view, scene, [BROKER, node], &route);
    if let Some((_, generation)) =
        rejection(view).filter(|it| it.0 == packer && !layout.is_narrow())
    {
        let lines = [&format!("generation {generation}:"), "rejected"];
        let bottom = Point::new(track.at(0.5).x, track.at(0.5).y.min(track.at(1.0).y));
        scene.add(caption("rejected", bottom, lines, Color::Bad));
    }
}

/// Returns a partition that `packer` has lost: the one that it still works on, or else its first
/// one if it is out of the group.
fn former_partition(view: &View<'_>, broker: &Broker, packer: PackerId) -> Option<usize> {
    let index = match view.shot.world.job(view.settings.node_of(packer)) {
        Some(job) => job.position.partition as usize,
        None if broker.members.contains(&packer) => return None,
        None => usize::from(packer.0 - 1),
    };
    (broker.partitions.get(index)?.owner != Some(packer)).then_some(index)
}

/// Returns the packer and the generation of a commit that the current event rejects.
fn rejection(view: &View<'_>) -> Option<(PackerId, u32)> {
    view.shot.find_current_note(|_, note| match *note {
        Note::Rejected { packer, generation, .. } => Some((packer, generation)),
        _ => None,
    })
}

/// Draws a ribbed chute. All chutes have equally many vertices, so one swings to its new owner.
fn chute(view: &View<'_>, partition: usize, track: &Track, color: Color) -> Item {
    let radius = if view.layout.is_narrow() { 5.5 } else { 8.0 };
    let wall = |rib: u32, side: f64| {
        let fraction = f64::from(rib) / f64::from(RIBS);
        let along = track.direction(fraction);
        track.at(fraction).offset(-along.y * side * radius, along.x * side * radius)
    };
    // One line draws all ribs, by following a wall from each to the next.
    let ribs: Vec<Point> =
        (0..=RIBS).flat_map(|it| [1.0, -1.0, 1.0].map(|side| wall(it, side))).collect();
    let mut item = track.dotted_item(format!("chute-{partition}"));
    let band = |color, width| item.shapes[0].clone().dash(Dash::Solid).stroke(color, width);
    item.shapes = vec![
        band(color, 2.0 * radius + 1.5),
        band(color.tint(), 2.0 * radius - 1.5),
        Shape::line(&ribs).stroke(color, 0.6),
    ];
    item
}

/// Adds the track from `packer` to the dock. It is an arrow if it has carried a repeated order.
fn add_dock_track(view: &View<'_>, scene: &mut Scene, packer: PackerId) {
    let ends = [view.settings.node_of(packer), view.settings.dock()];
    let track = view.layout.dock_track(packer);
    let first = scene.capsules.len();
    Connection::new(ends, track.clone()).draw(scene, view.shot, |it| capsule(view, it));
    let Some(repeat) = view.repeat.as_ref().filter(|it| it.packers.contains(&packer)) else {
        return;
    };
    let has_label = scene.capsules[first..].iter().any(|it| !it.content.label.is_empty());
    if has_label || view.layout.is_narrow() || view.shot.is_cut(ends[0], ends[1]) {
        return;
    }
    let (verb, color) = if repeat.packers[1] != packer {
        ("shipped", packer_color(packer))
    } else if repeat.is_skipped {
        ("sent", packer_color(packer))
    } else {
        ("shipped", Color::Bad)
    };
    let head = Shape::path(track.at(1.0), "M1 0l-12-7v14z").flat_fill(color);
    scene.add(track.solid_item(format!("delivery-{}", packer.0), color).shape(head));
    let lines = [verb, &repeat.order.to_string()];
    let key = format!("delivered-{}", packer.0);
    scene.add(caption(&key, track.at(0.5).offset(0.0, 9.0), lines, color));
}

/// Draws two lines of text, high enough above `point` to leave room for a message there.
fn caption(key: &str, point: Point, lines: [&str; 2], color: Color) -> Item {
    let line =
        |text, y| Shape::centered_label(point.offset(0.0, y), text, MIN_FONT_SIZE).fill(color);
    let shapes = [line(lines[0], -44.0), line(lines[1], -28.0)];
    let bounds = shapes.iter().filter_map(Shape::as_text).map(|text| text.bounds());
    Item::new(key, bounds.reduce(Rect::union).unwrap_or_default()).shapes(shapes)
}

fn capsule(view: &View<'_>, message: &Message) -> CapsuleContent {
    let shot = view.shot;
    let record = shot.trace.record(shot.event);
    let is_this = |id: &u32| shot.payloads[*id as usize] == *message;
    let mut content = message.describe().capsule(message);
    if let Some(order) = message.order() {
        content.short_label = order.to_string();
        if matches!(message, Message::Record { .. }) {
            // The full label would hide the chute.
            content.label = order.to_string();
        }
        content.leading_sign = order.is_poison.then_some(Sign::Alert);
        let color = if order.is_poison { Color::Bad } else { customer_color(order.customer) };
        return content.colored(color);
    }
    match *message {
        // The request that has just arrived needs the track for its label.
        Message::Stored(_) | Message::Ack { .. } | Message::Result { .. }
            if record.sent.iter().any(is_this) =>
        {
            CapsuleContent::default()
        }
        Message::Result { is_accepted: false, .. } => content.colored(Color::Bad),
        _ => content,
    }
}
