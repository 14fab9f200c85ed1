//! Draws the cluster's observers: the event stream, the database and the operator. Chapters may
//! hide them. A card shows what the operator last learned, and warns of a "stale read". A speech
//! bubble appears if one request got two different answers.
//!
//! The stream carries the changes of the factory machine's status. The database and the operator
//! subscribe to it.

use super::factory_state::{Condition, OperatorUpdate};
use super::{GUIDED, SceneContext, factory};
use crate::engine::message::Item as Event;
use crate::engine::state::{Node, Server, Subscription};
use crate::text::names;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::things::{self, Mood, Outfit, Tail};
use lesson::draw::{Anchor, Color, Item, Point, Rect, Shape};
use sim::NodeId;

const HELMET: &str = "M-16-42c0-17 32-17 32 0h3v3h-38v-3z";
const CYLINDER: &str = "M-18-12c0-10 36-10 36 0v24c0 10-36 10-36 0zM-18-12c0 10 36 10 36 0";

/// Returns whether an observer is drawn. Outside the story's chapters, all observers are drawn.
/// Chapters hide them unless a fault hits one, but the chapter without replication shows one once
/// it has sent a request. Free play shows them once they have something to do.
pub(super) fn is_shown(ctx: &SceneContext<'_>, id: NodeId) -> bool {
    if ctx.is_live() {
        return is_in_use(ctx, id);
    }
    // A changed chapter may tell the operator's check.
    let is_told = ctx.shot.mentioned_nodes().any(|it| it == id)
        && ctx.factory.last_request[id.index()].is_some()
        && super::remarks::item(ctx).is_none();
    !ctx.shot.has_cue(GUIDED)
        || is_told
        || have_fault(ctx)
        || (!ctx.is_replicated() && ctx.factory.last_request[id.index()].is_some())
}

/// Whether an observer has stopped, or is cut off from the event stream or from every node.
pub(super) fn have_fault(ctx: &SceneContext<'_>) -> bool {
    let raft = ctx.raft;
    [raft.stream(), raft.database(), raft.operators()].into_iter().any(|id| {
        !ctx.shot.world.is_up(id)
            || (id != raft.stream() && ctx.shot.is_cut(id, raft.stream()))
            || (raft.nodes > 1 && raft.servers().all(|node| ctx.shot.is_cut(id, node)))
    })
}

fn is_in_use(ctx: &SceneContext<'_>, id: NodeId) -> bool {
    let (raft, world) = (ctx.raft, ctx.shot.world);
    let has_changed = |it: &Server| !it.machine.transitions.is_empty() || it.disk.reports > 0;
    // Leases and disagreeing nodes show only in the answers that the operator gets.
    let invites_reads = raft.uses_leases() || !ctx.is_replicated();
    !world.is_up(id)
        || ctx.factory.last_request[id.index()].is_some()
        || (id == raft.operators() && invites_reads)
        || (ctx.is_replicated() && ctx.servers().any(|(_, server)| has_changed(server)))
}

pub(super) fn items(ctx: &SceneContext<'_>) -> Vec<Item> {
    let raft = ctx.raft;
    let all = [
        (raft.stream(), stream(ctx)),
        (raft.database(), database(ctx)),
        (raft.operators(), operator(ctx)),
    ];
    let enter = |(id, item): (NodeId, Item)| {
        if is_shown(ctx, id) { item } else { Item::new(item.key, item.bounds).into_backdrop() }
            .node(id)
    };
    // A placeholder would take clicks in free play.
    let is_kept = |(id, _): &(NodeId, Item)| !ctx.is_live() || is_shown(ctx, *id);
    all.into_iter().filter(is_kept).map(enter).chain(speech(ctx)).collect()
}

fn event_color(event: Event) -> Color {
    match event {
        Event::Transition(transition) => Condition::from(transition.status).color(),
        Event::Unreadable(_) => Color::Bad,
    }
}

