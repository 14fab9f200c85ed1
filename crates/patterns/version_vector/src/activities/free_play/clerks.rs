//! The clerks' work in free play. A clerk reads the record and writes in turn, so another writer
//! can come between the two. That is where dotted and plain version vectors differ.

use super::LOW_STOCK;
use crate::VersionVectors;
use crate::engine::clerk::{Clerk, Reading};
use crate::engine::version::{letter, number};
use crate::engine::warehouse::Node;
use lesson::Arg;
use lesson::live::{ActionStyle, AnyIntervention, Button};
use sim::{NodeId, World};

type Cluster = World<VersionVectors>;

pub(super) fn ids(lesson: &VersionVectors) -> impl Iterator<Item = NodeId> + use<> {
    (lesson.warehouses..lesson.warehouses + lesson.clerks).map(NodeId)
}

fn running(world: &Cluster, id: NodeId) -> Option<&Clerk> {
    match world.node(id) {
        Node::Clerk(clerk) if world.is_up(id) => Some(clerk),
        _ => None,
    }
}

/// Returns the clerk's read, unless it has sent another request since.
fn unused_read(world: &Cluster, id: NodeId) -> Option<&Reading> {
    let clerk = running(world, id)?;
    clerk.read.as_ref().filter(|read| read.op.number == clerk.asked)
}

/// Returns the first warehouse that the clerk can use, so that all clerks share one if they can.
fn desk(lesson: &VersionVectors, world: &Cluster, id: NodeId) -> Option<NodeId> {
    running(world, id)?;
    lesson.ids().find(|at| {
        world.is_up(*at) && world.is_link_intact(id, *at) && world.is_link_intact(*at, id)
    })
}

fn look(id: NodeId, at: NodeId) -> AnyIntervention {
    AnyIntervention::command(id, "look", [Arg::Node(at)])
}

fn book(id: NodeId, at: NodeId, delta: i64) -> AnyIntervention {
    let verb = if delta < 0 { "out" } else { "in" };
    AnyIntervention::command(id, verb, [Arg::Node(at), Arg::Number(delta.abs())])
}

/// Returns Traffic's next request for the clerk `id`.
pub(super) fn routine(
    lesson: &VersionVectors,
    world: &Cluster,
    id: NodeId,
) -> Option<AnyIntervention> {
    let at = desk(lesson, world, id)?;
    Some(match unused_read(world, id).and_then(|read| read.value.as_ref()) {
        Some(value) => book(id, at, if value.stock < LOW_STOCK { 10 } else { -10 }),
        None => look(id, at),
    })
}

/// Lets one of `clerks` change the stock by `delta` with the button `write`, or read the record
/// first. Returns `None` if none of them can work.
pub(super) fn button(
    (lesson, world): (&VersionVectors, &Cluster),
    clerks: impl Iterator<Item = NodeId>,
    write: &Button,
    delta: i64,
) -> Option<Button> {
    let turn = |(id, _): &(NodeId, NodeId)| {
        (unused_read(world, *id).is_none(), running(world, *id).map(|clerk| clerk.asked / 2))
    };
    let able = clerks.filter_map(|id| Some((id, desk(lesson, world, id)?)));
    let (id, at) = able.min_by_key(turn)?;
    let who = lesson.writer(id);
    let stock = unused_read(world, id).map(|read| read.value.as_ref().map(|value| value.stock));
    let detail = match stock {
        Some(Some(stock)) if delta > 0 || stock + delta >= 0 => {
            let detail = format!("{who}, who read {}", number(stock));
            return Some(write.clone().with_action(book(id, at, delta), detail));
        }
        Some(Some(_)) => format!("{who} saw too few"),
        Some(None) => format!("{who} saw a conflict"),
        None => format!("{who} at {}", letter(at)),
    };
    let label = if delta > 0 { "Read, to receive" } else { "Read, to ship" };
    Some(Button::new(write.id, label, ActionStyle::Read).with_action(look(id, at), detail))
}
