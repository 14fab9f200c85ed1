//! The order of names in JSON objects. The names of 0.4.0 are alphabetical, and later ones follow
//! them, because JSON only grows at the end.

use serde::{Serialize, Serializer};
use std::collections::BTreeMap;

/// The metrics that were added after 0.4.0, oldest first.
const LATER_METRICS: &[&str] = &["virtual_nodes", "out_of_order", "unsaved_writes"];
/// The exported names of the guarantees that a released pattern gained after 0.6.0, oldest first.
const LATER_GUARANTEES: &[&str] = &["Every read gets a price, unless its server crashes"];

/// Serializes a run's metrics.
pub(crate) fn metrics<S: Serializer, V: Serialize>(
    all: &BTreeMap<&'static str, V>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    in_order(all, LATER_METRICS, serializer)
}

/// Serializes a run's verdicts, by the exported names of their guarantees.
pub(crate) fn guarantees<S: Serializer, V: Serialize>(
    all: &BTreeMap<&'static str, V>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    in_order(all, LATER_GUARANTEES, serializer)
}

fn in_order<S: Serializer, V: Serialize>(
    all: &BTreeMap<&'static str, V>,
    later_names: &[&'static str],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let earlier = all.iter().filter(|(name, _)| !later_names.contains(name));
    let later = later_names.iter().filter_map(|name| all.get_key_value(name));
    serializer.collect_map(earlier.chain(later))
}

#[cfg(test)]
mod tests {
    use crate::patterns::catalog;
    use crate::seed_line::SeedLine;
    use lesson::link::Link;

    #[test]
    fn an_added_guarantee_comes_last_in_a_seeds_line() {
        let trace = catalog().run(&Link::of("caching")).expect("a pattern");
        let line = serde_json::to_string(&SeedLine::new(0, &trace)).expect("JSON");
        let last = trace.verdicts.iter().max_by_key(|verdict| line.find(verdict.export_name));
        assert_eq!(last.map(|verdict| verdict.name), Some("answered"));
    }
}
