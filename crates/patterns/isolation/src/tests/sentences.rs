//! Tests that captions and notes are true of their run.

/// Returns the captions and notes of a run with these interventions.
fn told(script: &str) -> String {
    let mut all = Vec::new();
    for record in &super::run(script).trace().records {
        all.push(record.text.clone());
        all.extend(record.notes.iter().map(|note| note.text.clone()));
    }
    all.join(" ")
}

#[test]
fn an_event_claims_only_what_has_happened() {
    for (script, said, unsaid) in [
        ("0.crash.A.0~100ms.read.A.all", "She begins a transaction.", "sends SELECT"),
        ("100ms.sell.A.dogs.2", "sends a write", "UPDATE"),
        ("100ms.sell.A.kids.3~105ms.commit.A", "away, then sends COMMIT", "1 kid, then"),
        ("100ms.read.A.all~200ms.commit.A", "commits Ana's transaction", "changes"),
        ("100ms.read.A.all&off=idle", "switched off", "aborted"),
        ("100ms.set.A.kids.2~6s.commit.A&retry=off", "already aborted", "final"),
    ] {
        let text = told(script);
        assert!(text.contains(said) && !text.contains(unsaid), "{script}: {text}");
    }
}