/// Returns the name under an observer, or a word such as "crashed" if it is not running.
fn caption(ctx: &SceneContext<'_>, id: NodeId, at: Point, name: &str) -> Shape {
    match things::outage_label(ctx.shot.status(id)) {
        Some((word, color, _)) => Shape::text(at, word, MIN_FONT_SIZE).bold().fill(color),
        None => Shape::text(at, name, MIN_FONT_SIZE).fill(Color::MutedText),
    }
    .anchor(Anchor::Middle)
}

/// Returns the box of an observer at `center`, and the baseline of its name.
fn frame(ctx: &SceneContext<'_>, center: Point, width: f64) -> (Rect, Point) {
    let (above, below) = if ctx.layout.is_narrow() { (13.0, 25.0) } else { (20.0, 37.0) };
    let frame = Rect::new(center.x - width / 2.0, center.y - above, width, above + below + 4.0);
    (frame, center.offset(0.0, below))
}

fn stream(ctx: &SceneContext<'_>) -> Item {
    let (id, center) = (ctx.raft.stream(), ctx.layout.observers[0]);
    let (name, width, height) =
        if ctx.layout.is_narrow() { ("Stream", 74.0, 22.0) } else { ("Event stream", 86.0, 34.0) };
    let ((frame, baseline), belt) =
        (frame(ctx, center, width), Rect::around(center, width, height));
    let rails = format!("M0 0h{0}M0 {1}h{0}", width as u32, height as u32);
    let last = match ctx.shot.world.node(id) {
        Node::Stream(stream) => stream.items.last().map(|event| (stream.items.len(), *event)),
        _ => None,
    };
    let record = last.map(|(number, event)| {
        let (tile, color) = (belt.grown(-height / 10.0), event_color(event));
        Item::new(format!("event-{number}"), belt).shapes([
            Shape::rect(tile, 5.0).tinted(color).stroke(color, 1.0),
            Shape::centered_label(center, names::event(event), MIN_FONT_SIZE).fill(color),
        ])
    });
    let shapes =
        [Shape::rect(belt, 0.0).flat_fill(Color::METAL), Shape::path(belt.at(0.0, 0.0), rails)];
    let item = Item::new("stream", frame).shapes(shapes);
    item.shape(caption(ctx, id, baseline, name)).children(record)
}

fn database(ctx: &SceneContext<'_>) -> Item {
    let (id, center) = (ctx.raft.database(), ctx.layout.observers[1]);
    let (frame, baseline) = frame(ctx, center, 64.0);
    let scale = if ctx.layout.is_narrow() { 0.6 } else { 1.0 };
    let drum = Shape::path(center, CYLINDER).scaled(scale).fill(Color::METAL);
    let stored = match ctx.shot.world.node(id).subscriber().and_then(|it| it.last) {
        Some(Event::Transition(transition)) => Some(Condition::from(transition.status)),
        Some(Event::Unreadable(_)) | None => None,
    };
    let sign = stored.map(|condition| {
        let shapes =
            factory::condition_icon(condition, center.offset(0.0, 7.0 * scale), 0.85 * scale);
        Item::new(condition.word(), frame).shapes(shapes).into_backdrop()
    });
    Item::new("database", frame)
        .shapes([drum, caption(ctx, id, baseline, "Database")])
        .children(sign)
}

/// Returns the heading, text and color of the card beside the operator. The card shows what the
/// operator last learned.
fn operator_card(ctx: &SceneContext<'_>) -> Option<(&'static str, String, Color)> {
    let (id, node) = (ctx.raft.operators(), ctx.shot.world.node(ctx.raft.operators()));
    if let Some((word, color, _)) = things::outage_label(ctx.shot.status(id)) {
        return Some(("", word.to_string(), color));
    }
    if let Some(open) = node.client()?.open {
        return Some(("waits for", names::request(open.ask), Color::Warn));
    }
    let is_subscribed = node.subscriber()?.wants == Subscription::Events;
    Some(match ctx.factory.update? {
        OperatorUpdate::Event(_) if !is_subscribed => {
            ("gets", "no events".to_string(), Color::MutedText)
        }
        OperatorUpdate::Event(event) => ("was told", names::event(event), event_color(event)),
        OperatorUpdate::Reply(status) => {
            ("was told", status.to_string(), Condition::from(status).color())
        }
        OperatorUpdate::Stale(status) => ("stale read", status.to_string(), Color::Bad),
        OperatorUpdate::Contradiction(..) => ("was given", "2 answers".to_string(), Color::Bad),
    })
}

