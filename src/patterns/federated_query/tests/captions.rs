//! Regression tests for captions that were wrong in particular runs.

use super::{narrated, run};

fn part(query: &str, id: &str) -> String {
    let trace = run(query);
    let found = narrated(&trace).into_iter().find(|(name, _)| *name == id);
    found.unwrap_or_else(|| panic!("“{id}” does not occur in {query}")).1.to_string()
}

#[test]
fn a_freshness_bound_is_recommended_only_if_replicas_would_enforce_it() {
    assert!(part("latency=constant", "pays").contains("freshness bound"));
    let unenforced = "latency=constant&freshness=3s&off=reject-old";
    assert!(!part(unenforced, "pays").contains("freshness bound"));
}
