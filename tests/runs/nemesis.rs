//! Tests every pattern under the nemesis, a generator of random fault schedules. The guarantees
//! must hold, the traces must be well formed, and the texts must be true and grammatical.
//!
//! A failure prints its link.

use lesson::link::Link;
use lesson::run::Trace;
use lesson::{AnyLesson, Kind};
use sim::random::uniform_below;
use std::collections::BTreeMap;
use testing::support::grammar::{disagreement, texts};
use testing::support::nemesis::schedule;
use testing::support::{Rules, check_invariants, random_link, seeded_rng, violated_guarantee};

/// Number of runs per pattern and test, at full effort.
const RUNS: u64 = 30;
/// Event limit of one run.
const EVENTS: u32 = 2_000;

fn guarantees_hold(lesson: &dyn AnyLesson) {
    let failures: Vec<String> = (0..effort::cases(RUNS))
        .filter_map(|number| {
            let link = schedule(lesson, Rules::AllOn, number, EVENTS);
            let trace = lesson.run_within(&link, EVENTS);
            assert_eq!(trace.complaints, [], "{link}");
            assert_eq!(check_invariants(&trace), Ok(()), "{link}");
            violated_guarantee(&trace).map(|broken| format!("run {number}: {broken}\n  {link}"))
        })
        .collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Returns the default story or random parameters, with half of the counts at their limits.
fn extreme_counts(lesson: &dyn AnyLesson, number: u64) -> Link {
    let (mut rng, params) = (seeded_rng(0x5a11, number), lesson.params());
    let mut link = match number % 3 {
        0 => random_link(lesson, Rules::MaybeOff, &mut rng),
        _ => Link::of(lesson.about().name),
    };
    for param in params.iter() {
        if matches!(param.kind, Kind::Number { decimals: 0, .. }) && uniform_below(&mut rng, 2) == 0
        {
            let (least, most) = param.range_for(&params.resolve(&link.params).0);
            // Large maximums are slow to run and read like any other plural.
            let count = most.min(least + [0, 1, 8][uniform_below(&mut rng, 3) as usize]);
            link = link.with_param(param.name, Some(&param.text(param.value_from_amount(count))));
        }
    }
    link
}

fn counts_are_grammatical(lesson: &dyn AnyLesson) {
    let mut wrong = BTreeMap::new();
    let mut check = |link: &Link, trace: &Trace| {
        assert_eq!(check_invariants(trace), Ok(()), "{link}");
        for text in texts(trace) {
            if let Some(phrase) = disagreement(&text) {
                let kind = phrase.replace(|c: char| c.is_ascii_digit(), "");
                wrong.entry(kind).or_insert_with(|| format!("“{phrase}” in: {text}\n  {link}"));
            }
        }
    };
    for number in 0..effort::cases(RUNS) {
        let faulty = schedule(lesson, Rules::MaybeOff, number, EVENTS / 2);
        for link in [faulty, extreme_counts(lesson, number)] {
            check(&link, &lesson.run_within(&link, EVENTS / 2));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.into_values().collect::<Vec<_>>().join("\n"));
}

macro_rules! register {
    ($($pattern:ident,)*) => {
        $(mod $pattern {
            fn with_lesson(test: fn(&dyn super::AnyLesson)) {
                test(test_catalog::lesson_in(stringify!($pattern)));
            }

            #[test]
            fn guarantees_hold() {
                with_lesson(super::guarantees_hold);
            }

            #[test]
            fn counts_are_grammatical() {
                with_lesson(super::counts_are_grammatical);
            }

            #[test]
            fn sentences_are_true() {
                with_lesson(crate::runs::sentences::sentences_are_true);
            }
        })*
    };
}

test_catalog::for_each_pattern!(register);

#[test]
fn the_agreement_check_tells_counts_from_names() {
    let wrong = [
        "It waits for 1 clinics.",
        "At least 2 clinics is in both.",
        "Once the only node have it",
        "1 entry are missing",
        "It asks all 1 of them",
        "It has 1 replies",
    ];
    for text in wrong {
        assert!(disagreement(text).is_some(), "{text}");
    }
    let right = ["Node 1 votes yes.", "1 of 3 clinics is down", "2 clinics have 1 copy", "0 rows"];
    for text in right {
        assert_eq!(disagreement(text), None, "{text}");
    }
}
