//! Checks that every control works in any order. `walk.rs` uses the controls at random, and each
//! pattern has a file that compares its scoreboard with the trace.

mod board;
mod cuts;
mod failure_detector;
mod federated_query;
mod idempotency;
mod leader_follower;
mod lease;
mod quorum;
mod settings;
mod sharding;
mod state_machine_replication;
mod two_phase_commit;
mod vector_clock;
mod version_vector;
mod walk;

macro_rules! walks {
    ($($pattern:ident)*) => {$(
        mod $pattern {
            #[test]
            fn random_controls_keep_the_run_valid() {
                let name = stringify!($pattern).replace('_', "-");
                let lesson = patternscope::patterns::catalog().get(&name).expect("a pattern");
                for seed in 0..effort::by_level(20, 200, 2_000) {
                    super::super::walk::walk(lesson, seed, super::super::$pattern::check);
                }
            }
        }
    )*};
}

mod walks {
    walks! {
        failure_detector federated_query idempotency leader_follower lease quorum sharding
        state_machine_replication two_phase_commit vector_clock version_vector
    }
}
