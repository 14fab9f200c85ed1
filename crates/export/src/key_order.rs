//! The order of names in JSON objects. The names of 0.4.0 are alphabetical, and later ones follow
//! them, because JSON only grows at the end.

use serde::{Serialize, Serializer};
use std::collections::BTreeMap;

/// The metrics that were added after 0.4.0, oldest first.
const LATER_METRICS: &[&str] = &["virtual_nodes", "out_of_order"];

/// Serializes a run's metrics.
pub(crate) fn metrics<S: Serializer, V: Serialize>(
    all: &BTreeMap<&'static str, V>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let earlier = all.iter().filter(|(name, _)| !LATER_METRICS.contains(name));
    let later = LATER_METRICS.iter().filter_map(|name| all.get_key_value(name));
    serializer.collect_map(earlier.chain(later))
}
