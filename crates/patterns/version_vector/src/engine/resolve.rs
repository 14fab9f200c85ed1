//! The rules of the **On conflict** setting, which derive one stock from conflicting versions:
//! count every delivery and shipment once, prefer Warehouse A, keep the highest stock, or wait for
//! a person's decision (see `writes.rs`). In two deliberately broken variants, the stocks are added
//! up, or each warehouse prefers its own version.
//!
//! A *movement* is a delivery or a shipment. Suppose that the opening stock is 100. Warehouse A
//! receives 20 and then 10, so its version says 130. Meanwhile, B ships 40, so its version says 60.
//! The rules resolve this conflict as follows:
//!
//! - `merge-movements` counts every movement once: 100 + 20 + 10 − 40 = 90.
//! - `priority` ranks A above B, so the stock is 130.
//! - `keep-highest` takes the higher stock, which is also 130.
//! - `keep-siblings` keeps both 130 and 60, for manual resolution.
//!
//! The result of these four rules depends only on the versions. It does not depend on which node
//! applies the rule, or on the order in which the versions arrived. All nodes that hold the same
//! versions therefore derive the same stock.

use super::algorithm::Line;
use super::version::{Value, Version};
use crate::{Resolve, VersionVectors};
use sim::{Dot, NodeId, SortedMap};
use std::cmp::Reverse;

impl VersionVectors {
    /// Resolves `versions` into the one value that warehouse `me` shows. Returns `None` if they
    /// need manual resolution.
    pub(crate) fn value(&self, me: NodeId, versions: &[&Version]) -> Option<Value> {
        if versions.len() > 1 && !self.is_enabled(Line::MovementsOnce) {
            return Some(sum_stocks(self.opening, versions));
        }
        if versions.len() > 1 && !self.is_enabled(Line::SameForAll) {
            let own: Vec<&Version> =
                versions.iter().copied().filter(|version| version.dot.participant == me).collect();
            let first = priority(&own).or_else(|| priority(versions));
            return first.map(|version| version.value.clone());
        }
        resolve(self.resolve, self.opening, versions)
    }
}

/// Resolves `versions` by `rule`, or returns `None` if they need manual resolution. With no
/// versions the result is the `opening` stock, and with one version it is that version's value.
pub(crate) fn resolve(rule: Resolve, opening: i64, versions: &[&Version]) -> Option<Value> {
    let chosen = match (rule, versions) {
        (_, []) => return Some(Value::opening(opening)),
        (_, [only]) => only,
        (Resolve::MergeMovements, _) => return Some(merge_movements(opening, versions)),
        (Resolve::Priority, _) => priority(versions)?,
        (Resolve::KeepHighest, _) => keep_highest(versions)?,
        (Resolve::KeepSiblings, _) => return None,
    };
    Some(chosen.value.clone())
}

/// Applies every movement of every version to the opening stock, each exactly once.
pub(crate) fn merge_movements(opening: i64, versions: &[&Version]) -> Value {
    let mut all = versions.iter().map(|version| &version.value.movements);
    let mut movements = all.next().cloned().unwrap_or_default();
    for other in all {
        movements.extend(not_in(&movements, other));
    }
    let stock = movements.values().fold(opening, |stock, delta| stock.saturating_add(*delta));
    Value { stock, movements }
}

/// Returns the movements of `other` that are not in `known`. Siblings share all but their latest
/// movements, so one pass over both is much faster than a search for each.
fn not_in(known: &SortedMap<Dot, i64>, other: &SortedMap<Dot, i64>) -> Vec<(Dot, i64)> {
    let mut known = known.iter().peekable();
    let is_new = |&(dot, delta): &(&Dot, &i64)| {
        while known.next_if(|it| it.0 < dot).is_some() {}
        known.next_if(|it| it.0 == dot && it.1 == delta).is_none()
    };
    other.iter().filter(is_new).map(|(dot, delta)| (*dot, *delta)).collect()
}

/// Returns the newest version from the highest-priority warehouse: A over B over C.
pub(crate) fn priority<'v>(versions: &[&'v Version]) -> Option<&'v Version> {
    versions
        .iter()
        .copied()
        .min_by_key(|version| (version.dot.participant, Reverse(version.dot.sequence_number)))
}

/// Returns the version with the highest stock. Ties are broken by priority.
pub(crate) fn keep_highest<'v>(versions: &[&'v Version]) -> Option<&'v Version> {
    let rank = |version: &&Version| {
        (
            Reverse(version.value.stock),
            version.dot.participant,
            Reverse(version.dot.sequence_number),
        )
    };
    versions.iter().copied().min_by_key(rank)
}

/// The deliberately broken resolution that applies if the `movements-once` rule is off. It sums the
/// versions' stocks. Each of those stocks includes the opening stock, so the sum counts the opening
/// stock once per version.
fn sum_stocks(opening: i64, versions: &[&Version]) -> Value {
    let stock = versions.iter().fold(0_i64, |sum, one| sum.saturating_add(one.value.stock));
    Value { stock, ..merge_movements(opening, versions) }
}
