//! Draws the failover manager and the replicas. A replica has a title, such as "Leader A, epoch 2",
//! and up to two log entries, which are marked if lost, unconfirmed or missing ("not yet" or
//! "cut off"). The text of the manager's progress is in `text/cards.rs`.

use super::icons::{self, BUILDING_HEIGHT};
use super::{Obstacle, ROLES, View, explanation, users};
use crate::engine::address::Address;
use crate::engine::cast::letter;
use crate::engine::manager::Manager;
use crate::engine::position::Position;
use crate::engine::replica::Replica;
use crate::text::cards::manager_status;
use lesson::draw::text::{self, MIN_FONT_SIZE};
use lesson::draw::things::{self, TITLE_HEIGHT};
use lesson::draw::{Anchor, Color, Dash, Item, Rect, Shape, Sign};
use sim::{NodeId, Status};

/// The font size of a server's title.
const TITLE_SIZE: f64 = 15.0;
/// Minimum height of a log entry's box for drawing its building icon above the label. In a lower
/// box, they are side by side.
const TALL_SLOT: f64 = 44.0;

pub(super) fn replica(view: &View<'_>, id: NodeId, replica: &Replica) -> Item {
    let (frame, status) = (view.layout.replica(id), view.shot.status(id));
    let title = title(view, id, replica);
    let crown = (replica.is_leader && status == Status::Up).then(|| {
        let center = if view.layout.is_narrow() {
            frame.at(18.0, -6.0)
        } else {
            frame.at(27.0 + text::width(&title, TITLE_SIZE), TITLE_HEIGHT / 2.0)
        };
        Item::new("crown", Rect::around(center, 22.0, 16.0))
            .shape(icons::crown(center))
            .into_backdrop()
    });
    let mut server =
        things::server(&format!("node-{}", letter(id)), frame, &title, Color::Ink, status);
    if crown.is_some() {
        // Keep the status light but drop the vents beside it, which the crown would overlap.
        for light in server.children.iter_mut().filter(|child| child.key == "running") {
            light.shapes.truncate(1);
        }
    }
    server.children(crown).children(log(view, id, replica)).node(id)
}

fn title(view: &View<'_>, id: NodeId, replica: &Replica) -> String {
    let (letter, status) = (letter(id), view.shot.status(id));
    let role = match (status, replica.is_leader) {
        (Status::Up, true) => "Leader",
        (Status::Up, false) => "Follower",
        (Status::Paused | Status::Down, _) => "Node",
    };
    let name = match things::outage_label(status) {
        // A narrow title bar has no room for the word "crashed" beside the status sign, so the word
        // goes into the server's name.
        Some((word, ..)) if view.layout.is_narrow() => format!("{letter} {word}"),
        _ => format!("{role} {letter}"),
    };
    // Show the epoch only after a failover. Omit it while the node is crashed or paused, because
    // the status needs the space.
    let has_epochs = status == Status::Up && replica.epoch.max(view.leader().1.epoch) > 1;
    let full = if has_epochs { format!("{name}, epoch {}", replica.epoch) } else { name.clone() };
    let max_width = view.layout.replica(id).width - 40.0;
    text::first_fitting(&[full, name, letter.to_string()], MIN_FONT_SIZE, max_width).to_string()
}

/// Returns the last entries of the log, and a placeholder if the replica lacks the next one.
fn log(view: &View<'_>, id: NodeId, replica: &Replica) -> Vec<Item> {
    let slots = slots(view.layout.replica(id));
    let has_gap = slots.len() > 1 && view.is_behind(replica);
    let first = replica.log.len().saturating_sub(slots.len() - usize::from(has_gap));
    let entries = (first..replica.log.len()).zip(&slots);
    let mut items: Vec<Item> = entries.map(|(at, slot)| entry(view, replica, at, *slot)).collect();
    if has_gap {
        items.push(placeholder(replica, view.obstacle(id), slots[items.len()]));
    }
    let note = explanation::note(view, id, replica).zip(slots.get(items.len()));
    items
        .extend(note.and_then(|((text, color), slot)| explanation::note_item(*slot, &text, color)));
    items
}

/// Divides a server's body into two slots, or into one if it is very narrow.
fn slots(frame: Rect) -> Vec<Rect> {
    let body = frame.sub_rect(0.0, TITLE_HEIGHT, frame.width, frame.height - TITLE_HEIGHT);
    let margin = (body.height / 9.0).min(body.width / 24.0);
    let count = if body.width > 100.0 { 2 } else { 1 };
    let width = (body.width - margin) / f64::from(count) - margin;
    let slot = |at| {
        body.sub_rect(
            margin + f64::from(at) * (width + margin),
            margin,
            width,
            body.height - 2.0 * margin,
        )
    };
    (0..count).map(slot).collect()
}

