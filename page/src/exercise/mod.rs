//! Exercises: listing, solving, authoring and grading them.

mod copy;
pub mod editor;
mod minimality;
pub mod goals;
pub mod grading;
pub mod list;
pub mod solve;
mod solver;
pub mod student;
mod variant;

use crate::browser::read_file;
use web_sys::HtmlInputElement;

/// Reads the chosen file and clears the input, so that the same file can be chosen again.
fn read_chosen_file(field: &HtmlInputElement, notify: impl FnOnce(Vec<u8>) + 'static) {
    let Some(file) = field.files().and_then(|files| files.get(0)) else { return };
    field.set_value("");
    read_file(&file, notify);
}
