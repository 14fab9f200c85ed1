//! Finds the host column of a log with vector clocks. A clock counts its own host's events, so that
//! column names a key of each row's clock, and no two rows of a host have the same count.

use super::host::Origin;
use super::infer::Sample;
use super::{Columns, Meaning};
use crate::clocks::parse_clock;
use crate::entry::excerpt;
use crate::notes::Notes;
use crate::table::{Row, Table};
use crate::time_slices::yield_now;
use sim::sorted::{SortedSet, sort_by};

/// A row with its clock, which is sorted by host.
type ClockedRow<'t> = (&'t Row, Vec<(String, u64)>);

/// Returns the column that fits the clocks best. Returns `None` if none fits, or if the file's name
/// fits at least as well as any column that is not named for the host.
pub(super) async fn find(table: &Table, origin: Origin<'_>, notes: &mut Notes) -> Option<usize> {
    let columns = Columns::named(table);
    let rows = clocked_rows(table, columns.index_of(Meaning::Clock)?).await;
    let named = table.host.or(columns.index_of(Meaning::Host));
    let scores = (0..table.names.len()).map(|at| (score(&rows, &|row| row.cell(at)), at));
    let (best, at) = scores.max_by_key(|(score, at)| (*score, Some(*at) == named))?;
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
fn score<'t>(rows: &[ClockedRow<'t>], host_of: &dyn Fn(&'t Row) -> &'t str) -> usize {
    let own_entry = |(row, clock): &ClockedRow<'t>| {
        let host = host_of(row);
        let at = clock.binary_search_by(|(key, _)| key.as_str().cmp(host)).ok()?;
        Some((host, clock[at].1))
    };
    let entries: Vec<(&str, u64)> = rows.iter().filter_map(own_entry).collect();
    let distinct = entries.iter().collect::<SortedSet<_>>().len();
    if 4 * entries.len() >= 3 * rows.len() && 2 * distinct > rows.len() { distinct } else { 0 }
}
