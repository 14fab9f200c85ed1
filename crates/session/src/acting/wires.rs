//! The connections in a story's scene, which a click offers to cut or to reconnect. A scene marks
//! one by a key that ends with the ids of its two nodes, as `track-0-2` and `cut-track-0-2` do.

use crate::ActingView;
use lesson::link::intervention::AnyIntervention;
use sim::NodeId;

impl ActingView<'_> {
    /// Returns the ends of the connection that the scene's item with this key draws, if a fault
    /// there stays in the story.
    pub fn wire_ends(self, key: &str) -> Option<[NodeId; 2]> {
        let (one, other) = key.rsplit_once("track-")?.1.split_once('-')?;
        let ends = [NodeId(one.parse().ok()?), NodeId(other.parse().ok()?)];
        let exist = ends.iter().all(|node| node.index() < self.trace().cast.len());
        (exist && ends[0] != ends[1] && self.story().keeps_faults_in_story()).then_some(ends)
    }

    /// Returns the interventions that cut the connection between `ends` in both directions, or the
    /// one that reconnects it if it is cut now.
    pub fn wire_toggle(self, [one, other]: [NodeId; 2]) -> Vec<AnyIntervention> {
        let cuts = self.trace().state_queries().cut_connections(self.cursor());
        if cuts.contains(&(one, other)) || cuts.contains(&(other, one)) {
            return vec![AnyIntervention::Heal];
        }
        let is_leaf = |node: &NodeId| {
            self.trace().links.iter().filter(|(a, b)| [a, b].contains(&node)).count() == 1
        };
        match [one, other].into_iter().find(is_leaf) {
            Some(leaf) => vec![AnyIntervention::partition([leaf])],
            None => [(one, other), (other, one)]
                .map(|(from, to)| AnyIntervention::cut_connections(vec![from], vec![to]))
                .to_vec(),
        }
    }
}
