//! Tests the captions of runs in which a rule is switched off. A caption must not claim that the
//! rule took effect. It may blame a failure on the missing rule only if that rule would have
//! prevented the failure.

use super::run;
use crate::Keeping;
use crate::engine::roles::{A, B};
use crate::story::adaptive::wording;
use testing::support::grammar::texts;
use testing::wording::assert_only_in;

#[track_caller]
fn caption(query: &str, id: &str) -> String {
    let part =
        run(query).parts.into_iter().find(|part| part.name == id && part.trigger_event.is_some());
    part.unwrap_or_else(|| panic!("“{id}” is not told in {query}")).text
}

#[test]
fn a_late_write_that_fencing_would_accept_is_not_blamed_on_the_store() {
    // Node B takes over, but its token never reaches the store.
    let unseen = "latency=constant&skip=all&do=0.cut.B-S~1s.update.A.95~1.01s.pause.A~8s.resume.A";
    let seen = unseen.replace("0.cut.B-S~", "");
    for off in ["fencing=off", "off=reject-lower"] {
        let without = |query: &str| caption(&format!("{off}&{query}"), "late-write");
        assert_eq!(without(unseen), caption(unseen, "late-write"), "{off}");
        assert_ne!(without(&seen), without(unseen), "{off}");
    }
}

#[test]
fn no_text_promises_what_a_rule_that_is_off_would_do() {
    let all_text = |query: &str| texts(&run(query)).join("\n");
    let usual = all_text("");
    for (off, promise) in [
        ("reject-lower", "the store can tell"),
        ("one-at-a-time", "waits for 5"),
        ("check-first", "may change it"),
    ] {
        assert_only_in(promise, &usual, &all_text(&format!("off={off}")));
    }
    // Even with `reject-lower` off, the store records the highest token that it has seen. The text
    // about that must not claim that lower tokens are rejected.
    assert!(!all_text("off=reject-lower").contains("rejects tokens"));
}

#[test]
fn an_expiry_names_only_the_nodes_that_are_notified() {
    let expiry = |notified| wording::expiry(A, Keeping::Single, notified);
    assert_eq!(caption("skip=all&do=1s.crash.A", "expiry"), expiry(&[B]));
    assert_eq!(caption("skip=all&do=0.crash.B~1s.crash.A", "expiry"), expiry(&[]));
}
