//! The general wording of the feed: rounded durations, and the titles of interventions that a
//! pattern does not word itself.

use super::buttons::ActionStyle;
use super::play::Play;
use crate::kit::words::english_list;
use crate::lesson::Lesson;
use crate::run::trace::NodeInfo;
use sim::fault::{Fault, Intervention, MessageFault};
use sim::machines::DevicesByNodeKind;
use sim::time::{NodeId, Span, TRUE_RATE_PPM};

/// Formats a duration for prose, with at most three digits: "57 ms", "1.05 s", "12.4 s".
pub fn duration(Span(us): Span) -> String {
    let rounded = |unit: u64| us.saturating_add(unit / 2) / unit;
    match us {
        1..950 => format!("0.{}\u{a0}ms", rounded(100).max(1)),
        0..999_500 => format!("{}\u{a0}ms", rounded(1_000)),
        999_500..9_995_000 => {
            format!("{}.{:02}\u{a0}s", rounded(10_000) / 100, rounded(10_000) % 100)
        }
        9_995_000..99_950_000 => {
            format!("{}.{}\u{a0}s", rounded(100_000) / 10, rounded(100_000) % 10)
        }
        _ => format!("{}\u{a0}s", rounded(1_000_000)),
    }
}

/// Returns the look of an intervention, and its title without a subject: "crashed Node C".
pub(crate) fn title<L: Lesson, P: Play<L>>(
    intervention: &Intervention<L>,
    cast: &[NodeInfo],
) -> (ActionStyle, String) {
    let name = |node: NodeId| &cast[node.index()].name;
    match intervention {
        Intervention::Command(node, command) => {
            (P::command_style(command), format!("gave {} a command: {command}", name(*node)))
        }
        Intervention::Fault(fault) => fault_title(fault, cast, L::devices_by_node_kind()),
        Intervention::MessageFault(message, message_fault) => {
            let verb = match message_fault {
                MessageFault::Drop => "dropped",
                MessageFault::Duplicate => "duplicated",
                MessageFault::Hold => "held back",
                MessageFault::Deliver => "delivered",
                MessageFault::Delay(_) => "delayed",
            };
            let (from, to) = (name(message.from), name(message.to));
            (ActionStyle::NetworkFault, format!("{verb} a message from {from} to {to}"))
        }
    }
}

/// Returns the title of **Repair everything**, which leaves the faults `lasting`.
pub(crate) fn repair_title(lasting: &[String]) -> &'static str {
    if lasting.is_empty() { "repaired everything" } else { "repaired what can be repaired" }
}

fn fault_title(
    fault: &Fault,
    cast: &[NodeInfo],
    devices: DevicesByNodeKind,
) -> (ActionStyle, String) {
    let name = fault.node().map(|node| cast[node.index()].machine(devices)).unwrap_or_default();
    match fault {
        Fault::Crash(_) => (ActionStyle::Crash, format!("crashed {name}")),
        Fault::CrashAfter(..) => {
            (ActionStyle::Crash, format!("set {name} to crash while it sends"))
        }
        Fault::Restart(_) => (ActionStyle::Repair, format!("restarted {name}")),
        Fault::Pause(_) => (ActionStyle::Pause, format!("paused {name}")),
        Fault::Resume(_) => (ActionStyle::Repair, format!("resumed {name}")),
        Fault::Heal => (ActionStyle::Repair, "healed the network".to_string()),
        Fault::Clock(_, 0, TRUE_RATE_PPM) => {
            (ActionStyle::Repair, format!("reset the clock of {name}"))
        }
        Fault::Clock(..) => (ActionStyle::Pause, format!("changed the clock of {name}")),
        Fault::Disk(_, None) => (ActionStyle::Repair, format!("restored the disk speed of {name}")),
        Fault::Disk(..) => (ActionStyle::Pause, format!("changed the disk speed of {name}")),
        Fault::Cut(pairs) => (ActionStyle::NetworkFault, cut_title(pairs, cast)),
    }
}

/// Names the smaller side of a split into two groups.
fn cut_title(pairs: &[(NodeId, NodeId)], cast: &[NodeInfo]) -> String {
    // Nodes that cannot be cut off are on neither side.
    let is_affected = |node: &NodeId| pairs.iter().any(|(from, to)| from == node || to == node);
    let ids = (0..).map(NodeId).take(cast.len()).filter(is_affected);
    let (far, near): (Vec<NodeId>, Vec<NodeId>) =
        ids.partition(|node| pairs.contains(&(NodeId(0), *node)));
    let smaller = if far.len() <= near.len() { &far } else { &near };
    if pairs.len() != 2 * far.len() * near.len() || !(1..=3).contains(&smaller.len()) {
        return "split the network".to_string();
    }
    let names: Vec<&str> = smaller.iter().map(|node| cast[node.index()].name.as_str()).collect();
    format!("cut off {}", english_list(&names))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_have_at_most_three_digits() {
        let all = [0, 40, 949, 950, 57_400, 999_600, 1_050_000, 12_440_000, 123_000_000];
        let texts = all.map(|us| duration(Span(us)).replace('\u{a0}', ""));
        assert_eq!(texts.join(" "), "0ms 0.1ms 0.9ms 1ms 57ms 1.00s 1.05s 12.4s 123s");
    }
}
