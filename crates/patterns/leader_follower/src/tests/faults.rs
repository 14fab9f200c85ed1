//! Tests the guarantees under faults, mostly in random runs that mix saves, reloads and failovers
//! with crashes, pauses and network faults.

use super::replies;
use crate::LeaderFollower;
use crate::engine::protocol::replicas;
use lesson::link::Link;
use rand_pcg::Pcg32;
use sim::RunEndReason;
use sim::random::uniform_below;
use testing::support::{pick, seeded_rng};
use testing::{measure_and_check, metric_value, moments};

/// Returns the query of random run `number`. Every save in it writes a different delivery address.
fn random_run(number: u64) -> String {
    let rng = &mut seeded_rng(0x1ead, number);
    let nodes = &["A", "B", "C", "D", "E"][..2 + uniform_below(rng, 4) as usize];
    let settings = [
        ("replication", ["async", "semi", "sync"]),
        ("reads", ["session", "any", "leader"]),
        ("latency", ["constant", "uniform", "exponential"]),
        ("lag", ["10ms", "80ms", "300ms"]),
        ("timeout", ["300ms", "1s", "2s"]),
        ("loss", ["0", "0", "15"]),
        ("dup", ["0", "0", "25"]),
    ];
    let settings = settings.map(|(name, values)| format!("{name}={}", pick(rng, &values)));
    let interventions: Vec<String> =
        (0..20).map(|index| random_intervention(rng, nodes, index)).collect();
    let (settings, count) = (settings.join("&"), nodes.len());
    format!("{settings}&nodes={count}&seed={number}&skip=all&do={}", interventions.join("~"))
}

fn random_intervention(rng: &mut Pcg32, nodes: &[&str], index: u32) -> String {
    let everyone = [nodes, &["Ana", "Ben", "M"]].concat();
    let (user, node) = (pick(rng, &["Ana", "Ben"]), pick(rng, nodes));
    let (one, other) = (pick(rng, &everyone), pick(rng, &everyone));
    let (start, length) = (uniform_below(rng, 1_500), 1 + uniform_below(rng, 400));
    let outage = |fault: String, repair: String| format!("{fault}~{}ms.{repair}", start + length);
    let intervention = match uniform_below(rng, 16) {
        0..=3 => format!("save.{user}.street{index}"),
        4..=7 => format!("reload.{user}.{node}"),
        8 => "failover.M".to_string(),
        9 => outage(format!("split.{node},{user}~{start}ms.failover.M"), "heal".to_string()),
        10 => outage(format!("crash.{one}"), format!("restart.{one}")),
        11 => outage(format!("crash.{one}.{}", uniform_below(rng, 3)), format!("restart.{one}")),
        12 => outage(format!("pause.{one}"), format!("resume.{one}")),
        13 => outage(format!("split.{node},{user}"), "heal".to_string()),
        14 => outage(format!("cut.{one}-{node}"), "heal".to_string()),
        _ => format!("delay.{one}-{other}.{}.{length}ms", 1 + uniform_below(rng, 4)),
    };
    format!("{start}ms.{intervention}")
}

#[test]
fn random_runs_break_no_promised_guarantee() {
    let (mut saves, mut losses) = (0.0, 0.0);
    for query in (0..effort::cases(2_000)).map(random_run) {
        let run =
            measure_and_check::<LeaderFollower>(&Link::parse(&format!("leader-follower?{query}")));
        assert!(
            matches!(
                run.end,
                RunEndReason::NothingPending | RunEndReason::Settled | RunEndReason::MessagesHeld
            ),
            "{query}"
        );
        saves += metric_value(&run.metrics, "saved").unwrap_or_default();
        losses += metric_value(&run.metrics, "lost_writes").unwrap_or_default();
    }
    // The runs make progress, and are harsh enough to lose asynchronous writes.
    assert!(
        saves > effort::minimum(3_000) && losses > effort::minimum(50),
        "{saves} saves, {losses} lost"
    );
}

/// `History::includes` infers a log's contents from its end position. The guarantee checks rely on
/// that, so compare it with the actual logs.
#[test]
fn the_history_knows_which_saves_a_log_contains() {
    let mut compared = [0; 2];
    for query in (0..effort::cases(150)).map(random_run) {
        moments::<LeaderFollower>(&query, |now| {
            let history = now.world.history();
            for (_, replica) in replicas(now.world) {
                for save in &history.saves {
                    let is_included = history.includes(replica.end, save.position);
                    assert_eq!(is_included, replica.log.contains(&save.address), "{query}");
                    compared[usize::from(is_included)] += 1;
                }
            }
        });
    }
    assert!(
        compared.iter().all(|count| *count > effort::minimum(100)),
        "missing and included: {compared:?}"
    );
}

#[test]
fn a_session_survives_a_crash_of_the_phone() {
    let interventions = "100ms.save.Ana.elm~130ms.crash.Ana~140ms.restart.Ana~150ms.reload.Ana.C";
    let query = format!("latency=constant&skip=all&do={interventions}");
    assert_eq!(replies(&query), ["Ana saved Elm", "Ana saw Elm"]);
}

#[test]
fn the_leader_does_not_show_a_change_that_no_follower_has() {
    let interventions = "50ms.split.B,C~100ms.save.Ana.elm~200ms.reload.Ben.A";
    let query = format!("replication=semi&skip=all&do={interventions}");
    assert_eq!(replies(&query), ["Ben saw Oak", "Ana gave up"]);
}
