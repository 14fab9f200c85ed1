//! The version vector scene: the warehouses with their stock records, the people and trucks around
//! them, and a panel with the record's history (the inset). This file also sets the warehouses'
//! colors, writes the text for screen readers, and decides whether a stock is marked right or
//! wrong.
//!
//! The module `cue` lists the instructions that a chapter can give to the scene.

pub(crate) mod key_moments;
mod messages;
mod crate_piles;
mod labels;
mod finding;
mod history_graph;
mod status_line;
mod warehouse;
mod inset;
mod layout;
mod magnify;
mod network;
mod people;
mod poster;
mod inset_notes;
mod narrow_inset;
#[cfg(test)]
mod tests;
mod versions;

pub(super) use poster::poster;

use super::VersionVectors;
use crate::checks::guarantees::has_seen_all;
use crate::engine::message::{Note, ShownStock, StoredWrite, WriteKind};
use crate::engine::record::{Record, Tag};
use crate::engine::version::{Writer, number, warehouse};
use layout::Layout;
use lesson::draw::{Color, Room, Scene};
use lesson::{Shot, Stage};
use sim::NodeId;

pub(crate) const STAGE: Stage<VersionVectors> = Stage {
    // Clerks talk to warehouses, not to each other.
    is_linked: |lesson, a, b| a.0 < lesson.warehouses || b.0 < lesson.warehouses,
    ..Stage::DEFAULT
};

/// The cues with which a chapter selects what is shown.
pub(super) mod cue {
    /// Shows the conflicting versions (siblings) of a new conflict, but not yet the resolved stock.
    pub(crate) const UNRESOLVED: &str = "unresolved";
    /// Adds a label such as "merged from 130 and 60" to a stock that was calculated from siblings.
    pub(crate) const RESOLVED: &str = "resolved";
    /// Hides the reply that this event sends.
    pub(crate) const NO_REPLY: &str = "no-reply";
    /// Hides the acknowledgments.
    pub(crate) const NO_ACKS: &str = "no-acks";
    /// Hides the message that this event delivers, as if its receiver had absorbed it.
    pub(crate) const ABSORBED: &str = "absorbed";
    /// Explains that the records are copies of one total.
    pub(crate) const COPIES: &str = "copies";
    /// Explains what the entries of a vector count.
    pub(crate) const ENTRIES: &str = "entries";
    /// Shows the list of deliveries and shipments that came with a received sibling.
    pub(crate) const CHANGES: &str = "changes";
    /// Names the source of a record that a warehouse has copied.
    pub(crate) const SOURCE: &str = "source";
    /// Adds a card to the version history that shows the siblings' merged stock. The latest write
    /// was based on that stock.
    pub(crate) const MERGED: &str = "merged";
    /// Gives most of the scene to the version history, except in the narrow layout. The warehouses
    /// shrink to a column, without their trucks and workers.
    pub(crate) const HISTORY: &str = "history";
    /// Shows customers in place of workers.
    pub(crate) const CUSTOMERS: &str = "customers";
    /// Calls a warehouse the leader if it has received every order so far.
    pub(crate) const LEADER: &str = "leader";
    /// Keeps a warehouse's rejected order on view while other warehouses act.
    pub(crate) const REJECTED: &str = "rejected";
}

/// The item key of the inset. It stays the same when the inset's content changes.
const INSET: &str = "inset";

/// The drawing context: one moment of a run, with its layout.
struct SceneContext<'s> {
    lesson: &'s VersionVectors,
    shot: &'s Shot<'s, VersionVectors>,
    layout: Layout,
    /// The state of each warehouse.
    stocks: Vec<WarehouseState<'s>>,
    /// The stock that every record should end up with.
    true_stock: i64,
    /// Number of items per crate, which is uniform across the scene.
    items_per_crate: i64,
}

/// The state of a warehouse.
struct WarehouseState<'s> {
    record: &'s Record,
    /// The stock in its record, or `None` while its siblings are unresolved.
    shown: Option<i64>,
    accuracy: Accuracy,
    /// The warehouse's latest own write. Writes that a clerk requested do not count.
    write: Option<&'s StoredWrite>,
}

/// The accuracy of a record, relative to the true stock.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
enum Accuracy {
    /// Writes are still spreading, or siblings are unresolved.
    Pending,
    Right,
    /// The stock is below zero, or it is wrong and no further sync will correct it.
    Wrong,
}

/// Draws the scene for one moment of a run, or returns `None` if the nodes do not fit in `room`,
/// the size of the scene.
pub(super) fn draw(
    lesson: &VersionVectors,
    shot: &Shot<'_, VersionVectors>,
    room: Room,
) -> Option<Scene> {
    let ctx = SceneContext::new(lesson, shot, room)?;
    let mut scene = Scene::new(room);
    network::add(&ctx, &mut scene);
    scene.items.extend(lesson.ids().map(|id| warehouse::draw_warehouse(&ctx, id)));
    scene.items.extend(crate_piles::legend(&ctx));
    scene.items.extend(people::items(&ctx));
    scene.add(if room == Room::Narrow { narrow_inset::strip(&ctx) } else { inset::inset(&ctx) });
    scene.summary = ctx.summary();
    scene.verdict_line = Some(ctx.verdict());
    Some(scene)
}

/// Returns the color of a warehouse, of its entry in every vector and of its writes.
fn color(id: NodeId) -> Color {
    Color::Id(id.0)
}

