//! The names that subtitles give the nodes, whose roles change in a failover.

use super::captions::title;
use crate::LeaderFollower;
use crate::engine::cast;
use crate::engine::note::Note;
use lesson::Shot;
use sim::NodeId;

/// Returns the name on a node's card, without its role if the event changes that.
pub(crate) fn name(shot: &Shot<'_, LeaderFollower>, id: NodeId) -> String {
    let changed = shot.find_current_note(|node, note| {
        matches!(note, Note::Promoted { .. } | Note::SteppedDown { .. }).then_some(node)
    });
    if changed == Some(id) { cast::name(id) } else { title(shot.world, id) }
}
