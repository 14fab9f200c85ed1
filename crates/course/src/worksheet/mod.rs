//! A worksheet is a list of chapters, runs, exercises and questions that a lecturer hands out. This
//! file has the format version, and the fingerprint that ties a student's answers to the worksheet.
//!
//! A lecturer keeps a worksheet as a file, which includes the answer keys. Students get the
//! worksheet as a link, without the keys. Each student hands in all answers as another link, a
//! `Submission`.
//!
//! 1. `Worksheet::from_file` reads the lecturer's file, and `to_link` makes the students' link.
//! 2. A student opens that link and answers in the page, which makes the hand-in link.
//! 3. The grader reads the hand-in with `Submission::from_link`, and checks it against the keys in
//!    the lecturer's file.
//!
//! This example does step 1, and shows that the link holds everything but the keys:
//!
//! ```
//! use patternscope::worksheet::Worksheet;
//!
//! let file = "worksheet 1\ntitle Majorities\nchoice How many of 5?\noption 2\nright 3\n";
//! let sheet = Worksheet::from_file(file)?;
//! let sent = Worksheet::from_link(&sheet.to_link())?;
//! assert_eq!(sent, sheet.without_keys());
//! assert_eq!(sent.fingerprint(), sheet.fingerprint());
//! # Ok::<(), String>(())
//! ```
//!
//! The lecturer's file and the students' link are two encodings of the same list of fields
//! (`fields.rs`). Reading and writing them does not load any pattern's engine. Errors are sentences
//! for the user, without a final period.

mod fields;
mod file;
mod item;
pub mod limits;
mod link_format;
mod submission;
mod validation;

use lesson::run::digest::{HASH_START, extend_hash};

pub use item::{Item, Kind};
pub use limits::Problem;
pub use submission::{Answer, Submission};

/// The name of the worksheet page in links.
pub const PAGE_NAME: &str = "worksheet";

/// The version of the file and link formats.
const VERSION: u32 = 1;

/// A worksheet, with or without its answer keys.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Worksheet {
    /// The title.
    pub title: String,
    /// The text above the first item. May be empty.
    pub intro: String,
    /// The label of the field for the student ID, such as "University email". May be empty.
    pub id_label: String,
    /// The items, in order.
    pub items: Vec<Item>,
    /// Whether the lab withholds hints and explanations from the students.
    pub is_assessed: bool,
}

impl Worksheet {
    /// Parses a worksheet's link, or a text that contains it, and checks it against the [`limits`].
    pub fn from_link(text: &str) -> Result<Worksheet, String> {
        link_format::read_worksheet(text)?.checked()
    }

    /// Returns the students' link, `/worksheet?v=1&…`, which never contains an answer key.
    pub fn to_link(&self) -> String {
        link_format::write_worksheet(&self.without_keys())
    }

    /// Parses a worksheet's file, and checks it against the [`limits`].
    pub fn from_file(text: &str) -> Result<Worksheet, String> {
        limits::check_file_size(text.len())?;
        Worksheet::from_draft(text)?.checked()
    }

    /// Parses a file that may be unfinished or over the limits, so that it can be edited.
    pub fn from_draft(text: &str) -> Result<Worksheet, String> {
        file::read(text)
    }

    /// Returns the text of the lecturer's file, which contains the answer keys.
    pub fn to_file(&self) -> String {
        file::write(self)
    }

    /// Whether `text` contains the start of a worksheet's link.
    pub fn is_link(text: &str) -> bool {
        link_format::starts_with_field(text, link_format::WORKSHEET)
    }

    /// Whether `text` starts like a worksheet's file.
    pub fn is_file(text: &str) -> bool {
        file::has_header(text)
    }

    /// Returns the worksheet as students get it. It has no answer keys, and no attempted solutions
    /// that were left in the links of its exercises.
    pub fn without_keys(&self) -> Worksheet {
        Worksheet { items: self.items.iter().map(Item::without_key).collect(), ..self.clone() }
    }

    /// Returns the sum of the items' points.
    pub fn points(&self) -> u32 {
        self.items.iter().fold(0, |sum, item| sum.saturating_add(item.points))
    }

    /// Returns the hash by which a hand-in identifies its worksheet. The hash covers only the title
    /// and what each item asks. The lecturer can therefore correct answer keys, points,
    /// instructions, the ID's label and whether it is assessed, without invalidating hand-ins.
    pub fn fingerprint(&self) -> String {
        let asked = self.items.iter().flat_map(Item::identity);
        short_hash(std::iter::once(fields::clean(&self.title)).chain(asked))
    }

    fn checked(self) -> Result<Worksheet, String> {
        match self.problems().first() {
            Some(problem) => Err(problem.to_string()),
            None => Ok(self),
        }
    }
}

/// Hashes `texts` to 8 hexadecimal digits. This detects accidents, not forgeries.
fn short_hash(texts: impl Iterator<Item = String>) -> String {
    let hash = texts.fold(HASH_START, |hash, text| extend_hash(hash, &text));
    format!("{:08x}", (hash ^ hash >> 32) & 0xffff_ffff)
}
