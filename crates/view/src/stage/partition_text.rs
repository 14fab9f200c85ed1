//! Describes the cut connections for the caption of a scene, with the names in the picture.

use lesson::kit::words::english_list;
use lesson::run::Trace;
use sim::NodeId;

/// Maximum number of names in a list.
const NAMES_MAX: usize = 4;
/// Maximum number of groups of cut connections that are named.
const GROUPS_MAX: usize = 3;

/// Returns one phrase for each group of cut connections after `event`. A split names all its sides
/// but the largest.
pub fn describe_cuts(trace: &Trace, event: u32) -> Vec<String> {
    let mut groups = cut_groups(trace, event);
    let sides = groups.iter().enumerate().filter(|(_, group)| group.isolates_senders(trace));
    let side_nodes: usize = sides.clone().map(|(_, group)| group.senders.len()).sum();
    if side_nodes == trace.cast.len()
        && let Some((largest, _)) = sides.max_by_key(|(_, group)| group.senders.len())
    {
        groups.remove(largest);
    }
    let mut phrases: Vec<_> = groups.iter().take(GROUPS_MAX).map(|it| phrase(trace, it)).collect();
    if groups.len() > GROUPS_MAX {
        phrases.push("more connections are cut".to_string());
    }
    phrases
}

fn phrase(trace: &Trace, group: &CutGroup) -> String {
    let CutGroup { senders, receivers, is_mutual } = group;
    let named = |nodes: &[NodeId]| names(trace, nodes, NAMES_MAX);
    if group.isolates_senders(trace) {
        let side = if receivers.len() < senders.len() { receivers } else { senders };
        let verb = if side.len() == 1 { "is" } else { "are" };
        return format!("{} {verb} cut off from the rest", named(side));
    }
    let verb = if *is_mutual { "cannot talk with" } else { "cannot send to" };
    format!("{} {verb} {}", named(senders), named(receivers))
}

/// Lists up to `most` of `nodes`, and counts the rest.
pub(super) fn names(trace: &Trace, nodes: &[NodeId], most: usize) -> String {
    let mut names: Vec<String> =
        nodes.iter().take(most).map(|it| trace.name_in_fault_text(*it)).collect();
    if nodes.len() > most {
        names.push(format!("{} more", nodes.len() - most));
    }
    english_list(&names)
}

/// Nodes that cannot reach the same receivers.
pub(super) struct CutGroup {
    pub senders: Vec<NodeId>,
    pub receivers: Vec<NodeId>,
    /// Whether the opposite direction is cut too.
    pub is_mutual: bool,
}

impl CutGroup {
    /// Whether nothing passes between the senders and all other nodes.
    pub fn isolates_senders(&self, trace: &Trace) -> bool {
        self.is_mutual && self.senders.len() + self.receivers.len() == trace.cast.len()
    }
}

/// Returns the cut connections after `event` in groups, the mutual ones first.
pub(super) fn cut_groups(trace: &Trace, event: u32) -> Vec<CutGroup> {
    let cuts = trace.state_queries().cut_connections(event);
    let mut all: Vec<CutGroup> = Vec::new();
    for is_mutual in [true, false] {
        let mut groups: Vec<CutGroup> = Vec::new();
        for outgoing in cuts.as_slice().chunk_by(|a, b| a.0 == b.0) {
            let from = outgoing[0].0;
            let mut receivers: Vec<NodeId> = outgoing.iter().map(|(_, to)| *to).collect();
            receivers.retain(|to| cuts.contains(&(*to, from)) == is_mutual);
            match groups.iter_mut().find(|group| group.receivers == receivers) {
                Some(group) => group.senders.push(from),
                None if receivers.is_empty() => {}
                None => groups.push(CutGroup { senders: vec![from], receivers, is_mutual }),
            }
        }
        for group in groups {
            // A two-way cut gives both "A | B" and "B | A". Keep only the first.
            if !all.iter().any(|it| it.senders == group.receivers && it.receivers == group.senders)
            {
                all.push(group);
            }
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::describe_cuts;
    use crate::patterns::catalog;
    use lesson::link::Link;

    #[test]
    fn splits_and_one_way_cuts_are_named_once() {
        for (interventions, expected) in [
            ("1ms.split.A,B", vec!["Clinic A and Clinic B are cut off from the rest"]),
            ("1ms.split.A,B,C,D", vec!["Clinic E is cut off from the rest"]),
            (
                "1ms.split.B~2ms.split.E",
                vec!["Clinic B is cut off from the rest", "Clinic E is cut off from the rest"],
            ),
            ("1ms.cut.A-C~2ms.cut.C-A", vec!["Clinic A cannot talk with Clinic C"]),
            ("1ms.cut.A-C", vec!["Clinic A cannot send to Clinic C"]),
            ("1ms.split.A~2ms.heal", vec![]),
        ] {
            let link = Link::parse(&format!("quorum?skip=all&do={interventions}"));
            let trace = catalog().run(&link).expect("a known pattern");
            assert_eq!(describe_cuts(&trace, trace.last()), expected, "{interventions}");
        }
    }
}
