//! Tests the experiments that break a rule on purpose. Each experiment must violate a guarantee.
//! With the rule restored, the same run must violate no guarantee.

use super::{observe_experiment, run};
use crate::checks::guarantees::{COVERED, FRESH, HIGHEST, ONE, ORDER, TOKENS};
use crate::{Lease, Mistake};
use lesson::{Choice, Lesson};
use testing::{assert_no_violations, assert_violated, experiment, promised};

#[test]
fn every_broken_rule_breaks_a_guarantee() {
    for (id, broken) in [
        ("count-from-request", &[ONE, COVERED][..]),
        ("own-clock", &[ONE, COVERED]),
        ("wait-after-crash", &[ONE, COVERED]),
        ("no-late-renewal", &[ONE, COVERED]),
        ("reject-lower", &[ORDER, HIGHEST, FRESH]),
        ("growing-token", &[TOKENS, FRESH]),
    ] {
        let observed = observe_experiment(id);
        for guarantee in broken {
            assert_violated(&observed, guarantee);
            assert_eq!(promised(&observed, guarantee), Ok(()), "{id}");
        }
        let link = experiment::<Lease>(id);
        let word = link.split('&').find(|part| part.starts_with("mistake=")).expect("a rule");
        assert_no_violations(&run(&link.replace(word, "mistake=none")));
    }
}

#[test]
fn there_is_an_experiment_for_every_mistake() {
    for mistake in Mistake::ALL.iter().filter(|mistake| **mistake != Mistake::None) {
        let word = format!("mistake={}", mistake.word());
        assert!(
            Lease::TABLES.experiments.iter().any(|experiment| experiment.query.contains(&word)),
            "{word}"
        );
    }
}
