//! The last stage: makes a [`Gradebook`] of the judged hand-ins, and writes it as CSV, feedback,
//! `results.json` and imports. It runs no simulation, so the lecturer can change its rules at once.

pub(crate) mod csv;
pub(crate) mod feedback;
pub(crate) mod gradescope;
pub(crate) mod import;
pub(crate) mod policy;
pub(crate) mod repeats;
pub(crate) mod students;

use crate::Student;
use course::worksheet::Item;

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
