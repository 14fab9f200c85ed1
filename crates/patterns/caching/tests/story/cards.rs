//! Tests the rows of the **What if** card against the run without the fault.

use super::SUBJECT;

#[test]
fn a_changed_row_names_the_fault_that_decides_it() {
    for (query, subject, cell, cause) in [
        ("do=500ms.pause.B~830ms.resume.B", "The 8 shoppers", "$40 within 3", "paused"),
        ("do=900ms.pause.B~2s.resume.B", "The sale", "Saved after 1", "Server B was paused"),
        ("do=2s.cut.D-A", "Later shoppers", "A: no page, B: fine", "from the database"),
    ] {
        let card = SUBJECT.card(&format!("{query}&note=chapter.2"));
        let row = card.rows.iter().find(|row| row.subject == subject).expect(query);
        assert!(row.is_changed && row.now.starts_with(cell), "{query}: {}", row.now);
        assert!(row.cause.contains(cause), "{query}: {}", row.cause);
    }
}
