//! Reads from a column's heading which grades it takes.

use super::headings::has;

pub(super) const POINTS_WORDS: &str = "grade points pts score marks punkte bewertung puntos";
/// The texts before the maximum in a heading, as in those of Blackboard and Brightspace.
const MAXIMUM_PREFIXES: [&str; 5] = ["total pts:", "maxpoints:", "out of ", "(max", "[max"];
/// Blackboard's names, after the maximum, for a column that does not show points.
const DISPLAY_WORDS: &str = "letter text percentage complete";
/// The ends of Moodle's and Brightspace's headings for a column of letters.
const LETTER_SUFFIXES: [&str; 3] = ["(letter)", "scheme symbol", "letter grade"];
const PERCENT_SUFFIXES: [&str; 5] = ["(percentage)", "(percent)", "(%)", "[%]", " %"];

/// Returns the maximum in a heading such as “Lab (out of 10)”, “Grade/10” or “Lab - 10 points”, or
/// the words that say that the column has no points.
pub(super) fn range_in_heading(heading: &str) -> Option<&str> {
    let lower = heading.to_ascii_lowercase();
    if let Some(suffix) = LETTER_SUFFIXES.iter().find(|it| lower.ends_with(*it)) {
        return Some(&heading[heading.len() - suffix.len()..]);
    }
    let after_prefix = MAXIMUM_PREFIXES.iter().find_map(|it| Some(lower.find(it)? + it.len()));
    // In every language, Blackboard's heading ends like “[Total Pts: 10 Score] |77”.
    let in_brackets = || heading.rfind('[').filter(|_| heading.contains("] |"));
    if let Some(start) = after_prefix.or_else(in_brackets) {
        let mut rest = pieces(&heading[start..]).skip_while(|it| !is_number(it));
        let maximum = rest.next()?;
        return Some(rest.next().filter(|it| has(it, DISPLAY_WORDS)).unwrap_or(maximum));
    }
    if PERCENT_SUFFIXES.iter().any(|it| lower.ends_with(it)) {
        return Some("100");
    }
    let (name, end) = heading.split_at(heading.rfind(['/', '(', '[', '-', ':'])?);
    let fits = match pieces(&end[1..]).collect::<Vec<_>>()[..] {
        // Other slashes may be a date's, and Canvas has an ID in parentheses.
        [number] if end.starts_with('/') => {
            number.contains(['.', ',']) || name.ends_with(' ') || has(name, POINTS_WORDS)
        }
        [number] => end.starts_with('[') && number.len() <= 3,
        [_, unit] => has(unit, POINTS_WORDS) && !has(unit, "grade score"),
        _ => false,
    };
    pieces(&end[1..]).next().filter(|it| fits && is_number(it))
}

fn pieces(text: &str) -> impl Iterator<Item = &str> {
    let pieces = text.split([' ', ':', ')', ']', '>']);
    pieces.map(|it| it.trim_matches('.')).filter(|it| !it.is_empty())
}

fn is_number(text: &str) -> bool {
    text.chars().all(|c| c.is_ascii_digit() || ".,".contains(c))
}
