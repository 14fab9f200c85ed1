//! Checks that every control works in any order. `walk.rs` uses the controls at random, and each
//! built-in pattern has a file that compares its scoreboard with the trace.

mod board;
mod caching;
mod cuts;
mod failure_detector;
mod federated_query;
mod following;
mod idempotency;
mod isolation;
mod leader_follower;
mod lease;
mod message_queue;
mod paused;
mod paxos;
mod quorum;
mod settings;
mod sharding;
mod state_machine_replication;
mod two_phase_commit;
mod vector_clock;
mod version_vector;
mod walk;

use board::Board;

/// Returns the function that compares the scoreboard of `pattern` with the trace.
fn scoreboard_check(pattern: &str) -> fn(&Board<'_>) {
    match pattern {
        "caching" => caching::check,
        "failure-detector" => failure_detector::check,
        "federated-query" => federated_query::check,
        "idempotency" => idempotency::check,
        "isolation" => isolation::check,
        "leader-follower" => leader_follower::check,
        "lease" => lease::check,
        "message-queue" => message_queue::check,
        "paxos" => paxos::check,
        "quorum" => quorum::check,
        "sharding" => sharding::check,
        "state-machine-replication" => state_machine_replication::check,
        "two-phase-commit" => two_phase_commit::check,
        "vector-clock" => vector_clock::check,
        "version-vector" => version_vector::check,
        _ if test_catalog::is_example(pattern) => |_| {},
        _ => panic!("{pattern} needs a scoreboard check"),
    }
}

macro_rules! walks {
    ($($pattern:ident,)*) => {$(
        #[test]
        fn $pattern() {
            let lesson = test_catalog::lesson_in(stringify!($pattern));
            let check = super::scoreboard_check(lesson.about().name);
            for seed in 0..effort::by_level(20, 200, 2_000) {
                super::walk::walk(lesson, seed, check);
            }
        }
    )*};
}

mod random_controls_keep_the_run_valid {
    test_catalog::for_each_pattern!(walks);
}
