//! Prepares a server's state for display: its card in **Inspect**, the badge with its version
//! vector, and the diagram's bar for a held-back comment. The card colors the like count as right
//! or wrong. The labels are in `wording.rs`.

pub(crate) mod wording;

use crate::checks::history::expected_likes;
use crate::engine::crdt::GCounter;
use crate::engine::likes::Likes;
use crate::engine::server::Server;
use crate::engine::slot::{PostClock, Slot, code, likes};
use crate::{Disk, VectorClocks};
use lesson::{Card, Cell, Diagram, Durability, NodeState, Picture, Row, Tone, clock_cells};
use sim::sorted::sort_by_key;
use sim::vector::row;
use sim::{NodeId, Status, VectorClock, World};
use wording as words;

pub(crate) const DIAGRAM: Diagram<VectorClocks> = Diagram {
    node_states: |_, world, node| node_states(world, node),
    vector_clock: |_, world, node| Some(world.node(node).events.clone()),
    ..Diagram::DEFAULT
};

/// Returns the tone of a server's like count. It is `Warn` until the server has seen every like and
/// unlike. After that, it is `Good` for a right count and `Bad` for a wrong one.
fn tone(lesson: &VectorClocks, world: &World<VectorClocks>, node: NodeId) -> Tone {
    let post = &world.node(node).feed.post;
    let has_seen_all = post.clock.counts().covers(world.history().given());
    let is_correct = post.likes.count() == expected_likes(lesson, world);
    match (has_seen_all, is_correct) {
        (true, true) => Tone::Good,
        (true, false) => Tone::Bad,
        (false, _) => Tone::Warn,
    }
}

/// Whether the server is down and has lost its disk in the crash.
pub(crate) fn has_lost_disk(
    lesson: &VectorClocks,
    world: &World<VectorClocks>,
    node: NodeId,
) -> bool {
    lesson.disk == Disk::Lost && world.slot(node).status == Status::Down
}

/// Returns the server's badge: its version vector of the post.
pub(crate) fn badge(
    lesson: &VectorClocks,
    world: &World<VectorClocks>,
    node: NodeId,
) -> (String, Tone) {
    if has_lost_disk(lesson, world, node) {
        return (words::LOST.to_string(), Tone::Bad);
    }
    (world.node(node).feed.post.clock.short(), tone(lesson, world, node))
}

/// Returns the entries of the version vector as cells, with the server's own entry marked.
fn entries(version: &PostClock, own: Slot, durability: Durability) -> Vec<Cell> {
    let about =
        |slot: Slot, count: u64| words::entry(slot, count, slot == own, slot.server == own.server);
    let mut slots = version.slots();
    if slots.iter().all(|(slot, _)| *slot != own) {
        // After losing its disk, a server counts in a new entry. Show it even while its count is 0.
        slots.push((own, 0));
        sort_by_key(&mut slots, |slot| *slot);
    }
    clock_cells(slots, own, durability, |slot| slot.to_string(), about)
}

fn list<T: ToString>(all: impl IntoIterator<Item = T>) -> String {
    let all: Vec<String> = all.into_iter().map(|one| one.to_string()).collect();
    if all.is_empty() { words::NOBODY.to_string() } else { all.join(", ") }
}

/// Constructor for a row of state that the server keeps on disk. With `disk=lost`, a crash destroys
/// the disk, so the row is marked as volatile.
type DiskRow = fn(&str, String) -> Row;

/// Returns the row that shows the data behind the like count, which depends on the merge rule.
fn likes_detail(likes: &Likes, version: &PostClock, disk: DiskRow) -> Option<Row> {
    match likes {
        Likes::PerSlot(counter) => {
            let slots = |slots: &GCounter<Slot>| {
                let all: Vec<String> = slots.slots().map(|(k, n)| format!("{k}: {n}")).collect();
                if all.is_empty() { words::NONE.to_string() } else { all.join(", ") }
            };
            let text = match counter.down().value() {
                // There are no unlikes, and each slot's like count equals its entry in the version
                // vector. The row would only repeat that vector.
                0 if counter.up().slots().eq(version.counts().entries()) => return None,
                0 => slots(counter.up()),
                _ => words::with_unlikes(&slots(counter.up()), &slots(counter.down())),
            };
            Some(disk(words::BY_ENTRY, text))
        }
        Likes::Users(users) => Some(disk(words::LIKED_BY, list(users.elements()))),
        Likes::Register(Some(register)) => {
            Some(disk(words::LAST_WRITTEN, words::written(register.count, register.by)))
        }
        Likes::Register(None) | Likes::Sum(_) => None,
    }
}

