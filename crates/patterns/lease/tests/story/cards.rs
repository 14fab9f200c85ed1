//! Tests the rows of the **What if** card against the run without the fault.

use super::SUBJECT;

#[test]
fn a_changed_row_names_the_fault_that_decides_it() {
    for (query, subject, cell, cause) in [
        ("do=0.delay.A-S.2.300ms", "The change to $95", "Saved after", "delayed"),
        ("do=0.pause.T1~2s.resume.T1", "Trader 1’s first trade", "Pays $95 after", "paused"),
        ("do=8884ms.cut.L-B~10084ms.heal", "Final lease holder", "Node B after 1.", "a cut"),
    ] {
        let card = SUBJECT.card(&format!("{query}&note=chapter.2"));
        let row = card.rows.iter().find(|row| row.subject == subject).expect(query);
        assert!(row.is_changed && row.now.starts_with(cell), "{query}: {}", row.now);
        assert!(row.cause.contains(cause), "{query}: {}", row.cause);
    }
}

#[test]
fn a_crash_does_not_hold_up_a_write_that_has_left() {
    let card = SUBJECT.card("do=1030ms.crash.A&note=chapter.2");
    assert!(!card.rows.iter().any(|row| row.is_changed && row.subject == "The change to $95"));
}

#[test]
fn the_takeover_accounts_for_skipped_tokens() {
    let lesson = lease::guide::lesson();
    let trace = lesson.run(&super::link("do=1.5s.cut.L-A"));
    let telling = lesson.story().expect("a story").tell((1, None), &trace);
    let text = &telling.parts.iter().find(|it| it.id == "next-holder").expect("a takeover").text;
    assert!(text.contains("four more grants") && text.contains("38"), "{text}");
}
