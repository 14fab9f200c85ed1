//! Tests what the recordings from PostgreSQL do not cover: faults, limits and wrong commands.

use std::assert_matches;

use super::{lesson, run};
use crate::Isolation;
use crate::engine::protocol::database;
use lesson::link::Link;
use lesson::run::digest::{DigestMatch, compare, for_link};

#[test]
fn a_duplicated_statement_runs_once() {
    run("0.dup.A-D.1~0.dup.D-A.1~100ms.add.A.kids.1~100ms.commit.A")
        .count("ignored", 1)
        .metrics(&[("kids", 2), ("commits", 1)]);
}

#[test]
fn a_restart_keeps_commits_and_aborts_open_transactions() {
    let restart =
        run("100ms.add.A.kids.1~100ms.commit.A~200ms.add.B.adults.1~300ms.crash.D~400ms.restart.D\
         ~500ms.commit.B");
    restart.times("db-abort", &[400]).metrics(&[("kids", 2), ("adults", 4)]);
    restart.with("retry=off").metrics(&[("kids", 2), ("adults", 3)]);
}

#[test]
fn a_newer_transaction_aborts_the_open_one_and_its_waiters_go_first() {
    run("100ms.set.A.kids.7~150ms.set.B.kids.2~200ms.crash.A~300ms.restart.A~400ms.add.A.kids.1\
         ~500ms.commit.B~600ms.commit.A&level=read-committed")
    .times("db-abort", &[410])
    .metrics(&[("kids", 3), ("waits", 2)]);
}

#[test]
fn after_a_timeout_the_rest_of_the_transaction_is_skipped() {
    run("0.drop.D-A.1~100ms.add.A.kids.1~13s.add.A.adults.1~14s.commit.A~15s.add.A.dogs.1\
         ~16s.commit.A")
    .times("timed-out", &[12_100])
    .count("skipped", 2)
    .metrics(&[("kids", 1), ("adults", 3), ("dogs", 1)]);
}

#[test]
fn a_commit_whose_reply_is_lost_is_not_repeated() {
    run("0.drop.D-A.2~100ms.add.A.kids.1~200ms.commit.A")
        .count("timed-out", 1)
        .metrics(&[("kids", 2)]);
}

#[test]
fn a_transaction_is_retried_three_times() {
    run("0.add.A.kids.1~6s.read.A.all~12s.read.A.all~18s.read.A.all~24s.commit.A")
        .count("retries", 3)
        .times("gave-up", &[24_020])
        .metrics(&[("aborts", 4), ("commits", 0)]);
}

#[test]
fn ending_an_empty_transaction_sends_nothing() {
    assert_eq!(run("100ms.commit.A~200ms.rollback.B").trace().costs.messages, 0);
}

#[test]
fn values_saturate_and_the_next_boat_restores_them() {
    let extremes = "0.add.A.adults.9~0.add.A.kids.-9~0.set.A.dogs.2~0.commit.A";
    run(extremes).metrics(&[("adults", 9), ("kids", 0), ("overbooked", 5)]);
    let reset = run(&format!("{extremes}~1s.reset.B"));
    reset.metrics(&[("adults", 3), ("kids", 1), ("dogs", 0), ("overbooked", 0)]);
    assert_eq!(testing::metric(reset.trace(), "cats"), None);
}

#[test]
fn the_next_boat_does_not_repair_a_verdict() {
    run("0.sell.A.kids.2~0.sell.B.adults.2~1s.commit.A~1s.commit.B~2s.reset.A")
        .breaks(&["serializable"])
        .hides(&["No order fits"]);
}

#[test]
fn an_add_that_stops_at_a_limit_says_so() {
    for (add, words) in [("kids.-2", "below 0"), ("adults.7", "above 9")] {
        let clamped = run(&format!("0.add.A.{add}"));
        assert!(testing::sentences_of(clamped.trace(), "clamps")[0].contains(words));
    }
    run("0.add.A.kids.-1~0.add.A.adults.6").count("clamps", 0);
}

const LATE_ROLLBACK: &str = "100ms.sell.A.adults.2~6s.rollback.A";

#[test]
fn the_rollback_of_an_aborted_transaction_repeats_nothing() {
    for more in ["", "&retry=off", "~1s.crash.D~2s.restart.D"] {
        run(&format!("{LATE_ROLLBACK}{more}")).count("writes", 1).times("rolled-back", &[6_020]);
    }
}

#[test]
fn a_shared_run_that_repeated_the_sale_is_reported_as_earlier() {
    const SHARED: &str = "f16-J7yRwrkd4dqeySebbrfW";
    let claim = run(LATE_ROLLBACK);
    let marked = |mark| compare(&format!("{mark}{SHARED}"), claim.trace());
    assert_eq!(["", "e"].map(marked), [DigestMatch::FromEarlierRelease(16); 2]);
    assert_matches!(marked("g"), DigestMatch::DiffersBetween(..));
    assert!(for_link(claim.trace()).starts_with("gf"));
    assert!(for_link(run("100ms.sell.A.adults.2~1s.rollback.A").trace()).starts_with('f'));
}

#[test]
fn a_wrong_command_is_reported_and_left_out() {
    for (command, words) in [
        ("read.A.birds", "there is no row “birds”"),
        ("set.A.all.1", "there is no row “all”"),
        ("sell.A.kids.7", "between 1 and 6"),
        ("commit.D", "clerk"),
    ] {
        let trace = lesson().run(&Link::parse(&format!("isolation?skip=all&do=0.{command}")));
        assert!(format!("{:?}", trace.complaints).contains(words), "{:?}", trace.complaints);
        assert_eq!(trace.costs.messages, 0);
    }
}

#[test]
fn the_state_does_not_grow_with_the_number_of_boats() {
    let boat = |second| {
        format!(
            "{second}s.reset.A~{second}200ms.sell.A.kids.2~{second}300ms.sell.B.adults.2\
             ~{second}500ms.commit.A~{second}600ms.commit.B"
        )
    };
    let interventions = (1..=100).map(boat).collect::<Vec<_>>().join("~");
    let mut commits = 0;
    testing::moments::<Isolation>(
        &format!("level=serializable&skip=all&do={interventions}"),
        |now| {
            let database = database(now.world);
            assert!(database.table.rows.iter().all(|versions| versions.len() <= 2));
            assert!(database.transactions.all.len() <= 2 && now.world.history().records.len() <= 8);
            commits = now.world.history().tally.commits;
        },
    );
    assert_eq!(commits, 300);
}
