//! The text of the commands: their labels and arguments, the suggested comments (such as "Where
//! to?"), and the error for a command that is not understood.

pub(crate) const USER: &str = "user";
pub(crate) const COMMENT: &str = "comment";
pub(crate) const COMMENTS: &[&str] = &["Where to?", "To the lake!", "Have fun!", "Me too!"];
pub(crate) const LIKE: &str = "Like";
pub(crate) const UNLIKE: &str = "Unlike";
pub(crate) const DOUBLE: &str = "Double-click like";
pub(crate) const WRITE_COMMENT: &str = "Comment";
pub(crate) const SYNC: &str = "Sync";

pub(crate) fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}