fn operator(ctx: &SceneContext<'_>) -> Item {
    let (center, content) = (ctx.layout.observers[2], operator_card(ctx));
    let is_wrong = content.as_ref().is_some_and(|(.., color)| *color == Color::Bad);
    if ctx.layout.is_narrow() {
        let (frame, baseline) = frame(ctx, center, 74.0);
        let (label, color) =
            content.map_or(("Operator".to_string(), Color::MutedText), |it| (it.1, it.2));
        let mouth =
            if is_wrong { "M-5-1v.5M5-1v.5M-4 8q4-4 8 0" } else { "M-5-1v.5M5-1v.5M-3 7h6" };
        return Item::new("operator", frame).shapes([
            Shape::circle(center, 11.0).fill(Color::SKIN),
            Shape::path(center.offset(0.0, 28.0), HELMET).scaled(0.78).fill(Color::GOLD),
            Shape::path(center.offset(0.0, 1.0), mouth)
                .scaled(0.8)
                .stroke(Color::FACE_FEATURES, 1.5),
            Shape::text(baseline, label, MIN_FONT_SIZE).anchor(Anchor::Middle).fill(color),
        ]);
    }
    let (feet, mood) = (center.offset(0.0, 20.0), if is_wrong { Mood::Sad } else { Mood::Plain });
    let person = things::person("operator", feet, "Operator", (Color::Id(2), Outfit::Casual), mood);
    let mut item = person.shape(Shape::path(feet, HELMET).fill(Color::GOLD));
    if let Some((heading, label, color)) = content {
        let width =
            text::width(&label, MIN_FONT_SIZE).max(text::width(heading, MIN_FONT_SIZE)) + 12.0;
        let card = Rect::new(center.x + 31.0, center.y - 16.0, width, 38.0);
        let heading = Shape::text(card.at(width / 2.0, 15.0), heading, MIN_FONT_SIZE);
        item.bounds = item.bounds.union(card);
        item = item.child(Item::new(format!("knows-{label}"), card).shapes([
            Shape::rect(card, 8.0).tinted(color).stroke(color, 1.0),
            heading.anchor(Anchor::Middle).fill(color),
            Shape::centered_label(card.at(width / 2.0, 26.5), label, MIN_FONT_SIZE).fill(color),
        ]));
    }
    item
}

/// Returns the operator's speech bubble after one request got two different answers. Returns `None`
/// if there is no room for it below the table of the nodes' logs.
fn speech(ctx: &SceneContext<'_>) -> Option<Item> {
    let OperatorUpdate::Contradiction(first, second) = ctx.factory.update? else { return None };
    let (table, head) = (ctx.layout.grid.frame, ctx.layout.observers[2].offset(0.0, -50.0));
    let slot = Rect::new(table.x, head.y - 52.0, 216.0, 52.0);
    if ctx.layout.is_narrow() || slot.y < table.bottom() + 4.0 {
        return None;
    }
    let label = format!("Is the machine {first},\nor is it {second}?");
    let mut bubble = things::bubble("speech", slot, &label, Color::Bad, Tail::Down);
    // The operator stands under the left end of the bubble.
    let tail = Shape::path(Point::new(head.x, slot.bottom() - 1.0), "M-6 0l6 11 6-11");
    bubble.shapes[1] = tail.tinted(Color::Bad);
    Some(bubble)
}
