//! Draws each packer with its order and its state, and the customer whom the latest news concerns.

use super::{View, customer_color, order_tile, packer_color};
use crate::draw::text::MIN_SIZE;
use crate::draw::things::{self, Mood, Outfit, Tail};
use crate::draw::{Color, Item, Point, Rect, Shape, Sign};
use crate::engine::message::{Customer, Order, PackerId};
use crate::engine::note::Note;
use crate::engine::packer::{Job, Stage, TRIES};
use crate::engine::protocol::Cluster;
use crate::lesson::pluralize;
use pieces::scene::{Icon, Tile, casing};

const HELMET: &str = "M-16-42c0-17 32-17 32 0h3v3h-38v-3z";

pub fn packer(view: &View<'_>, packer: PackerId, frame: Rect) -> Item {
    let (node, color) = (view.settings.node_of(packer), packer_color(packer));
    let (job, (words, tone, icon)) = (view.shot.world.job(node), state(view, packer));
    let outline = casing(Shape::rect(frame, 12.0).stroke(color, 1.5), view.shot.status(node));
    let mut item = Item::new(format!("packer-{}", packer.0), frame).node(node).shape(outline);

    // The name, the order and the state each take a third of the height.
    let (third, left) = (frame.height / 3.0, if view.layout.is_narrow() { 0.0 } else { 52.0 });
    let line = |index: f64| frame.at((left + frame.width) / 2.0, third * (index + 0.5));
    let height = (third - 0.5).min(24.0);
    if !view.layout.is_narrow() {
        let feet = frame.at(30.0, 2.0 * third + 1.0);
        let mood = if tone == Color::Bad { Mood::Sad } else { Mood::Plain };
        let figure = things::person("", feet, "", (color, Outfit::Casual), mood).shapes;
        item = item.shapes(figure.into_iter().filter(|shape| shape.as_text().is_none()));
        item = item.shape(Shape::path(feet, HELMET).fill(Color::GOLD));
    }
    let held = |job: Job| {
        let tile = order_tile(job.order, customer_color(job.order.customer)).dashed();
        tile.item("order", Rect::around(line(1.0).offset(0.0, -1.0), 64.0, height))
    };
    let slot = Point::new(frame.center().x, line(2.0).y - 1.0);
    let slot = Rect::around(slot, frame.width - 8.0, height);
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let icon = if view.layout.is_narrow() { Icon::Blank } else { icon };
    item.shape(
        Shape::label(line(0.0).offset(0.0, 1.0), packer.to_string(), MIN_SIZE + 1.0).fill(color),
    )
    .children(job.map(held))
    .child(Tile::new(icon, &words, tone).item("state", slot))
}

/// Returns the wordings, the color and the icon of a packer's state.
fn state(view: &View<'_>, packer: PackerId) -> (Vec<String>, Color, Icon) {
    let (node, broker) = (view.settings.node_of(packer), view.shot.world.broker());
    let plain = |word: &str, color, icon| (vec![word.to_string()], color, icon);
    if let Some((word, color, sign)) = things::outage(view.shot.status(node)) {
        return plain(word, color, Icon::Sign(sign));
    }
    let Some(job) = view.shot.world.job(node) else {
        return match broker {
            None => plain("waiting", Color::Soft, Icon::Blank),
            Some(it) if it.load(packer) > 0 => plain("polling", Color::Soft, Icon::Blank),
            Some(_) => plain("no partition", Color::Warn, Icon::Sign(Sign::Alert)),
        };
    };
    let generation = job.position.generation;
    let is_replaced =
        broker.is_some_and(|it| generation < it.partitions[job.position.partition as usize].since);
    if is_replaced {
        let wordings = vec![format!("generation {generation}"), "replaced".to_string()];
        return (wordings, Color::Bad, Icon::Sign(Sign::Alert));
    }
    if job.failures > 0 {
        let times = pluralize(job.failures, "time");
        let color = if job.failures < TRIES { Color::Warn } else { Color::Bad };
        let wordings = vec![format!("failed {times}"), format!("failed {}×", job.failures)];
        return (wordings, color, Icon::Sign(Sign::Cross));
    }
    match job.stage {
        Stage::Packing => plain("packing", Color::Request, Icon::Sign(Sign::Wait)),
        Stage::Shipping => plain("shipping", Color::Request, Icon::Blank),
        Stage::Committing => plain("committing", Color::Request, Icon::Blank),
    }
}

/// Draws the customer and what they say. Without a place for the figure, the bubble names them.
pub fn customer(view: &View<'_>, feet: Option<Point>, slot: Rect) -> Vec<Item> {
    let (who, speech) = news(view);
    let mood = speech.as_ref().map_or(Mood::Plain, |(_, mood)| *mood);
    let appearance = (customer_color(who), Outfit::Casual);
    let figure = feet.map(|feet| things::person(who.name(), feet, who.name(), appearance, mood));
    let bubble = speech.map(|([full, short], mood)| {
        let text = if feet.is_some() { full } else { format!("{}: {short}", who.name()) };
        let color = if mood == Mood::Sad { Color::Bad } else { Color::Answer };
        let tail = if feet.is_some_and(|feet| feet.x < slot.x) { Tail::Left } else { Tail::Right };
        things::bubble(&format!("speech: {text}"), slot, &text, color, tail)
    });
    figure.into_iter().chain(bubble).collect()
}

/// Returns the customer to show, and their full and short remark with its mood.
fn news(view: &View<'_>) -> (Customer, Option<([String; 2], Mood)>) {
    let world = view.shot.world;
    let says = |order: Order, wordings: [&str; 2], mood| {
        (order.customer, Some((wordings.map(String::from), mood)))
    };
    if let Some(order) = view.lost.last() {
        return says(*order, ["Where is\nmy parcel?", "Where’s\nmy parcel?"], Mood::Sad);
    }
    let latest = view.shot.latest_note(|_, note| match *note {
        Note::Ordered(order) | Note::Failed(order, _) | Note::DeadLettered(order) => {
            Some((order.customer, None))
        }
        Note::Shipped(order) if world.history().shipped.iter().any(|it| it.follows(order)) => {
            Some(says(order, ["My parcels came\nout of order.", "Wrong\nsequence!"], Mood::Sad))
        }
        Note::Shipped(order) => {
            Some(says(order, ["My parcel is\non its way.", "It’s on\nits way."], Mood::Glad))
        }
        Note::ShippedAgain(order) => {
            let count =
                |all: &[Order]| all.iter().filter(|it| it.customer == order.customer).count();
            let shipped = world.history().shipped.as_slice();
            let orders = pluralize(count(shipped) as u64, "order");
            let parcels = count(&world.dock().parcels);
            let wordings =
                [format!("{orders}.\nWhy {parcels} parcels?"), format!("Why\n{parcels} parcels?")];
            Some((order.customer, Some((wordings, Mood::Sad))))
        }
        _ => None,
    });
    let first = view.shot.payloads.iter().find_map(|message| message.order());
    latest.unwrap_or((first.map_or(Customer::Ana, |order| order.customer), None))
}
