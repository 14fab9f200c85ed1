//! Reads what a class list says about itself: which platform exported it, which grades a column
//! takes, who has handed in work there or has an extension, and whose grade is locked.

use super::dates::{Date, Order};
use super::headings::{has, is_shared_heading, words};
use super::id_column::{POSSIBLE_WORDS, is_placeholder, is_timestamp, platform_number};
use super::list::{HandIn, List};
use super::roster::Platform;
use sim::sorted::SortedSet;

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

const STATUS_WORDS: &str = "status statut estado stato статус";
/// Words in a status that speak against a 0 for missing work.
const SUBMITTED_WORDS: &str = "submitted graded ungraded excused exempt abgegeben remis enviado \
    consegnato ingestuurd";
const NEGATIONS: &str = "no not nicht keine non pas não niet";
/// Separates the parts of a status in Moodle.
const STATUS_SEPARATOR: &str = " - ";
const EXTENSION_WORDS: &str = "extension extensions extended verlängerung fristverlängerung \
    verlängert prolongation prórroga ampliado prorrogação proroga uitstel";
/// Words of the remark that Moodle adds to a status once the student's own due date has passed.
const OVERDUE_WORDS: &str = "overdue überfällig retard retrasada atrasada ritardo";

/// Headings of the column of due dates. In other languages, Moodle's layout shows which it is.
const DUE_HEADINGS: [&str; 10] = [
    "due",
    "due date",
    "duedate",
    "deadline",
    "fälligkeitsdatum",
    "abgabetermin",
    "date de remise",
    "fecha de entrega",
    "data de entrega",
    "termine consegne",
];

/// Words in Moodle's headings “Grade can be changed” and “Last modified”.
const CHANGE_WORDS: &str = "changed modified geändert modifiée cambiarse cambiada alterada \
    cambiata gewijzigd изменена";
/// The answer “No”, in several languages.
const NO_WORDS: &str = "no false nein non não nee nej nei ei nie ne nem nu hayır tidak không нет \
    ні όχι لا לא 否 いいえ 아니오 아니요";

const MAXIMUM_WORDS: &str = "max maximum maximale máxima massima bestwertung possible";
const POINTS_WORDS: &str = "grade points score marks";
const SCALE_WORDS: &str = "scale skala bewertungsskala barème escala scala schaal шкала";
/// The texts before the maximum in a heading from Blackboard or Brightspace.
const MAXIMUM_PREFIXES: [&str; 2] = ["Total Pts:", "MaxPoints:"];

/// The rows of a list that have the same header.
pub(crate) struct Table<'l> {
    list: &'l List,
    /// The indexes in [`List::columns`], in the header's order.
    pub(crate) columns: &'l [usize],
    pub(crate) platform: Option<Platform>,
    pub(super) due_date: Option<usize>,
    /// The column with the date after which Moodle accepts no late work.
    pub(super) cut_off_date: Option<usize>,
    /// The columns with a time or a dash in every row, apart from deadlines. Moodle's are for the
    /// hand-in and the grade.
    dates: Vec<usize>,
    status: Option<usize>,
    /// The columns in which “No” means that the grade cannot be changed.
    locks: Vec<usize>,
}

impl<'l> Table<'l> {
    pub(crate) fn new(list: &'l List, columns: &'l [usize]) -> Table<'l> {
        let mut table = Table {
            list,
            columns,
            platform: None,
            due_date: None,
            cut_off_date: None,
            dates: Vec::new(),
            status: None,
            locks: Vec::new(),
        };
        let fits = |cell: &str| cell == "-" || is_date(cell);
        let has_dates = |at: &usize| table.rows().all(|row| fits(row.cell(*at)));
        table.dates = columns.iter().copied().filter(has_dates).collect();
        table.find_deadlines();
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

