//! Regression tests for the story's narration and the descriptions of events. Each tested text was
//! once wrong in a particular run.

use super::run;
use crate::patterns::testing::support::grammar::texts;
use crate::patterns::testing::wording::assert_only_in;

#[test]
fn concurrent_versions_are_not_called_older_or_newer_by_their_sums() {
    let likes = "10ms.like.S1.B~11ms.like.S1.C~12ms.like.S2.D";
    let all_text = |interventions: &str| {
        texts(&run(&format!("off=by-entry&gossip=off&skip=all&do={interventions}"))).join("\n")
    };
    // `sender` sends the version named in `claim` in two runs. After `likes`, that version is
    // concurrent with the receiver's, so `claim` is false. After `ordered`, `claim` is true.
    for (sender, claim, ordered) in [
        ("S1", "[2, 0] is newer", "10ms.like.S1.B~11ms.like.S1.C"),
        ("S2", "[0, 1] is older", "1ms.like.S2.D~2ms.sync.S2~15ms.like.S1.B"),
    ] {
        let [concurrent, ordered] = [likes, ordered]
            .map(|interventions| all_text(&format!("{interventions}~20ms.sync.{sender}")));
        assert!(concurrent.contains(" sum than"), "{concurrent}");
        assert_only_in(claim, &ordered, &concurrent);
    }
}

#[test]
fn a_split_into_one_group_separates_no_servers() {
    let trace = run("skip=all&do=1s.split.S1,S2");
    assert!(trace.beats.iter().any(|part| part.name == "split" && part.at.is_none()));
}
