//! Reads what a class list says about each student's work: that it was handed in, that it is a
//! draft, or that the student has an extension. No date is compared with any other.

use super::headings::{has, words};
use super::id_column::is_placeholder;
use super::roster::Platform;
use super::table::{STATUS_SEPARATOR, Table, has_appended_date, is_date, is_no};
use super::{HandIn, List};

/// Words in a status that speak against a 0 for missing work.
const SUBMITTED_WORDS: &str = "submitted turned handed received graded ungraded grading excused \
    exempt abgegeben remis enviado consegnato ingestuurd";
const DRAFT_WORDS: &str = "draft reopened entwurf brouillon borrador rascunho bozza concept \
    robocza luonnos utkast черновик";
const NEGATIONS: &str = "no not nicht keine non pas não niet";
const EXTENSION_WORDS: &str = "extension extensions extended verlängerung fristverlängerung \
    verlängert prolongation prórroga ampliado prorrogação proroga uitstel";

/// The state of a student's work according to the list. Of a student's rows, the greatest counts.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Standing {
    #[default]
    Unknown,
    /// The student has not finished.
    Draft,
    /// The student has handed in work, or does not have to.
    Submitted,
    /// The student has an extension, which may still run.
    Extension,
}

impl List {
    /// Sets [`HandIn::standing`] in every row of a table.
    pub(crate) fn read_standings(&mut self) {
        let mut standings = vec![Standing::Unknown; self.hand_ins.len()];
        for table in Table::all(self) {
            let granted = |at: &usize| Some((*at, table.granted_by(*at)?));
            let columns: Vec<_> = table.columns.iter().filter_map(granted).collect();
            for (row, standing) in self.hand_ins.iter().zip(&mut standings) {
                if table.contains(row) {
                    *standing = table.standing(row, &columns);
                }
            }
        }
        for (row, standing) in self.hand_ins.iter_mut().zip(standings) {
            row.standing = standing;
        }
    }
}

impl Table<'_> {
    /// Returns the standing that an entry in `column` gives, if its heading is like “Lab 1
    /// extension” or “Excused”, as opposed to an assignment's “Extended essay”.
    fn granted_by(&self, column: usize) -> Option<Standing> {
        let heading = self.heading(column);
        let is_plain = words(heading).all(|word| {
            has(&word, EXTENSION_WORDS) || has(&word, "granted until to due date deadline days bis")
        });
        // All of Canvas's columns are assignments.
        let is_about_task = words(heading).count() <= 4
            && self.platform != Some(Platform::Canvas)
            && !has(heading, "extended");
        if has(heading, EXTENSION_WORDS) && (is_plain || is_about_task) {
            Some(Standing::Extension)
        } else {
            (has(heading, "excused exempt") && is_about_task).then_some(Standing::Submitted)
        }
    }

    /// `grants` has the columns for which [`Table::granted_by`] returns a standing.
    fn standing(&self, row: &HandIn, grants: &[(usize, Standing)]) -> Standing {
        let is_moodle = self.platform == Some(Platform::Moodle);
        let status = self.status.map_or("", |at| row.cell(at));
        let is_filled = |cell: &str| !is_placeholder(cell) && !is_no(cell);
        let granted = grants.iter().filter(|it| is_filled(row.cell(it.0))).map(|it| it.1).max();
        // The heading of Moodle's status may be in an unknown language.
        let has_unnamed_extension = is_moodle
            && self.status.is_none()
            && self.columns.iter().any(|at| has_appended_date(row.cell(*at)));
        let affirms = |part: &str| has(part, SUBMITTED_WORDS) && !has(part, NEGATIONS);
        let has_date = is_moodle && self.dates.first().is_some_and(|at| is_date(row.cell(*at)));
        let is_denied = words(status).next().is_some_and(|word| has(&word, NEGATIONS));
        let stated =
            if mentions_extension(status) || has_appended_date(status) || has_unnamed_extension {
                Standing::Extension
            } else if has(status, DRAFT_WORDS) {
                Standing::Draft
            } else if status.split(STATUS_SEPARATOR).any(affirms) || has_date && !is_denied {
                Standing::Submitted
            } else {
                Standing::Unknown
            };
        stated.max(granted.unwrap_or_default())
    }
}

fn mentions_extension(status: &str) -> bool {
    let grants = |part: &str| {
        has(part, EXTENSION_WORDS) && !has(part, NEGATIONS) && !has(part, "denied refused")
    };
    status.split(['-', '–', ',', ';', '(']).any(grants)
}
