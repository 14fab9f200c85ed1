//! Finds the host column of a log with vector clocks. A clock counts its own host's events, so that
//! column names a key of each row's clock, and no two rows of a host have the same count.
//! The same test finds a column of clocks whose name is not known.

use super::host::Origin;
use super::infer::Sample;
use super::names::names_peer;
use super::{Columns, Meaning};
use crate::clocks::parse_clock;
use crate::entry::excerpt;
use crate::notes::Notes;
use crate::rows::Row;
use crate::table::Table;
use crate::time_slices::yield_now;
use crate::words::{is_in, words};
use sim::sorted::{SortedSet, sort_by};
use std::cmp::Reverse;

/// Words in the name of a column of clocks that are written as lists.
const CLOCK_WORDS: &str =
    "vector vectors vec vt vts vc vv clock clocks clk stamp timestamp time ts";
/// Maximum number of columns that are tried as the clock.
const CANDIDATES_MAX: usize = 4;

/// A row with its clock, which is sorted by host.
type ClockedRow<'t> = (Row<'t>, Vec<(String, u64)>);

/// Returns a column that holds vector clocks, unless the column that is named for them does. Some
/// other column or the file's name must fit them as the host. Lists such as `[2, 1]` name no hosts,
/// so their column needs a name that hints at a clock.
pub(super) async fn find_clocks(
    table: &Table,
    origin: Origin<'_>,
    notes: &mut Notes,
) -> Option<usize> {
    let sample = Sample::of(table);
    let is_clock = |cell: &str| parse_clock(cell).is_some();
    let named = Columns::named(table).index_of(Meaning::Clock);
    if named.is_some_and(|at| sample.values(at).any(is_clock)) {
        return None;
    }
    let is_candidate = |at: &usize| {
        sample.values(*at).take(3).any(is_clock) && 2 * sample.values(*at).count() > sample.0.len()
    };
    for at in (0..table.names.len()).filter(is_candidate).take(CANDIDATES_MAX) {
        let rows = clocked_rows(table, at).await;
        let has_host = || {
            (0..table.names.len()).any(|host| score(&rows, &|row| row.cell(host)) > 0)
                || origin.lane().is_some_and(|lane| score(&rows, &|_| lane) > 0)
        };
        let is_list =
            |cell: &str| parse_clock(cell).is_some_and(|it| it.len() > 1 && it[0].0.is_empty());
        let has_lists = words(&table.names[at]).any(|word| is_in(word, CLOCK_WORDS))
            && sample.values(at).all(is_list);
        let has_several_hosts =
            rows.iter().any(|(_, clock)| clock.len() > 1 || clock[0].0 != rows[0].1[0].0);
        let is_braced = sample.values(at).all(|it| it.starts_with('{'));
        if has_lists
            || (2 * rows.len() > sample.0.len() && (has_several_hosts || is_braced) && has_host())
        {
            let name = excerpt(&table.names[at]);
            notes.add_general(format!(
                "“{name}” seems to hold vector clocks, so they give the arrows."
            ));
            return Some(at);
        }
    }
    None
}

/// Returns the column that fits the clocks best. Returns `None` if none fits, or if the file's name
/// fits at least as well as any column that is not named for the host.
pub(super) async fn find(table: &Table, origin: Origin<'_>, notes: &mut Notes) -> Option<usize> {
    let columns = Columns::named(table);
    let rows = clocked_rows(table, columns.index_of(Meaning::Clock)?).await;
    let named = table.host.or(columns.index_of(Meaning::Host));
    let scores = (0..table.names.len()).map(|at| (score(&rows, &|row| row.cell(at)), at));
    let is_own = |at: usize| (Some(at) == named, !names_peer(&table.names[at]), Reverse(at));
    let (best, at) = scores.max_by_key(|(score, at)| (*score, is_own(*at)))?;
    if best == 0 {
        return None;
    }
    if Some(at) == named {
        return named;
    }
    if origin.lane().is_some_and(|lane| score(&rows, &|_| lane) >= best) {
        return None;
    }
    let name = excerpt(&table.names[at]);
    notes.add_general(format!("“{name}” matches the vector clocks, so it is used as the host."));
    Some(at)
}

/// Returns the sampled rows that have a clock with host names in `column`.
async fn clocked_rows(table: &Table, column: usize) -> Vec<ClockedRow<'_>> {
    let mut rows = Vec::new();
    for row in Sample::of(table).0 {
        yield_now().await;
        let mut clock = parse_clock(row.cell(column)).unwrap_or_default();
        clock.retain(|(host, _)| !host.is_empty());
        sort_by(&mut clock, Ord::cmp);
        if !clock.is_empty() {
            rows.push((row, clock));
        }
    }
    rows
}

/// Returns the number of events that the clocks tell apart, if `host_of` gives each row's host.
/// Returns 0 if over a quarter of the clocks lack that host, or if half of its counts are repeats.
fn score<'t>(rows: &[ClockedRow<'t>], host_of: &dyn Fn(Row<'t>) -> &'t str) -> usize {
    let own_entry = |(row, clock): &ClockedRow<'t>| {
        let host = host_of(*row);
        let at = clock.binary_search_by(|(key, _)| key.as_str().cmp(host)).ok()?;
        Some((host, clock[at].1))
    };
    let entries: Vec<(&str, u64)> = rows.iter().filter_map(own_entry).collect();
    let distinct = entries.iter().collect::<SortedSet<_>>().len();
    if 4 * entries.len() >= 3 * rows.len() && 2 * distinct > rows.len() { distinct } else { 0 }
}
