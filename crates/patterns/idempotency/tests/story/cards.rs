//! Tests the rows of the **What if** card against the run without the fault.

use super::SUBJECT;

#[test]
fn a_changed_row_names_the_fault_that_decides_it() {
    for (query, subject, cell, cause) in [
        ("do=100ms.crash.W~3s.restart.W", "Ana's purchase", "$40, 1 parcel after", "was down"),
        ("do=3s.cut.S-Ana", "A later purchase", "Shipped, no reply", "cut blocks"),
    ] {
        let card = SUBJECT.card(&format!("{query}&note=chapter.2"));
        let row = card.rows.iter().find(|row| row.subject == subject).expect(query);
        assert!(row.is_changed && row.now.starts_with(cell), "{query}: {}", row.now);
        assert!(row.cause.contains(cause), "{query}: {}", row.cause);
    }
}
