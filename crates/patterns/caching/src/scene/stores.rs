//! Draws the two places that hold the price: the cache with its copy and that copy's lifetime, and
//! the database with its line of queries.

use super::View;
use crate::engine::algorithm::Line;
use crate::engine::message::{Note, Price};
use crate::engine::protocol::{self, CACHE, DATABASE};
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Item, Rect, Shape, Sign, things};
use lesson::kit::names::letter;
use pieces::scene::{Grid, Icon, Tile};
use sim::Status;

const QUEUE_SLOTS: usize = 8;

/// The rows below a title bar: the price, a gauge, and a caption if there is room for one.
struct Rows {
    price: Rect,
    gauge: Rect,
    caption: Option<Rect>,
}

impl Rows {
    fn new(frame: Rect) -> Rows {
        let row = |top: f64, height: f64| frame.sub_rect(10.0, top, frame.width - 20.0, height);
        if frame.height < 100.0 {
            return Rows { price: row(34.0, 24.0), gauge: row(58.0, 10.0), caption: None };
        }
        let bottom = frame.height - 6.0;
        let price = row(things::TITLE_HEIGHT + 2.0, bottom - 78.0);
        Rows { price, gauge: row(bottom - 42.0, 18.0), caption: Some(row(bottom - 20.0, 18.0)) }
    }

    /// Draws the price with a smaller `remark` to its right, if there is one.
    fn price(&self, price: Price, color: Color, remark: Option<Tile>) -> Vec<Item> {
        let half = self.price.width / 2.0;
        let center = self.price.center();
        let shift = if remark.is_some() { -half / 2.0 } else { 0.0 };
        let size = (0.9 * self.price.height).min(36.0);
        let amount = Shape::centered_label(center.offset(shift, 0.0), format!("${price}"), size);
        let beside =
            Rect::around(center.offset(half / 2.0, 0.0), half, self.price.height.min(28.0) - 2.0);
        let mut items = vec![Item::of_text(format!("price-{price}"), amount.fill(color))];
        items.extend(remark.map(|tile| tile.item("remark", beside)));
        items
    }

    fn caption(&self, text: &str, color: Color) -> Option<Item> {
        let label = Shape::centered_label(self.caption?.center(), text, MIN_FONT_SIZE);
        Some(Item::of_text("caption", label.fill(color)))
    }
}

pub(super) fn queries(count: usize) -> String {
    if count == 1 { "1 query".to_string() } else { format!("{count} queries") }
}

pub(super) fn database(view: &View<'_>) -> Item {
    let status = view.shot.status(DATABASE);
    let database = protocol::database(view.shot.world);
    let waiting = if status == Status::Down { 0 } else { database.queue.len() };
    database_in(view.layout.database, status, database.price, waiting).node(DATABASE)
}

pub(super) fn database_in(frame: Rect, status: Status, price: Price, waiting: usize) -> Item {
    let rows = Rows::new(frame);
    let (caption, color) = match waiting {
        0 if status == Status::Down => ("down".to_string(), Color::MutedText),
        0 => ("idle".to_string(), Color::MutedText),
        1 => (queries(1), Color::Request),
        _ => (format!("{} in line", queries(waiting)), Color::Bad),
    };
    let slots = Grid::new(rows.gauge, QUEUE_SLOTS, 1, 4.0);
    let slot = |index| {
        let outline = Shape::rect(slots.cell(index), 4.0).stroke(Color::ThinLine, 1.0);
        if index < waiting { outline.flat_fill(color) } else { outline }
    };
    let disk = rows.price.center().offset(-0.7 * rows.price.height.min(40.0) - 22.0, 0.0);
    things::server("database", frame, "Database", Color::Ink, status)
        .shape(Sign::Disk.shape(disk, Color::MutedText, 1.2))
        .shapes((0..QUEUE_SLOTS).map(slot))
        .children(rows.price(price, Color::Ink, None))
        .children(rows.caption(&caption, color))
}

pub(super) fn cache(view: &View<'_>) -> Item {
    let frame = view.layout.cache;
    let content = match protocol::cache(view.shot.world).and_then(|cache| cache.entry) {
        Some(price) => copy(view, price),
        None => vacancy(view),
    };
    let machine = things::server("cache", frame, "Cache", Color::Ink, view.shot.status(CACHE));
    machine.children(content).node(CACHE)
}

