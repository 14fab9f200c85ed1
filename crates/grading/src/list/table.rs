//! Reads what a class list says about itself: which platform exported it, what Moodle's columns
//! hold in any language, and whose grade is locked.

use super::headings::{has, is_shared_heading, words};
use super::id_column::{is_timestamp, labels_maximums, platform_number};
use super::ranges::{MAXIMUM_WORDS, SCALE_WORDS, is_number};
use super::roster::Platform;
use super::{HandIn, List};
use sim::sorted::{SortedSet, sort_by_key};

/// The columns by which Canvas finds a student. It does not translate their headings.
const CANVAS_IDENTITY: [&str; 9] = [
    "Student",
    "LastName",
    "FirstName",
    "ID",
    "SIS User ID",
    "SIS Login ID",
    "Integration ID",
    "Root Account",
    "Section",
];

/// Moodle's label before a student's number, in several languages.
const PARTICIPANT_WORDS: &str = "participant participante partecipante teilnehmer deelnemer \
    deltagare uczestnik résztvevő участник 参与者 参加者";

/// Moodle's heading for the points, in several languages.
const GRADE_WORDS: &str = "grade bewertung note calificación nota valutazione cijfer ocena оценка";

const STATUS_WORDS: &str = "status statut estado stato статус";
/// Separates the parts of a status in Moodle.
pub(super) const STATUS_SEPARATOR: &str = " - ";

/// Words in Moodle's headings “Grade can be changed” and “Last modified”.
const CHANGE_WORDS: &str = "changed modified geändert modifiée modification cambiarse cambiada \
    alterada cambiata gewijzigd изменена";
/// The answer “No”, in several languages.
const NO_WORDS: &str = "no false nein non não nee nej nei ei nie ne nem nu hayır tidak không нет \
    ні όχι لا לא 否 いいえ 아니오 아니요";

/// Maximum length of a date, in characters. A longer text only mentions one.
const DATE_MAX: usize = 60;

/// The rows of a list that have the same header.
pub(crate) struct Table<'l> {
    list: &'l List,
    /// The indexes in [`List::columns`], in the header's order.
    pub(crate) columns: &'l [usize],
    pub(crate) platform: Option<Platform>,
    /// Moodle's columns for the times of the hand-in and the grade. In an unknown language, they
    /// are the last two with a time or a dash in every row.
    pub(super) dates: Vec<usize>,
    pub(crate) status: Option<usize>,
    /// The columns in which “No” means that the grade cannot be changed.
    locks: Vec<usize>,
}

