//! The wording of the commands in the coordinator's menu: their labels ("Add up all balances"),
//! arguments and captions ("A customer transfers…"), and the error for an unknown command.

use super::names::account;
use crate::engine::message::Command;
use crate::engine::record::money;

pub const FROM: &str = "from";
pub const TO: &str = "to";
pub const AMOUNT: &str = "amount";
pub const TRANSFER: &str = "Transfer";
pub const SHARE: &str = "Share among all others";
pub const AUDIT: &str = "Add up all balances";
pub const COLLECT: &str = "Collect from all others";
pub const NO_COLLECT: &str = "money cannot be collected from several accounts with protocol=none";

pub fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}

pub fn describe_command(command: &Command) -> String {
    match command {
        Command::Transfer { from, to, amount } => format!(
            "A customer transfers {} from {} to {}",
            money(*amount),
            account(*from),
            account(*to)
        ),
        Command::Share { from, amount } => {
            format!("A customer shares {} of {} among the others", money(*amount), account(*from))
        }
        Command::Audit => "The bank orders an audit of all balances".to_string(),
        Command::Collect { to, amount } => {
            format!("A customer collects {} for {} from the others", money(*amount), account(*to))
        }
    }
}
