//! Tests that captions, notes and story parts are true of their run.

use crate::FailureDetector;
use testing::wording::assert_only_in;
use testing::{narration, run};

#[test]
fn a_death_is_called_final_only_if_later_news_wins() {
    let [on, off] = ["", "&off=later-wins"].map(|rule| {
        run::<FailureDetector>(&format!("detector=swim&members=5&skip=all{rule}&do=3s.crash.M4"))
    });
    assert_only_in("no other news overrides it", narration(&on, "dead"), narration(&off, "dead"));
}

fn sentences(query: &str) -> String {
    let trace = run::<FailureDetector>(query);
    let texts = trace.records.iter().flat_map(|record| {
        let notes = record.notes.iter().map(|note| note.text.as_str());
        std::iter::once(record.text.as_str()).chain(notes)
    });
    texts.collect::<Vec<_>>().join(" ")
}

#[test]
fn a_claim_is_made_only_where_it_holds() {
    for (claim, holds, fails) in [
        ("φ reaches", "", "model=adaptive"),
        ("φ reaches 8.5,", "phi=8.5", ""),
        ("learns the gap", "", "model=timeout"),
        ("counts as an outage", "", "off=skip-outage"),
        ("already ordered a restart", "phi=3.5", "phi=3.5&action=alert"),
        ("Service 1 sends a heartbeat", "", "do=0.crash.S1.0"),
        ("outside the group", "detector=swim&do=1ms.leave.M1", "detector=swim&skip=all"),
    ] {
        assert_only_in(claim, &sentences(holds), &sentences(fails));
    }
}
