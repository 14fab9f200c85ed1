//! Tests that **Break it** shows the harm of a missing rule, or offers a prepared run that does.

use super::{is_broken, search};
use fault_search::{DEFAULT_RUNS, Search};
use lesson::link::Link;
use session::Session;
use test_catalog::catalog;

#[test]
fn the_guarantee_that_a_rule_protects_is_preferred() {
    for (text, guarantee) in [
        ("two-phase-commit?off=log-then-vote", "money"),
        ("lease?off=wait-after-crash", "one"),
        ("vector-clock?servers=3&gossip=off&off=show-in-order", "causal"),
    ] {
        assert_eq!(
            search(&Link::parse(text), DEFAULT_RUNS).expect(text).guarantee,
            guarantee,
            "{text}"
        );
    }
}

#[test]
fn a_missed_rule_offers_its_example_as_a_story() {
    let link = Link::parse("paxos?off=raise-promise");
    let searched = Search::new(catalog().get("paxos").unwrap(), &link, &[], 20).finish();
    let known = searched.known.expect("a prepared run");
    assert_eq!((searched.found, known.guarantee.as_str()), (None, "agreement"));
    let session = Session::open(&catalog(), known.link).unwrap();
    assert!(session.story().follows_found_run_story() && session.story().found_time().is_some());
}

#[test]
fn only_a_guarantee_that_is_not_promised_offers_an_experiment() {
    let quorum = catalog().get("quorum").unwrap();
    let known = |text: &str, guarantee: &str| {
        Search::new(quorum, &Link::parse(text), &[guarantee.to_string()], 5).finish().known
    };
    let link = known("quorum", "linearizable").expect("an experiment").link;
    assert!(link.same_run(&quorum.experiment("new-then-old").unwrap().opening_link("quorum")));
    assert!(is_broken(&quorum.run(&link).verdicts, "linearizable"));
    assert_eq!(known("quorum", "fresh"), None);
    assert_eq!(known("quorum?write_back=on", "linearizable"), None);
}
