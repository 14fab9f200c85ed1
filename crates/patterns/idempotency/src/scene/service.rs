//! Draws the payment service. Its database has rows for charges, keys and the outbox, and can be
//! highlighted as "One transaction". Its memory, below, shows the running requests, the busy
//! workers, or the orders that were "lost in the crash".

use super::icons::BILL;
use super::{ONLY_CHARGES, STORAGE, TRANSACTION, View};
use crate::engine::algorithm::Line;
use crate::engine::message::{Key, Note};
use crate::engine::protocol::SERVICE;
use crate::engine::service::WORKERS;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Anchor, Color, Item, Rect, Room, Shape, Sign, things};
use lesson::kit::words::{capitalize, pluralize};
use pieces::scene::{Icon, Tile};

/// The index of the memory in `Rows::slots`.
const MEMORY_ROW: usize = 3;

/// The geometry of the service's interior.
struct Rows {
    database: Rect,
    /// The three rows of the database, then the memory.
    slots: [Rect; 4],
}

impl Rows {
    fn new(frame: Rect, room: Room) -> Rows {
        let (margin, label, top, header, height, gap) = match room {
            Room::Wide => (12.0, 80.0, 46.0, 42.0, 44.0, 14.0),
            Room::Presenting => (8.0, 72.0, 40.0, 36.0, 42.0, 12.0),
            Room::Narrow => (3.0, 3.0, 36.0, 24.0, 28.0, 4.0),
        };
        let database =
            frame.sub_rect(margin, top, frame.width - 2.0 * margin, header + 3.0 * (height + gap));
        let slot = |y: f64| database.sub_rect(label, y, database.width - label - margin, height);
        let [a, b, c] = [0.0, 1.0, 2.0].map(|row| slot(header + row * (height + gap)));
        let spare = frame.bottom() - database.bottom() - height;
        // In the narrow layout, leave space above the memory's slot for its label.
        let below = if room == Room::Narrow { spare - 5.0 } else { spare / 2.0 };
        Rows { database, slots: [a, b, c, slot(database.height + below)] }
    }
}

pub(super) fn item(view: &View<'_>) -> Item {
    let (frame, is_narrow) = (view.layout.service, view.layout.is_narrow());
    let Rows { mut database, slots } = Rows::new(frame, view.layout.room);
    if view.shot.has_cue(ONLY_CHARGES) {
        database.height = frame.bottom() - database.y - (database.x - frame.x);
    }
    let name = match things::outage_label(view.shot.status(SERVICE)) {
        _ if !is_narrow => "Payment service".to_string(),
        // The narrow title bar has room for either the name or the status.
        Some((word, ..)) => capitalize(word),
        None => "Service".to_string(),
    };
    let shows_transaction = view.shot.has_cue(TRANSACTION) && view.settings.is_on(Line::Outbox);
    let (title, ink, edge) = if shows_transaction {
        let title = if is_narrow { "Transaction" } else { "One transaction" };
        (title, Color::Request, Shape::rect(database, 10.0).tinted(Color::Request))
    } else {
        let wall = Shape::rect(database, 10.0).fill(Color::WALL);
        let is_explained = view.shot.has_cue(STORAGE) && !is_narrow;
        let title = if is_explained { "Database: survives a crash" } else { "Database" };
        (title, Color::MutedText, wall.stroke(Color::ThinLine, 1.0))
    };
    let heading = database.at(if is_narrow { 10.0 } else { 20.0 }, (slots[0].y - database.y) / 2.0);
    let title = Shape::centered_label(heading.offset(11.0, 0.0), title, MIN_FONT_SIZE)
        .anchor(Anchor::Start);
    let mut item = things::server("service", frame, &name, Color::Ink, view.shot.status(SERVICE))
        .shapes([edge, Sign::Disk.shape(heading, ink, 0.9), title.fill(ink)]);

    let charges = charges(view, if view.settings.keys { 1 } else { 2 });
    for (row, (key, entry)) in charges.into_iter().enumerate() {
        let name = if row == 0 { "Charges" } else { "" };
        let charge = Item { key, ..entry.item(name, slots[row]) };
        item = item.child(charge).children(label(view, name, row, slots[row]));
    }
    let mut rows: Vec<(&str, usize, Tile)> = Vec::new();
    rows.extend(view.settings.keys.then(|| ("Keys", 1, keys(view))));
    if !view.shot.has_cue(ONLY_CHARGES) {
        if view.settings.is_on(Line::Outbox) {
            rows.extend(outbox(view).map(|entry| ("Outbox", 2, entry)));
        } else {
            let label = if is_narrow { "no outbox" } else { "none this time" };
            rows.push(("Outbox", 2, Tile::text(&[label], Color::Warn).dashed()));
        }
        match memory(view) {
            Some(entry) => rows.push(("Memory", MEMORY_ROW, entry)),
            None => {
                let slot = slots[MEMORY_ROW];
                item = item
                    .child(workers(view, slot))
                    .children(label(view, "Memory", MEMORY_ROW, slot));
            }
        }
    }
    for (name, row, entry) in rows {
        item =
            item.child(entry.item(name, slots[row])).children(label(view, name, row, slots[row]));
    }
    item.node(SERVICE)
}

