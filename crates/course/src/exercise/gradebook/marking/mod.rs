//! A lecturer's marking in the lab: what was assigned, the hand-ins, and the points and comments
//! given by hand. Everything else is derived by grading again.
//!
//! `marks.rs` ties points and comments to answers, and `class.rs` to students. `file.rs` has the
//! format, and `desk.rs` keeps the marking on a device.

mod class;
mod copies;
mod desk;
mod file;
mod marks;

use super::uploads::{are_of_different_students, is_binary};
use super::{Ids, Repeats, TargetColumns};
use crate::unknown_fields::UnknownFields;
use std::rc::Rc;

pub use copies::SuspectedCopy;
pub use desk::{MarkingSession, SaveStatus, Store};
pub use marks::{COMMENT_MAX, Mark, MarkedGradebook, Marks, parse_points};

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
    pub repeats: Repeats,
    /// The list's columns for the results, if the lecturer has chosen any.
    pub targets: Option<TargetColumns>,
    pub unknown_fields: UnknownFields,
}

/// A file of hand-ins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attachment {
    /// The file's name, after its folders if a folder was chosen.
    pub path: String,
    /// The text, or a clause that says why there is none.
    pub text: Result<Rc<str>, String>,
}

/// The effect of [`MarkingInputs::attach`] on an earlier file with the same path.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Earlier {
    /// There was none, or it had the same content or none that could be read.
    Absent,
    Replaced,
    /// It stays, because the new file is empty or unreadable, or is another student's.
    Kept,
}

impl Attachment {
    fn readable_text(&self) -> Option<&str> {
        self.text.as_deref().ok().filter(|it| !it.trim().is_empty() && !is_binary(it))
    }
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

    /// Adds `file`, in the place of any earlier version with the same path.
    pub fn attach(&mut self, file: Attachment) -> Earlier {
        let (mut earlier, mut place, mut at) = (Earlier::Absent, None, 0);
        self.files.retain(|old| {
            let effect = (old.path == file.path).then(|| effect_on(old, &file));
            if let Some(effect) = effect.filter(|_| earlier != Earlier::Replaced) {
                earlier = if effect == Earlier::Absent { earlier } else { effect };
            }
            let stays = effect.is_none_or(|it| it == Earlier::Kept);
            place = place.or((!stays).then_some(at));
            at += 1;
            stays
        });
        // The files of one chosen folder stay together.
        let folder = file.path.split_once('/').map(|it| it.0);
        let is_beside = |old: &Attachment| old.path.split_once('/').map(|it| it.0) == folder;
        let after = || folder.and(self.files.iter().rposition(is_beside)).map(|at| at + 1);
        self.files.insert(place.or_else(after).unwrap_or(self.files.len()), file);
        earlier
    }
}

/// Returns what becomes of `old` when `new` is attached, which has the same path.
fn effect_on(old: &Attachment, new: &Attachment) -> Earlier {
    match (old.readable_text(), new.readable_text()) {
        (None, _) => Earlier::Absent,
        (Some(one), Some(other)) if one == other => Earlier::Absent,
        (Some(one), Some(other)) if !are_of_different_students(&new.path, [one, other]) => {
            Earlier::Replaced
        }
        (Some(_), _) => Earlier::Kept,
    }
}
