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
        ("100ms.read.A&cache=off", "asks the database", "cache"),
        ("100ms.read.A~110ms.crash.A.0", "receives Miss from the cache.", "sends Query"),
        ("0.delay.C-A.1.350ms~100ms.read.A", "no longer waiting", "sends Set"),
        ("100ms.read.A&off=expire", "the copy stays", "deletes"),
        ("0.dup.A-D.1~100ms.write.A.35", "saved that write before", "stale"),
        ("100ms.read.A~1s.write.B.30&on_write=nothing", "copy is now stale", "Delete"),
    ] {
        let text = told(script);
        assert!(text.contains(said) && !text.contains(unsaid), "{script}: {text}");
    }
}
