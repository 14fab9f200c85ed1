//! Runs every declared gain and price. Each pattern also has a file that says which effects to
//! expect, and checks its pictures and needs. `meanings.rs` checks what counts as a gain, and
//! `on_screen.rs` that the card fits the learner's own run.

mod failure_detector;
mod federated_query;
mod idempotency;
mod leader_follower;
mod lease;
mod meanings;
mod on_screen;
mod quorum;
mod sharding;
mod state_machine_replication;
mod two_phase_commit;
mod vector_clock;
mod version_vector;

use testing::trade_offs::Subject;

fn subject(pattern: &str) -> Subject {
    let lesson = patternscope::patterns::catalog().get(pattern).expect("a pattern");
    Subject { lesson, declared: patternscope::patterns::trade_offs(pattern) }
}

macro_rules! checks {
    ($($pattern:ident,)*) => {$(
        #[test]
        fn $pattern() {
            let faults = super::subject(&stringify!($pattern).replace('_', "-")).faults();
            assert!(faults.is_empty(), "{}", faults.join("\n"));
        }
    )*};
}

mod the_runs_differ_as_the_sentences_say {
    patternscope::with_patterns!(checks);
}