    /// Finds the columns of deadlines, and removes them from `dates`.
    fn find_deadlines(&mut self) {
        let named = |headings: &[&str]| {
            let plain = |at: usize| words(self.heading(at)).collect::<Vec<_>>().join(" ");
            self.columns.iter().copied().find(|at| headings.contains(&plain(*at).as_str()))
        };
        let due = named(&DUE_HEADINGS);
        let found = match self.override_columns() {
            Some(columns) if due.is_none_or(|at| at == columns[1]) => columns.map(Some),
            _ => [named(&["allow submissions from"]), due, named(&["cut off date"])],
        };
        [_, self.due_date, self.cut_off_date] = found;
        self.dates.retain(|at| !found.contains(&Some(*at)));
    }

    /// Returns the columns that an override adds to Moodle's worksheet: the start, the due date and
    /// the cut-off date. In every language, they are adjacent and precede its two other dates.
    fn override_columns(&self) -> Option<[usize; 3]> {
        let first_cell = self.rows().next()?.cell(*self.columns.first()?);
        platform_number(first_cell).filter(|(label, _)| !label.is_empty())?;
        let cells = |at: usize| self.rows().map(move |it| it.cell(at)).filter(|it| !it.is_empty());
        let end = self.dates.iter().nth_back(1)?;
        let before = self.columns.split(|at| at == end).next()?;
        let has_only_dates = |three: &&[usize]| {
            let mut cells = three.iter().flat_map(|at| cells(*at)).peekable();
            cells.peek().is_some() && cells.all(is_date)
        };
        before.windows(3).find(has_only_dates)?.try_into().ok()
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

    pub(super) fn rows(&self) -> impl Iterator<Item = &'l HandIn> {
        self.list.hand_ins.iter().filter(|row| self.contains(row))
    }

    fn points_possible(&self) -> Option<&'l HandIn> {
        // In a list without IDs, the row stays among the students.
        let mut rows = self.list.summary_rows.iter().chain(&self.list.hand_ins);
        rows.find(|row| row.id.is_none() && self.contains(row) && has(&row.name, POSSIBLE_WORDS))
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

    /// Whether `row` says that its student has handed in work, or does not have to.
    pub(crate) fn is_submitted(&self, row: &HandIn) -> bool {
        let status = self.status.map_or("", |at| row.cell(at));
        let affirms = |part: &str| has(part, SUBMITTED_WORDS) && !has(part, NEGATIONS);
        let has_date = self.platform == Some(Platform::Moodle)
            && self.dates.first().is_some_and(|at| is_date(row.cell(*at)));
        let is_denied = words(status).next().is_some_and(|word| has(&word, NEGATIONS));
        status.split(STATUS_SEPARATOR).any(affirms) || has_date && !is_denied
    }

    /// Returns the lines of the rows that grant an extension, in their status or in a column such
    /// as “Extension”.
    pub(super) fn extended_lines(&self) -> Vec<u32> {
        let mut lines = Vec::new();
        for at in self.columns.iter().copied() {
            let grants: fn(&str) -> bool = if is_extension_heading(self.heading(at)) {
                |cell| !is_placeholder(cell) && !is_no(cell)
            } else if self.status == Some(at) {
                |cell| mentions_extension(cell) || has_appended_date(cell)
            } else if self.status.is_none() && self.platform == Some(Platform::Moodle) {
                has_appended_date
            } else {
                continue;
            };
            lines.extend(self.rows().filter(|row| grants(row.cell(at))).map(|row| row.line));
        }
        lines
    }

    /// Returns the lines of the rows whose status shows that their due date has passed. With an
    /// extension, “overdue” refers to that instead, and the due date may have moved past it.
    pub(super) fn overdue_lines(&self) -> SortedSet<u32> {
        let affirms = |part: &str| has(part, OVERDUE_WORDS) && !has(part, NEGATIONS);
        let is_overdue = |row: &&HandIn| {
            self.status.is_some_and(|at| row.cell(at).split(STATUS_SEPARATOR).any(affirms))
        };
        let extended: SortedSet<u32> = self.extended_lines().into_iter().collect();
        let lines = self.rows().filter(is_overdue).map(|row| row.line);
        lines.filter(|line| !extended.contains(line)).collect()
    }

