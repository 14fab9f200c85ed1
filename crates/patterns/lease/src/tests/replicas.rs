//! Tests the lease with three coordinators. One test checks the pattern's claim 9: the lease keeps
//! working as long as at most one coordinator is down.

use super::{observe, observe_experiment};
use crate::engine::message::Note;
use crate::engine::roles::A;
use testing::assert_no_violations;

#[test]
fn claim_9_one_of_three_may_be_down() {
    let observed = observe_experiment("one-of-three");
    assert_eq!(times!(observed, "A", Note::Lost { .. }), [0_u64; 0]);
    first!(observed, "B", Note::Holds { token: 34, .. });
    first!(observed, "S", Note::Accepted { price: 96, token: 34, .. });
    assert_no_violations(&observed);
    let two = observe_experiment("two-of-three");
    assert_eq!(first!(two, "A", Note::Lost { .. }), 3_300_000);
    assert_eq!(times!(two, "B", Note::Holds { .. }), [0_u64; 0]);
    assert_no_violations(&two);
}

#[test]
fn the_lease_survives_rolling_coordinator_restarts() {
    let interventions = "do=1s.crash.L1~1.5s.restart.L1~8s.crash.L2~8.5s.restart.L2~15s.crash.L3";
    let observed =
        observe(&format!("coordinator=replicated&latency=constant&skip=all&{interventions}"));
    // A restarted coordinator has forgotten the holder, so it waits for one lease duration (5 s).
    // It rejoins at Node A's next renewal.
    first!(observed, "L1", Note::Back { waits: Some(_), .. });
    assert_eq!(times!(observed, "A", Note::Lost { .. }), [0_u64; 0]);
    let joined = first!(observed, "L1", Note::Extended { to: A, token: 33 });
    assert_eq!(joined, 8_020_000, "after 6.5 s, when Node A next renews");
    assert_no_violations(&observed);
}

#[test]
fn a_token_confirmed_by_one_coordinator_is_not_reissued() {
    // Two coordinators have promised Node A the lease, but its `Confirm` reaches only one of them.
    // Then Node A crashes.
    let interventions = "do=0.drop.A-L2.2~0.drop.A-L3.2~70ms.crash.A";
    let observed =
        observe(&format!("coordinator=replicated&latency=constant&skip=all&{interventions}"));
    first!(observed, "B", Note::Holds { token: 34, .. });
    assert_no_violations(&observed);
}

#[test]
fn five_competing_nodes_converge_on_a_holder() {
    let (mut held, runs) = (0, effort::cases(30));
    for seed in 0..runs {
        let interventions = "do=1s.crash.A~1.5s.crash.L2";
        let query = format!("coordinator=replicated&nodes=5&skip=all&seed={seed}&{interventions}");
        let observed = observe(&query);
        assert_no_violations(&observed);
        let others = ["B", "C", "D", "E"];
        held += others
            .iter()
            .filter(|code| !times!(observed, code, Note::Holds { .. }).is_empty())
            .count();
    }
    assert!(held as u64 >= runs, "{held} of {runs} runs had another holder");
}

#[test]
fn a_late_grant_for_an_abandoned_request_is_ignored() {
    // Replies are so slow that nodes keep retrying, and abandon requests whose grants are still in
    // flight. This is a regression test: such a grant once made a node the holder, at 18 s of this
    // run.
    let observed = observe(
        "coordinator=replicated&nodes=3&deadline=0.5s&retry=0.1s&latency=exponential&\
                    delay=80ms&loss=10%&seed=33&skip=all&do=20s.read.T1.A",
    );
    assert!(observed.has(|note| matches!(note, Note::Freed { .. })));
    assert_no_violations(&observed);
}
