//! Tests that a changed setting always gives a link without complaints.

use super::*;

fn after_setting(start: &str, name: &'static str, text: &str) -> Link {
    let session = after(start, &[Action::Set(Set::Param(name, Some(text.to_string())))]);
    assert!(session.trace.complaints.is_empty(), "{start}: {name}={text}");
    session.link
}

#[test]
fn set_param_clamps_its_value() {
    assert_eq!(after_setting("quorum", "w", "99").param("w"), Some("5"));
    assert_eq!(after_setting("quorum", "w", "0").param("w"), Some("1"));
}

#[test]
fn set_param_moves_dependent_settings() {
    let link = after_setting("quorum?n=9&w=9", "n", "7");
    assert_eq!((link.param("n"), link.param("w")), (Some("7"), Some("7")));
}

#[test]
fn set_param_ignores_text_that_is_no_value() {
    assert_eq!(after_setting("quorum?w=4", "w", "many").param("w"), Some("4"));
}
