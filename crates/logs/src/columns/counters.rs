//! Recognizes the columns of a log that count or measure something, such as `line_num`. Their small
//! numbers repeat, so they look like the IDs of nodes.

use super::infer::Sample;
use super::names::last_word;
use crate::rows::{Row, Rows};
use crate::words::{is_in, words};
use sim::sorted::SortedMap;

/// Words in the name of a number that is not a host's.
const COUNTER_WORDS: &str = "line lineno linenum linenumber seq seqno seqnum sequence serial count \
    counter cnt index idx offset pos position row step tick attempt attempts retry retries try \
    tries round epoch term ballot view slot version revision generation iteration iter page depth \
    total size len length bytes ms us ns sec secs seconds millis duration latency elapsed port \
    code status level levelno severity priority txid lamport clock";
/// Number of rows at the start of a log in which counting is looked for.
const ROWS_MAX: usize = 200;
/// Maximum number of columns that are tried as the scope of a counter.
const SCOPES_MAX: usize = 8;

/// Whether column `at` holds numbers, and its `name` says that they count or measure.
pub(super) fn is_named_counter(name: &str, at: usize, sample: &Sample<'_>) -> bool {
    let is_named = is_in(last_word(name), COUNTER_WORDS)
        || words(name).last().is_some_and(|word| is_in(word, "num number no nr"))
        || words(name).next().is_some_and(|word| is_in(word, "num"));
    is_named && sample.has_only_numbers(at)
}

/// Whether column `at` counts up, through the whole log or for each value of one of the columns
/// `scopes`. Numbered nodes that take turns do so too, so this is only a suspicion.
pub(super) fn counts_up(rows: &Rows, at: usize, scopes: &[usize]) -> bool {
    let rows: Vec<Row<'_>> = rows.iter().take(ROWS_MAX).collect();
    let numbers: Option<Vec<u32>> = rows.iter().map(|row| row.cell(at).parse().ok()).collect();
    let Some(numbers) = numbers else { return false };
    let starts_or_steps =
        |two: &[u32]| two[1].checked_sub(two[0]) == Some(1) || two[1] <= 1 && two[1] == numbers[0];
    let mut scopes = scopes.iter().filter(|scope| **scope != at).take(SCOPES_MAX);
    numbers.is_sorted()
        || numbers.windows(2).all(starts_or_steps)
        || scopes.any(|scope| counts_within(&rows, &numbers, *scope))
}

fn counts_within(rows: &[Row<'_>], numbers: &[u32], scope: usize) -> bool {
    let mut latest = SortedMap::new();
    for (row, number) in rows.iter().zip(numbers) {
        let previous = latest.insert(row.cell(scope), *number);
        if previous.is_some_and(|it| number.checked_sub(it) != Some(1)) {
            return false;
        }
    }
    // A scope that hardly ever repeats proves nothing.
    4 * latest.len() <= 3 * rows.len()
}
