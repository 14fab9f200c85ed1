//! Reads and judges a class list of up to 10,000 rows, given as a CSV export or as pasted lines.
//! Each row is a hand-in: a student's solution, submitted as a link. `ExerciseGrader` grades such a
//! list for one exercise. The page and the command line use `Grader` instead.
//!
//! For example, this is a line of input:
//!
//! ```text
//! Student 1, https://lab.example.edu/#/quorum?exercise=lost-write&do=…
//! ```
//!
//! The resulting CSV, below, says that the hand-in on line 1 solves the exercise with 2
//! interventions. The columns `reason` and `same_as` are empty.
//!
//! ```text
//! line,name,solved,interventions,reason,same_as,link
//! 1,Student 1,yes,2,,,quorum?exercise=lost-write&do=…
//! ```
//!
//! The exercise is defined by the lecturer's copy, never by a student's link. Only two things are
//! taken from a hand-in: its interventions, and its values for the settings that students may
//! change.

use crate::links::wrapped;
use crate::list::{self, List};
use course::catalog::Catalog;
use course::exercise::Exercise;
use lesson::link::Link;
use lesson::run::trace::NodeInfo;

use crate::judge::exercise::{Judge, Judgment, NO_LINK};
pub use crate::judge::result_row::{CSV_HEADER, Row, csv};
pub use crate::list::HandIn;

/// Maximum number of hand-ins that are graded.
pub const LINES_MAX: usize = 10_000;

/// Grades the hand-ins for one exercise, one at a time. For several exercises, worksheets and near
/// copies, see [`Grader`](crate::Grader).
pub struct ExerciseGrader {
    judge: Judge,
    cast: Vec<NodeInfo>,
}

impl ExerciseGrader {
    /// Creates a grader for the exercise that `link` names or defines. The error is a message for
    /// the user.
    pub fn new(catalog: &Catalog, link: &Link) -> Result<ExerciseGrader, String> {
        let judge = Judge::new(catalog, link)?;
        Ok(ExerciseGrader { cast: judge.cast(catalog), judge })
    }

    /// Returns the exercise being graded.
    pub fn exercise(&self) -> &Exercise {
        &self.judge.exercise
    }

    /// Splits a list into hand-ins, skipping its header and blank rows. Returns at most
    /// [`LINES_MAX`] + 1 of them, so that the caller can tell that a list is too long.
    pub fn split_hand_ins(&self, text: &str) -> Vec<HandIn> {
        let (mut list, text) = (List::default(), wrapped::rejoin(text));
        while list.hand_ins.len() <= LINES_MAX && list.read(&text, &self.cast, 1) {}
        list.drop_lecturers_links();
        list.take_ids(None);
        list.hand_ins
    }

    /// Grades a single line; returns `None` for a blank one. For a whole list, use
    /// [`ExerciseGrader::split_hand_ins`].
    pub fn grade_line(&mut self, catalog: &Catalog, line: u32, text: &str) -> Option<Row> {
        let hand_in = list::read_one(line, text, &self.cast)?;
        Some(self.grade_hand_in(catalog, &hand_in))
    }

    /// Grades one entry of a list.
    pub fn grade_hand_in(&mut self, catalog: &Catalog, hand_in: &HandIn) -> Row {
        let student = hand_in.identity().id;
        let is_valid = |link: &Link| self.judge.understands(catalog, link);
        let links = hand_in.links.iter().map(|it| it.parse(catalog, is_valid)).collect();
        let links = self.judge.candidates(links);
        let grade = |link| self.judge.grade(catalog, hand_in, link, student.as_deref()).row;
        let best = links.into_iter().map(grade).min_by_key(|row| !row.solved);
        best.unwrap_or_else(|| Judgment::without_run(hand_in, NO_LINK).row)
    }
}
