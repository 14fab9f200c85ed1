//! The wording of the commands in the coordinator's menu: their labels ("Add up all balances"),
//! arguments and captions ("A customer transfers…"), and the error for an unknown command.

use super::names::account;
use crate::engine::message::Command;
use crate::engine::record::money;
use lesson::{Caption, caption};

pub(crate) const FROM: &str = "from";
pub(crate) const TO: &str = "to";
pub(crate) const AMOUNT: &str = "amount";
pub(crate) const TRANSFER: &str = "Transfer";
pub(crate) const SHARE: &str = "Share among all others";
pub(crate) const AUDIT: &str = "Add up all balances";
pub(crate) const COLLECT: &str = "Collect from all others";
pub(crate) const NO_COLLECT: &str =
    "money cannot be collected from several accounts with protocol=none";

pub(crate) fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}

pub(crate) fn describe_command(command: &Command) -> Caption {
    match command {
        Command::Transfer { from, to, amount } => caption!(
            "A customer transfers {} from {} to {}",
            money(*amount),
            account(*from),
            account(*to)
        ),
        Command::Share { from, amount } => {
            caption!("A customer shares {} of {} among the others", money(*amount), account(*from))
        }
        Command::Audit => caption!("The bank orders an audit of all balances"),
        Command::Collect { to, amount } => {
            caption!("A customer collects {} for {} from the others", money(*amount), account(*to))
        }
    }
}
