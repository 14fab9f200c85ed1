//! Grades a whole class in one pass. The input is a list of hand-ins, which are the links that
//! students submit. They can be any mix of solutions to exercises, solutions to per-student
//! variants, and answers to a worksheet.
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

mod copies;
mod entry;
mod flags;
mod grader;
mod gradescope;
mod owners;
mod plan;
mod students;
mod csv;

use crate::worksheet::Item;
use std::str::FromStr;

#[cfg(not(target_arch = "wasm32"))]
pub(crate) use grader::check_text;
pub use grader::{Grader, Ids};
pub use plan::Plan;

/// Maximum size of a list of hand-ins, in bytes.
pub const BYTES_MAX: usize = 64 * 1_024 * 1_024;

/// The rule for which hand-in counts if a student has several. "First" and "last" refer to the
/// order in the list of hand-ins.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub enum Repeats {
    /// The hand-in with the most points counts. Among equals, the last one does.
    #[default]
    Best,
    /// The first hand-in counts.
    First,
    /// The last hand-in counts.
    Last,
}

impl Repeats {
    /// Returns the rule's name: `best`, `first` or `last`.
    pub fn name(self) -> &'static str {
        match self {
            Repeats::Best => "best",
            Repeats::First => "first",
            Repeats::Last => "last",
        }
    }
}

impl FromStr for Repeats {
    type Err = String;

    fn from_str(name: &str) -> Result<Repeats, String> {
        match name {
            "best" => Ok(Repeats::Best),
            "first" => Ok(Repeats::First),
            "last" => Ok(Repeats::Last),
            _ => Err("the rule for repeated hand-ins is best, first or last".to_string()),
        }
    }
}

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
    pub fn possible(&self) -> u32 {
        self.items.iter().map(|(_, item)| item.points).sum()
    }
}

/// The grades of one student.
#[derive(Clone, Debug, PartialEq)]
pub struct Student {
    /// The line of the student's first entry in the list of hand-ins, from 1.
    pub line: u32,
    /// The name. May be empty.
    pub name: String,
    /// The student ID. May be empty.
    pub id: String,
    /// One cell for each of [`Gradebook::headings`].
    pub cells: Vec<String>,
    /// One grade for each of [`Gradebook::items`].
    pub grades: Vec<Grade>,
    /// Sentences about the student's hand-ins as a whole.
    pub remarks: Vec<String>,
    /// Sentences about signs of copying or forgery. They are hints, not proof.
    pub flags: Vec<String>,
}

impl Student {
    /// Returns the sum of the points so far.
    pub fn total(&self) -> f64 {
        self.grades.iter().filter_map(|grade| grade.points).fold(0.0, |sum, points| sum + points)
    }

    /// Returns the number of answers that still need points from the lecturer.
    pub fn ungraded(&self) -> usize {
        self.grades.iter().filter(|grade| grade.points.is_none()).count()
    }

    /// Whether the student has an answer to any item, or points from the lecturer.
    pub fn has_work(&self) -> bool {
        self.grades.iter().any(|it| it.status != Status::Missing || it.overruled.is_some())
    }

    /// Returns a label for the student: the name, or else the ID, or else the line number.
    pub fn label(&self) -> String {
        let known = [&self.name, &self.id].into_iter().find(|text| !text.is_empty());
        known.cloned().unwrap_or_else(|| format!("Line {}", self.line))
    }

    /// Returns a name for this student's files that is safe on every system, and unique in the
    /// class.
    pub fn file_stem(&self) -> String {
        let text = if self.id.is_empty() { &self.name } else { &self.id };
        let safe = |c: char| if c.is_alphanumeric() || "@_".contains(c) { c } else { '-' };
        format!("{}-{}", self.line, text.chars().take(60).map(safe).collect::<String>())
    }
}

/// One student's result for one item.
#[derive(Clone, Debug, PartialEq)]
pub struct Grade {
    /// The kind of result.
    pub status: Status,
    /// The points, or `None` if the lecturer has yet to give them.
    pub points: Option<f64>,
    /// The line of the hand-in that counts, or 0 if there is none.
    pub line: u32,
    /// One or more sentences that explain the points.
    pub reason: String,
    /// The student's text or chosen option. Empty for an exercise.
    pub answer: String,
    /// The link that opens the student's run. Empty if there is none.
    pub link: String,
    /// The grader's own points, if the lecturer has replaced them.
    pub overruled: Option<f64>,
}

/// The kind of a [`Grade`].
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Status {
    /// Nothing was handed in.
    Missing,
    /// The exercise is solved, or the right option is chosen.
    Right,
    /// The answer earns no points.
    Wrong,
    /// The lecturer gives the points.
    Manual,
}

impl Grade {
    fn new(status: Status, item: &Item, line: u32, reason: &str) -> Grade {
        let points = match status {
            Status::Missing | Status::Wrong => Some(0.0),
            Status::Right => Some(f64::from(item.points)),
            Status::Manual => (item.points == 0).then_some(0.0),
        };
        let (answer, link) = (String::new(), String::new());
        Grade { status, points, line, reason: reason.to_string(), answer, link, overruled: None }
    }

    /// Sets the points that the lecturer gives. `None` restores the automatic points. If the answer
    /// can only be graded by hand, `None` makes it ungraded again.
    pub fn give(&mut self, points: Option<f64>) {
        if self.status == Status::Manual {
            self.points = points;
            return;
        }
        let automatic = self.overruled.or(self.points);
        self.points = points.or(automatic);
        self.overruled = automatic.filter(|_| self.points != automatic);
    }

    /// Returns the reason, followed by the lecturer's change to the points if there is one.
    pub fn explanation(&self) -> String {
        let Some((old, new)) = self.overruled.zip(self.points) else { return self.reason.clone() };
        let (old, new) = (points_text(old), points_text(new));
        format!("{} The points were changed by hand from {old} to {new}.", self.reason)
    }
}

/// Formats points with at most two decimals: `3`, `2.5`.
pub fn points_text(points: f64) -> String {
    let hundredths = libm::round(points * 100.0) as u64;
    let text = format!("{}.{:02}", hundredths / 100, hundredths % 100);
    text.trim_end_matches('0').trim_end_matches('.').to_string()
}
