//! Test oracle for the symmetry that a protocol declares.

use crate::search::{Search, Space, Successors};
use crate::{Checker, Protocol};
use std::collections::{BTreeMap, BTreeSet};

/// Asserts that equivalent states have equivalent successors. Two states are equivalent if swapping
/// interchangeable nodes turns one into the other.
///
/// The assertion fails if a handler treats one of those nodes specially, or if the swap overlooks a
/// node id that is stored in the state.
#[track_caller]
pub fn assert_symmetric<P: Protocol>(checker: Checker<P>) {
    let mut search: Search<_> = checker.reduced_search(&["no property"]);
    let mut reduction = search.reduction.take().expect("a symmetry");
    search.advance(u32::MAX);
    let (width, mut classes) = (search.parts.width(), BTreeMap::new());
    for key in search.keys.chunks(width) {
        let (parts, mut next) = (&mut search.parts, Successors::default());
        let is_quiescent = search.space.add_successors(parts, key, &mut next);
        let mut canonical = |key| reduction.canonical(parts, key).to_vec();
        let successors: BTreeSet<Vec<u32>> = next.keys.chunks(width).map(&mut canonical).collect();
        let behavior = (successors, is_quiescent);
        assert_eq!(*classes.entry(canonical(key)).or_insert(behavior.clone()), behavior);
    }
    let states = search.outcome_so_far.states as usize;
    assert!(classes.len() < states / 3 * 2, "{} classes of {states} states", classes.len());
}
