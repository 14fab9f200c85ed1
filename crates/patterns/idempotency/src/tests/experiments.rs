//! Tests that each experiment shows what its text claims.

use super::{Idempotency, run, tally};
use claims::Claim;
use lesson::Lesson;
use lesson::run::trace::Trace;
use testing::{experiment, metric};

fn run_experiment(id: &str) -> Trace {
    run(experiment::<Idempotency>(id))
}

#[test]
fn every_experiment_ends_with_its_tally_and_breaks_only_its_guarantee() {
    let jitter = tally(&run_experiment("jitter"))[0];
    assert!((90..130).contains(&jitter), "{jitter} requests are not about half of 220");
    // Each row has an experiment's id, its [requests, charges, parcels], and the guarantees that it
    // breaks.
    let all: [(&str, [u32; 3], &[&str]); 13] = [
        ("at-most-once", [1, 0, 0], &["paid"]),
        ("paid-unknown", [1, 1, 1], &["paid"]),
        ("still-running", [3, 1, 1], &[]),
        ("key-expires", [2, 2, 2], &["once"]),
        ("storm", [220, 40, 40], &[]),
        ("waves", [220, 40, 40], &[]),
        ("jitter", [jitter, 40, 40], &[]),
        ("order-twice", [1, 1, 1], &[]),
        ("new-key", [2, 2, 2], &["once"]),
        ("overlap", [3, 3, 3], &["once"]),
        ("two-writes", [2, 2, 2], &["once"]),
        ("two-parcels", [1, 1, 2], &["one_parcel"]),
        ("outbox-crash", [2, 1, 1], &[]),
    ];
    assert_eq!(all.len(), Idempotency::TABLES.experiments.len());
    for (id, [requests, charges, parcels], guarantees) in all {
        Claim::experiment::<Idempotency>(id)
            .metrics(&[("requests", requests), ("charges", charges), ("parcels", parcels)])
            .breaks(guarantees);
    }
}

#[test]
fn experiments_name_the_right_times() {
    for (id, fact, expected) in [
        ("at-most-once", "gives-up", &[1_100][..]),
        ("paid-unknown", "gives-up", &[1_100]),
        ("still-running", "still-running", &[1_150, 2_150]),
        ("key-expires", "expires", &[60_450]),
        ("order-twice", "skips", &[1_500]),
        ("two-parcels", "ships", &[500, 1_500]),
        ("outbox-crash", "charged", &[450]),
        ("outbox-crash", "ships", &[850]),
    ] {
        Claim::experiment::<Idempotency>(id).times(fact, expected);
    }
    let finish = ["storm", "waves"].map(|id| metric(&run_experiment(id), "finish_ms"));
    assert_eq!(finish, [Some(9_400.0), Some(64_400.0)]);
}

#[test]
fn every_button_of_a_part_opens_its_further_run_or_an_experiment() {
    let parts = crate::tests::lesson()
        .storyboard()
        .expect("chapters")
        .chapters
        .iter()
        .flat_map(|it| it.parts);
    for part in parts {
        for (index, (label, query)) in part.run_buttons.iter().enumerate() {
            let is_further_run = index == 0 && part.further_run("idempotency").is_some();
            let is_experiment =
                Idempotency::TABLES.experiments.iter().any(|experiment| experiment.query == *query);
            assert!(is_further_run || is_experiment, "{label}");
        }
    }
}

#[test]
fn the_saved_order_is_narrated_between_the_crash_and_the_retry() {
    let trace = run_experiment("outbox-crash");
    let narrated: Vec<_> =
        trace.parts.iter().filter(|it| it.trigger_event.is_some()).map(|it| it.name).collect();
    let expected = ["crash", "relay", "backoff", "retry"];
    assert!(narrated.windows(4).any(|names| names == expected), "{narrated:?}");
}
