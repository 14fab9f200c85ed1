//! The limits on a worksheet's items, options, points and text lengths. Its link, its file and a
//! student's hand-in each have a size limit. The error messages for "too long" and "too large" are
//! here. `validation.rs` checks a worksheet against the limits.

pub use super::validation::Problem;

use super::fields::clean;
use lesson::link::length;

/// Maximum number of items.
pub const ITEMS_MAX: usize = 40;
/// Maximum number of options of a multiple-choice question.
pub const OPTIONS_MAX: usize = 8;
/// Maximum points of an item.
pub const POINTS_MAX: u32 = 100;
/// Maximum number of characters in a title, in the ID field's label, or in a student's name.
pub const TITLE_CHARS_MAX: usize = 120;
/// Maximum number of characters in an option.
pub const OPTION_CHARS_MAX: usize = 300;
/// Maximum number of characters in a question, instructions or a free-text answer.
pub const TEXT_CHARS_MAX: usize = 2_000;
/// Maximum size of a worksheet's link in bytes, as [`length`] counts it.
pub const LINK_BYTES_MAX: usize = 64 * 1_024;
/// Maximum size of a hand-in in bytes, as [`length`] counts it.
pub const HAND_IN_BYTES_MAX: usize = 100 * 1_024;
/// Maximum size of a file in bytes. It leaves room for model answers and comments.
pub const FILE_BYTES_MAX: usize = 512 * 1_024;
/// Maximum size in bytes of a pasted text that is searched for a link. It is larger than the limits
/// on links, because percent-encoding can triple a link's size.
pub(super) const PASTED_MAX: usize = 4 * HAND_IN_BYTES_MAX;

/// Returns an error if `bytes` is over the size limit for worksheet files. Callers can check this
/// before they read the file.
pub fn check_file_size(bytes: usize) -> Result<(), String> {
    if bytes > FILE_BYTES_MAX {
        return Err(format!("a worksheet file can have {} KB", FILE_BYTES_MAX / 1_024));
    }
    Ok(())
}

/// Returns the error for a text with more than `max` characters. `what` names the text.
pub(super) fn too_long(what: &str, text: &str, max: usize) -> Option<String> {
    let count = clean(text).chars().count();
    (count > max).then(|| format!("{what} has {count} characters, and the limit is {max}"))
}

/// Returns the error for a link of more than `max` bytes. `what` names the link.
pub(super) fn too_large(what: &str, link: &str, max: usize) -> Option<String> {
    let (size, max) = (length(link).div_ceil(1_024), max / 1_024);
    (size > max).then(|| format!("{what} would have {size} KB, and the limit is {max} KB"))
}
