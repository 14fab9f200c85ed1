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
//! [`Grader`] drives five stages. Each is a folder, and takes the values of those before it:
//!
//! | Stage | Result |
//! |---|---|
//! | `read` | `Submissions`: the rows of the lists, and each file with its owner |
//! | `identify` | `Class`: the student of each row and file |
//! | `judge` | `Judged`: the points for each answer |
//! | `compare` | `Findings`: the flags |
//! | `write` | [`Gradebook`], and the files that are made from it |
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
mod task;
mod write;

pub use grader::Grader;
pub use identify::Ids;
pub use judge::points::{Grade, Status, points_text};
pub use plan::Plan;
#[cfg(not(target_arch = "wasm32"))]
pub use read::check_is_plain_text;
pub use read::{ExaminedUpload, Upload};
pub use write::Gradebook;
pub use write::import::{FilledClassList, ImportReport, TargetColumns};
pub use write::policy::Policy;
pub use write::repeats::Repeats;
pub use write::students::Student;

/// Maximum size of a list of hand-ins, in bytes.
pub const BYTES_MAX: usize = 64 * 1_024 * 1_024;
