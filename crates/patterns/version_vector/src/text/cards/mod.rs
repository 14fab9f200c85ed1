//! Displays the state of warehouses and their clients, the clerks. Builds each node's badge and its
//! card in **Inspect**, and the diagram's bar for conflicting versions. The color of a stock shows
//! whether it matches the true stock. The row labels are in `wording.rs`.

pub(crate) mod wording;

use crate::checks::guarantees::{has_seen_all, shown_at};
use crate::engine::algorithm::Line;
use crate::engine::clerk::{Clerk, Reading};
use crate::engine::message::ShownStock;
use crate::engine::record::{Kind, Record, Tag};
use crate::engine::resolve::merge_movements;
use crate::engine::version::{
    Vector, Version, dots, dotted, english_list, letter, number, versions,
};
use crate::engine::warehouse::{Node, Warehouse};
use crate::{Scheme, VersionVectors};
use lesson::{Card, Cell, Diagram, Durability, NodeState, Picture, Row, Tone, clock_cells};
use sim::{Dot, NodeId, SortedMap, Status, World};
use wording as words;

pub(crate) const DIAGRAM: Diagram<VersionVectors> = Diagram { node_states, ..Diagram::DEFAULT };

/// Returns the tone of a warehouse's stock. The first matching case applies:
///
/// - `Warn` if the warehouse has not seen every write, or has unresolved siblings (conflicting
///   versions).
/// - `Bad` if the stock is negative.
/// - `Good` if the stock is right. Once a user has discarded siblings, any stock counts as right.
/// - `Bad` otherwise.
fn tone(lesson: &VersionVectors, world: &World<VersionVectors>, node: NodeId) -> Tone {
    let expected = world.history().true_stock(lesson.opening);
    let has_discarded = world.history().picks() > 0;
    match (has_seen_all(world, node), shown_at(lesson, world, node)) {
        (false, _) | (_, ShownStock::Open(_)) => Tone::Warn,
        (true, ShownStock::One(..0)) => Tone::Bad,
        (true, ShownStock::One(stock)) if stock == expected || has_discarded => Tone::Good,
        (true, ShownStock::One(_)) => Tone::Bad,
    }
}

/// Returns a record's vector as a short label. Under last-writer-wins, returns the id of its write.
fn short_label(record: &Record) -> String {
    match &record.kind {
        Kind::Newest(_) => record.dots().first().map_or("–".to_string(), |dot| dotted(*dot)),
        Kind::Vectors(_) | Kind::Dotted(_) => record.context().short(),
    }
}

/// Returns a node's badge. A warehouse shows its vector, or the stock of each sibling while they
/// are unresolved. A clerk shows what it last read.
pub(crate) fn badge(
    lesson: &VersionVectors,
    world: &World<VersionVectors>,
    node: NodeId,
) -> (String, Tone) {
    match world.node(node) {
        Node::Warehouse(it) => {
            let text = match shown_at(lesson, world, node) {
                ShownStock::One(_) => short_label(&it.record),
                ShownStock::Open(stocks) => words::stocks(&stocks),
            };
            (text, tone(lesson, world, node))
        }
        Node::Clerk(clerk) => match cached_read(clerk, world.slot(node).status) {
            None => (words::UNREAD.to_string(), Tone::Plain),
            Some(read) if read.versions.is_empty() => (words::OPENING.to_string(), Tone::Plain),
            Some(read) if read.context.counts.0.is_empty() => (dots(&read.versions), Tone::Plain),
            Some(read) => (read.context.short(), Tone::Plain),
        },
    }
}

/// Returns a vector as cells, with the entry of `own` marked.
fn cells(vector: &Vector, own: NodeId, durability: Durability) -> Vec<Cell> {
    let entries = (0..).map(NodeId).zip(vector.entries());
    clock_cells(entries, own, durability, |id| letter(id).to_string(), words::entry)
}

/// Returns a node's card.
pub(crate) fn card(lesson: &VersionVectors, world: &World<VersionVectors>, node: NodeId) -> Card {
    let status = world.slot(node).status;
    let mut card = match world.node(node) {
        Node::Warehouse(it) => warehouse_card(lesson, world, it, node),
        Node::Clerk(clerk) => clerk_card(lesson, cached_read(clerk, status)),
    };
    if status == Status::Down {
        // Only durable state survives a crash.
        card.rows.retain(|row| row.keep == Durability::Durable);
        card.tone = Tone::Bad;
    }
    card
}

