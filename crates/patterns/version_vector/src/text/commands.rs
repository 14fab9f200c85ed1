//! The labels of the commands and their arguments, and the errors for commands that are not
//! understood.

pub(crate) const ITEMS: &str = "items";
pub(crate) const WAREHOUSE: &str = "warehouse";
pub(crate) const VERSION: &str = "version";
pub(crate) const COUNTED: &str = "stock";
pub(crate) const RECEIVE: &str = "Receive";
pub(crate) const SHIP: &str = "Ship";
pub(crate) const READ: &str = "Read the record";
pub(crate) const SYNC: &str = "Sync";
pub(crate) const PICK: &str = "Keep one sibling";
pub(crate) const MERGE: &str = "Merge the siblings";
pub(crate) const COUNT: &str = "Enter a count";
pub(crate) const LOOK: &str = "Read the record";
pub(crate) const FORGET: &str = "Forget what was read";

pub(crate) const NO_VERSION: &str = "a version is named like A.2";
pub(crate) const NO_CLERKS: &str = "only a clerk can do this, and there is none with clerks=0";

pub(crate) fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}
