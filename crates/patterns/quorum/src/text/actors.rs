//! Names the doctor and the coordinator of a request as the scene does. The scene draws only the
//! latest write and the latest read, or two writes, so other requests are named by their clinic.

use crate::Quorum;
use crate::engine::chart::is_chart;
use crate::engine::message::OpKind;
use crate::engine::record;
use lesson::{Caption, caption};
use sim::{NodeId, OpId, World};

pub(super) fn clinic(node: NodeId) -> Caption {
    Caption::node(node, record::clinic(node))
}

pub(super) fn doctor(world: &World<Quorum>, op: OpId) -> Caption {
    match side(world, op) {
        Some(OpKind::Write) => caption!("Doctor 1"),
        Some(OpKind::Read) => caption!("Doctor 2"),
        None => clinic(op.node) + "'s doctor",
    }
}

pub(super) fn coordinator(world: &World<Quorum>, op: OpId) -> Caption {
    match side(world, op) {
        Some(OpKind::Write) => caption!("the write coordinator"),
        Some(OpKind::Read) => caption!("the read coordinator"),
        None => clinic(op.node) + "'s coordinator",
    }
}

/// Whether another request of the same kind has begun since `op`.
pub(super) fn is_earlier(world: &World<Quorum>, op: OpId) -> bool {
    let entries = &world.history().entries;
    let own = &entries[&op];
    // Searching backward at each clinic keeps this cheap in a long run.
    world.nodes().any(|(at, node)| {
        let all =
            (1..=node.numbered).rev().filter_map(|number| entries.get(&OpId { node: at, number }));
        all.take_while(|it| it.began > own.began).any(|it| it.ask == own.ask)
    })
}

/// Whether `op` is a write that began right after another clinic's write, before that had ended.
/// The scene may give such a write to either doctor.
pub(super) fn is_second_write(world: &World<Quorum>, op: OpId) -> bool {
    let entries = &world.history().entries;
    let Some(own) = entries.get(&op).filter(|it| it.ask == OpKind::Write) else { return false };
    world.nodes().filter(|(at, _)| *at != op.node).any(|(at, node)| {
        let all =
            (1..=node.numbered).rev().filter_map(|number| entries.get(&OpId { node: at, number }));
        let mut recent = all.take_while(|it| it.began + 1 >= own.began);
        recent.any(|it| it.began < own.began && it.ask == OpKind::Write)
    })
}

/// Returns the side of the scene that is sure to show `op`.
fn side(world: &World<Quorum>, op: OpId) -> Option<OpKind> {
    let entry = &world.history().entries[&op];
    let is_unsure = is_chart(&entry.value) || is_earlier(world, op) || is_second_write(world, op);
    (!is_unsure).then_some(entry.ask)
}
