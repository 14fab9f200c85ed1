//! Tests that captions and notes are true of their run.

/// Returns the captions and notes of a run with these interventions.
fn told(script: &str) -> String {
    let mut all = Vec::new();
    for record in &super::interventions(script).trace().records {
        all.push(record.text.clone());
        all.extend(record.notes.iter().map(|note| note.text.clone()));
    }
    all.join(" ")
}

#[test]
fn an_event_claims_only_what_has_happened() {
    for (script, said, unsaid) in [
        ("100ms.order.S.Ana&queue=off", "straight to Packer 1", "broker"),
        ("100ms.rush.S.3", "at once. Ana 1. Ben 1. Cy 1.", "The shop sends it"),
        ("0.dup.S-B.1~100ms.order.S.Ana", "a second time", "is missing"),
        ("0.drop.S-B.1~100ms.rush.S.2", "an earlier order is missing", "a second time"),
        ("100ms.order.S.Ana~120ms.crash.B.1", "now stored", "a copy"),
        ("100ms.crash.P1~200ms.order.S.Ana&packers=3", "removes Packer 1", "every partition"),
        ("100ms.crash.P1~200ms.order.S.Ana&off=rebalance", "no partition moves", "removes"),
    ] {
        let text = told(script);
        assert!(text.contains(said) && !text.contains(unsaid), "{script}: {text}");
    }
}
