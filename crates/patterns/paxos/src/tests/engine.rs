//! Tests the engine against published cases, and at its corners.

use super::{GOLD_CAR, PURPLE_CAR, RUINED_CAR, lesson, quorums, run};
use crate::engine::algorithm::both;
use crate::story::script::DUEL;
use lesson::link::Link;
use testing::{promised, times_of};

/// The three cases of Ousterhout's lecture on Paxos, in which only C hears from both proposers.
#[test]
fn a_later_proposer_adopts_exactly_the_value_that_it_sees() {
    let case = |faults| run(&format!("n=5&{}{faults}", both!("~0.cut.M-D,E~0.cut.T-A,B")));
    case("").metrics(GOLD_CAR).metrics(&[("chosen_ms", 150)]);
    let seen = case("~0.delay.M-A.2.200ms~0.delay.M-B.2.200ms");
    seen.metrics(GOLD_CAR).metrics(&[("chosen_ms", 340)]);
    case("~0.delay.M-B.2.200ms~0.delay.M-C.2.200ms").metrics(PURPLE_CAR).breaks(&[]);
}

#[test]
fn the_default_run_ruins_the_car_exactly_if_the_quorums_can_miss() {
    for ([n, q1, q2], query) in quorums() {
        let claim = run(&query);
        claim.metrics(if q1 + q2 > n { GOLD_CAR } else { RUINED_CAR });
        assert_eq!(promised(claim.trace(), "agreement").is_ok(), q1 + q2 > n, "{query}");
    }
}

#[test]
fn backoff_ends_the_duel_and_no_quorum_size_does() {
    for (seed, (_, query)) in quorums().into_iter().enumerate() {
        let duel = run(DUEL).with(&query);
        duel.metrics(&[("ballots", 12), ("painted_ms", 510)]).breaks(&["progress"]);
        let calm = duel.with(&format!("backoff=on&seed={seed}"));
        calm.metrics(PURPLE_CAR).metrics(&[("ballots", 3)]);
        let abandoned = times_of(calm.trace(), "abandoned")[0];
        let wait = times_of(calm.trace(), "started")[2].since(abandoned);
        assert!((100.0..=200.0).contains(&wait.as_ms()), "{wait}");
    }
}

#[test]
fn a_ballot_takes_four_messages_for_each_acceptor() {
    for n in 1..=5 {
        let alone = run(&format!("n={n}&skip=all&do=100ms.propose.M.gold"));
        assert_eq!(alone.trace().costs.messages, 4 * n);
    }
}

#[test]
fn a_retry_jumps_above_the_promise_in_the_reject() {
    run("skip=all&do=0.cut.A,B,C-T~0.propose.T.purple~2s.propose.M.gold")
        .times("painted", &[2_100])
        .shows(&["Ballot 13"]);
}

#[test]
fn a_robot_ignores_commands_while_busy_and_after_painting_but_not_after_giving_up() {
    run(both!("~110ms.propose.M.purple~200ms.crash.M~210ms.restart.M~220ms.propose.M.purple"))
        .count("ignored", 2)
        .metrics(GOLD_CAR);
    run(&format!("{DUEL}~1s.propose.M.gold")).count("gave-up", 1).metrics(PURPLE_CAR);
}

#[test]
fn a_restarted_robot_is_idle_and_reuses_no_ballot() {
    let crash = "skip=all&do=100ms.propose.M.gold~120ms.crash.M~130ms.restart.M";
    run(crash).count("asked", 0).hides(&["Ballot 1"]);
    run(&format!("{crash}~135ms.propose.M.gold")).times("asked", &[175]).shows(&["Ballot 3"]);
}

#[test]
fn cars_are_independent_and_the_scene_shows_the_highest() {
    run(both!("~105ms.order.T.purple.2~305ms.order.M.gold.2"))
        .metrics(&[("gold_halves", 2), ("purple_halves", 2), ("adoptions", 2)])
        .breaks(&[])
        .shows(&["car 2", "purple is chosen"]);
    run(both!("~0.order.T.purple.2&off=adopt")).breaks(&["agreement"]);
}

#[test]
fn keeping_the_first_color_is_safe_only_with_a_majority() {
    let split = run(both!("~0.split.M,A,B&protocol=first&n=4"));
    assert!(promised(split.breaks(&["progress"]).trace(), "agreement").is_ok());
    assert!(promised(split.with("q2=2").metrics(RUINED_CAR).trace(), "agreement").is_err());
}

#[test]
fn bad_commands_and_settings_are_explained() {
    for (query, words) in [
        ("do=1s.propose.M.green", "gold or purple"),
        ("do=1s.order.M.gold.1000", "999"),
        ("do=1s.propose.A.gold", "robot"),
        ("q1=4", "between 1 and 3"),
    ] {
        let complaints = lesson().run(&Link::parse(&format!("paxos?{query}"))).complaints;
        assert!(complaints[0].to_string().contains(words), "{complaints:?}");
    }
}
