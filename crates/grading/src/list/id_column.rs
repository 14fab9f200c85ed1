//! Finds the column of student IDs in a class list, or takes the one that the lecturer names, and
//! warns if the choice is a guess. A placeholder such as "anonymous" is not an ID, and neither is a
//! number that a spreadsheet has rounded. Drops summary rows such as "Points Possible".

use super::headings::{
    IdKind, comparable_heading, has, id_kind, is_about_others, is_heading, words,
};
use super::identity::{is_same_id, is_time};
use super::roster::Platform;
use super::table::Table;
use super::{HandIn, List};
use course::exercise::assignment::normalize_id;
use sim::sorted::sort_by_key;
use std::cmp::Reverse;

/// Number of entries that are examined to choose the column of IDs.
const SAMPLE: usize = 200;

/// Texts that stand in for a missing name or ID.
const PLACEHOLDERS: &str = "anonymous anonym anonyme anónimo anônimo anonimo anoniem анонимно 匿名 \
    unknown none null n/a #n/a";

/// Words in the label of a row that holds the maximum of each column.
const POSSIBLE_WORDS: &str =
    "possible possibles posibles possíveis possibili mögliche möglich mogelijke möjliga";

/// Words in the label of a row that holds the average of each column.
const AVERAGE_WORDS: &str =
    "average gesamtdurchschnitt durchschnitt moyenne promedio média gemiddelde";

/// A column that may hold the student IDs. The best one is the greatest, so the order of the fields
/// is that of their importance.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Candidate {
    /// Number of rows in which the column has the ID of the row's link.
    agreements: usize,
    /// Whether few of its values, if any, are shared by different people.
    is_personal: bool,
    /// `None` if only the column's content suggests IDs, or only the links do.
    kind: Option<IdKind>,
    has_known_heading: bool,
    column: Reverse<usize>,
}

impl List {
    /// Gives each entry its student ID, and returns the column of IDs. That is `chosen`, or else
    /// the best candidate. A row without an ID there gets one from the next best column.
    pub(crate) fn take_ids(&mut self, chosen: Option<usize>) -> Option<usize> {
        for at in 0..self.columns.len() {
            self.columns[at].id_kind = self.id_kind_of(at);
        }
        self.label_rows();
        let claims: Vec<Option<String>> = self.sample().map(HandIn::claim).collect();
        let mut candidates: Vec<Candidate> =
            (0..self.columns.len()).filter_map(|at| self.candidate(at, &claims)).collect();
        sort_by_key(&mut candidates, |it| Reverse(*it));
        if chosen.is_none() {
            self.warn_of_guess(&candidates, claims.iter().flatten().count());
        }
        let column = chosen.or(candidates.first().map(|it| it.column.0));
        let spares = candidates.iter().filter(|it| it.is_personal && it.kind.is_some());
        let columns: Vec<usize> = column.into_iter().chain(spares.map(|it| it.column.0)).collect();
        for at in 0..self.hand_ins.len() {
            let id = columns.iter().find_map(|column| self.id_in(&self.hand_ins[at], *column));
            self.hand_ins[at].id = id.map(str::to_string);
        }
        self.warn_of_rounding();
        if column.is_some() {
            self.drop_summary_rows();
            self.warn_of_summary_rows();
        }
        column
    }

    /// Returns the index of the column with this heading. Unless one matches exactly, case and
    /// the kind and number of spaces are ignored.
    pub(crate) fn column_named(&self, heading: &str) -> Result<usize, String> {
        let headings: Vec<&str> = self.columns.iter().map(|it| it.heading.as_str()).collect();
        let exact = headings.iter().position(|it| *it == heading);
        let typed = comparable_heading(heading);
        let found =
            exact.or_else(|| headings.iter().position(|it| comparable_heading(it) == typed));
        let listed = self.columns.iter().filter(|it| !it.is_added).count();
        found.ok_or_else(|| match &headings[..listed] {
            [] => format!("the list has no header row, so it has no column “{heading}”"),
            all => format!("the list has no column “{heading}”; it has {}", all.join(", ")),
        })
    }