/// Returns the label of a row. The narrow layout has space only for the label "Memory".
fn label(view: &View<'_>, name: &str, row: usize, slot: Rect) -> Option<Item> {
    let beside =
        |indent: f64| Shape::text(slot.at(-indent, slot.height / 2.0 + 5.0), name, MIN_FONT_SIZE);
    let text = match view.layout.room {
        _ if name.is_empty() => return None,
        Room::Wide => beside(68.0),
        Room::Presenting => beside(63.0),
        Room::Narrow if row == MEMORY_ROW => {
            Shape::text(slot.at(2.0, -5.0), name, MIN_FONT_SIZE).bold()
        }
        Room::Narrow => return None,
    };
    Some(Item::of_text(name, text.fill(Color::MutedText)))
}

/// Returns one entry for each charge, or a single one for all if they need more than `slots` rows.
/// Each comes with the key of its item, by which free play knows a click on it.
fn charges(view: &View<'_>, slots: usize) -> Vec<(String, Tile)> {
    let count = view.service.charges.len();
    let color = if view.is_overcharged() { Color::Bad } else { Color::Ink };
    if count == 0 {
        return vec![("no-charge".to_string(), Tile::empty(&["no charge yet"]))];
    }
    if count > slots {
        let entry = Tile::new(BILL, &[&format!("× {count}")], color);
        return vec![(format!("charges-{count}"), entry)];
    }
    let entry = |id: usize| {
        let color = if id == 1 { Color::Ink } else { color };
        (format!("charge-{id}"), Tile::new(BILL, &[&format!("Charge {id}")], color))
    };
    (1..=count).map(entry).collect()
}

fn keys(view: &View<'_>) -> Tile {
    let replayed = view.shot.notes().last().and_then(|(event, _, note)| match note {
        Note::Replays(key) if *event == view.shot.event => Some(key),
        _ => None,
    });
    let reply = |key: &Key, color| {
        Tile::new(Icon::Key, &[&format!("{key} → Paid"), &format!("{key}: Paid")], color)
    };
    let stored: Vec<&Key> = view.service.replies.keys().collect();
    match (replayed, &stored[..]) {
        (_, []) if view.shot.has_cue(STORAGE) => {
            Tile::new(Icon::Key, &["IDs of\npurchases", "keys"], Color::Warn)
        }
        (Some(key), _) => reply(key, Color::Answer),
        (None, [key]) => reply(key, Color::Ink),
        (None, []) if !view.shot.world.history().expired.is_empty() => {
            Tile::new(Icon::Key, &["expired"], Color::Warn).dashed()
        }
        (None, []) => Tile::empty(&["no key yet"]),
        (None, all) => Tile::new(Icon::Key, &[&pluralize(all.len() as u64, "key")], Color::Ink),
    }
}

