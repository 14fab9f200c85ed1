//! Tests the chapters, the experiments and the closed forms, the guarantees under random faults,
//! and free play.

mod scene;
mod sentences;

use crate::MessageQueue;
use crate::checks::guarantees::{FORWARD, HANDLED, IN_ORDER, ONCE};
use crate::engine::algorithm::RULES;
use claims::Claim;
use testing::{excuse, free_play, rules};

testing::use_library!(message_queue);

fn link(query: &str) -> Claim {
    Claim::link::<MessageQueue>(query)
}

/// Runs these interventions without the default ones.
fn interventions(interventions: &str) -> Claim {
    link(&format!("skip=all&do={interventions}"))
}

fn part(id: &str) -> Claim {
    Claim::part::<MessageQueue>(id)
}

fn experiment(id: &str) -> Claim {
    Claim::experiment::<MessageQueue>(id)
}

#[test]
fn a_direct_call_loses_the_order() {
    part("ana-orders").stops_at("ordered", 1, 200).hides(&["Missing"]);
    part("direct-call").shows(&["Missing", "Order Ana 1", "crashed"]).breaks(&[HANDLED]);
}

#[test]
fn an_order_that_still_waits_is_not_shown_as_missing() {
    link("queue=off&skip=all&do=0.drop.S-P1.1~100ms.rush.S.3~500ms.pause.P1")
        .shows(&["Not shipped (1 lost)"]);
}

#[test]
fn the_log_keeps_the_orders_through_a_crash() {
    part("log").stops_at("appended", 1, 250).shows(&["crashed", "Ana 1"]);
    part("share").stops_at("took", 1, 500).shows(&["packing"]);
    part("by-key").stops_at("appended", 3, 650).shows(&["key 0 mod 2 = partition 0"]);
    part("bookmark").stops_at("committed", 1, 1_350).shows(&["3 appended − 1 committed = 2"]);
    part("silence").stops_at("rebalanced", 1, 2_050).shows(&["Partition 0 moves to Packer 2"]);
    part("catching-up").stops_at("committed", 3, 3_950).breaks(&[]).metrics(&[("parcels", 3)]);
}

#[test]
fn a_zombie_ships_twice_and_a_poison_message_becomes_a_dead_letter() {
    part("long-pause").stops_at("rebalanced", 1, 2_550).shows(&["paused", "generation 2"]);
    part("takes-over").stops_at("committed", 2, 4_450).shows(&["offset 2"]);
    part("resumes").stops_at("rejected", 1, 5_150).shows(&["again", "Why 3 parcels?"]);
    part("bad-address").stops_at("failed", 2, 7_500).shows(&["Ben 1 has failed 2 of 3 tries"]);
    part("third-try").stops_at("dead-lettered", 1, 8_250).breaks(&[ONCE]);
    part("idempotent").stops_at("repeat", 1, 5_050).hides(&["again"]).breaks(&[]);
}

#[test]
fn the_same_crash_repeats_an_order_or_loses_it() {
    part("at-least-once").stops_at("shipped-again", 1, 3_350).shows(&["crashed"]).breaks(&[ONCE]);
    part("at-most-once").shows(&["crashed", "The lag is 0, but Ana 1 is lost"]).breaks(&[HANDLED]);
}

#[test]
fn the_moment_of_the_commit_decides_between_a_loss_and_a_repeat() {
    let first = experiment("commit-first");
    first.times("committed", &[250]).metrics(&[("parcels", 0), ("lag", 0)]).breaks(&[HANDLED]);
    first.with("commit=after").metrics(&[("parcels", 1)]).breaks(&[]);
    experiment("commit-last").metrics(&[("parcels", 2)]).breaks(&[ONCE]);
    interventions("100ms.order.S.Ana~975ms.crash.P1").metrics(&[("parcels", 1), ("repeats", 1)]);
}

#[test]
fn a_packer_without_a_partition_does_not_help() {
    let third = experiment("third-packer");
    third.metrics(&[("idle_packers", 1), ("finish_ms", 3_950), ("peak_lag", 6)]);
    third.with("partitions=3").metrics(&[("idle_packers", 0), ("finish_ms", 1_950)]);
}

#[test]
fn each_experiment_without_a_rule_differs_from_its_run_with_the_rule() {
    let with_rule = |id| link(RULES.iter().find(|rule| rule.line == id).expect(id).run);
    experiment("no-keys").metrics(&[("finish_ms", 1_550)]).breaks(&[IN_ORDER]);
    with_rule("by-key").metrics(&[("finish_ms", 2_550)]);
    experiment("zombie").metrics(&[("repeats", 3)]).breaks(&[FORWARD]);
    with_rule("fence").metrics(&[("repeats", 1), ("rejected_commits", 1)]);
    experiment("poison").metrics(&[("parcels", 2), ("lag", 5)]).breaks(&[HANDLED]);
    with_rule("dead-letter").metrics(&[("parcels", 6), ("dead_letters", 1), ("missing", 0)]);
}

#[test]
fn the_last_parcel_ships_when_the_closed_forms_say() {
    for (orders, work) in [(3, 3_000), (6, 700), (12, 100)] {
        for (partitions, packers) in (1..=3).flat_map(|it| [(it, 1), (it, 2), (it, 3)]) {
            let rounds = orders / 3 * 3_u32.div_ceil(u32::min(partitions, packers));
            let settings = format!("partitions={partitions}&packers={packers}&work={work}ms");
            link(&format!("{settings}&skip=all&do=100ms.rush.S.{orders}"))
                .metrics(&[("finish_ms", rounds * (work + 300) - 50)]);
        }
    }
    for session in [1_500, 2_000, 10_000] {
        link(&format!("session={session}ms")).metrics(&[("finish_ms", session + 1_850)]);
    }
}