    /// Returns the cell of `row` in `column`, if it can be an ID.
    pub(crate) fn id_in<'r>(&self, row: &'r HandIn, column: usize) -> Option<&'r str> {
        let cell = row.cell(column);
        // Anonymous forms fill the column of addresses with a word in their own language.
        let lacks_address =
            self.columns[column].id_kind == Some(IdKind::Address) && !cell.contains('@');
        (!is_placeholder(cell) && !is_rounded(cell) && !lacks_address).then_some(cell)
    }

    pub(crate) fn sample(&self) -> impl Iterator<Item = &HandIn> {
        self.hand_ins.iter().filter(|it| !it.cells.is_empty()).take(SAMPLE)
    }

    /// Returns up to [`SAMPLE`] cells of `column` that can be IDs.
    fn ids(&self, column: usize) -> Vec<&str> {
        self.hand_ins.iter().filter_map(|row| self.id_in(row, column)).take(SAMPLE).collect()
    }

    fn id_kind_of(&self, at: usize) -> Option<IdKind> {
        let column = &self.columns[at];
        if !column.is_about_student() || self.is_response_number(at) {
            return None;
        }
        id_kind(&column.heading).or_else(|| {
            let is_address = |cell: &&&str| cell.contains('@') && !cell.contains(' ');
            let cells = self.ids(at);
            if at == 0 && !column.is_name() && are_participants(&cells) {
                return (!is_about_others(&column.heading)).then_some(IdKind::Plain);
            }
            let has_addresses = 2 * cells.iter().filter(is_address).count() > cells.len();
            (has_addresses && !is_about_others(&column.heading)).then_some(IdKind::Address)
        })
    }

    /// Whether the column numbers the responses. Microsoft Forms exports it first, before the
    /// times at which each response was started and completed.
    pub(crate) fn is_response_number(&self, column: usize) -> bool {
        let is_response = |row: &HandIn| {
            row.cell(0).parse::<u16>().is_ok()
                && [1, 2].iter().all(|at| is_timestamp(row.cell(*at)))
        };
        column == 0
            && id_kind(&self.columns[0].heading).is_none_or(|kind| kind == IdKind::Plain)
            && self.sample().filter(|row| !row.cell(0).is_empty()).all(is_response)
    }

    fn candidate(&self, at: usize, claims: &[Option<String>]) -> Option<Candidate> {
        let (column, ids) = (&self.columns[at], self.ids(at));
        if !column.is_about_student() || ids.is_empty() || self.is_response_number(at) {
            return None;
        }
        let agrees = |(row, claim): &(&HandIn, &Option<String>)| {
            claim.as_ref().is_some_and(|claim| {
                normalize_id(row.cell(at)).is_ok_and(|id| is_same_id(&id, claim))
            })
        };
        let agreements = self.sample().zip(claims).filter(agrees).count();
        let is_sure = agreements > 0 || column.id_kind.is_some();
        let is_unknown = || !is_heading(&column.heading) && !is_about_others(&column.heading);
        if !(is_sure || is_unknown() && look_like_numbers(&ids)) {
            return None;
        }
        let candidate = Candidate {
            agreements,
            is_personal: !self.is_shared(at),
            kind: column.id_kind,
            has_known_heading: id_kind(&column.heading).is_some(),
            column: Reverse(at),
        };
        (is_sure || candidate.is_personal).then_some(candidate)
    }

    /// Warns unless the heading of the best candidate, or most of the `claims` IDs in the links,
    /// show that it holds the IDs.
    fn warn_of_guess(&mut self, candidates: &[Candidate], claims: usize) {
        let Some(best) = candidates.first() else { return };
        let heading = |it: &Candidate| &self.columns[it.column.0].heading;
        let is_confirmed = 2 * best.agreements > claims;
        let is_named = best.has_known_heading && best.kind > Some(IdKind::Plain)
            || best.kind.is_some() && are_participants(&self.ids(best.column.0));
        let shared = candidates.iter().find(|it| !it.is_personal && it.kind > best.kind);
        let warning = match shared {
            _ if is_confirmed => return,
            Some(shared) => format!(
                "Different students have the same value in the column “{}”, so the IDs were taken \
                 from “{}”.",
                heading(shared),
                heading(best)
            ),
            None if is_named => return,
            None => format!(
                "The student IDs were taken from the column “{}”, which is a guess. Check it, or \
                 choose the column yourself.",
                heading(best)
            ),
        };
        self.warnings.push(warning);
    }

    fn warn_of_rounding(&mut self) {
        for (at, column) in self.columns.iter().enumerate().filter(|(_, it)| it.id_kind.is_some()) {
            if let Some(row) = self.hand_ins.iter().find(|row| is_rounded(row.cell(at))) {
                self.warnings.push(format!(
                    "A spreadsheet has rounded numbers in the column “{}”, such as “{}” in line \
                     {}, so they were not used as IDs. Use the export as it was downloaded.",
                    column.heading,
                    row.cell(at),
                    row.line
                ));
            }
        }
    }

    /// Drops the rows without an ID and a link that a gradebook has above or below its students.
    fn drop_summary_rows(&mut self) {
        let names: Vec<usize> =
            (0..self.columns.len()).filter(|at| self.columns[*at].is_name()).collect();
        let is_summary_label = |text: &str| labels_maximums(text) || has(text, AVERAGE_WORDS);
        self.hand_ins.retain(|row| {
            let is_unknown = row.id.is_none() && row.links.is_empty() && !row.cells.is_empty();
            let is_nameless =
                || !names.is_empty() && names.iter().all(|at| row.cell(*at).is_empty());
            let is_summary = is_unknown && (is_nameless() || is_summary_label(&row.name));
            if is_summary {
                self.summary_rows.push(row.clone());
            }
            !is_summary
        });
    }

    /// Names the dropped rows that may be students. In Canvas's export, every student has an ID.
    fn warn_of_summary_rows(&mut self) {
        let mut exports = Table::all(self);
        exports.retain(|table| table.platform == Some(Platform::Canvas));
        let is_expected = |row: &HandIn| {
            row.name.eq_ignore_ascii_case("Points Possible")
                || exports.iter().any(|table| table.contains(row))
        };
        let warning = |row: &HandIn| {
            format!(
                "Line {} (“{}”) has no ID and no link, so it was not taken for a student.",
                row.line, row.name
            )
        };
        let warnings: Vec<String> =
            self.summary_rows.iter().filter(|row| !is_expected(row)).map(warning).collect();
        self.warnings.extend(warnings);
    }
}

