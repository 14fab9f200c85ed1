//! Text for commands: button labels, argument labels, captions and error messages.

use crate::engine::machine::{Action, Quantity};
use crate::engine::message::Command;
use lesson::{Caption, caption};

pub(crate) const WHAT: &str = "what";
pub(crate) const VALUE: &str = "value";
pub(crate) const SEND_READING: &str = "Send a reading";
pub(crate) const SEND_ALERT: &str = "Send a high temperature alert";
pub(crate) const READ: &str = "Read the machine's state";
pub(crate) const RESET: &str = "Reset the machine";
pub(crate) const SUBSCRIBE: &str = "Subscribe to the event stream";
pub(crate) const UNSUBSCRIBE: &str = "Unsubscribe";
pub(crate) const DAMAGE: &str = "Damage the log's disk";
pub(crate) const REPAIR: &str = "Put in a new disk";
pub(crate) const ADD: &str = "Add a voter";
pub(crate) const REMOVE: &str = "Remove a voter";
pub(crate) const TO_ADD: &str = "node to add";
pub(crate) const TO_REMOVE: &str = "node to remove";
pub(crate) const UNKNOWN_QUANTITY: &str = "a sensor reads temperature, vibration or energy";

pub(crate) fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}

pub(crate) fn no_addressee(code: &str) -> String {
    format!("“{code}” is not a Raft node")
}

/// Describes a command to `who` as a sentence without its full stop.
pub(crate) fn command_caption(who: Caption, command: &Command) -> Caption {
    match command {
        Command::Ask(Action::Reading(quantity, value)) => {
            let (word, unit) = (quantity.word(), quantity.unit());
            let article = if *quantity == Quantity::Energy { "an" } else { "a" };
            caption!("{who} measures {article} {word} of {value} {unit}")
        }
        Command::Ask(Action::Alert) => caption!("{who} measures a dangerous temperature"),
        Command::Ask(Action::Reset) => caption!("{who} orders a reset of the machine"),
        Command::Ask(Action::Read) => caption!("{who} checks the machine's state"),
        Command::Subscribe => caption!("{who} subscribes to the event stream"),
        Command::Unsubscribe => caption!("{who} unsubscribes from the event stream"),
        Command::Damage => caption!("The disk with the log of {who} is damaged"),
        Command::Repair => caption!("{who} gets a new disk for its log"),
        Command::Reconfigure(change) => caption!("{who} is asked to {change}"),
        Command::AskNode(action, _) => command_caption(who, &Command::Ask(*action)),
    }
}

/// Describes a repair command to a node that has not lost its log.
pub(crate) fn needs_no_repair(who: Caption) -> Caption {
    caption!("{who} is not waiting for repair, so it keeps its disk")
}
