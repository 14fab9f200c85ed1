//! Writes totals and feedback into the class list's own columns, so that the learning platform that
//! exported the list can import it again.

use super::{Gradebook, Grader, points_text};
use crate::exercise::hand_in::people::abridged;
use crate::sim::sorted::SortedMap;
use export::csv::{prose, table};

/// Moodle's heading for the points, in several languages.
const TOTAL_HEADINGS: [&str; 9] = [
    "Grade",
    "Bewertung",
    "Note",
    "Calificación",
    "Nota",
    "Valutazione",
    "Cijfer",
    "Ocena",
    "Оценка",
];

/// The headings of the columns to fill in.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Targets {
    pub total: Option<String>,
    pub feedback: Option<String>,
}

/// A class list with results in it.
pub struct Filled {
    pub csv: String,
    /// Sentences about the results that the file lacks.
    pub warnings: Vec<String>,
}

impl Grader {
    /// Returns the headings of the list's columns that can take results. Names and IDs cannot.
    #[doc(hidden)]
    pub fn target_headings(&self) -> impl Iterator<Item = &str> {
        let columns = (0..self.list.columns.len()).filter(|at| self.is_target(*at));
        columns.map(|at| self.list.columns[at].heading.as_str())
    }

    fn is_target(&self, at: usize) -> bool {
        let column = &self.list.columns[at];
        let is_needed = column.is_identifying() || self.id_column == Some(at);
        !is_needed && !column.is_added && !column.heading.is_empty()
    }

    /// Returns the columns of Moodle's grading worksheet, as far as the list has them.
    #[doc(hidden)]
    pub fn usual_targets(&self) -> Targets {
        let total = self.target_headings().find(|it| TOTAL_HEADINGS.contains(it));
        let feedback = self.target_headings().find(|it| it.starts_with("Feedback"));
        Targets { total: total.map(str::to_string), feedback: feedback.map(str::to_string) }
    }

    fn target(&self, heading: Option<&str>) -> Result<Option<usize>, String> {
        let Some(heading) = heading else { return Ok(None) };
        let at = self.list.column_named(heading)?;
        if !self.is_target(at) {
            return Err(format!("the column “{heading}” cannot take results, so choose another"));
        }
        Ok(Some(at))
    }

    /// Returns the table of the list that has the `targets`, with the results from `book` in them.
    /// `feedback` returns the text for the student with an index. The error is a message for the
    /// user.
    #[doc(hidden)]
    pub fn filled_list(
        &self,
        book: &Gradebook,
        targets: &Targets,
        feedback: &dyn Fn(usize) -> String,
    ) -> Result<Filled, String> {
        let total_column = self.target(targets.total.as_deref())?;
        let feedback_column = self.target(targets.feedback.as_deref())?;
        if total_column == feedback_column {
            return Err("choose one column for the totals, and another for the feedback".into());
        }
        let wanted: Vec<usize> = total_column.into_iter().chain(feedback_column).collect();
        let has_targets = |columns: &Vec<usize>| wanted.iter().all(|it| columns.contains(it));
        let columns = self.list.tables.iter().find(|it| has_targets(it));
        let columns = columns.ok_or("the two columns are not in the same class list")?;
        // The links have been taken out of the other columns.
        let is_kept = |at: &usize| wanted.contains(at) || self.list.columns[*at].is_about_student();
        let kept: Vec<usize> = columns.iter().copied().filter(is_kept).collect();
        let is_listed = |at: &&usize| {
            self.list.hand_ins[**at].table.is_some_and(|it| self.list.tables[it] == *columns)
        };
        let (mut rows, mut unlisted, mut unfinished) = (SortedMap::new(), Vec::new(), Vec::new());
        for (index, entries) in self.entries_by_student().iter().enumerate() {
            let student = &book.students[index];
            let is_finished = student.ungraded() == 0;
            if !entries.iter().any(|at| is_listed(&at)) {
                unlisted.push(student.label());
            } else if !is_finished {
                unfinished.push(student.label());
            }
            for at in entries.iter().filter(is_listed) {
                let cell = |column: &usize| match Some(*column) {
                    it if is_finished && it == total_column => points_text(student.total()),
                    it if is_finished && it == feedback_column => prose(&feedback(index)),
                    _ => self.list.hand_ins[*at].cell(*column).to_string(),
                };
                rows.insert(*at, kept.iter().map(cell).collect());
            }
        }
        let head = kept.iter().map(|at| self.list.columns[*at].heading.clone()).collect();
        let warning = |(names, why): (Vec<String>, &str)| {
            (!names.is_empty()).then(|| format!("No results for {}: {why}.", abridged(&names)))
        };
        let gaps = [(unfinished, "some answers are ungraded"), (unlisted, "not in the class list")];
        Ok(Filled {
            csv: table(std::iter::once(head).chain(rows.into_values())),
            warnings: gaps.into_iter().filter_map(warning).collect(),
        })
    }
}
