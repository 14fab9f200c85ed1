//! Describes a network partition for the caption of the scene or ring view. The text looks like
//! "A, B | C, D". If only one direction is cut, the text looks like "A → C".

use crate::run::Trace;
use crate::sim::NodeId;

/// Returns one phrase for each group of cut connections after `event`: "A, B | C, D" where nothing
/// passes in either direction, and "A → C" where only that direction is cut.
#[doc(hidden)]
pub fn describe_cuts(trace: &Trace, event: u32) -> Vec<String> {
    let codes = |nodes: &[NodeId]| {
        nodes
            .iter()
            .map(|node| trace.cast[node.index()].code.as_str())
            .collect::<Vec<_>>()
            .join(", ")
    };
    let phrase = |group: &CutGroup| {
        let separator = if group.is_mutual { '|' } else { '→' };
        format!("{} {separator} {}", codes(&group.senders), codes(&group.receivers))
    };
    cut_groups(trace, event).iter().map(phrase).collect()
}

/// Nodes that cannot reach the same receivers.
pub(super) struct CutGroup {
    pub senders: Vec<NodeId>,
    pub receivers: Vec<NodeId>,
    /// Whether the opposite direction is cut too.
    pub is_mutual: bool,
}

/// Returns the cut connections after `event` in groups, the mutual ones first.
pub(super) fn cut_groups(trace: &Trace, event: u32) -> Vec<CutGroup> {
    let cuts = trace.stage().cuts(event);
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
    use crate::link::Link;
    use crate::patterns::catalog;

    #[test]
    fn splits_and_one_way_cuts_are_named_once() {
        for (interventions, expected) in [
            ("1ms.split.A,B", vec!["A, B | C, D, E"]),
            ("1ms.cut.A-C", vec!["A → C"]),
            ("1ms.split.A~2ms.heal", vec![]),
        ] {
            let link = Link::parse(&format!("quorum?skip=all&do={interventions}"));
            let trace = catalog().run(&link).expect("a known pattern");
            assert_eq!(describe_cuts(&trace, trace.last()), expected, "{interventions}");
        }
    }
}
