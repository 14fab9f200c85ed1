//! Reads what a class list says about each student's work: that it was handed in, that it is a
//! draft or was reopened, or that the student has more time. No date is parsed.

use super::headings::{has, words};
use super::id_column::is_placeholder;
use super::roster::Platform;
use super::table::{STATUS_SEPARATOR, Table, has_appended_date, is_date, is_no};
use super::{HandIn, List};
use sim::sorted::SortedMap;

/// Words in a status that speak against a 0 for missing work.
const SUBMITTED_WORDS: &str = "submitted turned handed received graded ungraded grading excused \
    exempt abgegeben remis enviado consegnato ingestuurd";
const DRAFT_WORDS: &str = "draft entwurf brouillon borrador rascunho bozza concept \
    robocza luonnos utkast черновик";
const REOPENED_WORDS: &str = "reopened geöffnet wiedereröffnet réouvert rouvert réouverte rouverte \
    reabierto reabierta reaberto reaberta riaperto riaperta heropend otwarte återöppnad \
    возобновлено";
const DEADLINE_WORDS: &str = "due deadline fällig fälligkeitsdatum abgabetermin";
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
    /// The student has begun or handed in something, but the words of the status are unknown.
    Dated,
    /// The student has handed in work, or does not have to.
    Submitted,
    /// The student's due date is not that of most classmates.
    OwnDueDate,
    /// The student has an extension, which may still run.
    Extension,
    /// The list shows a new attempt, and not the grade that an earlier one may have.
    Reopened,
}

impl Standing {
    pub(crate) fn has_more_time(self) -> bool {
        matches!(self, Standing::OwnDueDate | Standing::Extension)
    }

    pub(crate) fn speaks_against_zero(self) -> bool {
        self >= Standing::Dated
    }
}

impl List {
    /// Sets [`HandIn::standing`] in every row of a table.
    pub(crate) fn read_standings(&mut self) {
        let mut standings = vec![Standing::Unknown; self.hand_ins.len()];
        for table in Table::all(self) {
            let granted = |at: &usize| Some((*at, table.granted_by(*at)?));
            let columns: Vec<_> = table.columns.iter().filter_map(granted).collect();
            let deadlines = table.usual_deadlines();
            for (row, standing) in self.hand_ins.iter().zip(&mut standings) {
                if table.contains(row) {
                    *standing = table.standing(row, &columns);
                    if deadlines.iter().any(|(at, usual)| Some(row.cell(*at)) != *usual) {
                        *standing = Standing::OwnDueDate.max(*standing);
                    }
                }
            }
        }
        for (row, standing) in self.hand_ins.iter_mut().zip(standings) {
            row.standing = standing;
        }
    }
}

impl<'l> Table<'l> {
    /// Returns each column of deadlines with its most common cell, unless there is a tie.
    fn usual_deadlines(&self) -> Vec<(usize, Option<&'l str>)> {
        let has_dates = |at: &usize| {
            self.rows().map(|row| row.cell(*at)).all(|it| matches!(it, "" | "-") || is_date(it))
        };
        let is_named = |at: &usize| has(self.heading(*at), DEADLINE_WORDS);
        let mut columns: Vec<usize> = self.columns.iter().copied().filter(is_named).collect();
        if columns.is_empty() && self.platform == Some(Platform::Moodle) {
            // In every language, the due date and the cut-off date are just before the grade.
            let grade = self.columns.iter().position(|at| Some(*at) == self.grade_column());
            let before = self.columns[..grade.unwrap_or_default()].iter().rev();
            columns.extend(before.take(2).take_while(|at| has_dates(at)));
        }
        columns.retain(has_dates);
        columns.into_iter().map(|at| (at, most_common(self.rows().map(|it| it.cell(at))))).collect()
    }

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
        let stated = if has(status, REOPENED_WORDS) {
            Standing::Reopened
        } else if mentions_extension(status) || has_appended_date(status) || has_unnamed_extension {
            Standing::Extension
        } else if has(status, DRAFT_WORDS) {
            Standing::Draft
        } else if status.split(STATUS_SEPARATOR).any(affirms) {
            Standing::Submitted
        } else if has_date && !is_denied {
            Standing::Dated
        } else {
            Standing::Unknown
        };
        stated.max(granted.unwrap_or_default())
    }
}

fn most_common<'c>(cells: impl Iterator<Item = &'c str>) -> Option<&'c str> {
    let mut counts: SortedMap<&str, usize> = SortedMap::new();
    cells.for_each(|cell| *counts.entry(cell).or_default() += 1);
    let most = counts.values().max()?;
    let mut winners = counts.iter().filter(|it| it.1 == most).map(|it| *it.0);
    winners.next().filter(|_| winners.next().is_none())
}

fn mentions_extension(status: &str) -> bool {
    let grants = |part: &str| {
        has(part, EXTENSION_WORDS) && !has(part, NEGATIONS) && !has(part, "denied refused")
    };
    status.split(['-', '–', ',', ';', '(']).any(grants)
}