fn orders(count: usize) -> String {
    if count == 1 { "OrderPaid".to_string() } else { format!("{count} orders") }
}

/// Returns the outbox row, which appears with the first charge.
fn outbox(view: &View<'_>) -> Option<Tile> {
    if view.service.charges.is_empty() {
        return None;
    }
    Some(match view.service.outbox.len() {
        0 => Tile::empty(&["OrderPaid\ndelivered", "Outbox: empty"]),
        count if view.layout.is_narrow() => {
            let wordings = [pluralize(count as u64, "order"), count.to_string()]
                .map(|it| format!("Outbox: {it}"));
            Tile::text(&[&wordings[0], &wordings[1]], Color::Ink)
        }
        count => {
            let long = format!("{}\nuntil delivered", orders(count));
            Tile::new(Icon::Sign(Sign::Wait), &[&long, &orders(count)], Color::Ink)
        }
    })
}

/// Returns the content of the service's memory. Returns `None` if the memory should instead show
/// one slot per worker, which happens only in runs with a crowd of other customers.
fn memory(view: &View<'_>) -> Option<Tile> {
    let is_down = view.is_down(SERVICE);
    let jobs: Vec<_> = view.service.running.values().filter(|_| !is_down).collect();
    let unsaved =
        if view.settings.is_on(Line::Outbox) || is_down { 0 } else { view.service.outbox.len() };
    Some(match jobs[..] {
        [] if !view.lost_orders.is_empty() => {
            let orders = orders(view.lost_orders.len());
            let (long, short) = (format!("{orders}\nlost in the crash"), format!("{orders} lost"));
            Tile::new(Icon::Sign(Sign::Bolt), &[&long, &short], Color::Bad).dashed()
        }
        [] if is_down => {
            Tile::new(Icon::Sign(Sign::Bolt), &["erased by\nthe crash", "erased"], Color::Bad)
                .dashed()
        }
        [] if unsaved > 0 => {
            let orders = orders(unsaved);
            let long = format!("{orders}\nnot saved");
            Tile::new(Icon::Sign(Sign::Wait), &[&long, &orders], Color::Warn).dashed()
        }
        _ if view.settings.has_crowd() => return None,
        [] if view.shot.has_cue(STORAGE) => Tile::empty(&["a crash erases it"]),
        [] => Tile::empty(&["nothing running"]),
        [job] if view.settings.keys => {
            let key = job.request.key;
            let (long, short) = if job.charge.is_some() {
                (format!("{key}\nnot saved yet"), "not saved".to_string())
            } else {
                (format!("{key}\ncharge running"), format!("{key} running"))
            };
            Tile::new(Icon::Key, &[&long, &short], Color::Warn).dashed()
        }
        _ => Tile::new(Icon::Sign(Sign::Wait), &[&format!("{} running", jobs.len())], Color::Warn)
            .dashed(),
    })
}

fn workers(view: &View<'_>, row: Rect) -> Item {
    let pitch = (row.width + 4.0) / f64::from(WORKERS);
    let slot = |worker: u32| row.sub_rect(pitch * f64::from(worker), 0.0, pitch - 4.0, row.height);
    let outline = |worker| Shape::rect(slot(worker), 7.0).hollow().stroke(Color::ThinLine, 1.3);
    let job = |worker: &u32| {
        let (frame, sign) =
            (slot(*worker), Sign::Wait.shape(slot(*worker).center(), Color::Warn, 1.0));
        Item::new(format!("worker-{worker}"), frame)
            .shapes([Shape::rect(frame, 7.0).tinted(Color::Warn), sign])
    };
    Item::new("workers", row)
        .shapes((0..WORKERS).map(outline))
        .children(view.service.running.keys().map(job))
}
