//! Tests the rows of the **What if** card against the run without the fault.

use super::SUBJECT;

#[test]
fn a_changed_row_names_the_fault_that_decides_it() {
    for (query, subject, cell, cause) in [
        ("do=0.disk.C.2s", "The transfer", "Goes through after 2", "disk of the coordinator"),
        ("do=0.disk.C.2s", "The accounts", "2 locks, max 2", "disk of the coordinator"),
        ("do=0.disk.N2.500ms", "The transfer", "Canceled", "disk of Node 2"),
        ("do=48ms.split.C~1s.heal", "The transfer", "Goes through after", "cut off"),
        ("do=0.cut.N1-C", "The accounts", "1 of 2 unavailable", "messages from Node 1"),
    ] {
        let card = SUBJECT.card(&format!("{query}&note=chapter.2"));
        let row = card.rows.iter().find(|row| row.subject == subject).expect(query);
        assert!(row.is_changed && row.now.starts_with(cell), "{query}: {}", row.now);
        assert!(row.cause.contains(cause), "{query}: {}", row.cause);
    }
}

#[test]
fn an_account_that_is_never_locked_changes_its_row() {
    let card = SUBJECT.card(&format!("{}~0.split.N1~100ms.heal&note=chapter.3", super::LIMIT));
    let row = card.rows.iter().find(|row| row.subject == "The accounts").expect("the accounts");
    assert!(row.is_changed && row.cause.contains("Account A was never locked"), "{}", row.cause);
}

#[test]
fn a_restart_that_comes_before_its_crash_is_named() {
    let card = SUBJECT.card(super::MISSED_RESTART);
    let row = card.rows.iter().find(|row| row.subject == "The audit").expect("the audit");
    assert!(row.cause.contains("restart came too early"), "{}", row.cause);
}