fn copy(view: &View<'_>, price: Price) -> Vec<Item> {
    let rows = Rows::new(view.layout.cache);
    let mut items = if price == protocol::database(view.shot.world).price {
        rows.price(price, Color::Ink, None)
    } else {
        let icon = if view.layout.is_narrow() { Icon::Blank } else { Icon::Sign(Sign::Alert) };
        rows.price(price, Color::Bad, Some(Tile::new(icon, &["stale"], Color::Bad)))
    };
    let countdown = view.shot.trace.countdown(CACHE, view.shot.event);
    let Some(countdown) = countdown.filter(|_| view.settings.is_on(Line::Expire)) else {
        items.extend(rows.caption("never expires", Color::MutedText));
        return items;
    };
    let now = view.shot.now();
    let bar = Rect::around(rows.gauge.center(), rows.gauge.width, 8.0);
    let left = Rect { width: bar.width * countdown.fraction_left(now), ..bar };
    items.push(Item::new("lifetime", bar).shapes([
        Shape::rect(bar, 4.0).flat_fill(Color::METAL),
        Shape::rect(left, 4.0).flat_fill(Color::MutedText),
    ]));
    let tenths = (countdown.due.since(now).0 + 50_000) / 100_000;
    let caption = format!("expires in {}.{}\u{a0}s", tenths / 10, tenths % 10);
    items.extend(rows.caption(&caption, Color::MutedText));
    items
}

/// Draws an empty cache, with the reason if there is one. A narrow scene shows only one of the two.
fn vacancy(view: &View<'_>) -> Vec<Item> {
    let frame = view.layout.cache;
    let empty = Tile::empty(&["empty"]).dashed();
    let last_row = frame.sub_rect(6.0, frame.height - 34.0, frame.width - 12.0, 28.0);
    if view.layout.is_narrow() {
        return vec![reason(view).unwrap_or(empty).item("reason", last_row)];
    }
    let slot = Rect::around(Rows::new(frame).price.center().offset(0.0, 8.0), 100.0, 40.0);
    let mut items = vec![empty.item("slot", slot)];
    items.extend(reason(view).map(|tile| tile.item("reason", last_row)));
    items
}

/// Returns the fills that are under way, or else what has last happened to the cache.
fn reason(view: &View<'_>) -> Option<Tile> {
    let Some(cache) = protocol::cache(view.shot.world) else {
        return Some(Tile::new(Icon::Sign(Sign::Bolt), &["memory erased", "erased"], Color::Bad));
    };
    let latest = view.shot.latest_note(|node, note| {
        (node == CACHE && !matches!(note, Note::Waits(_))).then_some(*note)
    });
    let cross = Icon::Sign(Sign::Cross);
    Some(match (cache.tokens.len(), latest?) {
        (misses @ 2.., _) => {
            Tile::new(Icon::Sign(Sign::Alert), &[&format!("{misses} misses")], Color::Bad)
        }
        (1, Note::Leased(read, token)) => {
            let long = format!("token {token}: Server {}", letter(read.node.0));
            Tile::new(Icon::Key, &[&long, &format!("token {token}"), "leased"], Color::Warn)
        }
        (1, Note::Missed(_)) => Tile::text(&["1 miss"], Color::Warn),
        (_, Note::Revoked(token)) => {
            Tile::new(cross, &[&format!("token {token} is revoked"), "revoked"], Color::Warn)
        }
        (_, Note::Rejected(token)) => {
            let long = format!("token {token}: Set rejected");
            Tile::new(cross, &[&long, "Set rejected"], Color::Warn)
        }
        (_, Note::Deleted(_, None)) => Tile::text(&["nothing to delete", "empty"], Color::Request),
        (_, Note::Deleted(_, Some(price))) => {
            Tile::text(&[&format!("${price} deleted")], Color::Request)
        }
        (_, Note::Expired(price)) => Tile::text(&[&format!("${price} expired")], Color::Ink),
        _ => return None,
    })
}
