//! The labels of the commands and their arguments, and the errors for commands that are not
//! understood.

pub const ITEMS: &str = "items";
pub const WAREHOUSE: &str = "warehouse";
pub const VERSION: &str = "version";
pub const COUNTED: &str = "stock";
pub const RECEIVE: &str = "Receive";
pub const SHIP: &str = "Ship";
pub const READ: &str = "Read the record";
pub const SYNC: &str = "Sync";
pub const PICK: &str = "Keep one sibling";
pub const MERGE: &str = "Merge the siblings";
pub const COUNT: &str = "Enter a count";
pub const LOOK: &str = "Read the record";
pub const FORGET: &str = "Forget what was read";

pub const NO_VERSION: &str = "a version is named like A.2";
pub const NO_CLERKS: &str = "only a clerk can do this, and there is none with clerks=0";

pub fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}
