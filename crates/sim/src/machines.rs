//! Names the machine that a fault hits. If a node stands for a person, their device crashes or
//! pauses, and not the person.

/// Returns the subject of a sentence about a fault of a node: "Clinic A", or "Ana's computer".
pub fn machine_name(name: &str, kind: &str) -> String {
    let device = match (kind, name) {
        // "Ana's phone" is a device already.
        _ if name.contains("'s ") => return name.to_string(),
        ("clerk" | "operators" | "trader", _) => "computer",
        ("user", _) => "phone",
        ("crowd", _) => "app",
        // The failover manager has the same kind, but is a program.
        ("manager", "Portfolio manager") => "laptop",
        _ => return name.to_string(),
    };
    format!("{name}'s {device}")
}
