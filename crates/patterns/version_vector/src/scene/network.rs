//! Draws the connections between nodes and the messages on them. A partition is a jagged crack with
//! a label, and a message stops where its connection is cut. With many nodes, idle connections are
//! hidden.

use super::layout::Arrangement;
use super::messages::capsule_content;
use super::{SceneContext, cue};
use crate::engine::message::Message;
use lesson::draw::{Color, DeliveryProgress, Item, Point, Room, Scene, Shape, Sign, Track, things};
use sim::NodeId;

/// With more nodes than this, only the tracks that carry a message or are cut are drawn.
const SPARSE_MAX: u16 = 4;

pub(super) fn add(ctx: &SceneContext<'_>, scene: &mut Scene) {
    let (shot, flights) = (ctx.shot, ctx.shot.visible_messages());
    let nodes = ctx.lesson.warehouses + ctx.lesson.clerks;
    if ctx.layout.arrangement == Arrangement::Triangle {
        scene.items.extend(partition(ctx));
    }
    for from in ctx.lesson.ids() {
        for to in (from.0 + 1..nodes).map(NodeId) {
            let (key, track) = (format!("track-{}-{}", from.0, to.0), ctx.layout.track(from, to));
            let mut ends = flights.iter().map(|(_, sent)| (sent.from, sent.to));
            if shot.is_cut(from, to) {
                scene.add_cut_link(&key, &track);
            } else if nodes <= SPARSE_MAX || ends.any(|it| it == (from, to) || it == (to, from)) {
                scene.add(track.dotted_item(key));
            }
        }
    }

    for (flight, sent) in &flights {
        if flight.is_reply && sent.send_event == shot.event && shot.has_cue(cue::NO_REPLY) {
            continue;
        }
        if matches!(sent.message, Message::Have { .. }) && shot.has_cue(cue::NO_ACKS) {
            continue;
        }
        let mut track = ctx.layout.track(sent.from, sent.to);
        if !shot.world.is_link_intact(sent.from, sent.to)
            && flight.progress != DeliveryProgress::Arrived
        {
            track = up_to_cut(&track, ctx.layout.room);
        }
        let mut content = capsule_content(ctx, sent.from, sent.message);
        // With its vector, a message that a partition has stopped would lie across the crack.
        if flight.progress == DeliveryProgress::Lost && scene.item("crack").is_some() {
            content.trailing_cells.clear();
        }
        scene.send(*flight, track, content);
        if flight.progress == DeliveryProgress::Arrived
            && shot.has_cue(cue::ABSORBED)
            && let Some(capsule) = scene.capsules.last_mut()
        {
            capsule.opacity = 0.0;
        }
    }
}

/// Returns the first half of `track`, up to the point where a partition cuts it. If that half is
/// too short for a message capsule, more of the track is included.
fn up_to_cut(track: &Track, room: Room) -> Track {
    const STEPS: u32 = 12;
    let shortest = if room == Room::Narrow { 66.0 } else { 96.0 };
    let share = (shortest / track.length()).clamp(0.5, 1.0);
    let points = (1..=STEPS).map(|step| track.at(share * f64::from(step) / f64::from(STEPS)));
    points.fold(Track::from(track.at(0.0)), Track::line_to)
}

/// If any connection between warehouses is cut, returns a "partition" label. If Warehouse A or B is
/// cut off from all others, also returns a jagged line that separates it from them.
fn partition(ctx: &SceneContext<'_>) -> Vec<Item> {
    let (layout, ids) = (&ctx.layout, || ctx.lesson.ids());
    if !ids().any(|a| ctx.lesson.others(a).any(|b| ctx.shot.is_cut(a, b))) {
        return Vec::new();
    }
    let (label, y) =
        if layout.is_large() { ("network partition", 38.0) } else { ("partition", 14.0) };
    let top = layout.stage.at(layout.stage.width / 2.0, y);
    let mut items = vec![things::chip("partition", top, label, Color::Bad, Some(Sign::Bolt))];
    let is_alone = |id: &NodeId| ctx.lesson.others(*id).all(|other| ctx.shot.is_cut(*id, other));
    let Some(alone) = ids().take(2).find(is_alone) else { return items };
    let mut corners = vec![top.offset(0.0, 13.0), layout.track(NodeId(0), NodeId(1)).at(0.5)];
    let mut x = top.x;
    if ctx.lesson.warehouses > 2 {
        let (lower, crossing) = (layout.frame(NodeId(2)), layout.track(alone, NodeId(2)).at(0.5));
        x = if alone.0 == 0 { lower.x - 8.0 } else { lower.right() + 8.0 };
        if layout.is_large() {
            corners.extend([crossing, Point::new(x, lower.y + 10.0)]);
        } else {
            corners.push(Point::new(x, lower.y + 4.0));
            corners.push(crossing);
            x = crossing.x;
        }
    }
    // In the layout for presentations, leave space for the speech bubble beside Warehouse C.
    let clearance = if layout.room == Room::Presenting { 96.0 } else { 0.0 };
    corners.push(Point::new(x, layout.stage.bottom() - clearance));
    let crack = Shape::line(&zigzag(&corners)).stroke(Color::Bad, 2.5);
    items.push(Item::new("crack", layout.stage).shape(crack).into_backdrop());
    items
}

/// Returns a jagged line through `corners`.
fn zigzag(corners: &[Point]) -> Vec<Point> {
    let mut points = vec![corners[0]];
    for pair in corners.windows(2) {
        let length = pair[0].distance(pair[1]).max(1.0);
        let (dx, dy) = ((pair[1].x - pair[0].x) / length, (pair[1].y - pair[0].y) / length);
        let steps = (length / 18.0) as u32;
        points.extend((1..steps).map(|step| {
            let aside = if step % 2 == 0 { 5.0 } else { -5.0 };
            let along = pair[0].toward(pair[1], f64::from(step) / f64::from(steps));
            along.offset(-dy * aside, dx * aside)
        }));
        points.push(pair[1]);
    }
    points
}
