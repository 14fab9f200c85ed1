//! Draws the customer whom the latest news concerns, and what they say.

use super::{View, customer_color};
use crate::checks::guarantees::missing;
use crate::engine::message::{Customer, Order};
use crate::engine::note::Note;
use crate::engine::progress::can_talk;
use crate::engine::protocol::{BROKER, Cluster, SHOP};
use lesson::draw::things::{self, Mood, Outfit, Tail};
use lesson::draw::{Color, Item, Point, Rect};
use lesson::pluralize;

pub(crate) fn items(view: &View<'_>, feet: Point, slot: Rect) -> Vec<Item> {
    let (who, speech) = news(view);
    let mood = speech.as_ref().map_or(Mood::Plain, |(_, mood)| *mood);
    let appearance = (customer_color(who), Outfit::Casual);
    let mut items = vec![things::person(who.name(), feet, who.name(), appearance, mood)];
    if let Some((text, _)) = speech {
        let color = if mood == Mood::Sad { Color::Bad } else { Color::Answer };
        let tail = if feet.x < slot.x { Tail::Left } else { Tail::Right };
        items.push(things::bubble(&format!("speech: {text}"), slot, &text, color, tail));
    }
    items
}

/// Whether this is the last event, and no way leads from the shop through a packer to the dock.
fn ends_at_standstill(view: &View<'_>) -> bool {
    let View { settings, shot, .. } = view;
    let can_work = |packer| {
        let node = settings.node_of(packer);
        can_talk(shot.world, node, BROKER) && can_talk(shot.world, node, settings.dock())
    };
    let is_open = || can_talk(shot.world, SHOP, BROKER) && settings.packer_ids().any(can_work);
    settings.queue && shot.event == shot.trace.last() && !is_open()
}

/// Returns the customer to show, and their remark with its mood.
fn news(view: &View<'_>) -> (Customer, Option<(String, Mood)>) {
    let world = view.shot.world;
    let says = |order: Order, text: &str, mood| (order.customer, Some((text.to_string(), mood)));
    if let Some(order) = view.lost.last() {
        return says(*order, "Where is\nmy parcel?", Mood::Sad);
    }
    if let Some(order) = missing(world).next().filter(|_| ends_at_standstill(view)) {
        return says(order, "Why is my\norder stuck?", Mood::Sad);
    }
    let latest = view.shot.latest_note(|_, note| match *note {
        Note::Ordered(order) | Note::DeadLettered(order) => Some((order.customer, None)),
        Note::Failed(order, _) => Some(says(order, "Why is my\norder stuck?", Mood::Sad)),
        Note::Shipped(order) if world.history().shipped.iter().any(|it| it.follows(order)) => {
            Some(says(order, "My parcels came\nout of order.", Mood::Sad))
        }
        Note::Shipped(order) => Some(says(order, "My parcel is\non its way.", Mood::Glad)),
        Note::ShippedAgain(order) => {
            let count =
                |all: &[Order]| all.iter().filter(|it| it.customer == order.customer).count();
            let shipped = world.history().shipped.as_slice();
            if missing(world).any(|it| it.customer == order.customer) {
                return Some(says(order, "Why the same\nparcel again?", Mood::Sad));
            }
            let orders = pluralize(count(shipped) as u64, "order");
            let parcels = count(&world.dock().parcels);
            Some(says(order, &format!("{orders}.\nWhy {parcels} parcels?"), Mood::Sad))
        }
        _ => None,
    });
    let first = view.shot.payloads.iter().find_map(|message| message.order());
    latest.unwrap_or((first.map_or(Customer::Ana, |order| order.customer), None))
}
