//! Tests the `mistake` setting, which selects a deliberately broken variant of the protocol. A run
//! with a mistake must violate a guarantee. The same run without the mistake must keep that
//! guarantee.

use super::{link, run};
use crate::checks::guarantees::{AGREEMENT, GROUNDED, LOCKED, LOGGED, MONEY, OVERDRAFT};
use crate::{Mistake, TwoPhaseCommit};
use lesson::{Choice, Lesson};
use testing::{assert_no_violations, assert_violated, promised};

#[test]
fn every_mistake_breaks_a_promised_guarantee() {
    for (id, broken) in [
        ("log-then-vote", &[LOGGED, MONEY][..]),
        ("never-guess", &[AGREEMENT, GROUNDED, MONEY]),
        ("commit-point", &[AGREEMENT, GROUNDED, MONEY]),
        ("lock-again", &[LOCKED, MONEY]),
        ("lock", &[OVERDRAFT]),
    ] {
        let link = link(id);
        let trace = run(link);
        for guarantee in broken {
            assert_violated(&trace, guarantee);
            assert_eq!(promised(&trace, guarantee), Ok(()), "{id}");
        }
        let param = link.split('&').find(|part| part.starts_with("mistake=")).expect("a mistake");
        assert_no_violations(&run(&link.replace(param, "mistake=none")));
    }
}

#[test]
fn every_mistake_has_an_experiment() {
    for mistake in Mistake::ALL.iter().filter(|mistake| **mistake != Mistake::None) {
        let param = format!("mistake={}", mistake.word());
        let mut experiments = TwoPhaseCommit::TABLES.experiments.iter();
        assert!(experiments.any(|experiment| experiment.query.contains(&param)), "{param}");
    }
}
