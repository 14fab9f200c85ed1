//! Draws the broker: its generation, a belt for each partition, and the dead letters.

use super::{View, belt, icons};
use crate::engine::broker::Broker;
use crate::engine::protocol::BROKER;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Item, Room, Shape, Sign, things};
use lesson::pluralize;
use pieces::scene::{Icon, Tile};
use sim::Status;

const SKULL: Icon =
    Icon::Custom(20.0, |left, color| vec![icons::skull(left.offset(8.0, 0.0), color, 0.85)]);

pub(crate) fn item(view: &View<'_>, broker: &Broker) -> Item {
    let status = view.shot.status(BROKER);
    let belts = broker.partitions.iter().enumerate();
    things::server("broker", view.layout.broker, "Broker", Color::Ink, status)
        .node(BROKER)
        .shapes(title_details(view, broker, status))
        .children(belts.map(|(index, it)| belt::item(view, index, it)))
        .children(dead_letters(view, broker))
}

/// Returns the disk and the generation, as far as the title bar has room for them. Dead letters
/// without a tray are counted here instead.
fn title_details(view: &View<'_>, broker: &Broker, status: Status) -> Vec<Shape> {
    let frame = view.layout.broker;
    let generation = broker.generation;
    let dead = broker.dead_letters.len();
    let label =
        |x, text| Shape::text(frame.at(x, 21.0), text, MIN_FONT_SIZE).bold().fill(Color::MutedText);
    match view.layout.room {
        Room::Wide => vec![
            Sign::Disk.shape(frame.at(80.0, 16.0), Color::MutedText, 1.0),
            label(100.0, format!("generation {generation}")),
        ],
        _ if status != Status::Up => Vec::new(),
        Room::Presenting => vec![label(74.0, format!("generation {generation}"))],
        Room::Narrow if dead > 0 && view.layout.tray.is_none() => vec![
            icons::skull(frame.at(78.0, 16.0), Color::Bad, 0.85),
            label(89.0, format!("×{dead}")).fill(Color::Bad),
        ],
        Room::Narrow => vec![label(68.0, format!("gen. {generation}"))],
    }
}

fn dead_letters(view: &View<'_>, broker: &Broker) -> Option<Item> {
    let latest = broker.dead_letters.last()?;
    let count = pluralize(broker.dead_letters.len() as u64, "dead letter");
    let full = match broker.dead_letters.len() {
        1 => format!("Dead letter: {latest}"),
        _ => format!("{count}, latest {latest}"),
    };
    Some(Tile::new(SKULL, &[&full, &count], Color::Bad).item("dead", view.layout.tray?))
}