/// Whether `name` is that of a row such as “Points Possible” or “Max points”, but not of Max.
pub(super) fn labels_maximums(name: &str) -> bool {
    let label = words(name).collect::<Vec<_>>().join(" ");
    let others = ["out of", "maximum", "max points", "max score", "max grade", "max marks"];
    has(name, POSSIBLE_WORDS) || label.starts_with("maximum ") || others.contains(&label.as_str())
}

/// Splits a platform's number such as “101” or “Teilnehmer/in4711” into its label and its digits.
/// A student number such as “s1001” is not one.
pub(super) fn platform_number(cell: &str) -> Option<(&str, &str)> {
    let (label, digits) = cell.split_at(cell.trim_end_matches(|c: char| c.is_ascii_digit()).len());
    let is_label = label.is_empty() || label.len() > 4 && !label.contains(char::is_numeric);
    (is_label && !digits.is_empty()).then_some((label, digits))
}

/// Whether `cells` are numbers after the same label, as in “Participant 123”.
pub(super) fn are_participants(cells: &[&str]) -> bool {
    let labels: Vec<&str> =
        cells.iter().map(|it| platform_number(it).map_or("", |it| it.0)).collect();
    !labels.is_empty() && labels.iter().all(|label| !label.is_empty() && *label == labels[0])
}

/// Whether `cell` is empty, or says only that the value is missing.
pub(crate) fn is_placeholder(cell: &str) -> bool {
    !cell.contains(|c: char| c.is_alphanumeric() && c != '0')
        || PLACEHOLDERS.split(' ').any(|it| it.eq_ignore_ascii_case(cell))
}

/// Whether `cell` is in scientific notation, as `2.02655E+11` is.
fn is_rounded(cell: &str) -> bool {
    (cell.contains("E+") || cell.contains("e+")) && cell.replace(',', ".").parse::<f64>().is_ok()
}

/// Whether `cell` has a date or a time of day.
pub(crate) fn is_timestamp(cell: &str) -> bool {
    cell.split_whitespace()
        .any(|word| word.starts_with(|c: char| c.is_ascii_digit()) && is_time(word))
}

/// Whether `cells` look like student numbers: mostly different words with at least 4 digits.
fn look_like_numbers(cells: &[&str]) -> bool {
    let is_number = |cell: &&str| {
        cell.chars().all(char::is_alphanumeric) && cell.matches(char::is_numeric).count() >= 4
    };
    let distinct = || (0..cells.len()).filter(|at| !cells[..*at].contains(&cells[*at])).count();
    cells.iter().all(is_number) && 2 * distinct() > cells.len()
}