    /// Whether Moodle would ignore a new grade in `row`.
    pub(crate) fn is_locked(&self, row: &HandIn) -> bool {
        self.locks.iter().any(|at| is_no(row.cell(*at)))
    }

    /// Returns what the list states about the grades in `column`: their maximum, or other text,
    /// such as a scale or “(read only)”.
    pub(crate) fn stated_range(&self, column: usize) -> Option<&'l str> {
        let in_row = self.points_possible().map(|row| row.cell(column));
        let in_heading = MAXIMUM_PREFIXES.iter().find_map(|prefix| {
            let (_, rest) = self.heading(column).split_once(prefix)?;
            rest.split([' ', ']', '>']).find(|word| word.starts_with(char::is_numeric))
        });
        let in_column = self
            .range_column(column)
            .and_then(|at| self.rows().map(|row| row.cell(at)).find(|cell| !cell.is_empty()));
        [in_row, in_heading, in_column].into_iter().flatten().find(|text| !text.is_empty())
    }

    /// Returns the column that has the maximum or the scale for `column`.
    fn range_column(&self, column: usize) -> Option<usize> {
        let is_range = |at: &usize| {
            let heading = self.heading(*at);
            let own: Vec<String> = words(self.heading(column)).collect();
            let is_keyword = |text: &str| has(text, MAXIMUM_WORDS) || has(text, SCALE_WORDS);
            // “Lab 2 - Max Points” says nothing about “Lab 1”.
            let fits = |it: String| is_keyword(&it) || has(&it, POINTS_WORDS) || own.contains(&it);
            is_keyword(heading) && words(heading).all(fits)
        };
        let position = self.columns.iter().position(|at| *at == column)?;
        let after = &self.columns[position + 1..];
        let named = after.iter().chain(&self.columns[..position]).copied().find(is_range);
        // In every language, Moodle has it after the grade and before the dates.
        let is_moodles = |at: &usize| {
            self.platform == Some(Platform::Moodle) && self.dates.first().is_some_and(|it| at < it)
        };
        named.or(after.first().copied().filter(is_moodles))
    }
}

/// Whether `cell` is a date, as opposed to a status that ends in one.
fn is_date(cell: &str) -> bool {
    let is_written_out = || cell.contains(' ') && Date::parse(cell, Order::DayFirst).is_some();
    (is_timestamp(cell) || is_written_out()) && !has_appended_date(cell)
}

fn is_no(cell: &str) -> bool {
    has(cell, NO_WORDS) && words(cell).count() == 1
}

/// Whether `heading` is like “Extension until”, as opposed to an assignment's “Extended essay”.
fn is_extension_heading(heading: &str) -> bool {
    let fits = |word: String| {
        has(&word, EXTENSION_WORDS) || has(&word, "granted until due date deadline days bis")
    };
    has(heading, EXTENSION_WORDS) && words(heading).all(fits)
}

fn mentions_extension(status: &str) -> bool {
    let grants = |part: &str| {
        has(part, EXTENSION_WORDS) && !has(part, NEGATIONS) && !has(part, "denied refused")
    };
    status.split(['-', '–', ',', ';', '(']).any(grants)
}

/// Whether a date follows a status. In every language, Moodle appends only an extension's date.
fn has_appended_date(status: &str) -> bool {
    let has_year = |text: &str| {
        text.split(|c: char| !c.is_ascii_digit()).any(|it| it.len() == 4 && it.starts_with("20"))
    };
    status.split_once(STATUS_SEPARATOR).is_some_and(|(first, rest)| {
        !first.contains(char::is_numeric) && (has_year(rest) || is_timestamp(rest))
    })
}
