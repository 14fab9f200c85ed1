//! Checks that merging two records (`Record::sync`) is commutative, associative and idempotent. The
//! check uses the records that the warehouses currently hold.

use super::guarantees::all_warehouses;
use super::violations::broken;
use crate::VersionVectors;
use crate::engine::algorithm::Line;
use crate::engine::record::Record;
use crate::engine::vectors::{Compare, by_sum, causal_order};
use sim::{LocalTime, World};

/// Checks the three laws on all pairs and triples of the distinct records, with the same merge,
/// vector comparison and pruning that the warehouses use.
pub(crate) fn check_sync_laws(
    lesson: &VersionVectors,
    world: &World<VersionVectors>,
) -> Result<(), String> {
    // Unless write numbers are reused, a version's dot determines its movements.
    let has_unique_dots = lesson.is_enabled(Line::NumberOnce);
    let mut records: Vec<Record> = Vec::new();
    for (_, one) in all_warehouses(lesson, world) {
        let record =
            if has_unique_dots { one.record.without_movements() } else { one.record.clone() };
        if !records.contains(&record) {
            records.push(record);
        }
    }
    let compare: Compare = if lesson.is_enabled(Line::ByEntry) { causal_order } else { by_sum };
    let pruning = lesson.pruning();
    let synced = |a: &Record, b: &Record| {
        let mut both = a.clone();
        both.sync(b, compare);
        if let Some(rule) = pruning {
            // The rule limits only the number of entries, so the time does not matter.
            both.prune(rule, LocalTime(0));
        }
        both
    };
    for (at, a) in records.iter().enumerate() {
        for b in &records[at..] {
            let (ab, ba) = (synced(a, b), synced(b, a));
            if ab != ba {
                return Err(broken::not_commutative([a, b], &ab, &ba));
            }
            // Merging `a` or `b` into the result again, in either order, must change nothing. This
            // checks idempotence, and also associativity for triples that repeat a record.
            if [a, b].iter().any(|again| synced(again, &ab) != ab || synced(&ab, again) != ab) {
                return Err(broken::not_idempotent([a, b]));
            }
            for c in &records[at..] {
                // Triples with a repeated record were checked above.
                if a != b && b != c && a != c && synced(&ab, c) != synced(a, &synced(b, c)) {
                    return Err(broken::not_associative([a, b, c]));
                }
            }
        }
    }
    Ok(())
}
