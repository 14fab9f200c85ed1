//! Names the machine that a fault hits. If a node stands for a person, their device crashes or
//! pauses, and not the person.

/// The kinds of node that stand for people, each with their device.
pub type Devices = &'static [(&'static str, &'static str)];

/// Returns the subject of a sentence about a fault of a node: "Clinic A", or "Ana's computer".
pub fn machine_name(name: &str, kind: &str, devices: Devices) -> String {
    match devices.iter().find(|(own, _)| *own == kind) {
        Some((_, device)) => format!("{name}'s {device}"),
        None => name.to_string(),
    }
}
