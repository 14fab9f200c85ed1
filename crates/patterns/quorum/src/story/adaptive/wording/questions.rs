//! The wording of the story's prediction questions, their answers, and the reasons for the right
//! one. `ALTERNATE_ANSWERS` refers to the answers by index.

use crate::engine::record::clinic;
use lesson::kit::words::pluralize;
use sim::NodeId;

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

pub(crate) const WRITE_REASONS: [&str; 3] = [
    "A write does not wait for any particular clinic, so those that are running can confirm it.",
    "The write had enough acknowledgements only once every clinic was running and had answered.",
    "A clinic that is down cannot acknowledge the write, and too few others did so in time.",
];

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
    format!("The clinics' copies differ. What will Doctor 2 see at {}?", clinic(at))
}

pub(crate) const READ_ANSWERS: [&str; 4] = [
    "For sure, the latest confirmed write",
    "Possibly an old version",
    "An error",
    "For sure, a write that was never confirmed",
];

pub(crate) const TOO_FEW_LACK: &str = "\
Too few of the clinics that she can reach lack that write to make up a read quorum by \
themselves.";

pub(crate) const TOO_FEW_ANSWER: &str =
    "A read that too few clinics answer fails, instead of returning a chart that may be stale.";

pub(crate) const LACKS_NEWEST: &str = "A clinic had a newer version than the one that she got.";

/// `lacking` clinics lacked the newest version when a read began that waits for `needs` replies.
pub(crate) fn may_miss(lacking: usize, needs: u16) -> String {
    format!(
        "{} lacked the newest version, and the read waits for only {}. So its result depends on \
         which clinics answer first.",
        pluralize(lacking as u64, "running clinic"),
        pluralize(needs, "answer")
    )
}