fn warehouse_card(
    lesson: &VersionVectors,
    world: &World<VersionVectors>,
    warehouse: &Warehouse,
    me: NodeId,
) -> Card {
    let (record, stock_tone) = (&warehouse.record, tone(lesson, world, me));
    let shown = lesson.shown_stock(warehouse, me);
    let all = record.versions();
    let mut rows =
        vec![Row::durable(words::STOCK, words::stock(&shown, all.len())).tone(stock_tone)];
    let lost = uncounted(lesson, world, warehouse, me);
    if !lost.is_empty() {
        rows.push(Row::durable(words::UNCOUNTED, words::movements(&lost)).tone(Tone::Bad));
    }
    let uses_vectors = lesson.scheme != Scheme::LastWriterWins;
    let vector_cells =
        if uses_vectors { cells(&record.context(), me, Durability::Durable) } else { Vec::new() };
    if uses_vectors {
        rows.push(Row::durable(words::VECTOR, record.context()).cells(vector_cells.clone()));
    }
    rows.extend(all.iter().map(|version| version_row(record, version, all.len())));
    let known = merge_movements(lesson.opening, &all).movements;
    rows.push(Row::durable(words::MOVEMENTS, words::movements(&known)));
    rows.push(Row::durable(words::WRITES, warehouse.counted));
    if lesson.sync_period().is_some() {
        let revision = warehouse.revision();
        let up_to_date = lesson.others(me).filter(|id| warehouse.known.get(id) == Some(&revision));
        let up_to_date: Vec<String> = up_to_date.map(|id| letter(id).to_string()).collect();
        let up_to_date =
            if up_to_date.is_empty() { words::NONE.to_string() } else { english_list(&up_to_date) };
        rows.push(Row::volatile(words::KNOWN, up_to_date));
    }
    let missing: Vec<Dot> = lost.keys().copied().collect();
    let line = words::line(&shown, &missing, all.len());
    let tone = if stock_tone == Tone::Good { Tone::Plain } else { stock_tone };
    // The picture shows one pile of crates for the stock, or one per sibling while they are
    // unresolved.
    let piles = match shown {
        ShownStock::One(stock) => vec![stock],
        ShownStock::Open(stocks) => stocks,
    };
    let picture = Some(Picture::Crates { piles });
    Card { line, tone, rows, cells: vector_cells, picture, ..Card::default() }
}

/// Returns the row for one version of a record. If there are several versions and each has its own
/// vector, the row also shows that vector as cells.
fn version_row(record: &Record, version: &Version, version_count: usize) -> Row {
    let tag = record.tag(version.dot);
    let row =
        Row::durable(&words::version_name(version.dot), words::version(version, tag.as_ref()));
    match tag {
        Some(Tag::Vector(vector)) if version_count > 1 => {
            let mut cells = cells(&vector, version.dot.participant, Durability::Durable);
            let stock = Cell::new(words::STOCK, number(version.value.stock));
            cells.push(Cell { keep: Durability::Durable, ..stock });
            row.cells(cells)
        }
        _ => row,
    }
}

/// Returns the deliveries and shipments that a warehouse has seen but left out of its stock. The
/// versioning scheme or the resolution rule dropped them. Empty while siblings are unresolved.
fn uncounted(
    lesson: &VersionVectors,
    world: &World<VersionVectors>,
    warehouse: &Warehouse,
    me: NodeId,
) -> SortedMap<Dot, i64> {
    let Some(value) = lesson.value(me, &warehouse.record.versions()) else {
        return SortedMap::new();
    };
    let expected = world.history().expected_stock_at(lesson.opening, me);
    if expected.count.is_some() && expected.stock == value.stock {
        // A physical stock count has made the stock right again, so dropped movements no longer
        // matter.
        return SortedMap::new();
    }
    let (seen, all) = (world.history().seen_by(me), world.history().movements());
    let lost = |dot: &Dot| seen.contains(dot) && !value.movements.contains_key(dot);
    all.iter().filter(|(dot, _)| lost(dot)).map(|(dot, delta)| (*dot, *delta)).collect()
}

/// Returns a clerk's last read, or `None` while the clerk is down, because a crash loses it.
fn cached_read(clerk: &Clerk, status: Status) -> Option<&Reading> {
    clerk.read.as_ref().filter(|_| status != Status::Down)
}

fn clerk_card(lesson: &VersionVectors, read: Option<&Reading>) -> Card {
    let Some(read) = read else {
        let rows = vec![Row::volatile(words::HAS_READ, words::NOTHING)];
        return Card { line: words::HAS_READ_NOTHING.to_string(), rows, ..Card::default() };
    };
    let stock = words::read(read.value.as_ref());
    let mut rows = vec![Row::volatile(words::HAS_READ, words::read_at(&stock, read.at))];
    if !read.versions.is_empty() {
        rows.push(Row::volatile(words::WHAT_IT_READ, dots(&read.versions)));
    }
    let replaces = match (lesson.is_enabled(Line::SayWhatYouRead), &read.value) {
        (true, Some(_)) => words::WHAT_WAS_READ,
        (true, None) => words::NOTHING_YET,
        (false, _) => words::NOTHING,
    };
    rows.push(Row::volatile(words::REPLACES, replaces));
    let mut vector_cells = Vec::new();
    if !read.context.counts.0.is_empty() {
        // A clerk has no vector entry of its own, so pass an id that matches no entry.
        let nobody = NodeId(u16::MAX);
        vector_cells = cells(&read.context, nobody, Durability::Volatile);
        rows.push(Row::volatile(words::VECTOR, &read.context).cells(vector_cells.clone()));
    }
    Card { line: words::has_read(&stock), rows, cells: vector_cells, ..Card::default() }
}

/// Returns the bar that the diagram draws on a warehouse's lane while the warehouse holds siblings.
pub(crate) fn node_states(
    lesson: &VersionVectors,
    world: &World<VersionVectors>,
    node: NodeId,
) -> Vec<NodeState> {
    let Some(it) = world.node(node).as_warehouse() else { return Vec::new() };
    let all = it.record.versions();
    if all.len() < 2 {
        return Vec::new();
    }
    let strands = all.iter().map(|one| words::strand(one, it.record.tag(one.dot).as_ref()));
    let tone = match shown_at(lesson, world, node) {
        ShownStock::One(_) => Tone::Active,
        ShownStock::Open(_) => Tone::Warn,
    };
    vec![NodeState { strands: strands.collect(), ..NodeState::new(versions(all.len()), tone) }]
}
