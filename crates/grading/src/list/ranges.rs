//! Reads which grades a column takes. A maximum counts only in a platform's own field, or after
//! “out of”, because any other number may be a date's, a week's or another column's.

use super::headings::{has, words};
use super::roster::Platform;
use super::table::Table;

pub(super) const MAXIMUM_WORDS: &str = "max maximum maximale máxima massima bestwertung possible";
pub(super) const SCALE_WORDS: &str = "scale skala bewertungsskala barème escala scala schaal шкала";
const POINTS_WORDS: &str = "points pts marks punkte puntos";
/// Blackboard's names, after the maximum, for a column that does not show points.
const DISPLAY_WORDS: &str = "letter text percentage complete";
/// The ends of Moodle's and Brightspace's headings for a column of letters.
const LETTER_SUFFIXES: [&str; 3] = ["(letter)", "scheme symbol", "letter grade"];
/// The ends of the headings in the export of Moodle's gradebook.
const GRADEBOOK_SUFFIXES: [&str; 2] = ["(real)", "(percentage)"];

/// The facts in a list about the grades in one column.
pub(crate) enum Range<'l> {
    /// Maximums, or other text, such as a scale or “(read only)”.
    Stated(Vec<&'l str>),
    /// This platform has a maximum, but the list lacks it.
    Missing(Platform),
    /// A text that may be meant as the maximum.
    Hinted(&'l str),
    Unstated,
}

impl<'l> Table<'l> {
    pub(crate) fn range(&self, column: usize) -> Range<'l> {
        let (heading, next) = (self.heading(column), self.column_after(column));
        let is_stated = |text: &&str| !matches!(*text, "" | "-");
        let cells = |at: usize| self.rows().map(move |row| row.cell(at)).filter(is_stated);
        let in_row = self.points_possible().map(|row| row.cell(column)).filter(is_stated);
        let in_heading = || range_in_heading(heading).filter(|_| self.platform.is_none());
        let field = if self.grade_column() == Some(column) {
            self.maximum_column()
        } else {
            next.filter(|at| is_field_for(heading, self.heading(*at)))
        };
        let stated: Vec<&str> = match in_row.or_else(in_heading) {
            Some(text) => vec![text],
            None => field.into_iter().flat_map(cells).collect(),
        };
        if !stated.is_empty() {
            return Range::Stated(stated);
        }
        if let Some(platform) = self.platform {
            return Range::Missing(platform);
        }
        if self.is_in_moodles_gradebook(heading) {
            return Range::Missing(Platform::Moodle);
        }
        let is_maximum = |at: &usize| {
            let next = self.heading(*at);
            (has(next, MAXIMUM_WORDS) || has(next, SCALE_WORDS)) && words(next).count() <= 2
        };
        let beside = || next.filter(is_maximum).and_then(|at| cells(at).next());
        hint_in_heading(heading).or_else(beside).map_or(Range::Unstated, Range::Hinted)
    }

    /// In every language, that export ends with a column that has the time of the download.
    fn is_in_moodles_gradebook(&self, heading: &str) -> bool {
        let is_unix_time = |cell: &str| cell.len() == 10 && cell.parse::<u32>().is_ok();
        let times = || self.rows().filter_map(|row| Some(row.cell(*self.columns.last()?)));
        let has_time =
            times().next().is_some_and(|it| is_unix_time(it) && times().all(|other| other == it));
        GRADEBOOK_SUFFIXES.iter().any(|it| heading.to_lowercase().ends_with(it))
            || heading.ends_with(')') && has_time
    }
}

/// Whether `next` is “Out of”, or Gradescope's heading for the maximum of the column before it.
fn is_field_for(heading: &str, next: &str) -> bool {
    let own = next.strip_prefix(heading).and_then(|it| it.strip_prefix(" - ")).unwrap_or(next);
    ["out of", "max points"].iter().any(|it| own.eq_ignore_ascii_case(it))
}

/// Returns the maximum in “Lab (out of 10)” or in a heading of Blackboard or Brightspace, or the
/// words that say that the column has no points.
fn range_in_heading(heading: &str) -> Option<&str> {
    let lower = heading.to_ascii_lowercase();
    if let Some(suffix) = LETTER_SUFFIXES.iter().find(|it| lower.ends_with(*it)) {
        return Some(&heading[heading.len() - suffix.len()..]);
    }
    let after = |prefix: &str| Some(&heading[lower.rfind(prefix)? + prefix.len()..]);
    // In every language, Blackboard's heading ends like “[Total Pts: 10 Score] |77”.
    let in_brackets = || after("[").filter(|_| heading.contains("] |"));
    if let Some(rest) = after("total pts:").or_else(in_brackets) {
        let mut rest = pieces(rest).skip_while(|it| !is_number(it));
        let maximum = rest.next()?;
        return Some(rest.next().filter(|it| has(it, DISPLAY_WORDS)).unwrap_or(maximum));
    }
    let rest = after("maxpoints:").or_else(|| after("out of "))?;
    pieces(rest).next().filter(|it| is_number(it))
}

/// Returns the number in a heading such as “Lab (max. 8)”, “Lab - 5 points”, “Grade/10” or “Lab %”.
fn hint_in_heading(heading: &str) -> Option<&str> {
    if heading.trim_end_matches([')', ']']).ends_with('%') {
        return Some("100");
    }
    let (name, end) = heading.split_at(heading.rfind(['/', '(', '[', '-', ':'])?);
    let is_grade = || words(name).last().is_some_and(|it| has(&it, "grade score total points"));
    match pieces(&end[1..]).collect::<Vec<_>>()[..] {
        [word, number] if has(word, MAXIMUM_WORDS) => Some(number),
        [number, unit] if has(unit, POINTS_WORDS) => Some(number),
        [number] if end.starts_with('/') && (number.contains('.') || is_grade()) => Some(number),
        _ => None,
    }
    .filter(|it| is_number(it))
}

fn pieces(text: &str) -> impl Iterator<Item = &str> {
    let pieces = text.split([' ', ':', ')', ']', '>']);
    pieces.map(|it| it.trim_matches('.')).filter(|it| !it.is_empty())
}

pub(super) fn is_number(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_ascii_digit() || ".,".contains(c))
}
