//! Tests the conditions on which the truth of an event's sentence depends.

use super::run;
use testing::wording::assert_only_in;

fn sentences(query: &str) -> String {
    let trace = run(&format!("latency=constant&{query}"));
    let texts = trace.records.iter().flat_map(|record| {
        let notes = record.notes.iter().map(|note| note.text.as_str());
        std::iter::once(record.text.as_str()).chain(notes)
    });
    texts.collect::<Vec<_>>().join(" ")
}

#[test]
fn a_claim_is_made_only_where_it_holds() {
    for (claim, holds, fails) in [
        ("unlocks account B", "seed=1", "off=lock"),
        ("unlocks account B", "do=0.drop.N2-C.1", "do=0.drop.C-N2.1"),
        ("It has every vote", "seed=1", "off=all-votes"),
        ("transfer is committed", "seed=1", "off=commit-point"),
        ("writes END", "protocol=saga", "protocol=none"),
        ("sends PREPARE", "seed=1", "do=0.crash.C.0"),
        ("sends COMMIT to both nodes", "seed=1", "do=30ms.crash.C.1"),
        ("It finds no decision", "do=30ms.crash.C~400ms.restart.C", "do=0.drop.C-N2.2"),
    ] {
        assert_only_in(claim, &sentences(holds), &sentences(fails));
    }
}
