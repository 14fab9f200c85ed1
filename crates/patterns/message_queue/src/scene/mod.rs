//! Assembles the scene in four columns: the shop, the broker, the packers and the dock. Also draws
//! their connections, and writes the status line and the description for screen readers.

mod broker;
mod inset;
mod layout;
mod lists;
mod people;

use crate::MessageQueue;
use crate::draw::{CapsuleContent, Color, Item, Point, Rect, Room, Scene, Sign, Track, things};
use crate::engine::algorithm::Line;
use crate::engine::message::{Customer, Message, Order, PackerId};
use crate::engine::note::Note;
use crate::engine::protocol::{BROKER, Cluster, SHOP};
use crate::lesson::{Shot, pluralize};
use crate::story::outcomes::lost;
use layout::Layout;
use pieces::scene::{Connection, Icon, Tile};

/// Cue: work out the partition of the latest order, in place of the lag.
pub const KEY: &str = "key";

pub const CUSTOMER_COLORS: [Color; 3] = [Color::Id(3), Color::Id(1), Color::Id(4)];
pub const PACKER_COLORS: [Color; 3] = [Color::Id(0), Color::Request, Color::Id(2)];

/// The inputs for drawing one moment.
struct View<'s> {
    settings: &'s MessageQueue,
    shot: &'s Shot<'s, MessageQueue>,
    layout: Layout,
    /// The orders that can no longer ship.
    lost: Vec<Order>,
}

impl<'s> View<'s> {
    fn new(settings: &'s MessageQueue, shot: &'s Shot<'s, MessageQueue>, room: Room) -> View<'s> {
        View { settings, shot, layout: Layout::new(settings, room), lost: lost(shot) }
    }
}

pub fn draw(settings: &MessageQueue, shot: &Shot<'_, MessageQueue>, room: Room) -> Scene {
    let view = View::new(settings, shot, room);
    let mut scene = Scene::new(room);
    add_connections(&view, &mut scene);
    scene.add(lists::shop(&view));
    if let Some(state) = shot.world.broker() {
        scene.items.extend(broker::ownership_lines(&view, state));
        scene.add(broker::item(&view, state));
    }
    for packer in settings.packer_ids() {
        scene.add(people::packer(&view, packer, view.layout.packer(packer)));
    }
    scene.items.extend([lists::dock(&view), inset::item(&view)]);
    scene.items.extend(people::customer(&view, view.layout.feet, view.layout.bubble));
    scene.summary = summary(&view);
    scene.verdict = settings.queue.then(|| verdict(settings));
    scene
}

pub fn poster(settings: &MessageQueue, shot: &Shot<'_, MessageQueue>) -> Vec<Item> {
    let view = View::new(settings, shot, Room::Wide);
    let bubble = Rect::new(62.0, 10.0, 92.0, 52.0);
    let mut items = people::customer(&view, Some(Point::new(28.0, 74.0)), bubble);
    let lost = Tile::new(Icon::Sign(Sign::Cross), &["Order"], Color::Bad).dashed();
    items.push(lost.item("order", Rect::new(70.0, 84.0, 84.0, 28.0)));
    items.push(people::packer(&view, PackerId(1), Rect::new(162.0, 18.0, 146.0, 100.0)));
    items
}

fn customer_color(customer: Customer) -> Color {
    CUSTOMER_COLORS[customer as usize]
}

fn packer_color(packer: PackerId) -> Color {
    PACKER_COLORS[usize::from(packer.0 - 1)]
}

/// Draws an order. A number that is too long for its frame stands without the name.
fn order_tile(order: Order, color: Color) -> Tile {
    Tile::text(&[&order.to_string(), &format!("#{}", order.nth)], color)
}

fn add_connections(view: &View<'_>, scene: &mut Scene) {
    let (settings, layout) = (view.settings, &view.layout);
    let mut connect = |ends, track| {
        Connection::new(ends, track).draw(scene, view.shot, |message| capsule(view, message));
    };
    if settings.queue {
        connect([SHOP, BROKER], layout.order_track());
    }
    for packer in settings.packer_ids() {
        let node = settings.node_of(packer);
        connect([if settings.queue { BROKER } else { SHOP }, node], layout.supply_track(packer));
        connect([node, settings.dock()], layout.dock_track(packer));
    }
    let rejected = view.shot.note_now(|_, note| match note {
        Note::Rejected { packer, .. } => Some(layout.supply_track(*packer)),
        _ => None,
    });
    scene.items.extend(rejected.filter(|_| !layout.is_narrow()).as_ref().map(rejection));
}

fn rejection(track: &Track) -> Item {
    let center = track.at(0.0).offset(54.0, -34.0);
    things::chip("rejected", center, "rejected", Color::Bad, Some(Sign::Cross))
}

fn capsule(view: &View<'_>, message: &Message) -> CapsuleContent {
    let shot = view.shot;
    let mut sent_now = shot.trace.record(shot.event).sent.iter();
    let is_new = sent_now.any(|id| shot.payloads[*id as usize] == *message);
    let mut content = message.describe().capsule(message);
    if let Some(order) = message.order() {
        content.short = order.to_string();
    }
    match *message {
        // The request that has just arrived needs the track for its label.
        Message::Stored(_) | Message::Ack { .. } | Message::Result { .. } if is_new => {
            CapsuleContent::default()
        }
        Message::Result { is_accepted: false, .. } => content.colored(Color::Bad),
        _ => content,
    }
}

/// Returns the status line, which says what the settings mean for an order.
fn verdict(settings: &MessageQueue) -> (String, Color) {
    let (text, color) = if settings.commits_before() {
        ("At most once: an order can be lost", Color::Bad)
    } else if !settings.is_on(Line::Dedup) {
        ("At least once: an order can ship twice", Color::Bad)
    } else if !settings.is_on(Line::Rebalance) || !settings.is_on(Line::DeadLetter) {
        ("A partition can be blocked forever", Color::Bad)
    } else if !settings.is_on(Line::ByKey) && settings.partitions > 1 {
        ("A customer's orders can overtake", Color::Bad)
    } else if !settings.is_on(Line::Fence) {
        ("An offset can move back", Color::Bad)
    } else {
        ("No loss, and the dock skips repeats", Color::Answer)
    };
    (text.to_string(), color)
}

fn summary(view: &View<'_>) -> String {
    let world = view.shot.world;
    let mut summary = format!(
        "The shop has taken {}, and the dock has shipped {}.",
        pluralize(world.shop().orders.len() as u64, "order"),
        pluralize(world.dock().parcels.len() as u64, "parcel"),
    );
    for (index, it) in world.broker().iter().flat_map(|it| it.partitions.iter().enumerate()) {
        let owner = it.owner.map_or("no packer".to_string(), |owner| owner.to_string());
        let records = pluralize(it.log.len() as u64, "record");
        summary += &format!(
            " Partition {index} has {records} and offset {}, and belongs to {owner}.",
            it.offset
        );
    }
    if !view.lost.is_empty() {
        summary += &format!(" Lost: {}.", pluralize(view.lost.len() as u64, "order"));
    }
    summary
}
