//! The wording of the story's prediction questions, their answers, and the reasons that no story
//! part gives. `ALTERNATE_ANSWERS` refers to the answers by index.

use crate::record::clinic;
use crate::sim::NodeId;

/// Returns `None` if no clinic is down.
pub(crate) fn write(down: &[NodeId], at: NodeId) -> Option<String> {
    let down = match down {
        [] => return None,
        [one] => format!("{} is", clinic(*one)),
        _ => format!("{} clinics are", down.len()),
    };
    Some(format!("{down} down. What will happen to the write at {}?", clinic(at)))
}

pub(crate) const WRITE_ANSWERS: [&str; 3] =
    ["The other clinics are enough", "It succeeds once every clinic has it", "It fails"];

pub(crate) fn restart(node: NodeId) -> String {
    format!("{} lacks the newest version. Will it get it before the next read?", clinic(node))
}

pub(crate) const RESTART_ANSWERS: [&str; 3] = [
    "No, its copy is still old when a doctor reads",
    "Yes, another clinic sends it unprompted",
    "Yes, the original message arrives late",
];

pub(crate) fn still_old(node: NodeId) -> String {
    format!(
        "No message has brought that version to {} yet, and a restart fetches nothing. So its copy \
         is still old when the read begins.",
        clinic(node)
    )
}

pub(crate) fn by_hint(from: NodeId, to: NodeId) -> String {
    let (from, to) = (clinic(from), clinic(to));
    format!("{from} kept a hint for {to} and has now delivered it. This is called hinted handoff.")
}

pub(crate) fn by_anti_entropy(from: NodeId, to: NodeId) -> String {
    let (from, to) = (clinic(from), clinic(to));
    format!("Clinics compare their copies at intervals (anti-entropy), so {to} got it from {from}.")
}

pub(crate) fn by_late_write(from: NodeId, to: NodeId) -> String {
    let (from, to) = (clinic(from), clinic(to));
    format!("The write from {from} was slow but not lost, and {to} has now stored it.")
}

pub(crate) fn read(at: NodeId) -> String {
    format!("The clinics' copies differ. What will the doctor at {} see?", clinic(at))
}

pub(crate) const READ_ANSWERS: [&str; 4] = [
    "The latest confirmed write",
    "An old version",
    "An error",
    "A write that was never confirmed",
];