impl WarehouseState<'_> {
    /// Returns the change in stock, if the warehouse's latest own write was a delivery or a
    /// shipment.
    fn movement(&self) -> Option<i64> {
        match self.write?.what {
            WriteKind::Movement(delta) => Some(delta),
            WriteKind::Counted(_) | WriteKind::Merged | WriteKind::Picked(_) => None,
        }
    }

    /// Returns the stock of each version, if there are several.
    fn siblings(&self) -> Option<Vec<i64>> {
        let versions = self.record.versions();
        (versions.len() > 1).then(|| versions.iter().map(|it| it.value.stock).collect())
    }

    fn ink(&self) -> Color {
        match (self.shown, self.accuracy) {
            (None, _) => Color::Warn,
            (_, Accuracy::Wrong) => Color::Bad,
            _ => Color::Ink,
        }
    }
}

impl<'s> SceneContext<'s> {
    fn new(
        lesson: &'s VersionVectors,
        shot: &'s Shot<'s, VersionVectors>,
        room: Room,
    ) -> Option<SceneContext<'s>> {
        let close_up = shot.has_cue(cue::HISTORY).then(|| Layout::column(lesson, room)).flatten();
        let (world, layout) = (shot.world, close_up.or_else(|| Layout::new(lesson, room))?);
        let truth = world.history().true_stock(lesson.opening);
        let warehouses =
            || lesson.ids().filter_map(|id| Some((id, world.node(id).as_warehouse()?)));
        let informed = warehouses().filter(|(id, _)| has_seen_all(world, *id));
        let informed: Vec<_> = informed.map(|(_, it)| it.record.dots()).collect();
        let actor = shot.trace.record(shot.event).node;
        let stock = |(id, it)| {
            let shown = match lesson.shown_stock(it, id) {
                _ if shot.has_cue(cue::UNRESOLVED) && actor == Some(id) => None,
                shows => shows.agreed(),
            };
            // Judge a stock only once it is final: its versions match those of a warehouse that has
            // seen every write. This warehouse itself may never see them all, because a write that
            // was overwritten elsewhere never arrives.
            let accuracy = match shown {
                Some(..0) => Accuracy::Wrong,
                Some(stock) if informed.contains(&it.record.dots()) => {
                    if stock == truth {
                        Accuracy::Right
                    } else {
                        Accuracy::Wrong
                    }
                }
                _ => Accuracy::Pending,
            };
            let write = shot.notes().iter().rev().find_map(|(.., note)| match note {
                Note::Booked(stored) if stored.by == Writer::Warehouse(id) => Some(stored),
                _ => None,
            });
            WarehouseState { record: &it.record, shown, accuracy, write }
        };
        let stocks: Vec<WarehouseState<'s>> = warehouses().map(stock).collect();
        let amounts = stocks.iter().flat_map(|it| [it.shown, it.movement()]).flatten();
        let unit = crate_piles::items_per_crate(lesson.opening, amounts);
        Some(SceneContext {
            lesson,
            shot,
            layout,
            stocks,
            true_stock: truth,
            items_per_crate: unit,
        })
    }

    fn stock(&self, id: NodeId) -> &WarehouseState<'s> {
        &self.stocks[id.index()]
    }

    /// Returns the latest note about a stored write, a received record or a sent record, with its
    /// warehouse. Receiving an ACK emits no such note.
    fn latest(&self) -> Option<(NodeId, &'s Note)> {
        let mut notes = self.shot.notes().iter().rev().map(|(_, id, note)| (*id, note));
        notes
            .find(|(_, it)| matches!(it, Note::Booked(_) | Note::Compared(_) | Note::Pushed { .. }))
    }

    /// Returns the warehouse that has received every order, if the story calls it the leader.
    fn leader(&self) -> Option<NodeId> {
        let notes = self.shot.notes().iter().filter(|_| self.shot.has_cue(cue::LEADER));
        let orders = notes.filter(|(.., it)| matches!(it, Note::Booked(_) | Note::TooFew { .. }));
        let mut places = orders.map(|(_, at, _)| *at);
        places.next().filter(|first| places.all(|other| other == *first))
    }

    /// Returns whether the current event rejects a shipment at `id`, or the story recalls one.
    fn rejects(&self, id: NodeId) -> bool {
        if self.shot.has_cue(cue::REJECTED) {
            let latest = self.shot.notes().iter().rfind(|(_, at, _)| *at == id);
            return matches!(latest, Some((.., Note::TooFew { .. })));
        }
        matches!(self.shot.notes().last(),
            Some((event, at, Note::TooFew { .. })) if (*event, *at) == (self.shot.event, id))
    }

    fn summary(&self) -> String {
        let describe = |id: NodeId| {
            let (stock, mut facts) = (self.stock(id), Vec::new());
            let suffix = if stock.accuracy == Accuracy::Wrong { " (wrong)" } else { "" };
            facts.extend(stock.shown.map(|shown| format!("stock {}{suffix}", number(shown))));
            facts.extend(stock.record.record_tag().map(|tag| match tag {
                Tag::Time(time) => format!("written at {time}"),
                tag => format!("vector {tag}"),
            }));
            facts.extend(stock.siblings().map(|all| {
                format!("{} siblings in conflict ({})", all.len(), ShownStock::Open(all))
            }));
            format!("{}: {}.", warehouse(id), facts.join(", "))
        };
        let mut sentences: Vec<String> = self.lesson.ids().map(describe).collect();
        sentences.push(format!("The true stock is {}.", number(self.true_stock)));
        sentences.join(" ")
    }
}