fn entry(view: &View<'_>, replica: &Replica, index: usize, slot: Rect) -> Item {
    let (address, length) = (&replica.log[index], index as u32 + 1);
    let position = Position { length, ..replica.end };
    let is_kept = view.shot.world.history().includes(view.leader().1.end, position);
    let is_lost = !is_kept && view.shows_losses();
    let is_tentative = is_lost || length > replica.visible.length;
    let border = if is_lost { Color::Bad } else { icons::color(address) };
    let dash = if is_tentative { Dash::Dashed } else { Dash::Solid };
    let coin_at = if slot.height < TALL_SLOT { slot.height / 2.0 } else { 13.0 };
    let coin = view.shows_positions().then(|| icons::coin(slot.at(2.0, coin_at), length));
    let cross = Sign::Cross.shape(slot.at(slot.width - 9.0, 9.0), Color::Bad, 0.8);
    let key = format!("entry-{length}-{}", icons::label(address, 40.0));
    let mut card = card(&key, slot, address, border, dash);
    if length < replica.visible.length && !is_lost {
        // Fade an address that a later one has replaced, or the node would seem to have two.
        users::dim(&mut card);
    }
    card.shapes(coin.into_iter().flatten()).shapes(is_lost.then_some(cross))
}

/// Returns a card with the building and name of an address. Its top left corner is left free for
/// the entry's log position.
fn card(key: &str, slot: Rect, address: &Address, border: Color, dash: Dash) -> Item {
    let (ground, scale, name) = if slot.height < TALL_SLOT {
        let name = icons::label(address, slot.width - 52.0);
        let name = Shape::centered_label(slot.at(49.0, slot.height / 2.0), name, MIN_FONT_SIZE);
        (slot.at(36.0, slot.height / 2.0 + 9.0), 0.42, name.anchor(Anchor::Start))
    } else {
        let name = icons::label(address, slot.width - 12.0);
        let name = Shape::centered_label(
            slot.at(slot.width / 2.0, slot.height - 11.0),
            name,
            MIN_FONT_SIZE,
        );
        let scale = ((slot.height - 29.0) / BUILDING_HEIGHT).min(slot.width / 100.0);
        (slot.at((slot.width / 2.0).max(36.0), slot.height - 23.0), scale, name)
    };
    let frame = Shape::rect(slot, 8.0).stroke(border, 1.5).dash(dash);
    Item::new(key, slot)
        .shape(if dash == Dash::Dashed { frame.fill(border.tint()) } else { frame })
        .shapes(icons::building(address, ground, scale))
        .shape(name.fill(icons::color(address)))
}

/// Returns the empty slot of an entry that has not arrived. It stands out while a read waits for
/// it, or if the entry cannot arrive.
fn placeholder(replica: &Replica, obstacle: Option<Obstacle>, slot: Rect) -> Item {
    const LINE: f64 = 15.0;
    let is_awaited = !replica.reads.is_empty();
    let (words, ink) = match obstacle {
        Some(Obstacle::Cut) => ("cut off", Color::Bad),
        Some(Obstacle::NoResend) => ("not resent", Color::Bad),
        Some(Obstacle::Outage) => ("not here", Color::MutedText),
        None => ("not yet", if is_awaited { Color::Warn } else { Color::MutedText }),
    };
    let border = if ink == Color::MutedText { Color::ThinLine } else { ink };
    let lines = text::wrap(words, MIN_FONT_SIZE, slot.width - 12.0);
    let text_height = LINE * lines.len() as f64;
    let hourglass_height = (slot.height - text_height - 10.0).min(26.0);
    let has_hourglass = is_awaited && hourglass_height >= 14.0;
    let shift = if has_hourglass { hourglass_height / 2.0 } else { 0.0 };
    let top = slot.center().offset(0.0, shift - text_height / 2.0);
    let label = |(row, line): (u32, String)| {
        Shape::centered_label(top.offset(0.0, LINE * (f64::from(row) + 0.5)), line, MIN_FONT_SIZE)
            .fill(ink)
    };
    let hourglass = Sign::Wait.shape(top.offset(0.0, -shift), ink, hourglass_height / 22.0);
    Item::new(if is_awaited { "awaited" } else { "missing" }, slot)
        .shape(Shape::rect(slot, 8.0).hollow().stroke(border, 1.5).dash(Dash::Dashed))
        .shapes((0..).zip(lines).map(label))
        .shapes(has_hourglass.then_some(hourglass))
}

pub(super) fn manager(view: &View<'_>, id: NodeId, manager: &Manager) -> Item {
    let (frame, status) = (view.layout.manager(), view.shot.status(id));
    let color = if manager.epoch == 1 { Color::MutedText } else { Color::Ink };
    let outage = things::outage_label(status).map(|(word, ..)| word);
    if view.layout.is_narrow() {
        let title = match (outage, manager.epoch) {
            (Some(word), _) => format!("Manager {word}"),
            (None, 1) => "Failover manager".to_string(),
            (None, epoch) => format!("Manager, epoch {epoch}"),
        };
        let border = things::outage_label(status).map_or(color, |(_, color, _)| color);
        return Item::new("manager", frame)
            .shape(Shape::rect(frame, 12.0).fill(Color::METAL).stroke(border, 1.5))
            .shape(Shape::centered_label(frame.center(), title, 14.0))
            .node(id);
    }
    let status_text = match outage {
        Some(word) => word.to_string(),
        None if view.shot.has_cue(ROLES) => "replaces a failed leader".to_string(),
        None => manager_status(view.config, manager),
    };
    let center = frame.center().offset(0.0, TITLE_HEIGHT / 2.0);
    things::server("manager", frame, "Failover manager", color, status)
        .child(Item::of_text(
            "progress",
            Shape::centered_label(center, status_text, MIN_FONT_SIZE).fill(color),
        ))
        .node(id)
}
