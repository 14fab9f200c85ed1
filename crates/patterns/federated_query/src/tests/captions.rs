//! Regression tests for captions that were wrong in particular runs.

use super::{narrated, run};
use crate::sim::Span;
use crate::story::adaptive::wording;
use testing::wording::{common_suffix, difference};

fn part(query: &str, id: &str) -> String {
    let trace = run(query);
    let found = narrated(&trace).into_iter().find(|(name, _)| *name == id);
    found.unwrap_or_else(|| panic!("“{id}” does not occur in {query}")).1.to_string()
}

#[test]
fn a_freshness_bound_is_recommended_only_if_replicas_would_enforce_it() {
    let pays = |bound| wording::pays(1, 2, 1, bound);
    let (without, short, long) = (pays(None), pays(Some(Span(1))), pays(Some(Span(9_000_000))));
    // Extract the advice without depending on its wording: take the text that each bound adds, and
    // keep the ending that both have in common.
    let advice = common_suffix(difference(&short, &without), difference(&long, &without));
    assert!(part("latency=constant", "pays").contains(advice));
    let unenforced = "latency=constant&freshness=3s&off=reject-old";
    assert!(!part(unenforced, "pays").contains(advice));
}