impl<'l> Table<'l> {
    pub(crate) fn new(list: &'l List, columns: &'l [usize]) -> Table<'l> {
        let mut table = Table {
            list,
            columns,
            platform: None,
            dates: Vec::new(),
            status: None,
            locks: Vec::new(),
        };
        let fits = |cell: &str| cell == "-" || is_date(cell);
        let has_dates = |at: &usize| table.rows().all(|row| fits(row.cell(*at)));
        let is_named =
            |at: &usize| has(table.heading(*at), CHANGE_WORDS) && table.heading(*at).ends_with(')');
        let mut named: Vec<usize> = columns.iter().copied().filter(is_named).collect();
        sort_by_key(&mut named, |at| has(table.heading(*at), GRADE_WORDS));
        let dated: Vec<usize> = columns.iter().copied().filter(has_dates).collect();
        table.dates = if named.len() >= dated.len().min(2) { named } else { dated };
        table.dates.drain(..table.dates.len().saturating_sub(2));
        table.status = columns.iter().copied().find(|at| has(table.heading(*at), STATUS_WORDS));
        if table.is_from_canvas() {
            table.platform = Some(Platform::Canvas);
        } else if table.is_from_moodle() {
            table.platform = Some(Platform::Moodle);
            // In every language, Moodle has that column just before a date.
            let is_lock = |at: &usize| {
                let precedes_date = |two: &[usize]| two[0] == *at && table.dates.contains(&two[1]);
                has(table.heading(*at), CHANGE_WORDS) || columns.windows(2).any(precedes_date)
            };
            table.locks = columns.iter().copied().filter(is_lock).collect();
        }
        table
    }

    /// Returns one table for each distinct header of `list`.
    pub(crate) fn all(list: &'l List) -> Vec<Table<'l>> {
        let headers: SortedSet<&[usize]> = list.tables.iter().map(Vec::as_slice).collect();
        headers.iter().map(|columns| Table::new(list, columns)).collect()
    }

    pub(crate) fn heading(&self, column: usize) -> &'l str {
        &self.list.columns[column].heading
    }

    pub(crate) fn contains(&self, row: &HandIn) -> bool {
        row.table.is_some_and(|it| self.list.tables[it] == self.columns)
    }

    pub(crate) fn rows(&self) -> impl Iterator<Item = &'l HandIn> {
        self.list.hand_ins.iter().filter(|row| self.contains(row))
    }

    pub(super) fn points_possible(&self) -> Option<&'l HandIn> {
        // In a list without IDs, the row stays among the students.
        let mut rows = self.list.summary_rows.iter().chain(&self.list.hand_ins);
        rows.find(|row| row.id.is_none() && self.contains(row) && labels_maximums(&row.name))
    }

    /// Whether Canvas needs `column` to find a student.
    pub(crate) fn is_canvas_identity(&self, column: usize) -> bool {
        CANVAS_IDENTITY.iter().any(|it| it.eq_ignore_ascii_case(self.heading(column)))
    }

    /// Returns the columns that are not meant for results, such as a section or a computed score.
    pub(crate) fn descriptive_columns(&self) -> Vec<usize> {
        let maximums = self.points_possible();
        let is_descriptive = |at: &usize| match self.platform {
            // Canvas has “(read only)” there, in the lecturer's language.
            Some(Platform::Canvas) => {
                self.is_canvas_identity(*at)
                    || maximums.is_some_and(|row| row.cell(*at).starts_with('('))
            }
            Some(Platform::Moodle) => [STATUS_WORDS, CHANGE_WORDS, MAXIMUM_WORDS, SCALE_WORDS]
                .iter()
                .any(|words| has(self.heading(*at), words)),
            None => false,
        };
        let all = self.columns.iter().copied();
        all.filter(|at| is_shared_heading(self.heading(*at)) || is_descriptive(at)).collect()
    }

    fn is_from_canvas(&self) -> bool {
        let has_column = |heading: &str| {
            self.columns.iter().any(|at| self.heading(*at).eq_ignore_ascii_case(heading))
        };
        // A list that was made by hand may also have a student, an ID and a section.
        (has_column("Student") || has_column("LastName"))
            && has_column("ID")
            && has_column("Section")
            && (has_column("SIS Login ID")
                || has_column("SIS User ID")
                || self.points_possible().is_some())
    }

    fn is_from_moodle(&self) -> bool {
        let Some(first) = self.rows().next() else { return false };
        let label = |at: &usize| platform_number(first.cell(*at)).map_or("", |it| it.0);
        let columns = self.columns.iter().filter(|at| !self.list.columns[**at].is_name());
        // In an unknown language, the layout has to confirm the label.
        let has_layout = self.dates.len() == 2
            && self.dates[0] > self.columns[0] + 4
            && !label(&self.columns[0]).is_empty();
        has_layout || columns.map(label).any(|label| has(label, PARTICIPANT_WORDS))
    }

    /// Returns the column by which Moodle finds a student, as in “Participant 85”.
    pub(crate) fn identifier_column(&self) -> Option<usize> {
        let first = self.rows().next()?;
        let is_labeled =
            |at: &usize| platform_number(first.cell(*at)).is_some_and(|it| !it.0.is_empty());
        self.columns.iter().copied().filter(|at| !self.list.columns[*at].is_name()).find(is_labeled)
    }

    /// Returns Moodle's column of grades. In an unknown language, it is that before the maximum.
    pub(crate) fn grade_column(&self) -> Option<usize> {
        let maximum = self.maximum_column()?;
        let named = self.columns.iter().find(|at| is_grade_heading(self.heading(**at)));
        named.or(self.columns.iter().take_while(|at| **at != maximum).last()).copied()
    }

    /// Returns Moodle's column with the maximum or the scale. In an unknown language, it is the
    /// last such one before the dates.
    pub(super) fn maximum_column(&self) -> Option<usize> {
        let first = self.rows().next().filter(|_| self.platform == Some(Platform::Moodle))?;
        // A scale has a line for each of its grades.
        let is_range = |cell: &str| is_number(cell) || cell.contains('\n');
        let is_named =
            |at: &usize| [MAXIMUM_WORDS, SCALE_WORDS].iter().any(|it| has(self.heading(*at), it));
        let fits = |at: &usize| {
            self.dates.first().is_some_and(|date| at < date) && is_range(first.cell(*at))
        };
        let mut all = self.columns.iter().copied();
        all.clone().find(is_named).or_else(|| all.rfind(fits))
    }

    /// Returns Moodle's column “Last modified (grade)”.
    pub(crate) fn grading_date_column(&self) -> Option<usize> {
        self.dates.last().copied().filter(|_| self.platform == Some(Platform::Moodle))
    }

    /// Returns Moodle's column of comments, which follows its last date in every language.
    pub(crate) fn comment_column(&self) -> Option<usize> {
        let after_date = self.column_after(self.grading_date_column()?);
        self.columns.iter().copied().find(|at| has(self.heading(*at), "feedback")).or(after_date)
    }

    pub(super) fn column_after(&self, column: usize) -> Option<usize> {
        self.columns.iter().copied().skip_while(|at| *at != column).nth(1)
    }

    /// Whether Moodle would ignore a new grade in `row`.
    pub(crate) fn is_locked(&self, row: &HandIn) -> bool {
        self.locks.iter().any(|at| is_no(row.cell(*at)))
    }
}

pub(crate) fn is_grade_heading(heading: &str) -> bool {
    has(heading, GRADE_WORDS) && words(heading).count() == 1
}

/// Whether `cell` is a date, as opposed to a status that ends in one.
pub(crate) fn is_date(cell: &str) -> bool {
    let is_written_out = cell.contains(' ') && has_year(cell) && numbers(cell).count() > 1;
    cell.chars().count() <= DATE_MAX
        && (is_timestamp(cell) || is_written_out)
        && !has_appended_date(cell)
}

/// Whether a date follows a status. In every language, Moodle appends only an extension's date.
pub(super) fn has_appended_date(status: &str) -> bool {
    status.split_once(STATUS_SEPARATOR).is_some_and(|(first, rest)| {
        !first.contains(char::is_numeric) && (has_year(rest) || is_timestamp(rest))
    })
}

fn has_year(text: &str) -> bool {
    numbers(text).any(|it| it.len() == 4 && it.starts_with("20"))
}

fn numbers(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_digit()).filter(|it| !it.is_empty())
}

pub(super) fn is_no(cell: &str) -> bool {
    has(cell, NO_WORDS) && words(cell).count() == 1
}
