//! The devices of the released `describe_fault`, which is not told the pattern of its cast.

use crate::link::actor::Actor;
use crate::sim::machines::Devices;

const RELEASED: Devices = &[
    ("clerk", "computer"),
    ("operators", "computer"),
    ("trader", "computer"),
    ("user", "phone"),
    ("crowd", "app"),
];

pub(crate) fn guess(actor: &Actor) -> Devices {
    match actor.name.as_str() {
        // The failover manager has the same kind, but is a program.
        "Portfolio manager" => &[("manager", "laptop")],
        // "Ana's phone" is a device already.
        name if name.contains("'s ") => &[],
        _ => RELEASED,
    }
}
