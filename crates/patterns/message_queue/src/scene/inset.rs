//! Draws the inset, which works out the lag, or else the latest rebalance or rejected commit.

use super::{KEY, View};
use crate::draw::text::{MIN_SIZE, first_fitting};
use crate::draw::{Color, Item, Shape};
use crate::engine::broker::Broker;
use crate::engine::note::{Cause, Note};
use crate::engine::protocol::{BROKER, Cluster};
use crate::kit::words::listed;
use pieces::scene::panel;

/// A title, the full and the short wording of the line below it, and their color.
type Sum = (String, [String; 2], Color);

pub fn item(view: &View<'_>) -> Item {
    let (title, wordings, color) =
        view.shot.world.broker().map_or_else(|| missing(view), |it| sum(view, it));
    let border = if color == Color::Ink { Color::Edge } else { color };
    let frame = view.layout.inset;
    let (item, body) = panel("inset", frame, view.layout.room, &title, border);
    let line = first_fitting(&wordings, MIN_SIZE, body.width);
    let size = if view.layout.is_narrow() { 15.0 } else { 21.0 };
    let line = Shape::text(frame.at(12.0, frame.height * 0.82), line, size).bold().fill(color);
    item.shape(line.fit(body.width))
}

/// Returns a subtraction, with and without the names of its terms.
fn difference((a, first): (u32, &str), (b, second): (u32, &str)) -> [String; 2] {
    [format!("{a} {first} − {b} {second} = {}", a - b), format!("{a} − {b} = {}", a - b)]
}

fn missing(view: &View<'_>) -> Sum {
    let world = view.shot.world;
    let (ordered, shipped) = (world.shop().orders.len(), world.history().shipped.len());
    let (title, color) = match view.lost.len() {
        0 => ("Open orders".to_string(), Color::Ink),
        lost if lost == ordered - shipped => ("Missing".to_string(), Color::Bad),
        lost => (format!("Not shipped ({lost} lost)"), Color::Bad),
    };
    (title, difference((ordered as u32, "ordered"), (shipped as u32, "shipped")), color)
}

fn sum(view: &View<'_>, broker: &Broker) -> Sum {
    match view.shot.latest_note(|node, note| (node == BROKER).then_some(*note)) {
        Some(Note::Appended(order, partition)) if view.shot.has_cue(KEY) => {
            let (key, count) = (order.customer as u32, broker.partitions.len());
            let short = format!("{key} mod {count} = partition {partition}");
            (
                format!("{} is key {key}", order.customer.name()),
                [format!("key {short}"), short],
                Color::Request,
            )
        }
        Some(Note::Rebalanced { packer, cause, .. }) => {
            let title = match cause {
                Cause::Silent => format!("{packer} was silent for {}", view.settings.session),
                Cause::Joined => format!("{packer} has joined"),
            };
            (title, moves(broker), Color::Request)
        }
        Some(Note::Rejected { packer, generation, since }) => {
            let full = format!("generation {generation} < generation {since}: rejected");
            let short = format!("generation {generation} < {since}: rejected");
            (format!("{packer}’s commit"), [full, short], Color::Bad)
        }
        Some(Note::Committed { partition, from, to }) if to < from => {
            let wordings = [format!("offset {from} moves back to {to}"), format!("back to {to}")];
            (format!("Partition {partition}"), wordings, Color::Bad)
        }
        _ => {
            let (appended, committed) = (broker.appended(), broker.appended() - broker.lag());
            ("Lag".into(), difference((appended, "appended"), (committed, "committed")), Color::Ink)
        }
    }
}

/// Describes the moves of the latest rebalance. With up to 3 partitions, all have one new owner.
fn moves(broker: &Broker) -> [String; 2] {
    let all = broker.partitions.iter().enumerate();
    let moved: Vec<_> = all.filter(|(_, it)| it.since == broker.generation).collect();
    let numbers: Vec<String> = moved.iter().map(|(index, _)| index.to_string()).collect();
    let (noun, verb) =
        if moved.len() == 1 { ("Partition", "moves") } else { ("Partitions", "move") };
    match moved.first().map(|(_, it)| it.owner) {
        None => ["No partition moves"; 2].map(String::from),
        Some(None) => ["No packer is left"; 2].map(String::from),
        Some(Some(owner)) => [
            format!("{noun} {} {verb} to {owner}", listed(&numbers)),
            format!("{owner} takes over"),
        ],
    }
}
