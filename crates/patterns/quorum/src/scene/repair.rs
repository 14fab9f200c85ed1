//! Draws a completed read repair, with an arrow from the read's coordinator to each repaired
//! clinic. Read repair sends the newest copy to the clinics that replied with an older one.
//!
//! A reply can trigger a repair even if it came too late to count toward the quorum, so the scene
//! shows such replies too.

use super::cue::REPAIR;
use super::requests::Request;
use super::{READ, SceneContext};
use crate::engine::message::{Message, OpKind};
use crate::engine::record::Copy;
use lesson::draw::{Scene, Shape, things};
use sim::NodeId;

/// Draws an arrow from the coordinator of the read to each clinic that it has repaired.
pub(super) fn add_tracks(ctx: &SceneContext<'_>, scene: &mut Scene) {
    let max_width = ctx.layout.clinic(NodeId(0)).width + 6.0;
    let mut wordings =
        ["Read repair", "Repair"].into_iter().skip(usize::from(!ctx.layout.is_wide()));
    let label = wordings.find(|it| things::chip_width(it, None) <= max_width);
    for id in ctx.nodes().filter(|id| ctx.requests.repaired.contains(id)) {
        let track = ctx.layout.to_clinic(OpKind::Read, id);
        let (at, end) = (track.at(track.pinned_message_fraction().unwrap_or(0.5)), track.at(1.0));
        let head = Shape::polygon(&[end, end.offset(-5.0, -9.0), end.offset(5.0, -9.0)]);
        scene.add(
            track.solid_item(format!("track-repair-{}", id.0), READ).shape(head.flat_fill(READ)),
        );
        if let Some(label) = label {
            scene.add(things::chip(&format!("repair-{}", id.0), at, label, READ, None));
        }
    }
}

/// Returns the copy with which clinic `id` replied to `read`, even if the reply came too late to
/// count. Returns `None` unless the story asks to show the read repair (the `REPAIR` cue).
pub(super) fn reply<'s>(ctx: &SceneContext<'s>, read: &Request, id: NodeId) -> Option<&'s Copy> {
    if !ctx.shot.has_cue(REPAIR) {
        return None;
    }
    ctx.shot.deliveries().rev().find_map(|(_, sent)| match sent.message {
        Message::Has { op, copy, .. } if *op == read.op && sent.from == id => Some(copy),
        _ => None,
    })
}
