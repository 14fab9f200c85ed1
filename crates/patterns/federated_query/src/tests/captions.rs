//! Regression tests for captions that were wrong in particular runs.

use super::{narrated, run};
use crate::story::adaptive::wording;
use lesson::run::Trace;
use sim::Span;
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

fn has_caption(trace: &Trace, words: &str) -> bool {
    trace.records.iter().any(|record| record.text.contains(words))
}

#[test]
fn only_a_busy_source_is_said_to_queue_a_sub_query() {
    let one = "latency=constant&skip=all&do=1s.ask.M";
    assert!(!has_caption(&run(one), "queue"));
    assert!(has_caption(&run(&format!("{one}~1s.ask.M")), "queue"));
}

#[test]
fn a_timeout_names_the_node_that_was_asked() {
    let trace = run("skip=all&do=0.crash.FB1~0.crash.FB2~1s.ask.M");
    assert!(has_caption(&trace, "times out waiting on Feed B's replica"));
    assert!(has_caption(&trace, "times out waiting on Feed B's primary"));
}

#[test]
fn an_overtaken_update_is_not_told_as_applied() {
    let query = "skip=all&do=0.delay.FB1-FB2.1.3s~6s.ask.M";
    assert!(has_caption(&run(query), "keeps its own"));
    assert!(!has_caption(&run(&format!("{query}&off=only-forward")), "keeps its own"));
}