/// Returns the server's card for the inspector.
pub(crate) fn card(lesson: &VectorClocks, world: &World<VectorClocks>, node: NodeId) -> Card {
    let node_slot = world.slot(node);
    let Server { feed, liked_here, events, held, known, slot, .. } = &node_slot.node;
    let count = feed.post.likes.count();
    let count_tone = tone(lesson, world, node);
    let (durability, disk): (Durability, DiskRow) = match lesson.disk {
        Disk::Kept => (Durability::Durable, |name, text| Row::durable(name, text)),
        Disk::Lost => (Durability::Volatile, |name, text| Row::volatile(name, text)),
    };
    let lost = has_lost_disk(lesson, world, node);
    let entries = if lost { Vec::new() } else { entries(&feed.post.clock, *slot, durability) };
    let mut rows = vec![
        Row::durable(words::POST, words::THE_POST),
        disk(words::LIKES, count.to_string()).tone(count_tone),
        disk(words::VERSION, feed.post.clock.to_string()).cells(entries),
    ];
    rows.extend(likes_detail(&feed.post.likes, &feed.post.clock, disk));
    if !matches!(feed.post.likes, Likes::Users(_)) {
        rows.push(disk(words::LIKED_HERE, list(liked_here)));
    }
    for comment in feed.thread.comments() {
        let parent = comment.answers.map(|dot| feed.thread.get(&dot));
        let tone = if parent == Some(None) { Tone::Bad } else { Tone::Plain };
        let text = words::comment(comment, parent);
        rows.push(disk(&words::comment_name(comment), text).tone(tone));
    }
    for comment in held.values() {
        let text = words::waiting(comment, feed.thread.lacks(comment));
        rows.push(Row::volatile(&words::waiting_name(comment), text).tone(Tone::Warn));
    }
    let clock = clock(lesson, events, node);
    let counted = row(lesson.ids().map(|id| events.get(id)));
    rows.push(Row::durable(words::CLOCK, counted).cells(clock.clone()));
    if lesson.gossip_period().is_some() {
        let revision = node_slot.node.revision();
        let up_to_date =
            lesson.neighbours(node).into_iter().filter(|id| known.get(id) == Some(&revision));
        rows.push(Row::volatile(words::KNOWN, list(up_to_date.map(code))));
    }
    if node_slot.status == Status::Down {
        // Only durable state survives a crash.
        rows.retain(|row| row.keep == Durability::Durable);
    }
    let tone = match node_slot.status {
        Status::Down => Tone::Bad,
        _ if count_tone == Tone::Good => Tone::Plain,
        _ => count_tone,
    };
    // The card's cells show the event clock, which counts all events. The badge shows the version
    // vector, which counts only likes and unlikes.
    let (line, cells, picture) = if lost {
        (words::DISK_LOST.to_string(), Vec::new(), None)
    } else {
        (likes(count), clock, Some(Picture::Likes { count: count as i64 }))
    };
    Card { line, tone, rows, cells, picture, ..Card::default() }
}

/// Returns a bar on the diagram for each comment that the server holds back until its dependencies
/// arrive.
pub(crate) fn node_states(world: &World<VectorClocks>, node: NodeId) -> Vec<NodeState> {
    match world.slot(node).status {
        Status::Down => Vec::new(),
        _ => {
            let held = world.node(node).held.values();
            held.map(|comment| NodeState::new(words::waits(comment), Tone::Warn)).collect()
        }
    }
}

/// Returns the entries of the event clock as cells.
fn clock(lesson: &VectorClocks, events: &VectorClock, me: NodeId) -> Vec<Cell> {
    let about = |id: NodeId, count: u64| words::events(id, count, id == me);
    let entries = lesson.ids().map(|id| (id, events.get(id)));
    clock_cells(entries, me, Durability::Durable, code, about)
}
