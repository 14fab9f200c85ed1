//! Assembles the scene in four columns: the shop, the broker with its belts, the packers and the
//! dock. Also draws the poster, and writes the status line.

pub(crate) mod key_moments;
mod belt;
mod broker;
mod connections;
mod customer;
mod dock;
mod explanation;
mod icons;
mod inset;
mod layout;
mod packer;
mod repeat;
mod shop;
mod summary;

use crate::MessageQueue;
use crate::engine::algorithm::Line;
use crate::engine::message::{Customer, Order, PackerId};
use crate::engine::protocol::Cluster;
use crate::story::outcomes::lost;
use dock::Place;
use layout::Layout;
use lesson::draw::{Color, Item, Point, Rect, Room, Scene};
use lesson::{Shot, Stage};
use repeat::Repeat;

pub(crate) const STAGE: Stage<MessageQueue> =
    Stage { is_linked: MessageQueue::are_linked, ..Stage::DEFAULT };

/// Cue: work out the partition of the latest order, in place of the lag.
pub(crate) const KEY: &str = "key";

pub(crate) const CUSTOMER_COLORS: [Color; 3] = [Color::Id(3), Color::Id(1), Color::Id(4)];
pub(crate) const PACKER_COLORS: [Color; 3] = [Color::Id(0), Color::Request, Color::Id(2)];

/// The inputs for drawing one moment.
struct View<'s> {
    settings: &'s MessageQueue,
    shot: &'s Shot<'s, MessageQueue>,
    layout: Layout,
    /// The orders that can no longer ship.
    lost: Vec<Order>,
    repeat: Option<Repeat>,
}

impl<'s> View<'s> {
    fn new(settings: &'s MessageQueue, shot: &'s Shot<'s, MessageQueue>, room: Room) -> View<'s> {
        let layout = Layout::new(settings, shot.world.broker(), room);
        View { settings, shot, layout, lost: lost(shot), repeat: Repeat::find(settings, shot) }
    }
}

pub(crate) fn draw(settings: &MessageQueue, shot: &Shot<'_, MessageQueue>, room: Room) -> Scene {
    let view = View::new(settings, shot, room);
    let explanation = explanation::choose(&view);
    let mut scene = Scene::new(room);
    connections::add(&view, &mut scene);
    scene.add(shop::item(&view));
    scene.items.extend(shot.world.broker().map(|state| broker::item(&view, state)));
    for packer in settings.packer_ids() {
        scene.add(packer::item(&view, packer, view.layout.packer(packer)));
    }
    scene.items.extend([dock::item(&view), inset::item(&view, &explanation)]);
    if let Some((feet, bubble)) = view.layout.customer {
        scene.items.extend(customer::items(&view, feet, bubble));
    }
    scene.summary = summary::text(&view, &explanation);
    scene.verdict_line = settings.queue.then(|| verdict(settings));
    scene
}

pub(crate) fn poster(settings: &MessageQueue, shot: &Shot<'_, MessageQueue>) -> Vec<Item> {
    let view = View::new(settings, shot, Room::Wide);
    let bubble = Rect::new(62.0, 10.0, 98.0, 52.0);
    let mut items = customer::items(&view, Point::new(28.0, 74.0), bubble);
    let shelf = Rect::new(74.0, 68.0, 76.0, 60.0);
    items.extend(view.lost.last().map(|order| dock::place(*order, Place::Lost, shelf)));
    items.push(packer::item(&view, PackerId(1), Rect::new(172.0, 8.0, 134.0, 120.0)));
    items
}

fn customer_color(customer: Customer) -> Color {
    CUSTOMER_COLORS[customer as usize]
}

fn packer_color(packer: PackerId) -> Color {
    PACKER_COLORS[usize::from(packer.0 - 1)]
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
