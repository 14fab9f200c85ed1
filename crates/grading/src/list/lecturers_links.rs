//! Ignores the columns of a class list whose links are the lecturer's, such as a quiz's question or
//! its right answer. Otherwise a student who answered nothing would get points for them.
//!
//! Such a column is recognized by its heading. Under an unknown heading, it is recognized by having
//! the same link in every row while another column has the students' own answers.

use super::headings::{is_answer_heading, is_lecturers, qualifies};
use super::{HandIn, List};
use course::exercise::assignment::base_name;
use lesson::link::Link;

/// Number of rows that are searched for the students' own answers.
const SAMPLE: usize = 200;

impl List {
    /// Removes the lecturer's links from all rows, with a warning for each column.
    pub(crate) fn drop_lecturers_links(&mut self) {
        let heading = |at: usize| self.columns.get(at).map_or("", |it| it.heading.as_str());
        let mut dropped = Vec::new();
        for at in (0..self.columns.len()).filter(|at| self.columns[*at].links > 0) {
            let own = heading(at);
            let is_suspect = !is_answer_heading(own) && self.is_uniform(at);
            if is_lecturers(own, heading(at + 1))
                || self.is_brightspace_key(at)
                || is_suspect && (at > 0 && qualifies(own, heading(at - 1)) || self.has_rival(at))
            {
                dropped.push(at);
                self.warnings.push(format!(
                    "The links in the column “{own}” were taken for yours, so they earn no points. \
                     If students handed them in, rename the column to “Link”."
                ));
            } else if is_suspect && self.columns[at].links > 1 {
                self.warnings.push(format!(
                    "Every hand-in has the same link in the column “{own}”, and it was graded. If \
                     that link is yours, remove the column."
                ));
            }
        }
        for hand_in in &mut self.hand_ins {
            hand_in.links.retain(|link| link.column.is_none_or(|at| !dropped.contains(&at)));
        }
    }

    /// Whether this is Brightspace's "Answer", and holds the key. It does if the students' texts
    /// are in "Answer Match", which is empty for other kinds of question.
    fn is_brightspace_key(&self, column: usize) -> bool {
        let next = self.columns.get(column + 1).filter(|it| it.heading == "Answer Match");
        self.columns[column].heading == "Answer"
            && next.is_some_and(|it| it.links > 0 || it.texts > 0 && self.is_uniform(column))
    }

    fn rows_with_links(&self) -> impl Iterator<Item = &HandIn> {
        self.hand_ins.iter().filter(|row| row.links.iter().any(|it| it.column.is_some()))
    }

    /// Whether every row that has any link has the same one in this column.
    fn is_uniform(&self, column: usize) -> bool {
        let mut links = self.rows_with_links().map(|row| link_in(row, column));
        links.next().flatten().is_some_and(|first| links.all(|it| it == Some(first)))
    }

    /// Whether at least half of the rows answer the exercise of the uniform `column` in another
    /// column, which is not uniform.
    fn has_rival(&self, column: usize) -> bool {
        let exercise = |text: &str| {
            let link = Link::parse(text);
            (link.pattern, link.exercise.as_deref().map(base_name).map(str::to_string))
        };
        let rows: Vec<&HandIn> = self.rows_with_links().take(SAMPLE).collect();
        let own = rows.first().and_then(|row| link_in(row, column)).map(exercise);
        let answers =
            |at: usize| rows.iter().filter(|row| link_in(row, at).map(exercise) == own).count();
        let mut others = (0..self.columns.len()).filter(|at| self.columns[*at].links > 0);
        others.any(|at| !self.is_uniform(at) && 2 * answers(at) >= rows.len())
    }
}

fn link_in(row: &HandIn, column: usize) -> Option<&str> {
    row.links.iter().find(|link| link.column == Some(column)).map(|link| link.text.as_str())
}
