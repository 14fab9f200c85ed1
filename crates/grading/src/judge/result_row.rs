//! The result of grading one hand-in, as a CSV row with columns such as `solved`. The CSV file with
//! one row per student is written by `write/csv.rs`.

use export::csv::format_file;

/// The header row of the CSV output.
pub const CSV_HEADER: &str = "line,name,solved,interventions,reason,same_as,link";

/// The result for one hand-in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The hand-in's 1-based line number in the list of hand-ins that is being graded.
    pub line: u32,
    /// The student's name: the name columns of a table, or else the text around the link.
    pub name: String,
    /// Whether the exercise is solved.
    pub solved: bool,
    /// Number of interventions used, or `None` if the line has no link that can be graded as a
    /// solution of the exercise.
    pub interventions: Option<u32>,
    /// The reason that the exercise is not solved.
    pub reason: String,
    /// The line number of the first hand-in with an identical solution, if that is an earlier one.
    /// This suggests copying, but does not prove it.
    pub duplicate_of_line: Option<u32>,
    /// The hand-in's link, in its shortest form.
    pub link: String,
}

impl Row {
    /// Returns the cells of the columns in [`CSV_HEADER`].
    pub(crate) fn cells(&self) -> Vec<String> {
        let Row { line, name, solved, interventions, reason, duplicate_of_line, link } =
            self.clone();
        let number = |it: Option<u32>| it.map_or_else(String::new, |it| it.to_string());
        let solved = if solved { "yes" } else { "no" }.to_string();
        vec![
            line.to_string(),
            name,
            solved,
            number(interventions),
            reason,
            number(duplicate_of_line),
            link,
        ]
    }
}

/// Returns the rows as a CSV file, which starts with a byte order mark.
pub fn csv(rows: &[Row]) -> String {
    let head = CSV_HEADER.split(',').map(str::to_string).collect();
    format_file(std::iter::once(head).chain(rows.iter().map(Row::cells)))
}
