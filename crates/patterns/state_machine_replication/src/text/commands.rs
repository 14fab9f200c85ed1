//! Text for commands: button labels, argument labels, captions and error messages.

use crate::engine::machine::{Action, Quantity};
use crate::engine::message::Command;

pub const WHAT: &str = "what";
pub const VALUE: &str = "value";
pub const SEND_READING: &str = "Send a reading";
pub const SEND_ALERT: &str = "Send a high temperature alert";
pub const READ: &str = "Read the machine's state";
pub const RESET: &str = "Reset the machine";
pub const SUBSCRIBE: &str = "Subscribe to the event stream";
pub const UNSUBSCRIBE: &str = "Unsubscribe";
pub const DAMAGE: &str = "Damage the log's disk";
pub const REPAIR: &str = "Put in a new disk";
pub const ADD: &str = "Add a voter";
pub const REMOVE: &str = "Remove a voter";
pub const TO_ADD: &str = "node to add";
pub const TO_REMOVE: &str = "node to remove";
pub const UNKNOWN_QUANTITY: &str = "a sensor reads temperature, vibration or energy";

pub fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}

pub fn no_addressee(code: &str) -> String {
    format!("“{code}” is not a Raft node")
}

/// Describes a command to `who` as a sentence without its full stop.
pub fn command_caption(who: &str, command: &Command) -> String {
    match command {
        Command::Ask(Action::Reading(quantity, value)) => {
            let (word, unit) = (quantity.word(), quantity.unit());
            let article = if *quantity == Quantity::Energy { "an" } else { "a" };
            format!("{who} measures {article} {word} of {value} {unit}")
        }
        Command::Ask(Action::Alert) => format!("{who} measures a dangerous temperature"),
        Command::Ask(Action::Reset) => format!("{who} orders a reset of the machine"),
        Command::Ask(Action::Read) => format!("{who} checks the machine's state"),
        Command::Subscribe => format!("{who} subscribes to the event stream"),
        Command::Unsubscribe => format!("{who} unsubscribes from the event stream"),
        Command::Damage => format!("The disk with the log of {who} is damaged"),
        Command::Repair => format!("{who} gets a new disk for its log"),
        Command::Reconfigure(change) => format!("{who} is asked to {change}"),
        Command::AskNode(action, _) => command_caption(who, &Command::Ask(*action)),
    }
}

/// Describes a repair command to a node that has not lost its log.
pub fn needs_no_repair(who: &str) -> String {
    format!("{who} is not waiting for repair, so it keeps its disk")
}
