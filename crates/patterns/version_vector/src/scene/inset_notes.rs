//! The notes that chapters add to the scene's explanatory panel, the inset. They introduce the
//! stock record and its version vector, or list the deliveries and shipments in a conflicting
//! version.
//!
//! A note appears only if the current story part sets its cue.

use super::{SceneContext, cue};
use crate::engine::version::{letter, signed};
use crate::text::names::items;
use sim::NodeId;

/// Returns a heading and a line of text that introduce the record or its vector. They appear while
/// the version history is still short, in the space that the history fills later.
pub(super) fn introduction(ctx: &SceneContext<'_>) -> Option<[String; 2]> {
    if ctx.shot.has_cue(cue::COPIES) {
        let total = format!("{} in the whole company", items(ctx.true_stock));
        Some([total, "Each record is a copy of this total.".to_string()])
    } else {
        let lines = ["Version vector", "One count of writes per warehouse"];
        ctx.shot.has_cue(cue::ENTRIES).then(|| lines.map(str::to_string))
    }
}

/// Returns a note that lists the deliveries and shipments in the conflicting version that warehouse
/// `id` received from another warehouse.
pub(super) fn changes(ctx: &SceneContext<'_>, id: NodeId) -> Option<String> {
    if !ctx.shot.has_cue(cue::CHANGES) {
        return None;
    }
    let versions = ctx.stock(id).record.versions();
    let received = versions.iter().find(|it| it.dot.participant != id)?;
    let each: Vec<String> = received.value.movements.values().map(|delta| signed(*delta)).collect();
    Some(format!("{} also sent its changes: {}", letter(received.dot.participant), each.join(", ")))
}
