//! Runs every declared gain and price. Each complete pattern also has a file that says which
//! effects to expect, and checks its pictures and needs. `meanings.rs` checks what counts as a
//! gain, `on_screen.rs` that the card fits the learner's own run, and `promises.rs` that it keeps
//! its word. `risks.rs` and `charts.rs` check the figures of **All values** in every pattern.

mod charts;
mod failure_detector;
mod federated_query;
mod idempotency;
mod leader_follower;
mod lease;
mod meanings;
mod on_screen;
mod planned_faults;
mod promises;
mod quorum;
mod risks;
mod saved_charts;
mod sharding;
mod state_machine_replication;
mod two_phase_commit;
mod vector_clock;
mod version_vector;

use testing::trade_offs::Subject;

fn subject(pattern: &str) -> Subject {
    let lesson = test_catalog::catalog().get(pattern).expect("a pattern");
    Subject { lesson, declared: test_catalog::trade_offs(pattern) }
}

macro_rules! checks {
    ($($pattern:ident,)*) => {$(
        #[test]
        fn $pattern() {
            let lesson = test_catalog::lesson_in(stringify!($pattern));
            let faults = super::subject(lesson.about().name).faults();
            assert!(faults.is_empty(), "{}", faults.join("\n"));
        }
    )*};
}

mod the_runs_differ_as_the_sentences_say {
    test_catalog::for_each_pattern!(checks);
}
