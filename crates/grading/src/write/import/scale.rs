//! Scales totals to the maximum that the list states for a column. Refuses a column that does not
//! take points, or whose maximum is not certain.

use super::cells::{earlier, is_excuse, number};
use crate::list::ranges::Range;
use crate::list::roster::Platform;
use crate::list::table::Table;
use crate::points_text;

/// The conversion from the work's points to those of a column.
#[derive(Copy, Clone)]
pub(super) struct Scale {
    possible: f64,
    /// `None` if the list states none.
    maximum: Option<f64>,
}

impl Scale {
    /// Returns the scale of `column` for work with `possible` points. The error is a message for
    /// the user.
    pub(super) fn new(table: &Table<'_>, column: usize, possible: u32) -> Result<Scale, String> {
        let (heading, possible) = (table.heading(column), f64::from(possible));
        let refusal = |text: &str| {
            format!(
                "the column “{heading}” does not take points, because the list has “{}” for it. \
                 Choose a column for points, or save the grades as CSV",
                text.lines().collect::<Vec<_>>().join(", ")
            )
        };
        let mut stated = None;
        let texts = match table.range(column) {
            Range::Stated(texts) => texts,
            Range::Unstated => Vec::new(),
            Range::Hinted(text) if number(text) == Some(possible) => vec![text],
            Range::Hinted(text) => {
                return Err(format!(
                    "it is not certain that {text} is the maximum of the column “{heading}”. End \
                     its heading with “(out of {text})”, or with the right number"
                ));
            }
            Range::Missing(platform) => {
                let download = match platform {
                    Platform::Canvas => "Canvas's whole gradebook, with the row “Points Possible”",
                    Platform::Moodle => "the assignment's grading worksheet from Moodle",
                };
                return Err(format!(
                    "the list does not state the maximum of the column “{heading}”. Use {download}"
                ));
            }
        };
        for text in texts {
            // Only Moodle is known to write no separator for thousands.
            let is_ambiguous = table.platform != Some(Platform::Moodle)
                && text.split_once(',').is_some_and(|it| it.1.len() == 3 && !text.contains('.'));
            if is_ambiguous {
                return Err(format!(
                    "the maximum of the column “{heading}” is “{text}”, which can be read in two \
                     ways. Write it without a comma"
                ));
            }
            let maximum = number(text).filter(|it| *it > 0.0 || *it == possible);
            let maximum = maximum.ok_or_else(|| refusal(text))?;
            if *stated.get_or_insert(maximum) != maximum {
                return Err(format!("the column “{heading}” has several maximums, such as {text}"));
            }
        }
        let grades = || table.rows().filter_map(|row| earlier(row, Some(column)));
        // Among points, a word such as “late” is a remark on one student.
        let has_points = stated.is_some() || grades().any(|it| number(it).is_some());
        // Canvas writes “N/A” for a student who was not given the assignment.
        let is_word = |text: &str| number(text).is_none() && !is_excuse(text) && text != "N/A";
        if let Some(text) = grades().find(|it| is_letter(it) || !has_points && is_word(it)) {
            return Err(refusal(text));
        }
        if possible == 0.0 && stated.is_some_and(|it| it > 0.0) {
            return Err(format!("this work has no points to scale to the column “{heading}”"));
        }
        Ok(Scale { possible, maximum: stated })
    }

    /// Returns the cell for `total`.
    pub(super) fn cell(self, total: f64) -> String {
        let maximum = self.maximum.filter(|it| *it != self.possible);
        points_text(maximum.map_or(total, |maximum| total * maximum / self.possible))
    }

    /// Returns the line that tells a student what `total` becomes, if it is scaled.
    pub(super) fn feedback_line(self, total: f64) -> Option<String> {
        let maximum = points_text(self.maximum.filter(|it| *it != self.possible)?);
        Some(format!("Grade: {} of {maximum}", self.cell(total)))
    }

    /// Returns a sentence about the totals' maximum, unless it is that of the column.
    pub(super) fn note(self, heading: &str) -> Option<String> {
        let possible = points_text(self.possible);
        match self.maximum {
            Some(maximum) if maximum == self.possible => None,
            Some(maximum) => Some(format!(
                "Totals are scaled to the maximum of “{heading}”: {possible} of {possible} becomes \
                 {}.",
                points_text(maximum)
            )),
            None => Some(format!(
                "The list states no maximum for “{heading}”, so the totals are out of {possible}."
            )),
        }
    }
}

/// Whether `grade` is one such as “B+”.
fn is_letter(grade: &str) -> bool {
    matches!(grade.trim_end_matches(['+', '-', '−', '*']).as_bytes(), [b'A'..=b'F'])
}
