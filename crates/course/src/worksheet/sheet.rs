//! [`Sheet`], a worksheet together with whether it is assessed. Files and links are read into it
//! and written from it, and the page and the grader use it.

use super::{Item, Worksheet, file, limits, link_format};
use std::ops::{Deref, DerefMut};

/// A worksheet that may be assessed. Its introduction is only the lecturer's own text.
///
/// It dereferences to its contents. Pass on the `Sheet` itself to anything that writes a file or a
/// link, because the contents do not say whether they are assessed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sheet {
    pub(crate) worksheet: Worksheet,
    pub(crate) is_assessed: bool,
}

impl Sheet {
    /// Parses a worksheet's link, or a text that contains it, and checks it against the limits.
    pub fn from_link(text: &str) -> Result<Sheet, String> {
        link_format::read_worksheet(text)?.checked()
    }

    /// Returns the students' link, which never contains an answer key.
    pub fn to_link(&self) -> String {
        link_format::write_worksheet(&self.without_keys())
    }

    /// Parses a worksheet's file, and checks it against the limits.
    pub fn from_file(text: &str) -> Result<Sheet, String> {
        limits::check_file_size(text.len())?;
        Sheet::from_draft(text)?.checked()
    }

    /// Parses a file that may be unfinished or over the limits, so that it can be edited.
    pub fn from_draft(text: &str) -> Result<Sheet, String> {
        file::read(text)
    }

    /// Returns the text of the lecturer's file, which contains the answer keys.
    pub fn to_file(&self) -> String {
        file::write(self)
    }

    /// Returns the worksheet as students get it.
    pub fn without_keys(&self) -> Sheet {
        Sheet { worksheet: self.worksheet.without_keys(), is_assessed: self.is_assessed }
    }

    /// Whether the lab withholds hints and explanations from the students.
    pub fn is_assessed(&self) -> bool {
        self.is_assessed
    }

    /// Makes the worksheet assessed if it is not, and the other way around.
    pub fn toggle_assessed(&mut self) {
        self.is_assessed = !self.is_assessed;
    }

    /// Creates an untitled worksheet that is not assessed.
    pub(crate) fn with_items(items: Vec<Item>) -> Sheet {
        Sheet { worksheet: Worksheet { items, ..Worksheet::default() }, is_assessed: false }
    }

    fn checked(self) -> Result<Sheet, String> {
        match self.problems().first() {
            Some(problem) => Err(problem.to_string()),
            None => Ok(self),
        }
    }
}

impl Deref for Sheet {
    type Target = Worksheet;

    fn deref(&self) -> &Worksheet {
        &self.worksheet
    }
}

impl DerefMut for Sheet {
    fn deref_mut(&mut self) -> &mut Worksheet {
        &mut self.worksheet
    }
}
