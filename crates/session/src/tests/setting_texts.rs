//! Tests the sentences that name the settings of a measurement or a proof.

use super::*;

#[test]
fn shared_settings_leave_out_what_differs_between_the_runs() {
    let links = ["quorum?n=3&r=1&w=2&seed=7", "quorum?n=3&r=2&w=2&seed=7"].map(Link::parse);
    let session = open("quorum");
    let text = session.settings().shared_settings(&links, &[]);
    assert!(text.contains("N = 3") && text.contains("W = 2"), "{text}");
    for absent in ["R = ", "Seed", "Rules off"] {
        assert!(!text.contains(absent), "{text}");
    }
    assert!(!session.settings().shared_settings(&links, &["w"]).contains("W = "));
    assert_eq!(session.settings().shared_settings(&[], &[]), "");
}

#[test]
fn a_proof_with_a_rule_that_the_reader_switched_off_says_that_it_is_on() {
    let params = catalog().get("quorum").unwrap().params();
    let lesson::Kind::Subset([(first, _), ..]) = params.get("off").unwrap().kind else {
        panic!("the pattern has rules");
    };
    let session = open(&format!("quorum?off={first}"));
    let differing = |query: &str| session.settings().differing_settings(query);
    assert_eq!(differing("").as_deref(), Some("every rule on"));
    assert_eq!(differing("w=4").as_deref(), Some("W = 4 and every rule on"));
    assert_eq!(differing(&format!("off={first}")), None);
}