#[test]
fn orders_survive_an_outage_of_any_node() {
    for node in ["S", "B", "P1", "D"] {
        for crash in [format!("120ms.crash.{node}"), format!("0.crash.{node}.1")] {
            let run = interventions(&format!("{crash}~100ms.rush.S.6~30s.restart.{node}"));
            run.metrics(&[("parcels", 6), ("lag", 0)]).breaks(&[]);
        }
    }
}

#[test]
fn only_faults_that_no_group_survives_excuse_a_waiting_order() {
    let excused = |rest: &str| {
        excuse::<MessageQueue>(&format!("skip=all&do=100ms.rush.S.6~{rest}"), HANDLED).is_some()
    };
    for fault in ["crash.B", "pause.D", "cut.P1-D", "crash.P1~1s.crash.P2", "clock.B.0s,1000%"] {
        assert!(excused(&format!("200ms.{fault}")), "{fault}");
    }
    assert!(!excused("200ms.crash.P1&off=rebalance"));
}

#[test]
fn a_second_fault_does_not_take_the_blame_for_a_rule_that_is_off() {
    for (rule, interventions, is_excused) in [
        ("rebalance", "0.cut.P3-D~0.crash.P1~100ms.order.S.Ana", false),
        ("rebalance", "0.crash.P1~100ms.order.S.Ana~2s.crash.D~3s.crash.B", false),
        ("rebalance", "0.crash.P1~0.clock.B.0s,1000%~100ms.order.S.Ana", false),
        ("rebalance", "0.cut.P1-B~100ms.order.S.Ana", false),
        ("dead-letter", "0.cut.P1-D~100ms.poison.S.Ana", false),
        ("rebalance", "0.cut.P1-D~100ms.order.S.Ana", true),
        ("rebalance", "0.crash.D~100ms.order.S.Ana~10s.crash.P1", true),
    ] {
        let query = format!("skip=all&packers=3&off={rule}&do={interventions}");
        assert_eq!(excuse::<MessageQueue>(&query, HANDLED).is_some(), is_excused, "{query}");
    }
}

#[test]
fn a_fault_excuses_a_violation_only_if_it_is_the_cause() {
    claims::check_excuses::<MessageQueue>(&RULES, 3_000);
}

#[test]
fn offsets_are_not_judged_without_a_queue() {
    testing::assert_not_judged(link("queue=off").trace(), FORWARD);
    testing::assert_holds(link("commit=before").trace(), FORWARD);
}

#[test]
fn a_packer_that_the_group_has_removed_has_no_partition() {
    interventions("0.split.P1~100ms.order.S.Ana")
        .metrics(&[("rebalances", 1), ("idle_packers", 1)]);
}

#[test]
fn a_run_lasts_until_a_replaced_packer_has_rejoined() {
    for (fault, repair) in
        [("pause.P1", "resume.P1"), ("crash.P1", "restart.P1"), ("split.P1", "heal")]
    {
        for (settings, seconds) in [("session=2s", 6), ("session=10s", 20), ("commit=before", 6)] {
            let run =
                interventions(&format!("100ms.order.S.Ana~600ms.{fault}~{seconds}s.{repair}"));
            run.with(settings).metrics(&[("rebalances", 2)]);
        }
    }
}

#[test]
fn random_faults_break_no_promised_guarantee() {
    // Most runs get the two settings without which `handled` and `in_order` are not promised.
    claims::check_random_faults::<MessageQueue>(600, 50, |link, number| match number % 4 {
        0 => link,
        _ => link.with_param("queue", None).with_param("commit", None),
    });
}

#[test]
fn committing_first_never_ships_twice_even_without_dedup() {
    for seed in 0..effort::cases(50) {
        let run = interventions("100ms.rush.S.12~1s.pause.P1~5s.resume.P1")
            .with(&format!("commit=before&off=dedup&loss=20%&dup=20%&seed={seed}"));
        run.metrics(&[("repeats", 0)]);
    }
}

#[test]
fn each_rule_is_needed_for_its_guarantee() {
    claims::check_rules::<MessageQueue>(&RULES);
}

#[test]
fn every_line_of_the_pseudocode_runs() {
    let more = [
        "skip=all&do=0.drop.S-B.1~100ms.poison.S.Ana",
        RULES[1].run,
        "queue=off&do=1s.restart.P1~2s.poison.S.Cy",
    ];
    for settings in ["", "commit=before", "queue=off"] {
        rules::every_line_runs::<MessageQueue>(settings, &more);
    }
}

#[test]
fn an_unknown_customer_gets_a_complaint() {
    let trace =
        lesson().run(&lesson::link::Link::parse("message-queue?skip=all&do=1s.order.S.Zoe"));
    assert_eq!((trace.complaints.len(), testing::metric(&trace, "orders")), (1, Some(0.0)));
}

#[test]
fn free_play_completes_its_tasks_and_survives_chaos() {
    free_play::check_script(lesson(), include_str!("../../tests/free_play.txt"));
    for settings in ["", "queue=off", "commit=before&partitions=3&packers=3"] {
        free_play::check_controls(lesson(), settings);
        free_play::check_chaos(lesson(), settings, effort::cases(5));
    }
}

#[test]
fn each_setting_above_the_scene_changes_the_scoreboard() {
    free_play::check_settings(
        lesson(),
        &[
            ("commit", ["after", "before"], "press order; wait 1; press crash; wait 12"),
            ("partitions", ["1", "2"], "press rush; wait 6"),
            ("packers", ["1", "2"], "press rush; wait 6"),
        ],
    );
}
