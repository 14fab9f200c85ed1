//! Regression tests for narration and event descriptions that were wrong in particular runs.

use super::run;
use crate::patterns::testing::support::grammar::texts;

#[test]
fn concurrent_versions_are_not_called_older_or_newer_by_their_sums() {
    let likes = "10ms.like.S1.B~11ms.like.S1.C~12ms.like.S2.D";
    for (sender, wrong) in [("S1", "[2, 0] is newer"), ("S2", "[0, 1] is older")] {
        let query = format!("off=by-entry&gossip=off&skip=all&do={likes}~20ms.sync.{sender}");
        let all = texts(&run(&query));
        assert!(all.iter().any(|text| text.contains(" sum than")), "{query}");
        assert!(all.iter().all(|text| !text.contains(wrong)), "{query}");
    }
}

#[test]
fn a_split_into_one_group_separates_no_servers() {
    let trace = run("skip=all&do=1s.split.S1,S2");
    assert!(trace.beats.iter().any(|part| part.name == "split" && part.at.is_none()));
}
