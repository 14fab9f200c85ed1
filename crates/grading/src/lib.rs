//! Grades a whole class from a list of the students' submissions. The list may have up to 64 MB.
//! The limit on its number of rows is in `hand_in.rs`.
//!
//! The input is a list of hand-ins, which are the links that students submit. They can be any mix
//! of solutions to exercises, solutions to per-student variants, and answers to a worksheet.
//!
//! A `Plan` says what to grade, and is made from exercises or a worksheet. A `Grader` takes the
//! plan and the list of hand-ins, and produces a `Gradebook`. The gradebook can be written as CSV,
//! with one row per student, or as `results.json`.
//!
//! This example grades a list with one hand-in:
//!
//! ```
//! use patternscope::exercise::gradebook::{Grader, Ids, Plan, Repeats};
//!
//! let catalog = patternscope::patterns::catalog();
//! let plan = Plan::parse("quorum?exercise=stale-read")?;
//! let mut grader = Grader::new(&catalog, plan, Ids::Detect)?;
//! grader.load("Ada quorum?exercise=stale-read&do=40ms.read.B".to_string());
//! while grader.advance(&catalog)? {}
//! assert_eq!(grader.gradebook(Repeats::Best).students[0].total(), 1.0);
//! # Ok::<(), String>(())
//! ```

mod compare;
mod grader;
pub mod hand_in;
mod identify;
mod judge;
mod links;
mod list;
pub mod marking;
mod plan;
mod read;
mod write;

use course::worksheet::Item;

#[cfg(not(target_arch = "wasm32"))]
pub use grader::check_is_plain_text;
pub use grader::{Grader, Ids};
pub use judge::points::{Grade, Status, points_text};
pub use plan::Plan;
pub use read::{ExaminedUpload, Upload};
pub use write::import::{FilledClassList, ImportReport, TargetColumns};
pub use write::policy::Policy;
pub use write::repeats::Repeats;
pub use write::students::Student;

/// Maximum size of a list of hand-ins, in bytes.
pub const BYTES_MAX: usize = 64 * 1_024 * 1_024;

/// The grades of a class.
#[derive(Clone, Debug, PartialEq)]
pub struct Gradebook {
    /// The items that can earn points, each with its number in the worksheet.
    pub items: Vec<(usize, Item)>,
    /// The headings of the columns that describe the students.
    pub headings: Vec<String>,
    /// The heading of the column from which the student IDs were read, if there is one.
    pub id_heading: Option<String>,
    /// The students, in order of their first row in the list.
    pub students: Vec<Student>,
    /// Sentences about problems that affect the whole class.
    pub warnings: Vec<String>,
}

impl Gradebook {
    /// Returns the highest possible total.
    pub fn max_points(&self) -> u32 {
        self.items.iter().map(|(_, item)| item.points).sum()
    }
}
