//! A lecturer's marking in the lab: what was assigned, the hand-ins, and the points and comments
//! given by hand. Everything else is derived by grading again.
//!
//! `marks.rs` ties points and comments to answers, and `class.rs` to students. `file.rs` has the
//! format, and `desk.rs` keeps the marking on a device.

mod attachments;
mod class;
mod copies;
mod desk;
mod file;
mod marks;

use crate::{Ids, Repeats, TargetColumns};
use course::unknown_fields::UnknownFields;
use std::rc::Rc;

pub use attachments::{Attachment, Earlier};
pub use copies::SuspectedCopy;
pub use desk::{MarkingSession, SaveStatus, Store};
pub use marks::{COMMENT_MAX, Mark, MarkedGradebook, Marks};

/// The content of a marking's file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marking {
    pub inputs: MarkingInputs,
    pub marks: Marks,
}

/// Everything that is needed to grade the class again.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MarkingInputs {
    /// The worksheet, or the links of the exercises.
    pub worksheet_or_links: String,
    pub pasted_hand_ins: Rc<str>,
    pub files: Vec<Attachment>,
    pub id_source: Ids,
    /// The rule for repeated hand-ins, if the lecturer has chosen one.
    pub repeats: Option<Repeats>,
    /// The list's columns for the results, if the lecturer has chosen any.
    pub targets: Option<TargetColumns>,
    pub unknown_fields: UnknownFields,
}

impl Marking {
    pub fn is_empty(&self) -> bool {
        self.inputs.size() == 0 && self.marks.is_empty()
    }
}

impl MarkingInputs {
    /// Returns the size of the texts and files, in bytes.
    pub fn size(&self) -> usize {
        let size = |it: &Attachment| it.path.len() + it.text.as_deref().map_or(0, str::len);
        let files: usize = self.files.iter().map(size).sum();
        self.worksheet_or_links.len() + self.pasted_hand_ins.len() + files
    }

    /// Whether there are both tasks and hand-ins.
    pub fn is_complete(&self) -> bool {
        !self.worksheet_or_links.trim().is_empty() && self.size() > self.worksheet_or_links.len()
    }
}
