//! Names the machine that a fault hits. If a node stands for a person, their device crashes or
//! pauses, and not the person.

/// The kinds of node that stand for people, each with their device.
pub type DevicesByNodeKind = &'static [(&'static str, &'static str)];

/// Returns the subject of a sentence about a fault of a node: "Clinic A", or "Ana's computer".
pub fn fault_subject_phrase(name: &str, kind: &str, devices: DevicesByNodeKind) -> String {
    match devices.iter().find(|(own, _)| *own == kind) {
        Some((_, device)) => format!("{name}'s {device}"),
        None => name.to_string(),
    }
}
