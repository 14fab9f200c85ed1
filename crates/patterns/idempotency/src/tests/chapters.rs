//! Tests that the picture for each part of a chapter shows what the part's text says.

use super::Idempotency;
use claims::Claim;

/// For each part in order, words that its picture must show, and words that it must not show yet.
const SHOWN: &[(&[&str], &[&str])] = &[
    (&["no charge yet", "No order yet"], &["Keys", "Memory"]),
    (&["Charge 1", "−$40", "Paid", "OrderPaid"], &["Outbox"]),
    (&["Timed out", "Shipped to Ana"], &["Retry"]),
    (&["Retry", "Request lost?", "Reply lost?", "Service slow?"], &["Charge 2"]),
    (&["Charge 2", "−$80", "Why $80?"], &["ACK: got it"]),
    (&["At most once", "At least once"], &[]),
    (&["Database: survives a crash", "Keys", "a crash erases it", "a retry"], &["7f3a", "Outbox"]),
    (&["7f3a", "Charge $40", "Every retry", "new key"], &["charge running"]),
    (&["charge running", "“Still running”"], &["Charge 1"]),
    (&["One transaction", "Charge 1", "7f3a → Paid", "Outbox"], &[]),
    (&["Timed out", "0 to 4\u{a0}s", "overload"], &["Paid (stored)"]),
    (&["Retry, same key", "Paid (stored)", "−$40"], &[]),
    (&["It went through.", "−$40", "2 requests", "1 charge"], &[]),
    (&["Warehouse", "Memory", "Outbox", "none this time"], &["OrderPaid"]),
    (
        &["crashed", "crash, no reply", "lost in the crash", "7f3a → Paid"],
        &["Nothing shipped", "never told"],
    ),
    (&["Paid (stored)", "Nothing shipped", "never told"], &["OrderPaid, ID 1"]),
    (&["One transaction", "with the charge", "same ID: skipped"], &["never told"]),
    (
        &["Key deleted after", "60\u{a0}s", "Retry came after", "−$80"],
        &["Paid (stored)", "none this time", "never told"],
    ),
];

#[test]
fn every_part_shows_what_it_says_and_nothing_ahead() {
    let chapters = crate::tests::lesson().storyboard().expect("a storyboard").chapters;
    let parts: Vec<_> = chapters.iter().flat_map(|chapter| chapter.parts).collect();
    assert_eq!(parts.len(), SHOWN.len());
    for (part, (present, absent)) in parts.iter().zip(SHOWN) {
        Claim::part::<Idempotency>(part.id).shows(present).hides(absent);
    }
}
