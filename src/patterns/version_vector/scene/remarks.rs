//! Remarks in the inset that belong to one part of a chapter.

use super::{SceneContext, cue};
use crate::patterns::version_vector::version::{number, signed};
use crate::sim::NodeId;

/// Returns two lines that introduce the record. They fill the space that the history needs later.
pub(super) fn introduction(set: &SceneContext<'_>) -> Option<[String; 2]> {
    if set.shot.has_cue(cue::COPIES) {
        let total = format!("{} items in the whole company", number(set.truth));
        Some([total, "Each record is a copy of this total.".to_string()])
    } else {
        let lines = ["Version vector", "One count of writes per warehouse"];
        set.shot.has_cue(cue::ENTRIES).then(|| lines.map(str::to_string))
    }
}

/// Returns the changes that are listed in the sibling that `id` has received.
pub(super) fn changes(set: &SceneContext<'_>, id: NodeId) -> Option<String> {
    if !set.shot.has_cue(cue::CHANGES) {
        return None;
    }
    let versions = set.stock(id).record.versions();
    let value = &versions.iter().find(|it| it.dot.who != id)?.value;
    let each: Vec<String> = value.movements.values().map(|delta| signed(*delta)).collect();
    Some(format!("{} came with its list: {}", number(value.stock), each.join(", ")))
}
