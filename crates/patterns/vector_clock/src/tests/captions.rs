//! Regression tests for the story's narration and the descriptions of events. Each tested text was
//! once wrong in a particular run.

use super::run;
use testing::support::grammar::texts;
use testing::wording::assert_only_in;

#[test]
fn concurrent_versions_are_not_called_older_or_newer_by_their_sums() {
    let concurrent_likes = "10ms.like.S1.B~11ms.like.S1.C~12ms.like.S2.D";
    let all_text = |interventions: &str| {
        texts(&run(&format!("off=by-entry&gossip=off&skip=all&do={interventions}"))).join("\n")
    };
    // Each row has a server that syncs, a sentence about its version, and interventions that make
    // the sentence true. The sentence must not appear when the versions are concurrent.
    for (sender, claim, ordered) in [
        ("S1", "[2, 0] is newer", "10ms.like.S1.B~11ms.like.S1.C"),
        ("S2", "[0, 1] is older", "1ms.like.S2.D~2ms.sync.S2~15ms.like.S1.B"),
    ] {
        let [concurrent, ordered] = [concurrent_likes, ordered]
            .map(|interventions| all_text(&format!("{interventions}~20ms.sync.{sender}")));
        assert!(concurrent.contains(" sum than"), "{concurrent}");
        assert_only_in(claim, &ordered, &concurrent);
    }
}

#[test]
fn a_split_into_one_group_separates_no_servers() {
    let trace = run("skip=all&do=1s.split.S1,S2");
    assert!(trace.parts.iter().any(|part| part.name == "split" && part.trigger_event.is_none()));
}

#[test]
fn an_event_claims_only_what_happened() {
    for (settings, interventions, said, unsaid) in [
        (
            "merge=last-writer-wins&gossip=off",
            "1ms.like.S1.B~2ms.like.S2.C~3ms.sync.S1",
            "keeps its own later one",
            "lock",
        ),
        (
            "merge=last-writer-wins&gossip=off&off=keep-larger",
            "1ms.like.S1.B~2ms.like.S2.C~3ms.sync.S1",
            "overwrites its own",
            "later",
        ),
        ("gossip=off&off=own-entry", "1ms.like.S2.B", "the shared entry", "its own"),
        ("gossip=off", "0.crash.S1~1ms.like.S1.B", "no effect", "shows"),
        ("gossip=off", "0.crash.S1.0~1ms.comment.S1.B.Hi", "about to send", "sends it"),
        ("gossip=1s", "1ms.comment.S1.B.Hi", "nothing new", "lock"),
        ("gossip=1s", "1ms.sync.S1~2ms.like.S1.B", "an earlier copy", "concurrent"),
    ] {
        let trace = run(&format!("latency=constant&skip=all&{settings}&do={interventions}"));
        let mut all = String::new();
        for record in &trace.records {
            all.push_str(&record.text);
            all.extend(record.notes.iter().map(|note| format!(" {}", note.text)));
        }
        assert!(all.contains(said) && !all.contains(unsaid), "{interventions}: {all}");
    }
}
